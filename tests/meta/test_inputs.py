# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each change reruns the suites that it can affect, and no others."""

from __future__ import annotations

import fnmatch
import re
from functools import cache

import pytest

from tests import inputs
from tests.meta import repository
from tests.suites import RECORDED, REPOSITORY

LONG = {name for name, suite in RECORDED.items() if suite.inputs != REPOSITORY}
SERVER = {name for name in LONG if re.match("server|regression|checker|upstream|arm64", name)}
CLUSTERS = {name for name in LONG if name.startswith("molecule-")}
# The files that only the suites of the whole repository check: lint, docs, meta, sanity and unit.
QUICK_ONLY = """
    *.md LICENSE patches/LICENSE docs/* changelogs/* benchmarks/* Makefile .ci/* .github/* .config/* .gitignore .yamllint
    requirements-dev.txt execution-environment.yml patches/[0-9]* patches/versions.yml
    tests/unit/* tests/meta/* tests/compat/* tests/sanity/* tests/resilience/* tests/config.yml tests/certify.py
    tests/in_process.py tests/run.py tests/suites.py tests/inputs.py tests/results.py
""".split()


@cache
def of(name):
    return inputs.of(RECORDED[name])


def affected(path):
    assert (repository.ROOT / path).exists()
    return {name for name in LONG if path in of(name)}


def test_every_file_is_an_input_of_a_long_suite_or_known_not_to_be():
    others = inputs.files().difference(*map(of, LONG))
    quick = {path for pattern in QUICK_ONLY for path in fnmatch.filter(others, pattern)}
    assert others - quick == set(), "add these files to the inputs of a suite in tests/suites.py"


def test_every_declared_input_exists():
    declared = {path.partition("#")[0] for suite in RECORDED.values() for path in suite.inputs}
    assert {path for path in declared if not (repository.ROOT / path).exists()} == set()


def test_change_of_a_patch_reruns_everything():
    assert affected("patches/current/series") == LONG


def test_change_of_nginx_or_a_module_reruns_no_test_of_the_server():
    paths = [*repository.under("roles/minio_lb/"), *repository.under("plugins/modules/")]
    for path in (path for path in paths if not path.endswith(".md")):
        assert not SERVER & affected(path) and affected(path) >= CLUSTERS, path


@pytest.mark.parametrize("page", ["README.md", "docs/getting_started.md", "docs/applications.md"])
def test_only_the_examples_of_a_page_are_inputs(page):
    prose = re.findall(r"^[A-Z][a-z]+ [a-z ]{20,}", repository.text(page), re.M)
    assert prose and affected(page) and not SERVER & affected(page)
    for name in affected(page):
        assert [line for line in prose if line.encode() in of(name)[page]] == []


def test_of_the_shared_variables_only_the_release_is_an_input_of_the_server():
    content = b"".join(text for path, text in of("regression").items() if "defaults" in path)
    assert b"minio_release: RELEASE." in content and b"minio_lb_port" not in content
