"""verify.yml and drift.yml report manual changes, and uploads work with a full system disk."""

from __future__ import annotations

import contextlib
import json
import subprocess

import pytest

from tests.support.scenario.changes import MACHINES, VIP, clients, holders, inventory
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import GROUPS, LAB, NODES, ssh
from tests.support.scenario.playbooks import play, succeeds

pytestmark = pytest.mark.nightly


@contextlib.contextmanager
def by_hand(host, change, undo):
    assert ssh(host, "sh", "-c", change).returncode == 0
    try:
        yield
    finally:
        ssh(host, "sh", "-c", undo)


def failures():
    """Run verify.yml and return the FAILED rows of its result table."""
    run = play("verify", "-e", "minio_verify_repair_timeout=0")
    assert run.status != 0
    table = run.result("write and read an object through the load balancer")["table"]
    return "\n".join(row for row in table if "FAILED" in row)


def test_verify_playbook_reports_a_node_left_drained_and_a_second_holder_of_the_vip():
    (holder,) = holders()
    mark = "/etc/nginx/minio_lb_drained/minio2"
    with (
        by_hand("minio3", f"touch {mark}", f"rm {mark}"),
        by_hand("util4", f"ip address add {VIP}/32 dev eth0", f"ip address del {VIP}/32 dev eth0"),
    ):
        found = failures()
    assert "minio3 sends no requests to minio2" in found
    assert f"{holder} holds the VIP, and so does" in found


def test_verify_playbook_reports_a_wrong_node_address_in_etc_hosts():
    right, wrong = LAB["minio2"]["ansible_host"], LAB["util4"]["ansible_host"]
    swap = "sed 's/^{} /{} /' /etc/hosts > /tmp/hosts && cat /tmp/hosts > /etc/hosts && systemctl restart minio"
    with by_hand("minio1", swap.format(right, wrong), swap.format(wrong, right)):
        found = failures()
    MACHINES.wait_whole()
    assert f"minio1 resolves minio2 to {wrong}" in found
    assert "minio1:9001 cannot reach minio2:9001" in found or "minio2 is offline" in found


def test_erasure_coding_parity_cannot_be_changed_with_the_mc_client(cluster):
    cluster.mc("admin", "config", "set", "oracle1", "storage_class", "standard=EC:0", ok=False)
    info = json.loads(cluster.mc("admin", "info", "oracle1").stdout)["info"]
    cluster.mc("admin", "config", "reset", "oracle1", "storage_class", ok=False)
    assert info["backend"]["standardSCParity"] == 1


def test_drift_report_shows_drained_nodes_foreign_drop_ins_and_changed_units(tmp_path):
    mark, unit = "/etc/nginx/minio_lb_drained/minio2", "/etc/systemd/system/minio-lb-hold.service"
    folders = [
        f"/etc/systemd/system/{name}.service.d"
        for name in ("minio", "nginx", "minio-watchdog", "minio-firewall")
    ]
    drop_ins = [f"{folder}/theirs.conf" for folder in folders]
    with (
        by_hand(
            "minio1",
            f"mkdir -p {' '.join(folders)}; printf '[Service]\\nRestart=no\\n' | tee {' '.join(drop_ins)};"
            "systemctl disable minio minio-firewall; systemctl mask nginx",
            f"rm {' '.join(drop_ins)}; systemctl enable minio minio-firewall; systemctl unmask nginx",
        ),
        by_hand(
            "minio1",
            f"touch {mark}; sed -i s/=10$/=11/ {unit}",
            f"rm {mark}; sed -i s/=11$/=10/ {unit}",
        ),
    ):
        play("drift", "--check", "--diff", ORACLE1_MINIO_DRIFT_DIR=str(tmp_path))
    report = json.loads((tmp_path / "drift.json").read_text())
    differences = {entry["object"]: entry["differences"] for entry in report["drift"]}
    assert report["status"] == "drift"
    assert differences["load balancer"]["drained"] == {"before": ["minio2"], "after": []}
    assert differences[unit]["missing lines"]["after"] == ["TimeoutStopSec=10"]
    assert {differences[path]["systemd"]["before"] for path in drop_ins} == {"overrides Restart"}
    assert differences["/etc/systemd/system/nginx.service"]["systemd"]["before"] == "is masked"
    assert "minio-firewall.service" in differences
    assert differences["minio.service"] == {"enabled": {"before": False, "after": True}}


