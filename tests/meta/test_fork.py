# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tracker of the fork's commits names real patches and tests, and leaves nothing serious open."""

from __future__ import annotations

import re
from collections import Counter

from patches.tools import fork
from tests.support import ROOT

ROWS = fork.rows()
PATCHES = {path.name for path in (ROOT / "patches/current").iterdir() if path.is_dir()} | {
    "library"
}
TESTS = {
    name
    for path in (*ROOT.glob("tests/**/*.py"), *ROOT.glob("patches/current/**/*_test.go"))
    for name in re.findall(r"^\s*(?:def|func) ((?:test_|Test|Fuzz)\w+)", path.read_text(), re.M)
}


def named_tests(row):
    return set(re.findall(r"`((?:test_|Test[A-Z]|Fuzz[A-Z])\w*)[`[]", row.evidence))


def test_each_commit_has_one_row_with_known_classes():
    assert [name for name, count in Counter(row.commit for row in ROWS).items() if count > 1] == []
    for row in ROWS:
        assert re.fullmatch(rf"[0-9a-f]{{{fork.DIGITS}}}", row.commit), row
        assert row.effect in ("loss", "access", "crash", "wrong", "minor", "none"), row
        assert row.reach in (("-",) if row.effect == "none" else ("default", "feature", "off")), row
        assert row.verdict in ("fixed", "not affected", "switched off", "open"), row
        assert row.fault and row.evidence, row


def test_fixed_row_names_a_patch_and_a_test():
    assert [
        row.commit
        for row in ROWS
        if row.verdict == "fixed"
        if not (named_tests(row) and PATCHES & set(re.findall(r"`([\w-]+)`", row.evidence)))
    ] == []


def test_named_tests_exist():
    assert {name: row.commit for row in ROWS for name in named_tests(row) - TESTS} == {}


def test_no_loss_access_or_crash_within_reach_is_open():
    assert [
        row.commit
        for row in ROWS
        if row.effect in ("loss", "access", "crash") and row.reach != "off"
        if row.verdict == "open"
    ] == []


def test_guide_states_how_far_the_tracker_reaches():
    guide = " ".join((ROOT / "docs/patches.md").read_text().split())
    last, count = ROWS[-1], sum(row.verdict == "open" for row in ROWS)
    assert (
        f"up to `{last.commit}` of {last.date}, and {count} of its {len(ROWS)} rows are open"
        in guide
    )
