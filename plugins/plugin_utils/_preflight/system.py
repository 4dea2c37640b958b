# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host's system must offer: room on its disk, and permission to run binaries. No I/O."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

MIB = 2**20
# A release is copied to the host, and Ansible needs room for its own files.
NEEDED_MIB = 300
ADVISED_MIB = 2048


def judge(name: str, facts: Mapping[str, Any]) -> tuple[list[str], list[str]]:
    """Problems and warnings of one host."""
    problems: list[str] = []
    warnings: list[str] = []
    for place, free in facts.get("free", {}).items():
        if free < ADVISED_MIB * MIB:
            (problems if free < NEEDED_MIB * MIB else warnings).append(
                f"{name} has only {free // MIB} MiB free in {place}; free some space, or enlarge "
                "the system disk (docs/sizing.md)"
            )
    if facts.get("fapolicyd"):
        warnings.append(
            f"{name} runs fapolicyd, whose default rules deny binaries that no package brought; "
            "trust /opt/minio and /usr/local/lib with fapolicyd-cli (docs/hosts.md)"
        )
    if facts.get("only_in_block"):
        warnings.append(
            f"minio_server_manage_hosts_file is false, but {name} resolves "
            f"{', '.join(facts['only_in_block'])} only through the collection's block in "
            "/etc/hosts; the block stays until DNS has these names"
        )
    return problems, warnings
