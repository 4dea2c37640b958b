# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The WireGuard VPN between the hosts of a cluster.

Addresses are derived from host names, and keys from the master secret. So every controller writes
the same files, and a new host only adds one peer to the other hosts.
"""

from __future__ import annotations

import base64
import hashlib
import ipaddress
from collections.abc import Iterable, Mapping

from ansible.errors import AnsibleFilterError


def address(cluster: str, host: str) -> str:
    """A host's VPN address: a stable IPv6 unique local address (RFC 4193)."""
    network, own = (hashlib.sha256(name.encode()).digest() for name in (f"vpn {cluster}", host))
    return str(ipaddress.IPv6Address(b"\xfd" + network[:5] + bytes(2) + own[:8]))


def keys(secret: str) -> tuple[str, str]:
    """The WireGuard private and public key derived from a secret, in Base64."""
    try:
        from cryptography.hazmat.primitives import serialization
        from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
    except ImportError as error:
        raise AnsibleFilterError(
            f"minio_vpn needs the Python package cryptography: {error}"
        ) from error
    raw = hashlib.sha256(secret.encode()).digest()
    public = X25519PrivateKey.from_private_bytes(raw).public_key()
    shown = public.public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
    return base64.b64encode(raw).decode(), base64.b64encode(shown).decode()


def config(hosts: Iterable[Mapping[str, str]], own: str, port: int | str) -> str:
    """The wg-quick configuration file for the host `own`.

    hosts: each with name, address (inside the VPN), endpoint (outside the VPN) and secret.
    """
    by_name = {host["name"]: host for host in hosts}
    lines = [
        "[Interface]",
        f"Address = {by_name[own]['address']}/64",
        f"ListenPort = {port}",
        f"PrivateKey = {keys(by_name[own]['secret'])[0]}",
    ]
    for name, host in by_name.items():
        if name != own:
            endpoint = f"[{host['endpoint']}]" if ":" in host["endpoint"] else host["endpoint"]
            lines += [
                "",
                f"# {name}",
                "[Peer]",
                f"PublicKey = {keys(host['secret'])[1]}",
                f"AllowedIPs = {host['address']}/128",
                f"Endpoint = {endpoint}:{port}",
                # Keeps stateful firewalls and NAT mappings open.
                "PersistentKeepalive = 25",
            ]
    return "\n".join(lines) + "\n"
