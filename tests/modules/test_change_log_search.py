# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guide's command searches the change log."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
from pathlib import Path

from tests.support import ROOT
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until


def test_guides_command_finds_the_changes_of_one_object(tmp_path: Path) -> None:
    (folder := tmp_path / "changes").mkdir()
    settings = {"ORACLE1_CHANGE_LOG": str(folder), "ORACLE1_CHANGE_LOG_MIB": "6"}
    with Nodes(tmp_path, environment=settings) as nodes:
        must(nodes.put(1, "/reports", b""))
        for key in ("q1.pdf", "q1.pdf.bak"):
            must(nodes.put(1, f"/reports/{key}", b"x"))
            must(nodes.delete(1, f"/reports/{key}"))
        until(
            "the entries",
            lambda: sum(file.read_text().count("q1.pdf") for file in folder.iterdir()) >= 4,
        )
    guide = (ROOT / "docs/security.md").read_text()
    command = shlex.split(re.findall(r"^ +ansible minio_server .*minio-changes.*", guide, re.M)[0])
    search = shlex.split(command[-1].replace("/var/log/minio-changes", str(folder)))
    found = subprocess.run(search, capture_output=True, text=True, check=True).stdout.splitlines()
    assert sorted(json.loads(line)["event"] for line in found) == [
        "ObjectCreated:Put",
        "ObjectRemoved:Delete",
    ]
