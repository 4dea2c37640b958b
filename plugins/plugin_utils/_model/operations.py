# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbooks of the role minio_operations need to know of all hosts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from .._topology import maintenance
from .cluster import Cluster
from .release import Release
from .variables import Data


@dataclass
class Operations:
    cluster: Cluster
    release: Release

    @property
    def unpatched(self) -> list[str]:
        cluster = self.cluster
        return maintenance.unpatched_nodes(
            {host: cluster.on(host).redundancy for host in cluster.playing}
        )

    def heal_report(self, results: Sequence[Data], buckets: Sequence[str]) -> Data:
        """The first unpatched node has repaired the bucket settings."""
        nodes = [self.cluster.on(host) for host in self.unpatched]
        if not nodes:
            return maintenance.heal_report(results, buckets)
        hidden = [name for node in nodes for name in node.hidden_objects]
        return maintenance.heal_report(results, buckets, nodes[0].healed_settings, hidden)

    @property
    def fixed_faults(self) -> list[str]:
        running = [self.cluster.on(host).release_before_move for host in self.cluster.selected]
        return maintenance.fixed_faults(self.release.entries, running)

    @property
    def pool_contents(self) -> dict[str, Data]:
        """Of the nodes that have listed their drives."""
        found = {host: self.cluster.on(host).pool_content for host in self.cluster.playing}
        return {host: content for host, content in found.items() if content}

    @property
    def drive_facts(self) -> dict[str, Data]:
        return {host: self.cluster.on(host).drives_to_replace for host in self.cluster.playing}

    @property
    def foreign_servers(self) -> dict[str, list[Data]]:
        return {host: self.cluster.on(host).foreign_servers for host in self.cluster.selected}

    @property
    def inventory_files(self) -> list[str]:
        """The files that list the nodes."""
        nodes = self.cluster.groups["minio_server"]
        return list(dict.fromkeys(self.cluster.inventory[host]["inventory_file"] for host in nodes))

    @property
    def ssh_hosts(self) -> dict[str, str]:
        inventory, nodes = self.cluster.inventory, self.cluster.groups["minio_server"]
        return {host: inventory[host].optional("ansible_host", "") for host in nodes}
