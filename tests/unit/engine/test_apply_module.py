# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the apply and manifest_info modules, with in-memory resource types and a real HTTP server."""

from __future__ import annotations

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.secrets import mask_secrets

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import apply as apply_module
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import (
    manifest as manifest_module,
)
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import (
    manifest_info as export_module,
)
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import prune as prune_module
from tests.unit.engine.in_memory import NOWHERE, execute

THERE = {"size": 1, "colour": "red"}


@pytest.fixture(autouse=True)
def manifest(monkeypatch, memory):
    """Register three made-up resource types for the tests: `box` can be listed, `thing` cannot, and `account` has a secret key."""
    kinds = {
        "boxes": memory.kind("box", names=lambda source: sorted(memory.things)),
        "things": memory.kind(),
        "accounts": memory.secretive(kind="account"),
    }
    monkeypatch.setattr(manifest_module, "MANIFEST", kinds)
    monkeypatch.setattr(apply_module, "MANIFEST", kinds)
    monkeypatch.setattr(export_module, "MANIFEST", kinds)
    return kinds


@pytest.fixture
def alive(serve):
    """A server that returns 200 for every request."""
    return serve(lambda line: (200, b""))


def apply(url, manifest, check=False, diff=True, **params):
    return execute(
        apply_module.run, {"endpoint": [url], "manifest": manifest, **params}, check, diff
    )


@pytest.mark.parametrize("check", [True, False])
def test_apply_reports_the_same_changes_in_check_mode_and_in_a_real_run(memory, alive, check):
    memory.things = {"a": dict(THERE)}
    url, seen = alive
    done = apply(
        url,
        {
            "boxes": [{"name": "a", "size": 2}, {"name": "b"}],
            "things": [{"name": "a", "colour": "red"}],
        },
        check,
    )
    assert done["changed"] is True and done["counts"] == {
        "total": 3,
        "created": 1,
        "updated": 1,
        "removed": 0,
        "unchanged": 1,
        "failed": 0,
    }
    assert [entry["before_header"] for entry in done["diff"]] == ["box a", "box b"]
    assert done["observation"] == {
        "buckets": "single_reads",
        "identities": "single_reads",
        "notes": [],
    }
    assert done["requests"] == {"reads": 1, "writes": 0} and seen == ["GET /minio/health/live"]
    assert memory.things == ({"a": THERE} if check else {"a": {**THERE, "size": 2}, "b": {}})


def test_apply_returns_a_diff_only_in_diff_mode(alive):
    assert "diff" not in apply(alive[0], {"boxes": [{"name": "a"}]}, check=True, diff=False)


def test_apply_fails_if_one_resource_fails_but_still_reports_the_others(memory, alive):
    memory.writes = [memory.keep_half]
    failed = apply(
        alive[0],
        {"boxes": [{"name": "a", "size": 2, "colour": "red"}, {"name": "b"}]},
        concurrency=1,
    )
    assert failed["failed"] and failed["msg"].startswith(
        "1 of 2 objects failed: box a: cannot set the rest: the drive is full"
    )
    assert failed["changed"] and [entry["action"] for entry in failed["results"]] == [
        "failed",
        "created",
    ]


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"concurrency": 0}, "concurrency must be from 1 to 16, not 0"),
        ({"concurrency": 17}, "concurrency must be from 1 to 16, not 17"),
        (
            {
                "manifest": {
                    "boxes": [{"name": "a", "colour": "invisible"}, {"name": "b"}, {"name": "b"}]
                }
            },
            "box a: cannot parse colour: there is no such colour; box b: listed 2 times",
        ),
        ({"manifest": None}, "either manifest or manifest_file is required"),
        ({"endpoint": ["nowhere"]}, "endpoint nowhere: endpoint must be"),
        (
            {"progress_path": "/nonexistent/progress"},
            "cannot write to progress_path: No such file or directory: /nonexistent/progress",
        ),
    ],
)
def test_apply_with_invalid_options_fails_before_any_write(memory, alive, params, words):
    url, _seen = alive
    assert apply(url, **{"manifest": {"boxes": [{"name": "a"}]}, **params})["msg"].startswith(words)
    assert not memory.written


@pytest.mark.parametrize("concurrency", [1, 16])
def test_concurrency_option_accepts_1_and_16(alive, concurrency):
    assert apply(alive[0], {"boxes": [{"name": "a"}]}, concurrency=concurrency)["changed"]


NOBODY = "http://127.0.0.1:1"


