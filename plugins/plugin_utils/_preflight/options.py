# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate the inventory's minio_* variables, and validate them against specs.py and rules.py.

No message contains the value of a secret.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import Undefined, UndefinedError

from . import rules
from .specs import LIMITS, MANIFEST, Data, defaults, known
from .values import check_value, is_type

ADDRESS = "ansible_host"
# Prefix of the variables that only awx.yml reads. Preflight skips them, because they refer to
# secrets that are undefined inside an AWX job.
AWX = "minio_awx_"
# Matches the names of variables that this file skips, because variables.py validates them.
ELSEWHERE = re.compile(
    r"minio_(cluster_name|master_secret|previous_master_secrets"
    r"|server_(hosts|drives|pools|parity|settings|root_user|root_password|api_port|console_port)"
    r"|tls_source|lb_port|lb_console_port|release)"
)


def collect(variables: Data, written: Data | None = None) -> dict[str, Any]:
    """Evaluate one host's minio_* variables and ansible_host.

    Returns `values` by name; `unresolved`, each variable that could not be evaluated with the
    undefined name (or ""); and `default`, the shared variables that still have their default.
    `written`: the same variables with their templates unevaluated.
    """
    found: dict[str, Any] = {"values": {}, "unresolved": {}, "default": []}
    for name in variables:
        if name != ADDRESS and (name not in known() or name.startswith((MANIFEST, AWX))):
            continue
        if name in defaults() and defaults()[name] == (written or variables)[name]:
            found["default"].append(name)
        try:
            value = _plain(variables[name])
        except (AnsibleError, UndefinedError) as error:
            undefined = re.search(r"'(?!ansible_)(\w+)' is undefined", str(error))
            found["unresolved"][name] = undefined.group(1) if undefined else ""
        else:
            found["values"][name] = value
    return found


def _plain(value: Any) -> Any:
    """Copy a variable's value into plain data. Raise an error if any nested value is undefined."""
    if isinstance(value, Mapping):
        return {str(key): _plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(item) for item in value]
    if isinstance(value, Undefined):
        raise UndefinedError(value._undefined_message)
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
            and not check_value(name, value, known()[name], problems)
        ]
        everything = {
            **_defaults(),
            **{name: values[name] for name in valid},
            **found.get("ports", {}),
        }
        rules.check_rules(valid, everything, problems)
        rules.check_hosts(
            valid, values, {member for members in groups.values() for member in members}, problems
        )
        rules.check_backup_host(values, groups.get("minio_decommissioned") or [], problems)
        rules.check_backup_site(valid, values, problems)
        rules.check_networks(valid, values, problems)
        rules.check_monitoring(set(valid), values, problems)
        _check_unresolved(found, problems, warnings)
        rules.check_ports(host, everything, groups, problems)
    return list(dict.fromkeys(problems)), list(dict.fromkeys(warnings))


@functools.cache
def _defaults() -> dict[str, Any]:
    """The defaults in the argument specs, except those that have Jinja or the wrong type."""
    return {
        name: option["default"]
        for name, option in known().items()
        if "{{" not in str(option.get("default", "{{"))
        and is_type(option.get("type", "str"), option["default"])
    }


def _check_unresolved(found: Data, problems: list[str], warnings: list[str]) -> None:
    for name, missing in found["unresolved"].items():
        if missing:
            problems.append(
                f"{name} refers to {missing}, which is not defined; define it (in the vault if it "
                "is a secret), or remove the reference"
            )
        elif name == "minio_address":
            problems.append(
                "minio_address depends on host facts, but it is needed for hosts that are down, "
                "too; write each host's IP address or DNS name into the inventory"
            )
        else:
            warnings.append(
                f"the variable {name} depends on host facts, so preflight cannot check it; the "
                "role that uses the variable validates it later"
            )
