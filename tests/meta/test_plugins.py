"""Structure of the plugins: modules only declare options, module_utils/_engine does the work, and code for nodes needs no third-party library."""

from __future__ import annotations

import ast
import re
from pathlib import PurePosixPath

import pytest
import yaml

from tests.meta import repository, rules
from tests.meta.repository import agree

ENGINE = ("plugins/module_utils/_engine/run.py", "plugins/module_utils/_engine/action.py")

# The modules that are allowed to call exit_json themselves, each with the reason. All other modules leave that to the shared code
# in module_utils/_engine.
OWN_EXITS = {
    "apply": "reports one result for each object of the manifest",
    "manifest_info": "reads a whole cluster",
    "host": "configures a host",
    "host_facts": "reads a host",
    "host_programs": "preserves software that was already on a host",
    "host_refresh": "restarts a host's services",
    "port_probe": "connects to other hosts",
    "member_info": "reads a host",
    "controller_info": "reads the controller",
    "pool_content_info": "reads drives",
    "bucket_policy_info": "queries one node",
    "drive_speed": "measures drives",
    "endpoint_info": "queries one endpoint",
    "prometheus_token": "writes a file, and calls no server",
    "report": "queries Prometheus, and writes a page",
    "diagnosis_info": "reads a host",
    "change_log_info": "reads a host",
    "diagnosis_archive": "makes a file on the controller",
    "release": "makes a file on the controller",
    "lb_drain": "writes files on a balancer",
    "server_restart": "restarts a node",
    "server_info": "reads a process",
    "variable_names": "reads the run's variables",
    "running_servers_info": "reads processes",
    "redundancy_info": "queries one node",
    "heal_bucket_settings": "queries each node, from a node",
    "verify": "checks a whole cluster",
    "status": "describes a whole cluster",
}

# The files that implement the `host` module.
OF_HOST = {"converge", "files", "sysctl"}

# Modules that run on nodes. They may use only Python 3.9's standard library.
ON_NODES = {
    "change_log_info",
    "diagnosis_info",
    "drive_speed",
    "heal_bucket_settings",
    "redundancy_info",
    "host",
    "host_facts",
    "host_programs",
    "host_refresh",
    "port_probe",
    "lb_drain",
    "member_info",
    "controller_info",
    "pool_content_info",
    "bucket_policy_info",
    "endpoint_info",
    "prometheus_token",
    "running_servers_info",
    "server_restart",
    "server_info",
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
    """Return the collection's file for an imported name, or None if the name is external."""
    path = name.removeprefix(PREFIX).replace(".", "/") + ".py"
    return path if name.startswith(PREFIX) and path in repository.files() else None


def reached(path: str) -> set[str]:
    """Return a file and all collection files that it imports, transitively."""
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


def test_every_module_has_documentation_examples_and_return_values() -> None:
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


def test_modules_leave_check_mode_diff_and_exit_json_to_module_utils() -> None:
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


@pytest.mark.parametrize("name", sorted(ON_NODES))
def test_modules_that_run_on_managed_hosts_import_only_the_standard_library(name: str) -> None:
    for path in sorted(reached(f"plugins/modules/{name}.py")):
        source = repository.text(path)
        foreign = {
            found.split(".")[0] for found in rules.foreign_imports(rules.imports(source, path))
        }
        # The role minio_server installs this one library.
        assert foreign == ({"cryptography"} if path.endswith("/inspection.py") else set()), path


def test_every_plugin_has_the_licence_header() -> None:
    agree(
        [
            f"{path} does not begin with the licence"
            for path in repository.under("plugins/", suffix=".py")
            if not re.match(r"(#!.*\n)?" + re.escape(LICENCE), repository.text(path))
        ]
    )


def test_every_filter_plugin_has_a_documentation_file_of_the_same_name() -> None:
    (table,) = (
        node.value
        for node in ast.parse(repository.text("plugins/filter/filters.py")).body
        if isinstance(node, ast.AnnAssign) and ast.unparse(node.target) == "FILTERS"
    )
    documented = {stem(path) for path in repository.under("plugins/filter/", suffix=".yml")}
    assert documented == set(map(ast.literal_eval, table.keys))


def test_plugin_without_a_reference_page_is_marked_internal() -> None:
    """ansible-doc also lists internal plugins, so their documentation must tell users that they are internal."""
    for path in repository.under("plugins/modules/", "plugins/lookup/", "plugins/filter/"):
        kind = path.split("/")[1].removesuffix("s")
        public = f"docs/reference/{kind}s/{stem(path)}.md" in repository.files()
        text = repository.text(path)
        if "DOCUMENTATION" in text:
            assert ("short_description: Internal. " in text) != public, (
                f"{path}: `ansible-doc -l` shows only the short description. Begin it with "
                "'Internal. ' for internal plugins, and only for those"
            )
        if "DOCUMENTATION" in text and "removed_in:" not in text:
            assert ("For the roles of this collection" in text) != public, (
                f"{path}: internal plugins, and only those, must begin their description with "
                "'Internal. For the roles of this collection, not for your playbooks.'"
            )


def test_api_modules_are_in_the_minio_action_group() -> None:
    """The action group lets `module_defaults: group/oracle1.minio.minio` set the endpoint and credentials once for all API modules."""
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
    assert talking, "no module uses the `connection` documentation fragment"
    groups = repository.load("meta/runtime.yml").get("action_groups") or {}
    assert sorted(groups.get("minio", [])) == talking
