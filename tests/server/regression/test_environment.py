# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server takes a setting from its environment as it is written."""

from __future__ import annotations

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly
SITE = {"MINIO_SITE_REGION": "env-prod"}


@fixed_by("literal-environment", fails_on="2.0.0", count=1, standalone=["drive"], environment=SITE)
def test_value_that_begins_with_env_is_no_url(nodes: Nodes) -> None:
    assert b">env-prod<" in nodes.get(1, nodes.bucket(), location="").body
