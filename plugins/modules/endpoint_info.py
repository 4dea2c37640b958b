#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
from __future__ import annotations

DOCUMENTATION = r"""
module: endpoint_info
short_description: Internal. Probe an HTTP health endpoint and its TLS certificate
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Sends one anonymous GET request from the host, and returns the status, MinIO's health headers
    and the certificate's expiry date.
  - An unhealthy endpoint does not fail the task. M(oracle1.minio.verify) evaluates the results.
  - Requires only the Python standard library on the host.
author: The oracle1.minio maintainers (@oracle1)
options:
  url:
    description: URL to probe, for example V(https://minio1:9000/minio/health/cluster).
    type: str
    required: true
  ca_path:
    description: CA bundle on the host. Defaults to the system trust store.
    type: path
  timeout:
    description:
      - Seconds to wait for the response.
      - MinIO can take up to 10 seconds to report a lost quorum.
    type: float
    default: 15
  unit:
    description: A systemd unit whose last log lines are returned if the status is not 200.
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
  services:
    description: The systemd units that should run on this host. Needs root.
    type: list
    elements: str
    version_added: 1.5.0
  drives:
    description: Mount points that must be mounted again at the next boot. Needs root.
    type: list
    elements: path
    default: []
    version_added: 2.0.0
  repairs:
    description: Also return this node's pending repairs. Needs root.
    type: bool
    default: false
    version_added: 3.0.0
  timed:
    description: Time the responses of other nodes.
    type: dict
    version_added: 1.5.0
    suboptions:
      own:
        description: The name of this node.
        type: str
        required: true
      urls:
        description: The URL of each node, by name.
        type: dict
        required: true
  acme:
    description: Check the public certificate that the load balancer on this host serves.
    type: dict
    version_added: 1.5.0
    suboptions:
      names:
        description: The public names.
        type: list
        elements: str
        required: true
      port:
        description: The load balancer's port.
        type: int
        required: true
      directory:
        description: The directory with the order and its certificate.
        type: path
        required: true
  prometheus:
    description: List the scrape targets of the Prometheus at O(url), instead of all other probes.
    type: dict
    version_added: 1.5.0
    suboptions:
      user:
        description: User for basic authentication.
        type: str
        required: true
      password:
        description: That user's password.
        type: str
        required: true
      hosts:
        description: The hosts whose targets must be up.
        type: list
        elements: str
        required: true
      wait_timeout:
        description: Seconds to wait for the next scrape of such a target that is not up.
        type: float
        default: 0
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Check that this node has write quorum
  oracle1.minio.endpoint_info:
    url: https://minio1:9000/minio/health/cluster
    ca_path: /etc/minio/certs/CAs/ca.crt
    unit: minio.service
  register: node
"""

RETURN = r"""
ok:
  description: Whether the status was 200.
  returned: without O(prometheus)
  type: bool
status:
  description: The HTTP status, or 0 if there was no response.
  returned: without O(prometheus)
  type: int
error:
  description: The connection error. Empty if there was a response.
  returned: without O(prometheus)
  type: str
write_quorum:
  description: Write quorum of each erasure set, as reported by MinIO. Absent for other endpoints.
  returned: when the server reports it
  type: int
healing_drives:
  description: Drives that are being healed.
  returned: when the server reports it
  type: int
certificate:
  description: Expiry of the served certificate. Empty without TLS.
  returned: without O(prometheus)
  type: dict
  contains:
    not_after:
      description: Expiry time in ISO 8601 format, UTC.
      type: str
    days_left:
      description: Full days until the certificate expires.
      type: int
addresses:
  description: The host's addresses.
  returned: without O(prometheus)
  type: list
  elements: str
  version_added: 1.2.0
peers:
  description: Each of O(peers) with C(name), C(addresses) and C(error).
  returned: without O(prometheus)
  type: list
  elements: dict
  version_added: 1.2.0
response_times:
  description: Mean seconds of a response, for up to three other nodes that are up.
  returned: with O(timed)
  type: dict
  version_added: 1.5.0
vip_rivals:
  description: MAC addresses of other machines that answer ARP requests for O(vip).
  returned: when this host holds O(vip)
  type: list
  elements: str
  version_added: 1.2.0
vip_interfaces:
  description:
    - C(holding) lists the interfaces that have O(vip), and C(subnet) those with another address
      whose subnet contains it.
  returned: with O(vip)
  type: dict
  version_added: 1.5.0
vip_fault:
  description: Why this host could not take O(vip), or an empty string.
  returned: with O(vip)
  type: str
  version_added: 2.0.0
redundancy:
  description: As in M(oracle1.minio.redundancy_info).
  returned: with O(repairs)
  type: dict
  version_added: 3.0.0
boot_faults:
  description: Why a drive would not be mounted at the next boot, by path.
  returned: with O(drives)
  type: dict
  version_added: 2.0.0
services:
  description:
    - C(faults) says what is wrong with each unit of O(services) that is not running and enabled.
    - C(backup_host) is that host's name as recorded here, and C(backup_timer) the fault of this
      host's backup timer. Either can be an empty string.
    - C(backup) has the time at which this host's newest backup was C(created), or 0, and whether
      the last attempt has C(failed).
  returned: with O(services)
  type: dict
  version_added: 1.5.0
acme:
  description: State of the public certificate.
  returned: with O(acme)
  type: dict
  version_added: 1.5.0
  contains:
    names:
      description: The names that were checked.
      type: list
      elements: str
    faults:
      description: For each name without a valid certificate, the reason.
      type: dict
    untrusted:
      description: For each name whose certificate the system trust store rejects, the reason.
      type: dict
    days_left:
      description: Full days until the certificate expires. Absent without a valid one.
      type: int
    overdue:
      description: Whether the certificate should have been renewed.
      type: bool
    order_due:
      description: Whether the certificate is missing, invalid or overdue, or an order is open.
      type: bool
    order_error:
      description: Why the last order failed. Empty if it did not.
      type: str
prometheus:
  description: The scrape targets.
  returned: with O(prometheus)
  type: dict
  version_added: 1.5.0
  contains:
    error:
      description: Why Prometheus could not be queried. Empty if it could.
      type: str
    targets:
      description:
        - Each target with C(job), C(host), C(health) and C(error). C(required) is false for the
          user's own jobs, and for hosts outside O(prometheus.hosts).
      type: list
      elements: dict
    missing:
      description: The hosts of O(prometheus.hosts) that have no target.
      type: list
      elements: str
load_balancer:
  description:
    - State of this load balancer. C(drained) lists the drained nodes, and C(stopped) is true if it
      rejects all client requests.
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
from collections.abc import Sequence
from typing import Any
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._converge import services
from ansible_collections.oracle1.minio.plugins.module_utils._facts import acme, boot, drives, system
from ansible_collections.oracle1.minio.plugins.module_utils._facts import vip as free_address
from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    lb_drain,
    redundancy,
    response_times,
    targets,
    vrrp,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node

# Seconds for a new keepalived to join: two checks of nginx, with time to spare on a busy host.
JOINING = 20


def probe(url: str, ca_path: str | None, timeout: float) -> dict[str, Any]:
    """Send one GET request to the URL. Return its status, certificate expiry and health headers."""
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


def network_state(peers: list[str], vip: str) -> dict[str, Any]:
    """Return the host's addresses, peer DNS results, VIP conflicts and load balancer state."""
    found: dict[str, Any] = {"addresses": system.addresses(), "peers": system.resolve(peers, 2)}
    if vip:
        found["vip_fault"] = vrrp.settled_fault(JOINING)
    rivals = free_address.rivals(vip, 0.3) if vip else None
    if rivals is not None:
        found["vip_rivals"] = rivals
    if vip:
        found["vip_interfaces"] = free_address.interfaces(vip)
    settings = lb_drain.read(lb_drain.SETTINGS)
    if settings:
        found["load_balancer"] = {
            "drained": lb_drain.drained(settings),
            "stopped": lb_drain.stopped(settings),
        }
    return found


