"""On servers that already run other software, site.yml either works or names the conflict. These tests must run in file order."""

from __future__ import annotations

import re

import pytest
from conftest import INVENTORIES, LAB, ROOT, Run, play, ssh

HOSTS = (*INVENTORIES, ROOT / "molecule/ordinary/hosts.yml")


def run(playbook: str, *arguments: str) -> Run:
    return play(playbook, *arguments, inventories=HOSTS)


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


def test_site_playbook_with_the_tls_tag_opens_ports_in_ufw_and_firewalld():
    done = run("site", "--tags", "tls")
    assert done.status == 0, done.text[-5000:]
    assert "oracle1-minio" in ssh("minio1", "ufw", "status").stdout
    assert "oracle1-minio" in ssh("minio2", "firewall-cmd", "--list-services").stdout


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
    assert "oracle1-minio" not in ssh("minio2", "firewall-cmd", "--list-services").stdout
    for host in LAB:
        assert ssh(host, "test", "-e", "/var/lib/oracle1-minio").returncode != 0
