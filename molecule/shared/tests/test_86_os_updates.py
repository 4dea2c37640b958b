"""OS updates on the look-alikes, with the distribution's package manager, scripts and needrestart. These tests must run in file order.

Clients use the VIP meanwhile: small requests with the SDK's retries, and one long download without.
"""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml

from tests.support.load import Load
from tests.support.scenario.downloads import long_download
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import IMAGE, NODES, VARIABLES, ssh
from tests.support.scenario.playbooks import drift, play

VIP = yaml.safe_load(VARIABLES)["minio_lb_address"]
KEEPALIVED = "minio-lb-address"
IS_ROCKY = "rocky" in IMAGE
# New files of nginx, keepalived and OpenSSL. A reinstallation runs the same scripts and hooks as unattended-upgrades.
UPDATE = (
    "dnf -y --enablerepo=updates upgrade"
    if IS_ROCKY
    else "DEBIAN_FRONTEND=noninteractive apt-get -qy install --reinstall nginx nginx-common keepalived"
    " $(dpkg-query -Wf '${Package}\\n' 'libssl3*' | tail -1)"
)


def outdated(host: str) -> set[str]:
    """Return the cluster's units whose main process runs a deleted file."""
    script = (
        "systemctl list-units --plain --no-legend --state=running 'minio*.service' nginx.service 'prometheus*' 'grafana-server*' | while read unit _;"
        " do if grep -q 'r-xp .*(deleted)' /proc/$(systemctl show --value -p MainPID $unit)/maps; then echo $unit; fi; done"
    )
    done = ssh(host, "sh", "-c", script)
    assert (done.returncode, done.stderr) == (0, "")
    return set(done.stdout.split())


def holders() -> list[str]:
    return [host for host in NODES if f" {VIP}/" in ssh(host, "ip", "-o", "address").stdout]


def move_vip(host: str) -> None:
    others = [name for name in NODES if name != host]
    for other in others:
        ssh(other, "systemctl", "stop", KEEPALIVED)
    wait_until(f"{host} holds the VIP", lambda: holders() == [host])
    for other in others:
        ssh(other, "systemctl", "start", KEEPALIVED)


@pytest.fixture
def clients(cluster):
    """Return a function that moves the VIP to a host, starts the load, and returns an S3 client of the VIP."""
    endpoint = f"https://{VIP}:9000"
    keys = cluster.access_key, cluster.secret_key
    load = Load(endpoint, *keys, ca=cluster.ca, rate=10, retries=True)

    def start(holder: str):
        move_vip(holder)
        load.__enter__()
        return cluster.boto3(endpoint)

    yield start
    load.__exit__(None, None, None)
    assert load.report().problems() == []
    load.remove()


def play_during_download(s3, bucket: str, *arguments: str):
    """Run a playbook. The download goes on for longer than the 20 seconds that keepalived's unit alone would wait for it."""
    (holder,) = holders()
    with ThreadPoolExecutor(1) as pool, long_download(s3, bucket) as hurry:
        running = pool.submit(play, *arguments)
        finishing = ("pgrep", "-f", "^nginx: worker process is shutting down")
        wait_until(
            "nginx waits for the download",
            lambda: running.done() or ssh(holder, *finishing).returncode == 0,
            600,
        )
        time.sleep(45)
        hurry()
        run = running.result()
    assert run.status == 0, run.text[-3000:]
    return run


def test_automatic_update_cuts_no_transfer_and_leaves_the_vip(clients, bucket):
    host = NODES[-1]
    with long_download(clients(host), bucket):
        done = ssh(host, "sh", "-c", UPDATE)
        assert done.returncode == 0, done.stdout + done.stderr
        # A failover would come within two checks of keepalived.
        time.sleep(7)
        assert holders() == [host]
    # needrestart restarts all but keepalived. Red Hat restarts nothing.
    assert f"{KEEPALIVED}.service" in outdated(host)
    assert ("nginx.service" in outdated(host)) == IS_ROCKY


def test_drift_report_names_each_service_that_runs_a_deleted_file(tmp_path):
    expected = {(NODES[-1], unit) for unit in outdated(NODES[-1])}
    status, report, output = drift(tmp_path)
    assert status == 2, output[-3000:]
    assert {(entry["host"], entry["object"]) for entry in report["drift"]} == expected
    assert "/usr/sbin/keepalived" in json.dumps(report)


def test_site_playbook_restarts_outdated_services_without_cutting_a_download(clients, bucket):
    play_during_download(clients(NODES[-1]), bucket, "site")
    assert outdated(NODES[-1]) == set()
    assert holders() not in ([], [NODES[-1]])


def test_rolling_update_hands_the_vip_over_first_and_puts_the_updates_into_effect(
    clients, bucket, tmp_path
):
    tasks = tmp_path / "updates.yml"
    script = f"! ip -o address | grep -F ' {VIP}/' && {UPDATE}"
    tasks.write_text(json.dumps([{"name": "Update", "ansible.builtin.shell": script}]))
    option = f"minio_server_maintenance_tasks={tasks}"
    run = play_during_download(clients(NODES[0]), bucket, "restart", "-e", option)
    assert run.changed().count("oracle1.minio.minio_server : Update") == len(NODES)
    assert {node: outdated(node) for node in NODES} == dict.fromkeys(NODES, set())
    assert len(holders()) == 1
