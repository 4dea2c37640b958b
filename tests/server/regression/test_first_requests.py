# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first requests to a new bucket and to a site that starts again; negations in new policies."""

from __future__ import annotations

import json
import threading
import time
import zipfile
from xml.sax.saxutils import escape

import pytest

from tests.server.regression.contention import ENCRYPTION, ENVIRONMENT, LOCKED
from tests.server.regression.test_integrity_accounts import ADMIN, SECRET, add_user
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.server.regression.test_revocations import add_grantee, admin, logins, token, wrong
from tests.support.builds import released, updates_from
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import link_sites, other_site
from tests.support.s3 import DEFAULT_RETENTION, Response, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ONE = {"fails_on": "1.5.0", "count": 1, "drives": 2}


def protection(bucket: str) -> dict[str, bytes]:
    deny = {
        "Effect": "Deny",
        "Principal": "*",
        "Action": "s3:PutObject",
        "Resource": f"{ARN}{bucket[1:]}/closed",
    }
    return {"Policy": document(deny), "ObjectLock": DEFAULT_RETENTION, "Encryption": ENCRYPTION}


def create(
    site: Nodes, bucket: str, settings: dict[str, bytes], headers=LOCKED, **more
) -> Response:
    body = "".join(f"<{name}>{escape(text.decode())}</{name}>" for name, text in settings.items())
    for name in ("Oracle1Settings", "CreateBucketConfiguration"):
        body = f"<{name}>{body}</{name}>"
    return site.request(1, "PUT", bucket, None, headers, body.encode(), **more)


def assert_protected(site: Nodes, node: int, bucket: str) -> None:
    assert site.put(node, f"{bucket}/closed", b"x").status == 403
    must(site.put(node, f"{bucket}/{node}", b"x"))
    found = must(site.request(node, "HEAD", f"{bucket}/{node}"))
    assert found.headers.get("x-amz-object-lock-mode") == "COMPLIANCE"
    assert found.headers.get("x-amz-server-side-encryption") == "AES256"


def await_bucket(site: Nodes, bucket: str) -> None:
    """Return with the first upload that the bucket takes."""
    end = time.monotonic() + 120
    while site.put(1, f"{bucket}/closed", b"x").status in (404, 503) and time.monotonic() < end:
        pass


