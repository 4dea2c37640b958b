# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All filters of the collection.

To find one filter, Ansible loads every file of this directory, in a new process for each task and
host. So there is one small file, which imports a filter's code when the filter is used.
"""

from __future__ import annotations

from importlib import import_module
from typing import Any, Callable

PLUGINS = "ansible_collections.oracle1.minio.plugins."

# Filter name -> the Python function that implements it. The function's docstring explains the
# filter; <name>.yml has the text for ansible-doc.
FILTERS = {
    "adoption": "plugin_utils._adoption.inventory.adoption",
    "advisories": "plugin_utils._server.releases.advisories",
    "alertmanager": "plugin_utils._monitoring.prometheus.alertmanager",
    "awx_credential_type": "plugin_utils._controller.awx.credential_type",
    "awx_inputs": "plugin_utils._controller.awx.inputs",
    "awx_job_problems": "plugin_utils._controller.awx.job_problems",
    "awx_missing": "plugin_utils._controller.awx.missing",
    "awx_problems": "plugin_utils._controller.awx.problems",
    "awx_survey": "plugin_utils._controller.awx.survey",
    "awx_sync_errors": "plugin_utils._controller.awx.sync_errors",
    "bcrypt": "plugin_utils._monitoring.prometheus.bcrypt_hash",
    "blocking_changes": "plugin_utils._server.restart_plan.blocking",
    "by_family": "plugin_utils._network.addresses.by_family",
    "change_table": "module_utils._node.change_log.table",
    "client_addresses": "plugin_utils._network.addresses.client_addresses",
    "client_files": "plugin_utils._manifest.credentials.folders",
    "credentials": "plugin_utils._manifest.credentials.selected",
    "drive_content": "plugin_utils._topology.replacement.check_content",
    "drive_replacement": "plugin_utils._topology.replacement.plan_replacement",
    "entry_address": "plugin_utils._network.addresses.entry_address",
    "files_in": "plugin_utils._host.files.files_in",
    "fixed_faults": "plugin_utils._topology.maintenance.fixed_faults",
    "grafana_api_url": "plugin_utils._monitoring.grafana.api_url",
    "grafana_dashboards": "plugin_utils._monitoring.grafana.dashboards",
    "grafana_prometheus_url": "plugin_utils._monitoring.grafana.prometheus_url",
    "grafana_state": "plugin_utils._monitoring.grafana.state",
    "heal_report": "plugin_utils._topology.maintenance.heal_report",
    "healer_files": "plugin_utils._server.node.healer_files",
    "host_addresses": "plugin_utils._network.addresses.gathered_addresses",
    "host_certificates": "plugin_utils._tls.private_ca.host_certificates",
    "host_due_tasks": "plugin_utils._host.plan.due_tasks",
    "host_facts_query": "plugin_utils._host.plan.facts_query",
    "host_firewall": "plugin_utils._host.plan.firewall",
    "host_is_member": "plugin_utils._host.plan.is_member",
    "host_services": "plugin_utils._host.plan.services",
    "integrity_faults": "plugin_utils._server.releases.integrity_faults",
    "lacking_fixes": "plugin_utils._server.releases.lacking_fixes",
    "lb_layout": "plugin_utils._network.lb_layout.layout",
    "lb_node_status": "plugin_utils._network.lb_layout.node_status",
    "lb_up_to": "plugin_utils._network.lb_layout.up_to",
    "lb_vrrp": "plugin_utils._network.lb_layout.vrrp",
    "literal": "plugin_utils._adoption.inventory.literal",
    "lockouts": "module_utils._common.denies.lockouts",
    "manifest": "plugin_utils._manifest.parts.merged",
    "manifest_accounts": "plugin_utils._manifest.parts.accounts",
    "manifest_problems": "plugin_utils._manifest.parts.problems",
    "members": "plugin_utils._topology.members.survey",
    "members_record": "plugin_utils._topology.members.record",
    "members_waiting": "plugin_utils._topology.members.waiting",
    "mount_unit": "plugin_utils._topology.drive_plan.mount_unit",
    "ordered_pools": "plugin_utils._topology.members.ordered",
    "own_networks": "plugin_utils._network.addresses.own_networks",
    "peer_address": "plugin_utils._network.addresses.peer_address",
    "pool_change": "plugin_utils._topology.pools.change",
    "pool_left": "plugin_utils._topology.pool_content.left",
    "pool_room": "plugin_utils._topology.capacity.pool_room",
    "preflight": "plugin_utils._preflight.hosts.check",
    "preflight_addresses": "plugin_utils._preflight.addresses.check_facts",
    "preflight_peers": "plugin_utils._preflight.addresses.peers",
    "preflight_report": "plugin_utils._preflight.hosts.report",
    "preflight_variables": "plugin_utils._preflight.variables.check_all",
    "preload": "plugin_utils._controller.preload.preload",
    "prometheus": "plugin_utils._monitoring.prometheus.config",
    "prometheus_collector": "plugin_utils._monitoring.plan.collector",
    "prometheus_plan": "plugin_utils._monitoring.plan.plan",
    "prometheus_removal": "plugin_utils._monitoring.plan.removal",
    "prometheus_targets": "plugin_utils._monitoring.plan.targets",
    "quoted": "plugin_utils._host.quoting.quoted",
    "release_builds": "plugin_utils._server.releases.builds",
    "release_rules": "plugin_utils._server.releases.rules",
    "same_mount": "plugin_utils._topology.maintenance.same_mount",
    "server_binary": "plugin_utils._server.node.majority_binary",
    "server_checks": "plugin_utils._server.node.restart_checks",
    "server_drive_files": "plugin_utils._server.node.drive_files",
    "server_drives": "plugin_utils._topology.drive_plan.plan_drives",
    "server_empty_drives": "plugin_utils._server.node.empty_drives",
    "server_environment": "module_utils._common.envfile.lines",
    "server_old_releases": "plugin_utils._server.node.old_releases",
    "server_plan": "plugin_utils._server.restart_plan.plan",
    "server_routing_is_current": "plugin_utils._server.node.routing_is_current",
    "set_margins": "plugin_utils._topology.replacement.margins",
    "silences": "plugin_utils._monitoring.silences.due",
    "site_region": "plugin_utils._manifest.client_files.site_region",
    "split_names": "plugin_utils._topology.maintenance.split_names",
    "table": "plugin_utils._common.tables.table",
    "tls_names": "plugin_utils._tls.issuing.subject_alt_names",
    "tls_status": "plugin_utils._tls.issuing.certificate_status",
    "topology": "plugin_utils._topology.topology.plan",
    "unpatched_nodes": "plugin_utils._topology.maintenance.unpatched_nodes",
    "upgrade": "plugin_utils._server.releases.upgrade",
    "upgrades": "plugin_utils._server.releases.upgrades",
    "url": "plugin_utils._network.addresses.url",
    "vpn_hosts": "plugin_utils._network.addresses.vpn_hosts",
    "wireguard": "plugin_utils._network.vpn.config",
}


def imported_when_called(place: str) -> Callable[..., Any]:
    def call(*arguments: Any, **options: Any) -> Any:
        module, _dot, function = place.rpartition(".")
        return getattr(import_module(PLUGINS + module), function)(*arguments, **options)

    return call


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {name: imported_when_called(place) for name, place in FILTERS.items()}
