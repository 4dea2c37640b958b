# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the hosts' addresses and the VIP."""

from __future__ import annotations

import re

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import membership
from ansible_collections.oracle1.minio.plugins.plugin_utils._network import addresses as network
from ansible_collections.oracle1.minio.plugins.plugin_utils._network import interfaces
from ansible_collections.oracle1.minio.plugins.plugin_utils._network.addresses import entry_address
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import addresses
from tests.unit.preflight.cluster import check_variables, mentions


def hosts(*reached, **shared):
    return {
        f"minio{number}": {"ansible_host": address, **shared}
        for number, address in enumerate(reached, 1)
    }


GOOD = hosts("192.0.2.11", "192.0.2.12", "192.0.2.13")


@pytest.mark.parametrize(
    ("configured", "problem"),
    [
        # VMs behind NAT, as in a Vagrant inventory.
        (
            hosts("127.0.0.1", "localhost", "127.0.0.1"),
            "Ansible reaches minio1, minio2, minio3 at 127.0.0.1",
        ),
        (
            hosts("192.0.2.11", "192.0.2.11"),
            "minio1, minio2 have the same address 192.0.2.11",
        ),
        (
            {**GOOD, "lb1": {"ansible_host": "10.0.0.1", "minio_address": "192.0.2.13"}},
            "minio3, lb1 have the same address 192.0.2.13",
        ),
        (
            {"192.0.2.11": {}, "lb1": {"ansible_host": "192.0.2.11"}},
            "192.0.2.11, lb1 have the same address 192.0.2.11",
        ),
        (
            hosts("192.0.2.11", "192.0.2.12", minio_lb_address="192.0.2.11"),
            "minio_lb_address is 192.0.2.11, the host address of minio1",
        ),
        (
            {"minio1": {"minio_address": "192.0.2.0/24"}},
            "minio1: minio_address is '192.0.2.0/24'",
        ),
        (
            {"minio1": {"minio_address": "192.0.2.11:9001"}},
            "minio1: minio_address is '192.0.2.11:9001'",
        ),
        (
            {"minio1": {"minio_address": "[2001:db8::11]"}},
            "minio1: minio_address is '[2001:db8::11]'",
        ),
        ({"minio1": {"minio_address": "192.0.2.311"}}, "minio1: minio_address is '192.0.2.311'"),
        (
            {"minio1": {"ansible_host": "[2001:db8::11]"}},
            "minio1: ansible_host is '[2001:db8::11]'",
        ),
    ],
)
def test_duplicate_or_malformed_host_address_is_rejected(configured, problem):
    (found,) = addresses.check(configured)
    assert found.startswith(problem) and re.search("; (use|set|choose) ", found)


@pytest.mark.parametrize(
    "configured",
    [
        GOOD,
        {host: {**values, "minio_lb_address": "192.0.2.10"} for host, values in GOOD.items()},
        # Hosts can share one ansible_host, such as an SSH gateway, if each has its own minio_address or if the shared value is a DNS name.
        {
            host: {"ansible_host": "127.0.0.1", "minio_address": values["ansible_host"]}
            for host, values in GOOD.items()
        },
        hosts("gateway.example.com", "gateway.example.com"),
        hosts("127.0.0.1", "127.0.0.1", minio_api_proxy_command="ssh -W %h:%p minio1"),
        {
            "minio1": {"minio_address": "minio1.example.com"},
            "minio2": {"ansible_host": "fe80::1%eth0"},
            "minio3": {"ansible_host": "jump_host"},
        },
        hosts("127.0.0.1"),
    ],
    ids=str,
)
def test_distinct_valid_host_addresses_are_accepted(configured):
    assert addresses.check(configured) == []


