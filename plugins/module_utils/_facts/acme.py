# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inspect the public certificate that a load balancer serves. Standard library only.

The files are those of roles/minio_lb/files/minio_lb_acme.py.
"""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Sequence
from typing import Any

from .system import read_text

DAY = 86400
# X509_V_FLAG_PARTIAL_CHAIN, which lets a leaf certificate be the trust anchor. Python 3.9 has no
# name for it.
PARTIAL_CHAIN = 0x80000


def state(names: Sequence[str], port: int, directory: str, timeout: float) -> dict[str, Any]:
    """Connect with each public name, and return the result `acme` of the module endpoint_info."""
    wanted, ordered = (read_text(f"{directory}/{name}.json") for name in ("order", "ordered"))
    found: dict[str, Any] = {"order_error": read_text(f"{directory}/error.txt"), "overdue": False}
    faults, untrusted = {}, {}
    for name in names:
        try:
            served = _served(port, name, _trusting(f"{directory}/public.crt"), timeout)
        except OSError as error:
            faults[name] = _fault(error)
            continue
        start, end = (ssl.cert_time_to_seconds(served[key]) for key in ("notBefore", "notAfter"))
        found["days_left"] = int((end - time.time()) // DAY)
        # The same limit as in the alert MinioCertificateExpiry.
        found["overdue"] = end - time.time() < min(end - start, 90 * DAY) / 4
        # Versions before 1.5.0 wrote no ordered.json.
        if ordered not in ("", wanted) and found["order_error"]:
            faults[name] = "the certificate is from an earlier order"
        context = ssl.create_default_context()
        # Python 3.13 and later reject a CA without a key usage, which clients accept.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        try:
            _served(port, name, context, timeout)
        except ssl.SSLCertVerificationError as error:
            untrusted[name] = error.verify_message
        except OSError as error:
            faults[name] = _fault(error)
    due = bool(faults or found["overdue"] or found["order_error"]) or ordered != wanted
    return {
        **found,
        "names": list(names),
        "faults": faults,
        "untrusted": untrusted,
        "order_due": due,
    }


def _trusting(path: str) -> ssl.SSLContext:
    """Trust only this certificate, because the cluster's own may have the public name, too."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(path)
    context.verify_flags |= PARTIAL_CHAIN
    return context


def _served(port: int, name: str, context: ssl.SSLContext, timeout: float) -> Any:
    link = socket.create_connection(("127.0.0.1", port), timeout)
    with link, context.wrap_socket(link, server_hostname=name) as secured:
        return secured.getpeercert()


def _fault(error: OSError) -> str:
    if isinstance(error, FileNotFoundError):
        return "no order has succeeded"
    if not isinstance(error, ssl.SSLCertVerificationError):
        return f"{type(error).__name__}: {error}"
    # OpenSSL's codes for: not yet valid, expired, and another name.
    if error.verify_code in (9, 10, 62):
        return error.verify_message.rstrip(".")
    return "nginx serves another certificate than the ordered one"
