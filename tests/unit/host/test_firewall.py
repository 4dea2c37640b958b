# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Firewall rules for the cluster's ports: reading their state, and the allowed addresses."""

from __future__ import annotations

import json
import os
import re
import subprocess
from pathlib import Path

import pytest
from jinja2 import Environment

from ansible_collections.oracle1.minio.plugins.module_utils._facts import firewall, vip
from ansible_collections.oracle1.minio.plugins.plugin_utils._network.addresses import (
    by_family,
    client_addresses,
    host_addresses,
    peer_address,
)

ROOT = Path(__file__).resolve().parents[3]


def stranger(address: str, port: int) -> dict:
    return {"elem": {"val": {"concat": [address, port]}, "expires": 86000}}


def test_loaded_rules_and_untrusted_clients_are_parsed_from_nft_output():
    listed = [
        {"metainfo": {"json_schema_version": 1}},
        {"table": {"name": "oracle1_minio"}},
        {"set": {"name": "strangers4", "elem": [stranger("203.0.113.7", 9001)]}},
        {"set": {"name": "strangers6"}},
        {"chain": {"name": "input"}},
        {"chain": {"name": "rules_abc"}},
    ]
    assert firewall.parse(json.dumps({"nftables": listed})) == {
        "loaded": "rules_abc",
        "strangers": ["203.0.113.7 to port 9001"],
    }


def test_firewall_rules_count_as_not_loaded_if_they_are_not_enabled_at_boot(monkeypatch, tmp_path):
    monkeypatch.setattr(firewall, "AT_BOOT", str(tmp_path / "absent"))
    monkeypatch.setattr(firewall.subprocess, "run", lambda *_, **__: pytest.fail("asked nft"))
    assert firewall.state() == {"loaded": "", "strangers": []}


UFW_RULES = """\
### tuple ### allow tcp 22 0.0.0.0/0 any 0.0.0.0/0 OpenSSH - in
-A ufw-user-input -p tcp --dport 22 -j ACCEPT -m comment --comment 'dapp_OpenSSH'
### tuple ### allow tcp 9000,9010 0.0.0.0/0 any 0.0.0.0/0 oracle1-minio - in
### tuple ### deny tcp 9001 0.0.0.0/0 any 0.0.0.0/0 oracle1-minio - in
### tuple ### allow udp 9145 0.0.0.0/0 any 0.0.0.0/0 oracle1-minio - in
### tuple ### allow any 9100 0.0.0.0/0 any 192.0.2.0/24 in
"""


def test_ports_allowed_by_the_ufw_profile_are_listed(monkeypatch, tmp_path):
    monkeypatch.setattr(firewall, "UFW", str(tmp_path / "ufw"))
    monkeypatch.setattr(firewall, "UFW_RULES", str(tmp_path / "user.rules"))
    assert firewall.ufw("oracle1-minio") is None
    (tmp_path / "ufw").touch()
    assert firewall.ufw("oracle1-minio") == []
    (tmp_path / "user.rules").write_text(UFW_RULES)
    assert firewall.ufw("oracle1-minio") == ["9000/tcp", "9010/tcp", "9145/udp"]


@pytest.mark.parametrize(
    ("runs", "enabled", "found"), [(True, False, [7]), (False, True, [7]), (False, False, [])]
)
def test_router_ids_count_only_if_the_packages_keepalived_is_in_use(
    monkeypatch, runs, enabled, found
):
    settings = """
vrrp_instance intranet {
    state MASTER
    virtual_router_id 7
    # virtual_router_id 8
}
vrrp_instance mail { virtual_ipaddress { 192.0.2.9 } }
"""
    monkeypatch.setattr(vip, "read_text", lambda path: settings)
    monkeypatch.setattr(vip, "runs", lambda unit: runs)
    monkeypatch.setattr(vip, "is_enabled", lambda unit: enabled)
    assert vip.router_ids() == found


def test_container_bridge_addresses_are_excluded_from_client_addresses():
    def bridge(address, *members):
        return {"type": "bridge", "interfaces": list(members), "ipv4": {"address": address}}

    facts = {
        "all_ipv4_addresses": ["192.0.2.11", "172.17.0.1", "172.18.0.1", "198.51.100.11"],
        "docker0": bridge("172.17.0.1"),
        "br_14b49d5e7f3d": bridge("172.18.0.1", "vethb8f1be0"),
        # br0 includes the physical interface eno1, so it is not a container bridge and its address
        # must be kept.
        "br0": bridge("198.51.100.11", "eno1", "vnet3"),
        "eth0": {"type": "ether", "ipv4": {"address": "192.0.2.11"}},
    }
    assert client_addresses(facts) == ["192.0.2.11", "198.51.100.11"]
    assert client_addresses({}) == []


