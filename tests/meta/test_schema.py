# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JSON Schema accepts the manual's manifests, and finds the slips that the modules refuse."""

from __future__ import annotations

import copy
import json
import re

import pytest
import yaml
from jsonschema import Draft7Validator

from tests.meta import repository
from tests.meta.repository import ROOT

SCHEMA = json.loads(repository.text("meta/manifest.schema.json"))
VALIDATOR = Draft7Validator(SCHEMA)
SAMPLES = sorted(ROOT.glob("inventories/*/group_vars/all/manifest.yml"))
BLOCK = re.compile(r"^```yaml\n(minio_configure_manifest.*?)^```", re.M | re.S)
EXAMPLES = {
    **{path.parts[-4]: path.read_text() for path in SAMPLES},
    **{
        f"{path.name}-{number}": text
        for path in sorted(ROOT.glob("docs/*.md"))
        for number, text in enumerate(BLOCK.findall(path.read_text()))
    },
}


def loaded(text):
    """As an editor reads it: a date stays text."""
    return json.loads(json.dumps(yaml.safe_load(text), default=str))


def errors(document):
    return [f"{list(error.path)}: {error.message}" for error in VALIDATOR.iter_errors(document)]


def test_schema_is_valid_and_describes_every_option():
    Draft7Validator.check_schema(SCHEMA)
    sections = SCHEMA["definitions"]["manifest"]["properties"].values()
    assert all(
        one["description"] for part in sections for one in part["items"]["properties"].values()
    )
    assert len(EXAMPLES) > 20


@pytest.mark.parametrize("path", SAMPLES, ids=lambda path: path.parts[-4])
def test_sample_file_points_to_the_schema(path):
    named = re.search(r"# yaml-language-server: \$schema=(\S+)", path.read_text())[1]
    assert (path.parent / named).resolve() == ROOT / "meta/manifest.schema.json"


@pytest.mark.parametrize("name", EXAMPLES)
def test_example_is_valid_and_a_typo_in_any_option_is_not(name):
    document = loaded(EXAMPLES[name])
    assert errors(document) == []
    for variable, manifest in document.items():
        is_part = variable.startswith("minio_configure_manifest") and isinstance(manifest, dict)
        for section, entries in manifest.items() if is_part else ():
            assert errors({variable: {f"{section}x": entries}})
            for entry in entries if isinstance(entries, list) else ():
                for key in entry:
                    slip = copy.copy(entry)
                    slip[f"{key}x"] = slip.pop(key)
                    assert errors({variable: {section: [slip]}}), key


@pytest.mark.parametrize(
    ("options", "is_valid"),
    [
        ("access: pubic", False),
        ("access: '{{ level }}'", True),
        ("object_lock: maybe", False),
        ("tags: [a]", False),
        ("lifecycle: [{expire_dyas: 7}]", False),
        ("lifecycle: [{expire_days: soon}]", False),
        ("lifecycle: {expire_days: 7}", False),
        ("lifecycle: [{expire_days: '{{ days }}'}]", True),
        ("lifecycle: {Rules: [{Status: Enabled, Expiration: {Days: 7}}]}", True),
        ("lifecycle: [{Status: Enabled, Expiration: {Days: 7}}]", True),
        ("versioning: true", True),
    ],
)
def test_values_of_a_bucket_in_a_manifest_file(options, is_valid):
    assert (errors(loaded(f"buckets: [{{name: a, {options}}}]")) == []) is is_valid
