# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bearer token opens only what it was made for, and its holder cannot choose its claims."""

from __future__ import annotations

import hmac
import json
import time
from typing import Any

import pytest

from tests.server.regression.exploits.site import token
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly


def bearer(secret: str, **claims: Any) -> dict[str, str]:
    signed = token("HS512", lambda text: hmac.digest(secret.encode(), text, "sha512"), **claims)
    return {"Authorization": f"Bearer {signed}", "X-Minio-Time": str(time.time_ns())}


@fixed_by("bearer-tokens", fails_on="2.0.0")
def test_only_the_token_of_a_node_reads_a_drive(nodes: Nodes) -> None:
    def reads(headers: dict[str, str]) -> bool:
        path = f"/minio/storage{nodes.drive(1)}/v63/rfile"
        query = {"vol": ".minio.sys", "fp": "format.json", "offset": "0", "length": "10"}
        return nodes.request(1, "GET", path, query, headers, keys=None).status == 200

    root, secret = ROOT_USER
    scraper = json.loads(nodes.mc(1, "admin", "prometheus", "generate", "s3", "--json"))
    others = {
        "mc's token for Prometheus": {
            **bearer(secret),
            "Authorization": f"Bearer {scraper['bearerToken']}",
        },
        "another token for Prometheus": bearer(secret, accessKey=root, iss="prometheus"),
        # The server signs it for a login whose subject has root's name at the identity provider.
        "a session token": bearer(secret, accessKey="TEMPORARY", sub=root),
    }
    assert reads(bearer(secret, accessKey=root, sub=root))
    assert [name for name, headers in others.items() if reads(headers)] == []


@fixed_by("bearer-tokens", fails_on="2.0.0", count=1, standalone=["drive"])
def test_metrics_are_authorized_for_the_stored_account(nodes: Nodes) -> None:
    def scrapes(key: str, secret: str = "the-secret", **claims: Any) -> bool:
        headers = bearer(secret, sub=key, iss="prometheus", **claims)
        path = "/minio/metrics/v3/system/cpu"
        return nodes.request(1, "GET", path, None, headers, keys=None).status == 200

    allow = {"Effect": "Allow", "Action": ["admin:Prometheus"]}
    condition = {"StringEquals": {"aws:username": "monitor"}}
    policy = nodes.directory / "policy.json"
    policy.write_text(
        json.dumps({"Version": "2012-10-17", "Statement": [{**allow, "Condition": condition}]})
    )
    nodes.mc(1, "admin", "policy", "create", "s3", "scrape", str(policy))
    for user in ("monitor", "other"):
        nodes.mc(1, "admin", "user", "add", "s3", user, "the-secret")
        nodes.mc(1, "admin", "policy", "attach", "s3", "scrape", "--user", user)
        keys = (f"--access-key={user}-key", "--secret-key=the-secret")
        nodes.mc(1, "admin", "user", "svcacct", "add", "s3", user, *keys)
    assert scrapes(*ROOT_USER) and scrapes("monitor")
    assert {
        "a key of the permitted user": scrapes("monitor-key"),
        "a user who claims that name": scrapes("other", username="monitor"),
        "a key that claims it": scrapes("other-key", username="monitor"),
    } == {
        "a key of the permitted user": True,
        "a user who claims that name": False,
        "a key that claims it": False,
    }
