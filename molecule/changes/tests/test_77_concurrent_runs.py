"""Concurrent playbook runs, and the failure of a second host during a rolling restart."""

from __future__ import annotations

import os
import signal
import subprocess

import pytest

from tests.support import ROOT
from tests.support.scenario.changes import MACHINES, holders
from tests.support.scenario.health import invocation, wait_until
from tests.support.scenario.hosts import GROUPS, ssh
from tests.support.scenario.playbooks import command, environment, play, succeeds

pytestmark = pytest.mark.nightly


def test_second_playbook_run_is_rejected_while_another_run_holds_the_cluster_lock(tmp_path):
    (tmp_path / "slow.yml").write_text(
        "- ansible.builtin.command: sh -c 'touch /tmp/slow; sleep 300'\n"
    )
    first = subprocess.Popen(
        command("restart", "-e", f"minio_server_maintenance_tasks={tmp_path}/slow.yml"),
        cwd=ROOT,
        env=environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        wait_until(
            "the first run works", lambda: ssh("minio1", "rm", "/tmp/slow").returncode == 0, 300
        )
        second = play("stop", "--limit", "minio3", "-e", "minio_lock_timeout=1")
        assert second.status != 0 and second.changed() == []
        assert "Another run is changing this cluster: restart.yml, started by root@" in second.text
        succeeds("configure", "--check", "-e", "minio_lock_timeout=1")
    finally:
        os.killpg(first.pid, signal.SIGKILL)
        first.wait()
    assert "sends no requests to minio1" in play("verify").text
    succeeds("deploy", "--tags", "lb")


def test_host_is_not_rebooted_if_no_other_load_balancer_could_take_the_vip():
    (holder,) = holders()
    standbys = [host for host in GROUPS["minio_lb"] if host != holder]
    before = invocation(holder)
    for host in standbys:
        MACHINES.on(host, "systemctl", "stop", "minio-lb-address")
    try:
        run = play("restart", "--limit", holder, "-e", "minio_server_reboot=true")
    finally:
        for host in standbys:
            MACHINES.on(host, "systemctl", "start", "minio-lb-address")
    assert f"{holder} was not touched" in run.text, run.text[-3000:]
    assert all(f"{host}: keepalived does not run" in run.text for host in standbys)
    assert run.changed() == [] and invocation(holder) == before and holders() == [holder]


def test_rolling_restart_does_not_reboot_a_host_if_another_node_has_just_failed(tmp_path):
    (tmp_path / "fail.yml").write_text(
        "- ansible.builtin.command: systemctl stop minio\n  delegate_to: minio3\n"
    )
    before = invocation("minio1")
    run = play(
        "restart",
        *("-e", f"minio_server_maintenance_tasks={tmp_path}/fail.yml"),
        *("-e", "minio_server_reboot=true", "-e", "__minio_server_guard_timeout=5"),
    )
    after = invocation("minio1")
    succeeds("deploy")
    MACHINES.wait_whole()
    assert run.status != 0 and "restarting minio1 would lose write quorum" in run.text
    assert after == before
