"""For any inventory and network, the rendered files agree with each other and with the model, or preflight refuses."""

from __future__ import annotations

import ipaddress
import re
import socket
from dataclasses import replace
from unittest import mock
from urllib.parse import urlsplit

import pytest
import yaml
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from ansible_collections.oracle1.minio.plugins.plugin_utils._network import addresses, vpn
from tests.meta import dry_run
from tests.meta.network import ALL, NETWORKS, Site, network_of
from tests.meta.sample import fast_templating  # noqa: F401 a fixture

FIREWALL, KEEPALIVED = "/etc/minio-firewall.nft", "/etc/keepalived/minio_lb.conf"
DROP_IN = "/etc/systemd/system/prometheus-{}.service.d/oracle1_minio.conf"
ROLES = {
    FIREWALL: "minio_host",
    KEEPALIVED: "minio_lb",
    "/etc/nginx/nginx.conf": "minio_lb",
    "/etc/hosts": "minio_server",
}
STYLES = ["", *(f"{kind} {network}" for kind in ("ip", "name") for network in ALL[:4])]
SITES = st.builds(
    Site,
    networks=st.sampled_from([ALL, ALL, ALL[:3], ALL[:2]]),
    default=st.sampled_from(ALL[:4]),
    domain=st.sampled_from(["", ".example.com"]),
    ansible_host=st.sampled_from([*STYLES, "alias", "alias", "nat"]),
    minio_address=st.sampled_from(["", "", "", *STYLES]),
    odd=st.sampled_from([None] * 20 + STYLES),
    dns=st.sampled_from([("nodes",), ("management",), ("nodes", "nodes6"), ("nodes6",), ()]),
    debian=st.booleans(),
    written=st.booleans(),
    vpn=st.sampled_from([False] * 5 + [True]),
    vip=st.sampled_from([*ALL, "routed", ""]),
    fourth=st.sampled_from(["", "minio_lb", "minio_monitoring"]),
    lacks=st.sampled_from(["", "", "nodes", "applications"]),
)
USUAL = {
    "names only": Site(networks=(), dns=("management",), vip="management", debian=True),
    "three networks": Site(ansible_host="name management", domain=".example.com", debian=True),
    "the recipe of hosts.md": Site(
        default="applications",
        ansible_host="ip applications",
        minio_address="ip nodes",
        written=True,
        dns=(),
    ),
    "SSH by address, nodes by name": Site(ansible_host="ip management"),
    "SSH aliases": Site(ansible_host="alias", minio_address="name nodes", written=True, vip=""),
    "IPv6 between the nodes": Site(dns=("nodes6",), fourth="minio_lb"),
    "an IPv6 VIP": Site(vip="applications6", fourth="minio_monitoring", lacks="applications"),
    "VPN": Site(vpn=True, dns=(), fourth="minio_lb"),
}


class Files:
    """What site.yml would write on a site."""

    def __init__(self, site: Site, **options) -> None:
        self.site, self.run, self.texts = site, site.run(**options), {}

    def value(self, host: str, role: str, expression: str):
        task = [task for task in dry_run.tasks("site") if task.role == role][-1]
        scope = {name: dry_run.role_variables(name) for name in (dry_run.SHARED, role)}
        (call,) = self.run.calls(replace(task, path=()), host)
        return dry_run.evaluate(expression, {**scope[dry_run.SHARED], **scope[role], **call})

    def problems(self) -> list[str]:
        first = self.site.hosts[0]
        found = self.value(first, "minio_preflight", "__minio_preflight_problems")
        return found or self.value(first, "minio_preflight", "__minio_preflight_result.problems")

    def __call__(self, host: str, path: str) -> str:
        if (host, path) not in self.texts:
            role = ROLES.get(path, "minio_prometheus")
            texts = (
                text
                for task in dry_run.tasks("site")
                if (task.module, task.role) == ("host", role)
                for call in self.run.calls(task, host)
                for text in dry_run.written(task, call, path)
            )
            self.texts[host, path] = next(texts)
        return self.texts[host, path]

    def connections(self, host: str, target: str) -> list[tuple[str, str]]:
        """The source and destination of each way from a host to a name or an address."""
        site = self.site
        found = [target] if addresses.is_ip(target) else site.resolve(host, target)
        if (site.written or site.vpn) and host in site.groups["minio_server"]:
            lines = map(str.split, self(host, "/etc/hosts").splitlines())
            found = [address for address, name in lines if name == target] or found
        assert found, f"{host} cannot resolve {target}"
        inside = [vpn.address("oracle1", name) for name in site.hosts]
        own = inside[site.hosts.index(host)]
        ways = [(own if one in inside else site.source(host, one), one) for one in found]
        # The router or the NAT gateway decides the rest, and preflight connects to test it.
        return [way for way in ways if way[0] and (site.owner(way[1]) or way[1] in inside)]

    def accepts(self, host: str, port: int, source: str) -> bool:
        rules = re.findall(rf"dport.* {port}\b.* saddr {{ (.*) }} accept", self(host, FIREWALL))
        return contains(", ".join(rules).split(", "), source)


