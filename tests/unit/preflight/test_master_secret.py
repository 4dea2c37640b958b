# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An invisible character at either end of the master secret is named, and never stripped."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.parsing.dataloader import DataLoader

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import installation, model
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.unit.preflight.cluster import MASTER


@pytest.mark.parametrize(
    ("form", "words"),
    [
        ("{}\n", "ends with a line break"),
        ("{}\r", "ends with a carriage return"),
        (" {} ", "begins with a space and ends with a space"),
        ("\ufeff{}", "begins with a byte order mark"),
        ("{}\u200b", "ends with U+200B"),
    ],
)
def test_run_that_derives_a_secret_names_the_character_and_keeps_it(monkeypatch, form, words):
    warnings = []
    monkeypatch.setattr(derive, "Display", lambda: SimpleNamespace(warning=warnings.append))
    variables = {"minio_master_secret": form.format(MASTER)}
    secrets = derive.from_variables(
        variables, SimpleNamespace(template=lambda one: one), DataLoader()
    )
    assert secrets.get("root") != derive.Secrets(MASTER, "oracle1").get("root")
    assert words in warnings[0] and MASTER not in warnings[0]


@pytest.mark.parametrize(
    ("master", "cluster", "keep", "problems"),
    [
        ("a\n", "", False, 1),
        ("a\n", "oracle1", False, 0),
        ("a\n", "", True, 0),
        ("a b", "", False, 0),
    ],
)
def test_only_a_new_cluster_is_refused(master, cluster, keep, problems):
    nodes = {"one": {"cluster": "", "release": None}, "two": {"cluster": cluster, "release": None}}
    options = {"stray": derive.stray(master), "adopted": False, "keep_master_secret": keep}
    found = model.Findings()
    installation.check_master_secret(model.Cluster(nodes, nodes, {}, {}, {}, options), found)
    assert len(found.problems) == problems
