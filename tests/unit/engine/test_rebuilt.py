# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a new expiry rule looks for the record of a rebuild, and what an error there means."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import Observed, Outcome
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import rebuilt


def written(url: str, **rule) -> Outcome:
    wanted = want(rebuilt.BUCKET, {"name": "data", "lifecycle": [{"id": "old", **rule}]})
    observed = Observed({"lifecycle": []})
    outcome = Outcome(wanted, plan(wanted, observed), observed=observed)
    client = Client(Connection([url], "access", "the-secret-key", retries=0))
    with rebuilt.expiry_held_back(client, [outcome]):
        return outcome


def test_rule_is_written_if_the_load_balancer_closes_the_admin_api(serve):
    url, seen = serve(lambda _line: (403, b"<html><body>403 Forbidden<hr></body></html>"))
    outcome = written(url, expire_days=7)
    assert outcome.plan.changes("lifecycle") and outcome.error is None
    assert "list-canned-policies" in seen[-1]


@pytest.mark.parametrize("status", [429, 500])
def test_rule_is_not_written_if_the_server_fails_to_read_the_record(serve, status):
    url, _seen = serve(lambda _line: (status, b""))
    with pytest.raises(Rejected):
        written(url, expire_days=7)


@pytest.mark.parametrize(
    "rule", [{"transition_tier": "COLD"}, {"expire_days": 7, "enabled": False}]
)
def test_rule_that_expires_nothing_costs_no_request(serve, rule):
    url, seen = serve(lambda _line: (500, b""))
    assert written(url, **rule).plan.changes("lifecycle") and seen == []
