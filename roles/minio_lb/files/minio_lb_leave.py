# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain a load balancer before it releases the VIP, so that no request fails.

    minio_lb_leave.py ADDRESS

SYN packets to the VIP are dropped, so clients retransmit within a second and reach the next load balancer. nginx closes idle connections,
and running requests may finish. systemd runs this script before it stops keepalived, so it also runs during a reboot.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time

from minio_lb_clients import connections, holds

# Seconds to wait for running requests to finish.
LIMIT = 20.0
# The nftables table that drops new connections to the VIP. keepalived's systemd unit deletes it
# after keepalived exits.
TABLE = "inet minio_lb_leave"
PID = "/run/nginx.pid"


def refuse_new(address: str) -> None:
    family = "ip6" if ":" in address else "ip"
    rules = (
        f"table {TABLE} {{ chain input {{ type filter hook input priority -5; "
        f"{family} daddr {address} tcp flags & (syn | ack) == syn drop; }}\n}}\n"
    )
    subprocess.run(["nft", "-f", "-"], input=rules, text=True, check=True)


def close_idle() -> None:
    """Reload nginx with SIGHUP to close idle connections. systemd rejects `systemctl reload` during shutdown."""
    with open(PID, encoding="utf-8") as stream:
        os.kill(int(stream.read()), signal.SIGHUP)


def main() -> None:
    address = sys.argv[1]
    if not holds(address):
        return
    refuse_new(address)
    close_idle()
    deadline = time.monotonic() + LIMIT
    while connections(address) and time.monotonic() < deadline:
        time.sleep(0.05)
    print(
        f"VIP handover: this load balancer gives {address} up with {len(connections(address))} client connections still open",
        flush=True,
    )


if __name__ == "__main__":
    main()
