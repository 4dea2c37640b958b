# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Linked sites agree on their accounts after an outage."""

from __future__ import annotations

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import link_sites, other_site
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
SECRET = "the-secret-of-each-account"


@fixed_by("sites-heal-accounts", fails_on="1.3.0", count=1, drives=2)
def test_each_site_gets_the_accounts_that_were_added_or_disabled_without_it(nodes: Nodes) -> None:
    """There are several new users on each side, because upstream picks the source at random."""

    def user(side: Nodes, command: str) -> None:
        side.mc(1, "admin", "user", *command.split())

    def accepted(side: Nodes) -> set[str]:
        # None has a policy, so a valid key gets AccessDenied.
        return {
            name
            for name in valid | disabled
            if side.request(1, "GET", "/probe", keys=(name, SECRET)).one("Code") == "AccessDenied"
        }

    valid = {"owner", *(f"new-{side}{number}" for side in "ab" for number in range(5))}
    disabled = {"user-a", "user-b", "key-a", "key-b"}
    with other_site(nodes) as site:
        link_sites(nodes, site)
        user(nodes, f"add s3 owner {SECRET}")
        for letter in "ab":
            user(nodes, f"add s3 user-{letter} {SECRET}")
            user(nodes, f"svcacct add s3 owner --access-key=key-{letter} --secret-key={SECRET}")
        assert accepted(site) == {"owner", *disabled}
        site.stop(1)
        for letter, side, other in (("a", nodes, site), ("b", site, nodes)):
            user(side, f"disable s3 user-{letter}")
            user(side, f"svcacct disable s3 key-{letter}")
            for number in range(5):
                user(side, f"add s3 new-{letter}{number} {SECRET}")
            side.stop(1)
            other.start(1)
        site.start(1)
        eventually(lambda: accepted(nodes) == accepted(site) == valid, 180)
        assert (accepted(nodes) ^ valid, accepted(site) ^ valid) == (set(), set())
        for side in (nodes, site):
            refusals = (side.request(1, "GET", "/probe", keys=(name, SECRET)) for name in disabled)
            assert {answer.one("Code") for answer in refusals} == {"InvalidAccessKeyId"}
