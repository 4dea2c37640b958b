# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import importlib
import re
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._engine.resource import Resource
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import grants
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import MANIFEST


def _short_form(key: str, kind: str) -> dict[str, Any]:
    """Build the documentation of the manifest option that grants access to buckets by name.

    An example of that option is `buckets: {backups: read-write}`. The modules do not have it.
    """
    becomes = (
        f"It becomes the policy C(buckets-{kind}-NAME), which is removed together with the {kind}. "
        f"With O(manifest.{key}[].policies) it makes one list: if either option is given, the "
        f"{kind} loses every other policy."
        if key in grants.ATTACHING
        else f"It replaces O(manifest.{key}[].policy)."
    )
    levels = ", ".join(f"V({level})" for level in grants.LEVELS)
    return {
        "description": [
            "Permissions in short form. Each key is C(BUCKET) or C(BUCKET/PREFIX), and each value "
            f"one of {levels}. Grants add up, and an empty dictionary revokes all of them.",
            "V(append-only) needs the bucket in the manifest, with versioning or object lock.",
            becomes,
        ],
        "type": "dict",
        "version_added": "1.2.0",
    }


def _described(key: str, resource: Resource) -> dict[str, Any]:
    """Build the documentation of one manifest section, such as `buckets`, from its module's."""
    module = importlib.import_module(
        f"ansible_collections.oracle1.minio.plugins.modules.{resource.kind}"
    )
    options = yaml.safe_load(module.DOCUMENTATION)["options"]
    shown = {name: options[resource.renamed.get(name, name)] for name in resource.spec()}
    back = {new: old for old, new in resource.renamed.items()}

    def moved(match: re.Match[str]) -> str:
        return f"O(manifest.{key}[].{back.get(match[1], match[1])}{match[2]}"

    def walk(value: Any) -> Any:
        if isinstance(value, str):
            return re.sub(
                r"\bO\((\w+)((?:\[\])?[.=)])",
                lambda match: moved(match) if match[1] in options else match[0],
                value,
            )
        if isinstance(value, list):
            return [walk(item) for item in value]
        return (
            {name: walk(item) for name, item in value.items()} if isinstance(value, dict) else value
        )

    shown = walk(shown)
    if resource.kind in ("user", "service_account"):
        written = shown[resource.secret]["description"]
        kept = "Derived from the master secret if omitted and O(derive_secrets) is true."
        shown[resource.secret]["description"] = [
            *([written] if isinstance(written, str) else written),
            kept,
        ]
    kind = resource.kind
    said = f"List of {kind} objects, each with the options of M(oracle1.minio.{kind})."
    if key in grants.KEYS:
        shown[grants.OPTION] = _short_form(key, kind)
        said += f" They also take C({grants.OPTION}), such as C({{backups: read-write}})."
    if back:
        said += f" Here {', '.join(f'C({old}) is called C({new})' for old, new in back.items())}."
    return {
        "description": said,
        "type": "list",
        "elements": "dict",
        "default": [],
        "suboptions": shown,
    }


class ModuleDocFragment:
    """Documentation of the option `manifest`, which lists the desired buckets, users and so on.

    Generated from the modules' documentation, so that each option is described only once.
    """

    # The type annotation makes ansible-test skip this assignment. Without it, ansible-test requires
    # DOCUMENTATION to be a string literal.
    DOCUMENTATION: str = yaml.safe_dump(
        {
            "options": {
                "manifest": {
                    "description": [
                        "The desired state. Objects that are not listed are left unchanged.",
                        "Required unless O(manifest_file) is set.",
                    ],
                    "type": "dict",
                    "suboptions": {
                        key: _described(key, resource) for key, resource in MANIFEST.items()
                    },
                }
            }
        },
        sort_keys=False,
        allow_unicode=True,
        width=1000,
    )
