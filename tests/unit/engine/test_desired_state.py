# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for building the desired state from options, and for planning changes."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible, Problem
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    SENT,
    UNSEEN,
    Field,
    Observed,
    Outcome,
    Plan,
    unmarked,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from tests.unit.engine.in_memory import FIELDS, OWNER, SECRET, Memory, desired

THING = Memory().kind()
THERE = Observed({"size": 1, "colour": "red", "labels": ["x"], "shape": "round", "box": None})

# Test cases for updating an existing resource. Columns: module options, and the expected changes as option -> (old value, new value).
CHANGES = [
    ({}, {}),
    ({"size": 1}, {}),
    ({"size": 2}, {"size": (1, 2)}),
    ({"size": 0}, {"size": (1, 0)}),
    ({"colour": "RED"}, {}),
    ({"colour": "Blue"}, {"colour": ("red", "blue")}),
    ({"labels": []}, {}),
    ({"labels": ["y"]}, {"labels": (["x"], ["x", "y"])}),
    ({"labels": ["y"], "all_labels": True}, {"labels": (["x"], ["y"])}),
    ({"shape": "round"}, {}),
    ({"box": "b"}, {"box": (None, "b")}),
]


@pytest.mark.parametrize(("params", "changes"), CHANGES)
def test_update_of_an_existing_resource_changes_only_the_fields_that_differ(params, changes):
    planned = plan(desired(THING, **params), THERE)
    assert {
        item.name: (planned.before[item.name], planned.after[item.name])
        for item in FIELDS
        if planned.changes(item.name)
    } == changes
    assert planned.action == ("updated" if changes else "unchanged")
    assert set(planned.before) == set(planned.after) == {"name", *(set(params) - {"all_labels"})}


def test_options_left_unset_are_not_sent_when_a_resource_is_created():
    planned = plan(desired(THING, size=1, colour=None), None)
    assert (planned.before, planned.after, planned.action) == (
        {},
        {"name": "a", "size": 1},
        "created",
    )


NEEDING = Memory().kind(fields=(*FIELDS, OWNER))
SOUND, BLIND = (
    Memory().kind(refuse=lambda wanted, observed, after: None),
    Memory().kind(
        refuse=lambda wanted, observed, after: (
            f"{sorted(after)} cannot be" if observed is None or after else "it is in use"
        )
    ),
)
REFUSALS = [
    (
        THING,
        {"shape": "square"},
        THERE,
        "thing a: cannot change shape to 'square': the current value is 'round', and shape can "
        "only be set at creation",
    ),
    (NEEDING, {"size": 1}, None, "thing a: cannot create it: owner is required"),
    (BLIND, {"size": 1}, None, "thing a: cannot create it: ['name', 'size'] cannot be"),
    (BLIND, {"size": 1}, THERE, "thing a: cannot change it: ['name', 'size'] cannot be"),
    (BLIND, {"state": "absent"}, THERE, "thing a: cannot remove it: it is in use"),
    (Memory().secretive(), {}, None, "thing a: cannot create it: thing_secret_key is required"),
]


@pytest.mark.parametrize(("resource", "params", "there", "words"), REFUSALS)
def test_error_for_an_unsupported_change_names_the_resource_and_the_operation(
    resource, params, there, words
):
    with pytest.raises(NotPossible) as refused:
        plan(desired(resource, **params), there)
    assert str(refused.value) == words


@pytest.mark.parametrize(
    ("resource", "params", "there", "action"),
    [
        (NEEDING, {"owner": "me"}, None, "created"),
        (NEEDING, {"size": 2}, THERE, "updated"),
        (SOUND, {"size": 1}, None, "created"),
        (SOUND, {"size": 2}, THERE, "updated"),
        (SOUND, {"state": "absent"}, THERE, "removed"),
        (BLIND, {"state": "absent"}, None, "unchanged"),
    ],
)
def test_valid_resource_options_are_accepted_on_create_update_and_removal(
    resource, params, there, action
):
    assert plan(desired(resource, **params), there).action == action


def test_diff_includes_default_values_that_the_module_adds_to_the_task_options():
    striped = Memory().kind(
        complete=lambda wanted, observed: {
            **wanted.values,
            "colour": "grey" if observed is None else "red",
        }
    )
    assert plan(desired(striped, size=2), None).after == {"name": "a", "size": 2, "colour": "grey"}
    assert plan(desired(striped, size=2), THERE).after == {"name": "a", "size": 2, "colour": "red"}


