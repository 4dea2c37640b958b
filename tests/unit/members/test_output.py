"""Tests for the summary of changes and restarts that ansible-playbook prints with this repository's ansible.cfg."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._output.summary import Summary

PLAY = """
- name: Silent
  hosts: localhost
  gather_facts: false
  tasks:
    - {ansible.builtin.meta: noop}
    - {name: Slow, ansible.builtin.meta: end_host, when: "lookup('pipe', 'sleep 2.2') == 'never'"}
    - {ansible.builtin.set_fact: {quiet: true}}
- hosts: localhost
  gather_facts: false
  tasks:
    - {name: Skipped, ansible.builtin.ping: {}, when: false}
    - {name: Message, ansible.builtin.debug: {msg: "Pending: minio3 is down"}}
    - {name: Table, ansible.builtin.debug: {msg: ["nodes   ok", "drives  ok: 3"]}}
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
    assert "TASK [Slow]" not in said
    assert "skipping" not in said and "the reason" in said
    assert [said.count(f"TASK [{name}]") for name in ("Message", "Change", "Failure")] == [1, 1, 1]
    assert all("TASK [" in play for play in said.split("PLAY [")[1:])
    assert "\n    nodes   ok\n    drives  ok: 3\n" in said
    assert said.splitlines()[-6:] == [
        f"Changed on localhost: {tmp_path}/made",
        "Pending: minio3 is down",
        "",
        "The run failed on localhost:",
        "  the reason",
        "Next: correct this, and run the same command again.",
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


APPLIED = [
    {"kind": "bucket", "name": "scans", "action": "updated", "changed": True},
    {"kind": "bucket", "name": "logs", "action": "unchanged", "changed": False},
    {"kind": "service_account", "name": "ocr", "action": "removed", "changed": True},
]
INSTALLED = {
    "missing": ["nginx"],
    "diff": [{"before_header": name} for name in ("packages", "/etc/nginx/nginx.conf", "units")],
    "enabled": ["nginx.service"],
    "started": ["nginx.service"],
}


@pytest.mark.parametrize(
    ("module", "result", "arguments", "line"),
    [
        (
            "oracle1.minio.apply",
            {"counts": {}, "results": APPLIED},
            {},
            "Changed on cluster: bucket scans, service account ocr (removed)",
        ),
        (
            "oracle1.minio.host",
            INSTALLED,
            {},
            "Changed on minio1: package nginx, /etc/nginx/nginx.conf, nginx.service",
        ),
        ("community.general.filesystem", {}, {"dev": "/dev/vdb"}, "Changed on minio1: /dev/vdb"),
        (
            "ansible.builtin.command",
            {},
            {"argv": ["chattr", "+i", "/mnt/a"]},
            "Changed on minio1: /mnt/a",
        ),
        (
            "ansible.builtin.command",
            {"cmd": ["systemctl", "restart", "a.socket"]},
            {},
            "Restarted or reloaded a.socket: minio1",
        ),
        (
            "ansible.builtin.copy",
            {"censored": "no_log"},
            {"dest": "/secret"},
            "Changed on minio1: Title",
        ),
    ],
)
def test_playbook_summary_names_objects_and_files_unless_the_task_has_no_log(
    module, result, arguments, line
):
    summary = Summary()
    summary.add("minio1", "role : file | Title", module, {"changed": True, **result}, arguments)
    assert summary.lines() == [line]


def test_playbook_summary_names_every_removed_object_and_entry():
    gone = [
        {"kind": "user", "name": f"u{number}", "action": "removed", "changed": True}
        for number in range(9)
    ]
    entries = {"removed_entries": {"lifecycle": ["week", "month"]}}
    applied = {"changed": True, "counts": {}, "results": [APPLIED[0] | entries, *gone]}
    single = {"changed": True, "requests": {}, "bucket": {"name": "logs"}, **entries}
    summary = Summary()
    summary.add("minio1", "Apply", "oracle1.minio.apply", applied)
    summary.add("minio1", "Change", "oracle1.minio.bucket", single)
    changed, *removed = summary.lines()
    assert changed.count("(removed)") == 9
    assert removed == [
        f"Removed from the lifecycle of bucket {name}: week, month" for name in ("scans", "logs")
    ]
