# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A playbook written for version 1.0.0 of this collection still gets the same results from the deprecated plugins, plus a warning."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[3]
PLAY = """
- hosts: localhost
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    old: [minio1, minio2, minio3]
    new: [minio4, minio5, minio6]
    plan: "{{ [{'hosts': old, 'drives': ['/d']}, {'hosts': new, 'drives': ['/d']}] | oracle1.minio.topology }}"
    running: {running: true, restart_due: false}
    states: {minio1: "{{ running }}", minio2: "{{ running }}", minio3: "{{ running }}"}
    facts: {minio1: {drives: [{path: /d, format_json: {deployment_id: one, sets: [[a, b, c]]}}]}}
    empty: {path: /d, format_error: "", format_json: {}}
    other: {format_error: "", format_json: {deployment_id: one, this: c}}
  tasks:
    - oracle1.minio.server_tuning:
        files: "{{ wanted }}"
        sysctl_file: "{{ playbook_dir }}/sysctl.conf"
        tmpfiles_file: "{{ playbook_dir }}/tmpfiles.conf"
      loop: ["{{ {playbook_dir ~ '/setting': 1} }}", "{{ {playbook_dir ~ '/setting': 1} }}", {}]
      loop_control: {loop_var: wanted}
      register: tuned
    - ansible.builtin.copy:
        dest: "{{ playbook_dir }}/results.json"
        content: "{{ results | to_json }}"
      vars:
        results:
          tuned: "{{ tuned.results }}"
          ids: "{{ plan | oracle1.minio.drive_identity(facts, 'minio2:/d') }}"
          content: "{{ other | oracle1.minio.drive_content('minio2:/d', 'b', 'one') }}"
          switch: "{{ states | oracle1.minio.pool_switch(old + new, new=new, assume_due=true, plan=plan) }}"
          down: "{{ states | oracle1.minio.pool_switch(old + new[:1]) }}"
          new: "{{ [{'hosts': ['a'], 'drives': ['/d']}] | oracle1.minio.new_drives({'a': [empty]}, 'a') }}"
          lines: "{{ {'MINIO_UPDATE': false} | oracle1.minio.server_environment }}"
"""


def test_deprecated_plugins_still_work_and_print_a_warning(tmp_path: Path) -> None:
    setting = tmp_path / "setting"
    setting.write_text("60")
    (tmp_path / "play.yml").write_text(PLAY)
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_DEPRECATION_WARNINGS": "true"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    for name in ("server_tuning", "drive_identity", "new_drives", "pool_switch"):
        assert re.search(rf"{name}\W+has been deprecated", " ".join(done.stderr.split()))

    found = json.loads((tmp_path / "results.json").read_text())
    applied = (True, [str(setting)])
    assert [(one["changed"], one["applied"]) for one in found["tuned"]] == [
        applied,
        (False, []),
        applied,
    ]
    assert setting.read_text() == "60" and not (tmp_path / "tmpfiles.conf").exists()
    assert found["ids"] == {"deployment": "one", "drive": "b"}
    assert "another drive of this cluster (drive ID c, expected b)" in found["content"][0]
    assert found["switch"]["start"] == ["minio4", "minio5", "minio6"]
    assert [
        (one["node"], one["wait_for"], one["drained"], one["waiting"], one["changes_sides"])
        for one in found["switch"]["rounds"]
    ] == [
        ("minio1", "joined", ["minio1"], [], False),
        ("minio2", "serving", ["minio1", "minio2"], ["minio1"], False),
        ("minio3", "serving", ["minio3"], [], True),
    ]
    assert found["down"]["problems"][0].startswith("minio4 does not run")
    assert found["new"] == ["/d"]
    assert found["lines"] == ["MINIO_UPDATE=off"]
