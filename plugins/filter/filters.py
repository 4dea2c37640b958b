# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All filters of the collection.

To find one filter, Ansible loads every file of this directory, in a new process for each task and
host. So there is one small file, which imports a filter's code when the filter is used.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

lazy from ansible_collections.oracle1.minio.plugins.module_utils._common import denies
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._adoption import inventory
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._controller import awx, preload
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._host import files, quoting
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._host import plan as host_plan
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest import (
    client_files,
    credentials,
    parts,
)
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import (
    grafana,
    plan,
    prometheus,
    silences,
)
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._network import (
    addresses,
    lb_layout,
    vpn,
)
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._server import (
    node,
    releases,
    restart_plan,
)
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import issuing
lazy from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import (
    capacity,
    drive_plan,
    maintenance,
    pool_content,
    pools,
    replacement,
)

type Filter = Callable[..., Any]

# The function's docstring explains a filter, and NAME.yml has the text for ansible-doc.
FILTERS: dict[str, Callable[[], Filter]] = {
    "adoption": lambda: inventory.adoption,
    "advisories": lambda: releases.advisories,
    "awx_credential_type": lambda: awx.credential_type,
    "awx_inputs": lambda: awx.inputs,
    "awx_job_problems": lambda: awx.job_problems,
    "awx_missing": lambda: awx.missing,
    "awx_problems": lambda: awx.problems,
    "awx_survey": lambda: awx.survey,
    "awx_sync_errors": lambda: awx.sync_errors,
    "bcrypt": lambda: prometheus.bcrypt_hash,
    "blocking_changes": lambda: restart_plan.blocking,
    "by_family": lambda: addresses.by_family,
    "client_files": lambda: credentials.folders,
    "credentials": lambda: credentials.selected,
    "drive_content": lambda: replacement.check_content,
    "drive_replacement": lambda: replacement.plan_replacement,
    "files_in": lambda: files.files_in,
    "grafana_api_url": lambda: grafana.api_url,
    "grafana_dashboards": lambda: grafana.dashboards,
    "grafana_state": lambda: grafana.state,
    "host_is_member": lambda: host_plan.is_member,
    "lb_layout": lambda: lb_layout.layout,
    "lb_up_to": lambda: lb_layout.up_to,
    "literal": lambda: inventory.literal,
    "lockouts": lambda: denies.lockouts,
    "manifest": lambda: parts.merged,
    "manifest_accounts": lambda: parts.accounts,
    "manifest_problems": lambda: parts.problems,
    "mount_unit": lambda: drive_plan.mount_unit,
    "own_networks": lambda: addresses.own_networks,
    "peer_address": lambda: addresses.peer_address,
    "pool_change": lambda: pools.change,
    "pool_left": lambda: pool_content.left,
    "pool_room": lambda: capacity.pool_room,
    "preload": lambda: preload.preload,
    "prometheus_removal": lambda: plan.removal,
    "quoted": lambda: quoting.quoted,
    "same_mount": lambda: maintenance.same_mount,
    "server_old_releases": lambda: node.old_releases,
    "set_margins": lambda: replacement.margins,
    "silences": lambda: silences.due,
    "site_region": lambda: client_files.site_region,
    "split_names": lambda: maintenance.split_names,
    "tls_status": lambda: issuing.certificate_status,
    "upgrade": lambda: releases.upgrade,
    "upgrades": lambda: releases.upgrades,
    "url": lambda: addresses.url,
    "wireguard": lambda: vpn.config,
}


def imported_when_called(function: Callable[[], Filter]) -> Filter:
    def call(*arguments: Any, **options: Any) -> Any:
        return function()(*arguments, **options)

    return call


class FilterModule:
    def filters(self) -> dict[str, Filter]:
        return {name: imported_when_called(function) for name, function in FILTERS.items()}
