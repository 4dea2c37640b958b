# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a value against its argument spec, and show it in a message without revealing secrets."""

from __future__ import annotations

import difflib
import re
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from .specs import Data

TRUTHS = frozenset(
    ("yes", "no", "on", "off", "true", "false", "y", "n", "t", "f", "1", "0", "1.0", "0.0")
)
# String variables that must not be null, because roles pass them to the `length` filter.
LENGTHS = frozenset(
    (
        "minio_adopt_endpoint minio_adopt_into minio_awx_image minio_awx_project_url "
        "minio_awx_ssh_key_file minio_backup_restore_archive minio_credentials_file "
        "minio_prometheus_export_dir "
        "minio_grafana_prometheus_authority minio_grafana_service minio_heal_report "
        "minio_lb_address minio_move_tasks "
        "minio_report_keep_dir minio_server_maintenance_tasks"
    ).split()
)
AS_YAML = (
    "an INI file or -e NAME=VALUE keeps such a value as a string, so write it as YAML in "
    "group_vars beside the inventory"
)
WHERE = (
    "Put it into group_vars beside the inventory: those beside your own playbook do not reach an "
    "imported playbook"
)
FIXES = {
    "int": "use an integer",
    "float": "use a number",
    "bool": "use true or false",
    "str": "use a string",
    "path": "use a path",
    "list": "use a list (begin each entry with a dash)",
    "dict": "use a dictionary (key: value pairs)",
}


def is_unparsed(value: Any) -> bool:
    """Whether a list or dictionary has stayed a string, as JSON does in an INI file."""
    return isinstance(value, str) and value.lstrip().startswith(("[", "{"))


def is_type(kind: str, value: Any) -> bool:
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


def check_value(place: str, value: Any, option: Data, problems: list[str]) -> bool:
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
                f"default{example(option)}"
            )
    elif not is_type(kind, value) or (place.endswith("_port") and re.search(r"\s", str(value))):
        fix = AS_YAML if is_unparsed(value) and kind in ("list", "dict") else FIXES[kind]
        problems.append(f"{place} is {shown(value, option)}; {fix}{example(option)}")
    elif option.get("choices"):
        wrong = [
            one for one in (value if kind == "list" else [value]) if one not in option["choices"]
        ]
        problems += [
            f"{place} is {shown(one, option)}; use one of "
            f"{', '.join(str(choice) for choice in option['choices'])}"
            for one in wrong
        ]
    elif kind == "list":
        inner = {
            **{key: option[key] for key in ("options", "no_log") if key in option},
            "type": option.get("elements", "raw"),
        }
        for number, one in enumerate(value, 1):
            check_value(f"{place}[{number}]", one, inner, problems)
    elif kind == "dict" and option.get("options"):
        for key in value:
            if key not in option["options"]:
                near = difflib.get_close_matches(key, option["options"], n=1)
                hint = f"did you mean {near[0]}?" if near else f"use {', '.join(option['options'])}"
                problems.append(f"{place} has the unknown key {key}; {hint}")
        for key, inside in option["options"].items():
            if value.get(key) is not None:
                check_value(f"{place}.{key}", value[key], inside, problems)
            elif inside.get("required"):
                says = inside["description"]
                problems.append(
                    f"{place} lacks the required key {key}; "
                    f"{says[0].lower() + says[1:] if isinstance(says, str) else 'add it'}"
                )
    return len(problems) > before


def example(option: Data) -> str:
    default = option.get("default")
    return (
        f" (default: {str(default).lower() if isinstance(default, bool) else default})"
        if isinstance(default, (bool, int, float))
        else ""
    )


def shown(value: Any, option: Data) -> str:
    if option.get("no_log"):
        return "invalid (the value is secret)"
    if isinstance(value, (list, dict)):
        return "a list" if isinstance(value, list) else "a dictionary"
    if option.get("type") == "dict":
        # Keep the value out of the error message: it was meant as a dict, such as a Prometheus
        # configuration entry, and could contain a secret.
        return "a string"
    text = value
    if isinstance(value, str):
        text = re.sub(r"(MINIO_\w+=).*", r"\1...", re.sub(r"//[^/@]*@", "//...@", value))
    return repr(text if len(str(text)) <= 60 else f"{str(text)[:60]}...")
