# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each layout that preflight suggests passes preflight."""

from __future__ import annotations

import re

from hypothesis import example, given, settings
from hypothesis import strategies as st

from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.members import ordered
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.topology import plan

FIRST = [
    [],
    *(
        [{"hosts": hosts, "drives": drives}]
        for hosts, drives in ((3, 1), (3, 2), (3, 4), (4, 4), (6, 4))
    ),
]


def problems(shapes, parity):
    pools = [
        shape
        | {
            "hosts": [f"minio{n}" for n in range(shape["hosts"])],
            "drives": [f"/pool{number}/d{n}" for n in range(shape["drives"])],
        }
        for number, shape in enumerate(shapes)
    ]
    return plan(pools, parity=parity)["problems"]


@settings(max_examples=600, deadline=None, derandomize=True)
@given(
    st.sampled_from(FIRST),
    st.integers(1, 19),
    st.integers(1, 19),
    st.none() | st.integers(1, 8),
    st.none() | st.integers(2, 16),
)
@example(FIRST[1], 3, 4, None, None)
def test_each_suggestion_passes(first, hosts, drives, parity, size):
    if first and problems(first, parity):
        parity = None
    new = {"hosts": hosts, "drives": drives, "set_size": size}
    for problem in problems([*first, new], parity):
        advice = problem.rpartition("; ")[2].partition(", or accept")[0]
        if "docs/sizing.md" in advice:
            assert parity or size or hosts < 3, problem
            continue
        for way in advice.split(" or "):
            change = {key: int(count) for count, key in re.findall(r"(\d+) (hosts|drives)", way)}
            change |= {
                key: int(value) for key, value in re.findall(r"(set_size|parity): (\d+)", way)
            }
            other = change.pop("parity", parity)
            assert problems([*first, new | change], other) == [], problem


def test_pool_that_shares_hosts_has_the_same_order_before_and_after_it_is_added():
    pools = [{"hosts": list("bac")}, {"hosts": list("dabc")}]
    assert ordered(pools, []) == ordered(pools, list("bac")) == ordered(pools, list("bacd"))
    assert ordered(pools[1:], list("bacd")) == ordered(pools, [])[1:]
