# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight says in a few lines which fixes the chosen and the running builds lack."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._server import releases
from tests.releases import BUILDS, DEFAULT, builds

BUILT = builds()
SILO = "RELEASE.2026-11-12T00-00-00Z"


def warnings(role, chosen, *running, accepted=()):
    hosts = [{}, *({"facts": {"running_release": name}} for name in running)]
    return releases.lacking_fixes(hosts, BUILT["entries"], chosen, role["releases"], accepted)


def test_default_build_and_unknown_builds_get_no_warning(role):
    assert warnings(role, BUILT["release"], BUILT["release"], None, "RELEASE.own") == []


def test_cluster_that_still_runs_2_0_0_gets_one_warning(role):
    (warning,) = warnings(role, BUILT["release"], *[BUILDS["2.0.0"]] * 2, BUILT["release"])
    assert warning.startswith(f"the running build {BUILDS['2.0.0']} lacks fixes")
    assert "ORACLE1-2027-001 (One S3 Select query ends a node" in warning
    assert "upgrade.yml --check" in warning and "docs/update.md" in warning and len(warning) < 500


@pytest.mark.parametrize("chosen", [BUILDS["2.0.0"], DEFAULT, SILO])
def test_chosen_build_gets_a_warning_until_all_its_faults_are_accepted(role, chosen):
    (warning,) = warnings(role, chosen, chosen)
    assert warning.startswith(f"the chosen build {chosen} lacks fixes") and len(warning) < 500
    known = [*role["releases"]["advisories"], *role["releases"]["integrity_faults"]]
    rest = [item["id"] for item in known if item["id"] != "DATA-190"]
    assert (
        "0 for vulnerabilities that nothing covers, and 1 for"
        in warnings(role, chosen, accepted=rest)[0]
    )
    assert warnings(role, chosen, accepted=[*rest, "DATA-190"]) == []


def test_short_table_has_the_worst_and_counts_the_others(role):
    arguments = BUILT["entries"], "server", DEFAULT, role["releases"]["advisories"]
    whole, short = (releases.advisories(*arguments, whole=whole) for whole in (True, False))
    assert len(whole["lines"]) == len(whole["open"]) + 1 and short["open"] == whole["open"]
    _heading, *rows, rest = short["lines"]
    assert [row.split()[1] for row in rows] == ["critical"] * 5
    assert rest == f"and {len(whole['open']) - 5} more; preflight.yml -v lists all"
