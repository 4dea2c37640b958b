# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for computing the changes from the current to the desired state, which needs no server."""

from __future__ import annotations

import types

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import (
    NotPossible,
    Rejected,
    Unreachable,
    WriteInCheckMode,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import Observed
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MANIFEST,
    levels,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.cluster_info import shape
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import BUCKET
from ansible_collections.oracle1.minio.plugins.module_utils._resources.config.resource import (
    CONFIG,
    HIDDEN,
    Help,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.kms import KMS_KEY
from ansible_collections.oracle1.minio.plugins.module_utils._resources.service_account import (
    SERVICE_ACCOUNT,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.tier import TIER
from ansible_collections.oracle1.minio.plugins.module_utils._resources.user import USER

RESOURCES = {
    resource.kind: resource for resource in (*MANIFEST.values(), CONFIG, TIER, KMS_KEY)
}.values()
THERE = Observed({"status": "enabled", "policies": ["a", "b"]})
ACTIONS = [
    ({"name": "usr"}, THERE, "unchanged"),
    ({"name": "usr", "policies": ["a"]}, THERE, "updated"),
    ({"name": "usr", "policies": ["a"], "policies_authoritative": False}, THERE, "unchanged"),
    ({"name": "usr", "policies": ["c"]}, THERE, "updated"),
    ({"name": "usr", "status": "disabled"}, THERE, "updated"),
    ({"name": "usr", "secret_key": "12345678"}, THERE, "unchanged"),
    ({"name": "usr", "secret_key": "12345678", "update_secret": "always"}, THERE, "updated"),
    ({"name": "usr", "update_secret": "always"}, THERE, "unchanged"),
    ({"name": "usr", "secret_key": "12345678"}, None, "created"),
    ({"name": "usr", "state": "absent"}, THERE, "removed"),
    ({"name": "usr", "state": "absent"}, None, "unchanged"),
]


@pytest.mark.parametrize(("params", "there", "action"), ACTIONS)
def test_planned_action_for_a_user_depends_on_its_desired_and_current_state(params, there, action):
    planned = plan(want(USER, params), there)
    assert planned.action == action
    assert planned.changed == (planned.before != planned.after) == (action != "unchanged")
    assert "12345678" not in repr(planned) + repr(want(USER, params))


@pytest.mark.parametrize(
    ("answer", "params", "sent"),
    [
        (None, {}, False),
        ("AccessDenied", {}, False),
        ("SignatureDoesNotMatch", {}, True),
        ("SignatureDoesNotMatch", {"update_secret": "on_create"}, False),
        ("SignatureDoesNotMatch", {"secret_key": None}, False),
    ],
)
def test_secret_key_is_updated_only_if_a_test_login_shows_that_it_differs(answer, params, sent):
    class Server:
        """A fake MinIO server on which the user exists. A login as that user gets the response that the test case gives."""

        def admin(self, *_request, **_more):
            return types.SimpleNamespace(json=lambda: {"status": "enabled"})

        def like(self, **connection):
            assert connection["access_key"] == "usr" and connection["secret_key"] == "12345678"
            return self

        def s3(self, *_request, attempt):
            if answer:
                raise Rejected("no", answer, 403, attempt)

    told = {"name": "usr", "secret_key": "12345678", "update_secret": "when_different"}
    wanted = want(USER, {**told, **params})
    assert plan(wanted, USER.read(Server(), wanted)).send_secret is sent


def test_user_diff_contains_only_the_options_that_the_task_sets():
    planned = plan(want(USER, {"name": "usr", "status": "disabled"}), THERE)
    assert (planned.before, planned.after) == (
        {"name": "usr", "status": "enabled"},
        {"name": "usr", "status": "disabled"},
    )


def test_diff_shows_that_suspending_versioning_clears_the_excluded_prefixes():
    there = Observed(
        {
            "versioning": "enabled",
            "versioning_excluded_prefixes": ["x/"],
            "versioning_exclude_folders": False,
        }
    )
    planned = plan(want(BUCKET, {"name": "bkt", "versioning": "suspended"}), there)
    assert (
        planned.before["versioning_excluded_prefixes"] == ["x/"]
        and planned.after["versioning_excluded_prefixes"] == []
    )


@pytest.mark.parametrize(
    ("there", "params", "sent"),
    [
        ("", {}, False),
        ("", {"secrets": {"auth_token": "12345678"}}, True),
        (HIDDEN, {"secrets": {"auth_token": "12345678"}}, False),
        (HIDDEN, {"secrets": {"auth_token": ""}}, True),
        ("", {"secrets": {"auth_token": ""}}, False),
        ("shown-one", {"secrets": {"auth_token": "12345678"}}, True),
        ("12345678", {"secrets": {"auth_token": "12345678"}}, False),
        (HIDDEN, {"secrets": {"auth_token": "12345678"}, "update_secret": "always"}, True),
    ],
)
def test_secret_server_setting_is_sent_if_it_is_missing_or_different_on_the_server(
    there, params, sent
):
    facts = {
        "help": Help({}, {}, True),
        "values": {"auth_token": there},
        "overridden": {},
        "known": ["auth_token"],
        "configured": True,
    }
    planned = plan(want(CONFIG, {"name": "audit_webhook:a", **params}), Observed({}, facts))
    assert (planned.send_secret, planned.changed) == (sent, sent) and "12345678" not in repr(
        planned
    )


def test_kms_key_reported_as_deleted_is_treated_like_a_nonexistent_key():
    wanted = want(KMS_KEY, {"name": "key"})
    assert plan(wanted, Observed({}, gone=True)) == plan(wanted, None) != plan(wanted, Observed({}))


def test_policies_are_applied_before_users_and_users_before_service_accounts():
    order = [kind for level in levels(MANIFEST.values()) for kind in level]
    assert order.index("policy") < order.index("user") < order.index("service_account")


@pytest.mark.parametrize("resource", RESOURCES, ids=lambda resource: resource.kind)
def test_every_secret_option_is_no_log(resource):
    for renamed in (True, False):
        spec = resource.spec(renamed)
        secrets = [name for name, option in spec.items() if option.get("no_log")]
        assert len(secrets) == (1 if resource.secret else 0)
        assert {name for name in spec if name.endswith("secret_key")} <= set(secrets)


def test_no_module_option_clashes_with_a_connection_option():
    from ansible_collections.oracle1.minio.plugins.module_utils._api.connection import CONNECTION

    for resource in RESOURCES:
        assert not set(resource.spec(renamed=True)) & set(CONNECTION), resource.kind
    assert set(SERVICE_ACCOUNT.spec()) & set(CONNECTION) == {"access_key", "secret_key"}


def connection(**more):
    return Connection(
        **{
            "endpoint": ["http://127.0.0.1:1"],
            "access_key": "access",
            "secret_key": "a-secret-key",
            "retries": 0,
            **more,
        }
    )


@pytest.mark.parametrize(
    "endpoint", ["minio:9000", "ftp://minio", "http://minio/path", "http://", "http://minio?x=y"]
)
def test_invalid_endpoint_url_is_rejected(endpoint):
    with pytest.raises(NotPossible, match="endpoint"):
        Client(connection(endpoint=[endpoint]))


@pytest.mark.parametrize("method", ["PUT", "POST", "DELETE"])
def test_client_rejects_write_requests_in_check_mode(method):
    client = Client(connection(), check_mode=True)
    for call in (
        lambda: client.s3(method, "b"),
        lambda: client.admin(method, "x", body={}, encrypted=True),
    ):
        with pytest.raises(WriteInCheckMode):
            call()
    assert client.requests == {"reads": 0, "writes": 0}


def test_connection_error_names_the_operation_but_not_the_secret_key():
    with pytest.raises(Unreachable) as caught:
        Client(connection()).s3("GET", "b", attempt="read it")
    assert str(caught.value).startswith("cannot read it: no answer from http://127.0.0.1:1")
    assert "a-secret-key" not in str(caught.value) + repr(connection())


def test_server_error_message_names_the_bucket_operation_reason_and_error_code():
    error = Rejected("The specified bucket is not valid.", "InvalidBucketName", 400, "create it")
    error.subject = "bucket ab"
    assert (
        str(error)
        == "bucket ab: cannot create it: The specified bucket is not valid. (InvalidBucketName, "
        "HTTP 400)"
    )


@pytest.mark.parametrize(
    ("size", "parity", "online", "read", "write", "may_lose"),
    [
        (3, 1, 3, 2, 2, 1),
        (3, 1, 2, 2, 2, 0),
        (3, 1, 1, 2, 2, 0),
        (4, 2, 4, 2, 3, 1),
        (12, 4, 12, 8, 8, 4),
        (6, 3, 5, 3, 4, 1),
        (1, 0, 1, 1, 1, 0),
    ],
)
def test_cluster_info_computes_read_and_write_quorum_from_drive_count_and_parity(
    size, parity, online, read, write, may_lose
):
    drives = [
        {
            "pool_index": 0,
            "set_index": 0,
            "disk_index": number,
            "state": "ok" if number < online else "offline",
            "totalspace": 100,
            "availspace": 50,
        }
        for number in range(size)
    ]
    info = shape(
        {
            "servers": [
                {"endpoint": "a:9000", "state": "online", "drives": drives, "poolNumber": 1}
            ],
            "backend": {
                "backendType": "Erasure",
                "standardSCParity": parity,
                "totalSets": [1],
                "totalDrivesPerSet": [size],
            },
        }
    )
    (found,) = info["sets"]
    assert (found["read_quorum"], found["write_quorum"], found["may_still_lose"]) == (
        read,
        write,
        may_lose,
    )
    assert found["write_quorum_met"] is info["write_quorum"] is (online >= write)
    assert info["capacity"]["usable_total"] == 100 * (size - parity)


def test_cluster_info_handles_a_server_that_is_still_initializing():
    info = shape({"mode": "initializing"})
    assert (
        info["mode"] == "initializing" and info["servers"] == [] and info["write_quorum"] is False
    )
