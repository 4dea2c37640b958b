"""Tests for the summary of changes and restarts that ansible-playbook prints with this repository's ansible.cfg."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.plugin_utils._output.summary import Summary

PLAY = """
- hosts: localhost
  gather_facts: false
  tasks:
    - {name: Skipped, ansible.builtin.ping: {}, when: false}
    - {name: Message, ansible.builtin.debug: {msg: "Pending: minio3 is down"}}
    - name: Change
      oracle1.minio.host: {files: [{path: "{{ playbook_dir }}/made", content: text}]}
    - {name: Failure, ansible.builtin.fail: {msg: the reason}}
"""


def test_playbook_output_ends_with_a_summary_of_changes_and_pending_work(tmp_path):
    (tmp_path / "play.yml").write_text(PLAY)
    said = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), tmp_path / "play.yml"],
        cwd=Path(__file__).resolve().parents[3],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    ).stdout
    assert "skipping" not in said and "the reason" in said
    assert [said.count(f"TASK [{name}]") for name in ("Message", "Change", "Failure")] == [1, 1, 1]
    assert said.splitlines()[-2:] == [
        f"Changed on localhost: {tmp_path}/made",
        "Pending: minio3 is down",
    ]


def test_playbook_summary_lists_restarts_but_not_load_balancer_draining():
    summary = Summary()
    assert summary.lines() == ["Changed nothing."]
    drained = {
        "changed": True,
        "diff": {"before": {"drained": []}, "after": {"drained": ["minio1"]}},
    }
    for host in ("minio1", "minio2"):
        summary.add(host, "drain | Stop or resume requests", "oracle1.minio.lb_drain", drained)
        summary.add(
            host,
            "node | Restart",
            "oracle1.minio.server_restart",
            {"changed": True, "action": "restarted"},
        )
    assert summary.lines() == ["Restarted or reloaded minio: minio1, minio2"]
