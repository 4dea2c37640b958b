# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the JSON Schema of the manifest from the modules' argument specs and documentation."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import grants, manifest

FILE = Path("meta/manifest.schema.json")
Data = Mapping[str, Any]
TEMPLATE = {"$ref": "#/definitions/template"}
# What the modules take for each of Ansible's types. Other types take any value.
TYPES: dict[str, Data] = {
    "str": {"type": ["string", "integer"]},
    "int": {"type": ["integer", "string"], "pattern": r"^[-+]?(0|[1-9][0-9]*)$|\{[{%]"},
    "bool": {"anyOf": [{"enum": [True, False, "yes", "no", "true", "false"]}, TEMPLATE]},
    "dict": {"type": ["object", "string"]},
    "list": {"type": ["array", "string"]},
}
# These options also take S3's own format, whose keys begin with a capital letter.
S3_FORMAT = {"type": "object", "minProperties": 1, "propertyNames": {"pattern": "^[A-Z]"}}
WITH_S3_FORMAT = ("lifecycle", "cors")
GRANTS = {
    "description": "Access to buckets or prefixes, as in {backups: read-write, logs/app: write-only}.",
    **TYPES["dict"],
    "additionalProperties": {"anyOf": [{"enum": list(grants.LEVELS)}, TEMPLATE]},
}


def text(modules: Mapping[str, Data], describe: Callable[[Any], str]) -> str:
    """`modules` has each module's documentation, and `describe` turns a description into text."""

    def entry(spec: Data, documented: Data) -> dict[str, Any]:
        properties = {
            alias: option(name, one, documented[name])
            for name, one in spec.items()
            for alias in (name, *one.get("aliases", ()))
        }
        required = [
            name for name, one in spec.items() if one.get("required") and "aliases" not in one
        ]
        shape = {**TYPES["dict"], "properties": properties, "additionalProperties": False}
        return shape | ({"required": required} if required else {})

    def option(name: str, spec: Data, documented: Data) -> dict[str, Any]:
        kind = spec.get("type", "str")
        shape = dict(TYPES.get(kind, {}))
        inner = entry(spec["options"], documented["suboptions"]) if "options" in spec else {}
        if "choices" in spec:
            also = ["Enabled", "Suspended", True] if name == "versioning" else []
            inner = {"anyOf": [{"enum": [*spec["choices"], *also]}, TEMPLATE]}
        if name in WITH_S3_FORMAT:
            listed = {**shape, "items": {"if": S3_FORMAT, "else": inner}}
            shape = {"if": S3_FORMAT, "else": listed}
        elif inner:
            shape = {**shape, "items": inner} if kind == "list" else inner
        return {"description": describe(documented["description"]), **shape}

    sections = {}
    for key, resource in manifest.MANIFEST.items():
        module, spec = modules[resource.kind], resource.spec()
        documented = {name: module["options"][resource.renamed.get(name, name)] for name in spec}
        items = entry(spec, documented)
        if key in grants.KEYS:
            items["properties"][grants.OPTION] = GRANTS
        description = describe(module["short_description"])
        sections[key] = {"description": description, **TYPES["list"], "items": items}
    schema = {
        "$schema": "http://json-schema.org/draft-07/schema#",
        "$comment": "Written by docs/generate.py. Run `make reference` after changing a module.",
        "title": "The manifest of oracle1.minio",
        "description": "A file of variables whose names begin with minio_configure_manifest, or a manifest file.",
        "type": "object",
        "properties": {
            key: {"$ref": f"#/definitions/manifest/properties/{key}"} for key in sections
        },
        "patternProperties": {
            "^minio_configure_manifest(?!_file$)": {"$ref": "#/definitions/manifest"}
        },
        "definitions": {
            "template": {"type": "string", "pattern": r"\{[{%]"},
            "manifest": {**TYPES["dict"], "properties": sections, "additionalProperties": False},
        },
    }
    return json.dumps(schema, indent=1) + "\n"
