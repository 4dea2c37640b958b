# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decisions of the role minio_host: services, ports, firewall rules and tasks to run. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .._network.addresses import is_ip, names_to_resolve, peer_address

Data = Mapping[str, Any]


def services(inputs: Data) -> dict[str, Any]:
    """List the services that a host runs, and the ports that its firewall opens or restricts.

    `inputs`: is_server, is_balancer, is_monitor, the groups servers, balancers and monitors,
    exporting (the hosts that have our node exporter), watchdog, vpn, vip, open_ports (TCP), and
    ports (api, console, vote, exporter, lb, lb_console, lb_status, prometheus, alertmanager,
    gossip, grafana, vpn).

    programs: services that the operator may have installed already (module `host_programs`).
    node_ports, admin_ports: TCP ports that the firewall restricts. The public S3 port is in
    neither list. It is on the load balancers, or on the nodes if there is no load balancer.
    udp_ports: UDP ports to open. ufw_ports: all ports to open, in ufw's notation.
    connects: the ports of other hosts that this host uses (module `port_probe`).
    """
    server, balancer, monitor = inputs["is_server"], inputs["is_balancer"], inputs["is_monitor"]
    proxied, monitored = inputs["balancers"], inputs["monitors"] or inputs.get("has_exporters")

    def chosen(wanted: Data) -> list[str]:
        return [name for name, is_wanted in wanted.items() if is_wanted]

    def ports(**wanted: object) -> list[int]:
        return [int(inputs["ports"][name]) for name in chosen(wanted)]

    gossip = monitor and len(inputs["monitors"]) > 1
    udp = ports(vpn=inputs["vpn"], lb_status=inputs["vip"] and balancer, gossip=gossip)
    return {
        "programs": chosen(
            {
                "minio": server,
                "nginx": balancer,
                "prometheus-node-exporter": monitored,
                "prometheus": monitor,
                "prometheus-alertmanager": monitor,
            }
        ),
        "node_ports": ports(
            api=server and proxied,
            console=server and proxied,
            vote=server,
            exporter=monitored,
            gossip=gossip,
        ),
        "admin_ports": ports(
            lb_console=balancer,
            console=server and not proxied,
            prometheus=monitor,
            alertmanager=monitor,
            grafana=monitor,
        ),
        "udp_ports": udp,
        "ufw_ports": sorted(
            {f"{port}/tcp" for port in inputs["open_ports"]} | {f"{port}/udp" for port in udp}
        ),
        "connects": _connects(inputs),
    }


def _connects(inputs: Data) -> list[dict[str, Any]]:
    server, balancer, monitor = inputs["is_server"], inputs["is_balancer"], inputs["is_monitor"]
    servers, balancers, monitors = inputs["servers"], inputs["balancers"], inputs["monitors"]
    everybody = {*servers, *balancers, *monitors}
    # Each row: whether this host connects, to which hosts, the port's name, and its service.
    rows = (
        (True, servers, "api", "MinIO"),
        ((server or balancer) and inputs["watchdog"], servers, "vote", "watchdog"),
        (balancer, servers, "console", "console"),
        (server or monitor, balancers, "lb", "load balancer"),
        # An installed exporter drops a new monitor until this run has updated its allow list.
        (monitor, sorted(everybody - {*inputs.get("exporting", ())}), "exporter", "node exporter"),
        (server, monitors, "prometheus", "Prometheus"),
        (monitor, monitors, "alertmanager", "Alertmanager"),
        (monitor and len(monitors) > 1, monitors, "gossip", "Alertmanager's gossip"),
    )
    return [
        {
            "hosts": list(hosts),
            "port": int(inputs["ports"][port]),
            "service": service,
            "required": port in ("api", "vote"),
        }
        for connects, hosts, port, service in rows
        if connects and hosts
    ]


def firewall(
    addresses: Mapping[str, Sequence[str]],
    ports: Data,
    vip: str,
    server_networks: Sequence[str],
    admin_networks: Sequence[str],
) -> dict[str, Any]:
    """Build nftables rules that open the restricted ports to cluster hosts and trusted networks.

    `addresses`: the source addresses of each host. `ports`: the result of `services`.

    Returns rules, each with `ports` and `from`, and unresolved: the hosts without an address.
    """
    peers = [address for found in addresses.values() for address in found] + ([vip] if vip else [])
    networks = {"node_ports": server_networks, "admin_ports": admin_networks}
    return {
        "rules": [
            {"ports": ports[kind], "from": [*peers, *allowed]}
            for kind, allowed in networks.items()
            if ports[kind]
        ],
        "unresolved": [host for host, found in addresses.items() if not found],
    }


def facts_query(
    hosts: Sequence[str], hostvars: Mapping[str, Data], preflight: Data, nodes: Iterable[str] = ()
) -> dict[str, Any]:
    """Build the options of the module host_facts for the role minio_host.

    Returns `peers`, the host names to resolve, `targets`, the other hosts' IP addresses that need
    no DNS, and `known`, the facts to reuse.
    The facts from `preflight` are reused if they cover every host name that must be resolved.
    """
    variables = {host: hostvars[host] for host in hosts}
    peers = names_to_resolve(hosts, variables, nodes)
    targets = list(filter(is_ip, (peer_address(its, outside=True) for its in variables.values())))
    resolved = {peer["name"] for peer in preflight.get("peers", [])}
    known = preflight if resolved.issuperset(peers) else {}
    return {"peers": peers, "targets": targets, "known": known}


def due_tasks(current: Data, desired: Data) -> list[str]:
    """List the task files of the role minio_host that have something to change, in run order.

    `current`: the facts from the module `host_facts`.
    `desired`: services (the result of `services`), record_outdated, bundle (path or empty),
    os_family, check_mode, vpn, firewall (name of the rule set, or empty for no firewall).
    """
    wanted = desired["services"]
    due = {
        "programs": not all(current["programs"][name]["ours"] for name in wanted["programs"]),
        "record": desired["record_outdated"],
        "packages": (
            desired["bundle"] and desired["os_family"] == "Debian" and not desired["check_mode"]
        ),
        "firewalld": current["firewalld"],
        # The fact `ufw` is None if ufw is not installed.
        "ufw": current["ufw"] is not None and list(current["ufw"]) != list(wanted["ufw_ports"]),
        "vpn": desired["vpn"],
        "firewall": current["firewall"]["loaded"] != desired["firewall"],
    }
    return [name for name, is_due in due.items() if is_due]


def is_member(
    result: Data, host: str, cluster: str, inventory_hosts: Sequence[str], drill: bool = False
) -> bool:
    """Whether the machine reached under the inventory name `host` belongs to this cluster.

    `result`: from the module `member_info`. The address of a former member may have been given to
    another machine, so a host that the inventory no longer lists needs a matching member record.
    """
    if "member" not in result or bool(result["member"].get("drill")) != drill:
        return False
    record = result["member"].get("record") or {}
    return host in inventory_hosts or (record.get("cluster"), record.get("host")) == (cluster, host)
