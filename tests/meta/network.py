"""A model of a site's networks, its DNS and its inventory, for dry runs. It shares no code with the collection."""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ansible.utils.vars import merge_hash

from tests.meta import dry_run
from tests.meta.sample import SAMPLE
from tests.unit.preflight.cluster import facts

# Each network's interface and subnet. A router connects the networks of one IP version.
NETWORKS = {
    "management": ("eth0", "192.0.2.0/24"),
    "nodes": ("eth1", "198.51.100.0/25"),
    "applications": ("bond0.7", "198.51.100.128/25"),
    "nodes6": ("eth1", "2001:db8:1::/64"),
    "applications6": ("bond0.7", "2001:db8:2::/64"),
}
SUBNETS = {name: ipaddress.ip_network(subnet) for name, (_, subnet) in NETWORKS.items()}
ROUTED_VIP = "203.0.113.10"
ALL = tuple(NETWORKS)


def network_of(address: str) -> str:
    ip = ipaddress.ip_address(address)
    return next((name for name, subnet in SUBNETS.items() if ip in subnet), "")


@dataclass(frozen=True)
class Site:
    """Three nodes and a fourth host. An address is written as "ip NETWORK", "name NETWORK", "alias", "nat" or ""."""

    networks: tuple[str, ...] = ALL
    default: str = "management"
    domain: str = ""
    ansible_host: str = ""
    minio_address: str = ""
    # The third node's minio_address, if it differs.
    odd: str | None = None
    # The networks to which DNS resolves the inventory names.
    dns: tuple[str, ...] = ("nodes",)
    # Whether a host resolves its own inventory name to 127.0.1.1.
    debian: bool = False
    written: bool = False
    vpn: bool = False
    vip: str = "applications"
    # The group of the fourth host, if there is one, and the network that it lacks.
    fourth: str = ""
    lacks: str = ""

    @cached_property
    def hosts(self) -> list[str]:
        return [f"minio{number}{self.domain}" for number in range(1, 4 + bool(self.fourth))]

    @cached_property
    def groups(self) -> dict[str, list[str]]:
        nodes = self.hosts[:3]
        groups = {"minio_server": nodes, "minio_lb": nodes[:2], "minio_monitoring": nodes[1:]}
        if self.fourth:
            groups[self.fourth] = self.hosts[2:]
        return {"all": self.hosts, **groups}

    @property
    def vip_address(self) -> str:
        return str(SUBNETS[self.vip][10]) if self.vip in SUBNETS else self.vip and ROUTED_VIP

    def ips(self, host: str) -> dict[str, str]:
        """A host's address in each of its networks."""
        number = self.hosts.index(host)
        return {
            name: str(SUBNETS[name][11 + number])
            for name in dict.fromkeys((self.default, *self.networks))
            if number < 3 or name != self.lacks or name == self.default
        }

    def owner(self, address: str) -> str:
        return next((host for host in self.hosts if address in self.ips(host).values()), "")

    def source(self, host: str, target: str) -> str:
        """The address from which the kernel would connect, or "" without a route."""
        own = self.ips(host)
        routed = own[self.default] if (":" in target) == (":" in own[self.default]) else ""
        return own.get(network_of(target), routed)

    def resolve(self, asker: str, name: str) -> list[str]:
        if name == asker and self.debian:
            return ["127.0.1.1"]
        for host in self.hosts:
            for network, address in self.ips(host).items():
                if name == f"{host.partition('.')[0]}.{network}.example.com":
                    return [address]
        own = self.ips(name) if name in self.hosts else {}
        return [own[network] for network in self.dns if network in own]

    def variables(self, host: str) -> dict[str, Any]:
        is_odd = self.odd is not None and host == self.hosts[2]
        styles = {
            "ansible_host": self.ansible_host,
            "minio_address": self.odd if is_odd else self.minio_address,
        }
        short, found = host.partition(".")[0], {}
        for variable, style in styles.items():
            kind, _, network = style.partition(" ")
            found[variable] = {
                "": "",
                "alias": f"store-{short}",
                "nat": f"203.0.113.{21 + self.hosts.index(host)}",
                "name": f"{short}.{network}.example.com",
                "ip": self.ips(host).get(network, ""),
            }[kind]
        return {
            **{name: value for name, value in found.items() if value},
            "inventory_hostname": host,
            "inventory_hostname_short": short,
            "minio_lb_address": self.vip_address,
            "minio_vpn": self.vpn,
            "minio_server_manage_hosts_file": self.written or self.vpn,
            "minio_admin_networks": [],
            "groups": self.groups,
        }

    def facts(self, host: str) -> dict[str, Any]:
        """What the module `setup` returns, with a Docker bridge."""
        own = self.ips(host)
        found: dict[str, Any] = {
            "docker0": {
                "device": "docker0",
                "type": "bridge",
                "ipv4": {"address": "172.17.0.1", "prefix": "16"},
            },
            "default_ipv4": {},
            "default_ipv6": {},
        }
        for network, address in own.items():
            device, entry = NETWORKS[network][0], {"address": address}
            entry["prefix"] = str(SUBNETS[network].prefixlen)
            local = [{"address": "fe80::1", "prefix": "64"}]
            link = found.setdefault(device, {"device": device, "ipv6": local})
            link.update({"ipv6": [entry, *local]} if ":" in address else {"ipv4": entry})
            if network == self.default:
                found[f"default_ipv{SUBNETS[network].version}"] = {**entry, "interface": device}
        return {
            **SAMPLE["usual"]["vars"]["ansible_facts"],
            **found,
            "interfaces": [name for name, link in found.items() if "device" in link],
            "all_ipv4_addresses": [one for one in own.values() if ":" not in one],
            "all_ipv6_addresses": [one for one in own.values() if ":" in one],
        }

    def run(self, playing: list[str] | None = None, record: dict | None = None) -> dry_run.Run:
        """A dry run on the hosts in `playing`. The others have no facts."""
        playing = playing or self.hosts
        usual, hosts, results = SAMPLE["usual"], {}, {}
        for host in self.hosts:
            hosts[host] = {
                **usual["vars"],
                **self.variables(host),
                "ansible_play_hosts": playing,
                "ansible_play_hosts_all": playing,
                "ansible_facts": self.facts(host) if host in playing else {},
            }
            own = {"hostname": host, "addresses": list(self.ips(host).values()), "peers": []}
            results[host] = merge_hash(
                {"host_facts": {"facts": {**facts("minio1", host in self.hosts[:3]), **own}}},
                merge_hash(usual["results"], {"member_info": {"member": {"record": record or {}}}}),
            )
        run = dry_run.Run(hosts, results)
        task = next(task for task in dry_run.tasks("site") if task.module == "host_facts")
        for host in playing:
            (call,) = run.calls(task, host)
            for name in dry_run.render(task.args["peers"], call):
                answer = self.resolve(host, name) if name[0].isalpha() else [name]
                results[host]["host_facts"]["facts"]["peers"].append(
                    {"name": name, "addresses": answer, "error": None if answer else "unknown"}
                )
        return run
