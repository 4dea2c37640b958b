# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for applying a manifest, with two in-memory resource types of which one depends on the other."""

from __future__ import annotations

import itertools

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._engine import references
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import want
from ansible_collections.oracle1.minio.plugins.module_utils._engine.progress import Progress
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import apply
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import (
    manifest as manifest_module,
)
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.apply import (
    assume_empty,
    reconcile,
    report,
    survey,
)
from tests.unit.engine.in_memory import NOWHERE, SECRET, desired, unreadable

CLIENT = Client(Connection(**NOWHERE))
THERE = {"size": 1, "colour": "red"}


@pytest.fixture
def kinds(monkeypatch, memory):
    """Register two made-up resource types for the tests: `box`, and `thing`, which can depend on a box."""
    box = memory.kind("box")
    thing = memory.kind(
        "thing",
        after=("box",),
        references=lambda before, after: [("box", after["box"])] if after.get("box") else [],
    )
    manifest = {"things": thing, "boxes": box}
    monkeypatch.setattr(manifest_module, "MANIFEST", manifest)
    monkeypatch.setattr(apply, "MANIFEST", manifest)
    monkeypatch.setitem(references.EXISTS, "box", lambda source, name: name in memory.things)
    return manifest


def converge(desired_states, how="single", check=False, concurrency=1, path=None):
    return reconcile(CLIENT, desired_states, how, check, concurrency, Progress(path))[0]


@pytest.mark.parametrize("concurrency", [1, 4])
def test_resource_is_created_after_and_removed_before_its_dependency(memory, kinds, concurrency):
    memory.things = {"old": dict(THERE), "old-box": dict(THERE)}
    desired_states = [
        desired(kinds["things"], "new", box="new-box"),
        desired(kinds["boxes"], "new-box"),
        desired(kinds["boxes"], "old-box", state="absent"),
        desired(kinds["things"], "old", state="absent"),
    ]
    outcomes = converge(desired_states, concurrency=concurrency)
    assert memory.written == [
        ("write", "new-box"),
        ("write", "new"),
        ("remove", "old"),
        ("remove", "old-box"),
    ]
    assert [outcome.plan.action for outcome in outcomes] == [
        "created",
        "created",
        "removed",
        "removed",
    ]
    assert not any(outcome.error for outcome in outcomes) and set(memory.things) == {
        "new",
        "new-box",
    }


def test_unchanged_resource_is_read_once_and_not_written(memory, kinds):
    memory.things = {"a": dict(THERE)}
    (outcome,) = converge([desired(kinds["things"], "a", size=1)])
    assert outcome.plan.action == "unchanged" and memory.calls == [("look", "a")]


def test_check_mode_reports_pending_changes_without_writing(memory, kinds):
    memory.things = {"a": dict(THERE)}
    outcomes = converge(
        [desired(kinds["things"], "a", size=2), desired(kinds["boxes"], "b")], check=True
    )
    assert [outcome.plan.action for outcome in outcomes] == [
        "updated",
        "created",
    ] and not memory.written


def test_assume_empty_plans_changes_without_contacting_the_server(memory, kinds):
    memory.things = {"a": dict(THERE)}
    desired_states = [
        desired(kinds["things"], "a", box="nowhere"),
        desired(kinds["boxes"], "b", state="absent"),
    ]
    outcomes = assume_empty(desired_states)
    assert [outcome.plan.action for outcome in outcomes] == ["created", "unchanged"]
    assert not memory.calls


@pytest.mark.parametrize(
    ("boxes", "error"),
    [
        ([], "thing a: cannot resolve a reference: box b does not exist"),
        (["there"], "thing a: cannot resolve a reference: box b does not exist"),
        (["b"], None),
    ],
)
def test_referenced_resource_must_exist_on_the_server_or_in_the_manifest(
    memory, kinds, boxes, error
):
    (outcome, *_others) = converge(
        [desired(kinds["things"], "a", box="b"), *(desired(kinds["boxes"], box) for box in boxes)]
    )
    assert str(outcome.error) == str(error) and ("a" in memory.things) is (error is None)
    assert outcome.plan.changed is (error is None)


