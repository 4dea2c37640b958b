# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drift report: which results count as drift, how they are shown, and the exit code."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._output import drift
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.summary import Summary

ROOT = Path(__file__).resolve().parents[3]

APPLIED = {
    "changed": True,
    "counts": {"updated": 1},
    "results": [],
    "diff": [
        {
            "before_header": "bucket a",
            "after_header": "bucket a",
            "before": {"name": "a", "versioning": "suspended"},
            "after": {"name": "a", "versioning": "enabled"},
        }
    ],
}


def found(*results, **more):
    findings = drift.Findings()
    for arguments, result in results:
        findings.add("minio1", "role : Do it", arguments, result, **more)
    return findings


def test_drift_report_shows_the_differing_settings_of_a_bucket():
    (entry,) = found(({}, APPLIED), cluster="cluster").drift
    assert (entry["host"], entry["object"]) == ("cluster", "bucket a")
    assert entry["differences"] == {"versioning": {"before": "suspended", "after": "enabled"}}


def test_foreign_drop_in_is_reported_once_although_nothing_would_change():
    facts = ({}, {"changed": False, "facts": {"overrides": {"/a.conf": "overrides Restart"}}})
    findings = found(facts, facts, module="oracle1.minio.host_facts")
    assert [entry["object"] for entry in findings.drift] == ["/a.conf"]
    assert findings.status == drift.DRIFT


def test_drift_report_shows_the_path_of_a_changed_file_but_never_its_content():
    findings = found(
        (
            {"dest": "/etc/x", "content": "secret"},
            {"changed": True, "dest": "/etc/x", "diff": [{"before": "secret", "after": "other"}]},
        ),
        ({"path": "{{ item }}"}, {"changed": True, "path": "/etc/y"}),
        ({"dest": "/etc/z"}, {"changed": True, "censored": "hidden"}),
        ({"msg": "x"}, {"changed": True}),
    )
    assert [entry["object"] for entry in findings.drift] == [
        "/etc/x",
        "/etc/y",
        "role : Do it",
        "role : Do it",
    ]
    assert "secret" not in drift.markdown(drift.document(findings, "drift.yml", 0, 1))


def test_drift_report_lists_each_file_when_one_task_changes_several():
    findings = found(
        (
            {"files": "{{ all_of_them }}"},
            {
                "changed": True,
                "paths": ["/etc/x", "/etc/y"],
                "diff": [{"before": "secret", "after": "other"}],
            },
        )
    )
    assert [entry["object"] for entry in findings.drift] == ["/etc/x", "/etc/y"]


def test_unchanged_task_results_and_loop_totals_are_not_reported_as_drift():
    assert (
        found(
            ({}, {"changed": False}), ({}, {"changed": True, "results": [{"changed": True}]})
        ).drift
        == []
    )


def test_exit_code_is_0_without_drift_2_with_drift_and_1_on_error():
    assert found().status == 0
    drifted = found(({}, {"changed": True}))
    assert drifted.status == 2
    drifted.fail("minio2", "task", "no answer")
    assert drifted.status == 1 and drift.document(drifted, "drift.yml", 0, 1)["status"] == "error"


def test_drift_metrics_include_hosts_without_drift():
    findings = found(({"path": "/a|b"}, {"changed": True}))
    findings.hosts.add("minio2")
    report = drift.document(findings, "drift.yml", 0, 7)
    assert (
        'oracle1_minio_drift_objects{host="minio1"} 1\noracle1_minio_drift_objects{host="minio2"} 0\n'
        in drift.metrics(report)
    )
    assert "oracle1_minio_drift_last_run_timestamp_seconds 7\n" in drift.metrics(report)
    assert "/a\\|b" in drift.markdown(report)


@pytest.mark.nightly
def test_drift_run_for_another_cluster_does_not_overwrite_the_report(tmp_path):
    (tmp_path / "drift.yml").write_text(
        "- hosts: all\n  gather_facts: false\n  tasks:\n"
        "    - ansible.builtin.debug: {msg: x}\n      changed_when: true\n"
    )
    for name in ("prod", "paris"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "hosts").write_text(f"{name}1 ansible_connection=local\n")
        done = subprocess.run(
            [
                Path(sys.executable).with_name("ansible-playbook"),
                tmp_path / "drift.yml",
                "-i",
                tmp_path / name,
            ],
            cwd=ROOT,
            env={
                **os.environ,
                "ORACLE1_MINIO_DRIFT_DIR": str(tmp_path / "last"),
                "ORACLE1_MINIO_DRIFT_METRICS_DIR": str(tmp_path / "none"),
            },
            capture_output=True,
            check=False,
        )
        assert done.returncode == 2, done.stderr
    reports = [
        tmp_path / name / "drift.json" for name in ("prod/.reports", "paris/.reports", "last")
    ]
    assert [json.loads(path.read_text())["drift"][0]["host"] for path in reports] == [
        "prod1",
        "paris1",
        "paris1",
    ]


def test_drift_report_counts_unexpected_lines_in_a_file_without_showing_them():
    diff = {"before_header": "/etc/x", "before": "a\npassword=1\n", "after": "a\nb\n"}
    findings = found(({}, {"changed": True, "diff": [diff]}), module="oracle1.minio.host")
    (entry,) = findings.drift
    assert (entry["object"], entry["differences"]) == (
        "/etc/x",
        {"missing lines": {"before": [], "after": ["b"]}, "other lines": {"before": 1, "after": 0}},
    )


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("playbook", "enabled"),
    [
        ("playbooks/drift.yml", "ansible.posix.timer"),
        ("oracle1.minio.drift", "ansible.posix.timer"),
        ("playbooks/drift.yml", "oracle1.minio.drift"),
    ],
)
def test_drift_report_is_written_whichever_callbacks_awx_enables(tmp_path, playbook, enabled):
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), playbook, "--check", "--diff"],
        cwd=ROOT,
        env={
            **os.environ,
            "ANSIBLE_INVENTORY": os.devnull,
            "ANSIBLE_CALLBACKS_ENABLED": enabled,
            "ORACLE1_MINIO_DRIFT_DIR": str(tmp_path),
            "ORACLE1_MINIO_DRIFT_METRICS_DIR": str(tmp_path),
        },
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.stdout.count(str(tmp_path / "drift.json")) == 1, done.stdout + done.stderr
    assert "Require --check" not in (tmp_path / "drift.json").read_text()
    assert "callback" not in done.stderr


def test_name_of_a_key_stays_text_in_the_report_and_the_summary():
    name = "k\x1b[2K\x9b\u202e<img>![a](b)\\|"
    key = {"kind": "service_account", "name": name}
    result = {"unlisted": [{**key, "access": "all", "drift": False}]}
    text = drift.markdown(drift.document(found(({}, result), cluster="c"), "drift.yml", 0, 0))
    assert r"| service_account k\x1b[2K\x9b\u202e\<img>![a]\(b)\\\| | all |" in text
    summary = Summary()
    removed = [{**key, "action": "removed", "changed": True}]
    summary.add("h", "t", "m", {"changed": True, "counts": {}, "results": removed})
    assert summary.lines()[0].isprintable() and r"k\x1b[2K" in summary.lines()[0]
