# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for a complete module run: check mode, diff, failures and return values."""

from __future__ import annotations

import importlib.util
import sys

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._api import client as client_module
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import (
    NotPossible,
    Unfinished,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine import references
from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import (
    Step,
    perform,
    until,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import SENT
from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest_info import describe
from tests.unit.engine.in_memory import SECRET, execute

THERE = {"size": 1, "colour": "red", "labels": ["x"]}


def module(kind, check=False, diff=True, **params):
    return execute(lambda: run(kind), {"name": "a", **params}, check, diff)


@pytest.mark.parametrize(
    ("there", "params", "changed"),
    [
        ({}, {"size": 2}, True),
        (THERE, {"size": 2}, True),
        (THERE, {"size": 1}, False),
        (THERE, {"labels": ["y"]}, True),
        (THERE, {"state": "absent"}, True),
        ({}, {"state": "absent"}, False),
    ],
)
def test_check_mode_returns_the_same_result_as_the_real_run(memory, there, params, changed):
    memory.things = {"a": dict(there)} if there else {}
    before = dict(memory.things.get("a", {}))
    foretold = module(memory.kind(), check=True, **params)
    assert memory.things.get("a", {}) == before and not memory.written
    done = module(memory.kind(), **params)
    assert foretold == done and done["changed"] is changed
    again = module(memory.kind(), **params)
    assert (
        again["changed"] is False
        and again["thing"] == done["thing"]
        and len(memory.written) == changed
    )


def test_module_returns_a_diff_only_in_diff_mode(memory):
    assert module(memory.kind(), check=True, size=2)["diff"]["after"] == {"name": "a", "size": 2}
    assert "diff" not in module(memory.kind(), check=True, diff=False, size=2)


def test_secret_key_option_is_sent_to_the_server_but_never_returned(memory):
    done = module(memory.secretive(), size=2, thing_secret_key=SECRET)
    assert memory.secrets == {"a": SECRET}
    assert done["diff"]["after"]["secret_key"] == SENT and done["thing"] == {"name": "a", "size": 2}
    assert SECRET not in str(done)


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"colour": "invisible"}, "thing a: cannot parse colour: there is no such colour"),
        (
            {"shape": "square"},
            "thing a: cannot change shape to 'square': the current value is None",
        ),
        (
            {"endpoint": "minio:9000"},
            "endpoint minio:9000: endpoint must be http://host:port or https://host:port without "
            "a path",
        ),
    ],
)
@pytest.mark.parametrize("check", [True, False])
def test_invalid_value_or_change_of_an_immutable_field_fails_before_any_write(
    memory, params, words, check
):
    memory.things = {"a": dict(THERE)}
    failed = module(memory.kind(), check, **params)
    assert failed["failed"] and failed["msg"].startswith(words)
    assert memory.things == {"a": THERE} and not memory.written


@pytest.mark.parametrize(
    ("params", "words"),
    [
        ({"box": "b"}, "thing a: cannot resolve a reference: box b does not exist"),
        ({"state": "absent"}, "thing a: cannot remove it: it is attached to box:b"),
    ],
)
def test_dependency_errors_become_warnings_in_check_mode(monkeypatch, memory, params, words):
    boxes, warned = [], []
    monkeypatch.setitem(references.EXISTS, "box", lambda source, name: name in boxes)
    monkeypatch.setattr(AnsibleModule, "warn", lambda module, text: warned.append(text))
    memory.things = {"a": dict(THERE)}
    kind = memory.kind(
        references=lambda before, after: [("box", after["box"])] if "box" in after else [],
        holders=lambda source, wanted: [] if boxes else ["box:b"],
    )
    foretold = module(kind, check=True, **params)
    assert len(warned) == 1 and warned[0].startswith(words)
    failed = module(kind, **params)
    assert failed["failed"] and failed["msg"].startswith(words)
    assert memory.things == {"a": THERE} and not memory.written
    boxes.append("b")
    assert module(kind, **params) == foretold and foretold["changed"]


@pytest.mark.parametrize("check", [True, False])
def test_removing_a_nonexistent_resource_skips_the_check_whether_it_is_in_use(memory, check):
    assert (
        module(
            memory.kind(holders=lambda client, wanted: "box c holds on to it"),
            check,
            state="absent",
        )["changed"]
        is False
    )


def test_module_fails_with_the_server_error_if_a_write_is_rejected(memory):
    memory.writes = [memory.keep_half]
    assert module(memory.kind(), size=2, colour="red")["msg"].startswith(
        "thing a: cannot set the rest: the drive is full"
    )


