# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the bucket policies from the server that runs on this node. Standard library only."""

from __future__ import annotations

import itertools
import re
from collections.abc import Mapping, Sequence
from typing import Any

from .._api.errors import Problem
from .._common.denies import ENFORCED
from .health import Node


def _connect(hosts: Sequence[str], port: int) -> Node:
    for host, scheme in itertools.product(hosts, ("https", "http")):
        # The certificate of a server that is being adopted has an unknown CA. No secret is sent.
        node = Node(f"{scheme}://{f'[{host}]' if ':' in host else host}:{port}", verify=False)
        if node.live().status:
            return node
    raise Problem(f"no response from port {port} of {', '.join(hosts)}")


def unenforced(
    server: Mapping[str, Any], hosts: Sequence[str], administrator: tuple[str, str] | None
) -> dict[str, Any]:
    """Return each bucket's policy, or nothing if the server enforces them already. Raises Problem.

    server: an entry of running_servers.find(). administrator: for a cluster with root disabled.
    """
    node, account = _connect(hosts, server["port"]), (server["root_user"], server["root_password"])
    listed = node.s3("GET", "", {}, account)
    if listed.status == 403 and administrator:
        account = administrator
        listed = node.s3("GET", "", {}, account)
    if listed.status != 200:
        raise Problem(f"cannot list the buckets: {listed.text}")
    policies = {}
    for bucket in re.findall("<Name>([^<]+)</Name>", listed.body.decode()):
        answer = node.s3("GET", bucket, {"policy": ""}, account)
        if ENFORCED in answer.headers:
            return {}
        if answer.status == 200:
            policies[bucket] = answer.json()
        elif answer.status != 404:
            raise Problem(f"cannot read the policy of {bucket}: {answer.text}")
    return policies
