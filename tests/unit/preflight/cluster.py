# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A valid cluster of three nodes and a load balancer. Each test breaks one thing in it."""

from __future__ import annotations

import copy
import typing as t
from unittest.mock import MagicMock

from ansible_collections.oracle1.minio.plugins.module_utils._facts.ownership import PROGRAMS
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.preflight import Preflight
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    hosts as preflight_hosts,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    variables as preflight_variables,
)

# The keys of the per-host settings that the role minio_preflight really passes to its checks.
INPUTS = list(Preflight(MagicMock(), MagicMock()).inputs)
NODES = ["minio1", "minio2", "minio3"]
GROUPS = {"minio_server": NODES, "minio_lb": ["lb1"]}
PORTS = {
    "minio_server_api_port": 9001,
    "minio_lb_port": 9000,
    "minio_prometheus_port": 9090,
    "minio_prometheus_node_port": 9100,
}
MASTER = "kV4v0m7sQp2XzR9cWb1LtY6nHd3FgJ8aUe5i"
PASSWORD = "q7Rz-mV2x_Kt9wLpE4uHs8Yd"
DEPLOYMENT = "0e0a1b3c-5f57-4d0b-9a76-0d3d3b0a1b2c"


def mentions(message: str, *parts: str) -> bool:
    """Whether the message contains all parts: usually the variable, the value and the fix."""
    return all(part in message for part in parts)


def spec(number: int = 1, **values: t.Any) -> dict[str, t.Any]:
    return {"path": f"/mnt/minio/drive{number}", "label": f"MINIO{number}", **values}


def variables(drives: int = 1) -> tuple[list[dict[str, t.Any]], list[dict[str, t.Any]]]:
    """Return the variables of a valid test cluster as two lists with one entry per host: plain settings, and secrets."""
    shared = {
        "cluster_name": "oracle1",
        "pools": [
            {
                "hosts": NODES,
                "drives": [f"/mnt/minio/drive{number + 1}" for number in range(drives)],
            }
        ],
        "parity": None,
        "api_port": 9001,
        "console_port": 9011,
        "firewall_zones": [],
        "manage_hosts_file": False,
        "tls_source": "private_ca",
        "release": "RELEASE.2026-02-12T20-18-48Z",
        "lb_port": 9000,
        "lb_console_port": 9010,
    }
    inputs = [
        {
            **copy.deepcopy(shared),
            "host": host,
            "drives": [spec(number + 1) for number in range(drives)] if host in NODES else [],
        }
        for host in [*NODES, "lb1"]
    ]
    secrets = [
        {
            "host": entry["host"],
            "master": MASTER,
            "user": "oracle1-root",
            "password": PASSWORD,
            "settings": {},
        }
        for entry in inputs
    ]
    return inputs, secrets


def check_variables(
    change: t.Callable[[t.Any], None] = lambda all_: None, drives: int = 1, **options: t.Any
) -> dict[str, t.Any]:
    """Run preflight's variable checks on a valid test cluster, after the function `change` has modified that cluster."""
    cluster = Cluster(drives)
    change(cluster)
    return preflight_variables.check_all(
        list(cluster.hosts.values()), list(cluster.secrets.values()), cluster.groups, **options
    )


class Cluster:
    """A valid test cluster, as the variables and facts of each host. Tests modify it to provoke preflight errors."""

    def __init__(self, drives: int = 1, used: bool = False) -> None:
        inputs, secrets = variables(drives)
        self.groups = copy.deepcopy(GROUPS)
        self.hosts = {entry["host"]: entry for entry in inputs}
        self.secrets = {entry["host"]: entry for entry in secrets}
        self.facts = {host: facts(host, len(entry["drives"])) for host, entry in self.hosts.items()}
        self.options: dict[str, t.Any] = {"ports": PORTS}
        if used:
            self.write_formats()

    def set(self, **values: t.Any) -> None:
        """Set variables on all hosts of the test cluster. The variable `drives` is set on the MinIO nodes only."""
        for host in self.hosts:
            self.hosts[host].update(
                {
                    key: copy.deepcopy(value)
                    for key, value in values.items()
                    if key != "drives" or host in NODES
                }
            )

    def set_secret(self, **values: t.Any) -> None:
        for host in self.secrets:
            self.secrets[host].update(copy.deepcopy(values))

    def plan(self) -> dict[str, t.Any]:
        return preflight_variables.check_all(
            list(self.hosts.values()), list(self.secrets.values()), self.groups
        )["plan"]

    def drive(self, host: str, number: int = 1) -> dict[str, t.Any]:
        return self.facts[host]["drives"][number - 1]

    def write_formats(self) -> None:
        """Add the format.json that MinIO would write to each planned drive."""
        for pool in self.plan()["pools"]:
            sets = [
                [f"{place['host']}-{place['drive'][-1]}" for place in layout]
                for layout in pool["layout"]
            ]
            for i, layout in enumerate(pool["layout"]):
                for j, place in enumerate(layout):
                    self.drive(place["host"], int(place["drive"][-1]))["format_json"] = {
                        "deployment_id": DEPLOYMENT,
                        "backend": "xl",
                        "this": sets[i][j],
                        "sets": copy.deepcopy(sets),
                    }


