#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: lb_drain
short_description: Internal. Drain nodes on a load balancer without reloading nginx
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Stops nginx, as configured by the role P(oracle1.minio.minio_lb#role), from sending new requests
    to the given nodes, and waits for their in-flight requests. All other nodes are put back in
    service.
  - nginx checks a marker file per node on every request, so no reload is needed and no client
    connection is closed. The files survive restarts and reboots.
  - The nginx configuration supports draining any single node, any two adjacent nodes, and the
    groups that an upgrade restarts together. For any other set, the largest supported subset is
    drained, with a warning.
  - Runs on the load balancer, as root. Does nothing on a host that the role has not configured.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  nodes:
    description:
      - Inventory names of the nodes to drain. An empty list puts all nodes back in service.
    type: list
    elements: str
    required: true
  timeout:
    description:
      - Seconds to wait for in-flight requests. Remaining connections are returned in RV(busy) and
        do not fail the task.
      - Idle keepalive connections count too. nginx closes them after five seconds.
    type: int
    default: 0
  hold:
    description:
      - Whether to pause all new S3 requests. The module then waits up to ten seconds for in-flight
        requests.
      - Paused requests resume when the module is called with V(false), or after 45 seconds. Admin
        API and metrics requests are not paused.
    type: bool
    default: false
  stopped:
    description:
      - Whether to reject client requests with status 503 and C(Retry-After). The module then waits
        up to O(timeout) seconds for in-flight requests.
      - This state survives restarts and reboots, until the module is called with V(false).
    type: bool
    default: false
    version_added: 1.1.0
  settings:
    description: JSON file in which the role describes the load balancer.
    type: path
    default: /etc/nginx/minio_lb.json
attributes:
  check_mode:
    description: Reports which nodes would be drained. Does not wait.
    support: full
  diff_mode:
    description: Shows the drained nodes.
    support: full
seealso:
  - module: oracle1.minio.server_restart
"""

EXAMPLES = r"""
- name: Drain a node and wait for its in-flight requests
  oracle1.minio.lb_drain:
    nodes: [minio2]
    timeout: 60

- name: Pause requests while all nodes restart
  oracle1.minio.lb_drain:
    nodes: []
    hold: true
    timeout: 10

- name: Reject requests before a longer shutdown
  oracle1.minio.lb_drain:
    nodes: []
    stopped: true
    timeout: 60

- name: Send requests to all nodes again
  oracle1.minio.lb_drain:
    nodes: []
"""

RETURN = r"""
drained:
  description: Nodes that are drained now.
  returned: success
  type: list
  elements: str
  sample: [minio2]
before:
  description: Nodes that were drained before.
  returned: success
  type: list
  elements: str
  sample: []
held:
  description: Whether requests are paused now.
  returned: success
  type: bool
  sample: false
stopped:
  description: Whether requests are rejected with status 503.
  returned: success
  type: bool
  sample: false
  version_added: 1.1.0
busy:
  description: Connections still open when O(timeout) expired, by node.
  returned: success
  type: dict
  sample: {}
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import lb_drain as lb


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "list", "elements": "str", "required": True},
            "timeout": {"type": "int", "default": 0},
            "hold": {"type": "bool", "default": False},
            "stopped": {"type": "bool", "default": False},
            "settings": {"type": "path", "default": lb.SETTINGS},
        },
        supports_check_mode=True,
    )
    wanted, hold, stop, timeout = (
        module.params[key] for key in ("nodes", "hold", "stopped", "timeout")
    )
    try:
        settings = lb.read(module.params["settings"])
        if settings is None:
            module.exit_json(
                changed=False, drained=[], before=[], held=False, stopped=False, busy={}
            )
        before, drained, left = lb.drained(settings), lb.choose(settings, wanted), {}
        if set(drained) != set(wanted):
            module.warn(
                f"the load balancer's configuration cannot drain {', '.join(wanted)} together, so "
                f"of these nodes it drains only {', '.join(drained) or 'none'}. To drain all, set "
                "minio_lb_drained in the inventory and run the role oracle1.minio.minio_lb"
            )
        if hold and not settings.get("hold"):
            module.warn(
                "the load balancer's configuration cannot pause requests; run the role "
                "oracle1.minio.minio_lb to update it"
            )
            hold = False
        if stop and not settings.get("stopped"):
            raise lb.CannotDrain(
                "the load balancer's configuration cannot reject requests during a shutdown; "
                "run playbooks/site.yml first"
            )
        held, stopped = lb.held(settings), lb.stopped(settings)
        if not module.check_mode:
            lb.stop(settings, stop)
            lb.switch(settings, drained)
            lb.hold(settings, hold)
            left = lb.wait(
                settings,
                *(
                    (settings["addresses"], min(timeout, lb.HOLD_WAIT))
                    if hold
                    else (settings["addresses"] if stop else drained, timeout)
                ),
            )
    except lb.CannotDrain as error:
        module.fail_json(msg=f"{error}.")
    except (OSError, ValueError) as error:
        module.fail_json(msg=f"Cannot update the drained nodes: {error}")
    module.exit_json(
        changed=set(before) != set(drained) or held != hold or stopped != stop,
        drained=drained,
        before=before,
        held=hold,
        stopped=stop,
        busy=left,
        diff={
            "before": {"drained": sorted(before), "held": held, "stopped": stopped},
            "after": {"drained": sorted(drained), "held": hold, "stopped": stop},
        },
    )


if __name__ == "__main__":
    main()