def contains(networks: list[str], address: str) -> bool:
    return any(ipaddress.ip_address(address) in ipaddress.ip_network(one) for one in networks)


def check_keepalived(files: Files) -> None:
    site, balancers = files.site, files.site.groups["minio_lb"]
    texts = {host: files(host, KEEPALIVED) for host in balancers}
    own = {host: re.search(r"unicast_src_ip (\S+)", texts[host])[1] for host in balancers}
    for host, text in texts.items():
        assert site.owner(own[host]) == host and (":" in own[host]) == (":" in site.vip_address)
        interface = re.search(r"interface (\S+)", text)[1]
        assert interface == NETWORKS[network_of(own[host])][0]
        peers = re.search(r"unicast_peer {([^}]*)}", text)[1].split()
        assert sorted(peers) == sorted(own[other] for other in balancers if other != host)
        heard = re.findall(r"l4proto 112 .* saddr != { (.*) } drop", files(host, FIREWALL))
        for peer in peers:
            assert contains(", ".join(heard).split(", "), peer)
            assert network_of(peer) not in site.ips(host) or site.source(host, peer) == own[host]
        vip, *device = re.search(r"virtual_ipaddress {([^}]*)}", text)[1].split()[::2]
        network = site.vip if site.vip in site.ips(host) else site.default
        assert (vip, *(device or [interface])) == (site.vip_address, NETWORKS[network][0])


def check_nodes_and_nginx(files: Files) -> None:
    site, nodes = files.site, files.site.groups["minio_server"]
    for host in nodes:
        for node in set(nodes) - {host}:
            for source, _target in files.connections(host, node):
                assert files.accepts(node, 9001, source), f"{node} rejects {host} at {source}"
    balancer = site.groups["minio_lb"][-1]
    text = files(balancer, "/etc/nginx/nginx.conf")
    upstreams = re.findall(r"server \[?([^]\s]+)\]?:9001", text)[:3]
    for node, upstream in zip(nodes, upstreams, strict=True):
        assert addresses.is_ip(upstream), "nginx cannot start while DNS lacks a name"
        for source, _target in files.connections(balancer, upstream) if node != balancer else []:
            assert files.accepts(node, 9001, source), f"{node} rejects nginx at {source}"
    for host in nodes if site.vip else []:
        # mc uses the admin API through the VIP.
        source = site.source(host, site.vip_address)
        is_seen = source and site.ansible_host != "nat"
        assert not is_seen or contains(re.findall(r"allow (\S+);", text), source)


def check_monitoring(files: Files) -> None:
    site, (first, second) = files.site, files.site.groups["minio_monitoring"]
    jobs = yaml.safe_load(files(second, "/etc/prometheus/prometheus.yml"))["scrape_configs"]
    groups = next(job for job in jobs if job["job_name"] == "node")["static_configs"]
    assert sorted(group["labels"]["node"] for group in groups) == site.hosts
    for group in groups:
        host, target = group["labels"]["node"], group["targets"][0].rpartition(":")[0].strip("[]")
        for source, _target in files.connections(second, target) if host != second else []:
            unit = files(host, DROP_IN.format("node-exporter"))
            assert contains(re.search("IPAddressAllow=localhost(.*)", unit)[1].split(), source)
            assert files.accepts(host, 9100, source)
    flags = {
        host: dict(
            re.findall(
                r"--cluster\.([a-z-]+)=\[?([^]\s]+)\]?:9148",
                files(host, DROP_IN.format("alertmanager")),
            )
        )
        for host in (first, second)
    }
    for host, other in ((first, second), (second, first)):
        assert ipaddress.ip_address(flags[host]["peer"])
        assert flags[host]["peer"] == flags[other]["advertise-address"]
        for source, _target in files.connections(host, flags[host]["peer"]):
            assert files.accepts(other, 9148, source)


