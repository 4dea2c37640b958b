# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for variables that an argument spec cannot express.

RULES is for numbers, TEXTS for other values, ORDERED for pairs of numbers, HOSTS for host names,
NETWORKS for lists of CIDRs, and PORTS for port conflicts.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import Any, Callable, NamedTuple

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import backup_site

from .._monitoring import prometheus
from .._topology.members import has_exporters
from . import domain
from .specs import Data, known
from .values import example, is_type, shown


class Rule(NamedTuple):
    """A validation rule: a regex for variable names, a test of the value, and the fix to print.

    Only the first matching rule applies to a variable.
    """

    names: str
    holds: Callable[[Any], bool]
    fix: str


def between(names: str, low: float, high: float | None = None) -> Rule:
    words = f"a number from {low} to {high}" if high is not None else f"{low} or more"
    return Rule(
        names,
        lambda value: float(value) >= low and (high is None or float(value) <= high),
        f"use {words}",
    )


def like(names: str, pattern: str, fix: str) -> Rule:
    """Build a validation rule: the variable's value, or each item of it, must match `pattern`.

    If "" turns a feature off, the pattern must also match the empty string.
    """
    compiled = re.compile(pattern)
    return Rule(
        names,
        lambda value: all(
            compiled.fullmatch(str(one)) for one in (value if isinstance(value, list) else [value])
        ),
        fix,
    )


def _is_address(value: Any) -> bool:
    try:
        address = ipaddress.ip_address(str(value))
    except ValueError:
        return False
    special = address.is_loopback or address.is_unspecified or address.is_multicast
    return not special and "%" not in str(value)


def _is_network(value: Any) -> bool:
    try:
        ipaddress.ip_network(str(value), strict=False)
    except ValueError:
        return False
    # Reject an IPv6 zone such as %eth0, because ipaddress accepts any text after the %.
    return "%" not in str(value)


# Control characters and Unicode line separators, as the content of a regex character class. The
# rules below reject them in values that are written to configuration files.
_CONTROL = r"\x00-\x1f\x7f-\x9f\u2028\u2029"

