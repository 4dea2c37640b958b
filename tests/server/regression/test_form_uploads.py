# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a POST upload stores, answers and records."""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
import re
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest
import requests

from tests.server.regression.test_object_copies import OLD_KEY, with_tls
from tests.server.regression.test_object_locks import add_account
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, Texts, must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}


def sign(nodes: Nodes, bucket: str, key: str, *conditions: Any, **fields: str) -> Texts:
    listed = [*conditions, *({name: value} for name, value in fields.items())]
    client = nodes.s3(signature_version="s3v4")
    return client.generate_presigned_post(bucket[1:], key, fields, listed)["fields"]


def post(
    nodes: Nodes, bucket: str, fields: Texts, data: bytes = b"x", name: str = "a", cut: int = 0
) -> Response:
    """Send a form without its last `cut` bytes."""
    form = requests.Request("POST", nodes.url(1), data=fields, files={"file": (name, data)})
    sent = form.prepare()
    kind = {"Content-Type": sent.headers["Content-Type"]}
    return nodes.request(1, "POST", bucket, None, kind, sent.body[: -cut or None], keys=None)


@fixed_by("incomplete-bodies", **ONE)
def test_form_without_its_end_stores_nothing(nodes: Nodes) -> None:
    """Its size was not compared with the policy either."""
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", b"old"))
    for conditions in ([], [["content-length-range", 0, 10]]):
        sent = post(nodes, bucket, sign(nodes, bucket, "key", *conditions), bytes(3 << 20), cut=999)
        assert (sent.status, nodes.get(1, f"{bucket}/key").body[:9]) == (400, b"old")


@fixed_by("s3-details", environment={"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="}, **ONE)
def test_form_gets_the_etag_that_a_read_gives(nodes: Nodes) -> None:
    bucket, cipher = nodes.bucket(), {"x-amz-server-side-encryption": "AES256"}
    created = post(nodes, bucket, sign(nodes, bucket, "key", success_action_status="201", **cipher))
    onward = sign(nodes, bucket, "key", success_action_redirect=nodes.url(1), **cipher)
    location = must(post(nodes, bucket, onward), 303).headers["location"]
    etag = nodes.get(1, f"{bucket}/key").etag
    assert must(created, 201).one("ETag").replace("&#34;", '"') == etag
    assert parse_qs(urlsplit(location).query)["etag"] == [etag]


def post_with_policy(nodes: Nodes, bucket: str, text: str) -> int:
    policy = base64.b64encode(text.encode())
    signature = base64.b64encode(hmac.digest(ROOT_USER[1].encode(), policy, hashlib.sha1))
    fields = {"AWSAccessKeyId": ROOT_USER[0], "signature": signature.decode()}
    return post(nodes, bucket, fields | {"key": "key", "policy": policy.decode()}).status


@fixed_by("post-policy-conditions", **ONE)
def test_policy_of_a_form_has_its_conditions_once(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    right, other = (json.dumps([{"bucket": bucket[1:]}, {"key": key}]) for key in ("key", "other"))
    start = '{"expiration": "2099-01-01T00:00:00Z", "conditions": '
    assert post_with_policy(nodes, bucket, f"{start}{right}}}") == 204
    for name in ("conditions", "Conditions", "condition\u017f"):
        assert post_with_policy(nodes, bucket, f'{start}{other}, "{name}": {right}}}') == 403, name


@fixed_by("post-policy-conditions", environment={"MINIO_PROMETHEUS_AUTH_TYPE": "public"}, **ONE)
def test_rejected_policy_does_not_stay_in_memory(nodes: Nodes) -> None:
    def goroutines() -> int:
        page = must(nodes.request(1, "GET", "/minio/metrics/v3/debug/go", keys=None)).body
        return int(re.findall(rb"(?m)^go_goroutines (\d+)", page)[0])

    bucket = nodes.bucket()
    before = goroutines()
    for _ in range(100):
        assert post_with_policy(nodes, bucket, '{"conditions": []}' * 500) == 403
    assert eventually(lambda: goroutines() < before + 50, 3)


@fixed_by("change-log", **ONE)
def test_audit_entry_of_a_form_names_its_signer(nodes: Nodes) -> None:
    receiver = Receiver()
    nodes.environment |= {
        "MINIO_AUDIT_WEBHOOK_ENABLE": "on",
        "MINIO_AUDIT_WEBHOOK_ENDPOINT": receiver.url,
    }
    nodes.restart()
    must(post(nodes, bucket := nodes.bucket(), sign(nodes, bucket, "key")))

    def entries() -> list[dict[str, Any]]:
        return [one for one in receiver.events if one["api"].get("name") == "PostPolicyBucket"]

    until("the audit entry", entries)
    assert entries()[0].get("accessKey") == ROOT_USER[0]


@fixed_by("canonical-names", **ONE)
def test_file_name_does_not_lead_out_of_the_signed_prefix(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for prefix in ("/uploads/", "uploads/"):
        fields = dict(sign(nodes, bucket, prefix + "${filename}"))
        for key, name in ((prefix + "${filename}/key", ".."), (prefix + "../key", "a")):
            assert post(nodes, bucket, fields | {"key": key}, name=name).status in (400, 403)
    assert not nodes.list(1, bucket).all("Key")


def statuses_under(nodes: Nodes, denied: Any, *forms: tuple[str, Texts]) -> list[int]:
    """Send forms, each with a signature version and fields, as a user whose policy has a Deny."""
    allow = {"Effect": "Allow", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::*"}
    statements = [allow, allow | {"Effect": "Deny", "Condition": denied}]
    keys, bucket, statuses = add_account(nodes, "sender", statements), nodes.bucket(), []
    for version, fields in forms:
        client = nodes.endpoint().boto3(*keys, signature_version=version)
        listed = [{name: value} for name, value in fields.items()]
        form = client.generate_presigned_post(bucket[1:], "key", dict(fields), listed)
        statuses.append(post(nodes, bucket, form["fields"]).status)
    return statuses


@fixed_by("deny-binds-everybody", count=1, standalone=["drive"])
def test_condition_sees_the_signature_version_of_a_form(nodes: Nodes) -> None:
    denied = {"StringNotEquals": {"s3:signatureversion": "AWS4-HMAC-SHA256"}}
    assert statuses_under(nodes, denied, ("s3", {}), ("s3v4", {})) == [403, 204]


@fixed_by("deny-binds-everybody", count=1, standalone=["drive"])
def test_condition_sees_the_customer_algorithm_of_a_form(nodes: Nodes) -> None:
    denied = {"Null": {"s3:x-amz-server-side-encryption-customer-algorithm": "false"}}
    with with_tls(nodes) as server:
        assert statuses_under(server, denied, ("s3v4", OLD_KEY), ("s3v4", {})) == [403, 204]
