# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for reading a change back after writing it, when the write is applied, lost, delayed or overwritten by another client."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import (
    NotKept,
    NotPossible,
    Rejected,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    SENT,
    UNSEEN,
    Observed,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan
from ansible_collections.oracle1.minio.plugins.module_utils._engine.write import (
    LOOKS,
    TRIES,
    observe,
    verify,
    wait_until_shown,
    write,
)
from tests.unit.engine.in_memory import SECRET, desired, unreadable

CLIENT, SNAPSHOT = object(), object()
THERE = {"size": 1, "colour": "red", "labels": ["x"]}


def converge(wanted):
    """Bring one resource to its desired state as a module does: read it, compute the changes, write them, and read them back."""
    observed = observe(CLIENT, wanted)
    planned = plan(wanted, observed)
    observed, planned = write(CLIENT, wanted, observed, planned)
    return verify(CLIENT, CLIENT, wanted, observed, planned)


@pytest.mark.parametrize(
    ("there", "params", "action", "left"),
    [
        ({}, {"size": 2}, "created", {"size": 2}),
        (THERE, {"size": 2}, "updated", {**THERE, "size": 2}),
        (THERE, {"labels": ["y"]}, "updated", {**THERE, "labels": ["x", "y"]}),
        (THERE, {"state": "absent"}, "removed", None),
    ],
)
def test_single_write_brings_a_resource_to_the_desired_state(memory, there, params, action, left):
    memory.things = {"a": dict(there)} if there else {}
    assert converge(desired(memory.kind(), **params)).action == action
    assert memory.things.get("a") == left
    assert len(memory.written) == 1


# Test cases in which the server accepts a write but does not store it. Columns: state on the server, module options, the simulated fault for each attempt, and
# the state that the error message must quote.
NOT_KEPT = [
    ({}, {"size": 2}, ("forget", "forget"), "{'name': None, 'size': None}"),
    (THERE, {"size": 2}, ("forget", "forget"), "{'size': 1}"),
    (THERE, {"size": 2, "colour": "red"}, ("round_up", "round_up"), "{'size': 1000}"),
    (THERE, {"state": "absent"}, ("forget", "forget"), "it"),
]


@pytest.mark.parametrize(("there", "params", "faults", "shown"), NOT_KEPT)
def test_write_that_the_server_accepts_but_does_not_apply_fails_the_run(
    memory, there, params, faults, shown
):
    memory.things = {"a": dict(there)} if there else {}
    memory.writes = memory.removals = [getattr(memory, fault) for fault in faults]
    with pytest.raises(NotKept) as caught:
        converge(desired(memory.kind(), **params))
    assert (
        str(caught.value)
        == "thing a: cannot verify the change: the server accepted the change but still shows "
        f"{shown}"
    )
    assert len(memory.written) == 2, "the write must be retried exactly once"


@pytest.mark.parametrize("there", [{}, THERE])
def test_write_is_not_repeated_if_the_server_shows_the_change_after_a_short_delay(memory, there):
    memory.things = {"a": dict(there)} if there else {}
    memory.writes = [memory.keep_late(looks=len(LOOKS) - 1)]
    assert converge(desired(memory.kind(), size=2)).after == {"name": "a", "size": 2}
    assert len(memory.written) == 1


def test_write_is_repeated_if_it_is_not_visible_before_the_timeout(memory):
    memory.writes = [memory.keep_late(looks=len(LOOKS) + 1)]
    assert converge(desired(memory.kind(), size=2)).action == "created"
    assert len(memory.written) == 2


# Test cases in which the server loses a write, which must then be repeated. Columns: state before, and expected state afterwards.
LOST = [({}, {"size": 2}), (THERE, {**THERE, "size": 2})]


@pytest.mark.parametrize(("there", "left"), LOST)
@pytest.mark.parametrize("times", [1, TRIES - 1])
def test_lost_write_is_repeated_for_resources_that_minio_does_not_lock(memory, there, left, times):
    memory.things = {"a": dict(there)} if there else {}
    memory.writes = [memory.forget] * times
    done = converge(desired(memory.kind(unlocked=True), size=2))
    assert done.after == {"name": "a", "size": 2} and memory.things["a"] == left
    assert len(memory.written) == times + 1


def test_write_that_is_lost_on_every_retry_fails_and_suggests_throttle_1(memory):
    memory.writes = [memory.forget] * TRIES
    with pytest.raises(NotKept, match="set throttle: 1"):
        converge(desired(memory.kind(unlocked=True), size=2))
    assert len(memory.written) == TRIES


