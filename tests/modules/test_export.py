# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module manifest_info exports a manifest that changes nothing on the same cluster, and recreates its configuration on an empty one."""

from __future__ import annotations

import json

import pytest

from tests.modules.checks import round_trip
from tests.modules.test_bucket import STATES, named
from tests.support.collection.modules import execute
from tests.support.server import add_tier, equipped, running
from tests.support.webhook import KMS_KEY

pytestmark = pytest.mark.nightly

READ = {
    "Version": "2012-10-17",
    "Statement": [
        {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::x/*"]}
    ],
}


@pytest.fixture(scope="module")
def server(tmp_path_factory, second):
    """A dedicated server for this file.

    Other files leave objects, such as replication targets, that cannot be recreated on another
    cluster without their credentials.
    """
    with equipped(tmp_path_factory.mktemp("export")) as started:
        add_tier(started, second)
        yield started


@pytest.fixture(scope="module")
def populated(server):
    """Create buckets that cover every tested value of every bucket setting, and IAM resources of every kind."""
    for states in STATES.values():
        for state in states:
            execute(
                "bucket", {**server.connection, **named(state, server.new("export"))}, check=False
            )
    number = server.new("export")
    execute(
        "apply",
        {
            **server.connection,
            "manifest": {
                "policies": [{"name": f"{number}-p", "policy": READ}],
                "users": [
                    {
                        "name": f"{number}-u",
                        "secret_key": "an-exported-secret",
                        "policies": [f"{number}-p"],
                        "status": "disabled",
                    },
                    {"name": f"{number}-v", "secret_key": "an-exported-secret"},
                ],
                "groups": [
                    {
                        "name": f"{number}-g",
                        "members": [f"{number}-v"],
                        "policies": [f"{number}-p"],
                    },
                    {"name": f"{number}-h", "status": "disabled", "members": [f"{number}-v"]},
                ],
                "service_accounts": [
                    {
                        "access_key": f"{number}-s",
                        "secret_key": "an-exported-secret",
                        "user": f"{number}-v",
                        "policy": READ,
                    }
                ],
            },
        },
        check=False,
    )
    server.mc("mb", f"s3/{server.new('by-mc')}")
    return number


def test_applying_an_exported_manifest_to_the_same_cluster_changes_nothing(run, populated):
    exported = round_trip(run, "an-exported-secret")
    assert exported["changed"] is False and sum(map(len, exported["manifest"].values())) > 20
    assert {entry["name"] for entry in exported["manifest"]["users"]} >= {
        f"{populated}-u",
        f"{populated}-v",
    }
    assert f"{populated}-s" in {
        entry["access_key"] for entry in exported["manifest"]["service_accounts"]
    }
    assert not {"readwrite", "consoleAdmin"} & {
        entry["name"] for entry in exported["manifest"]["policies"]
    }
    assert (
        exported["manifest"]["config"]
        == exported["manifest"]["ldap"]
        == exported["manifest"]["site_replication"]
        == []
    )
    assert exported["manifest"]["kms_keys"] == [{"name": KMS_KEY}]


def test_exported_manifest_is_the_same_with_bulk_and_individual_requests(
    run, server, populated, tmp_path
):
    name = server.new("reader")
    document = {
        "Version": "2012-10-17",
        "Statement": [
            {"Effect": "Allow", "Action": ["admin:*"]},
            {"Effect": "Allow", "Action": ["kms:*"]},
            {"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]},
            {"Effect": "Deny", "Action": ["admin:ExportBucketMetadata", "admin:ExportIAM"]},
        ],
    }
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": name, "policy": document}],
                "users": [{"name": name, "secret_key": "reader-secret-1", "policies": [name]}],
            }
        },
    )
    at_once = run("manifest_info", {})
    single = run("manifest_info", {"access_key": name, "secret_key": "reader-secret-1"})
    assert (
        at_once["observation"]["buckets"] == "export"
        and single["observation"]["buckets"] == "single_reads"
    )
    for key, entries in at_once["manifest"].items():
        order = sorted(entries, key=json.dumps)
        assert order == sorted(single["manifest"][key], key=json.dumps), key


def test_export_works_with_a_password_that_equals_the_account_name(run, server):
    account = {"access_key": "same-same", "secret_key": "same-same"}
    server.mc("admin", "user", "add", "s3", *account.values())
    server.mc("admin", "policy", "attach", "s3", "consoleAdmin", "--user", "same-same")
    exported = run("manifest_info", {"kinds": ["users"], **account})["manifest"]
    server.mc("admin", "user", "remove", "s3", "same-same")
    assert "same-same" in [user["name"] for user in exported["users"]]


def test_export_keeps_a_policy_that_contains_the_text_of_the_secret_key(run, server):
    word, kinds = "common-word", {"kinds": ["policies"]}
    policy = {
        "Statement": {
            "Effect": "Allow",
            "Action": "s3:GetObject",
            "Resource": f"arn:aws:s3:::{word}-logs/*",
        }
    }
    manifest = {
        "policies": [{"name": "of-logs", "policy": policy}],
        "users": [{"name": "admin", "secret_key": word, "policies": ["consoleAdmin"]}],
    }
    assert run("apply", {"manifest": manifest})["changed"]
    done = run("manifest_info", {**kinds, "access_key": "admin", "secret_key": word})
    assert f"{word}-logs" in str(done["manifest"])
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": "of-logs", "state": "absent"}],
                "users": [{"name": "admin", "state": "absent"}],
            }
        },
    )


def test_export_includes_a_built_in_minio_policy_that_was_modified(run, server):
    run("policy", {"name": "diagnostics", "policy": READ})
    assert "diagnostics" in [
        entry["name"]
        for entry in run("manifest_info", {"kinds": ["policies"]})["manifest"]["policies"]
    ]
    server.mc("admin", "policy", "remove", "s3", "diagnostics")


def test_applying_an_export_to_an_empty_cluster_clones_the_original(
    run, server, populated, tmp_path
):
    manifest = run("manifest_info", {})["manifest"]
    # An export has no credentials for remote tiers, so remove the tiers and the buckets that use them before applying it.
    manifest["buckets"] = [
        entry for entry in manifest["buckets"] if "transition_tier" not in json.dumps(entry)
    ]
    manifest["tiers"] = []
    # The exported manifest has no secret keys, so add them for the accounts.
    desired = {
        **manifest,
        **{
            kind: [{**entry, "secret_key": "of-the-other-cluster"} for entry in manifest[kind]]
            for kind in ("users", "service_accounts")
        },
    }
    with running(tmp_path / "other", **server.receiver.equipment) as other:
        done = execute("apply", {**other.connection, "manifest": desired}, check=False)
        assert not done.get("failed"), done["msg"]
        assert execute("manifest_info", other.connection, check=False)["manifest"] == manifest