def found(*hosts, groups=("minio_server", "minio_lb"), **options):
    """Run preflight's address checks on the facts of made-up hosts, each given as ("address/prefix", inventory variables)."""
    hostvars = {}
    for number, (address, variables) in enumerate(hosts, 1):
        plain, prefix = address.split("/")
        link = {
            "device": "eth0",
            "ipv4": {"address": plain, "prefix": prefix},
            "ipv6": [{"address": "fe80::1", "prefix": "64"}],
        }
        hostvars[f"minio{number}"] = {
            "inventory_hostname": f"minio{number}",
            **variables,
            "ansible_facts": {
                "default_ipv4": {"address": plain, "interface": "eth0"},
                "eth0": link,
                "interfaces": ["eth0"],
            },
        }
    if "floating" in options:
        # As if each name resolved to its host.
        options["ips"] = {name: [one[0].split("/")[0]] for name, one in zip(hostvars, hosts)}
    return addresses.check_facts(dict.fromkeys(groups, list(hostvars)), hostvars, **options)


def test_vip_outside_the_load_balancer_subnet_is_a_warning():
    hosts = ("192.0.2.11/24", {}), ("198.51.100.12/24", {})
    got = found(*hosts, floating="192.0.2.10")
    (warning,) = got["warnings"]
    assert got["problems"] == [] and mentions(warning, "minio_lb_address 192.0.2.10", "of minio2;")
    assert found(*hosts)["warnings"] == found(hosts[0], floating="192.0.2.10")["warnings"] == []


def test_vip_that_is_a_load_balancers_own_ip_address_is_rejected():
    """A VIP that keepalived added has the prefix /32, which tells it apart from the host's own address."""
    assert found(("192.0.2.10/32", {}), floating="192.0.2.10")["problems"] == []
    (problem,) = found(
        ("192.0.2.10/24", {"ansible_host": "minio1.example.com"}), floating="192.0.2.10"
    )["problems"]
    assert problem.startswith("minio_lb_address is 192.0.2.10, the host address of minio1")


def test_nodes_with_the_same_nat_address_are_rejected():
    """Nodes behind NAT can have the same default IP address.

    That is an error only if the address would be written to /etc/hosts. It is used there when the
    inventory gives no IP address for the node.
    """
    guests = [("10.0.2.15/24", {"ansible_host": "gateway"})] * 3
    (problem,) = found(*guests, names_are_written=True)["problems"]
    assert (
        problem.startswith("minio1, minio2, minio3 have the same address 10.0.2.15")
        and "set minio_address of each host" in problem
    )
    assert found(*guests)["problems"] == []
    guests = [
        ("10.0.2.15/24", {"ansible_host": "gateway", "minio_address": f"192.0.2.{number}"})
        for number in (11, 12, 13)
    ]
    assert found(*guests, names_are_written=True)["problems"] == []


@pytest.mark.parametrize(
    ("reached", "own", "entry"),
    [
        ("192.0.2.11", "10.0.0.11", "192.0.2.11"),
        ("127.0.0.1", "192.0.2.11", "192.0.2.11"),
        ("127.0.0.1", "", "127.0.0.1"),
        ("", "192.0.2.11", "192.0.2.11"),
        ("", "", "minio1"),
    ],
)
def test_controller_connects_to_minio_at_ansible_host_unless_that_is_loopback(reached, own, entry):
    assert (
        entry_address(
            {"inventory_hostname": "minio1", "ansible_host": reached, "minio_address": own}
        )
        == entry
    )


@pytest.mark.parametrize(
    ("name", "fix"),
    [
        ("minio_1", "minio-1"),
        ("minio-", "resolve"),
        ("a" * 64, "resolve"),
        ("minio..example.com", "resolve"),
    ],
)
def test_host_name_that_minio_does_not_accept_is_rejected(name, fix):
    def rename(cluster):
        cluster.groups["minio_server"] = [name, "minio2", "minio3"]
        cluster.hosts[name] = {**cluster.hosts.pop("minio1"), "host": name}
        cluster.secrets[name] = {**cluster.secrets.pop("minio1"), "host": name}
        cluster.set(
            pools=[{"hosts": cluster.groups["minio_server"], "drives": ["/mnt/minio/drive1"]}]
        )
        cluster.hosts[name]["drives"] = cluster.hosts["minio2"]["drives"]

    (problem,) = check_variables(rename)["problems"]
    assert mentions(problem, "minio_server_pools, pool 1", repr(name), fix)


