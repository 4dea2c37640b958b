# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for rejecting unknown manifest keys at any depth, and for the size limits of manifest files."""

from __future__ import annotations

import copy
import tracemalloc
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader

from ansible_collections.oracle1.minio.plugins.lookup.manifest_file import LookupModule
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest import manifest_file
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import problems

EXPIRES = {"ID": "a", "Status": "Enabled", "Expiration": {"Days": 1}}
MOVES = {"ID": "b", "Status": "Enabled", "Transitions": [{"Days": 1, "StorageClass": "COLD"}]}
MINIMUM = {"TransitionDefaultMinimumObjectSize": "all_storage_classes_128K"}
TAG = {"Key": "k", "Value": "v"}
STATEMENT = {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::abc/*"}
TARGET = {"endpoint": "https://s3.example.com", "bucket": "copy"}
# A valid manifest that contains every kind of nested dictionary, so that the tests can misspell a key in each.
MANIFEST = {
    "policies": [{"name": "p", "policy": {"Statement": [STATEMENT]}}],
    "service_accounts": [{"access_key": "key", "policy": {"Statement": dict(STATEMENT)}}],
    "site_replication": [{"name": "a", "sites": [{"name": "a"}]}],
    "buckets": [
        {
            "name": "abc",
            "policy": {"Statement": [{**STATEMENT, "Principal": {"AWS": "*"}}]},
            "default_retention": {"mode": "governance", "days": 1},
            "encryption": {"algorithm": "sse-s3"},
            "replication": [{"id": "a", "target": TARGET}],
            "notification": [{"id": "a", "state": "absent"}],
            "cors": {"CORSRules": [{"AllowedOrigins": ["*"], "AllowedMethods": ["GET"]}]},
            "lifecycle": {
                "Rules": [
                    {**EXPIRES, "Filter": {"And": {"Prefix": "a/", "Tags": [TAG]}}},
                    {
                        **MOVES,
                        "DelMarkerExpiration": {"Days": 1},
                        "NoncurrentVersionExpiration": {"NoncurrentDays": 9},
                        "NoncurrentVersionTransition": {"NoncurrentDays": 1, "StorageClass": "C"},
                    },
                    {"id": "c", "expire_days": 1},
                ]
            },
        }
    ],
}


def dictionaries(value: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    if isinstance(value, dict):
        yield path
    if isinstance(value, (dict, list)):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from dictionaries(item, (*path, key))


@pytest.mark.parametrize("path", list(dictionaries(MANIFEST)), ids=str)
def test_misspelt_manifest_key_is_named_in_the_error_at_any_nesting_depth(path):
    manifest = place = copy.deepcopy(MANIFEST)
    assert problems({"m": manifest}) == []
    for key in path:
        place = place[key]
    place["Misspelt"] = "x"
    assert "Misspelt" in "".join(problems({"m": manifest}))


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"lifecycle": {"Rules": [EXPIRES], **MINIMUM}}, ""),
        ({"lifecycle": {"Rules": [MOVES], **MINIMUM}}, "add ObjectSizeGreaterThan"),
        ({"lifecycle": '{"Rules": [], "Rules": []}'}, "duplicate key Rules"),
        (
            {"policy": '{"Statement": {"Effect": "Deny", "Effect": "Allow"}}'},
            "duplicate key Effect",
        ),
        ({"cors": [{"AllowedOrigins": ["*"], "allowed_origins": ["*"]}]}, "both AllowedOrigins"),
    ],
)
def test_bucket_settings_from_the_aws_cli_are_rejected_with_a_reason_if_unsupported(options, words):
    found = "".join(problems({"m": {"buckets": [{"name": "abc", **options}]}}))
    assert words in found and bool(found) is bool(words)


def nested_aliases(first: str, form: str, levels: int) -> str:
    lines = [f"a{n}: &a{n} " + form % ", ".join([f"*a{n - 1}"] * 10) for n in range(1, levels)]
    return "\n".join([f"a0: &a0 {first}", *lines])


EXCESSIVE = {
    "aliases": (lambda: nested_aliases(str(["x"] * 10), "[%s]", 6), "aliases expand to more than"),
    "merge keys": (
        lambda: nested_aliases("{a: b}", "{<<: [%s]}", 10),
        "aliases expand to more than",
    ),
    "long alias": (lambda: nested_aliases("x" * 100_000, "[%s]", 4), "aliases expand to more than"),
    "size": (lambda: "#" * (20 * 2**20 + 1), "at most 20 MiB"),
    "objects": (lambda: "buckets:\n" + "- name: a\n" * 60_001, "at most 60,000 objects"),
    "depth": (lambda: "[\n" * 1_000_000, "nested more than 100 levels"),
    "values": (
        lambda: nested_aliases(str([1] * 9000), "[%s]", 3) + f"\nb: {[1] * 1_010_000}",
        "at most 2,000,000 values",
    ),
}


@pytest.mark.parametrize(
    "case", [*list(EXCESSIVE)[:-1], pytest.param("values", marks=pytest.mark.nightly)]
)
def test_manifest_file_over_a_size_or_complexity_limit_is_rejected_before_loading(
    case, monkeypatch
):
    make, words = EXCESSIVE[case]
    text = make()
    monkeypatch.setattr(
        yaml,
        "load",
        lambda *_text, **_how: pytest.fail("the file must be rejected before it is loaded"),
    )
    tracemalloc.start()
    try:
        (found,) = problems({"f.yml": text})
        _now, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert found.startswith("f.yml: ") and words in found
    assert peak < 20 * 2**20


@pytest.mark.nightly
def test_manifest_file_with_50000_buckets_that_share_a_yaml_anchor_is_accepted():
    text = "buckets:\n- &all {name: first, versioning: enabled, quota: 1GiB, tags: {team: a}}\n"
    text += "".join(f"- {{<<: *all, name: bucket-{number}}}\n" for number in range(1, 50_000))
    assert len(manifest_file.parse(text, "f.yml")["buckets"]) == 50_000


def test_limit_of_60000_resources_applies_to_all_manifests_together():
    parts = {part: {"users": [{"name": f"{part}{n}"} for n in range(30_001)]} for part in "ab"}
    (found,) = problems(parts)
    assert "at most 60,000 objects" in found


@pytest.mark.parametrize(("start", "mebibytes"), [(b"", 21), (b"$ANSIBLE_VAULT;1.1", 83)])
def test_manifest_file_over_20_mib_is_rejected_without_being_read(
    tmp_path, monkeypatch, start, mebibytes
):
    with open(tmp_path / "f.yml", "wb") as file:
        file.write(start)
        file.truncate(mebibytes * 2**20)
    loader = DataLoader()
    monkeypatch.setattr(loader, "get_text_file_contents", None)
    with pytest.raises(AnsibleError, match="at most 20 MiB"):
        LookupModule(loader).run([str(tmp_path / "f.yml")], {})
