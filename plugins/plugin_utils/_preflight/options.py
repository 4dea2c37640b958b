# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the inventory's minio_* variables against the roles' argument specs and extra rules.

The specs give types and choices. The tables in this file add the rest: RULES for numbers, TEXTS for
other values, ORDERED for pairs of numbers, HOSTS for host names, NETWORKS for lists of CIDRs, and
PORTS for port conflicts.

No message contains the value of a secret.
"""

from __future__ import annotations

import difflib
import functools
import ipaddress
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Callable, NamedTuple

from ansible.errors import AnsibleError
from ansible.module_utils.common.yaml import yaml_load
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.filter.core import to_bool
from jinja2 import Undefined, UndefinedError

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._controller import tables
from .._monitoring import prometheus
from . import domain

ROLES = Path(__file__).resolve().parents[3] / "roles"
ADDRESS = "ansible_host"
# Prefix of the manifest variables. The filter manifest_problems validates them, not this file.
MANIFEST = "minio_configure_manifest"
# Prefix of the variables that only awx.yml reads. Preflight skips them, because they refer to
# secrets that are undefined inside an AWX job.
AWX = "minio_awx_"
# Matches the names of variables that this file skips, because variables.py validates them.
ELSEWHERE = re.compile(
    r"minio_(cluster_name|master_secret|server_(hosts|drives|pools|parity|settings|root_user|root_password|api_port|console_port)"
    r"|tls_source|lb_port|lb_console_port|release)"
)
# The variable with the alert thresholds. Each of its keys is validated like a separate variable.
LIMITS = "minio_prometheus_limits"
# The role that defines the variables shared by all other roles.
SHARED = "minio_cluster"
ROLE = "minio_preflight"
CONVERTERS: dict[str, Callable[[Any], Any]] = {"int": int, "float": float, "bool": to_bool}
TRUTHS = frozenset(
    ("yes", "no", "on", "off", "true", "false", "y", "n", "t", "f", "1", "0", "1.0", "0.0")
)

Data = Mapping[str, Any]


class Rule(NamedTuple):
    """A validation rule: a regex for variable names, a test of the value, and the fix to print.

    Only the first matching rule applies to a variable.
    """

    names: str
    holds: Callable[[Any], bool]
    fix: str


def _is(kind: str, value: Any) -> bool:
    text = str(value).strip()
    if kind == "bool":
        # Reject a true value with surrounding spaces, such as " true ": Ansible's `bool` filter
        # would read it as false.
        return text.lower() in TRUTHS and (text == str(value) or not boolean(text, strict=False))
    if kind in ("int", "float"):
        pattern = r"[+-]?[0-9]+" if kind == "int" else r"[+-]?[0-9]+(\.[0-9]*)?"
        return not isinstance(value, (bool, list, dict)) and bool(re.fullmatch(pattern, text))
    if kind in ("str", "path"):
        return not isinstance(value, (list, dict))
    return {"list": isinstance(value, list), "dict": isinstance(value, dict)}.get(kind, True)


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
    between(r"minio_(diagnose_hours|tls_validity_days|tls_ca_generation|backup_keep)", 1),
    Rule(
        r"minio_[\w.]+(?<!_parity)",
        lambda value: isinstance(value, bool) or not isinstance(value, (int, float)) or value >= 0,
        "use 0 or more",
    ),
)
TEXTS = (
    Rule(
        r"minio_secret_generations",
        lambda value: all(_is("int", one) and int(one) > 0 for one in value.values()),
        "map each secret's name to a positive integer, for example `root: 2`",
    ),
    like(
        r"minio_server_encryption_key",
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
        r"|\s*-----BEGIN CERTIFICATE-----[\s\S]+-----END CERTIFICATE-----\s*",
        "use the PEM content of the certificates, starting with -----BEGIN CERTIFICATE-----",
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
        r"[\w \t:*,./~+@-]+\n?",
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
# String variables that must not be null, because roles pass them to the `length` filter.
LENGTHS = frozenset(
    (
        "minio_adopt_endpoint minio_adopt_into minio_awx_image minio_awx_project_url "
        "minio_awx_ssh_key_file minio_backup_restore_archive minio_credentials_file "
        "minio_grafana_prometheus_authority minio_grafana_service minio_heal_report "
        "minio_lb_address minio_lb_interface minio_move_tasks "
        "minio_report_keep_dir minio_server_maintenance_tasks"
    ).split()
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
# Matches a Jinja expression that was left unevaluated in a value. It does not match the Go
# templates in Alertmanager settings, which also use {{ }}.
EXPRESSION = re.compile(r"\{\{-?\s*(?!end\b|else\b)[a-z_]\w*(?:[.\[(]|\s*[|}~+])")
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
FIXES = {
    "int": "use an integer",
    "float": "use a number",
    "bool": "use true or false",
    "str": "use a string",
    "path": "use a path",
    "list": "use a list (begin each entry with a dash)",
    "dict": "use a dictionary (key: value pairs)",
}


@functools.cache
def specs() -> dict[str, dict[str, Data]]:
    """Load the argument specs of all roles, as {role: {variable: spec}}."""
    found: dict[str, dict[str, Data]] = {}
    for path in sorted(ROLES.glob("*/meta/argument_specs.yml")):
        points = yaml_load(path.read_text(encoding="utf-8")).get("argument_specs") or {}
        found[path.parents[1].name] = {
            name: option
            for point in reversed(points.values())
            for name, option in (point.get("options") or {}).items()
            # Skip private variables (__*): the argument specs declare some, but no inventory sets
            # them.
            if not name.startswith("__")
        }
    return found


def role_settings(values: Data) -> dict[str, Any]:
    """Return the minio_preflight_* variables without that prefix, converted to their types.

    Names, types and defaults come from the argument spec, so a new variable needs no code here.
    """
    found = {}
    for name, option in specs()[ROLE].items():
        convert = CONVERTERS.get(option.get("type", "str"), lambda value: value)
        value = convert(values[name]) if name in values else option.get("default")
        found[name.removeprefix(f"{ROLE}_")] = value
    return found


@functools.cache
def defaults() -> Data:
    """The defaults of the role minio_cluster, with their templates unevaluated."""
    text = (ROLES / SHARED / "defaults" / "main.yml").read_text(encoding="utf-8")
    found: Data = yaml_load(text)
    return found


def former() -> Data:
    """The table of variables that were renamed or removed since earlier collection versions."""
    return tables.table("former.yml")


@functools.cache
def former_names() -> frozenset[str]:
    table = former()
    refused = (name for entry in table["refused"] for name in entry["names"])
    return frozenset((*table["renamed"], *table["kept"], *table["fixed"], *refused))


@functools.cache
def known() -> dict[str, Data]:
    """Map each role variable to its argument spec.

    The keys of minio_prometheus_limits are included, as "minio_prometheus_limits.KEY".
    """
    found = {name: option for options in specs().values() for name, option in options.items()}
    return {
        **found,
        **{f"{LIMITS}.{name}": option for name, option in found[LIMITS]["options"].items()},
    }


def collect(variables: Data, written: Data | None = None) -> dict[str, Any]:
    """Evaluate one host's minio_* variables and ansible_host.

    Returns `values` by name; `unknown` names; `former`, the values of variables from earlier
    releases; `unresolved`, each variable that could not be evaluated with the undefined name (or
    ""); and `default`, the shared variables that still have their default.
    `written`: the same variables with their templates unevaluated.
    """
    found: dict[str, Any] = {
        "values": {},
        "unknown": [],
        "former": {},
        "unresolved": {},
        "default": [],
    }
    for name in variables:
        if name != ADDRESS and (not name.startswith("minio_") or name.startswith(MANIFEST)):
            continue
        there = name in known() or name == ADDRESS
        if not there and name not in former_names():
            found["unknown"].append(name)
            continue
        if name.startswith(AWX):
            continue
        if name in defaults() and defaults()[name] == (written or variables)[name]:
            found["default"].append(name)
        try:
            value = _plain(variables[name])
        except (AnsibleError, UndefinedError) as error:
            undefined = re.search(r"'(?!ansible_)(\w+)' is undefined", str(error))
            found["unresolved"][name] = undefined.group(1) if undefined else ""
        else:
            found["values" if there else "former"][name] = value
    return found


def _plain(value: Any) -> Any:
    """Copy a variable's value into plain data. Raise an error if any nested value is undefined."""
    if isinstance(value, Mapping):
        return {str(key): _plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(item) for item in value]
    if isinstance(value, Undefined):
        raise UndefinedError(value._undefined_message)
    if isinstance(value, str) and EXPRESSION.search(value):
        # The value still contains Jinja, so treat it as undefined. Before version 2.19,
        # ansible-core returns a template with an undefined variable as is, without an error.
        raise AnsibleError("a template")
    return value


