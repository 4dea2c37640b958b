# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that variables which several roles read have the same value on all hosts.

This applies to every variable of the role minio_cluster, with the exceptions listed here.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from . import specs
from .values import TRUTHS

# Variables that are allowed to differ between hosts, because each host uses only its own value.
OWN = frozenset(
    (
        "minio_address minio_server_drives minio_firewall minio_admin_networks "
        "minio_server_networks minio_packages minio_tls_dir minio_tls_ca_file minio_api_endpoint "
        "minio_api_proxy_command minio_http_proxy minio_no_proxy minio_firewall_zones"
    ).split()
)
_NODES, _BALANCERS, _MONITORS = "minio_server", "minio_lb", "minio_monitoring"
# Variable -> the inventory groups that read it. Its value must be the same on all hosts of those
# groups, and may differ elsewhere.
READERS: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(
        (
            "minio_server_hosts",
            "minio_server_pools",
            "minio_server_parity",
            "minio_server_settings",
            "minio_server_optional_apis",
            "minio_server_encryption",
            "minio_server_encryption_key",
            "minio_server_previous_encryption_keys",
            "minio_server_manage_hosts_file",
            "minio_watchdog_vote_port",
            "minio_release",
            "minio_release_client",
            "minio_release_extra",
        ),
        (_NODES,),
    ),
    **dict.fromkeys(
        (
            "minio_secret_generations",
            "minio_server_root_user",
            "minio_server_root_password",
            "minio_api_access_key",
            "minio_api_secret_key",
        ),
        (_NODES, _MONITORS),
    ),
    "minio_domain": (_NODES, _BALANCERS),
    **dict.fromkeys(("minio_lb_console_port", "minio_lb_health_path"), (_BALANCERS,)),
    **dict.fromkeys(("minio_prometheus_alertmanager_port", "minio_grafana_port"), (_MONITORS,)),
}
# Variables for which different values on the hosts cause only a warning. The cluster still works,
# but a report might lack metrics, or a client might know only one load balancer.
WARN_ONLY = frozenset(
    (
        "minio_lb_address minio_prometheus_port minio_prometheus_web_user "
        "minio_prometheus_web_password"
    ).split()
)
SETTINGS = "minio_server_settings"
# The only key of minio_server_settings that must also match on the load balancers, which read it.
DOMAIN = "MINIO_DOMAIN"


def check(
    configured: Mapping[str, Mapping[str, Any]],
    default: Mapping[str, Sequence[str]],
    groups: Mapping[str, Sequence[str]],
) -> tuple[list[str], list[str]]:
    """Report variables that must be equal on all hosts but differ. Return (problems, warnings).

    `configured`: variables by host, without those that could not be evaluated.
    `default`: by host, the variables that the inventory does not set. These are skipped: a default
    differs only if a variable that it refers to differs, and that one is reported.
    """
    problems: list[str] = []
    warnings: list[str] = []
    shared = {*specs.specs()[specs.SHARED], *READERS} - OWN
    for name in dict.fromkeys(name for values in configured.values() for name in values):
        if name not in shared:
            continue
        if name == SETTINGS:
            _check_settings(configured, groups, problems)
            continue
        hosts = _readers(configured, groups, READERS.get(name, ()))
        if all(name in default.get(host, ()) for host in hosts):
            continue
        values = {
            host: _plain(name, configured[host][name]) for host in hosts if name in configured[host]
        }
        secret = bool(specs.known().get(name, {}).get("no_log"))
        text = _difference(name, values, secret)
        if text:
            (warnings if name in WARN_ONLY else problems).append(text)
    return problems, warnings


def _readers(
    configured: Mapping[str, Any], groups: Mapping[str, Sequence[str]], names: Sequence[str]
) -> list[str]:
    members = {host for name in names for host in groups.get(name) or ()}
    return [host for host in configured if not names or host in members]


def _plain(name: str, value: Any) -> Any:
    """Convert a number or boolean that was written as a string, so that "9000" equals 9000."""
    kind, text = specs.known().get(name, {}).get("type"), str(value).strip()
    if kind == "int" and text.isascii() and text.isdigit():
        return int(text)
    if kind == "bool" and text.lower() in TRUTHS:
        return boolean(text)
    return value


def _check_settings(
    configured: Mapping[str, Mapping[str, Any]],
    groups: Mapping[str, Sequence[str]],
    problems: list[str],
) -> None:
    settings = {
        host: values[SETTINGS]
        for host, values in configured.items()
        if isinstance(values.get(SETTINGS), Mapping)
    }
    for name in sorted({str(name) for values in settings.values() for name in values}):
        readers = (_NODES, _BALANCERS) if name == DOMAIN else (_NODES,)
        values = {host: settings[host].get(name) for host in _readers(settings, groups, readers)}
        # Hide the values in the message, because any key of minio_server_settings can hold a
        # secret.
        text = _difference(f"{SETTINGS}: {name}", values, secret=True)
        if text:
            problems.append(text)


def _difference(place: str, values: Mapping[str, Any], secret: bool) -> str:
    by_value: dict[str, list[str]] = {}
    for host, value in values.items():
        by_value.setdefault(json.dumps(value, sort_keys=True, default=str), []).append(host)
    if len(by_value) < 2:
        return ""
    said = (
        " | ".join(join(hosts) for hosts in by_value.values())
        if secret
        else "; ".join(f"{value} on {join(hosts)}" for value, hosts in by_value.items())
    )
    return f"the variable {place} differs between hosts; move it to group_vars/all ({said})"