# Test cases for when a secret key is sent to the server. Columns: overrides of the resource type, module options, state on the server (None if absent), and a
# label for the expected outcome.
SECRETS = [
    ({}, {"secret_key": SECRET}, None, "created"),
    ({}, {"secret_key": SECRET}, THERE, "unchanged"),
    ({}, {"secret_key": SECRET, "update_secret": "always"}, THERE, "sent"),
    ({}, {"update_secret": "always"}, THERE, "unchanged"),
    ({}, {"state": "absent"}, THERE, "removed"),
    ({"secret_needed": False}, {}, None, "bare"),
    ({"secret_needed": False}, {"secret_key": SECRET}, None, "created"),
    ({"secret_due": lambda wanted, observed: True}, {"secret_key": SECRET}, THERE, "sent"),
    ({"secret_due": lambda wanted, observed: True}, {}, THERE, "unchanged"),
    (
        {"secret_due": lambda wanted, observed: False},
        {"secret_key": SECRET},
        THERE,
        "unchanged",
    ),
]
SHOWN = {
    "created": Plan({}, {"name": "a", "secret_key": SENT}, True),
    "bare": Plan({}, {"name": "a"}),
    "unchanged": Plan({"name": "a"}, {"name": "a"}),
    "removed": Plan({"name": "a"}, {}),
    "sent": Plan({"name": "a", "secret_key": UNSEEN}, {"name": "a", "secret_key": SENT}, True),
}


@pytest.mark.parametrize(("kind", "params", "there", "result"), SECRETS)
def test_planned_change_shows_a_placeholder_instead_of_the_secret_key(kind, params, there, result):
    wanted = want(Memory().secretive(**kind), {"name": "a", **params})
    planned = plan(wanted, there)
    assert planned == SHOWN[result]
    assert "secret_key" not in Outcome(wanted, planned).value
    assert SECRET not in repr(wanted) + repr(planned) + repr(Outcome(wanted, planned).diff)


def test_error_for_an_unparsable_resource_option_names_the_option():
    def lower(name):
        if " " in name:
            raise NotPossible("a name is one word")
        return name.lower()

    kind = Memory().kind(canonical_name=lower)
    assert (desired(kind, "ABC").name, desired(kind, "ABC").subject) == ("abc", "thing abc")
    for params, words in (
        ({"name": "a b"}, "thing a b: cannot parse name: a name is one word"),
        (
            {"name": "a", "colour": "invisible"},
            "thing a: cannot parse colour: there is no such colour",
        ),
    ):
        with pytest.raises(NotPossible) as refused:
            want(kind, params)
        assert str(refused.value) == words


def test_generated_argument_spec_marks_the_secret_option_no_log():
    kind = Memory().secretive(key_spec={"aliases": ["title"]}, secret_spec={"type": "dict"})
    assert kind.spec()["name"] == {
        "type": "str",
        "required": True,
        "no_log": False,
        "aliases": ["title"],
    }
    assert (
        kind.spec()["secret_key"]
        == kind.spec(renamed=True)["thing_secret_key"]
        == {"type": "dict", "no_log": True}
    )
    assert set(kind.spec(renamed=True)) ^ set(kind.spec()) == {"secret_key", "thing_secret_key"}
    assert set(THING.spec(renamed=True)) == {
        "name",
        "state",
        "all_labels",
        *(item.name for item in FIELDS),
    }


@pytest.mark.parametrize(
    ("value", "rest"),
    [
        (5, 5),
        (UNSEEN, UNSEEN),
        ({"a": 1, "b": SENT}, {"a": 1}),
        ({"a": {"b": UNSEEN, "c": [2]}}, {"a": {"c": [2]}}),
        ([{"a": SENT}, {"b": 1}], [{}, {"b": 1}]),
    ],
)
def test_masked_secrets_are_stripped_from_nested_dicts_and_lists(value, rest):
    assert unmarked(value) == rest


def test_module_diff_shows_the_resource_before_and_after_the_planned_change():
    outcome = Outcome(desired(THING, size=2), plan(desired(THING, size=2), THERE))
    assert outcome.diff == {
        "before": {"name": "a", "size": 1},
        "after": {"name": "a", "size": 2},
        "before_header": "thing a",
        "after_header": "thing a",
    }
    assert outcome.value == {"name": "a", "size": 2}


@pytest.mark.parametrize(
    ("problem", "words"),
    [
        (Problem("why"), "why"),
        (Problem("why", "thing a"), "thing a: why"),
        (Problem("why", attempt="do it"), "cannot do it: why"),
        (Problem("why", "thing a", "do it"), "thing a: cannot do it: why"),
    ],
)
def test_error_message_starts_with_the_resource_and_operation_if_known(problem, words):
    assert str(problem) == words


def test_by_default_an_option_value_replaces_the_current_value_on_the_server():
    plain = Field("x", {"type": "raw"})
    assert (plain.canonical("A"), plain.merge("A", "b", {})) == ("A", "b")
