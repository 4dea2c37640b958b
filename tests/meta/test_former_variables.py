"""Each variable of collection 0.1.0 either still works, or is listed as renamed or removed in roles/minio_cluster/files/former.yml."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from tests.meta import repository

TABLE = repository.load("roles/minio_cluster/files/former.yml")
LIMITS = [name for name, new in TABLE["renamed"].items() if new == "minio_prometheus_limits"]
DEFAULTS = {
    name: value
    for role in repository.roles()
    for name, value in repository.variables(role, "defaults").items()
}


def template(text: str, **variables: Any) -> Any:
    variables = {name: trust(value) for name, value in variables.items()}
    return Templar(DataLoader(), variables=variables).template(trust_as_template(text))


def trust(value: Any) -> Any:
    return trust_as_template(value) if isinstance(value, str) else value


def test_every_variable_dropped_since_collection_0_1_0_is_listed_as_renamed_or_removed() -> None:
    refused = [name for entry in TABLE["refused"] for name in entry["names"]]
    table = [*TABLE["renamed"], *TABLE["kept"], *TABLE["fixed"], *refused]
    released = {
        line.split(" ", 1)[0].removeprefix("variable/")
        for line in repository.text("tests/compat/0.1.0.txt").splitlines()
        if line.startswith("variable/minio_") and "/" not in line.split(" ", 1)[0][9:]
    }
    today = repository.text("tests/compat/1.0.0.txt")
    gone = {name for name in released if f"variable/{name} " not in today}
    assert gone and sorted(table) == sorted(gone)


@pytest.mark.parametrize("old", sorted(set(TABLE["renamed"]) - set(LIMITS)))
def test_old_name_of_a_renamed_variable_still_works(old: str) -> None:
    found = template(DEFAULTS[TABLE["renamed"][old]], **{old: "a value"})
    assert found in ("a value", ["a value"])


def test_alert_threshold_variables_of_collection_0_1_0_still_work() -> None:
    told = repository.role_file("minio_prometheus", "vars/main.yml")
    usual = told["__minio_prometheus_usual_limits"]
    assert {f"minio_prometheus_{name}" for name in usual} >= set(LIMITS)
    variables = {
        "__minio_prometheus_usual_limits": usual,
        "__minio_prometheus_former_limits": told["__minio_prometheus_former_limits"],
        "minio_prometheus_error_percent": 7,
        "minio_prometheus_heal_hours": 8,
        "minio_prometheus_limits": {"heal_hours": 9},
    }
    found = template(told["__minio_prometheus_limits"], **variables)
    assert found == {**usual, "error_percent": 7, "heal_hours": 9}


def test_playbook_that_imports_roles_by_their_old_names_passes_the_syntax_check(
    tmp_path: Path,
) -> None:
    old = [
        path.split("/")
        for path in repository.under("roles/", suffix=".yml")
        if "/tasks/" in path and path.split("/")[1] not in repository.roles()
    ]
    tasks = [
        {
            "ansible.builtin.import_role": {
                "name": f"{repository.COLLECTION}.{role}",
                "tasks_from": file,
            }
        }
        for _roles, role, _tasks, file in old
    ]
    assert len(tasks) > 15
    playbook = tmp_path / "playbook.yml"
    playbook.write_text(json.dumps([{"hosts": "all", "tasks": tasks}]))
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    done = subprocess.run(
        [program, str(playbook), "-i", "localhost,", "--syntax-check"],
        cwd=repository.ROOT,
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
