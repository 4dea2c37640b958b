"""On servers that already run other software, site.yml either works or names the conflict. These tests must run in file order."""

from __future__ import annotations

import contextlib
import re
import subprocess
import time
from collections.abc import Iterator

import pytest
import requests

from tests.support import ROOT
from tests.support.collection.credentials import USER, ca_file, secret
from tests.support.load import Load
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import LAB, container, ssh
from tests.support.scenario.project import NODES, VIP, Project

# As users log in: with sudo and Python discovery. The other scenarios connect as root and set the interpreter.
LOGIN = {
    "ansible_user": "ops",
    "ansible_become": True,
    "ansible_become_password": "{{ __molecule_password }}",
}
DRIVE = "/mnt/minio/drive1"
EXAMPLES = {
    readme: found[1]
    for readme in sorted(ROOT.glob("roles/*/README.md"))
    if (found := re.search(r"on its own:\n\n```yaml\n(.*?)```", readme.read_text(), re.DOTALL))
}


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    return Project(tmp_path_factory.mktemp("project"), LOGIN)


@pytest.fixture(scope="module")
def run(project):
    return project.run


@contextlib.contextmanager
def dead(host: str) -> Iterator[None]:
    """Freeze a host and pull its cables, so that neither its services nor its kernel say a word."""
    links = re.findall(r"eth\d@if(\d+)", ssh(host, "ip", "-o", "link").stdout)
    listed = subprocess.run(["ip", "-o", "link"], capture_output=True, text=True, check=True)
    cables = re.findall(rf"^(?:{'|'.join(links)}): (\w+)@", listed.stdout, re.MULTILINE)
    assert len(cables) == 3

    def switch(verb: str, state: str) -> None:
        subprocess.run(["docker", verb, container(host)], check=True)
        for cable in cables:
            subprocess.run(["ip", "link", "set", cable, state], check=True)

    switch("pause", "down")
    try:
        yield
    finally:
        switch("unpause", "up")


def holders() -> dict[str, str]:
    """Map each host that has the VIP to its interface."""
    shown = {host: ssh(host, "ip", "-brief", "address", "show", "to", VIP).stdout for host in LAB}
    return {host: text.partition("@")[0] for host, text in shown.items() if text}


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
    """Return the zones of minio2's firewalld that have the cluster's ports. Its interface to the nodes is in the zone `work`."""
    listed = ssh("minio2", "firewall-cmd", "--list-all-zones").stdout.strip().split("\n\n")
    assert len(listed) > 1
    return {zone.split()[0] for zone in listed if "oracle1-minio" in zone}


def test_used_port_and_existing_nginx_sites_are_reported_before_any_change(run, tmp_path):
    balancer = tmp_path / "hosts.ini"
    balancer.write_text(f"[minio_lb]\nminio1{NODES}\n")
    refused = run("site", "-e", "minio_prometheus_port=9090", "-i", str(balancer))
    assert refused.status and refused.changed() == []
    for words in (
        "minio3: port 9090 is taken by cockpit.socket",
        "minio1 has an nginx that serves other sites",
    ):
        assert words in refused.text, refused.text[-3000:]


def test_controller_that_could_not_use_the_api_is_reported_before_any_change(run):
    refused = run(
        "site",
        *("-e", '{"minio_admin_networks": [198.18.23.0/26]}'),
        *("-e", "ansible_python_interpreter=/usr/bin/python3"),
    )
    assert refused.status and refused.changed() == []
    for words in (
        "minio2 would reject admin API requests from the controller (198.18.23.129)",
        "/usr/bin/python3 -m pip install -r ",
    ):
        assert words in refused.text, refused.text[-3000:]


def test_site_playbook_with_the_preflight_tag_changes_nothing(run):
    done = run("site", "--tags", "preflight")
    assert (done.status, done.changed()) == (0, []), done.text[-3000:]


