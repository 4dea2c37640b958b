# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validation of pool changes, and of the free space for a decommission."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import capacity, pools
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.topology import plan

DRIVE = "/mnt/minio/drive1"
FIRST, SECOND, THIRD = (
    [f"minio{number}" for number in numbers] for numbers in ((1, 2, 3), (4, 5, 6), (7, 8, 9))
)
GIB = 2**30


def planned(*pools: list[str]) -> dict[str, Any]:
    return plan([{"hosts": hosts, "drives": [DRIVE]} for hosts in pools])


def cluster(
    *pools: list[str],
    states: dict[int, str] | None = None,
    broken: tuple[str, ...] = (),
    rebalance: str = "none",
) -> dict[str, Any]:
    """Build a result of the module cluster_info. `states` sets the decommission state of pools, by pool index."""
    return {
        "drives": [
            {
                "endpoint": f"https://{host}:9000{DRIVE}",
                "server": f"{host}:9000",
                "state": "offline" if host in broken else "ok",
                "healing": False,
                "pool": index,
            }
            for index, hosts in enumerate(pools)
            for host in hosts
        ],
        "pools": [
            {
                "index": index,
                "name": str(index),
                "state": (states or {}).get(index, "serving"),
                "total": 100 * GIB,
                "free": 60 * GIB,
            }
            for index in range(len(pools))
        ],
        "rebalance": {"state": rebalance},
    }


CHANGES = [
    ("a pool is appended", planned(FIRST, SECOND), cluster(FIRST), "append", SECOND, [], ""),
    ("pool is already added", planned(FIRST, SECOND), cluster(FIRST, SECOND), "append", [], [], ""),
    (
        "a pool is prepended",
        planned(SECOND, FIRST),
        cluster(FIRST),
        "append",
        SECOND,
        [],
        "can only be appended",
    ),
    (
        "pools are reordered",
        planned(SECOND, FIRST),
        cluster(FIRST, SECOND),
        "append",
        [],
        [],
        "can only be appended",
    ),
    (
        "a pool loses a host",
        planned(FIRST[:2], SECOND),
        cluster(FIRST),
        "append",
        FIRST[:2] + SECOND,
        FIRST,
        "can only be appended",
    ),
    (
        "append during a decommission",
        planned(FIRST, SECOND),
        cluster(FIRST, states={0: "active"}),
        "append",
        SECOND,
        [],
        "being decommissioned; wait until it has finished, or stop it by adding -e minio_topology_stop=true",
    ),
    (
        "append during a rebalance",
        planned(FIRST, SECOND),
        cluster(FIRST, rebalance="active"),
        "append",
        SECOND,
        [],
        "a rebalance is running",
    ),
    (
        "append while a drive is offline",
        planned(FIRST, SECOND),
        cluster(FIRST, broken=("minio2",)),
        "append",
        SECOND,
        [],
        "Start a stopped node with start.yml",
    ),
    (
        "a pool is missing",
        planned(FIRST),
        cluster(FIRST, SECOND),
        "append",
        [],
        SECOND,
        "decommission.yml",
    ),
    (
        "remove a decommissioned pool",
        planned(FIRST),
        cluster(FIRST, SECOND, states={1: "complete"}),
        "remove",
        [],
        SECOND,
        "",
    ),
    (
        "remove the first pool",
        planned(SECOND),
        cluster(FIRST, SECOND, states={0: "complete"}),
        "remove",
        [],
        FIRST,
        "",
    ),
    (
        "remove a pool that is in use",
        planned(FIRST),
        cluster(FIRST, SECOND),
        "remove",
        [],
        SECOND,
        "still holds objects (serving)",
    ),
    (
        "remove a partly decommissioned pool",
        planned(FIRST),
        cluster(FIRST, SECOND, states={1: "active"}),
        "remove",
        [],
        SECOND,
        "still holds objects (active)",
    ),
    ("pool is already removed", planned(FIRST), cluster(FIRST), "remove", [], [], ""),
    (
        "remove one pool and add another",
        planned(FIRST, THIRD),
        cluster(FIRST, SECOND),
        "remove",
        sorted(THIRD),
        SECOND,
        "can only be appended",
    ),
]


@pytest.mark.parametrize(
    ("_what", "wanted", "info", "kind", "added", "removed", "problem"),
    CHANGES,
    ids=[row[0] for row in CHANGES],
)
def test_adding_or_removing_pools_is_rejected_only_if_it_is_unsafe(
    _what, wanted, info, kind, added, removed, problem
):
    found = pools.change(wanted, info, kind)
    assert (found["added"], found["removed"]) == (added, removed)
    assert all(host in found["note"] for host in added + removed)
    assert (
        any(problem in text for text in found["problems"]) if problem else found["problems"] == []
    )


