# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each file has a suite that owns it, and a change voids only that suite's result."""

from __future__ import annotations

import re

import pytest

from tests import inputs, results
from tests.meta import repository
from tests.suites import RECORDED, REPOSITORY, SERVER

CATALOGUE = "roles/minio_cluster/files/releases.yml"


def test_every_file_has_an_owner():
    unowned = sorted(path for path in inputs.files() if not inputs.owners(path))
    assert unowned == [], "give these files a suite in tests/owners.yml"


def test_every_pattern_has_a_file_and_a_suite():
    assert inputs.patterns().keys() - set(map(inputs.pattern_of, inputs.files())) == set()
    assert {name for names in inputs.patterns().values() for name in names} <= RECORDED.keys()


def test_each_scenario_owns_its_folder():
    for path in repository.ROOT.glob("molecule/*/molecule.yml"):
        assert f"molecule-{path.parent.name}" in inputs.owners(
            str(path.relative_to(repository.ROOT))
        )


@pytest.mark.parametrize(
    ("path", "suites"),
    [
        ("roles/minio_grafana/tasks/remove.yml", ["molecule-rocky9"]),
        ("roles/minio_server/tasks/round.yml", ["molecule-full"]),
        ("roles/minio_server/README.md", ["docs"]),
        ("plugins/module_utils/_node/hold.py", ["molecule-adopt-short"]),
        ("plugins/modules/bucket.py", ["modules"]),
        ("patches/current/series", [*SERVER, "upstream"]),
        ("patches/current/verified-moves/cmd/erasure-pool-mover_test.go", ["server"]),
        ("roles/a_new_role/tasks/main.yml", []),
    ],
)
def test_most_specific_pattern_decides_the_owner(path, suites):
    assert sorted(inputs.owners(path)) == sorted(suites)


@pytest.mark.parametrize(
    ("path", "start", "counts"),
    [
        (CATALOGUE, "    title: ", False),
        (CATALOGUE, "      The last commit ", False),
        (CATALOGUE, "    commit: ", True),
        (CATALOGUE, "        golang.org/x/net: ", True),
        ("patches/current/repair-journal/repair-journal.txt", "cause: ", False),
        ("patches/current/repair-journal/repair-journal.txt", "replace ", True),
        ("docs/getting_started.md", "# ", False),
        ("docs/getting_started.md", "    ansible-playbook ", True),
    ],
)
def test_prose_voids_no_result(path, start, counts):
    text = repository.text(path)
    changed = text.replace(f"\n{start}", f"\n{start}1", 1) if start != "# " else f"{text}More.\n"
    assert changed != text
    assert (inputs.counted(path, changed.encode()) != inputs.counted(path, text.encode())) == counts


@pytest.mark.parametrize("path", [inputs.LOCK, "galaxy.yml"])
def test_other_libraries_or_another_version_void_every_result(path, monkeypatch):
    before, content = inputs.fingerprint("molecule-rocky9-short"), inputs._content

    def changed(name):
        return content(name) + b"\nversion: 99.0.0\n" * (name == path)

    monkeypatch.setattr(inputs, "_content", changed)
    assert inputs.fingerprint("molecule-rocky9-short") != before


def test_manual_shows_each_suite_with_its_commit():
    page = repository.text(inputs.PAGE)
    assert page == results.page().decode(), "run `make reference`"
    assert all(f"\n| `{name}` | " in page for name in RECORDED.keys() - REPOSITORY.keys())
    assert all(re.fullmatch(r"[0-9a-f]{8}\+?", one["commit"]) for one in results.read().values())


def test_recorded_run_voids_no_result():
    assert b"`molecule-full` | " not in inputs.of("meta")[inputs.PAGE]
