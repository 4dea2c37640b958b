"""The plugins' packages import one way."""

from __future__ import annotations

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
        "_recovery": "_common _api _engine _resources _manifest _operations",
        "_facts": "_common",
        "_converge": "_common _facts",
        "_node": "_common _api",
        "_release": "_common",
        "_report": "_common _api _operations",
    },
    "plugin_utils": {
        **dict.fromkeys(("_common", "_network", "_manifest"), ""),
        "_secrets": "_common",
        "_output": "_manifest",
        "_tls": "_secrets _network",
        "_host": "_network",
        "_monitoring": "_network",
        "_topology": "_network",
        "_server": "_common _topology",
        "_preflight": "_common _secrets _network _manifest _monitoring _topology",
        "_adoption": "_topology _preflight",
        "_model": "_common _network _tls _host _monitoring _topology _server _preflight _output",
        "_validation": "_manifest _preflight _model",
        "_controller": "_common _secrets _preflight",
    },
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
