# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the manual's procedure for a leaked credential, an intruder has nothing left."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from tests.modules.intrusion.company import Case, company
from tests.modules.intrusion.intruder import Intruder, Keys, has_access
from tests.support.waiting import eventually

GUEST = Keys("guest", "the-secret-of-the-guest")
# Each case with its seed.
CASES = {
    Case("root"): 21,
    Case("user"): 1,
    Case("user", ldap=True, linked=True): 4,
    Case("administrator", ldap=True): 19,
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
            intruder.play(seed, moves)
            print(intruder.done)
            assert intruder.reach()
            firm.respond()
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
def test_intruder_has_nothing_left(intrusion, case: Case) -> None:
    intrusion(case, CASES[case])
