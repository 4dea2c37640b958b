"""What an operator reads in the terminal: the status, and the last lines of a failed run."""

from __future__ import annotations

import contextlib
import json
import subprocess

import pytest

from tests.resilience.rows import dropped
from tests.support import ROOT
from tests.support.scenario.changes import MACHINES, clients, switched_off
from tests.support.scenario.health import invocation
from tests.support.scenario.hosts import API, NODES, ssh
from tests.support.scenario.playbooks import command, environment, play, succeeds

pytestmark = pytest.mark.nightly

DRIVE = "/mnt/minio/drive1"


def screen(playbook, *arguments):
    """Run a playbook with the default output. Return its exit status and its lines."""
    done = subprocess.run(
        command(playbook, *arguments),
        cwd=ROOT,
        env=environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    print(done.stdout)
    return done.returncode, done.stdout.splitlines()


def status():
    """Return the cluster's state, and the state of each row."""
    _status, lines = screen("status")
    assert len(lines) <= 40
    words = [line.split() for line in lines]
    (state,) = (line[2] for line in words if line[:2] == ["Cluster", "oracle1:"])
    return state, {line[1]: line[0] for line in words if len(line) > 2}


def ending(playbook, *arguments):
    """Return the cause and the next step of a failed run. No finding may stand twice."""
    code, lines = screen(playbook, *arguments)
    assert code
    *cause, step = lines[len(lines) - lines[::-1].index("") :]
    findings = [line.strip() for line in cause if line.startswith("  ") and line[2] != " "]
    assert all("\n".join(lines).count(finding) == 1 for finding in findings)
    assert step.startswith("Next: ")
    return "\n".join(cause), step


@pytest.fixture(autouse=True)
def a_whole_cluster():
    MACHINES.wait_whole()


def test_status_of_a_healthy_cluster_is_one_screen():
    _state, rows = status()
    assert {rows[name] for name in ("nodes", "drives", "space", "repairs")} == {"ok"}


def test_dead_host():
    with switched_off("minio3"):
        cause, step = ending("verify")
        state, rows = status()
    assert cause.index("health: minio3") < cause.index("drives:")
    assert "bring minio3 back" in step and "playbooks/verify.yml -i " in step
    assert state != "OK" and rows["nodes"] != "ok"


def test_dead_drive():
    MACHINES.on("minio2", "xfs_io", "-x", "-c", "shutdown", DRIVE)
    try:
        cause, step = ending("verify")
    finally:
        # Reboot, because in a container an unmount does not reach the services' mount namespaces.
        with switched_off("minio2"):
            pass
    assert f"minio2:{API}{DRIVE} is faulty" in cause
    assert "playbooks/replace_drive.yml -i " in step
    assert f"-e minio_topology_host=minio2 -e minio_topology_drive={DRIVE}" in step


def test_command_for_a_dead_drive_takes_back_one_that_was_only_unmounted():
    MACHINES.on("minio2", "sed", "-i", f"\\| {DRIVE} |d", "/etc/fstab")
    with switched_off("minio2"):
        pass
    succeeds("replace_drive", "-eminio_topology_host=minio2", f"-eminio_topology_drive={DRIVE}")
    assert MACHINES.on("minio2", "findmnt", "-no", "TARGET", "/dev/vdb").split() == [DRIVE]


def test_full_cluster():
    ballast = f"{DRIVE}/.minio.sys/ballast"
    fill = f"fallocate -l $(($(df -B1 --output=avail {DRIVE} | tail -1) - {1 << 20})) {ballast}"
    with contextlib.ExitStack() as undo:
        for node in NODES:
            undo.callback(MACHINES.on, node, "rm", "-f", ballast)
            MACHINES.on(node, "sh", "-c", fill)
        cause, step = ending("verify")
        state, rows = status()
    assert "full" in cause and "playbooks/status.yml -i " in step
    assert state == rows["space"] == "CRITICAL"


def test_wrong_secret():
    other = "another-master-secret-that-protects-nothing-4Rw8yU1d"
    cause, step = ending("configure", "-e", f"minio_master_secret={other}")
    assert "certificate" in cause and other not in cause + step
    assert "minio_master_secret" in step and "playbooks/preflight.yml -i " in step
    cause, _step = ending("preflight", "-e", f"minio_master_secret={other}")
    assert "Correct minio_master_secret" in cause


def test_closed_port():
    with dropped(MACHINES, "minio2", ["INPUT", "-i", "eth0", "-p", "tcp", "--dport", str(API)]):
        cause, step = ending("verify")
    assert f"minio2:{API}" in cause and "open the port" in step


def test_restart_with_limit_restarts_only_the_named_host():
    before = {node: invocation(node) for node in NODES}
    with clients():
        succeeds("restart", "--limit", "minio2")
    assert [node for node in NODES if invocation(node) != before[node]] == ["minio2"]


def test_users_directives_reach_the_unit_and_a_misspelt_one_changes_nothing():
    def given(text):
        return "--tags", "server", "-e", json.dumps({"minio_server_directives": text})

    def weights():
        shown = ("systemctl", "show", "minio", "--value", "-p", "CPUWeight")
        return {ssh(node, *shown).stdout.strip() for node in NODES}

    unit = ssh("minio1", "systemctl", "cat", "minio").stdout
    refused = play("deploy", *given("CPUWieght=200"))
    assert refused.status and "CPUWieght" in refused.text.partition("\nFAILED ")[2]
    assert ssh("minio1", "systemctl", "cat", "minio").stdout == unit
    succeeds("deploy", *given("CPUWeight=200"))
    assert weights() == {"200"}
    succeeds("deploy", "--tags", "server")
    assert "200" not in weights()