def check(
    given: Mapping[str, Data], groups: Mapping[str, Sequence[str]]
) -> tuple[list[str], list[str]]:
    """Validate the minio_* variables of all hosts. Return (problems, warnings).

    `given`: the result of `collect` by host, plus the `ports` that variables.py validates.
    """
    problems: list[str] = []
    warnings: list[str] = []
    for host, found in given.items():
        limits = found["values"].get(LIMITS)
        values = {
            **found["values"],
            # Collection version 0.1.0 had one variable per alert threshold. Validate those as keys
            # of minio_prometheus_limits.
            **{
                f"{LIMITS}.{name.removeprefix('minio_prometheus_')}": value
                for name, value in found["former"].items()
                if former()["renamed"].get(name) == LIMITS and value != ""
            },
            **{
                f"{LIMITS}.{name}": value
                for name, value in (limits if isinstance(limits, dict) else {}).items()
            },
        }
        valid = [
            name
            for name, value in values.items()
            if name in known()
            and not ELSEWHERE.fullmatch(name)
            and not _check_value(name, value, known()[name], problems)
        ]
        everything = {
            **_defaults(),
            **{name: values[name] for name in valid},
            **found.get("ports", {}),
        }
        _check_rules(valid, everything, problems)
        _check_hosts(
            valid, values, {member for members in groups.values() for member in members}, problems
        )
        _check_networks(valid, values, problems)
        _check_monitoring(set(valid), values, problems)
        _check_names(found, problems, warnings)
        _check_former(found["former"], problems, warnings)
        _check_ports(host, everything, groups, problems)
    return list(dict.fromkeys(problems)), list(dict.fromkeys(warnings))


