# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restart keepalived when one of its interfaces has been deleted and created again.

A restart of a bond, VLAN or bridge does that. keepalived then keeps running, but never takes the
VIP again. The role installs vrrp.py beside this file. Standard library only.
"""

from __future__ import annotations

import select
import socket
import subprocess
import time

import vrrp

UNIT = "minio-lb-address.service"
# The kernel's reports about links, IPv4 addresses and IPv6 addresses.
GROUPS = 0x1 | 0x10 | 0x100
# Seconds between checks without such a report. A new keepalived has as long to open its socket.
INTERVAL = 10


class Watch:
    """Remembers the interfaces with which the running keepalived has started."""

    def __init__(self) -> None:
        self.pid = 0
        self.indexes: tuple[int, ...] = ()
        self.deaf_since: float | None = None

    def reason(self, now: float) -> str:
        """Return why keepalived needs a restart now, or ""."""
        pid, network = vrrp.process(), vrrp.network()
        if pid != self.pid:
            self.pid, self.indexes, self.deaf_since = pid, network.indexes, None
        # While the network is down, a restart cannot help.
        if not pid or network.fault:
            return ""
        if network.indexes != self.indexes:
            return "an interface of keepalived is new"
        if vrrp.has_socket(pid):
            self.deaf_since = None
        elif self.deaf_since is None:
            self.deaf_since = now
        elif now - self.deaf_since >= INTERVAL:
            return vrrp.NO_SOCKET
        return ""


def main() -> None:
    watch = Watch()
    while True:
        # A new socket for each round, so that a burst of reports causes only one check.
        with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as reports:
            reports.bind((0, GROUPS))
            if reason := watch.reason(time.monotonic()):
                print(f"restarting {UNIT}: {reason}", flush=True)
                subprocess.run(["systemctl", "try-restart", UNIT], check=False)
            select.select([reports], [], [], INTERVAL)
        time.sleep(1)


if __name__ == "__main__":
    main()