@pytest.mark.parametrize(
    ("check", "assume", "goes_on"),
    [(True, True, True), (True, False, False), (False, True, False), (False, False, False)],
)
@pytest.mark.parametrize(
    "params", [{}, {"endpoint": ["https://127.0.0.1:1"], "ca_path": "/nonexistent"}]
)
def test_assume_empty_if_unreachable_option_works_only_in_check_mode(
    monkeypatch, memory, check, assume, goes_on, params
):
    # Record the module's warnings by patching AnsibleModule.warn. They are missing from the module's result if another test has imported Ansible's controller
    # code.
    warned = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda module, message: warned.append(message))
    done = apply(
        NOBODY,
        {"boxes": [{"name": "a", "size": 1}]},
        check,
        assume_empty_if_unreachable=assume,
        **params,
    )
    assert done.get("failed", False) is not goes_on and not memory.calls
    if goes_on:
        assert done["counts"]["created"] == 1 and done["observation"]["buckets"] == "assumed_empty"
        assert len(warned) == 1 and "assumes a new, empty server" in warned[0]
    else:
        assert "no answer from" in done["msg"] or "does not exist" in done["msg"]


def test_empty_manifest_sends_no_requests(memory):
    done = apply(NOBODY, {})
    assert (
        done["changed"] is False
        and done["counts"]["total"] == 0
        and done["requests"] == {"reads": 0, "writes": 0}
    )


def test_creating_an_account_requires_a_secret_key(memory, alive):
    done = apply(alive[0], {"accounts": [{"name": "other"}]})
    assert "secret_key is required" in done["msg"] and not memory.things


@pytest.mark.parametrize("secret", ['quoted"back\\slash', "zwölf-zeichen"])
def test_secret_key_is_masked_wherever_it_appears_in_the_apply_result(alive, secret):
    done = apply(
        alive[0],
        {
            "boxes": [{"name": "a", "colour": secret}],
            "accounts": [
                {"name": "b", "secret_key": secret},
                {"name": "c", "secret_key": "never-shown"},
            ],
        },
    )
    assert "never-shown" not in str(done)
    assert mask_secrets(done["diff"][0]["after"]["colour"]) == "$REDACTED$"


@pytest.mark.parametrize("check", [True, False])
def test_apply_result_includes_resources_deleted_by_the_prune_option(
    memory, manifest, monkeypatch, serve, check
):
    url, seen = serve(
        lambda line: (
            (403, b'{"Code": "AccessDenied", "Message": "no"}') if "export" in line else (200, b"")
        )
    )
    manifest["buckets"] = memory.kind("bucket", names=lambda source: sorted(memory.things))
    monkeypatch.setattr(prune_module, "MANIFEST", manifest)
    memory.things = {"ours": {}, "stray": {}}
    done = apply(url, {"buckets": [{"name": "ours"}]}, check, prune=["buckets"])
    assert [(entry["name"], entry["action"], entry.get("pruned")) for entry in done["results"]] == [
        ("ours", "unchanged", None),
        ("stray", "removed", True),
    ]
    assert done["kept"] == [] and [entry["after"] for entry in done["diff"]] == [{}]
    assert any("export-bucket-metadata" in line for line in seen) and set(memory.things) == (
        {"ours", "stray"} if check else {"ours"}
    )
    assert apply(url, {}, prune=["buckets"])["msg"].startswith("prune: the manifest has no buckets")


def export(**params):
    return execute(export_module.run, params)


def test_applying_a_manifest_exported_from_the_same_server_changes_nothing(memory, alive):
    memory.things = {"a": dict(THERE), "b": {"labels": ["x"]}}
    done = export(endpoint=[alive[0]], kinds=["boxes"])
    assert (
        done["manifest"] == {"boxes": [{"name": "a", **THERE}, {"name": "b", "labels": ["x"]}]}
        and done["changed"] is False
    )
    assert apply(alive[0], done["manifest"])["changed"] is False


def test_resource_deleted_during_a_manifest_export_is_left_out(memory, manifest):
    memory.things = {"a": dict(THERE)}
    manifest["boxes"] = memory.kind("box", names=lambda source: ["gone", "a"])
    assert [entry["name"] for entry in export()["manifest"]["boxes"]] == ["a"]


@pytest.mark.parametrize(
    ("kinds", "asked"),
    [
        (["buckets"], ["export-bucket-metadata"]),
        (["users"], ["export-iam"]),
        (["buckets", "users"], ["export-bucket-metadata", "export-iam"]),
        (["tiers"], []),
    ],
)
def test_manifest_export_downloads_bucket_or_iam_metadata_only_if_needed(
    memory, manifest, serve, kinds, asked
):
    manifest.update(
        {
            key: memory.kind(kind, names=lambda source: [])
            for key, kind in (("buckets", "bucket"), ("users", "user"), ("tiers", "tier"))
        }
    )
    url, seen = serve(lambda line: (403, b'{"Code": "AccessDenied", "Message": "no"}'))
    done = export(endpoint=[url], kinds=kinds)
    assert [line.rpartition("/")[2] for line in seen] == asked
    assert done["manifest"] == {key: [] for key in kinds} and len(
        done["observation"]["notes"]
    ) == len(asked)


def test_manifest_export_reports_an_invalid_or_unreachable_endpoint(manifest, memory):
    assert export(endpoint=["nowhere"])["msg"].startswith("endpoint nowhere: ")
    manifest["buckets"] = memory.kind("bucket", names=lambda source: [])
    assert "no answer from" in export(kinds=["buckets"], **NOWHERE)["msg"]
