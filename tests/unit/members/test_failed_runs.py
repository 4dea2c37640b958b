"""A failed run ends with its cause and the next command."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    protection,
    verify,
    verify_services,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify_failure import (
    failure,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._output import failures, known_warnings
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import encryption
from tests.support import ROOT

PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.ping:
    - {ansible.builtin.fail: {msg: ignored}, ignore_errors: true}
    - block: [{ansible.builtin.fail: {msg: rescued}}]
      rescue: [{ansible.builtin.meta: noop}]
    - {name: Run, ansible.builtin.command: ls /no/such/file, when: inventory_hostname != 'c'}
    - {name: Hidden, ansible.builtin.set_fact: {secret: "{{ undefined_name }}"}, no_log: true}
- ansible.builtin.import_playbook: oracle1.minio._end
"""
NODES = ["minio1", "minio2", "minio3"]
UP = {"ok": True, "status": 200, "error": ""}


def run(tmp_path, callback, *arguments):
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\necho No route to host >&2\nexit 255\n")
    ssh.chmod(0o755)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    hosts = {"all": {"hosts": {"a": local, "b": local, "c": local, "away": {}}}}
    (tmp_path / "hosts.json").write_text(json.dumps(hosts))
    program = Path(sys.executable).with_name("ansible-playbook")
    variables = {"ANSIBLE_STDOUT_CALLBACK": callback, "ANSIBLE_SSH_EXECUTABLE": str(ssh)}
    return subprocess.run(
        [program, *arguments, "-i", tmp_path / "hosts.json"],
        cwd=ROOT,
        env={**os.environ, **variables, "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.parametrize("callback", ["oracle1.minio.brief", "ansible.posix.json"])
def test_run_ends_with_each_fatal_failure_once(tmp_path, callback):
    (tmp_path / "play.yml").write_text(PLAY)
    done = run(tmp_path, callback, tmp_path / "play.yml")
    is_json = callback.endswith("json")
    *ending, hidden, reason, step = (done.stderr if is_json else done.stdout).splitlines()[-7:]
    assert ending == [
        "away is unreachable: No route to host",
        'The run failed on a, b in the task "Run":',
        "  The command exited with a non-zero return code.",
        "  ls: cannot access '/no/such/file': No such file or directory",
    ]
    assert hidden == 'The run failed on c in the task "Hidden":' and "undefined_name" in reason
    assert step == "Next: bring away back, and run the same command again."
    assert (done.stdout + done.stderr).count(step) == 1
    if is_json:
        assert json.loads(done.stdout)["stats"]["a"]["failures"] == 1
    else:
        assert done.stdout.count("No route to host") == 2


@pytest.mark.parametrize("callback", ["oracle1.minio.brief", "default"])
def test_failed_drift_check_ends_with_its_cause_after_the_report(tmp_path, monkeypatch, callback):
    for name in ("ORACLE1_MINIO_DRIFT_DIR", "ORACLE1_MINIO_DRIFT_METRICS_DIR"):
        monkeypatch.setenv(name, str(tmp_path))
    done = run(tmp_path, callback, "playbooks/drift.yml", "--check")
    before, _path, ending = done.stdout.partition(str(tmp_path / "drift.json"))
    assert done.returncode == 1 and "Run this playbook with --check --diff" in ending
    assert ending.splitlines()[-1].startswith("Next: ") and "Next: " not in before + done.stderr
    assert "| error |" not in before and "| error |" in (tmp_path / "drift.md").read_text()


def test_drift_ends_with_the_command_that_undoes_it(tmp_path, monkeypatch):
    for name in ("ORACLE1_MINIO_DRIFT_DIR", "ORACLE1_MINIO_DRIFT_METRICS_DIR"):
        monkeypatch.setenv(name, str(tmp_path))
    task = {"copy": {"content": "x", "dest": str(tmp_path / "missing")}}
    play = {"hosts": "a", "gather_facts": False, "tasks": [task]}
    (tmp_path / "drift.yml").write_text(json.dumps([play]))
    done = run(tmp_path, "oracle1.minio.brief", tmp_path / "drift.yml", "--check", "--diff")
    last = done.stdout.splitlines()[-1]
    assert done.returncode == 2 and "undo them: run ansible-playbook oracle1.minio.site -i" in last


@pytest.mark.parametrize(
    ("task", "lines"),
    [
        ({"fail": {"msg": "no"}, "when": "item != 'x'"}, ["for y, z:", "no"]),
        ({"assert": {"that": "item != 'y'", "fail_msg": "no"}}, ["for y:", "no"]),
        ({"debug": {"msg": "no {{ item }}"}, "failed_when": "item == 'z'"}, ["for z:", "no z"]),
        ({"command": "ls /{{ item }}", "failed_when": "item == 'x'"}, ["for x:"]),
    ],
)
def test_failed_loop_ends_with_its_failed_items_only(tmp_path, task, lines):
    play = {"hosts": "a", "gather_facts": False, "tasks": [{**task, "loop": ["x", "y", "z"]}]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    output = run(tmp_path, "oracle1.minio.brief", tmp_path / "play.yml").stdout
    ending = [line.strip() for line in output.partition("The run failed on a")[2].splitlines()[1:]]
    assert ending[: len(lines)] == lines, output
    assert sum(line.startswith("for ") for line in ending) == 1, output


@pytest.mark.parametrize(
    "task",
    [
        {"oracle1.minio.controller_info": {"endpoints": ["http://me:pass-word@127.0.0.1:port"]}},
        {"oracle1.minio.cluster_info": {"endpoint": "http://me:pass-word@127.0.0.1:1"}},
        {"oracle1.minio.config": {"name": "x", "settings": {"url": "amqp://me:pass-word@x"}}},
    ],
)
def test_password_in_a_url_is_masked_in_the_arguments_of_a_verbose_run(tmp_path, task, monkeypatch):
    monkeypatch.setenv("ANSIBLE_INJECT_INVOCATION", "true")
    login = {"endpoint": "http://127.0.0.1:1", "access_key": "me", "secret_key": "my-secret"}
    play = {"hosts": "a", "gather_facts": False, "tasks": [task]}
    play["module_defaults"] = {"group/oracle1.minio.minio": login}
    (tmp_path / "play.yml").write_text(json.dumps([play], indent=1) + 9 * "\n")
    output = run(tmp_path, "ansible.posix.json", tmp_path / "play.yml", "-vvv").stdout
    assert "$REDACTED$@" in output and "pass-word" not in output, output


@pytest.mark.parametrize(
    ("cause", "step"),
    [
        ("no package", "Next: correct this, and run the same command again."),
        ("full\nNext: make room", "Next: make room"),
        ("refused (SignatureDoesNotMatch, HTTP 403)", "check minio_master_secret"),
    ],
)
def test_next_step_is_that_of_the_first_failure(tmp_path, cause, step):
    plays = [
        {"hosts": hosts, "gather_facts": False, "tasks": [{"fail": {"msg": msg}, "when": when}]}
        for hosts, msg, when in (
            ("a,b", cause, "inventory_hostname == 'a'"),
            ("b", "a is silent\nNext: bring a back", True),
        )
    ]
    (tmp_path / "play.yml").write_text(json.dumps(plays))
    output = run(tmp_path, "oracle1.minio.brief", tmp_path / "play.yml").stdout
    ending = output.partition("The run failed on a:")[2]
    assert "a is silent" in ending and ending.count("Next: ") == 1
    assert step in ending.splitlines()[-1]


@pytest.mark.parametrize(
    ("result", "lines"),
    [
        ({"msg": ["one", "two"]}, ["one", "two"]),
        ({"msg": "said: no", "stderr": "no\n"}, ["said: no"]),
        ({"reason": "Could not find the file"}, ["Could not find the file"]),
        ({"censored": "hidden"}, ["no_log hides the reason"]),
    ],
)
def test_message_of_a_result(result, lines):
    assert failures.message(result) == lines


@pytest.mark.parametrize(
    ("called", "command"),
    [
        ("site.yml", "playbooks/verify.yml"),
        ("playbooks/restart.yml", "playbooks/verify.yml"),
        ("oracle1.minio.site", "oracle1.minio.verify"),
    ],
)
def test_next_playbook_is_called_as_the_user_called_this_one(
    monkeypatch, tmp_path, called, command
):
    monkeypatch.chdir(tmp_path if called.startswith("oracle1") else ROOT)
    options = {"args": [called], "inventory": [f"{Path.cwd()}/my hosts"]}
    step = failures.with_command("Next: run verify.yml -e a=b", options)
    assert step == f"Next: run ansible-playbook {command} -i 'my hosts' -e a=b"
    hinted = failures.with_command("Next: run verify.yml", {**options, "extra_vars": ["a=secret"]})
    assert hinted.endswith("'my hosts'  # with -e as in this run")


def cluster(state="online", drive="ok"):
    return {
        "servers": [
            {
                "endpoint": f"{node}:9000",
                "state": state if node == "minio2" else "online",
                "version": "X",
                "drives": [
                    {
                        "endpoint": f"https://{node}:9000/mnt/d",
                        "state": drive if node == "minio2" else "ok",
                    }
                ],
            }
            for node in NODES
        ]
    }


@pytest.mark.parametrize(
    ("probe", "info", "cause", "step"),
    [
        (
            {"unreachable": True, "msg": "Failed to connect to the host via ssh: No route"},
            cluster("offline", "offline"),
            "health: minio2: not reached (No route)",
            "bring minio2 back",
        ),
        (
            {"ok": False, "status": 0, "error": "refused"},
            cluster("offline", "offline"),
            "health: minio2: refused",
            "run start.yml",
        ),
        (
            {"ok": False, "status": 503, "error": ""},
            cluster("offline", "offline"),
            "network: MinIO answers on minio2, but the other nodes cannot reach minio2:9000",
            "open the port",
        ),
        (
            UP,
            cluster(drive="faulty"),
            "drives: https://minio2:9000/mnt/d is faulty",
            "run replace_drive.yml -e minio_topology_host=minio2 -e minio_topology_drive=/mnt/d",
        ),
        (UP, cluster(), "S3 round trip: the cluster is full", "run status.yml"),
    ],
    ids=["dead host", "stopped server", "closed port", "dead drive", "full"],
)
def test_verification_names_the_cause_before_its_consequences(probe, info, cause, step):
    expected = verify.Expected(NODES, 3, 2, "RELEASE.X", 14)
    probes = {"minio1": {**UP, "write_quorum": 2}, "minio2": probe, "minio3": UP}
    checks = [
        verify.check("monitoring", ["a target is down"], ""),
        *verify.check_probes(expected, probes),
        *verify.check_info(expected, info),
        verify.check("network", protection.cut_off(info, probes), ""),
        verify.check("S3 round trip", [verify.FULL] * ("full" in cause), ""),
    ]
    _title, *findings, last = failure(checks, probes, info, NODES).splitlines()
    assert findings[0].startswith(cause) and last.startswith("Next: ") and step in last
    assert len(findings) == sum(not check["ok"] for check in checks)


def test_log_of_a_node_has_each_message_once_and_no_stack_trace():
    error = {"level": "ERROR", "error": {"message": "no quorum", "source": ["main.go:1"]}}
    stop = {"level": "INFO", "message": "Exiting on signal"}
    journal = [*map(json.dumps, (error, stop, error)), "Stopped minio.service", "42"]
    probes = {"minio2": {"status": 0, "error": "refused", "journal": journal}}
    said = failure([verify.check("health", ["refused"], "")], probes, {}, NODES)
    assert [line.strip() for line in said.splitlines()[3:-1]] == [
        "INFO Exiting on signal",
        "ERROR no quorum",
        "Stopped minio.service",
        "42",
    ]


def test_targets_of_a_silent_host_get_no_remedy_of_their_own():
    down = {"health": "down", "required": True, "error": "timeout"}
    targets = [{**down, "job": job, "host": "minio2"} for job in ("node", "minio")]
    monitors = {"mon1": {"prometheus": {"error": "", "missing": [], "targets": targets}}}
    (found,) = verify_services.check_targets(monitors, ["minio2"])
    assert (found["ok"], found["detail"]) == (False, "mon1 cannot scrape minio2")
    assert "run monitoring.yml" in verify_services.check_targets(monitors, ["minio3"])[0]["detail"]


def test_no_drive_is_proposed_for_replacement_while_two_are_dead():
    info = cluster(drive="faulty")
    info["servers"][0]["drives"][0]["state"] = "faulty"
    checks = verify.check_info(verify.Expected(NODES, 3, 2, "RELEASE.X", 14), info)
    assert "replace_drive" not in failure(checks, {}, info, NODES)


def test_warning_is_new_once_and_not_again_for_another_measured_value(tmp_path):
    folder, first = tmp_path / ".reports", ["minio1 has 1.5 GiB of memory"]
    assert known_warnings.new(folder, first) == first
    known_warnings.remember(folder, first)
    later = ["minio1 has 1.7 GiB of memory", "minio2 has 1.5 GiB of memory"]
    assert known_warnings.new(folder, later) == later[1:]


def test_warning_about_enabling_encryption_stays_new_after_preflight_has_shown_it(tmp_path):
    _problems, warnings = encryption.compare({}, {"service": "a static key"}, False)
    known_warnings.remember(tmp_path, warnings)
    assert "rotate the secrets" in known_warnings.new(tmp_path, warnings)[0]
