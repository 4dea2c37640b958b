# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every patch that the collection applies to MinIO has a test that fails without the patch."""

from __future__ import annotations

import ast
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PATCHES = {path.stem for path in ROOT.glob("patches/current/*/*.txt")}


def named(proving: bool) -> set[str]:
    """Return the MinIO patches that integration tests name in @fixed_by. If `proving` is true, count only tests that fail without their patch."""
    return {
        ast.literal_eval(call.args[0])
        for folder in ("server/regression", "modules")
        for path in ROOT.glob(f"tests/{folder}/test_*.py")
        for call in ast.walk(ast.parse(path.read_text(encoding="utf-8")))
        if isinstance(call, ast.Call) and ast.unparse(call.func) == "fixed_by"
        if not (proving and "passes_unpatched" in {keyword.arg for keyword in call.keywords})
    }


def test_every_minio_data_integrity_patch_has_a_regression_test() -> None:
    # The patches whose tests do not use @fixed_by: test_exploits.py covers the security patches (CVE-*, SN-*), and
    # test_sso.py covers the patch "console-sign-on".
    others = {name for name in PATCHES if name.startswith(("CVE-", "SN-"))} | {"console-sign-on"}
    # These fix races that only a Go test can provoke reliably, or a single function.
    for name in (
        "bounded-wildcards",
        "contained-panics",
        "stream-keeps-error",
        "complete-stream-succeeds",
        "site-replication-lock",
    ):
        assert list((ROOT / "patches/current" / name).rglob("*_test.go"))
        others.add(name)
    assert PATCHES - others - named(proving=True) == set()


def test_every_minio_patch_that_a_test_refers_to_exists() -> None:
    assert named(proving=False) - PATCHES == set()
