# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Read the firewall state: ports opened in ufw, and our nftables table."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterable
from typing import Any

from .system import read_text

TABLE = ("inet", "oracle1_minio")
# Path of the symlink that exists if minio-firewall.service is enabled. That unit loads our nftables
# rules at boot.
AT_BOOT = "/etc/systemd/system/sysinit.target.wants/minio-firewall.service"

UFW, UFW_RULES, UFW_SETTINGS = "/usr/sbin/ufw", "/etc/ufw/user.rules", "/etc/ufw/ufw.conf"


def ufw_enabled() -> bool:
    """Return whether ufw is enabled. Ubuntu installs it on every server, disabled."""
    enabled = re.search(r"""^ENABLED=["']?yes""", read_text(UFW_SETTINGS), re.I | re.M)
    return os.path.exists(UFW) and bool(enabled)


def ufw(application: str) -> list[str] | None:
    """Return the ports, such as "9000/tcp", that ufw allows for an application profile.

    Returns None if ufw is not installed.
    """
    if not os.path.exists(UFW):
        return None
    try:
        with open(UFW_RULES, encoding="utf-8") as rules:
            return opened(rules, application)
    except OSError:
        return []


def opened(rules: Iterable[str], application: str) -> list[str]:
    """Parse the ports allowed for an application profile from ufw's rules file."""
    found: set[str] = set()
    for line in rules:
        # Each rule in ufw's file has a summary line, in which word 10 is the application profile:
        # "### tuple ### allow tcp 9000,9010 0.0.0.0/0 any 0.0.0.0/0 oracle1-minio - in"
        words = line.split()
        if words[:4] == ["###", "tuple", "###", "allow"] and words[9:10] == [application]:
            found.update(f"{port}/{words[4]}" for port in words[5].split(","))
    return sorted(found)


def state() -> dict[str, Any]:
    """Return which of our nftables rules are loaded, in the format that `parse` describes.

    The table counts as not loaded if it would not be loaded at the next boot.
    """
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
    """Parse the output of `nft --json list table`.

    `loaded` is the name of the chain that identifies the current rules, or "" if there is none.
    `strangers` lists, as "ADDRESS to port PORT", the untrusted clients that were allowed only
    because the firewall is in trial mode.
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