@functools.cache
def _defaults() -> dict[str, Any]:
    """The defaults in the argument specs, except those that have Jinja or the wrong type."""
    return {
        name: option["default"]
        for name, option in known().items()
        if "{{" not in str(option.get("default", "{{"))
        and _is(option.get("type", "str"), option["default"])
    }


def _check_value(place: str, value: Any, option: Data, problems: list[str]) -> bool:
    """Check a variable's value against its argument spec. Return True if it is invalid.

    The error messages are appended to `problems`.
    """
    kind, before = option.get("type", "str"), len(problems)
    if value is None and place in LENGTHS:
        problems.append(
            f'{place} is empty (null); write "" for an empty string, or remove the line'
        )
    elif value is None:
        if kind not in ("str", "path", "raw") and option.get("default") is not None:
            problems.append(
                f"{place} is empty; {FIXES[kind]}, or remove the line for the "
                f"default{_example(option)}"
            )
    elif not _is(kind, value) or (place.endswith("_port") and re.search(r"\s", str(value))):
        problems.append(f"{place} is {_shown(value, option)}; {FIXES[kind]}{_example(option)}")
    elif option.get("choices"):
        wrong = [
            one for one in (value if kind == "list" else [value]) if one not in option["choices"]
        ]
        problems += [
            f"{place} is {_shown(one, option)}; use one of "
            f"{', '.join(str(choice) for choice in option['choices'])}"
            for one in wrong
        ]
    elif kind == "list":
        inner = {
            **{key: option[key] for key in ("options", "no_log") if key in option},
            "type": option.get("elements", "raw"),
        }
        for number, one in enumerate(value, 1):
            _check_value(f"{place}[{number}]", one, inner, problems)
    elif kind == "dict" and option.get("options"):
        for key in value:
            if key not in option["options"]:
                near = difflib.get_close_matches(key, option["options"], n=1)
                hint = f"did you mean {near[0]}?" if near else f"use {', '.join(option['options'])}"
                problems.append(f"{place} has the unknown key {key}; {hint}")
        for key, inside in option["options"].items():
            if value.get(key) is not None:
                _check_value(f"{place}.{key}", value[key], inside, problems)
            elif inside.get("required"):
                says = inside["description"]
                problems.append(
                    f"{place} lacks the required key {key}; "
                    f"{says[0].lower() + says[1:] if isinstance(says, str) else 'add it'}"
                )
    return len(problems) > before


def _example(option: Data) -> str:
    default = option.get("default")
    return (
        f" (default: {str(default).lower() if isinstance(default, bool) else default})"
        if isinstance(default, (bool, int, float))
        else ""
    )


def _shown(value: Any, option: Data) -> str:
    if option.get("no_log"):
        return "invalid (the value is secret)"
    if isinstance(value, (list, dict)):
        return "a list" if isinstance(value, list) else "a dictionary"
    if option.get("type") == "dict":
        # Keep the value out of the error message: it was meant as a dict, such as a Prometheus
        # configuration entry, and could contain a secret.
        return "a string"
    text = re.sub(r"//[^/@]*@", "//...@", str(value)) if isinstance(value, str) else value
    return repr(text if len(str(text)) <= 60 else f"{str(text)[:60]}...")


