# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that every preflight host check is registered, gets the role's variables, and has its messages included in the report."""

from __future__ import annotations

import inspect
import pkgutil
from importlib import import_module

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils import _preflight
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import hosts, specs
from tests.unit.preflight.cluster import Cluster, mentions

NOTHING = {"problems": [], "warnings": [], "table": []}


def test_every_host_check_function_is_registered_exactly_once():
    defined = [
        function
        for module in pkgutil.iter_modules(_preflight.__path__)
        for name, function in vars(import_module(f"{_preflight.__name__}.{module.name}")).items()
        if name.startswith("check_")
        and list(inspect.signature(function).parameters) == ["cluster", "found"]
    ]
    assert len(hosts.CHECKS) == len(defined) and set(hosts.CHECKS) == set(defined)


def test_variable_added_to_the_preflight_argument_spec_is_passed_to_the_checks(monkeypatch):
    spec = {"type": "int", "default": 3}
    monkeypatch.setitem(specs.specs()[specs.ROLE], "minio_preflight_new", spec)
    assert specs.role_settings({})["new"] == 3
    assert specs.role_settings({"minio_preflight_new": "7"})["new"] == 7


def test_internal_preflight_options_do_not_duplicate_role_variables():
    assert not set(specs.role_settings({})) & set(hosts.RUN_OPTIONS)


@pytest.mark.parametrize(("value", "expected"), [("false", False), ("yes", True), (True, True)])
def test_boolean_preflight_variable_given_as_a_string_is_converted(value, expected):
    assert specs.role_settings({"minio_preflight_key_moved": value})["key_moved"] is expected


def test_min_cores_variable_overrides_the_default_cpu_requirement():
    cluster = Cluster()
    results = [{"facts": facts} for facts in cluster.facts.values()]
    settings = {"minio_preflight_min_cores": "8"}
    got = hosts.check(results, cluster.hosts.values(), cluster.groups, cluster.plan(), {}, settings)
    assert mentions(got["problems"][0], "minio1", "4 cores (needs 8)")


def test_preflight_report_combines_the_errors_and_warnings_of_all_checks():
    got = hosts.report(
        {"problems": ["host"], "warnings": ["b"], "table": ["plan"]},
        {"problems": ["address"], "warnings": ["c"]},
        specs.defaults()["minio_release"],
        variable_warnings=["a"],
        fault_warnings=["d"],
        ca_problems=["CA"],
    )
    assert got["problems"] == ["host", "address", "CA"]
    assert got["lines"] == ["plan", "warning: a", "warning: b", "warning: c", "warning: d"]


@pytest.mark.parametrize(("is_built", "lines"), [(True, []), (False, ["plan"])])
def test_run_that_changes_a_cluster_shows_the_plan_only_for_new_drives(is_built, lines):
    found = {**NOTHING, "table": ["plan"], "is_built": is_built}
    release = specs.defaults()["minio_release"]
    assert hosts.report(found, NOTHING, release, wants_plan=False)["lines"] == lines


def test_preflight_warns_about_a_minio_release_not_tested_with_the_collection():
    (line,) = hosts.report(NOTHING, NOTHING, "RELEASE.X")["lines"]
    assert mentions(line, "warning: ", "not tested with minio_release RELEASE.X")
