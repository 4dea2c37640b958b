# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the manual's procedure for a leaked credential, an intruder has nothing left.

MODEL_SEED=N repeats the extended runs of that seed.
"""

from __future__ import annotations

import datetime
import os
from collections.abc import Sequence
from pathlib import Path

import pytest

from tests.modules.intrusion.company import ACCOUNTS, Case, company
from tests.modules.intrusion.intruder import Intruder, Keys, has_access
from tests.releases import COMMITS, check_out
from tests.support.builds import EXTENDED, released
from tests.support.waiting import eventually

SEED = int(os.environ.get("MODEL_SEED") or datetime.date.today().toordinal())
GUEST = Keys("guest", "the-secret-of-the-guest")
# With LDAP, the manifest's users are access keys, which have no sessions and no keys.
CASES = [
    Case(leak, ldap, linked)
    for leak in ACCOUNTS
    for ldap in (False, True)
    for linked in (False, True)
    if not (ldap and leak in ("session", "service account"))
]
# For each fault of 2.0.0: its case, the moves that show it, and what is left.
FAULTS = {
    "master secret": (Case("master secret"), ["key"], "at site 1"),
    "replaced key": (Case("user"), ["replace_key"], "app-device at site 1"),
    "key of a key": (Case("service account"), ["key"], "at site 1"),
    "copied key": (Case("user", ldap=True, linked=True), ["key"], "app at site 2"),
}


@pytest.fixture
def intrusion(request, tmp_path: Path, second):
    def play(case: Case, seed: int, moves: Sequence[str] = Intruder.MOVES, **release) -> None:
        directory = request.getfixturevalue("directory") if case.ldap else None
        with company(tmp_path, case, directory, **release) as firm:
            intruder = Intruder(firm.sites, second, firm.leaked(), GUEST)
            if case.leak == "master secret":
                intruder.held += [firm.keys("user:former"), firm.keys("user:bystander")]
                firm.manifest["users"] = [
                    one for one in firm.manifest["users"] if one["name"] != "former"
                ]
            assert intruder.reach()
            intruder.play(seed, moves)
            print(intruder.done)
            if case == Case("root") and moves == Intruder.MOVES:
                assert set(moves) - set(intruder.done) == {"ldap_attachment"}

            def meanwhile() -> None:
                intruder.log_in()
                # The manual has root's procedure for anybody who may have exported secret keys.
                if ACCOUNTS[case.leak] == "root":
                    intruder.export()

            meanwhile()
            firm.respond(meanwhile)
            # Linked sites send their changes a moment later.
            eventually(lambda: not intruder.reach(), 10 * case.linked)
            left = intruder.reach()
            assert not left, "\n".join([f"left: {left}", *firm.log])
            assert has_access(firm.sites[0], firm.keys("user:bystander"))

    return play


@pytest.mark.parametrize(
    "case",
    [pytest.param(one, marks=[] if one == Case("root") else pytest.mark.nightly) for one in CASES],
    ids=str,
)
@pytest.mark.parametrize("seed", [1, pytest.param(SEED, marks=EXTENDED, id="today")])
def test_intruder_has_nothing_left(intrusion, case: Case, seed: int) -> None:
    intrusion(case, seed + CASES.index(case))


@pytest.mark.nightly
@pytest.mark.extended
@pytest.mark.parametrize("fault", FAULTS)
def test_generator_finds_the_faults_of_2_0_0(intrusion, tmp_path: Path, fault: str) -> None:
    (case, moves, symptom), checkout = FAULTS[fault], tmp_path / "2.0.0"
    checkout.mkdir()
    check_out(COMMITS["2.0.0"], checkout)
    with pytest.raises(AssertionError, match=f"^left: .*{symptom}"):
        intrusion(case, 1, moves, executable=released("2.0.0"), checkout=checkout)


@pytest.mark.nightly
@pytest.mark.extended
def test_key_that_the_server_of_2_0_0_has_copied_to_a_site_is_named(intrusion) -> None:
    intrusion(FAULTS["copied key"][0], 1, ["policy"], executable=released("2.0.0"))