def test_reference_to_a_resource_with_state_absent_fails(memory, kinds):
    outcomes = converge(
        [desired(kinds["things"], "a", box="b"), desired(kinds["boxes"], "b", state="absent")]
    )
    assert "box b does not exist" in str(outcomes[0].error)


def test_failed_dependency_lookup_is_reported_as_an_error_of_the_dependent_resource(
    monkeypatch, memory, kinds
):
    def fail(source, name):
        raise Rejected("try later", "SlowDown", 503, "look for the box")

    monkeypatch.setitem(references.EXISTS, "box", fail)
    (outcome,) = converge([desired(kinds["things"], "a", box="b")])
    assert (
        str(outcome.error) == "thing a: cannot look for the box: try later (SlowDown, HTTP 503)"
        and not memory.written
    )


def test_one_failed_resource_does_not_stop_the_others_from_being_applied(memory, kinds):
    memory.things = {"square": {"shape": "square"}, "good": {}}
    memory.before_looks = [lambda: None, unreadable]
    outcomes = converge(
        [
            desired(kinds["things"], "square", shape="round"),
            desired(kinds["things"], "dark", size=1),
            desired(kinds["things"], "good", size=1),
        ]
    )
    assert [str(outcome.error or outcome.plan.action) for outcome in outcomes] == [
        "thing square: cannot change shape to 'round': the current value is 'square', and shape "
        "can only be set at creation",
        "thing dark: cannot read it: try later (SlowDown, HTTP 503)",
        "updated",
    ]


# Test cases in which a write stores only some fields and then fails. Columns: state on the server, module options, name of the simulated fault, and the
# expected diff as (before, after).
HALF_WAY = [
    ({}, {"size": 2, "colour": "red"}, "keep_half", ({}, {"name": "a", "size": 2, "colour": None})),
    (
        THERE,
        {"size": 2, "colour": "blue"},
        "keep_half",
        ({"name": "a", **THERE}, {"name": "a", "size": 2, "colour": "red"}),
    ),
    (THERE, {"size": 2}, "forget", ({"name": "a", "size": 1}, {"name": "a", "size": 1})),
    ({}, {"size": 2}, "forget", ({}, {})),
    (THERE, {"size": 2}, "round_up", ({"name": "a", "size": 1}, {"name": "a", "size": 1000})),
]


@pytest.mark.parametrize(("there", "params", "fault", "became"), HALF_WAY)
def test_diff_after_a_partly_failed_write_shows_the_actual_server_state(
    memory, kinds, there, params, fault, became
):
    memory.things = {"a": dict(there)} if there else {}
    memory.writes = [getattr(memory, fault)] * 2
    (outcome,) = converge([desired(kinds["things"], "a", **params)])
    assert outcome.error is not None and (outcome.plan.before, outcome.plan.after) == became


def test_resource_that_is_unreadable_after_a_failed_write_is_reported_as_unchanged(memory, kinds):
    def fail(name, values):
        memory.before_looks = [unreadable]
        memory.keep_half(name, values)

    memory.things, memory.writes = {"a": dict(THERE)}, [fail]
    (outcome,) = converge([desired(kinds["things"], "a", size=2, colour="blue")])
    assert "the drive is full" in str(
        outcome.error
    ) and outcome.plan.after == outcome.plan.before == {"name": "a", **THERE}


# Test cases in which another client changes a resource after `apply` has read it. Columns: the other client's change (None deletes), the expected writes, the
# reported action, and the final state.
MEANWHILE = [
    ({"size": 2}, [], "unchanged", {"size": 2, "colour": "red"}),
    ({"colour": "blue"}, [("write", "a")], "updated", {"size": 2, "colour": "blue"}),
    (None, [("write", "a")], "created", {"size": 2}),
]


@pytest.mark.parametrize(("other", "written", "action", "left"), MEANWHILE)
def test_existing_resource_is_read_again_just_before_it_is_updated(
    memory, kinds, other, written, action, left
):
    memory.things = {"a": dict(THERE)}
    memory.before_looks = [lambda: None, lambda: memory.overtaken(other)("a", {})]
    (outcome,) = converge([desired(kinds["things"], "a", size=2)])
    assert (outcome.plan.action, memory.written, memory.things["a"], outcome.error) == (
        action,
        written,
        left,
        None,
    )


