# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a host's network interfaces from Ansible's facts."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from typing import Any, NamedTuple

Facts = Mapping[str, Any]


class Link(NamedTuple):
    """One address of an interface, with its subnet."""

    device: str
    address: ipaddress.IPv4Interface | ipaddress.IPv6Interface

    @property
    def ip(self) -> str:
        return str(self.address.ip)


def links(facts: Facts) -> list[Link]:
    """The host's addresses, without those of the loopback interface and link-local ones."""
    # An address with a label, such as eth0:1, has a fact of its own without `device`.
    labels = {
        name.replace("-", "_").replace(":", "_"): name.partition(":")[0]
        for name in facts.get("interfaces") or []
    }
    found = [
        Link(device, ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}"))
        for key, link in sorted(facts.items())
        if isinstance(link, Mapping) and (device := link.get("device") or labels.get(key))
        for part in (link.get("ipv4"), link.get("ipv4_secondaries"), link.get("ipv6"))
        for entry in (part if isinstance(part, list) else [part])
        if entry and entry.get("prefix")
    ]
    return [link for link in found if link.device != "lo" and not link.address.is_link_local]


def towards(own: list[Link], address: str) -> list[Link]:
    """The links in the smallest subnet that contains the address. Empty if it needs a router.

    A /32 or /128, as which keepalived adds the VIP, is no subnet.
    """
    wanted = ipaddress.ip_address(address)
    sizes = {
        link: link.address.network.num_addresses for link in own if wanted in link.address.network
    }
    smallest = min((size for size in sizes.values() if size > 1), default=0)
    return [link for link, size in sizes.items() if size == smallest]


def defaults(facts: Facts) -> list[Facts]:
    """The host's default_ipv4 and default_ipv6 facts, in that order, if they have an address."""
    found = [facts.get("default_ipv4") or {}, facts.get("default_ipv6") or {}]
    return [default for default in found if default.get("address")]
