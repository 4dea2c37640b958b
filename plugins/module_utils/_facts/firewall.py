# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the firewalls of this host know of the cluster's ports, and whom our rules met."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterable
from typing import Any

TABLE = ("inet", "oracle1_minio")
# systemd's link to the unit that loads the table at boot.
AT_BOOT = "/etc/systemd/system/sysinit.target.wants/minio-firewall.service"

UFW, UFW_RULES = "/usr/sbin/ufw", "/etc/ufw/user.rules"


def ufw(application: str) -> list[str] | None:
    """Ports that ufw opens for an application, such as "9000/tcp"; None where there is no ufw."""
    if not os.path.exists(UFW):
        return None
    try:
        with open(UFW_RULES, encoding="utf-8") as rules:
            return opened(rules, application)
    except OSError:
        return []


def opened(rules: Iterable[str], application: str) -> list[str]:
    """As `ufw`, from the text of its rules."""
    found: set[str] = set()
    for line in rules:
        # ### tuple ### allow tcp 9000,9010 0.0.0.0/0 any 0.0.0.0/0 oracle1-minio - in
        words = line.split()
        if words[:4] == ["###", "tuple", "###", "allow"] and words[9:10] == [application]:
            found.update(f"{port}/{words[4]}" for port in words[5].split(","))
    return sorted(found)


def state() -> dict[str, Any]:
    """As `parse`; nothing is loaded where the next boot would not load it."""
    if not os.path.lexists(AT_BOOT):
        return parse("")
    try:
        done = subprocess.run(
            ["nft", "--json", "list", "table", *TABLE],
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            check=False,
        )
    except OSError:
        return parse("")
    return parse(done.stdout.decode() if done.returncode == 0 else "")


def parse(listed: str) -> dict[str, Any]:
    """`loaded`: the chain that is named after the rules, empty without any. `strangers`: whom they
    let in only in trial mode, as "ADDRESS to port PORT".

    listed: what nft prints about the table, JSON.
    """
    found: dict[str, Any] = {"loaded": "", "strangers": []}
    for item in json.loads(listed)["nftables"] if listed else []:
        chain = item.get("chain", {}).get("name", "")
        if chain.startswith("rules_"):
            found["loaded"] = chain
        for element in item.get("set", {}).get("elem", []):
            address, port = element["elem"]["val"]["concat"]
            found["strangers"].append(f"{address} to port {port}")
    return {**found, "strangers": sorted(found["strangers"])}
