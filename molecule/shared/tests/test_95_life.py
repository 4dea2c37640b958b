"""The rest of a cluster's life on the look-alikes: check mode, backup and restore, and removal.

The last test uninstalls the cluster.
"""

from __future__ import annotations

import pytest

from tests.support.scenario.hosts import IMAGE, NODES, ssh
from tests.support.scenario.playbooks import play

SUDO = ("runuser", "-u", "ansible", "--", "sudo")


@pytest.mark.parametrize("node", NODES)
def test_host_has_a_strict_umask_and_a_noexec_tmp(node):
    assert ssh(node, *SUDO, "sh", "-c", "umask").stdout == "0077\n"
    assert "Permission denied" in ssh(node, "sh", "-c", "cp /bin/true /tmp && /tmp/true").stderr
    # Control: the playbooks went through sudo.
    assert "COMMAND=" in ssh(node, "journalctl", "-t", "sudo", "--grep", "BECOME-SUCCESS").stdout


def test_check_mode_predicts_no_change():
    run = play("site", "--check", "--diff")
    assert (run.status, run.changed()) == (0, []), run.text[-3000:]


def test_restore_brings_back_a_user_that_the_manifest_does_not_have(cluster):
    account = "by-hand", "a-password-of-this-test"
    cluster.mc("admin", "user", "add", "oracle1", *account)
    cluster.mc("admin", "policy", "attach", "oracle1", "readwrite", "--user", account[0])
    run = play("backup")
    assert run.status == 0, run.text[-3000:]
    cluster.mc("admin", "user", "remove", "oracle1", account[0])
    assert cluster.refusals(*account) == {"InvalidAccessKeyId"}

    names = ssh(NODES[0], "ls", "/var/backups/minio").stdout.split()
    archive = max(name for name in names if name.endswith(".tar.cms"))
    options = f"archive={archive}", "confirm=oracle1", "overwrite=true"
    run = play("restore", *(f"-eminio_backup_restore_{option}" for option in options))
    assert run.status == 0, run.text[-3000:]
    assert cluster.refusals(*account) == {""}
    cluster.mc("admin", "user", "remove", "oracle1", account[0])


def test_destroy_removes_the_cluster_and_keeps_its_data(s3):
    s3.put_object(Bucket="oracle1-models", Key="kept", Body=b"kept")
    run = play("destroy", "-e", "minio_destroy_confirm=oracle1")
    assert run.status == 0, run.text[-3000:]
    files = (
        "/opt/minio /etc/minio /etc/prometheus /etc/grafana /usr/sbin/nginx /usr/sbin/grafana /usr/local/lib/*minio*"
        " /etc/systemd/system/*minio* /etc/needrestart/conf.d/*minio* /etc/firewalld/services/*minio* /etc/ufw/applications.d/*minio*"
        " /etc/apt/sources.list.d/*8099* /etc/apt/sources.list.d/grafana* /etc/yum.repos.d/grafana*"
    )
    for node in NODES:
        assert (
            ssh(node, "test", "-s", "/mnt/minio/drive1/oracle1-models/kept/xl.meta").returncode == 0
        )
        assert ssh(node, "sh", "-c", f"ls -d {files}").stdout == ""
        assert ssh(node, "pgrep", "-a", "minio|nginx|keepalived|prometheus|export").stdout == ""
        if "rocky" in IMAGE:
            zones = ssh(node, "firewall-cmd", "--list-all-zones")
            assert zones.returncode == 0 and "oracle1-minio" not in zones.stdout