@pytest.mark.parametrize(
    ("reached", "resolved", "written", "expected"),
    [
        pytest.param("192.0.2.11", [], True, ["192.0.2.11"], id="an address needs no DNS"),
        pytest.param("alias", ["192.0.2.11"], False, ["192.0.2.11"], id="a name in the DNS"),
        pytest.param("alias", [], True, ["198.51.100.11"], id="before /etc/hosts is written"),
        pytest.param("alias", ["198.51.100.11"], True, ["198.51.100.11"], id="and afterwards"),
        pytest.param("alias", [], False, [], id="an unresolvable name"),
    ],
)
@pytest.mark.parametrize("vpn", [False, True])
def test_allowed_peer_addresses_come_from_dns_or_ansible_facts_plus_the_vpn(
    reached, resolved, written, expected, vpn
):
    host = {
        "inventory_hostname": "minio1",
        "ansible_host": reached,
        "minio_vpn": vpn,
        "ansible_facts": {"default_ipv4": {"address": "198.51.100.11"}, "default_ipv6": {}},
    }
    answers = [{"name": "minio1", "addresses": resolved}]
    found = host_addresses(["minio1"], {"minio1": host}, answers, ["minio1"] if written else [])
    if vpn and reached == "alias":
        # The name stands for the VPN address, so the tunnel ends at that of the default route.
        expected = list(dict.fromkeys(["198.51.100.11", *expected]))
    assert found == {"minio1": expected + [peer_address(host)] * vpn}


@pytest.mark.parametrize(
    ("named", "peer", "has", "chosen", "expected"),
    [
        pytest.param(
            "192.0.2.12",
            "192.0.2.11",
            ["192.0.2.112/24", "192.0.2.12/24"],
            "",
            ["192.0.2.112"],
            id="the second address",
        ),
        pytest.param(
            "fd00::12",
            "fd00::11",
            ["fd00::12/64", "fd00::a:b/64"],
            "fd00::12",
            ["fd00::a:b"],
            id="beside SLAAC",
        ),
        pytest.param(
            "192.0.2.12",
            "10.1.0.11",
            ["192.0.2.12/24", "10.2.0.12/24"],
            "10.2.0.12",
            ["10.2.0.12"],
            id="a static route",
        ),
        pytest.param(
            "192.0.2.12",
            "192.0.2.11",
            ["192.0.2.12/24", "192.0.2.10/24"],
            "192.0.2.10",
            [],
            id="never the VIP",
        ),
    ],
)
def test_each_address_that_a_host_connects_from_is_allowed(named, peer, has, chosen, expected):
    parts = [dict(zip(("address", "prefix"), one.split("/"))) for one in has]
    hostvars = {
        "minio1": {"inventory_hostname": "minio1", "minio_address": peer},
        "minio2": {
            "inventory_hostname": "minio2",
            "minio_address": named,
            "ansible_facts": {"eth0": {"device": "eth0", "ipv4_secondaries": parts}},
        },
    }
    found = host_addresses(
        hostvars, hostvars, [], vip="192.0.2.10", routes={"minio2": {peer: chosen}}
    )
    assert found["minio2"] == [named, *expected]


def test_allowed_networks_are_merged_into_one_list_per_ip_version():
    networks = ["192.0.2.11", "192.0.2.0/24", "fd00::1", "198.51.100.7/24"]
    assert by_family(networks) == {
        "ip": ["192.0.2.0/24", "198.51.100.0/24"],
        "ip6": ["fd00::1/128"],
    }
    assert by_family(["192.0.2.11"]) == {"ip": ["192.0.2.11/32"]}
    with pytest.raises(ValueError, match="minio1"):
        by_family(["minio1"])


# The Before= and After= lines of each distribution's nftables.service, which flushes all tables when it starts.
NFTABLES = {
    "Debian": "DefaultDependencies=no\nBefore=network-pre.target shutdown.target\n"
    "Conflicts=shutdown.target",
    "RedHat": "Before=network-pre.target",
}


@pytest.mark.parametrize("family", NFTABLES)
def test_firewall_unit_has_no_ordering_cycle_with_nftables_service(tmp_path, family):
    """In an ordering cycle, systemd would skip a unit and leave the ports open."""
    template = ROOT / "roles/minio_host/templates/firewall.service.j2"
    jinja = Environment(trim_blocks=True)
    jinja.filters["comment"] = "# {}".format
    unit = jinja.from_string(template.read_text()).render(ansible_facts={"os_family": family})
    units = {
        "minio-firewall": re.sub(r"/usr/sbin/nft|^Exec(Reload|Stop)=.*", "/bin/true", unit),
        "nftables": f"[Unit]\n{NFTABLES[family]}\nWants=network-pre.target\n\n[Service]\n"
        "Type=oneshot\nExecStart=/bin/true\n",
    }
    for name, text in units.items():
        (tmp_path / f"{name}.service").write_text(text)
    for target, name in (("sysinit", "minio-firewall"), ("multi-user", "nftables")):
        (tmp_path / f"{target}.target.wants").mkdir()
        link = tmp_path / f"{target}.target.wants/{name}.service"
        link.symlink_to(tmp_path / f"{name}.service")
    done = subprocess.run(
        ["systemd-analyze", "verify", "multi-user.target"],
        capture_output=True,
        text=True,
        check=False,
        env={**os.environ, "SYSTEMD_UNIT_PATH": f"{tmp_path}:"},
    )
    assert "cycle" not in done.stderr and "minio-firewall" not in done.stderr, done.stderr