def boot_faults(paths: list[str]) -> dict[str, str]:
    found = drives.drives({"path": path} for path in paths)
    return {one["path"]: text for one in found if one["mounted"] and (text := boot.fault(one))}


def service_state(module: AnsibleModule) -> dict[str, Any]:
    """On an ill host, systemd may not answer. The other checks must still run."""

    def run(argv: Sequence[str]) -> str:
        status, output, error = module.run_command(argv, handle_exceptions=False)
        if status:
            raise OSError(" ".join(error.split()))
        return str(output)

    try:
        return services.state(run, module.params["services"])
    except OSError as error:
        faults = {"systemd": f"not answering ({error})"}
        return {"faults": faults, "backup_host": "", "backup_timer": "unknown"}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "ca_path": {"type": "path"},
            "timeout": {"type": "float", "default": 15},
            "unit": {"type": "str"},
            "peers": {"type": "list", "elements": "str", "default": []},
            "vip": {"type": "str", "default": ""},
            "services": {"type": "list", "elements": "str"},
            "drives": {"type": "list", "elements": "path", "default": []},
            "repairs": {"type": "bool", "default": False},
            "timed": {
                "type": "dict",
                "options": {
                    "own": {"type": "str", "required": True},
                    "urls": {"type": "dict", "required": True},
                },
            },
            "acme": {
                "type": "dict",
                "options": {
                    "names": {"type": "list", "elements": "str", "required": True},
                    "port": {"type": "int", "required": True},
                    "directory": {"type": "path", "required": True},
                },
            },
            "prometheus": {
                "type": "dict",
                "options": {
                    "user": {"type": "str", "required": True},
                    "password": {"type": "str", "required": True, "no_log": True},
                    "hosts": {"type": "list", "elements": "str", "required": True},
                    "wait_timeout": {"type": "float", "default": 0},
                },
            },
        },
        supports_check_mode=True,
    )
    where = module.params["url"], module.params["ca_path"], module.params["timeout"]
    try:
        server = Node(*where)
    except ValueError as error:
        module.fail_json(msg=f"url: {error}")
    if module.params["prometheus"]:
        scraped = targets.settled(server, **module.params["prometheus"])
        module.exit_json(changed=False, prometheus=scraped)
    result = probe(*where)
    if module.params["services"] is not None:
        result["services"] = service_state(module)
    if module.params["drives"]:
        result["boot_faults"] = boot_faults(module.params["drives"])
    if module.params["repairs"]:
        result["redundancy"] = redundancy.of_node(Node(*where[:2])).as_result()
    if module.params["timed"]:
        result["response_times"] = response_times.measure(**module.params["timed"])
    if module.params["acme"]:
        result["acme"] = acme.state(**module.params["acme"], timeout=server.timeout)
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
        changed=False, **result, **network_state(module.params["peers"], module.params["vip"])
    )


if __name__ == "__main__":
    main()
