# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the roles' argument specs and defaults."""

from __future__ import annotations

import functools
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Callable

from ansible.module_utils.common.yaml import yaml_load
from ansible.plugins.filter.core import to_bool

ROLES = Path(__file__).resolve().parents[3] / "roles"
# The variable with the alert thresholds. Each of its keys is validated like a separate variable.
LIMITS = "minio_prometheus_limits"
# Prefix of the manifest variables. The filter manifest_problems validates them.
MANIFEST = "minio_configure_manifest"
# The role that defines the variables shared by all other roles.
SHARED = "minio_cluster"
ROLE = "minio_preflight"
CONVERTERS: dict[str, Callable[[Any], Any]] = {"int": int, "float": float, "bool": to_bool}

Data = Mapping[str, Any]


@functools.cache
def entry_points(role: str) -> dict[str, Data]:
    text = (ROLES / role / "meta" / "argument_specs.yml").read_text(encoding="utf-8")
    return yaml_load(text).get("argument_specs") or {}


@functools.cache
def specs() -> dict[str, dict[str, Data]]:
    """Load the argument specs of all roles, as {role: {variable: spec}}."""
    found: dict[str, dict[str, Data]] = {}
    for path in sorted(ROLES.glob("*/meta/argument_specs.yml")):
        points = entry_points(path.parents[1].name)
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
