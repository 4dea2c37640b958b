# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A commit that fails or is abandoned leaves the old object or the new one. See integrity.py."""

from __future__ import annotations

import pytest
from integrity import fixed_by
from nodes import VERSIONING, Nodes, must


@pytest.mark.parametrize("suspended", [False, True], ids=["unversioned", "suspended"])
@fixed_by("undo-restores-object")
def test_overwrite_without_quorum_restores_the_old_object(nodes: Nodes, suspended: bool) -> None:
    bucket = nodes.bucket(versioned=suspended)
    keys = {node: f"{bucket}/committed-by-{node}" for node in nodes.all}
    if suspended:
        for key in keys.values():
            must(nodes.put(1, key, b"an older version"))
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
    changed = []
    for good, key in keys.items():
        must(nodes.put(1, key, b"old"))
        # The other drives fail: a folder is where they would save the old xl.meta.
        for node in set(nodes.all) - {good}:
            for part in nodes.file(node, key).glob("*/part.1"):
                (part.parent / "xl.meta.bkp/obstacle").mkdir(parents=True)
        meta = nodes.file(good, key) / "xl.meta"
        before = meta.read_bytes()
        must(nodes.put(1, key, b"new"), 500, 503)
        if not meta.exists() or meta.read_bytes() != before:
            changed.append(key)
    assert changed == []
