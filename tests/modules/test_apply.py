# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module apply: ordering, failures, secrets, lost responses and unreachable clusters."""

from __future__ import annotations

import os
import subprocess
import sys
import urllib.request
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.support import ROOT
from tests.support.collection.playbooks import play

READ = {
    "Version": "2012-10-17",
    "Statement": [
        {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::x/*"]}
    ],
}
SECRET = "secret-that-nobody-may-see"


def small(server) -> dict[str, Any]:
    """Return a small manifest whose objects depend on each other."""
    number = server.new("m")
    return {
        "buckets": [
            {"name": f"{number}-one", "access": "private", "tags": {"a": "b"}},
            {"name": f"{number}-two", "versioning": "enabled"},
        ],
        "policies": [{"name": f"{number}-read", "policy": READ}],
        "users": [{"name": f"{number}-user", "secret_key": SECRET, "policies": [f"{number}-read"]}],
        "service_accounts": [
            {
                "access_key": f"{number}-acc",
                "secret_key": SECRET,
                "user": f"{number}-user",
                "description": "of the user",
            }
        ],
    }


def actions(result: dict[str, Any]) -> list[str]:
    return [entry["action"] for entry in result["results"]]


def test_apply_creates_policies_users_and_buckets_in_dependency_order(converge, server):
    manifest = small(server)
    result = converge("apply", {"manifest": manifest})
    assert result["counts"] == {
        "total": 5,
        "created": 5,
        "updated": 0,
        "removed": 0,
        "unchanged": 0,
        "failed": 0,
    }
    assert [entry["kind"] for entry in result["results"]] == [
        "policy",
        "user",
        "service_account",
        "bucket",
        "bucket",
    ]
    assert result["observation"] == {"buckets": "single_reads", "identities": "export", "notes": []}
    assert len(result["diff"]) == 5 and {diff["before_header"] for diff in result["diff"]} >= {
        f"policy {manifest['policies'][0]['name']}"
    }
    assert SECRET not in str(result)
    assert server.signs(manifest["service_accounts"][0]["access_key"], SECRET)


@pytest.mark.parametrize("kind", ["user", "service_account"])
def test_apply_sets_an_accounts_secret_key_only_if_it_differs_from_the_manifest(
    converge, run, server, kind
):
    name, owner = server.new("acc"), server.new("user")
    assert not run("user", {"name": owner, "user_secret_key": SECRET}).get("failed")
    account = {"user": {"name": name}, "service_account": {"access_key": name, "user": owner}}[kind]
    desired = {"manifest": {f"{kind}s": [{**account, "secret_key": SECRET}]}}
    assert run("apply", desired)["counts"]["created"] == 1
    other = {
        "manifest": {
            f"{kind}s": [
                {**account, "secret_key": "the-next-generation", "update_secret": "when_different"}
            ]
        }
    }
    assert converge("apply", other)["counts"]["updated"] == 1
    assert server.signs(name, "the-next-generation") and not server.signs(name, SECRET)


def test_new_user_requires_a_secret_key(run, server):
    result = run("apply", {"manifest": {"users": [{"name": server.new("user")}]}}, check=True)
    assert result["failed"] and "secret_key is required" in result["msg"]


def test_apply_logs_the_number_of_manifest_entries_but_not_their_names(run, server, monkeypatch):
    from ansible.module_utils.basic import AnsibleModule

    lines = []
    monkeypatch.setattr(
        AnsibleModule, "log", lambda module, message, log_args=None: lines.append(message)
    )
    assert not run("apply", {"manifest": small(server)}, check=True).get("failed")
    assert lines == ["Invoked with 5 objects"]


def test_failed_manifest_entry_does_not_stop_the_other_entries(run, server):
    manifest = small(server)
    good = manifest["buckets"][0]["name"]
    manifest["buckets"] += [
        {"name": "refused", "versioning": "suspended", "object_lock": True},
        {"name": good.replace("one", "three"), "tags": {"x": "y"}},
    ]
    manifest["users"].append(
        {"name": server.new("user"), "secret_key": SECRET, "policies": ["nowhere"]}
    )
    desired = {"manifest": manifest}
    result = run("apply", desired)
    assert result["failed"] and result["changed"]
    assert result["counts"]["failed"] == 2 and result["counts"]["created"] == 6
    failed = {
        entry["name"]: entry["error"] for entry in result["results"] if entry["action"] == "failed"
    }
    assert set(failed) == {"refused", manifest["users"][1]["name"]}
    assert (
        "lock" in failed["refused"]
        and "policy nowhere does not exist" in failed[manifest["users"][1]["name"]]
    )
    assert all(error in result["msg"] for error in failed.values())
    again = run("apply", desired)
    assert (
        again["changed"] is False
        and again["counts"]["unchanged"] == 6
        and again["requests"]["writes"] <= 1
    )


@pytest.mark.nightly
def test_vault_encrypted_manifest_file_is_merged_with_the_inline_manifest(server, tmp_path):
    name, secret = server.new("file"), "file-secret-nobody-may-see"
    file, password = tmp_path / "manifest.yml", tmp_path / "password"
    file.write_text(
        yaml.safe_dump(
            {
                "users": [{"name": name, "secret_key": secret}],
                "buckets": [{"name": name, "versioning": "enabled"}],
            }
        )
    )
    password.write_text("anything")
    vault = ["--vault-password-file", str(password)]
    program = Path(sys.executable).with_name("ansible-vault")
    subprocess.run([program, "encrypt", *vault, file], check=True, capture_output=True)
    more = {"users": [{"name": name, "policies": ["readonly"]}]}
    task = {"oracle1.minio.apply": {"manifest_file": file.name, "manifest": more}}
    again = {**task, "register": "again", "failed_when": "again is changed"}
    output = play(tmp_path, [task, again], server, *vault)
    assert server.signs(name, secret)
    assert server.mc("admin", "user", "info", "s3", name)["policyName"] == "readonly"
    assert server.boto3().get_bucket_versioning(Bucket=name)["Status"] == "Enabled"
    assert secret not in output


def test_all_manifest_errors_are_reported_before_any_request(run, server):
    manifest = {
        "buckets": [{"name": "fine"}, {"name": "fine"}, {"name": "odd", "quota": "much"}],
        "policies": [{"name": "p", "policy": {}}],
    }
    before = len(server.wire.requests)
    result = run("apply", {"manifest": manifest})
    for words in (
        "bucket fine: listed 2 times in the manifest",
        "bucket odd: cannot parse quota",
        "policy p: cannot parse policy",
    ):
        assert words in result["msg"]
    assert len(server.wire.requests) == before


def test_apply_removes_accounts_and_policies_that_depend_on_each_other_in_one_run(
    converge, run, server
):
    manifest = small(server)
    desired = {"manifest": manifest}
    run("apply", desired)
    for key, entries in manifest.items():
        manifest[key] = [
            {name: entry[name] for name in ("name", "access_key") if name in entry}
            | {"state": "absent"}
            for entry in entries
        ]
    result = converge("apply", desired)
    assert set(actions(result)) == {"removed"}
    assert all(diff["after"] == {} for diff in result["diff"])


def test_apply_removes_resources_although_the_first_response_to_each_write_is_lost(run, server):
    """The module retries each delete whose response was lost, so it must accept "does not exist" as success."""
    manifest = small(server)
    manifest["groups"] = [{"name": server.new("group"), "members": [manifest["users"][0]["name"]]}]
    hook = {
        "name": f"audit_webhook:{server.new('hook')}",
        "settings": {"endpoint": server.receiver.url},
    }
    manifest["config"] = [hook]
    run("apply", {"manifest": manifest})
    keys = {"service_accounts": "access_key"}
    gone = {
        kind: [
            {keys.get(kind, "name"): entry[keys.get(kind, "name")], "state": "absent"}
            for entry in entries
        ]
        for kind, entries in manifest.items()
    }
    gone["groups"][0]["force"] = True
    server.wire.lost = set()
    try:
        result = run("apply", {"manifest": gone})
        assert result["requests"]["writes"] >= 2 * len(result["results"])
    finally:
        server.wire.lost = None
    assert set(actions(result)) == {"removed"}, result["msg"]


def test_apply_creates_resources_although_the_first_response_to_each_write_is_lost(run, server):
    """The module retries each create whose response was lost, so it must accept "already exists" as success."""
    manifest = small(server)
    server.wire.lost = set()
    try:
        result = run("apply", {"manifest": manifest})
    finally:
        server.wire.lost = None
    assert set(actions(result)) == {"created"}, result["msg"]
    assert run("apply", {"manifest": manifest})["changed"] is False


def test_apply_writes_only_the_resource_that_differs_from_the_manifest(converge, run, server):
    manifest = {
        "buckets": [
            {"name": f"{server.new('many')}-{number}", "tags": {"a": "b"}, "quota": "1GiB"}
            for number in range(12)
        ]
    }
    run("apply", {"manifest": manifest})
    server.mc("tag", "set", f"s3/{manifest['buckets'][7]['name']}", "a=changed")
    result = converge("apply", {"manifest": manifest})
    assert result["counts"]["updated"] == 1 and result["counts"]["unchanged"] == 11
    assert [diff["before_header"] for diff in result["diff"]] == [
        f"bucket {manifest['buckets'][7]['name']}"
    ]


def test_unreachable_cluster_is_assumed_empty_only_in_check_mode(server, tmp_path):
    from tests.support.collection.modules import execute
    from tests.support.network import free_port

    desired = {
        "endpoint": f"http://127.0.0.1:{free_port()}",
        "access_key": "a" * 8,
        "secret_key": "b" * 12,
        "retries": 0,
        "manifest": small(server),
        "assume_empty_if_unreachable": True,
    }
    checked = execute("apply", desired, check=True)
    assert (
        checked["changed"]
        and checked["counts"]["created"] == 5
        and checked["observation"]["buckets"] == "assumed_empty"
    )
    assert "check mode assumes a new, empty server" in str(checked["warnings"])
    real = execute("apply", desired, check=False)
    assert real["failed"] and "no answer from" in real["msg"]
    strict = execute("apply", {**desired, "assume_empty_if_unreachable": False}, check=True)
    assert strict["failed"] and "no answer from" in strict["msg"]
    tls = {
        **desired,
        "endpoint": desired["endpoint"].replace("http", "https"),
        "ca_path": str(tmp_path / "not-made-yet.crt"),
    }
    assert execute("apply", tls, check=True)["counts"]["created"] == 5
    assert "does not exist" in execute("apply", tls, check=False)["msg"]


def test_wrong_credentials_are_not_treated_as_an_unreachable_cluster(run, server):
    result = run(
        "apply",
        {
            "secret_key": "not-the-secret",
            "manifest": {"buckets": [{"name": "abc"}]},
            "assume_empty_if_unreachable": True,
        },
        check=True,
    )
    assert (
        result["failed"]
        and "SignatureDoesNotMatch" in result["msg"]
        and "not-the-secret" not in result["msg"]
    )


def test_sample_manifest_grants_only_the_intended_permissions(converge, run, server):
    """Tests the manifest in inventories/prod, because users copy it as their starting point."""
    from minio.error import S3Error

    variables = yaml.safe_load((ROOT / "inventories/prod/group_vars/all/manifest.yml").read_text())
    manifest = variables["minio_configure_manifest"]
    secrets = derive.Secrets("a master secret of this test alone", "oracle1")
    for user in manifest["users"]:
        user["secret_key"] = secrets.get(f"user:{user['name']}")
    converge("apply", {"manifest": manifest})
    root = server.boto3()
    for bucket, key in (
        ("oracle1-documents", "a.pdf"),
        ("oracle1-models", "models/m"),
        ("oracle1-models", "knowledge/g"),
        ("oracle1-backups", "b"),
        ("oracle1-logs", "l"),
        ("oracle1-cache", "c"),
    ):
        root.put_object(Bucket=bucket, Key=key, Body=b"x")
    allowed = {
        "ocr": [
            ("read", "oracle1-documents", "a.pdf"),
            ("write", "oracle1-documents", "ocr-results/d.json"),
        ],
        "document-analyzer": [
            ("read", "oracle1-documents", "a.pdf"),
            ("read", "oracle1-cache", "c"),
            ("write", "oracle1-cache", "c"),
        ],
        "knowledge": [
            ("read", "oracle1-models", "knowledge/g"),
            ("write", "oracle1-models", "knowledge/g"),
        ],
        "genetic": [
            ("read", "oracle1-models", "models/m"),
            ("write", "oracle1-models", "models/m"),
        ],
        "edge": [("read", "oracle1-models", "models/m")],
    }
    everything = sorted(
        {entry for entries in allowed.values() for entry in entries}
        | {
            ("write", "oracle1-documents", "a.pdf"),
            ("read", "oracle1-backups", "b"),
            ("write", "oracle1-backups", "b"),
            ("read", "oracle1-logs", "l"),
            ("write", "oracle1-logs", "l"),
        }
    )
    # Public read access applies only to anonymous requests. An authenticated user has only the
    # permissions of its own policies.
    with urllib.request.urlopen(f"{server.url}/oracle1-documents/a.pdf", timeout=10) as answer:
        assert answer.read() == b"x"
    for user, expected in allowed.items():
        client = server.minio(user, secrets.get(f"user:{user}"))
        possible = []
        for right, bucket, key in everything:
            try:
                if right == "read":
                    client.get_object(bucket, key).close()
                else:
                    client.fput_object(bucket, key, os.devnull)
            except S3Error as error:
                assert error.code == "AccessDenied"
            else:
                possible.append((right, bucket, key))
        assert possible == sorted(expected), user
        listable = {prefix: True for prefix in ("models/", "knowledge/")}
        for prefix in listable:
            try:
                list(client.list_objects("oracle1-models", prefix=prefix))
            except S3Error:
                listable[prefix] = False
        assert listable == {
            "models/": user in ("genetic", "edge"),
            "knowledge/": user == "knowledge",
        }, user