def check_hosts(
    change: t.Callable[[Cluster], None] = lambda cluster: None, drives: int = 1, used: bool = False
) -> dict[str, t.Any]:
    cluster = Cluster(drives, used)
    plan = cluster.plan()
    change(cluster)
    inputs = [{key: entry[key] for key in INPUTS} for entry in cluster.hosts.values()]
    return preflight_hosts.check(
        [{"facts": cluster.facts[host]} for host in cluster.hosts],
        inputs,
        cluster.groups,
        plan,
        cluster.options,
    )


def facts(host: str, drives: int) -> dict[str, t.Any]:
    """The host_facts of a fresh, valid host whose drives are formatted and mounted."""
    number = [*NODES, "lb1"].index(host) + 11
    return {
        "hostname": host,
        "firewall": {"loaded": "", "strangers": []},
        "cores": 4,
        "memory": 8 * 1024**3,
        "machine": "x86_64",
        "architecture": "amd64",
        "distribution": {"id": "debian", "version": "12", "name": "Debian GNU/Linux 12 (bookworm)"},
        "other_python": "",
        "system_python": [3, 11],
        "proxied": [],
        "addresses": [f"192.0.2.{number}", f"fe80::{number}"],
        "drives": [mounted(count + 1) for count in range(drives)],
        "ports": [],
        "cluster": "",
        "encryption": {"service": "", "digest": "", "file": "", "plain": False},
        "stopped": False,
        "former": False,
        "release": None,
        "programs": {name: {"ours": False, "before": False, "used": []} for name in PROGRAMS},
        "pools": [],
        "peers": [
            {"name": name, "addresses": [f"192.0.2.{at + 11}"], "error": None}
            for at, name in enumerate(NODES)
        ]
        if host in NODES
        else [],
        "lost_at_boot": [],
        "optional_apis": {},
        "silent": [],
        "hidden_client": "",
        "firewalld": False,
        "firewalld_zones": {"known": ["internal", "public"], "open": [], "needed": []},
        "ufw": None,
        "ufw_enabled": False,
        "shared_address": "",
        "router_ids": [],
        "refused_client": "",
        "ssh_client": "",
        "admin_networks": [],
        "unavailable": [],
        "time": {
            "start": 1000.5,
            "end": 1000.6,
            "synchronized": True,
            "controller": {"sent": 1000.0, "received": 1000.7},
        },
    }


def mounted(number: int) -> dict[str, t.Any]:
    path, device = f"/mnt/minio/drive{number}", f"8:{16 * number}"
    return {
        "path": path,
        "exists": True,
        "symlink": False,
        "mounted": True,
        "mount": {
            "point": path,
            "source": f"/dev/sd{'bcdefghi'[number - 1]}",
            "fstype": "xfs",
            "options": ["rw", "noatime"],
            "fs_options": ["rw"],
            "number": device,
            "subtree": "/",
        },
        "boot": {
            "lines": [],
            "names_drive": None,
            "uuid": f"uuid{number}",
            "by_uuid": True,
            "other_mounter": False,
        },
        "held_by": path,
        "number": device,
        "disk": f"sd{'bcdefghi'[number - 1]}",
        "on_root": False,
        "submounts": [],
        "size": 1_000_000_000_000,
        "free": 990_000_000_000,
        "device": {
            "named_by": "label",
            "path": f"/dev/sd{'bcdefghi'[number - 1]}",
            "exists": True,
            "block": True,
            "number": device,
            "disk": f"sd{'bcdefghi'[number - 1]}",
            "size": 1_000_204_886_016,
            "mounted_at": [path],
            "busy": True,
            "signature": "xfs",
            "fstype": "xfs",
            "uuid": "",
            "label": f"MINIO{number}",
            "partition_table": "",
        },
        "content": [],
        "format_json": None,
        "format_error": "",
    }


def unmount(drive: dict[str, t.Any], **device: t.Any) -> None:
    """Change a drive's facts to those of an unmounted drive, as before the first installation. `device` overrides the facts of its block device."""
    drive.update(
        mounted=False,
        mount=None,
        exists=False,
        on_root=True,
        held_by="/",
        number="8:1",
        disk="sda",
        size=0,
        free=0,
    )
    drive["device"].update({"mounted_at": [], "busy": False, **device})
