#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: endpoint_info
short_description: Ask one HTTP health endpoint and look at the certificate that it serves
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Sends one anonymous GET request from the host it runs on and returns status, MinIO's health
    headers and the served certificate's dates.
  - Never fails because of what it finds. M(oracle1.minio.verify) judges.
  - Needs nothing but Python's standard library on the host.
author: The oracle1.minio maintainers (@oracle1)
options:
  url:
    description: The address to ask, for example V(https://minio1:9000/minio/health/cluster).
    type: str
    required: true
  ca_path:
    description: File with the certificates of the authorities to trust, on the host. The system's
      store by default.
    type: path
  timeout:
    description:
      - Seconds to wait for the answer.
      - The server itself takes up to 10 seconds before it reports a lost quorum.
    type: float
    default: 15
  unit:
    description: A systemd unit whose last log lines are returned when the answer is not 200.
    type: str
  peers:
    description: Names of nodes to resolve.
    type: list
    elements: str
    default: []
    version_added: 1.2.0
  vip:
    description: A virtual IP that only one host may hold. Needs root.
    type: str
    default: ""
    version_added: 1.2.0
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Ask this node whether its cluster has write quorum
  oracle1.minio.endpoint_info:
    url: https://minio1:9000/minio/health/cluster
    ca_path: /etc/minio/certs/CAs/ca.crt
    unit: minio.service
  register: node
"""

RETURN = r"""
ok:
  description: Whether the status was 200.
  returned: always
  type: bool
status:
  description: The HTTP status, or 0 when there was no answer.
  returned: always
  type: int
error:
  description: Why there was no answer. Empty when there was one.
  returned: always
  type: str
write_quorum:
  description: Drives that a write needs in each erasure set, as the server reports it. Absent for
    other endpoints.
  returned: when the server says so
  type: int
healing_drives:
  description: Drives that are being healed.
  returned: when the server says so
  type: int
certificate:
  description: The served certificate's end of life. Empty without TLS.
  returned: always
  type: dict
  contains:
    not_after:
      description: End of validity, ISO 8601, UTC.
      type: str
    days_left:
      description: Whole days until then.
      type: int
addresses:
  description: The host's addresses.
  returned: always
  type: list
  elements: str
  version_added: 1.2.0
peers:
  description: Each of O(peers) with C(name), C(addresses) and C(error).
  returned: always
  type: list
  elements: dict
  version_added: 1.2.0
vip_rivals:
  description: MAC addresses of other machines that answer for O(vip).
  returned: when this host holds O(vip)
  type: list
  elements: str
  version_added: 1.2.0
load_balancer:
  description: The nodes that this load balancer has C(drained), and whether it has
    C(stopped) all clients.
  returned: on a load balancer
  type: dict
  version_added: 1.2.0
journal:
  description: The unit's last log lines.
  returned: when O(unit) is given and the status was not 200
  type: list
  elements: str
"""

import subprocess
import time
from typing import Any
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import system
from ansible_collections.oracle1.minio.plugins.module_utils._facts import vip as free_address
from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node


def probe(url: str, ca_path: str | None, timeout: float) -> dict[str, Any]:
    """One request; the result has the keys of RETURN."""
    answer = Node(url, ca_path, timeout).get(urlsplit(url).path or "/")
    result = {
        "ok": answer.status == 200,
        "status": answer.status,
        "error": answer.error,
        "certificate": {},
    }
    if answer.certificate_ends is not None:
        end = answer.certificate_ends
        result["certificate"] = {
            "not_after": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(end)),
            "days_left": int((end - time.time()) // 86400),
        }
    for name in ("write_quorum", "healing_drives"):
        value = answer.headers.get(f"x-minio-{name.replace('_', '-')}", "")
        if value.isdigit():
            result[name] = int(value)
    return result


def around(peers: list[str], vip: str) -> dict[str, Any]:
    """What this host makes of names, the VIP and drained nodes."""
    found: dict[str, Any] = {"addresses": system.addresses(), "peers": system.resolve(peers, 2)}
    rivals = free_address.rivals(vip, 0.3) if vip else None
    if rivals is not None:
        found["vip_rivals"] = rivals
    settings = lb_drain.read(lb_drain.SETTINGS)
    if settings:
        found["load_balancer"] = {
            "drained": lb_drain.drained(settings),
            "stopped": lb_drain.stopped(settings),
        }
    return found


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "ca_path": {"type": "path"},
            "timeout": {"type": "float", "default": 15},
            "unit": {"type": "str"},
            "peers": {"type": "list", "elements": "str", "default": []},
            "vip": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    try:
        result = probe(module.params["url"], module.params["ca_path"], module.params["timeout"])
    except ValueError as error:
        module.fail_json(msg=f"url: {error}")
    if not result["ok"] and module.params["unit"]:
        tail = subprocess.run(
            ["journalctl", "-u", module.params["unit"], "-n", "20", "--no-pager", "-o", "cat"],
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        result["journal"] = tail.stdout.splitlines()
    module.exit_json(
        changed=False, **result, **around(module.params["peers"], module.params["vip"])
    )


if __name__ == "__main__":
    main()
