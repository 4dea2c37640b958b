# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight compares the inventory's pools with the pools in each node's MinIO configuration, and with the formatted drives."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import system
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    pools as preflight_pools,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.topology import plan

DRIVE = "/mnt/minio/drive1"
ONE, TWO = ["minio1", "minio2", "minio3"], ["minio4", "minio5", "minio6"]
ODD = ["alpha", "beta", "gamma"]


def volume_list(*pools, scheme="https"):
    """Return the MinIO volume arguments that a node would have for these pools, each given as a list of host names."""
    planned = plan([{"hosts": hosts, "drives": [DRIVE]} for hosts in pools], scheme=scheme)
    return [[volume] for volume in planned["volumes"]] or [
        pool["args"] for pool in planned["config_pools"]
    ]


def servers(known, made):
    """Build the facts of nodes whose MinIO configuration has the pools `known`. Only the nodes in `made` have formatted drives."""
    return {
        name: {
            "pools": known,
            "drives": [
                {
                    "path": DRIVE,
                    "format_json": {"this": name} if name in made else None,
                    "format_error": "",
                }
            ],
        }
        for name in [*ONE, *TWO, *ODD]
    }


CASES = [
    ("unchanged", [ONE], volume_list(ONE), ONE, "", ""),
    ("nothing is stored yet", [ONE, TWO], volume_list(ONE), [], "", ""),
    ("bare hosts", [ONE], [], [], "", ""),
    ("another port and scheme", [ONE], volume_list(ONE, scheme="http"), ONE, "", ""),
    ("names without a pattern", [ODD], volume_list(ODD), ODD, "", ""),
    ("a new pool", [ONE, TWO], volume_list(ONE), ONE, "", "add it with playbooks/expand.yml"),
    ("a new pool, with expand.yml", [ONE, TWO], volume_list(ONE), ONE, "append", ""),
    ("interrupted expansion", [ONE, TWO], volume_list(ONE, TWO), ONE, "append", ""),
    (
        "a pool is left out",
        [ONE],
        volume_list(ONE, TWO),
        ONE,
        "",
        "lacks a pool of the cluster (minio{4...6}/mnt/minio/drive1 on",
    ),
    ("a pool is left out, with remove_pool.yml", [ONE], volume_list(ONE, TWO), ONE, "remove", ""),
    (
        "the first pool is left out",
        [TWO],
        volume_list(ONE, TWO),
        TWO,
        "",
        "lacks a pool of the cluster",
    ),
    (
        "another order",
        [TWO, ONE],
        volume_list(ONE, TWO),
        ONE + TWO,
        "",
        "changes existing pools",
    ),
    (
        "new pool inserted first",
        [TWO, ONE],
        volume_list(ONE),
        ONE,
        "append",
        "changes existing pools",
    ),
    (
        "a pool is exchanged",
        [ONE, ODD],
        volume_list(ONE, TWO),
        ONE + ODD,
        "remove",
        "changes existing pools",
    ),
]


@pytest.mark.parametrize(
    ("_what", "pools", "known", "made", "allowed", "problem"), CASES, ids=[row[0] for row in CASES]
)
def test_pool_layout_change_is_rejected_outside_the_expand_and_remove_playbooks(
    _what, pools, known, made, allowed, problem
):
    wanted = plan([{"hosts": hosts, "drives": [DRIVE]} for hosts in pools])
    problems = preflight_pools.compare(wanted, servers(known, made), allowed)
    assert len(problems) == bool(problem) and problem in "".join(problems), problems


CONFIGURATION = """# Ansible managed
version: v2
pools:
- args:
  - https://alpha:9000/mnt/minio/drive1
  - https://beta:9000/mnt/minio/drive1
  set-drive-count: 2
- args:
  - https://node{1...4}:9000/mnt/minio/drive1
"""


@pytest.mark.parametrize(
    ("environment", "configuration", "expected"),
    [
        ("", "", []),
        (
            'MINIO_ROOT_PASSWORD=secret\nMINIO_VOLUMES="https://a{1...3}/d https://b{1...3}/d"\n',
            "",
            [["https://a{1...3}/d"], ["https://b{1...3}/d"]],
        ),
        (
            "MINIO_OPTS=x\n",
            CONFIGURATION,
            [
                ["https://alpha:9000/mnt/minio/drive1", "https://beta:9000/mnt/minio/drive1"],
                ["https://node{1...4}:9000/mnt/minio/drive1"],
            ],
        ),
    ],
)
def test_minio_volumes_are_read_from_the_environment_file_or_config_yml(
    environment, configuration, expected
):
    assert system.pools(environment, configuration) == expected


def test_renaming_a_node_is_rejected_unless_an_outage_is_allowed():
    names = [ONE[0], ODD[0], *ONE[2:]]
    wanted, found = plan([{"hosts": names, "drives": [DRIVE]}]), servers(volume_list(ONE), names)
    (problem,) = preflight_pools.compare(wanted, found, renamed={ODD[0]: ONE[1]})
    assert f"{ONE[1]} to {ODD[0]}" in problem and "minio_server_allow_outage" in problem
    assert preflight_pools.compare(wanted, found, renamed={ODD[0]: ONE[1]}, allow_outage=True) == []
