"""Modules state facts, the engine does the work, and what runs on nodes needs nothing there."""

from __future__ import annotations

import ast
import re
from pathlib import PurePosixPath

import pytest
import repository
import rules
import yaml
from repository import agree

ENGINE = ("plugins/module_utils/_engine/run.py", "plugins/module_utils/_engine/action.py")

# Modules that manage no resource of the cluster, so that the engine has nothing to do for them.
OWN_EXITS = {
    "apply": "reports one result for each object of the manifest",
    "manifest_info": "reads a whole cluster",
    "host": "keeps a part of a host",
    "host_facts": "reads a host",
    "host_programs": "keeps what others had on a host",
    "member_info": "reads a host",
    "pool_content_info": "reads drives",
    "endpoint_info": "asks one endpoint",
    "prometheus_token": "keeps a file, and asks no server",
    "report": "asks Prometheus, and writes a page",
    "diagnosis_info": "reads a host",
    "diagnosis_archive": "makes a file on the controller",
    "release": "makes a file on the controller",
    "lb_drain": "writes files on a balancer",
    "server_restart": "restarts a node",
    "server_info": "reads a process",
    "server_tuning": "sets a host's kernel parameters",
    "running_servers_info": "reads processes",
    "redundancy_info": "asks one node",
    "heal_bucket_settings": "asks each node, from a node",
    "verify": "judges a whole cluster",
}

# What the module host is made of.
OF_HOST = {"converge", "files", "sysctl"}

# Modules that run on nodes: Python 3.9 and its standard library are all they may count on.
ON_NODES = {
    "diagnosis_info",
    "heal_bucket_settings",
    "redundancy_info",
    "host",
    "host_facts",
    "host_programs",
    "lb_drain",
    "member_info",
    "pool_content_info",
    "endpoint_info",
    "prometheus_token",
    "running_servers_info",
    "server_restart",
    "server_info",
    "server_tuning",
}

PREFIX = f"ansible_collections.{repository.COLLECTION}."
LICENCE = """# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""

MODULES = repository.plugins("modules")


def stem(path: str) -> str:
    return PurePosixPath(path).stem


def source_of(name: str) -> str | None:
    """The file of ours that an imported name is, if it is one."""
    path = name.removeprefix(PREFIX).replace(".", "/") + ".py"
    return path if name.startswith(PREFIX) and path in repository.files() else None


def reached(path: str) -> set[str]:
    """A file and all files of ours that it imports, however far."""
    seen, waiting = set(), [path]
    while waiting:
        current = waiting.pop()
        if current not in seen:
            seen.add(current)
            waiting += [
                found
                for name in rules.imports(repository.text(current), current)
                if (found := source_of(name))
            ]
    return seen


# The rooms of plugins/module_utils: each may import itself and what is named here.
ROOMS = {
    "_common": set(),
    "_api": {"_common"},
    "_engine": {"_common", "_api"},
    "_resources": {"_common", "_api", "_engine"},
    "_manifest": {"_common", "_api", "_engine", "_resources"},
    "_operations": {"_common", "_api", "_engine", "_resources", "_manifest"},
    "_facts": {"_common"},
    "_converge": {"_common", "_facts"},
    "_node": {"_common", "_api"},
    "_release": {"_common"},
    "_report": {"_common", "_api"},
}


def test_the_rooms_of_module_utils_import_in_one_direction() -> None:
    for path in repository.files():
        if path.startswith("plugins/module_utils/") and path.endswith(".py"):
            room = path.split("/")[2]
            sources = {
                source
                for name in rules.imports(repository.text(path), path)
                if (source := source_of(name))
            }
            wrong = {
                source for source in sources if source.split("/")[2] not in ROOMS[room] | {room}
            }
            assert not wrong, (
                f"{path} imports {', '.join(sorted(wrong))}; {room} may import {', '.join(sorted(ROOMS[room])) or 'no other room'}"
            )


def test_a_module_is_documented() -> None:
    for path in MODULES:
        blocks = rules.documentation_blocks(repository.text(path))
        doc = yaml.safe_load(blocks.get("DOCUMENTATION", "{}"))
        assert doc.get("module") == stem(path) and doc.get("version_added"), (
            f"{path}: module or version_added is missing or wrong"
        )
        examples = yaml.safe_load(blocks.get("EXAMPLES", "")) or []
        assert any(f"{repository.COLLECTION}.{stem(path)}" in task for task in examples), (
            f"{path}: no example calls the module by its full name"
        )
        assert yaml.safe_load(blocks.get("RETURN", "")), f"{path}: RETURN is empty"


def test_check_mode_diff_and_exits_are_the_engines() -> None:
    others = [
        path
        for path in MODULES + repository.plugins("module_utils")
        if path not in ENGINE and stem(path).removeprefix("_") not in {*OWN_EXITS, *OF_HOST}
    ]
    agree(
        [
            f"{path}: {fault}"
            for path in others
            for fault in rules.does_the_engines_work(repository.text(path))
        ]
    )
    assert all(rules.does_the_engines_work(repository.text(path)) for path in ENGINE)


def test_an_exception_names_a_module() -> None:
    assert OWN_EXITS.keys() | ON_NODES <= {stem(path) for path in MODULES}


@pytest.mark.parametrize("name", sorted(ON_NODES))
def test_what_runs_on_nodes_needs_only_the_standard_library_of_python_3_9(name: str) -> None:
    for path in sorted(reached(f"plugins/modules/{name}.py")):
        source = repository.text(path)
        assert rules.foreign_imports(rules.imports(source, path)) == set(), path


def test_a_plugin_carries_the_licence() -> None:
    agree(
        [
            f"{path} does not begin with the licence"
            for path in repository.under("plugins/", suffix=".py")
            if not re.match(r"(#!.*\n)?" + re.escape(LICENCE), repository.text(path))
        ]
    )


def test_every_filter_is_documented_under_its_name() -> None:
    (table,) = (
        node.value
        for node in ast.parse(repository.text("plugins/filter/filters.py")).body
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "FILTERS"
    )
    documented = {stem(path) for path in repository.under("plugins/filter/", suffix=".yml")}
    assert documented == set(ast.literal_eval(table))


def test_a_plugin_without_a_page_says_that_it_is_internal() -> None:
    """ansible-doc lists it beside the public ones."""
    for path in repository.under("plugins/modules/", "plugins/lookup/", "plugins/filter/"):
        kind = path.split("/")[1].removesuffix("s")
        public = f"docs/reference/{kind}s/{stem(path)}.md" in repository.files()
        text = repository.text(path)
        if "DOCUMENTATION" in text and "removed_in:" not in text:
            assert ("For the roles of this collection" in text) != public, (
                f"{path}: the description of an internal plugin, and of no other, begins with "
                "'Internal. For the roles of this collection, not for your playbooks.'"
            )


def test_modules_that_talk_to_the_cluster_share_their_connection_by_group() -> None:
    """`module_defaults: group/oracle1.minio.minio` sets endpoint and credentials once for all of them."""
    docs = {
        stem(path): yaml.safe_load(
            rules.documentation_blocks(repository.text(path))["DOCUMENTATION"]
        )
        for path in MODULES
    }
    talking = sorted(
        name
        for name, doc in docs.items()
        if f"{repository.COLLECTION}.connection"
        in (doc.get("extends_documentation_fragment") or [])
    )
    assert talking, "no module uses the documentation fragment of the connection"
    groups = repository.load("meta/runtime.yml").get("action_groups") or {}
    assert sorted(groups.get("minio", [])) == talking
