# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the metrics of the server on this host. Standard library only."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .._api import prometheus_token
from .health import Node


def read(scheme: str, environment: Mapping[str, str]) -> str:
    """Ask the server that has this environment file. Return "" if it does not answer."""
    address = re.search(r"--address (\S*):(\d+)", environment.get("MINIO_OPTS", ""))
    user, password = (environment.get(f"MINIO_ROOT_{name}") for name in ("USER", "PASSWORD"))
    if not (scheme and address and user and password):
        return ""
    # The address is this host's own, and need not be in the certificate.
    node = Node(f"{scheme}://{address[1] or '127.0.0.1'}:{address[2]}", timeout=2, verify=False)
    answer = node.get("/minio/v2/metrics/node", prometheus_token.header(user, password))
    return answer.body.decode() if answer.status == 200 else ""
