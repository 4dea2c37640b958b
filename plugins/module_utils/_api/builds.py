# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell from the server's info which nodes lack one of our patches."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from .client import Client

# The checksums in the names of released builds, up to a version of the collection.
UP_TO_1_4_0 = ("d74f2a11", "bacb0965", "70d6e46b", "67161c85")
UP_TO_1_5_0 = (*UP_TO_1_4_0, "7263f087")
UP_TO_2_0_0 = (*UP_TO_1_5_0, "e33378b0")
UPDATE = "ansible-playbook oracle1.minio.upgrade -i INVENTORY"


def servers(client: Client) -> list[Mapping[str, Any]]:
    return client.admin("GET", "info", attempt="read the nodes' builds").json()["servers"]


def is_older(server: Mapping[str, Any], builds: Collection[str]) -> bool:
    """Whether a node is online, and runs one of these builds or a build without our patches."""
    build = server.get("commitID", "").partition(".oracle1.")[2]
    return server.get("state") == "online" and build in ("", *builds)