def test_reordering_the_hosts_in_the_inventory_changes_nothing(tmp_path):
    reversed_groups = {group: hosts[::-1] for group, hosts in GROUPS.items()}
    assert succeeds("site", inventories=inventory(tmp_path, **reversed_groups)).changed() == []


def test_nginx_access_log_is_rotated_when_it_exceeds_its_size_limit(s3):
    log = "/var/log/nginx/minio_access.log"
    (holder,) = holders()
    ssh(holder, "truncate", "--size=300M", log)
    wait_until(
        "the log is rotated", lambda: ssh(holder, "test", "-e", f"{log}.full").returncode == 0
    )
    wait_until("nginx writes a new log", lambda: ssh(holder, "test", "-e", log).returncode == 0)
    ssh(holder, "rm", f"{log}.full")


def test_upload_succeeds_with_a_full_load_balancer_disk_while_a_node_is_drained(s3, bucket):
    bodies, mark = "/var/lib/nginx", "/etc/nginx/minio_lb_drained/minio2"
    fill = f"mount -t tmpfs -o size=64k full {bodies} && systemctl restart nginx && touch {mark}"
    with by_hand("minio1", fill, f"rm {mark}; umount {bodies}; systemctl restart nginx"):
        wait_until(
            "nginx knows",
            lambda: ssh("minio1", "test", "-e", "/run/nginx_minio_disk/full").returncode == 0,
        )
        s3.put_object(Bucket=bucket, Key="large", Body=bytes(5_000_000))


def test_minio_service_log_names_a_drive_that_is_not_mounted():
    node, drive = "minio3", "/mnt/minio/drive1"
    unit = "mnt-minio-drive1.mount"
    unmount = f"systemctl stop minio && umount {drive} && systemctl mask --runtime {unit} && systemctl start --no-block minio"
    mount = f"systemctl stop minio; systemctl unmask --runtime {unit}; mount {drive}; systemctl start minio"
    with by_hand(node, unmount, mount):
        wait_until(
            "the log names the cause",
            lambda: (
                f"{drive} is not mounted"
                in ssh(node, "journalctl", "-u", "minio", "--since", "-60s").stdout
            ),
            30,
        )
    MACHINES.wait_whole()


def test_drives_can_be_enlarged_while_clients_write(cluster):
    """Follows the procedure for enlarging drives in docs/topology.md."""
    drive = "/mnt/minio/drive1"

    def sizes():
        info = json.loads(cluster.mc("admin", "info", "oracle1").stdout)["info"]
        return [entry["totalspace"] for server in info["servers"] for entry in server["drives"]]

    before = max(sizes())
    for node in NODES:
        loop = "/dev/loop" + ssh(node, "stat", "-c", "%Lr", "/dev/vdb").stdout.strip()
        image = subprocess.check_output(["losetup", "-nO", "BACK-FILE", loop], text=True).strip()
        assert "molecule-changes" in image
        subprocess.run(["truncate", "--size=+2G", image], check=True)
        subprocess.run(["losetup", "--set-capacity", loop], check=True)
    assert "xfs_growfs" in succeeds("preflight").text
    with clients():
        for node in NODES:
            assert ssh(node, "xfs_growfs", drive).returncode == 0
        wait_until("MinIO uses the space", lambda: min(sizes()) > before + (1 << 30))
    assert "xfs_growfs" not in succeeds("preflight").text
