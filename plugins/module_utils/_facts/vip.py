# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Check whether the virtual IP (VIP) and the VRRP router id are already in use, and where.

Standard library only.
"""

from __future__ import annotations

import contextlib
import glob
import ipaddress
import json
import re
import socket
import struct
import subprocess
import time
from collections.abc import Iterator

from .system import is_enabled, read_text, runs

KEEPALIVED = "/etc/keepalived/keepalived.conf"
ARP = 0x0806
OURS = "this host"


def holder(address: str, timeout: float) -> str:
    """Return who has the IP address: "this host", another machine's MAC address, or "" if unused.

    Other machines are found by ARP, so for IPv6 only this host is detected.
    """
    command = ["ip", "-oneline", "route", "get", address]
    try:
        done = subprocess.run(
            command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False
        )
    except OSError:
        return ""
    words = done.stdout.decode().split()
    if words[:1] == ["local"]:
        return OURS
    if "dev" not in words or "via" in words or ":" in address:
        return ""
    with contextlib.suppress(OSError):
        return next(_answers(words[words.index("dev") + 1], address, timeout), "")
    return ""


def rivals(address: str, timeout: float) -> list[str] | None:
    """Detect an IP address conflict: return the MACs of other machines with this host's address.

    Returns None if this host does not hold the address.
    """
    try:
        command = ["ip", "-oneline", "address", "show", "to", address]
        words = subprocess.run(command, capture_output=True, text=True, check=False).stdout.split()
    except OSError:
        return None
    if not words:
        return None
    # A second local interface on the same network also replies, so exclude our own MAC addresses.
    own = {read_text(path).strip() for path in glob.glob("/sys/class/net/*/address")}
    with contextlib.suppress(OSError):
        return sorted(set(_answers(words[1], address, timeout)) - own)
    return []


def interfaces(address: str) -> dict[str, list[str]]:
    """Return the interfaces that have the address (`holding`), and those in its `subnet`."""
    vip = ipaddress.ip_address(address)
    try:
        done = subprocess.run(["ip", "-json", "address"], capture_output=True, check=False)
        links = json.loads(done.stdout)
    except (OSError, ValueError):
        links = []
    own = [
        (link["ifname"], ipaddress.ip_interface(f"{one['local']}/{one['prefixlen']}"))
        for link in links
        for one in link.get("addr_info", [])
        if "local" in one
    ]
    return {
        "holding": sorted({name for name, one in own if one.ip == vip}),
        "subnet": sorted({name for name, one in own if one.ip != vip and vip in one.network}),
    }


def router_ids() -> list[int]:
    """Return the VRRP router ids that another keepalived setup uses in keepalived.conf.

    This collection runs keepalived with a separate unit and configuration file. Red Hat's package
    installs a sample as keepalived.conf, so the file counts only if its service is in use.
    """
    in_use = runs("keepalived.service") or is_enabled("keepalived.service")
    text = read_text(KEEPALIVED) if in_use else ""
    return [int(one) for one in re.findall(r"^\s*virtual_router_id\s+(\d+)", text, re.MULTILINE)]


def _answers(interface: str, address: str, timeout: float) -> Iterator[str]:
    """Yield the MAC addresses that reply to an ARP probe within the timeout."""
    wanted = socket.inet_aton(address)
    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ARP)) as wire:
        wire.bind((interface, ARP))
        own = wire.getsockname()[4]
        # Send from 0.0.0.0, so that the probe does not change other machines' ARP caches.
        question = struct.pack(
            "!HHBBH6s4s6s4s", 1, 0x0800, 6, 4, 1, own, bytes(4), bytes(6), wanted
        )
        wire.send(b"\xff" * 6 + own + struct.pack("!H", ARP) + question)
        deadline = time.monotonic() + timeout
        while time.monotonic() < deadline:
            wire.settimeout(max(0.01, deadline - time.monotonic()))
            try:
                answer = wire.recv(64)[14:42]
            except socket.timeout:
                break
            if len(answer) == 28 and answer[6:8] == b"\0\2" and answer[14:18] == wanted:
                yield answer[8:14].hex(":")