RULES = (
    between(r"minio_\w+_port", 1, 65535),
    between(r"minio_lb_router_id", 1, 255),
    between(r"minio_prometheus_limits\.\w+_percent", 1, 100),
    between(r"minio_prometheus_(interval|group_wait|group_interval)", 1),
    between(r"minio_prometheus_limits\.(slow_seconds|days_until_full|\w+_hours|\w+_days)", 1),
    between(r"minio_prometheus_repeat_interval", 60),
    between(r"minio_prometheus_pace", 0.01, 100),
    between(r"minio_report_hours", 0.1),
    between(r"minio_(diagnose_hours|tls_ca_generation|backup_keep)", 1),
    # A certificate cannot end after the year 9999.
    between(r"minio_tls_validity_days", 1, 999999),
    between(r"minio_tls_renew_years", 0, 999),
    between(r"minio_server_set_aside_days", 1, 3650),
    Rule(
        r"minio_[\w.]+(?<!_parity)",
        lambda value: isinstance(value, bool) or not isinstance(value, (int, float)) or value >= 0,
        "use 0 or more",
    ),
)
TEXTS = (
    like(
        r"minio_lb_acme_names",
        r"([a-z0-9][a-z0-9-]*\.)+[a-z][a-z0-9-]*",
        "list full DNS names in lower case, such as s3.example.com, without wildcards",
    ),
    like(
        r"minio_server_directives",
        r"(?![\s\S]*\\\s*\Z)(?!(?:[\s\S]*\n)?\s*"
        r"((EnvironmentFile|User|Group|ExecStart)\s*=|Environment\s*=.*MINIO_))[\s\S]*",
        "leave out MINIO_ variables, EnvironmentFile, User, Group, ExecStart and a final "
        "backslash; use minio_server_settings, minio_server_user and minio_server_group",
    ),
    like(r"minio_lb_acme_email", r"|[^\s@]+@[\w.-]+", "write one mail address"),
    Rule(
        r"minio_secret_generations",
        lambda value: all(is_type("int", one) and int(one) > 0 for one in value.values()),
        "map each secret's name to a positive integer, for example `root: 2`",
    ),
    like(
        r"minio_server_(encryption_key|previous_encryption_keys)",
        r"[^\s:/]+:[A-Za-z0-9+/]{43}=\s*",
        "write NAME:KEY, where KEY is 32 bytes in base64",
    ),
    like(
        r"minio_prometheus_runbook_url",
        rf"|https?://(?!/)(\{{\{{[$.][\w.]+\}}\}}|(?!\{{\{{)[^\s{_CONTROL}])+",
        "begin the URL with http:// or https:// and a host name. Note that Prometheus treats "
        "double braces as a template",
    ),
    like(
        r"minio_\w+_(url|endpoint)",
        rf"|https?://(?!/)[^\s{_CONTROL}]+",
        "begin the URL with http:// or https:// and a host name, for example "
        "https://192.0.2.21:9000",
    ),
    Rule(
        r"minio_lb_trusted_proxies",
        lambda value: not any(str(network).endswith("/0") for network in value),
        "list only your reverse proxies: with a /0 network, any client could spoof its IP address",
    ),
    like(
        r"minio_http_proxy",
        r"|http://[^\s/@]+/?",
        "write http://NAME:PORT. Put a proxy password in the host's apt or dnf configuration "
        "instead, because all local users could read a password in this URL",
    ),
    like(
        r"minio_prometheus_retention_time",
        r"(\d+(ms|[smhdwy]))+",
        "write a number with its unit, for example 30d",
    ),
    like(
        r"minio_prometheus_retention_size",
        r"|\d+(B|[KMGTPE]B)",
        'write a number with its unit, for example 8GB, or "" for no limit',
    ),
    like(
        r"minio_prometheus_web_user|minio_grafana_admin_user",
        r"[^\s:]+",
        "use a name without spaces or colons",
    ),
    Rule(
        r"minio_lb_address",
        lambda value: not value or _is_address(value),
        "use a free IP address in the load balancers' network, without a port",
    ),
    Rule(
        domain.VARIABLE,
        domain.is_valid,
        "write one DNS name in lower case, without scheme, port, wildcard or final dot, for "
        "example s3.example.com",
    ),
    like(
        r"minio_server_(user|group)",
        r"(?!root$)[a-z_][a-z0-9_-]{0,31}",
        "use a dedicated name for MinIO, such as minio-user",
    ),
    like(
        r"minio_tls_extra_authorities|minio_grafana_prometheus_authority",
        r"|(?![\s\S]*-----END CERTIFICATE-----[ \t]*\S)"
        r"\s*-----BEGIN CERTIFICATE-----[\s\S]+-----END CERTIFICATE-----\s*",
        "use the PEM content of the certificates, starting with -----BEGIN CERTIFICATE-----, and "
        "with a line break between two certificates",
    ),
    like(
        r"minio_prometheus_buckets",
        r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]",
        "use valid bucket names: 3 to 63 lower-case letters, digits, dots and hyphens",
    ),
    like(
        r"minio_prometheus_extra_rule_files|minio_grafana_(provisioning|dashboards)_dir",
        r"/\S+",
        "use an absolute path",
    ),
    like(
        r"minio_tls_dir",
        rf"""/[^\s{_CONTROL}"'`\\$%;&|<>(){{]+""",
        "use an absolute path without spaces, quotes, backslashes or any of $%;&|<>(){",
    ),
    like(
        r"minio_backup_dir",
        rf"/[^{_CONTROL}]+",
        "use an absolute path without line breaks",
    ),
    like(
        r"minio_lb_access_log",
        rf"|/[^{_CONTROL}$]+",
        'use an absolute path without $ or line breaks, or "" for no log',
    ),
    like(
        r"minio_lb_certificate(_key)?",
        rf"([^{_CONTROL}$]|\$ssl_server_name\b)*",
        "use a path without $ or line breaks",
    ),
    like(
        r"minio_lb_health_path",
        r"/((?![?#%])[!-~])*",
        "use the path of a URL without spaces, ?, # or %, for example /health",
    ),
    like(
        r"minio_lb_listen_addresses",
        r"[0-9.]+|\[[0-9A-Fa-f:.]+\]",
        'list IP addresses without ports, IPv6 in brackets, for example 192.0.2.21 or "[::]"',
    ),
    like(
        r"minio_(server|prometheus)_listen_address",
        r"[\w.-]*|\[[0-9A-Fa-f:.]+(%[\w.-]+)?\]",
        'use one address without a port, IPv6 in brackets, or "" for all addresses',
    ),
    like(
        r"minio_grafana_listen_address",
        r"[\w.:%\[\]-]*",
        "use one address without a port, for example 0.0.0.0",
    ),
    like(
        r"minio_lb_interface",
        r"[\w.:@+=,-]*",
        "use the name of one network interface, for example eth0",
    ),
    like(
        r"minio_tls_shared_name",
        r"[\w.:*-]*",
        "use one DNS name, for example s3.example.com",
    ),
    like(
        r"minio_backup_schedule",
        r"([\w \t:*,./~+@-]+\n?)?",
        'use one systemd calendar event on one line, for example "*-*-* 02:30:00"',
    ),
    like(
        r"minio_report_path|minio_diagnose_path",
        r".*[^/]",
        "use the path of a file, not of a directory",
    ),
)
# Pairs of variables where one must be lower than the other: (lower, higher, equal is allowed).
ORDERED = (
    (
        "minio_prometheus_limits.capacity_warning_percent",
        "minio_prometheus_limits.capacity_critical_percent",
        False,
    ),
    (
        "minio_prometheus_limits.certificate_critical_days",
        "minio_prometheus_limits.certificate_warning_days",
        False,
    ),
    ("minio_prometheus_group_wait", "minio_prometheus_group_interval", True),
    ("minio_prometheus_group_interval", "minio_prometheus_repeat_interval", True),
    ("minio_tls_renew_before_days", "minio_tls_validity_days", False),
)
TOGETHER = (("minio_tls_cert_file", "minio_tls_key_file"),)
HOSTS = ("minio_lb_drained", "minio_backup_host")
# Variables whose values are validated as lists of CIDRs. minio_lb_exceptions is a dict of such
# lists.
NETWORKS = (
    "minio_admin_networks",
    "minio_server_networks",
    "minio_lb_trusted_proxies",
    "minio_lb_exceptions",
)
# Port variable -> the inventory groups whose hosts listen on that port. Used to find two services
# with the same port on one host.
PORTS = {
    "minio_server_api_port": ("minio_server",),
    "minio_server_console_port": ("minio_server",),
    "minio_lb_port": ("minio_lb",),
    "minio_lb_console_port": ("minio_lb",),
    "minio_prometheus_node_port": ("minio_server", "minio_lb", "minio_monitoring"),
    "minio_prometheus_port": ("minio_monitoring",),
    "minio_prometheus_alertmanager_port": ("minio_monitoring",),
    "minio_grafana_port": ("minio_monitoring",),
}


