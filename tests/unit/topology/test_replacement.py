# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drive replacement plans, and the fault tolerance of erasure sets during a replacement."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import replacement
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.topology import plan

NODES = ["minio1", "minio2", "minio3"]
PATH = "/mnt/minio/drive1"
PLAN = plan([{"hosts": NODES, "drives": [PATH]}])
DEPLOYMENT = "0e0a1b3c-5f57-4d0b-9a76-0d3d3b0a1b2c"
OLD, NEW = "8:16", "8:32"


def held(this: str = "two", deployment: str = DEPLOYMENT) -> dict[str, Any]:
    return {"deployment_id": deployment, "this": this, "sets": [["one", "two", "three"]]}


def drive(
    mounted: str | None = OLD, device: str = NEW, signature: str = "", **values: Any
) -> dict[str, Any]:
    """Build the facts of the drive on minio2 that is being replaced. `mounted` and `device` are major:minor device numbers."""
    return {
        "path": PATH,
        "mounted": mounted is not None,
        "mount": {"number": mounted, "source": "/dev/sdb"} if mounted else None,
        "device": {"block": True, "number": device, "path": "/dev/sdc", "signature": signature},
        "content": [],
        "format_json": held(),
        "format_error": "",
        **values,
    }


def info(**states: str) -> dict[str, Any]:
    """A result of cluster_info with the given drive state per node. The default is ok."""
    return {
        "drives": [
            {
                "endpoint": f"https://{node}:9000{PATH}",
                "healing": states.get(node) == "healing",
                "state": "ok" if states.get(node) == "healing" else states.get(node, "ok"),
            }
            for node in NODES
        ]
    }


DEAD = {"format_json": None, "format_error": "Input/output error"}
CASES = [
    ("failed drive, new device listed", drive(**DEAD), info(minio2="faulty"), False, "swap", ""),
    (
        "missing drive, new device is blank",
        drive(None, format_json=None),
        info(minio2="offline"),
        False,
        "mount",
        "",
    ),
    (
        "failed drive, still listed",
        drive(OLD, OLD, **DEAD),
        info(minio2="faulty"),
        False,
        "watch",
        "set the device, uuid or label of the new drive",
    ),
    ("new drive already mounted", drive(OLD, OLD), info(), False, "watch", ""),
    (
        "new drive mounted and empty",
        drive(OLD, OLD, format_json=None),
        info(minio2="unformatted"),
        False,
        "watch",
        "",
    ),
    ("healthy drive", drive(), info(), False, "swap", "minio_topology_healthy=true"),
    (
        "healthy drive on a stopped server",
        drive(),
        info(minio2="offline"),
        False,
        "swap",
        "minio_topology_healthy=true",
    ),
    ("healthy drive, replacement allowed", drive(), info(), True, "swap", ""),
    (
        "healthy drive while another is offline",
        drive(),
        info(minio1="offline"),
        True,
        "swap",
        "would lose write quorum",
    ),
    (
        "failed drive still in the inventory",
        drive(OLD, OLD, **DEAD),
        info(minio2="faulty"),
        False,
        "watch",
        "still lists it",
    ),
    (
        "failed drive while another is offline",
        drive(**DEAD),
        info(minio1="offline", minio2="faulty"),
        False,
        "swap",
        "cannot be rebuilt",
    ),
    (
        "failed drive while another is healing",
        drive(**DEAD),
        info(minio1="healing", minio2="faulty"),
        False,
        "swap",
        "cannot be rebuilt",
    ),
]


@pytest.mark.parametrize(
    ("_what", "facts", "seen", "healthy", "action", "problem"), CASES, ids=[row[0] for row in CASES]
)
def test_drive_replacement_is_planned_from_the_drives_state_and_refused_if_unsafe(
    _what, facts, seen, healthy, action, problem
):
    found = replacement.plan_replacement(facts, "minio2", PLAN, seen, healthy)
    assert found["action"] == action and found["unmount"] == (action == "swap")
    assert (
        any(problem in text for text in found["problems"]) if problem else found["problems"] == []
    )


@pytest.mark.parametrize(("signature", "inspected"), [("", ""), ("xfs", "/dev/sdc")])
def test_replacement_drive_is_checked_for_data_only_if_it_has_a_file_system(signature, inspected):
    assert (
        replacement.plan_replacement(
            drive(None, signature=signature), "minio2", PLAN, info(minio2="offline")
        )["inspect"]
        == inspected
    )


# The drive facts of a cluster in which minio2's drive has failed. The failed drive's ID is still in the format.json on minio1.
HOSTS = {
    "minio1": {"drives": [drive(format_json=held("one"))]},
    "minio2": {"drives": [drive(**DEAD)]},
}


@pytest.mark.parametrize(
    ("found", "problem"),
    [
        ({"format_json": None}, ""),
        ({"format_json": held()}, ""),
        (
            {"format_json": held("three")},
            "is another drive of this cluster (drive ID three, expected two)",
        ),
        ({"format_json": held(deployment="another")}, "another deployment"),
        ({"format_json": None, "content": ["photos"]}, "holds files (photos)"),
        ({"format_json": None, "format_error": "broken"}, "cannot be read"),
    ],
)
def test_replacement_drive_must_be_empty_or_hold_the_data_of_this_mount_point(found, problem):
    problems = replacement.check_content(drive(**found), f"minio2:{PATH}", PLAN, HOSTS)
    assert any(problem in text for text in problems) if problem else problems == []


def test_replacement_drive_with_data_is_rejected_if_the_expected_drive_id_is_unknown():
    assert replacement.check_content(drive(), f"minio2:{PATH}", PLAN, {})


def test_fault_tolerance_is_reported_per_erasure_set():
    assert [item["text"] for item in replacement.margins(PLAN, info(minio3="offline"))] == [
        "set 1: 2 of 3 drives are online, write quorum 2, 0 may be lost"
    ]
    (beside,) = replacement.margins(PLAN, info(minio3="offline"), [f"minio2:{PATH}"])
    assert (
        beside["text"]
        == f"set 1: 1 of 2 drives other than minio2:{PATH} are online, write quorum 2, writes fail"
    )
    assert not beside["may_be_rebuilt"]