def check_controller(files: Files) -> None:
    """The certificates cover the endpoints, and the controller does not take an alias for a name."""
    site = files.site
    monitor, balancer = site.groups["minio_monitoring"][0], site.groups["minio_lb"][0]
    urls = {
        balancer: files.value(balancer, "minio_tls", "minio_api_endpoint")[0],
        monitor: files.value(balancer, "minio_report", "__minio.report.prometheus_url"),
    }
    for host, url in urls.items():
        name = urlsplit(url).hostname
        assert {f"DNS:{name}", f"IP:{name}"} & set(
            files.value(host, "minio_tls", "__minio.system.certificate_names")
        )
        known = site.variables(host).get("minio_address") or host
        if addresses.is_ip(known) or site.resolve("controller", known):
            assert not name.startswith("store-")


def agree(site: Site) -> list[str]:
    """Check a site's files. Return preflight's problems instead, if it has any."""

    def look_up(name: str, _port: None) -> list[str]:
        return site.resolve("controller", name)

    addresses._resolves.cache_clear()
    with mock.patch.object(socket, "getaddrinfo", look_up):
        files = Files(site)
        if problems := files.problems():
            return problems
        if site.vip:
            check_keepalived(files)
        check_nodes_and_nginx(files)
        check_monitoring(files)
        check_controller(files)
    return []


@pytest.mark.parametrize("name", USUAL)
def test_usual_inventory_passes_preflight_and_its_files_agree(name):
    assert agree(USUAL[name]) == []


@pytest.mark.parametrize("count", [10, pytest.param(80, marks=pytest.mark.nightly)])
def test_files_agree_for_any_inventory_unless_preflight_refuses(count):
    @settings(
        max_examples=count,
        deadline=None,
        derandomize=True,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(SITES)
    def holds(site):
        assert all("; " in problem for problem in agree(site)), "a refusal lacks its remedy"

    holds()


@pytest.mark.parametrize(
    ("site", "words"),
    [
        (Site(ansible_host="nat"), "203.0.113.21, which is on none of its interfaces"),
        (Site(networks=ALL[:3], vip="applications6"), "no IPv6 address of minio1"),
        (
            Site(minio_address="ip nodes", odd="ip management", fourth="minio_lb"),
            "minio3 would send VRRP from 192.0.2.13 on eth0",
        ),
        (Site(dns=(), written=True, fourth="minio_monitoring"), "minio4 cannot resolve minio1"),
    ],
)
def test_preflight_refuses_addresses_that_cannot_work(site, words):
    assert words in "\n".join(agree(site))


@pytest.mark.parametrize("name", ["three networks", "IPv6 between the nodes"])
def test_files_stay_the_same_while_other_hosts_are_down_or_outside_the_limit(name):
    site = USUAL[name]
    host = site.hosts[2 if site.fourth else 1]
    whole = Files(site)
    record = whole.value(host, "minio_host", "__minio.system.record")
    alone = Files(site, playing=[host], record=record)
    for path in (FIREWALL, KEEPALIVED, "/etc/nginx/nginx.conf", DROP_IN.format("alertmanager")):
        assert alone(host, path) == whole(host, path)
    expression = "[__minio.admin_addresses, __minio.system.record]"
    assert alone.value(host, "minio_host", expression) == whole.value(
        host, "minio_host", expression
    )


@pytest.mark.parametrize("playbook", ["site", "monitoring", "rotate_ca"])
def test_no_task_replaces_the_host_state_with_one_that_lacks_the_dns_results(playbook):
    tasks = [
        task
        for task in dry_run.tasks(playbook)
        if task.path[-1].get("register") == "__minio_host_state"
    ]
    assert tasks and all("peers" in task.args for task in tasks)
