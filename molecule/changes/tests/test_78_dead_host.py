"""With a host down, each playbook either works, or fails before any change and explains the fix."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.changes import MACHINES, clients, switched_off
from tests.support.scenario.health import invocation
from tests.support.scenario.hosts import ssh
from tests.support.scenario.playbooks import play, succeeds

pytestmark = pytest.mark.nightly

DEAD = "minio3"
WITHOUT = ("--limit", f"!{DEAD}")
LIMITS = pytest.mark.parametrize("limit", [(), WITHOUT], ids=["all", "limit"])
NEW = json.dumps({"minio_server_settings": {"MINIO_SITE_NAME": "after-the-outage"}})


@pytest.fixture(scope="class")
def backup() -> str:
    """Make a backup while all hosts are up, and return its name."""
    MACHINES.wait_whole()
    succeeds("backup")
    names = ssh("minio1", "ls", "/var/backups/minio").stdout.split()
    return max(name for name in names if name.endswith(".tar.cms"))


@pytest.fixture(scope="class")
def dead(backup):
    with switched_off(DEAD):
        yield


@pytest.mark.usefixtures("dead")
class TestWhileAHostIsDead:
    # With --limit, site.yml stands for monitoring.yml and rotate_credentials.yml, which run the same plays.
    @pytest.mark.parametrize(
        ("playbook", "limit"),
        [
            *((name, ()) for name in ("site", "configure", "monitoring", "rotate_credentials")),
            *((name, WITHOUT) for name in ("site", "configure")),
        ],
        ids=lambda value: {(): "all", WITHOUT: "limit"}.get(value),
    )
    def test_playbook_reports_the_work_on_an_unreachable_host_as_pending(self, playbook, limit):
        with clients():
            run = play(playbook, *limit)
        # configure.yml changes nothing on hosts, so nothing is pending.
        assert (f"Pending: {DEAD} is down" in run.text) == (playbook != "configure"), run.text[
            -3000:
        ]
        failed = {
            line.split(" | ", 1)[1]
            for line in run.text.splitlines()
            if line.startswith("FAILED ") and f"FAILED {DEAD}" not in line
        }
        assert all("survey |" in task or "verify |" in task for task in failed), failed
        # The inventory is unchanged, so the run must not change the reachable hosts.
        assert run.changed() == []

    @LIMITS
    def test_diagnose_playbook_writes_its_archive_while_a_host_is_down(self, limit, tmp_path):
        succeeds("diagnose", *limit, "-e", f"minio_diagnose_path={tmp_path}/made.tar.gz")
        assert (tmp_path / "made.tar.gz").exists()

    # One playbook with preflight, and one without. tests/meta/test_dead_host.py has the others.
    @pytest.mark.parametrize("words", ["restart", "destroy -e minio_destroy_confirm=oracle1"])
    def test_playbook_that_needs_all_hosts_fails_before_any_change_if_one_is_down(self, words):
        run = play(*words.split())
        assert run.status != 0 and run.changed() == []
        assert f"{DEAD} cannot be used" in run.text and "replace_node.yml" in run.text

    # destroy.yml is left out of this test, because it does accept --limit: it then uninstalls the hosts that are up.
    @pytest.mark.parametrize("playbook", ["restart", "rotate_ca", "expand"])
    def test_limit_does_not_bypass_the_check_that_all_hosts_are_up(self, playbook):
        run = play(playbook, *WITHOUT)
        assert run.status != 0 and run.changed() == [] and DEAD in run.text

    @LIMITS
    @pytest.mark.parametrize("playbook", ["heal", "resync", "status"])
    def test_api_only_playbook_fails_and_leads_to_the_host_that_is_down(self, playbook, limit):
        run = play(playbook, *limit)
        errors = run.text.partition("\nFAILED ")[2]
        assert run.status != 0, run.text[-3000:]
        assert DEAD in errors or "verify.yml" in errors, run.text[-3000:]

    @LIMITS
    def test_report_counts_the_host_that_is_down(self, limit, tmp_path):
        play("report", *limit, "-e", f"minio_report_path={tmp_path}/report.html")
        assert "2 of 3 servers online" in (tmp_path / "report.html").read_text()

    @LIMITS
    def test_backup_is_made_while_another_host_is_down(self, limit):
        run = play("backup", *limit)
        assert f"Pending: {DEAD} is down" in run.text, run.text[-3000:]
        assert any("Make a backup now" in name for name in run.changed())

    def test_backup_fails_before_any_change_if_the_backup_host_is_down(self):
        run = play("backup", "-e", f"minio_backup_host={DEAD}")
        assert f"minio_backup_host ({DEAD}) is down" in run.text and run.changed() == []

    @LIMITS
    def test_backup_can_be_restored_while_a_host_is_down(self, limit, backup):
        options = {"archive": backup, "confirm": "oracle1", "overwrite": "true"}
        run = play(
            "restore", *limit, *(f"-eminio_backup_restore_{k}={v}" for k, v in options.items())
        )
        assert run.result("load | Restore the backup")["restore"]["problems"] == []
        # The playbook ends with verify.yml, which fails while a node is down.
        assert f"nodes: {DEAD} is offline" in run.text, run.text[-3000:]

    def test_root_password_rotation_is_rejected_while_a_host_is_down(self):
        run = play("rotate_credentials", "-e", '{"minio_secret_generations": {"root": 2}}')
        assert run.status != 0 and run.changed() == []
        assert "MINIO_ROOT_PASSWORD" in run.text and "minio_server_allow_down" in run.text

    @LIMITS
    def test_cluster_can_be_stopped_and_started_while_a_host_is_down(self, limit, s3):
        options = (*limit, "-e", "minio_server_allow_outage=true", "-e", "minio_start_timeout=5")
        run = play("stop", *options)
        assert f"Pending: {DEAD} is down" in run.text, run.text[-3000:]
        for node in ("minio1", "minio2"):
            assert ssh(node, "systemctl", "is-active", "minio").stdout.strip() == "inactive"
        run = play("start", *options)
        assert f"Pending: {DEAD} is down" in run.text, run.text[-3000:]
        s3.put_object(Bucket="oracle1-cache", Key="started", Body=b"x")

    def test_restart_for_a_new_manifest_setting_is_postponed_while_a_host_is_down(self):
        config = {
            "name": "notify_webhook:waits",
            "settings": {"endpoint": "http://127.0.0.1:9100/"},
        }
        run = succeeds(
            "configure", "-e", json.dumps({"minio_configure_manifest_more": {"config": [config]}})
        )
        assert "Pending: a new setting needs a rolling restart" in run.text
        gone = {"config": [{"name": config["name"], "state": "absent"}]}
        succeeds("configure", "-e", json.dumps({"minio_configure_manifest_more": gone}))

    def test_site_playbook_creates_buckets_but_postpones_restarts(self, s3):
        bucket = {"minio_configure_manifest_more": {"buckets": [{"name": "made-meanwhile"}]}}
        before = invocation("minio1")
        run = play("site", "--skip-tags", "monitoring", "-e", NEW, "-e", json.dumps(bucket))
        assert run.status != 0 and f"health: {DEAD}: not reached" in run.text, run.text[-3000:]
        assert f"Pending: {DEAD} is down" in run.text
        assert "Pending: minio1 gets /etc/default/minio" in run.text
        s3.head_bucket(Bucket="made-meanwhile")
        assert invocation("minio1") == before
        assert "after-the-outage" not in ssh("minio1", "cat", "/etc/default/minio").stdout


def test_changes_postponed_while_a_host_was_down_are_applied_once_it_is_back():
    MACHINES.wait_whole()
    with clients():
        assert "Pending" not in succeeds("site", "-e", NEW).text
    assert "after-the-outage" in ssh(DEAD, "cat", "/etc/default/minio").stdout
    succeeds("deploy")