def test_change_overwritten_later_by_a_concurrent_writer_is_written_again(memory):
    """Another client read the resource before our write, and later saves its stale copy over our change."""
    late = [lambda: None, lambda: memory.keep("a", {"labels": ["b"]})]
    memory.writes = [
        lambda name, values: (
            memory.keep(name, {"labels": ["a", "ours"]}),
            memory.before_looks.extend(late),
        )
    ]
    done = converge(desired(memory.kind(unlocked=True), labels=["ours"]))
    assert done.after["labels"] == memory.things["a"]["labels"] == ["b", "ours"]


def test_resource_just_created_by_a_concurrent_run_is_updated_instead_of_failing(memory):
    def taken(name, values):
        memory.keep(name, {"size": 2, "labels": ["theirs"]})
        raise Rejected("it is already taken", "ThingExists", 409, "create it")

    memory.writes = [taken]
    done = converge(desired(memory.kind(), size=2, labels=["ours"]))
    assert done.action == "created" and memory.things["a"]["labels"] == ["ours", "theirs"]


def test_concurrent_change_between_read_and_write_is_preserved(memory):
    memory.things = {"a": dict(THERE)}
    wanted = desired(memory.kind(), labels=["y"])
    observed = observe(CLIENT, wanted)
    memory.keep("a", {"labels": ["x", "theirs"]})
    write(CLIENT, wanted, observed, plan(wanted, observed))
    assert memory.things["a"]["labels"] == ["theirs", "x", "y"]


# Test cases in which another client changes a resource right after we set its `size` to 2. Columns: that client's change (None deletes), how often we must
# write, and the final state.
OTHERS = [
    ({"colour": "blue"}, 1, {"size": 2, "colour": "blue", "labels": ["x"]}),
    ({"size": 3}, 2, {"size": 2, "colour": "red", "labels": ["x"]}),
    ({"size": 3, "labels": ["z"]}, 2, {"size": 2, "colour": "red", "labels": ["z"]}),
    (None, 2, {"size": 2}),
]


@pytest.mark.parametrize(("other", "writes", "left"), OTHERS)
def test_overwritten_change_is_reapplied_on_top_of_the_concurrent_change(
    memory, other, writes, left
):
    memory.things = {"a": dict(THERE)}
    memory.writes = [memory.overtaken(other)]
    planned = converge(desired(memory.kind(), size=2))
    assert (planned.before, planned.after) == ({"name": "a", "size": 1}, {"name": "a", "size": 2})
    assert memory.things["a"] == left and len(memory.written) == writes


def test_diff_includes_list_items_that_a_concurrent_writer_added(memory):
    memory.things = {"a": dict(THERE)}
    memory.writes = [memory.overtaken({"labels": ["x", "y", "z"]})]
    planned = converge(desired(memory.kind(), labels=["y"]))
    assert (planned.before["labels"], planned.after["labels"]) == (["x"], ["x", "y", "z"])


def test_write_is_not_retried_if_the_change_appears_just_before_the_retry(memory):
    """The server is slow to show our change, so the module prepares to write again. It reads once more first, sees the change, and stops."""
    memory.writes = [memory.keep_late(looks=len(LOOKS))]
    planned = converge(desired(memory.kind(), size=2))
    assert planned.action == "created" and planned.after == {"name": "a", "size": 2}
    assert len(memory.written) == 1


def test_verification_after_a_write_fails_if_the_resource_has_disappeared(memory):
    memory.things = {"a": dict(THERE)}
    wanted = desired(memory.kind(), size=1)
    observed = observe(CLIENT, wanted)
    memory.drop("a", {})
    with pytest.raises(NotKept, match="still shows nothing"):
        wait_until_shown(CLIENT, CLIENT, wanted, observed, plan(wanted, observed))


@pytest.mark.parametrize(
    ("there", "before"), [({}, {}), (THERE, {"name": "a", "size": 1, "secret_key": UNSEEN})]
)
def test_new_secret_key_appears_in_the_diff_only_as_a_placeholder(memory, there, before):
    memory.things = {"a": dict(there)} if there else {}
    planned = converge(
        desired(memory.secretive(), size=2, secret_key=SECRET, update_secret="always")
    )
    assert (planned.before, planned.after) == (before, {"name": "a", "size": 2, "secret_key": SENT})
    assert memory.secrets == {"a": SECRET}


def test_error_about_a_change_that_the_server_did_not_store_omits_the_secret_key(memory):
    memory.things, memory.writes = {"a": dict(THERE)}, [memory.forget] * 2
    with pytest.raises(NotKept, match="still shows {'size': 1}$"):
        converge(desired(memory.secretive(), size=2, secret_key=SECRET, update_secret="always"))