def _number(value: Any) -> Any:
    return (
        float(value)
        if isinstance(value, str) and re.fullmatch(r"[+-]?\d+(\.\d*)?", value.strip())
        else value
    )


def check_rules(valid: Sequence[str], values: Data, problems: list[str]) -> None:
    for name in valid:
        option, value = known()[name], values[name]
        rules = RULES if option.get("type") in ("int", "float") else TEXTS
        rule = next((rule for rule in rules if re.fullmatch(rule.names, name)), None)
        if (
            rule
            and value is not None
            and not rule.holds(_number(value) if rules is RULES else value)
        ):
            problems.append(f"{name} is {shown(value, option)}; {rule.fix}{example(option)}")
    for low, high, same in ORDERED:
        if {low, high} & set(valid) and (
            _number(values[low]) > _number(values[high])
            or (not same and _number(values[low]) == _number(values[high]))
        ):
            problems.append(
                f"{low} is {values[low]} and {high} is {values[high]}; the first must be "
                f"{'at most' if same else 'less than'} the second"
            )
    for one, other in TOGETHER:
        if {one, other} & set(valid) and bool(values.get(one)) != bool(values.get(other)):
            there, missing = (one, other) if values.get(one) else (other, one)
            problems.append(
                f"{there} is {values[there]!r} and {missing} is empty; set both or neither"
            )


