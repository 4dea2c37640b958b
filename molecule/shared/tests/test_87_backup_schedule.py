"""The backup schedule outlives its host's files, until it is turned off. These tests must run in file order."""

from __future__ import annotations

import pytest

from tests.support.scenario.hosts import NODES, ssh
from tests.support.scenario.playbooks import play, succeeds
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly

TIMER = "oracle1-minio-backup.timer"
RECORD = "/etc/oracle1-minio-backup-host"
ONLY = ("--tags", "backup")


def timers() -> list[str]:
    return [node for node in NODES if not ssh(node, "systemctl", "is-active", TIMER).returncode]


def lose_the_backups() -> None:
    units = "/etc/systemd/system/oracle1-minio-backup.*"
    script = f"systemctl disable --now {TIMER}; rm -r {units} /etc/minio/backup /var/backups/minio"
    assert not ssh(NODES[0], "sh", "-c", f"{script} && systemctl daemon-reload").returncode


def test_verify_notices_a_lost_timer_and_a_stopped_watchdog():
    succeeds("backup")
    lose_the_backups()
    ssh(NODES[1], "systemctl", "stop", "minio-watchdog")
    run = play("verify")
    ssh(NODES[1], "systemctl", "start", "minio-watchdog")
    assert run.status != 0
    assert f"the backup timer is not installed on {NODES[0]}" in run.text
    assert f"minio-watchdog.service is not running on {NODES[1]}" in run.text


def test_schedule_of_a_release_without_records_comes_back():
    for node in NODES:
        assert not ssh(node, "rm", RECORD).returncode
    # With the manifest, whose task tells the role which accounts exist.
    succeeds("site", "--tags", "configure,backup")
    assert timers() == [NODES[0]]
    eventually(lambda: ".json" in ssh(NODES[0], "ls", "/var/backups/minio").stdout, 60)
    assert succeeds("site", *ONLY).changed() == []


def test_schedule_that_was_turned_off_stays_off():
    succeeds("site", *ONLY, "-e", "minio_backup_schedule=")
    assert timers() == [] and ".tar.cms" in ssh(NODES[0], "ls", "/var/backups/minio").stdout
    assert succeeds("site", *ONLY).changed() == []
