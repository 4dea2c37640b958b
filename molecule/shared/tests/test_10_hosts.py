"""The state of each host: units, drives, permissions and certificates, and no exposed secrets."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.hosts import BALANCER, NODES, ssh


@pytest.mark.parametrize("node", NODES)
def test_minio_is_running_and_enabled_at_boot(hosts, node):
    service = hosts[node].service("minio")
    assert service.is_running and service.is_enabled
    process = hosts[node].process.get(comm="minio")
    assert process.user == "minio-user"


# The drives of the default scenario are Docker volumes.
@pytest.mark.nightly
@pytest.mark.parametrize("node", NODES)
def test_data_drive_is_mounted_so_that_its_failure_does_not_block_startup(hosts, node):
    mount = hosts[node].mount_point("/mnt/minio/drive1")
    assert mount.exists and mount.filesystem == "xfs" and "noatime" in mount.options
    fstab = hosts[node].file("/etc/fstab").content_string
    # The drive is mounted with nofail, so that a dead drive does not stop the host from booting or MinIO from starting.
    assert "/mnt/minio/drive1 xfs defaults,noatime,nofail" in fstab
    unit = (
        hosts[node]
        .run("systemctl show minio -p Wants -p After -p Requires -p RequiresMountsFor")
        .stdout
    )
    assert [
        line.partition("=")[0] for line in unit.splitlines() if "mnt-minio-drive1.mount" in line
    ] == ["Wants", "After"]


@pytest.mark.parametrize("node", NODES)
def test_minio_command_is_a_symlink_to_a_versioned_binary(hosts, node):
    link = hosts[node].file("/usr/local/bin/minio")
    assert link.is_symlink and link.linked_to.startswith("/opt/minio/RELEASE.")
    assert link.linked_to.split("/")[3] in hosts[node].run("/usr/local/bin/minio --version").stdout


@pytest.mark.parametrize("node", NODES)
@pytest.mark.parametrize(
    ("path", "mode", "owner"),
    [
        ("/etc/default/minio", 0o640, "root"),
        ("/etc/minio/certs/private.key", 0o640, "root"),
        ("/root/.mc/config.json", 0o600, "root"),
    ],
)
def test_secret_files_have_restrictive_permissions(hosts, node, path, mode, owner):
    file = hosts[node].file(path)
    assert (file.mode, file.user) == (mode, owner)


def test_load_balancer_key_is_owned_by_root_and_not_world_readable(hosts):
    key = hosts[BALANCER].file("/etc/minio/certs/private.key")
    assert key.user == "root" and key.mode & 0o007 == 0
    assert hosts[BALANCER].run("nginx -t").rc == 0


@pytest.mark.parametrize("host", [*NODES, BALANCER])
def test_no_secret_appears_in_the_command_line_of_any_process(hosts, cluster, host):
    shown = hosts[host].run("cat /proc/[0-9]*/cmdline | tr '\\0' ' '").stdout
    assert "sshd" in shown and cluster.secret_key not in shown


@pytest.mark.parametrize("node", NODES)
def test_no_secret_appears_in_the_systemd_journal(hosts, cluster, node):
    journal = hosts[node].run("journalctl --no-pager -o cat").stdout
    assert "MinIO Object Storage Server" in journal and cluster.secret_key not in journal


def test_every_node_runs_minio_with_the_same_configuration(hosts):
    def served(node: str) -> list[str]:
        pid = hosts[node].run("systemctl show minio -p MainPID --value").stdout.strip()
        lines = hosts[node].run(f"tr '\\0' '\\n' < /proc/{pid}/environ").stdout.splitlines()
        return sorted(
            line
            for line in lines
            if line.startswith("MINIO_") and not line.startswith("MINIO_OPTS")
        )

    first = served(NODES[0])
    assert first and all(served(node) == first for node in NODES[1:])


def test_three_drives_form_one_erasure_set_with_parity_one(cluster):
    info = json.loads(cluster.mc("admin", "info", "oracle1").stdout.splitlines()[-1])["info"]
    assert info["backend"]["standardSCParity"] == 1 and info["backend"]["totalDrivesPerSet"] == [3]
    assert [server["state"] for server in info["servers"]] == ["online"] * 3


@pytest.mark.parametrize("node", NODES)
def test_systemd_sandbox_makes_system_directories_read_only_for_minio(node):
    pid = ssh(node, "systemctl", "show", "minio", "-p", "MainPID", "--value").stdout.strip()
    written = ssh(node, "touch", f"/proc/{pid}/root/usr/local/bin/x")
    assert written.returncode != 0 and "Read-only" in written.stderr


@pytest.mark.parametrize(
    ("unit", "most"), [("minio", 15), ("nginx", 30), ("minio-watchdog", 27), ("minio-healer", 27)]
)
def test_systemd_units_of_minio_and_nginx_are_hardened(unit, most):
    """`most` is the highest exposure score that `systemd-analyze security` may give the unit. 100 means no hardening."""
    analysis = ssh(
        NODES[0] if unit.startswith("minio") else BALANCER,
        "systemd-analyze",
        "security",
        "--no-pager",
        f"--threshold={most}",
        f"{unit}.service",
    )
    assert analysis.returncode == 0, analysis.stdout[-3000:] + analysis.stderr