def test_dropped_port_is_reported_before_any_change_on_a_host_with_a_disabled_ufw(run):
    assert "inactive" in ssh("minio3", "env", "LANG=C", "ufw", "status").stdout
    with outer_firewall("minio3", "ip saddr 198.18.23.72 tcp dport 9001 drop"):
        refused = run("site")
    assert refused.status and refused.changed() == []
    assert "connections from minio2 to minio3 fail on port 9001" in refused.text


def test_unknown_firewalld_zone_is_reported_before_any_change(run):
    refused = run("site", "-e", '{"minio_firewall_zones": [wrok]}')
    assert refused.status and refused.changed() == []
    assert "minio_firewall_zones has wrok, but firewalld on minio2" in refused.text


def test_closed_ports_behind_ufw_and_firewalld_are_named_before_a_drive_is_formatted(run):
    # A TCP reset looks like a port on which nothing listens yet.
    with (
        outer_firewall("minio1", "ip saddr 198.18.23.73 tcp dport { 9001, 9100 } drop"),
        outer_firewall("minio2", "ip saddr 198.18.23.71 tcp dport 9146 reject with tcp reset"),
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


def test_site_playbook_with_the_tls_tag_opens_ports_in_ufw_and_in_the_zone_of_the_interface(run):
    # From now on, minio3 connects to minio1 from a second address, which no name stands for.
    second = "ip address add 198.18.23.83/26 dev eth1; ip route add 198.18.23.71 dev eth1 src 198.18.23.83"
    assert ssh("minio3", "sh", "-ec", second).returncode == 0
    done = run("site", "--tags", "tls")
    assert done.status == 0, done.text[-5000:]
    assert "oracle1-minio" in ssh("minio1", "ufw", "status").stdout
    assert open_zones() == {"public", "work"}


def test_run_with_the_tls_tag_installs_the_monitoring_certificate(run):
    certificate = "/etc/minio/certs/public.crt"
    assert ssh("minio3", "rm", certificate).returncode == 0
    done = run("monitoring", "--skip-tags", "tls,monitoring")
    assert (done.status, done.changed()) == (0, []), done.text[-3000:]
    done = run("monitoring", "--tags", "tls")
    assert done.status == 0, done.text[-3000:]
    assert ssh("minio3", "test", "-s", certificate).returncode == 0


@pytest.mark.nightly
def test_cluster_runs_on_hosts_that_already_run_other_services(run):
    # As on a new host, the same run must install a certificate.
    assert ssh("minio2", "rm", "/etc/minio/certs/node.crt").returncode == 0
    done = run("site")
    assert done.status == 0, done.text[-5000:]
    assert (
        ssh("minio1", "curl", "-s", "--noproxy", "*", "http://127.0.0.1:8080/").stdout
        == "the intranet\n"
    )
    assert ssh("minio3", "systemctl", "is-active", "cockpit.socket").stdout.strip() == "active"


@pytest.mark.nightly
def test_second_site_playbook_run_changes_nothing_after_docker_adds_a_network_to_a_host(run):
    for host in LAB:
        ssh(
            host,
            "sh",
            "-c",
            "ip link add br-0d4b7a9c3e21 type bridge && ip address add 172.19.0.1/16 dev br-0d4b7a9c3e21",
        )
    again = run("site")
    assert (again.status, again.changed()) == (0, []), again.text[-3000:]


@pytest.mark.nightly
def test_run_on_one_host_changes_nothing(run):
    again = run("site", "--limit", f"minio3{NODES}", "--skip-tags", "verify")
    assert (again.status, again.changed()) == (0, []), again.text[-3000:]


@pytest.mark.nightly
@pytest.mark.parametrize("readme", EXAMPLES, ids=lambda path: path.parent.name)
def test_example_of_a_role_changes_nothing(project, readme):
    (project.folder / "example.yml").write_text(EXAMPLES[readme])
    done = project.run("example")
    # The role minio_report writes its report on the controller.
    changed = [name for name in done.changed() if ": write | " not in name]
    assert (done.status, changed) == (0, []), done.text[-3000:]


@pytest.mark.nightly
def test_fstab_line_that_would_fail_at_boot_is_found_and_repaired_with_the_users_options(run):
    def write(host: str, rest: str) -> None:
        assert ssh(host, "sed", "-i", rf"s|\({DRIVE}\) .*|\1 {rest}|", "/etc/fstab").returncode == 0

    write("minio1", "ext4 discard,_netdev 0 2")
    write("minio2", "xfs nobarrier,nofail 0 0")
    failed = run("verify")
    assert failed.status, failed.text[-3000:]
    assert f"minio1:{DRIVE} would not be mounted: /etc/fstab says ext4" in failed.text
    assert (
        f"minio2:{DRIVE} would not be mounted: mount rejects the options nobarrier" in failed.text
    )
    write("minio2", "xfs defaults 0 0")
    repaired = run("site", "--tags", "server,verify")
    assert repaired.status == 0, repaired.text[-3000:]
    line = f"{DRIVE} xfs discard,_netdev,nofail,x-systemd.device-timeout=10s 0 2"
    assert line in ssh("minio1", "cat", "/etc/fstab").stdout


@pytest.mark.nightly
def test_verify_playbook_names_a_standby_that_could_not_take_the_vip(run):
    (standby,) = {"minio2", "minio3"} - holders().keys()
    with outer_firewall(standby, "tcp dport 9145 reject with tcp reset"):
        time.sleep(8)
        failed = run("verify")
    assert failed.status, failed.text[-3000:]
    assert f"{standby} could not take the VIP: keepalived is in the state FAULT" in failed.text


@pytest.mark.nightly
def test_another_vip_on_one_load_balancer_is_rejected(run):
    other = VIP.rpartition(".")[0] + ".133"
    refused = run("site", "--limit", f"minio3{NODES}", "-e", f"minio_lb_address={other}")
    assert refused.status and refused.changed() == []
    assert f"changes from {VIP} to {other}" in refused.text, refused.text[-3000:]


@pytest.mark.nightly
def test_alertmanagers_are_joined_and_every_node_may_use_the_admin_api():
    for host in ("minio2", "minio3"):
        url = f"https://{LAB[host]['ansible_host']}:9093/api/v2/status"
        login = "oracle1", secret("prometheus")
        status = requests.get(url, auth=login, verify=ca_file(), timeout=10).json()
        assert len(status["cluster"]["peers"]) == 2
    for host in LAB:
        done = ssh(host, "env", "-u", "https_proxy", "mc", "admin", "info", "oracle1")
        assert done.returncode == 0 and "3 drives online" in done.stdout, done.stdout + done.stderr


@pytest.mark.nightly
def test_client_pauses_for_five_seconds_at_most_when_the_host_of_the_vip_dies():
    ((first, interface),) = holders().items()
    assert interface == "eth2"
    with Load(f"https://{VIP}:9000", USER, secret("root"), ca=ca_file(), retries=True) as load:
        time.sleep(3)
        with dead(first):
            time.sleep(20)
    wait_until("one host holds the VIP", lambda: len(holders()) == 1, seconds=30)
    report = load.report()
    print(report)
    assert report.problems(gap=5) == []
    assert holders() == {({"minio2", "minio3"} - {first}).pop(): "eth2"}
    load.remove()


def test_ports_are_open_only_in_the_listed_zones(run):
    done = run("site", "--tags", "tls", "-e", '{"minio_firewall_zones": [work]}')
    assert done.status == 0, done.text[-5000:]
    assert open_zones() == {"work"}


def test_http_proxy_is_used_only_for_packages():
    said = ssh("minio3", "journalctl", "--unit=proxy", "--output=cat").stdout
    asked = re.findall("(?:GET|HEAD|POST|PUT|CONNECT) (.*)", said)
    assert [line for line in asked if not line.startswith("packages.example.com")] == []


@pytest.mark.nightly
def test_destroy_playbook_leaves_unrelated_services_running(run):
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