def _number(value: Any) -> Any:
    return (
        float(value)
        if isinstance(value, str) and re.fullmatch(r"[+-]?\d+(\.\d*)?", value.strip())
        else value
    )


def _check_rules(valid: Sequence[str], values: Data, problems: list[str]) -> None:
    for name in valid:
        option, value = known()[name], values[name]
        rules = RULES if option.get("type") in ("int", "float") else TEXTS
        rule = next((rule for rule in rules if re.fullmatch(rule.names, name)), None)
        if (
            rule
            and value is not None
            and not rule.holds(_number(value) if rules is RULES else value)
        ):
            problems.append(f"{name} is {_shown(value, option)}; {rule.fix}{_example(option)}")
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


def _check_hosts(valid: Sequence[str], values: Data, hosts: set[str], problems: list[str]) -> None:
    for name in valid:
        if name in HOSTS:
            named = values[name] if isinstance(values[name], list) else [values[name]]
            problems += [
                f"the variable {name} names {host}, which is not in the inventory; add the host "
                f"to the inventory or remove it from {name}"
                for host in named
                if str(host) not in hosts
            ]


def _check_networks(valid: Sequence[str], values: Data, problems: list[str]) -> None:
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


def _check_monitoring(valid: set[str], values: Data, problems: list[str]) -> None:
    if not {"minio_prometheus_receivers", "minio_prometheus_routes"} & (set(values) - valid):
        problems += prometheus.receiver_problems(
            values.get("minio_prometheus_receivers") or [],
            values.get("minio_prometheus_routes") or [],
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


def _check_names(found: Data, problems: list[str], warnings: list[str]) -> None:
    for name in found["unknown"]:
        near = difflib.get_close_matches(name, known(), n=1, cutoff=0.8)
        warnings.append(
            f"no role reads {name}, so the variable has no effect; "
            f"{f'did you mean {near[0]}?' if near else 'check its spelling or remove it'}"
        )
    for name, missing in found["unresolved"].items():
        if missing:
            problems.append(
                f"{name} refers to {missing}, which is not defined; define it (in the vault if it "
                "is a secret), or remove the reference"
            )
        else:
            warnings.append(
                f"the variable {name} depends on host facts, so preflight cannot check it; the "
                "role that uses the variable validates it later"
            )


def refused_variables(names: Sequence[str]) -> str:
    """Return an error message if `names` has variables that the collection no longer supports.

    Returns "" otherwise. For the playbooks that do not run preflight.
    """
    given = set(names)
    return " ".join(
        f"{name} has no effect since release 1.0.0 of this collection; remove it: {entry['fix']}."
        for entry in former()["refused"]
        for name in entry["names"]
        if name in given
    )


def _check_former(given: Data, problems: list[str], warnings: list[str]) -> None:
    """Report variables of collection version 0.1.0 that were renamed or removed."""
    table = former()
    ignored = [name for name in given if name in table["fixed"]]
    if ignored:
        warnings.append(
            f"{join(ignored)}: no longer configurable since release 1.0.0 of this collection, and "
            f"ignored; remove {'these lines' if len(ignored) > 1 else 'the line'}"
        )
    for name in given:
        new = table["renamed"].get(name)
        if new:
            key = f", with the key {name.removeprefix('minio_prometheus_')}" * (new == LIMITS)
            warnings.append(
                f"the variable {name} was renamed to {new}{key}; the old name still works, but "
                "please rename it"
            )
    for entry in table["refused"]:
        for name in entry["names"]:
            if name in given:
                secret = re.search("secret_key|password", name)
                said = "set" if secret else _shown(given[name], {})
                problems.append(
                    f"{name} is {said}, which has no effect since release 1.0.0 of this "
                    f"collection; remove it: {entry['fix']}"
                )


def _check_ports(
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
        # Skip the Prometheus ports, node exporter included, if the group minio_monitoring is empty:
        # none of these services is installed then.
        if name.startswith("minio_prometheus_") and not groups.get("minio_monitoring"):
            continue
        if not here or not _is("int", value) or int(value) == 0:
            continue
        other = used.setdefault(int(value), name)
        # Report only conflicts of monitoring ports. variables.py reports conflicts among the MinIO
        # and load balancer ports.
        if other != name and re.match(r"minio_(prometheus|grafana)", name):
            problems.append(
                f"the port variables {name} and {other} are both {value} on {host}; give one of "
                "them another port"
            )
