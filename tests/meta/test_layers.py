"""The plugins' packages import one way, get their values as arguments, and frozen code does not grow."""

from __future__ import annotations

import ast
import graphlib
import re

import pytest

from tests.meta import repository, rules

PREFIX = f"ansible_collections.{repository.COLLECTION}."
# The packages of each folder, and the other packages of that folder that each may import.
LAYERS = {
    "module_utils": {
        "_common": "",
        "_api": "_common",
        "_engine": "_common _api",
        "_resources": "_common _api _engine",
        "_manifest": "_common _api _engine _resources",
        "_operations": "_common _api _engine _resources _manifest",
        "_recovery": "_api _engine _resources _manifest _operations",
        "_facts": "_common",
        "_converge": "_common _facts",
        "_node": "_common _api",
        "_release": "_common",
        "_report": "_common _api",
    },
    "plugin_utils": {
        **dict.fromkeys(("_common", "_secrets", "_network", "_manifest", "_output"), ""),
        "_tls": "_secrets _network",
        "_host": "_network",
        "_monitoring": "_network",
        "_topology": "_network",
        "_server": "_common _topology",
        "_preflight": "_common _network _manifest _monitoring _topology",
        "_adoption": "_topology _preflight",
        "_controller": "_common _secrets _preflight",
    },
}
# How many different __minio_* variables a plugin reads by name. Lower these numbers, and add no file.
BY_NAME = {
    "action/host.py": 1,
    "plugin_utils/_monitoring/silences.py": 1,
    "plugin_utils/_network/lb_layout.py": 1,
    "plugin_utils/_server/node.py": 4,
    "plugin_utils/_server/releases.py": 3,
    "plugin_utils/_tls/private_ca.py": 2,
    "plugin_utils/_topology/maintenance.py": 4,
    "plugin_utils/_topology/members.py": 3,
    "plugin_utils/_topology/pool_content.py": 1,
}
# The lines of the code that serves only unpatched servers.
FROZEN = {
    "module_utils/_node/bucket_settings.py": 153,
    "module_utils/_node/hold.py": 140,
    "module_utils/_node/outages.py": 96,
    "module_utils/_node/pool_content.py": 312,
    "plugin_utils/_topology/pool_content.py": 209,
}


@pytest.mark.parametrize("folder", LAYERS)
def test_packages_import_only_their_allowed_packages(folder):
    allowed = {name: set(others.split()) for name, others in LAYERS[folder].items()}
    graphlib.TopologicalSorter(allowed).prepare()
    for path in repository.under(f"plugins/{folder}/", suffix=".py"):
        own = path.split("/")[2]
        for name in rules.imports(repository.text(path), path):
            if found := re.match(rf"{PREFIX}plugins\.(\w+_utils)\.(\w+)", name):
                is_allowed = found[2] in {own, *allowed[own]} and found[1] == folder
                assert is_allowed or (folder, found[1]) == ("plugin_utils", "module_utils"), (
                    f"{path} imports {name}; {own} may import {sorted(allowed[own])}"
                )


def test_new_code_reads_no_internal_variable_by_name():
    found = {}
    for path in repository.under("plugins/", suffix=".py"):
        nodes = ast.walk(ast.parse(repository.text(path)))
        texts = {str(node.value) for node in nodes if isinstance(node, ast.Constant)}
        if names := {text for text in texts if re.fullmatch(r"__minio_[\w.]*", text)}:
            found[path.removeprefix("plugins/")] = len(names)
    assert found == BY_NAME, "pass the value as an argument of the filter or module"


@pytest.mark.parametrize("path", FROZEN)
def test_code_for_unpatched_servers_does_not_grow(path):
    lines = repository.text(f"plugins/{path}").count("\n")
    assert lines <= FROZEN[path], 'answer with "update first", unless the fault breaks a takeover'
