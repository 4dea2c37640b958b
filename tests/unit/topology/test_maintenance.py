# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluation of the task results of heal.yml, decommission.yml and rebalance.yml."""

from __future__ import annotations

import base64
from types import SimpleNamespace

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._model.observed import Observed
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.operations import Operations
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import maintenance

UNTRACKED = {"redundancy": {"source": "none"}}


def operations(entries=(), **results):
    """Each keyword is a registered variable, with a result for each node."""
    hosts = {
        f"minio{number}": Observed(dict(zip(results, own)))
        for number, own in enumerate(zip(*results.values()), 1)
    }
    cluster = SimpleNamespace(on=hosts.get, playing=list(hosts), selected=list(hosts))
    return Operations(cluster, SimpleNamespace(entries=entries))


def test_list_of_names_is_split_at_commas_and_whitespace():
    assert maintenance.split_names(["a, b\nc", "", 123]) == ["a", "b", "c", "123"]
    assert maintenance.split_names("null, None") == ["null", "None"]
    assert maintenance.split_names(None) == []


@pytest.mark.parametrize(
    ("second", "unpatched"),
    [
        ({"redundancy": {"source": "none"}}, ["minio1", "minio2"]),
        ({"redundancy": {"source": "server"}}, []),
        ({"unreachable": True}, ["minio1"]),
    ],
)
def test_reachable_nodes_count_as_unpatched_if_none_reports_pending_repair_counts(
    second, unpatched
):
    assert operations(__minio_report_redundancy=[UNTRACKED, second]).unpatched == unpatched


def test_heal_report_lists_the_healed_buckets_whether_all_or_some_were_requested():
    heal = {"buckets": ["a", "b"], "problems": []}
    assert maintenance.heal_report([{"heal": heal}], []) == {
        "buckets": ["a", "b"],
        "bucket_settings": [],
        "problems": [],
        "advice": "",
        "not_checked": {},
    }
    assert maintenance.heal_report([{"heal": heal}], ["a"])["buckets"] == [heal]


def test_heal_report_for_unpatched_minio_also_lists_repaired_bucket_settings():
    nested = [["b/x/y", "a/x/y"], ["a/x/y"]]
    report = operations(
        __minio_report_redundancy=[UNTRACKED] * 3,
        __minio_heal_settings=[{"repaired": ["a"], "problems": ["settings differ"]}, {}, {}],
        __minio_heal_content=[
            *({"content": {"nested": {"names": names}}} for names in nested),
            {"msg": "no format.json"},
        ],
    ).heal_report([{"heal": {"buckets": [], "problems": ["object lost"]}}], [])
    assert report["bucket_settings"] == ["a"]
    assert report["problems"] == ["object lost", "settings differ"]
    assert report["not_checked"]["hidden_objects"] == ["a/x/y", "b/x/y"]


@pytest.mark.parametrize(
    ("second", "fixed"),
    [
        ({"running_release": "new"}, ["DATA-1", "DATA-7"]),
        ({"running_release": "old"}, ["DATA-1"]),
        ({"running_release": "other"}, []),
        ({}, []),
    ],
)
def test_data_loss_bug_counts_as_fixed_only_if_every_node_runs_a_fixed_release(second, fixed):
    entries = [
        {"component": "server", "release": "old", "fixed_faults": ["DATA-1"]},
        {"component": "server", "release": "new", "fixed_faults": ["DATA-1", "DATA-7"]},
        {"component": "client", "release": "new", "fixed_faults": ["DATA-2"]},
    ]
    running = [{"running_release": "new"}, second]
    assert operations(entries, __minio_topology_server=running).fixed_faults == fixed


@pytest.mark.parametrize(
    ("seen", "same"), [(["8:32"], True), (["8:16", "8:32"], True), (["8:16"], False), ([], False)]
)
def test_new_drive_counts_as_in_use_only_if_minio_sees_it_mounted_at_the_drive_path(seen, same):
    def table(devices):
        rows = ["1 0 8:1 / / rw", *(rf"2 1 {device} / /mnt/a\040b rw" for device in devices)]
        return {"content": base64.b64encode("\n".join(rows).encode()).decode()}

    assert maintenance.same_mount([table(seen), table(["8:32"])], "/mnt/a b") is same
