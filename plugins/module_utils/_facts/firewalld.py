# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Find the zones of firewalld in which the cluster's ports are open, or must be opened.

Standard library only.
"""

from __future__ import annotations

import ipaddress
import re
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Callable

from .system import read_text

OWN_ZONES, PACKAGED_ZONES = Path("/etc/firewalld/zones"), Path("/usr/lib/firewalld/zones")


def zones(service: str, clients: Sequence[str]) -> dict[str, list[str]]:
    """Return the zones that exist, that have the service, and in which the clients arrive.

    `clients` are addresses or CIDRs. They need a running firewalld.
    """
    own = list(OWN_ZONES.glob("*.xml"))
    needed = []
    if clients:
        active = _output("firewall-cmd", "--get-active-zones", check=True)
        default = _output("firewall-cmd", "--get-default-zone", check=True).strip()
        needed = sorted({default, *arriving(clients, active, interface)})
    return {
        "known": sorted({path.stem for path in (*own, *PACKAGED_ZONES.glob("*.xml"))}),
        "open": sorted(
            path.stem for path in own if f'<service name="{service}"' in read_text(str(path))
        ),
        "needed": needed,
    }


def arriving(clients: Iterable[str], active: str, interface_of: Callable[[str], str]) -> set[str]:
    """Return the zones that the clients' packets enter, from `firewall-cmd --get-active-zones`.

    As in firewalld, a zone's source wins over the interface. The source must contain the whole
    client network, so a zone with single banned addresses of that network stays closed.
    """
    by_interface, by_source, zone = {}, [], ""
    for line in filter(str.strip, active.splitlines()):
        label, *values = line.split()
        if label == "interfaces:":
            by_interface.update(dict.fromkeys(values, zone))
        elif label == "sources:":
            # A source can also be a MAC address or an ipset.
            by_source += [(source, zone) for source in map(_network, values) if source]
        elif not line[0].isspace():
            zone = label
    found: set[str] = set()
    for client in (network for network in map(_network, clients) if network):
        found |= {
            zone for source, zone in by_source if client[0] in source and client[-1] in source
        } or {by_interface.get(interface_of(str(client[client.num_addresses > 1])), "")}
    return found - {""}


def interface(address: str) -> str:
    """Return the interface that has the address, or else the one that leads to it."""
    own = _output("ip", "-oneline", "address", "show", "to", address).split()
    route = re.search(r"\bdev (\S+)", _output("ip", "-oneline", "route", "get", address))
    return own[1] if own else route[1] if route else ""


def _network(text: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    try:
        return ipaddress.ip_network(text, strict=False)
    except ValueError:
        return None


def _output(*command: str, check: bool = False) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=check).stdout
