# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only an advisory that the operator can act on keeps the report from saying "Healthy"."""

from __future__ import annotations

from unittest import mock

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._report import page
from tests import releases


@pytest.mark.parametrize(
    ("build", "state"),
    [(releases.installed(), "Healthy"), (releases.BUILDS["1.3.0"], "Needs attention")],
    ids=["default", "1.3.0"],
)
def test_report_with_green_tiles_is_healthy_on_the_default_build(monkeypatch, build, state):
    known = yaml.safe_load((releases.ROLE / "files/releases.yml").read_text())["advisories"]
    listed = releases.releases.advisories(releases.builds()["entries"], "server", build, known)[
        "open"
    ]
    monkeypatch.setattr(page, "tiles", lambda _measured: ("", []))
    silent = mock.Mock(**{"range.return_value": [], "query.return_value": []})
    given = {
        "info": {},
        "title": "",
        "advisories": listed,
        "drift": [],
        "probes": {},
        "balancers": [],
    }
    text = page.page(page.Measured(silent, "one", 24, 1e9), given)
    assert f">{state}<" in text
    assert all(one["id"] in text for one in known if one.get("no_patch"))