def test_node_ports_are_probed_for_reachability_unless_the_vpn_is_enabled():
    hostvars = {name: {"inventory_hostname": name, **values} for name, values in GOOD.items()}
    arguments = list(GOOD), hostvars, ["minio2", "lb1"], [9001, "9146"]
    assert addresses.peers(*arguments) == {
        "node_at": {"192.0.2.12": "minio2"},
        "probes": ["192.0.2.12 9001", "192.0.2.12 9146"],
    }
    assert addresses.peers(*arguments, vpn=True) == {"node_at": {}, "probes": []}


@pytest.mark.parametrize(
    ("known", "entry"),
    [(["store-a", "minio1"], "store-a"), (["minio1"], "minio1"), ([], "store-a")],
)
def test_controller_passes_over_an_ssh_alias(known, entry, monkeypatch):
    monkeypatch.setattr(network, "_resolves", known.__contains__)
    host = {"inventory_hostname": "minio1", "ansible_host": "store-a"}
    assert entry_address(host) == entry
    with_ip = entry_address({**host, "minio_address": "192.0.2.11"})
    assert with_ip == ("store-a" if "store-a" in known else "192.0.2.11")


def test_interfaces_include_labelled_addresses_and_the_smallest_subnet_wins():
    def address(text):
        return dict(zip(("address", "prefix"), text.split("/")))

    links = interfaces.links(
        {
            "interfaces": ["lo", "br-lan", "eth0", "eth0:1"],
            "lo": {"device": "lo", "ipv4": address("127.0.0.1/8")},
            "br_lan": {"device": "br-lan", "ipv4": address("10.0.0.1/8")},
            "eth0": {"device": "eth0", "ipv4_secondaries": [address("10.9.9.9/32")]},
            "eth0_1": {"ipv4": address("10.1.1.1/24")},
        }
    )
    devices = {
        ip: [link.device for link in interfaces.towards(links, ip)]
        for ip in ("10.1.1.10", "10.9.9.9", "127.0.0.2", "2001:db8::1")
    }
    assert list(devices.values()) == [["eth0"], ["br-lan"], [], []]


@pytest.mark.parametrize(
    ("vip", "kind", "words"),
    [("192.0.2.255", "problems", "broadcast"), ("192.0.2.0", "warnings", "network")],
)
def test_vip_that_is_no_host_address_is_reported(vip, kind, words):
    (message,) = found(("192.0.2.11/24", {}), ("192.0.2.12/24", {}), floating=vip)[kind]
    assert mentions(message, f"{words} address of 192.0.2.0/24", "choose a free host address")


@pytest.mark.parametrize(
    ("vip", "recorded", "words"),
    [
        ("192.0.2.10", ["minio1", "minio2"], ""),
        ("", ["minio1"], ""),
        ("192.0.2.10", ["minio1"], "must accept VRRP from minio2"),
        ("192.0.2.9", ["minio1", "minio2"], "changes from 192.0.2.9 to 192.0.2.10"),
    ],
)
def test_limit_is_rejected_if_the_load_balancers_would_disagree(vip, recorded, words):
    record = {"members": {name: {"parts": ["load_balancer"]} for name in recorded}}
    conf = f"virtual_ipaddress {{\n        {vip} dev eth1\n    }}" * bool(vip)
    member = {"vip": membership.vip(conf), "record": record}
    problems = found(
        ("192.0.2.11/24", {}),
        ("192.0.2.12/24", {}),
        floating="192.0.2.10",
        excluded={"minio1": member},
    )["problems"]
    assert [mentions(one, words, "--limit excludes minio1") for one in problems] == [True] * bool(
        words
    )
