"""VPN addresses and keys are deterministic and valid for WireGuard."""

from __future__ import annotations

import ipaddress

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._network import vpn
from ansible_collections.oracle1.minio.plugins.plugin_utils._network.addresses import (
    peer_address,
    vpn_hosts,
)

HOSTS = [
    {
        "name": name,
        "address": vpn.address("oracle1", name),
        "endpoint": endpoint,
        "secret": f"secret of {name}",
    }
    for name, endpoint in (
        ("minio1", "192.0.2.11"),
        ("minio2", "2001:db8::12"),
        ("minio3", "192.0.2.13"),
    )
]


def test_each_host_gets_a_unique_private_vpn_address_in_one_subnet() -> None:
    addresses = [ipaddress.ip_address(host["address"]) for host in HOSTS]
    assert all(address in ipaddress.ip_network("fd00::/8") for address in addresses)
    assert (
        len({ipaddress.ip_network(f"{address}/64", strict=False) for address in addresses}) == 1
        and len(set(addresses)) == 3
    )


def test_wireguard_config_has_the_hosts_private_key_and_the_public_keys_of_its_peers() -> None:
    text = vpn.config(HOSTS, "minio2", 51820)
    assert text.count("PrivateKey") == 1 and vpn.keys("secret of minio2")[0] in text
    for name, endpoint in (("minio1", "192.0.2.11:51820"), ("minio3", "192.0.2.13:51820")):
        assert (
            f"# {name}\n[Peer]\nPublicKey = {vpn.keys(f'secret of {name}')[1]}\n" in text
            and f"Endpoint = {endpoint}\n" in text
        )
    assert "Endpoint = [2001:db8::12]:51820\n" in vpn.config(HOSTS, "minio1", 51820)


@pytest.mark.parametrize(
    ("switch", "inside"),
    [(True, True), ("true", True), (False, False), ("false", False), (None, False)],
)
def test_peer_address_is_the_vpn_address_when_the_vpn_is_enabled(switch, inside) -> None:
    variables = {"inventory_hostname": "minio1", "minio_address": "192.0.2.11", "minio_vpn": switch}
    assert peer_address(variables) == (HOSTS[0]["address"] if inside else "192.0.2.11")
    assert peer_address(variables, outside=True) == "192.0.2.11"


def test_vpn_endpoint_is_an_ip_from_the_inventory_or_the_facts() -> None:
    told = {
        "minio1": {"ansible_host": "192.0.2.11"},
        "minio2": {"ansible_facts": {"default_ipv6": {"address": "2001:db8::12"}}},
        "minio3": {"ansible_host": "203.0.113.13", "minio_address": "192.0.2.13"},
        "minio4": {},
    }
    hostvars = {
        name: {**told[name], "inventory_hostname": name, "minio_vpn": True} for name in told
    }
    names = [host["name"] for host in HOSTS]
    assert vpn_hosts(names, hostvars, [f"secret of {name}" for name in names]) == HOSTS
    with pytest.raises(ValueError, match="address of minio4: set its variable minio_address"):
        vpn_hosts(["minio4"], hostvars, ["secret"])