def check_hosts(valid: Sequence[str], values: Data, hosts: set[str], problems: list[str]) -> None:
    if "minio_lb_acme_names" in valid and (names := values["minio_lb_acme_names"]):
        own = {
            *hosts,
            *(str(values.get(key)) for key in ("minio_tls_shared_name", "minio_address")),
        }
        problems += [
            f"minio_lb_acme_names has {name}, which the hosts use among themselves with their own "
            "certificates; give your clients another name"
            for name in names
            if name in own
        ]
        ports = {str(values.get(port)) for port in PORTS}
        if values.get("minio_tls_source") == "none" or "80" in ports:
            problems.append(
                f"minio_lb_acme_names is {names}, which needs TLS and a free port 80; set "
                "minio_tls_source to private_ca, and no port variable to 80"
            )
    for name in valid:
        if name in HOSTS:
            named = values[name] if isinstance(values[name], list) else [values[name]]
            problems += [
                f"the variable {name} names {host}, which is not in the inventory; add the host "
                f"to the inventory or remove it from {name}"
                for host in named
                if str(host) not in hosts
            ]


def check_backup_host(values: Data, decommissioned: Sequence[str], problems: list[str]) -> None:
    if (host := values.get("minio_backup_host")) in decommissioned:
        problems.append(
            f"minio_backup_host is {host}, which is in the group minio_decommissioned, so the "
            "backups would end; name a node that stays, or remove the variable"
        )


def check_backup_site(valid: Sequence[str], values: Data, problems: list[str]) -> None:
    if "minio_backup_site" in valid and (wrong := backup_site.problem(values["minio_backup_site"])):
        problems.append(wrong)


def check_networks(valid: Sequence[str], values: Data, problems: list[str]) -> None:
    for name in set(valid) & set(NETWORKS):
        lists = values[name] if isinstance(values[name], dict) else {"": values[name]}
        for key, networks in lists.items():
            for network in networks or ():
                if not _is_network(network):
                    place = f"{name}.{key}" if key else name
                    problems.append(
                        f"{place} has {network!r}; use a CIDR such as 192.0.2.0/24, or an IP "
                        "address"
                    )


def check_monitoring(valid: set[str], values: Data, problems: list[str]) -> None:
    if not {"minio_prometheus_receivers", "minio_prometheus_routes"} & (set(values) - valid):
        problems += prometheus.receiver_problems(
            values.get("minio_prometheus_receivers") or [],
            values.get("minio_prometheus_routes") or [],
            values.get("minio_prometheus_heartbeat"),
        )
    for variable, key in (
        ("minio_prometheus_remote_write", "url"),
        ("minio_prometheus_extra_scrape_configs", "job_name"),
    ):
        for number, entry in enumerate(values.get(variable) or [] if variable in valid else [], 1):
            if not entry.get(key):
                problems.append(
                    f"{variable}[{number}] lacks {key}; write each entry as in prometheus.yml"
                )
    for job in (
        values.get("minio_prometheus_extra_scrape_configs") or []
        if "minio_prometheus_extra_scrape_configs" in valid
        else []
    ):
        if job.get("job_name") in prometheus.JOBS:
            problems.append(
                f"minio_prometheus_extra_scrape_configs: the job {job['job_name']} is built in; "
                "choose another job_name"
            )
    for section, content in (
        (values.get("minio_grafana_settings") or {}).items()
        if "minio_grafana_settings" in valid
        else ()
    ):
        if not isinstance(content, dict):
            problems.append(
                f"minio_grafana_settings.{section} is not a grafana.ini section; write {section}: "
                "with key: value pairs below it"
            )


def check_ports(
    host: str, values: Data, groups: Mapping[str, Sequence[str]], problems: list[str]
) -> None:
    used: dict[int, str] = {}
    for name, where in PORTS.items():
        value: Any = values.get(name)
        here = any(host in (groups.get(group) or []) for group in where)
        if name == "minio_grafana_port" and not boolean(
            values.get("minio_grafana_install"), strict=False
        ):
            continue
        if name.startswith("minio_prometheus_") and not has_exporters(groups):
            continue
        if not here or not is_type("int", value) or int(value) == 0:
            continue
        other = used.setdefault(int(value), name)
        # Report only conflicts of monitoring ports. variables.py reports conflicts among the MinIO
        # and load balancer ports.
        if other != name and re.match(r"minio_(prometheus|grafana)", name):
            problems.append(
                f"the port variables {name} and {other} are both {value} on {host}; give one of "
                "them another port"
            )