@fixed_by("bucket-starts-protected", fails_on="1.5.0", environment=ENVIRONMENT)
def test_bucket_has_its_settings_on_all_nodes_and_sites_from_its_creation(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        must(create(nodes, "/new", protection("/new")))
        for side, node in ((site, 1), *((nodes, node) for node in nodes.all)):
            assert_protected(side, node, "/new")


@fixed_by("bucket-starts-protected", **ONE, environment=ENVIRONMENT)
def test_site_that_was_down_gets_a_bucket_together_with_its_settings(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        site.kill(1)
        must(nodes.request(1, "PUT", "/new", None, LOCKED))
        for query, text in zip(
            ("policy", "object-lock", "encryption"), protection("/new").values()
        ):
            must(nodes.set(1, "/new", query, text))
        site.start(1)
        await_bucket(site, "/new")
        assert site.list(1, "/new").all("Key") == []
        assert_protected(site, 1, "/new")


@updates_from("1.5.0")
@fixed_by(
    "bucket-starts-protected", passes_unpatched=True, count=1, drives=2, environment=ENVIRONMENT
)
def test_site_of_the_previous_release_gets_the_settings_after_the_bucket(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        site.restart(released("1.5.0"))
        link_sites(nodes, site)
        must(create(nodes, "/new", protection("/new")))
        for query in ("policy", "encryption"):
            assert site.get(1, "/new", **{query: ""}).status == 200
        assert site.get(1, "/new", **{"object-lock": ""}).one("Mode") == "COMPLIANCE"
        must(site.request(1, "PUT", "/from-old"))
        assert nodes.get(1, "/from-old", versioning="").one("Status") == "Enabled"


@fixed_by("bucket-starts-protected", **ONE)
def test_setting_that_is_invalid_or_not_permitted_creates_no_bucket(nodes: Nodes) -> None:
    creating = {"Effect": "Allow", "Action": "s3:CreateBucket", "Resource": f"{ARN}*"}
    must(add_policy(nodes, "creating", document(creating)))
    add_grantee(nodes, "creator", policy="creating")
    good, creator = protection("/new"), {"keys": ("creator", SECRET)}
    for code, settings, more in (
        ("MalformedPolicy", {"Policy": protection("/other")["Policy"]}, {}),
        ("NotImplemented", {"Encryption": ENCRYPTION}, {}),
        ("InvalidBucketState", {"ObjectLock": DEFAULT_RETENTION}, {}),
        ("MalformedXML", {"Tagging": b"<"}, {}),
        ("AccessDenied", {"Policy": good["Policy"]}, creator),
        ("AccessDenied", {"Versioning": b"true"}, creator),
    ):
        assert create(nodes, "/new", settings, {}, **more).all("Code") == [code]
    assert nodes.request(1, "HEAD", "/new").status == 404


def first_status(site: Nodes, user: str) -> int:
    """Start the site, and return its first verdict on this user."""
    site.start(1, wait=False)
    end = time.monotonic() + 60
    while time.monotonic() < end:
        try:
            status = site.request(1, "GET", "/probe", keys=(user, SECRET)).status
        except OSError:
            status = 0
        if status in (200, 403):
            break
    return status


@fixed_by("revocations-stay", **ONE)
def test_site_that_starts_asks_for_revocations_before_it_serves(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        for name in ("leaver", "stayer"):
            add_user(nodes, name)
        until("the users", lambda: not wrong([site], logins("leaver stayer"), {}))
        site.kill(1)
        admin(nodes, "user rm s3 leaver")
        # A slow response leaves time for a request.
        nodes.freeze(1)
        thaw = threading.Timer(2, nodes.thaw, [1])
        try:
            site.start(1, wait=False)
            until("the accounts", lambda: site.get(1, f"{ADMIN}/list-users").status == 200)
        finally:
            thaw.start()
        assert wrong([site], logins("stayer"), logins("leaver")) == []
        thaw.join()

        site.kill(1)
        nodes.freeze(1)
        assert first_status(site, "stayer") == 200


@fixed_by("revocations-stay", **ONE)
def test_tokens_of_a_linked_site_survive_its_restart(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        add_user(nodes, "bearer")
        tokens = {"token": token(nodes, "bearer")}
        for _bucket in range(20):  # Other builds load the buckets before the links.
            nodes.bucket()
        site.kill(1)
        nodes.restart()
        until(
            "the links",
            lambda: b'"enabled":true' in nodes.get(1, f"{ADMIN}/site-replication/info").body,
        )
        assert wrong([nodes], tokens, {}) == []


@fixed_by("deny-binds-everybody", **ONE)
def test_iam_policy_with_a_negation_that_differs_from_aws_is_rejected(nodes: Nodes) -> None:
    def listing(operator: str) -> bytes:
        statement = {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": f"{ARN}probe"}
        return document(statement | {"Condition": {operator: {"aws:username": "other"}}})

    for operator in ("ForAnyValue:StringNotEquals", "ForAllValues:StringNotLike"):
        refusal = add_policy(nodes, "negated", listing(operator))
        assert refusal.status == 400 and operator.encode() in refusal.body
    must(add_policy(nodes, "plain", listing("ForAnyValue:StringEquals")))
    # An import stores what another build has accepted.
    with zipfile.ZipFile(archive := nodes.directory / "iam.zip", "w") as packed:
        stored = {"negated": json.loads(listing("ForAnyValue:StringNotEquals"))}
        packed.writestr("iam-assets/policies.json", json.dumps(stored))
    nodes.mc(1, "admin", "cluster", "iam", "import", "s3", str(archive))
    add_grantee(nodes, "reader", policy="negated")
    nodes.restart()
    assert wrong([nodes], logins("reader"), {}) == []
