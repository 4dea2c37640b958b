# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check of decommission.yml for lifecycle rules, with a real ansible-playbook and server."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.modules.test_playbooks import ROOT
from tests.support.collection.playbooks import play
from tests.support.server import running

CHECK = ROOT / "roles/minio_operations/tasks/pools/refuse_expiry.yml"


@pytest.mark.nightly
def test_expiry_rule_blocks_a_decommission_until_it_is_disabled_or_minio_is_patched(
    tmp_path: Path,
) -> None:
    def rule(enabled: bool) -> dict[str, object]:
        rules = [{"id": "yearly", "expire_days": 365, "enabled": enabled}]
        return {
            "oracle1.minio.bucket": {"name": "docs", "versioning": "enabled", "lifecycle": rules}
        }

    def check(*fixed: str) -> dict[str, object]:
        return {
            "ansible.builtin.import_tasks": str(CHECK),
            "vars": {"__minio_topology_fixed": list(fixed)},
        }

    rejected = {**check("DATA-7"), "ignore_errors": True}
    tasks = [rule(True), rejected, check("DATA-38"), rule(False), check()]
    with running(tmp_path) as server:
        output = play(tmp_path, tasks, server, __minio_api=server.connection)
    assert "These rules expire current versions: yearly (bucket docs)" in output
    assert "ignored=1" in output