@pytest.mark.parametrize("other", [{"size": 3}, {"labels": ["x", "z"]}])
@pytest.mark.parametrize("always", ["always", "on_create"])
def test_diff_still_shows_the_masked_secret_key_after_a_concurrent_write(memory, other, always):
    memory.writes = [memory.overtaken(other)]
    planned = converge(
        desired(memory.secretive(), size=2, labels=["x"], secret_key=SECRET, update_secret=always)
    )
    assert planned.action == "created" and planned.send_secret
    assert planned.after == {
        "name": "a",
        "size": 2,
        "labels": memory.things["a"]["labels"],
        "secret_key": SENT,
    }


def test_verification_after_a_write_also_checks_fields_that_change_as_a_side_effect(memory):
    memory.things = {"a": dict(THERE)}
    wanted = desired(
        memory.kind(
            complete=lambda wanted, observed: {
                **wanted.values,
                **({"colour": ""} if observed is not None and observed.values["size"] == 1 else {}),
            }
        ),
        size=2,
    )
    observed = observe(CLIENT, wanted)
    planned = plan(wanted, observed)
    memory.writes = [lambda name, values: memory.keep(name, {"size": values["size"]})]
    write(CLIENT, wanted, observed, planned)
    with pytest.raises(NotKept, match="still shows {'colour': 'red'}"):
        wait_until_shown(CLIENT, CLIENT, wanted, observed, planned)


def test_verification_after_a_write_reads_the_bulk_export_before_asking_the_server(memory):
    memory.things, sources, kind = {"a": dict(THERE)}, [], memory.kind()
    noted = memory.kind(
        read=lambda source, wanted: (sources.append(source), kind.read(source, wanted))[1]
    )
    wanted = desired(noted, size=2)
    memory.writes = [memory.keep_late(looks=1)]
    write(CLIENT, wanted, None, plan(wanted, None))
    wait_until_shown(SNAPSHOT, CLIENT, wanted, None, plan(wanted, None))
    assert sources == [SNAPSHOT, CLIENT]


def test_retried_removal_succeeds_if_the_resource_is_already_gone(memory):
    def repeat(name, values):
        memory.drop(name, values)
        raise Rejected("it does not exist", "NoSuchThing", 404, "remove it")

    memory.things, memory.removals = {"a": dict(THERE)}, [repeat]
    assert converge(desired(memory.kind(), state="absent")).action == "removed"


def test_removal_rejected_by_the_server_fails_with_the_servers_reason(memory):
    def reject(name, values):
        raise Rejected("it is in use", "ThingInUse", 409, "remove it")

    memory.things, memory.removals = {"a": dict(THERE)}, [reject]
    with pytest.raises(Rejected, match="thing a: cannot remove it: it is in use"):
        converge(desired(memory.kind(), state="absent"))


def test_read_and_write_errors_name_the_affected_resource(memory):
    memory.writes = [memory.keep_half]
    with pytest.raises(Rejected) as rejected:
        converge(desired(memory.kind(), size=2, colour="red"))
    assert (
        str(rejected.value)
        == "thing a: cannot set the rest: the drive is full (XMinioStorageFull, HTTP 507)"
    )
    memory.before_looks = [unreadable]
    with pytest.raises(Rejected, match="thing a: cannot read it: try later"):
        observe(CLIENT, desired(memory.kind()))


def test_write_error_caused_by_a_related_resource_names_the_related_resource(memory):
    def fail(name, values):
        raise NotPossible("it is full", subject="box b")

    memory.writes = [fail]
    with pytest.raises(NotPossible, match="^box b: it is full$"):
        converge(desired(memory.kind(), size=2))


@pytest.mark.parametrize(("holders", "left"), [(["box:b"], THERE), ([], None)])
def test_removing_a_resource_that_is_still_in_use_fails(memory, holders, left):
    memory.things = {"a": dict(THERE)}
    kind = memory.kind(holders=lambda source, wanted: holders)
    if not holders:
        assert converge(desired(kind, state="absent")).action == "removed"
    else:
        with pytest.raises(NotPossible, match="thing a: cannot remove it: it is attached to box:b"):
            converge(desired(kind, state="absent"))
    assert memory.things.get("a") == left and len(memory.written) == (not holders)


def test_resource_is_created_if_the_lookup_reports_it_as_deleted(memory):
    """Some lookups return leftover data for a deleted resource, flagged with `gone=True`. The module must treat that resource as absent."""

    def read(source, wanted):
        return memory.kind().read(source, wanted) or Observed({}, {"default": "red"}, gone=True)

    def complete(wanted, observed):
        return {**wanted.values, "colour": "red" if observed is None else observed.values["colour"]}

    done = converge(desired(memory.kind(read=read, complete=complete), size=1))
    assert done.action == "created" and memory.things == {"a": {"size": 1, "colour": "red"}}
