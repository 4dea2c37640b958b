# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Find out whether this load balancer's keepalived could take the virtual IP (VIP). Needs root.

The roles also install this file beside their scripts, so it imports only the standard library.
"""

from __future__ import annotations

import contextlib
import ipaddress
import json
import os
import re
import signal
import subprocess
import time
from pathlib import Path
from typing import NamedTuple

CONFIG = Path("/etc/keepalived/minio_lb.conf")
PID = Path("/run/minio_lb_address_vrrp.pid")
# In /proc/net/raw, the protocol stands in place of the port. VRRP's is 112.
_SOCKET = re.compile(r"(?m)^\s*\d+: \w+:0070 (?:\S+\s+){7}(\d+)")
STOPPED = "keepalived does not run"
NO_SOCKET = "keepalived has no VRRP socket"
SILENT = (
    "keepalived does not tell its state, so it may hang; run `systemctl restart minio-lb-address`"
)


class Network(NamedTuple):
    """The index of each interface that keepalived uses, and why it cannot use them, or ""."""

    indexes: tuple[int, ...]
    fault: str


def network() -> Network:
    config = CONFIG.read_text(encoding="utf-8")
    names = re.findall(r"(?m)^\s*(?:interface|\S+ dev) (\S+)$", config)
    source = re.findall(r"unicast_src_ip (\S+)", config)[0]
    shown = subprocess.run(["ip", "-json", "address"], capture_output=True, check=True).stdout
    links = {link["ifname"]: link for link in json.loads(shown)}
    if missing := [name for name in names if name not in links]:
        return Network((), f"the interface {missing[0]} does not exist")
    indexes = tuple(links[name]["ifindex"] for name in names)
    if down := [name for name in names if "LOWER_UP" not in links[name]["flags"]]:
        return Network(indexes, f"the interface {down[0]} is down")
    usable = [one["local"] for one in links[names[0]]["addr_info"] if not one.get("tentative")]
    wanted = ipaddress.ip_address(source)
    has_source = wanted in map(ipaddress.ip_address, usable)
    return Network(indexes, "" if has_source else f"{names[0]} lacks the address {source}")


def process() -> int:
    """Return the ID of keepalived's VRRP process, or 0."""
    with contextlib.suppress(FileNotFoundError, ProcessLookupError, ValueError):
        pid = int(PID.read_text(encoding="ascii"))
        if Path(f"/proc/{pid}/comm").read_text(encoding="utf-8").startswith("keepalived"):
            return pid
    return 0


def has_socket(pid: int) -> bool:
    """keepalived closes its socket when an interface is deleted, and opens none when it returns."""
    tables = [path for path in (Path("/proc/net/raw"), Path("/proc/net/raw6")) if path.exists()]
    sockets = {f"socket:[{inode}]" for one in tables for inode in _SOCKET.findall(one.read_text())}
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        for descriptor in Path(f"/proc/{pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                if os.readlink(descriptor) in sockets:
                    return True
    return False


def fault() -> str:
    """Return why this host could not take the VIP, as far as the kernel shows it, or ""."""
    if not CONFIG.exists():
        return STOPPED
    pid = process()
    return network().fault or (STOPPED if not pid else "" if has_socket(pid) else NO_SOCKET)


def own_state(pid: int) -> str:
    """Ask keepalived for its state, such as BACKUP, or return "". Each request is logged."""
    if not pid:
        return ""
    dump = Path(f"/proc/{pid}/root/tmp/keepalived.data")
    with contextlib.suppress(OSError):
        dump.unlink(missing_ok=True)
        os.kill(pid, signal.SIGUSR1)
        for _attempt in range(250):
            time.sleep(0.02)
            text = dump.read_text(encoding="utf-8") if dump.exists() else ""
            if found := re.search(r"(?m)^\s*State = (\w+)\n", text):
                return found[1]
    return ""


def settled_fault(seconds: float) -> str:
    """Like `fault`, but also ask keepalived, and give one that has just started time to join."""
    deadline = time.monotonic() + seconds
    while True:
        found = fault()
        if not found and (state := own_state(process())) not in ("MASTER", "BACKUP"):
            in_state = f"keepalived is in the state {state}, as when its check of nginx fails"
            found = in_state if state else SILENT
        if not found or not process() or time.monotonic() > deadline:
            return found
        time.sleep(1)
