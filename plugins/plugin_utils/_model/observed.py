# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What this run has found out about a host. No other Python file names a registered result."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

from .variables import Data, Missing

# The hosts' parts that a role sets up, each with a result that the role registers.
SET_UP_BY = {
    "monitoring": "__minio_prometheus_kept",
    "balancer": "__minio_lb_kept",
    "public names": "__minio_lb_public",
    "backup": "__minio_backup_seen",
}


@dataclass(frozen=True)
class Observed:
    """A result that the host does not have is empty. So is one of a skipped task's content."""

    variables: Data

    def _result(self, name: str, *keys: str) -> Any:
        found = self.variables.get(name)
        for key in keys:
            found = (found or {}).get(key)
        return found or {}

    def _each(self, name: str, loop_var: str) -> dict[str, Data]:
        return {one[loop_var]: one for one in self._result(name, "results")}

    def needed(self, name: Literal["state", "node"]) -> Data:
        """Facts that an earlier task of the role reads, unless it was skipped."""
        if found := getattr(self, name):
            return found
        raise Missing("this run has not read the host's facts")

    def has_set_up(self, part: str) -> bool:
        return SET_UP_BY[part] in self.variables

    @property
    def system(self) -> Data:
        """Ansible's facts."""
        return self._result("ansible_facts")

    @property
    def has_checked_names(self) -> bool:
        found = self._result("__minio_names")
        return bool(found) and not (found.get("skipped") or found.get("failed"))

    # The role minio_preflight.

    @property
    def inputs(self) -> Data:
        return self._result("__minio_preflight_inputs")

    @property
    def secrets(self) -> Data:
        return self._result("__minio_preflight_secrets")

    @property
    def survey(self) -> Data:
        """The result of member_info, which may be an error."""
        return self._result("__minio_member")

    @property
    def member(self) -> Data:
        return self._result("__minio_member", "member")

    @property
    def outsiders(self) -> dict[str, Data]:
        """The results of member_info for the hosts that --limit excludes."""
        return self._each("__minio_preflight_outside", "__minio_outsider")

    @property
    def running_pools(self) -> Data:
        return self._result("__minio_preflight_running", "member")

    @property
    def locks(self) -> list[Data]:
        return list(self._result("__minio_locked", "results"))

    @property
    def run(self) -> Data:
        """The result of members.survey, with `needs`, `hosts` and `locked`."""
        return self._result("__minio_run")

    @property
    def preflight(self) -> Data:
        """The facts of the module host_facts, before this run has changed anything."""
        return self._result("__minio_preflight_host", "facts")

    @property
    def controller(self) -> Data:
        return self._result("__minio_preflight_controller", "controller")

    # The roles minio_host and minio_tls.

    @property
    def state(self) -> Data:
        """The facts of the module host_facts, with the certificate that this run has installed."""
        return self._result("__minio_host_state", "facts")

    @property
    def reaches_all(self) -> bool:
        """False only if a probe of another host's port has failed."""
        return self._result("__minio_host_ports").get("all_open", True)

    @property
    def has_left(self) -> bool:
        return bool(self._result("__minio_has_left"))

    # The role minio_server.

    @property
    def node(self) -> Data:
        """The facts of the module host_facts, with the drives that this run has mounted."""
        return self._result("__minio_server_seen", "facts")

    @property
    def process(self) -> Data:
        """The result of server_info."""
        return self._result("__minio_server_state")

    @property
    def checksums(self) -> dict[str, Data]:
        """The results of sha256sum for the release's binary, by node."""
        return self._each("__minio_server_found", "__minio_server_node")

    @property
    def artifacts(self) -> Data:
        """The binaries on the controller, by component and architecture."""
        return self._result("__minio_release_found", "artifacts")

    @property
    def would_copy_binary(self) -> bool:
        return bool(self._result("__minio_server_copy", "changed"))

    @property
    def changed_paths(self) -> list[str]:
        return list(self._result("__minio_server_kept", "paths"))

    @property
    def has_server_files(self) -> bool:
        return "paths" in self._result("__minio_server_kept")

    # The role minio_lb.

    @property
    def binary_paths(self) -> dict[str, list[str]]:
        """The paths of the installed and the running binary, on nodes that preflight skipped."""
        asked = self._each("__minio_lb_asked", "__minio_lb_node")
        return {node: answer.get("stdout_lines") or [] for node, answer in asked.items()}

    @property
    def stale_balancer_units(self) -> list[Data]:
        return list(self._result("__minio_lb_kept", "stale"))

    # The role minio_report.

    @property
    def verify_probe(self) -> Data:
        return self._result("__minio_verify_probe")

    @property
    def status_probe(self) -> Data:
        return self._result("__minio_report_probe")

    @property
    def scrape_targets(self) -> Data:
        return self._result("__minio_verify_targets")

    @property
    def redundancy(self) -> Data:
        return self._result("__minio_report_redundancy")

    @property
    def changes(self) -> Data:
        return self._result("__minio_diagnose_changes")

    @property
    def earlier_changes(self) -> Data:
        return self._result("__minio_diagnose_earlier", "earlier")

    # The roles minio_configure and minio_backup.

    @property
    def applied(self) -> Data:
        return self._result("__minio_configure_applied")

    @property
    def backup(self) -> Data:
        return self._result("__minio_backup_seen", "member", "backup")

    # The role minio_operations.

    @property
    def healed_settings(self) -> Data:
        return self._result("__minio_heal_settings")

    @property
    def hidden_objects(self) -> list[str]:
        """None are known if a drive of the node is missing."""
        return list(self._result("__minio_heal_content", "content", "nested", "names"))

    @property
    def release_before_move(self) -> str:
        return self._result("__minio_topology_server", "running_release") or ""

    @property
    def pool_content(self) -> Data:
        return self._result("__minio_topology_content")

    @property
    def drives_to_replace(self) -> Data:
        return self._result("__minio_topology_seen", "facts")

    @property
    def foreign_servers(self) -> list[Data]:
        return list(self._result("__minio_adopt_found", "servers"))
