"""Every public variable has an effect that its default does not have. effects.yml lists them."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from itertools import tee
from types import SimpleNamespace
from typing import Any, NamedTuple

import pytest
import yaml
from ansible.plugins.loader import action_loader
from ansible.template import Templar

from tests.meta import dry_run, repository
from tests.meta.dry_run import Data, Task, evaluate, holds, render, written
from tests.meta.repository import ROOT
from tests.meta.sample import cluster, fast_templating  # noqa: F401 a fixture

TABLE = yaml.load(
    repository.text("tests/meta/effects.yml").replace("$PWD", str(ROOT)), repository.Loader
)
OPTIONS = {
    name: option
    for role in repository.roles()
    for name, option in repository.public_options(role).items()
}

# tests/unit/preflight/test_names.py has the effect of the first. The others locate the files of
# version 0.1.0, and tests/unit/former/test_stored_secrets.py has their effect.
ELSEWHERE = {
    "minio_foreign_variables",
    *("minio_configure_secrets_dir", "minio_tls_ca_dir", "minio_tls_ca_passphrase"),
    *(f"minio_backup_recipient_{part}" for part in ("file", "key_file", "passphrase")),
}


class Row(NamedTuple):
    playbook: str
    role: str
    variable: str
    value: Any
    place: str
    expected: Any
    situation: str = ""


ROWS = [Row(*section.split(), *row) for section, rows in TABLE.items() for row in rows]


def argument(task: Task, variables: Data, option: str) -> Iterator[Any]:
    """The value of a module's option, which may come from module_defaults, or of a task keyword."""
    if (task.module, option) == ("apply", "manifest"):
        # The action plugin completes the manifest, and reads variables itself.
        call = SimpleNamespace(args=render(task.args, variables))
        templar = Templar(dry_run.LOADER, variables)
        action = action_loader.get("oracle1.minio.apply", call, None, None, dry_run.LOADER, templar)
        yield action.arguments(variables)["manifest"]
        return
    if (task.module, option) == ("template", "src"):
        yield dry_run.model(variables).template(render(task.args["src"], variables))
        return
    defaults = [one for step in task.path for one in step.get("module_defaults", {}).values()]
    keywords = {"environment": task.path[-1].get("environment")}
    passed = task.path[-1].get("vars", {}) if task.module == "include_role" else {}
    given = {**variables, "sources": [task.args, passed, *defaults, keywords], "option": option}
    yield from evaluate("(sources | select('contains', option))[:1] | map(attribute=option)", given)


def observe(row: Row, variables: Data) -> Iterator[Any]:
    """Yield what the row's playbook puts in the row's place."""
    run, place = cluster(row.situation, variables), row.place
    module, _, option = ("host", "", "") if place.startswith("/") else place.partition(".")
    modules = ("assert", "fail") if module == "failure" else (module,)
    for task in dry_run.tasks(row.playbook):
        if task.module in modules and (task.role or "playbook") == row.role:
            for call in run.calls(task, "minio1"):
                if option:
                    yield from argument(task, call, option)
                elif module == "host":
                    yield from written(task, call, place)
                elif not holds(task.args.get("that", False), call):
                    yield render(task.args.get("fail_msg") or task.args["msg"], call)
                    return


def shows(expected: Any, found: Iterable[Any]) -> bool:
    if not isinstance(expected, str):
        # Modules convert numbers that are given as strings.
        return any(one in (expected, str(expected)) for one in found)
    if expected.startswith("not "):
        return not shows(expected.removeprefix("not "), found)
    parts = expected.split(" ... ")
    texts = (one if isinstance(one, str) else json.dumps(one) for one in found)
    return any(
        re.search(".*".join(map(re.escape, parts)), " ".join(text.split())) for text in texts
    )


DEFAULT_RESULTS: dict[tuple[str, ...], list[Any]] = {}


def check(row: Row) -> None:
    key = (row.playbook, row.role, row.place, row.situation)
    if key not in DEFAULT_RESULTS:
        DEFAULT_RESULTS[key] = list(observe(row, {}))
    assert not shows(row.expected, DEFAULT_RESULTS[key]), (
        f"the default has this effect, too: {DEFAULT_RESULTS[key]}"
    )
    found, again = tee(observe(row, {row.variable: row.value}))
    assert shows(row.expected, found), f"{row.value!r} lacks this effect: {list(again)}"


@pytest.mark.parametrize("row", ROWS, ids=lambda row: f"{row.variable}-{row.playbook}")
def test_variable_has_an_effect_that_its_default_lacks(row: Row) -> None:
    check(row)


@pytest.mark.nightly
@pytest.mark.parametrize(
    "row",
    [row for row in ROWS if isinstance(row.value, (int, float))],
    ids=lambda row: row.variable,
)
def test_number_or_boolean_has_the_same_effect_as_a_string(row: Row) -> None:
    """They arrive as strings with -e NAME=VALUE, and from AWX surveys."""
    check(row._replace(value=json.dumps(row.value)))


def test_start_keeps_a_node_drained_that_only_the_load_balancers_list() -> None:
    row = Row("start", "minio_lb", "", None, "lb_drain.nodes", ["minio3"], "drained_on_balancer")
    assert list(observe(row, {})) == [row.expected]


def test_every_public_variable_has_a_row() -> None:
    missing = sorted(OPTIONS.keys() - {row.variable for row in ROWS} - ELSEWHERE)
    repository.agree([f"{name}: add its effect to tests/meta/effects.yml" for name in missing])