def test_progress_file_counts_the_resources_read_and_written(memory, kinds, tmp_path, monkeypatch):
    monkeypatch.setattr(
        "ansible_collections.oracle1.minio.plugins.module_utils._engine.progress.INTERVAL", 0
    )
    memory.things = {"a": dict(THERE)}
    converge(
        [desired(kinds["things"], "a", size=1), desired(kinds["boxes"], "b")],
        path=str(tmp_path / "progress"),
    )
    assert (tmp_path / "progress").read_text().splitlines() == [
        "0 of 2 objects read",
        "1 of 2 objects read",
        "2 of 2 objects read",
        "0 of 1 objects written",
        "1 of 1 objects written",
    ]


def test_fast_apply_does_not_write_a_progress_line_for_every_resource(memory, kinds, tmp_path):
    converge(
        [desired(kinds["things"], str(number)) for number in range(9)],
        path=str(tmp_path / "progress"),
    )
    assert (tmp_path / "progress").read_text().splitlines() == [
        "0 of 9 objects read",
        "0 of 9 objects written",
    ]


def test_unwritable_progress_file_does_not_abort_a_running_apply(
    memory, kinds, tmp_path, monkeypatch
):
    monkeypatch.setattr(
        "ansible_collections.oracle1.minio.plugins.module_utils._engine.progress.INTERVAL", 0
    )
    (tmp_path / "logs").mkdir()
    memory.writes = [
        lambda name, values: (
            (tmp_path / "logs").rename(tmp_path / "gone"),
            memory.keep(name, values),
        )
    ]
    outcomes = converge(
        [desired(kinds["boxes"], name) for name in ("a", "b")],
        path=str(tmp_path / "logs" / "progress"),
    )
    assert [outcome.plan.action for outcome in outcomes] == ["created", "created"]
    assert (tmp_path / "gone" / "progress").read_text().splitlines()[-1] == "0 of 2 objects written"


@pytest.mark.parametrize(
    ("buckets", "identities", "how"),
    list(itertools.product((0, 1, 3), (0, 1, 3), ("auto", "bulk", "single"))),
)
def test_apply_reads_a_bulk_export_by_default_for_three_or_more_resources(
    memory, answers, buckets, identities, how
):
    client, seen = answers(403, 403)
    snapshot = survey(
        client,
        [desired(memory.kind("bucket"), f"b{number}") for number in range(buckets)]
        + [
            desired(memory.kind(("policy", "user", "group")[number]), f"i{number}")
            for number in range(identities)
        ],
        how,
    )
    least = {"auto": 3, "bulk": 1, "single": 100}[how]
    assert [line.rpartition("/")[2] for line in seen] == ["export-bucket-metadata"] * (
        buckets >= least
    ) + ["export-iam"] * (identities >= least)
    assert len(snapshot.notes) == len(seen) and snapshot.buckets is snapshot.identities is None


def test_apply_result_lists_the_action_taken_for_each_resource(memory, kinds):
    kinds["things"] = memory.secretive()
    memory.things, memory.writes = {"old": dict(THERE), "gone": {}}, [memory.keep, memory.keep_half]
    desired_states = [
        want(kinds["things"], {"name": name, **params})
        for name, params in (
            ("given", {"secret_key": SECRET}),
            ("bad", {"size": 1, "secret_key": SECRET}),
            ("old", {"size": 1}),
            ("gone", {"state": "absent"}),
        )
    ]
    result = report(converge(desired_states))
    assert result["counts"] == {
        "total": 4,
        "created": 1,
        "updated": 0,
        "removed": 1,
        "unchanged": 1,
        "failed": 1,
    }
    assert result["changed"] is True
    assert [(entry["name"], entry["action"]) for entry in result["results"]] == [
        ("given", "created"),
        ("bad", "failed"),
        ("old", "unchanged"),
        ("gone", "removed"),
    ]
    assert [entry["name"] for entry in result["results"] if "error" in entry] == ["bad"]
    assert SECRET not in str(result)