@pytest.mark.parametrize(
    ("number", "limit", "problem"),
    [
        (2, 85, ""),
        (2, 75, "80 % full, more than 75 %"),
        (
            3,
            85,
            "minio_topology_pool is 3, but there is no such pool; the cluster has pool 1 (/mnt/minio/drive1 on minio1, minio2, minio3), serving; pool 2",
        ),
    ],
)
def test_decommissioning_requires_an_existing_pool_and_free_space_in_the_other_pools(
    number, limit, problem
):
    found = pools.room(cluster(FIRST, SECOND), number, limit)
    assert (
        any(problem in text for text in found["problems"]) if problem else found["problems"] == []
    )


def test_last_active_pool_cannot_be_decommissioned():
    assert (
        "no other pool accepts objects"
        in pools.room(cluster(FIRST, SECOND, states={0: "complete"}), 2, 85)["problems"][0]
    )


@pytest.mark.parametrize(("state", "stop"), [("failed", False), ("active", True)])
def test_move_is_stopped_before_the_nodes_get_another_pool(state, stop):
    info = cluster(FIRST, SECOND, states={0: state})
    found = pools.change(planned(FIRST, SECOND, THIRD), info, "append", stop)
    assert found["problems"] == []
    assert found["first"] == [{"action": "cancel_decommission", "pool": "0"}]


def test_default_parity_does_not_change_with_the_first_pool():
    info = cluster(FIRST, [*SECOND, "minio7"], states={0: "complete"})
    info["backend"] = {"standard_parity": 1}
    listed = [{"hosts": [*SECOND, "minio7"], "drives": [DRIVE]}]
    (problem,) = pools.change(plan(listed), info, "remove")["problems"]
    assert "from EC:1 to EC:2" in problem and "set minio_server_parity: 1." in problem
    for parity in (1, 2):
        assert pools.change(plan(listed, parity=parity), info, "remove")["problems"] == []


def test_half_done_removal_goes_on_although_an_unpatched_node_passes_on_other_pool_numbers():
    info = cluster(FIRST, SECOND, states={0: "complete"}, broken=("minio4",))
    info["servers"] = [{"endpoint": "minio4:9000", "state": "initializing"}]
    info["drives"][3]["pool"] = 0
    found = pools.change(planned(SECOND), info, "remove")
    assert (found["problems"], found["removed"]) == ([], FIRST)


def test_plan_of_a_decommission_names_hosts_and_drives():
    note = pools.room(cluster(FIRST, SECOND), 2, 85)["note"]
    assert note.startswith(f"pool 2 ({DRIVE} on minio4, minio5, minio6) is serving")


def test_decommission_needs_all_drives_of_its_target_only():
    assert pools.room(cluster(FIRST, SECOND, broken=("minio2",)), 1, 85)["problems"] == []
    (problem,) = pools.room(cluster(FIRST, SECOND, broken=("minio2",)), 2, 85)["problems"]
    assert f"offline (minio2:{DRIVE})" in problem


@pytest.mark.parametrize(
    ("free", "state", "total", "step"),
    [
        ((60, 60), "serving", "400 GiB usable, 240 GiB free (40 % full)", "nothing is left"),
        ((0, 100), "serving", "400 GiB usable, 200 GiB free (50 % full)", "run rebalance.yml"),
        ((0, 30), "serving", "400 GiB usable, 60 GiB free (85 % full)", "with expand.yml"),
        ((100, 60), "complete", "200 GiB usable, 120 GiB free (40 % full)", "remove_pool.yml"),
        ((80, 60), "canceled", "200 GiB usable, 120 GiB free (40 % full)", "recommission=true"),
    ],
)
def test_last_lines_give_the_capacity_and_the_next_step(free, state, total, step):
    info = cluster(FIRST, SECOND, states={0: state})
    info["backend"] = {"standard_parity": 1}
    info["sets"] = [{"pool": pool, "set": 0, "data": 2} for pool in (0, 1)]
    for number, drive in enumerate(info["drives"]):
        # The fullest drive limits its set.
        drive.update(set=0, total=100 * GIB, available=(free[drive["pool"]] + number % 3) * GIB)
    first, *_pools, last = capacity.summary(info)
    assert first == f"Capacity: {total}, EC:1" and last.startswith("Next: ") and step in last
