"""Roles and playbooks follow the project's conventions."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial
from pathlib import PurePosixPath
from typing import Callable

import pytest

from tests.meta import repository, rules
from tests.meta.repository import Task, agree, faults

GALAXY = repository.load("galaxy.yml")

# Templates that render only a marked block inside a file that this collection does not own, such as /etc/hosts.
BLOCKS = {"hosts.j2"}

TASK_RULES: list[Callable[[Task], list[str]]] = [
    rules.swallows_errors,
    rules.loops_with_a_label,
    rules.is_nobody_else_on_the_controller,
    rules.lets_one_module_install_packages,
    rules.reads_english,
    rules.asks_hosts_directly,
    rules.runs_roles_by_their_full_names,
    rules.chooses_a_roles_tasks_by_a_loop,
    partial(rules.needs_a_declared_collection, declared=GALAXY["dependencies"]),
    rules.keeps_results_internal,
]


def rule_name(rule: Callable[[Task], list[str]]) -> str:
    return (rule.func if isinstance(rule, partial) else rule).__name__


@pytest.mark.parametrize("rule", TASK_RULES, ids=rule_name)
def test_every_ansible_task_passes_each_style_check(rule: Callable[[Task], list[str]]) -> None:
    assert repository.tasks(), "no tasks were found: the walk over roles and playbooks is broken"
    agree([f"{task}: {fault}" for task in repository.tasks() for fault in rule(task)])


def test_task_names_that_molecule_tests_wait_for_exist_in_roles_or_playbooks() -> None:
    """Molecule tests look for certain tasks by their names. Without this check, renaming such a task would fail only in the nightly run."""
    # A run never shows the name of an import.
    imports = {"ansible.builtin.import_tasks", "ansible.builtin.import_role"}
    titles = {task.name for task in repository.tasks() if not imports & task.data.keys()}
    named = [
        (path, title)
        for path in repository.under("molecule/", suffix=".py")
        for title in re.findall(r'"([a-z_]+ \| [^"]+)"', repository.text(path))
    ]
    assert named
    agree([f"{path}: no task is called {title!r}" for path, title in named if title not in titles])


def test_role_templates_have_an_ansible_managed_header_without_a_timestamp() -> None:
    templates = [path for path in repository.under("roles/") if "/templates/" in path]
    agree([f"{path} does not end in .j2" for path in templates if not path.endswith(".j2")])
    # Templates that need no "managed by Ansible" header: JSON (it has no comments), marked blocks, and included fragments in subdirectories.
    bare = {
        path
        for path in templates
        if path.endswith(".json.j2") or PurePosixPath(path).name in BLOCKS or path.count("/") > 3
    }
    agree(
        [
            f"{path}: {fault}"
            for path in templates
            for fault in rules.template_faults(
                repository.text(path) + "__minio_managed" * (path in bare)
            )
        ]
    )


def test_roles_read_facts_from_ansible_facts_instead_of_injected_variables() -> None:
    agree(
        faults(
            [
                path
                for path in repository.under("roles/", "playbooks/")
                if path.endswith((".yml", ".j2"))
            ],
            rules.injected_facts,
        )
    )


@pytest.mark.parametrize("role", repository.roles())
def test_role_has_its_required_files_and_metadata(role: str) -> None:
    present = {path.removeprefix(f"roles/{role}/") for path in repository.under(f"roles/{role}/")}
    shared = role == "minio_cluster"
    assert {
        "meta/argument_specs.yml",
        "meta/main.yml",
        "README.md",
        "tasks/main.yml",
    } <= present
    info = repository.role_file(role, "meta/main.yml")
    assert info["dependencies"] == (
        [] if shared else [{"role": f"{repository.COLLECTION}.minio_cluster"}]
    )
    assert info["galaxy_info"]["license"] == "GPL-3.0-or-later"
    assert info["galaxy_info"]["min_ansible_version"] == "2.22"
    # Enterprise Linux (EL) has no Prometheus packages, so minio_prometheus does not list EL as a platform.
    wanted = {"Debian", "Ubuntu"} | (set() if role == "minio_prometheus" else {"EL"})
    assert {platform["name"] for platform in info["galaxy_info"]["platforms"]} >= wanted


def role_calls() -> Iterator[tuple[str, str, str, set[str]]]:
    """Each call of a role by another role or a playbook: the caller, the role, the entry point, and the names in `vars`."""
    calls = [
        (task.path, task.data[module], task.data)
        for task in repository.tasks()
        for module in rules.RUNS_ROLE & task.data.keys()
    ]
    calls += [
        (path, {"name": item["role"]}, item)
        for path, play in repository.plays()
        for item in play.get("roles") or []
        if isinstance(item, dict)
    ]
    for path, call, task in calls:
        role = call["name"].rpartition(".")[2]
        entry = call.get("tasks_from", "main")
        # Skip calls whose role or entry point is a Jinja template, and calls from within the same role.
        if "{{" not in role + entry and not path.startswith(f"roles/{role}/"):
            yield path, role, entry, set(task.get("vars") or {})


@pytest.mark.parametrize("role", repository.roles())
def test_role_argument_specs_declare_the_private_variables_that_callers_pass(role: str) -> None:
    """A spec may name a variable in its description instead of declaring it as an option.

    This is for variables that are not always defined: Ansible evaluates every declared option.
    """
    specs = repository.entry_points(role)
    code = " ".join(
        repository.text(path)
        for folder in ("tasks", "vars", "templates", "handlers")
        for path in repository.under(f"roles/{role}/{folder}/")
    )
    used = set(re.findall(r"\b__minio_\w+", code))
    wrong = []
    for path, called, entry, passed in role_calls():
        if called != role:
            continue
        if entry not in specs:
            wrong.append(f"{path}: the entry point {entry} of {role} has no argument spec")
            continue
        declared = {*(specs[entry].get("options") or {})}
        declared |= set(re.findall(r"__minio_\w+", str(specs[entry].get("description"))))
        wrong += [
            f"{path}: the spec {entry} of {role} does not declare {name}"
            for name in sorted((passed & used) - declared)
        ]
    agree(wrong)


@pytest.mark.parametrize("role", repository.roles())
def test_each_entry_point_in_argument_specs_has_a_task_file_and_typed_options(role: str) -> None:
    """A private (`__`) variable must have no default in an argument spec, because Ansible would not apply it."""
    wrong = []
    for entry, spec in repository.entry_points(role).items():
        if entry != "cluster" and f"roles/{role}/tasks/{entry}.yml" not in repository.files():
            wrong.append(f"{entry} has no task file")
        if not spec.get("short_description"):
            wrong.append(f"{entry} has no short_description")
        for name, option in (spec.get("options") or {}).items():
            if not (option.get("type") and option.get("description")):
                wrong.append(f"{entry}: {name} needs a type and a description")
            if name.startswith("__") and "default" in option:
                wrong.append(f"{entry}: {name} is private and must have no default")
    agree(wrong)


def test_plays_list_roles_by_fqcn() -> None:
    wrong = []
    for path, play in repository.plays():
        for item in play.get("roles") or []:
            name = item if isinstance(item, str) else item.get("role", "")
            if name.removeprefix(f"{repository.COLLECTION}.") not in repository.roles():
                wrong.append(f"{path}: {name} is not the FQCN of a role in this collection")
    agree(wrong)


def test_a_play_has_roles_or_tasks_and_not_both() -> None:
    both = [
        f"{path}: {play.get('name')}"
        for path, play in repository.plays()
        if play.get("roles")
        and any(play.get(part) for part in ("tasks", "pre_tasks", "post_tasks"))
    ]
    agree(both)


# The playbooks that need not set any_errors_fatal. They only report problems, and must continue if a host is unreachable.
REPORTING = {"playbooks/diagnose.yml", "playbooks/report.yml"}


def test_plays_that_change_minio_servers_set_any_errors_fatal() -> None:
    """If a task fails on one node, the play must stop on all nodes, so that the others do not go on to restart or change."""
    wrong = [
        f"{path}: {play.get('name')}"
        for path, play in repository.plays()
        if "minio_server" in str(play["hosts"])
        and (play.get("any_errors_fatal") is True) == (path in REPORTING)
    ]
    agree(wrong)


def test_plays_use_the_linear_strategy() -> None:
    """Roles read other hosts' results, which works only if all hosts run each task together. A strategy in the user's ansible.cfg must not apply."""
    free = [
        f"{path}: {play.get('name')}"
        for path, play in repository.plays()
        if path.startswith("playbooks/")
        and play["hosts"] != "localhost"
        and play.get("strategy") != "linear"
    ]
    agree(free)


def test_top_level_site_yml_only_imports_playbooks_site_yml() -> None:
    assert [item["ansible.builtin.import_playbook"] for item in repository.load("site.yml")] == [
        "playbooks/site.yml"
    ]
