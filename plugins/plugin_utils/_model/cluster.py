# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What all roles know about the cluster: its hosts, pools, addresses and ports."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property
from pathlib import Path
from typing import Any

from ansible.template import Templar, trust_as_template

from .._network import addresses
from .._network.addresses import entry_address, peer_address, url
from .observed import Observed
from .variables import Data, Inventory, Variables
lazy from .._topology import members, topology


class Cluster:
    """The cluster as one task sees it. `host` is the host that the task runs for."""

    def __init__(self, variables: Data, templar: Templar) -> None:
        self.var = Variables(variables, templar)
        self.inventory = Inventory(variables.get("hostvars", {}), templar)

    def on(self, host: str) -> Observed:
        return Observed(self.inventory[host].written)

    @cached_property
    def own(self) -> Observed:
        return self.on(self.host)

    def role_file(self, folder: str, name: str) -> str:
        return Path(self.var["role_path"], folder, name).read_text(encoding="utf-8")

    def template(self, name: str, **more: Any) -> str:
        """Render a template of the task's role. It shares this object as `__minio`."""
        templar = self.var.templar.copy_with_new_env(
            available_variables={**self.var.written, **more, "__minio": self},
            searchpath=[f"{self.var['role_path']}/templates"],
        )
        text = trust_as_template(self.role_file("templates", name))
        return str(templar.template(text, escape_backslashes=False))

    # Hosts and groups

    @property
    def host(self) -> str:
        return self.var["inventory_hostname"]

    @property
    def groups(self) -> dict[str, list[str]]:
        return self.var.written["groups"]

    @property
    def playing(self) -> list[str]:
        """The hosts of the play that have not failed."""
        return self.var.written["ansible_play_hosts"]

    @property
    def selected(self) -> list[str]:
        """The hosts of the play, also those that are down or have failed."""
        return self.var.written["ansible_play_hosts_all"]

    def _group(self, name: str) -> list[str]:
        """Sorted, so that reordering the inventory changes no generated file."""
        return sorted(self.groups.get(name, ()), key=str.lower)

    @cached_property
    def servers(self) -> list[str]:
        return self._group("minio_server")

    @cached_property
    def balancers(self) -> list[str]:
        return self._group("minio_lb")

    @cached_property
    def monitors(self) -> list[str]:
        return self._group("minio_monitoring")

    @cached_property
    def hosts(self) -> list[str]:
        return unique([*self.servers, *self.balancers, *self.monitors])

    @property
    def has_exporters(self) -> bool:
        return bool(self.monitors or self.groups.get("minio_exporters"))

    @property
    def is_server(self) -> bool:
        return self.host in self.servers

    @property
    def is_balancer(self) -> bool:
        return self.host in self.balancers

    @property
    def is_monitor(self) -> bool:
        return self.host in self.monitors

    @property
    def gossips(self) -> bool:
        """Whether this host's Alertmanager shares its silences with others."""
        return self.is_monitor and len(self.monitors) > 1

    @property
    def architecture(self) -> str:
        machine: str = self.own.system["architecture"]
        return {"x86_64": "amd64", "aarch64": "arm64"}.get(machine, machine)

    # This run

    @property
    def down(self) -> list[str]:
        return self.own.run.get("down", [])

    @property
    def is_frozen(self) -> bool:
        """Whether changes to MinIO's configuration are postponed, because a node is down."""
        frozen = self.own.run.get("frozen", False)
        return frozen and not self.var.flag("minio_server_allow_down", False)

    @property
    def changing_tags(self) -> set[str]:
        """The tags of this run, without those that change neither a host nor the cluster."""
        return set(self.var["ansible_run_tags"]) - set(self.var["__minio_reading_tags"])

    @property
    def is_new(self) -> bool:
        """Whether this run installs hosts, and no node that has answered has MinIO yet."""
        if self.own.run.get("needs", "") in ("", "api"):
            return False
        found = [self.on(node).member for node in self.servers]
        found += [answer.get("member") or {} for answer in self.own.outsiders.values()]
        return not any(member.get("installed") for member in found)

    @property
    def possible_accounts(self) -> list[str]:
        """The collection's users that may exist. The role minio_configure may have read all."""
        return self.on(self.servers[0]).applied.get("kept_users", ["prometheus", "oracle1-backup"])

    @property
    def has_backup_record(self) -> bool:
        """Whether a node has a timer or a record of an earlier backup.yml."""
        states = (self.on(host).backup for host in self.playing)
        return any(state.get("timer") or state.get("host") for state in states)

    @property
    def is_whole(self) -> bool:
        """Whether this run deploys all services on all hosts that answer, and the manifest."""
        skipped = {"server", "minio_server_service", "lb", "tls"} & {*self.var["ansible_skip_tags"]}
        return (
            "__minio_is_site" in self.var
            and "ansible_limit" not in self.var
            and "all" in self.var["ansible_run_tags"]
            and not self.is_frozen
            and not skipped
        )

    @property
    def waiting(self) -> list[str]:
        """A message for each host that this run could not update or clean up."""
        return members.waiting(self.own.run, self.left) if self.own.run else []

    @property
    def left(self) -> list[str]:
        """The hosts from which this run has uninstalled what the inventory has removed."""
        leaving = self.own.run["leaving"]
        return [host for host in leaving if host in self.inventory and self.on(host).has_left]

    # Pools

    @cached_property
    def pools(self) -> list[Data]:
        """minio_server_pools, with the hosts in the order of the first installation."""
        return members.ordered(self.var["minio_server_pools"], self.own.run.get("order", []))

    @cached_property
    def nodes(self) -> list[str]:
        return unique(host for pool in self.pools for host in flat(pool["hosts"]))

    @cached_property
    def topology(self) -> Data:
        """The erasure sets, parity and quorum of the pools."""
        return topology.plan(
            self.pools,
            scheme=self.scheme,
            port=self.var.number("minio_server_api_port"),
            parity=self.var["minio_server_parity"],
            allow_node_loss=True,
            set_drive_count=self.settings.get("MINIO_ERASURE_SET_DRIVE_COUNT"),
        )

    @property
    def settings(self) -> Data:
        return self.var["minio_server_settings"] or {}

    @property
    def drained(self) -> list[str]:
        """The nodes that the inventory drains. Only the load balancers need to list them."""
        first = self.balancers[0] if self.balancers else self.nodes[0]
        return self.inventory[first].optional("minio_lb_drained", [])

    # TLS

    @property
    def tls(self) -> bool:
        return self.var["minio_tls_source"] != "none"

    @property
    def scheme(self) -> str:
        return "https" if self.tls else "http"

    @property
    def ca_file(self) -> str:
        """The CA bundle on each host."""
        return f"{self.var['minio_tls_dir']}/CAs/ca.crt"

    @property
    def certificates(self) -> dict[str, Data]:
        """The certificates that this run has last read from each host."""
        found = {host: self.on(host).state or self.on(host).preflight for host in self.hosts}
        return {host: facts["certificates"] for host, facts in found.items() if facts}

    # Addresses and ports

    @property
    def vip(self) -> str:
        """The virtual IP, or "". It needs a load balancer."""
        return self.var["minio_lb_address"] if self.balancers else ""

    @property
    def names_are_written(self) -> bool:
        """Whether the role minio_server writes the names of the nodes into /etc/hosts."""
        return self.var.flag("minio_server_manage_hosts_file", self.var.flag("minio_vpn"))

    def peer(self, host: str, outside_vpn: bool = False) -> str:
        """The name or address at which the other hosts reach this one."""
        return peer_address(self.inventory[host], outside_vpn)

    def entry(self, host: str) -> str:
        """The name or address at which the controller reaches this host's services."""
        return entry_address(self.inventory[host])

    def node_url(self, node: str) -> str:
        return url(node, self.scheme, self.var["minio_server_api_port"])

    @property
    def peer_urls(self) -> list[str]:
        return [self.node_url(node) for node in self.nodes if node != self.host]

    @property
    def timed(self) -> Data:
        """The arguments with which this node times the responses of the others."""
        return {"own": self.host, "urls": {node: self.node_url(node) for node in self.nodes}}

    def ips(self, hosts: Iterable[str], sources: bool = True) -> dict[str, list[str]]:
        """The IP addresses of these hosts, from the facts and the DNS results of all hosts."""
        facts = {host: self.on(host).preflight or self.on(host).state for host in self.hosts}
        # Only the nodes need to have minio_server_manage_hosts_file.
        first = self.inventory[self.servers[0]]
        is_written = self.names_are_written or first.flag("minio_server_manage_hosts_file", False)
        return addresses.host_addresses(
            hosts,
            self.inventory,
            [answer for its in facts.values() for answer in its.get("peers", ())],
            written=self.servers if is_written else [],
            vip=self.vip,
            recorded=self.own.member.get("record", {}).get("members"),
            routes={host: its.get("sources", {}) for host, its in facts.items()},
            sources=sources,
        )

    @cached_property
    def addresses(self) -> dict[str, list[str]]:
        return self.ips(self.hosts)

    @cached_property
    def admin_addresses(self) -> list[str]:
        """Who may use the admin API. The cluster's own hosts scrape metrics and run mc."""
        own = ["127.0.0.1", "::1", self.var["minio_lb_address"], *flat(self.addresses.values())]
        return unique([*self.var["minio_admin_networks"], *filter(None, own)])

    @property
    def trusted_proxies(self) -> list[str]:
        """Whom the nodes believe about a client's address."""
        hosts = [*self.servers, *self.balancers]
        scopes = [*(self.inventory[host] for host in hosts), self.var]
        found = [self.addresses[host] for host in hosts] + [[self.vip] if self.vip else []]
        found += [variables.optional("minio_lb_trusted_proxies", []) for variables in scopes]
        return flat(addresses.by_family(flat(found)).values())

    @property
    def entry_hosts(self) -> list[str]:
        """The hosts that clients connect to."""
        return self.balancers or self.servers

    @property
    def entries(self) -> list[str]:
        if self.vip:
            return [self.vip]
        if self.var["minio_api_proxy_command"]:
            return [self.peer(host, outside_vpn=True) for host in self.entry_hosts]
        return [self.entry(host) for host in self.entry_hosts]

    @property
    def entry_port(self) -> int | str:
        return self.var["minio_lb_port" if self.balancers else "minio_server_api_port"]

    @property
    def endpoints(self) -> list[str]:
        return [url(entry, self.scheme, self.entry_port) for entry in self.entries]

    @property
    def open_ports(self) -> list[int]:
        """The ports of this host that other hosts connect to."""
        number, ports = self.var.number, []
        if self.is_server:
            ports += [number("minio_server_api_port"), number("minio_server_console_port")]
            ports += [number("minio_watchdog_vote_port")]
        if self.is_balancer:
            ports += [number("minio_lb_port"), number("minio_lb_console_port")]
            ports += [80] if self.var["minio_lb_acme_names"] else []
        if self.has_exporters:
            ports += [number("minio_prometheus_node_port")]
        if self.gossips:
            ports += [number("__minio_gossip_port")]
        if self.is_monitor:
            ports += [number("minio_prometheus_port"), number("minio_prometheus_alertmanager_port")]
            ports += [number("minio_grafana_port")]
        return ports


def unique[T](items: Iterable[T]) -> list[T]:
    """As Jinja's `unique`, which ignores case."""
    found: dict[str, T] = {}
    for item in items:
        found.setdefault(str(item).lower(), item)
    return list(found.values())


def flat(items: Iterable[Any]) -> list[Any]:
    """As Jinja's `flatten`. Users nest lists, for example to join two groups."""
    return [one for item in items for one in (flat(item) if isinstance(item, list) else [item])]
