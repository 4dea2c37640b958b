# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Damage a cluster's files, and see what it still serves."""

from __future__ import annotations

import shutil
from typing import Any

from tests.support.nodes import Nodes
from tests.support.waiting import eventually

DAMAGE = {"empty": b"", "garbage": b"XL2 \x01\x00\x03\x00" + b"garbage" * 9}
USER = ("reader", "the secret of reader")


def damage(nodes: Nodes, node: int, path: str, kind: str = "empty") -> None:
    (nodes.file(node, path) / "xl.meta").write_bytes(DAMAGE[kind])


def remove(nodes: Nodes, path: str, version: str = "", bulk: bool = False) -> str:
    """Delete a key or version through node 2, and return the error code or ""."""
    bucket, _, key = path[1:].partition("/")
    if bulk:
        body = f"<Delete><Object><Key>{key}</Key><VersionId>{version}</VersionId></Object></Delete>"
        response = nodes.request(2, "POST", f"/{bucket}", {"delete": ""}, body=body.encode())
    else:
        response = nodes.delete(2, path, **({"versionId": version} if version else {}))
    return response.one("Code") if response.status else "no response"


def add_user(nodes: Nodes) -> None:
    nodes.mc(1, "admin", "user", "add", "s3", *USER)
    nodes.mc(1, "admin", "policy", "attach", "s3", "readonly", "--user", USER[0])


def lose_drive_and_restart(nodes: Nodes) -> None:
    nodes.kill(*nodes.processes)
    shutil.rmtree(nodes.drive(1))
    nodes.start(*nodes.all, wait=False)


def served(nodes: Nodes, path: str, **options: Any) -> bool:
    def by_all() -> bool:
        return all(nodes.request(n, "GET", path, **options).status == 200 for n in nodes.processes)

    return bool(eventually(by_all, 45))