def test_resource_type_can_add_its_own_return_values_to_the_module_result(memory):
    kind = memory.kind(
        notes=lambda source, wanted, observed, plan: {
            "was": observed and observed.values["size"],
            "action": plan.action,
        }
    )
    memory.things = {"a": dict(THERE)}
    done = module(kind, size=2)
    assert (done["was"], done["action"]) == (1, "updated")


@pytest.mark.parametrize(
    ("planned", "asked"), [({"size": 2}, ["b"]), ({"size": 1}, []), ({"state": "absent"}, [])]
)
def test_dependencies_are_looked_up_only_if_the_resource_is_created_or_updated(
    monkeypatch, memory, planned, asked
):
    looked = []
    monkeypatch.setitem(
        references.EXISTS, "box", lambda source, name: bool(looked.append(name)) or True
    )
    memory.things = {"a": dict(THERE)}
    module(memory.kind(references=lambda before, after: [("box", "b")]), check=True, **planned)
    assert looked == asked


def action(prepare, check=False, **params):
    return execute(lambda: perform("thing", {"size": {"type": "int"}}, prepare), params, check)


@pytest.mark.parametrize(
    ("act", "check", "result"),
    [
        (None, False, (True, {"planned": 5})),
        (lambda: (False, {"done": 1}), True, (True, {"planned": 5})),
        (lambda: (False, {"done": 1}), False, (False, {"done": 1})),
    ],
)
def test_maintenance_module_does_not_run_its_operation_in_check_mode(act, check, result):
    done = action(
        lambda client, params: Step(True, {"planned": params["size"]}, act), check, size=5
    )
    assert (done["changed"], done["thing"]) == result
    assert done["requests"] == {"reads": 0, "writes": 0}


@pytest.mark.parametrize(
    ("subject", "words"), [("", "thing: cannot do it: no"), ("box b", "box b: cannot do it: no")]
)
def test_maintenance_module_error_starts_with_the_affected_resource_or_its_type(subject, words):
    def prepare(client, params):
        raise NotPossible("no", subject, "do it")

    assert action(prepare)["msg"] == words
    assert action(lambda client, params: Step(False, {}), endpoint=["nowhere"])["msg"].startswith(
        "endpoint nowhere: "
    )


def test_waiting_for_a_server_operation_stops_polling_once_it_has_finished():
    left = [1, 2, 3]
    assert until(lambda: left.pop(0), lambda seen: seen == 3, 60, "wait", str) == 3 and not left


def test_timeout_while_waiting_for_a_server_operation_reports_the_last_result():
    with pytest.raises(Unfinished) as unfinished:
        until(lambda: 7, lambda seen: False, 0.05, "wait for it", lambda seen: f"{seen} left")
    assert (
        str(unfinished.value)
        == "cannot wait for it: timed out after 0.05 seconds, and the operation is still "
        "running: 7 left"
    )


def test_missing_urllib3_fails_with_an_installation_hint(monkeypatch, memory):
    monkeypatch.setitem(sys.modules, "urllib3", None)
    spec = importlib.util.spec_from_file_location(
        f"{client_module.__package__}.client_without_library", client_module.__file__
    )
    without = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, spec.name, without)
    spec.loader.exec_module(without)
    monkeypatch.setattr(client_module, "LIBRARY_ERROR", without.LIBRARY_ERROR)
    failed = module(memory.kind(), size=1)
    assert (
        failed["failed"] and "urllib3" in failed["msg"] and "-r requirements.txt" in failed["msg"]
    )
    assert "ModuleNotFoundError" in without.LIBRARY_ERROR


def test_exported_manifest_entry_omits_empty_values(memory):
    memory.things = {"a": {**THERE, "box": "", "labels": []}}
    entry, withheld = describe(memory.kind(), None, "a")
    assert withheld == [] and entry == {"name": "a", "size": 1, "colour": "red"}
    assert module(memory.kind(), **entry)["changed"] is False


@pytest.mark.parametrize(
    ("described", "entry"), [({"tint": "red"}, {"name": "a", "tint": "red"}), (None, None)]
)
def test_resource_type_can_customize_or_omit_its_entry_in_an_exported_manifest(
    memory, described, entry
):
    memory.things = {"a": THERE}
    kind = memory.kind(
        describe=lambda name, observed: described, withheld=lambda observed: ["secret_key"]
    )
    assert describe(kind, None, "a") == (entry, ["secret_key"])


def test_nonexistent_resource_gets_no_entry_in_an_exported_manifest(memory):
    assert describe(memory.kind(), None, "a") == (None, [])
