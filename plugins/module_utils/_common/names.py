# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that node names resolve to the nodes' own addresses. No I/O."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from typing import Any


def misresolved(hosts: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Return an error for each node that resolves a peer's name to the wrong address.

    `hosts` maps each node to its `addresses` and its name lookups (`peers`), from host_facts.
    """
    found = []
    for name, facts in hosts.items():
        for peer in facts["peers"]:
            other = hosts.get(peer["name"])
            if other is None or other is facts:
                continue
            outer = [one for one in peer["addresses"] if not _is_loopback(one)]
            if outer and not set(outer) & set(other["addresses"]):
                found.append(
                    f"host {name} resolves {peer['name']} to {', '.join(outer)}, which is not one "
                    "of that node's addresses; correct DNS or /etc/hosts"
                )
    return found


def _is_loopback(address: str) -> bool:
    return ipaddress.ip_address(address.partition("%")[0]).is_loopback
