"""On servers that already run other software, site.yml either works or names the conflict. These tests must run in file order."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator

import pytest

from tests.support import ROOT
from tests.support.scenario.hosts import INVENTORIES, LAB, ssh
from tests.support.scenario.playbooks import Run, play

HOSTS = (*INVENTORIES, ROOT / "molecule/ordinary/hosts.yml")


def run(playbook: str, *arguments: str) -> Run:
    return play(playbook, *arguments, inventories=HOSTS)


@contextlib.contextmanager
def outer_firewall(host: str, rule: str) -> Iterator[None]:
    """Filter a host's packets with a rule that the playbooks do not know, as a cloud does."""
    table = (
        f"table inet outer {{ chain input {{ type filter hook input priority -100; {rule}; }}\n}}\n"
    )
    assert ssh(host, "nft", "-f", "-", stdin=table).returncode == 0
    try:
        yield
    finally:
        ssh(host, "nft", "delete table inet outer")


def open_zones() -> set[str]:
    """Return the zones of minio2's firewalld that have the cluster's ports. Its interface is in the zone `work`."""
    listed = ssh("minio2", "firewall-cmd", "--list-all-zones").stdout.strip().split("\n\n")
    assert len(listed) > 1
    return {zone.split()[0] for zone in listed if "oracle1-minio" in zone}


def test_used_port_and_existing_nginx_sites_are_reported_before_any_change(tmp_path):
    balancer = tmp_path / "hosts.json"
    balancer.write_text('{"minio_lb": {"hosts": {"minio1": {}}}}')
    refused = play("site", "-e", "minio_prometheus_port=9090", inventories=(*HOSTS, balancer))
    assert refused.status and refused.changed() == []
    for words in (
        "minio3: port 9090 is taken by cockpit.socket",
        "minio1 has an nginx that serves other sites",
    ):
        assert words in refused.text, refused.text[-3000:]


def test_site_playbook_with_the_preflight_tag_changes_nothing():
    done = run("site", "--tags", "preflight")
    assert (done.status, done.changed()) == (0, []), done.text[-3000:]


def test_dropped_port_is_reported_before_any_change_on_a_host_with_a_disabled_ufw():
    assert "inactive" in ssh("minio3", "env", "LANG=C", "ufw", "status").stdout
    with outer_firewall("minio3", "ip saddr 198.18.23.12 tcp dport 9001 drop"):
        refused = run("site")
    assert refused.status and refused.changed() == []
    assert "connections from minio2 to minio3 fail on port 9001" in refused.text


def test_unknown_firewalld_zone_is_reported_before_any_change():
    refused = run("site", "-e", '{"minio_firewall_zones": [wrok]}')
    assert refused.status and refused.changed() == []
    assert "minio_firewall_zones has wrok, but firewalld on minio2" in refused.text


def test_closed_ports_behind_ufw_and_firewalld_are_named_before_a_drive_is_formatted():
    # A TCP reset looks like a port on which nothing listens yet.
    with (
        outer_firewall("minio1", "ip saddr 198.18.23.13 tcp dport { 9001, 9100 } drop"),
        outer_firewall("minio2", "ip saddr 198.18.23.11 tcp dport 9146 reject with tcp reset"),
    ):
        refused = run("site")
    assert refused.status, refused.text[-3000:]
    said = " ".join(str(one.get("msg")) for task in refused.tasks for one in task["hosts"].values())
    assert set(re.findall(r"(\w+) cannot connect to (\w+) on port (\d+)", said)) == {
        ("minio3", "minio1", "9001"),
        ("minio3", "minio1", "9100"),
        ("minio1", "minio2", "9146"),
    }
    for host in LAB:
        # blkid exits with 2 for a blank device.
        assert ssh(host, "blkid", "-p", "/dev/vdb").returncode == 2
        assert ":9001 " not in ssh(host, "ss", "-ltn").stdout


def test_site_playbook_with_the_tls_tag_opens_ports_in_ufw_and_in_the_zone_of_the_interface():
    done = run("site", "--tags", "tls")
    assert done.status == 0, done.text[-5000:]
    assert "oracle1-minio" in ssh("minio1", "ufw", "status").stdout
    assert open_zones() == {"public", "work"}


def test_run_with_the_tls_tag_installs_the_monitoring_certificate():
    certificate = "/etc/minio/certs/public.crt"
    assert ssh("minio3", "rm", certificate).returncode == 0
    done = run("monitoring", "--skip-tags", "tls,monitoring")
    assert (done.status, done.changed()) == (0, []), done.text[-3000:]
    done = run("monitoring", "--tags", "tls")
    assert done.status == 0, done.text[-3000:]
    assert ssh("minio3", "test", "-s", certificate).returncode == 0


@pytest.mark.nightly
def test_cluster_runs_on_hosts_that_already_run_other_services():
    done = run("site")
    assert done.status == 0, done.text[-5000:]
    assert (
        ssh("minio1", "curl", "-s", "--noproxy", "*", "http://127.0.0.1:8080/").stdout
        == "the intranet\n"
    )
    assert ssh("minio3", "systemctl", "is-active", "cockpit.socket").stdout.strip() == "active"


@pytest.mark.nightly
def test_second_site_playbook_run_changes_nothing_after_docker_adds_a_network_to_a_host():
    for host in LAB:
        ssh(
            host,
            "sh",
            "-c",
            "ip link add br-0d4b7a9c3e21 type bridge && ip address add 172.19.0.1/16 dev br-0d4b7a9c3e21",
        )
    again = run("site")
    assert (again.status, again.changed()) == (0, []), again.text[-3000:]


def test_ports_are_open_only_in_the_listed_zones():
    done = run("site", "--tags", "tls", "-e", '{"minio_firewall_zones": [work]}')
    assert done.status == 0, done.text[-5000:]
    assert open_zones() == {"work"}


def test_http_proxy_is_used_only_for_packages():
    said = ssh("minio3", "journalctl", "--unit=proxy", "--output=cat").stdout
    asked = re.findall("(?:GET|HEAD|POST|PUT|CONNECT) (.*)", said)
    assert [line for line in asked if not line.startswith("packages.example.com")] == []


@pytest.mark.nightly
def test_destroy_playbook_leaves_unrelated_services_running():
    gone = run("destroy", "-e", "minio_destroy_confirm=oracle1")
    assert gone.status == 0, gone.text[-3000:]
    assert (
        ssh("minio1", "curl", "-s", "--noproxy", "*", "http://127.0.0.1:8080/").stdout
        == "the intranet\n"
    )
    assert ssh("minio3", "systemctl", "is-active", "cockpit.socket").stdout.strip() == "active"
    assert "oracle1-minio" not in ssh("minio1", "ufw", "status").stdout
    assert open_zones() == set()
    for host in LAB:
        assert ssh(host, "test", "-e", "/var/lib/oracle1-minio").returncode != 0
