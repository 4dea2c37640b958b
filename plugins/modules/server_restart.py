#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: server_restart
short_description: Internal. Start or restart MinIO on one node, with quorum checks
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Starts or restarts MinIO on this node, and waits until the node serves requests.
  - A restart proceeds only if the node confirms that every erasure set keeps write quorum without
    the node's drives. So a rolling restart stops at the second node if the first does not come
    back. The patched server also blocks a restart while objects lack redundancy.
  - If the node does not come up, the task fails with the reason and the unit's last log lines, with
    secrets redacted.
  - Runs on the node, as root.
requirements:
  - cryptography
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  state:
    description:
      - V(started) starts the server if it is not running, and waits.
      - V(restarted) restarts a running server after the O(guard) check, or starts a stopped one,
        and waits.
      - V(spared) restarts nothing. It waits until the running server is safe to stop according to
        O(guard). With O(settle), every other node must use all drives except this node's. With
        O(heal_timeout), damage from earlier outages is healed first.
      - V(serving) changes nothing. It waits until the node serves requests, sees all nodes and
        drives online, and runs the binary and configuration that are on disk.
      - V(held) prepares a stop of all nodes. If the server lacks our patches, it freezes the
        cluster's S3 API, and makes systemd end the server with SIGKILL. Both expire after a minute.
    type: str
    choices: [started, restarted, spared, serving, held]
    default: started
  endpoint:
    description: URL of this node's own API, with a host name that matches its certificate.
    type: str
    required: true
  ca_path:
    description: CA bundle on the node. Defaults to the system trust store.
    type: path
  certs_dir:
    description:
      - Directory with C(public.crt) and C(private.key). For an HTTPS endpoint, the task fails
        before any change if they are missing. If omitted, they are not checked.
    type: path
  unit:
    description: Name of the systemd unit.
    type: str
    default: minio.service
  environment_file:
    description: Environment file of the unit.
    type: path
    default: /etc/default/minio
  binary:
    description: Path that the unit executes.
    type: path
    default: /usr/local/bin/minio
  guard:
    description:
      - Whether to check write quorum before a restart. V(false) causes downtime. Use it for
        clusters that cannot tolerate the loss of a node, and for changes that cannot be rolled out
        one node at a time.
    type: bool
    default: true
  trial:
    description:
      - Erasure set size of each pool, for a smoke test. If set, a changed environment or binary is
        first tested in a temporary server on loopback, as the unit's user, with that many temporary
        drives.
      - If the temporary server exits, is not ready within O(timeout) or ignores a setting, the task
        fails with its output before any change.
      - Settings with external effects are disabled and therefore not tested (etcd, notification,
        logging, audit, identity providers and plugins, external KMS, volume list, addresses, log
        files).
    type: list
    elements: int
    default: []
  guard_timeout:
    description:
      - Seconds to wait for the quorum check to pass, for example while peers reconnect to the
        previously restarted node.
    type: int
    default: 120
  peers:
    description:
      - URLs of the other nodes. They are queried for the cluster's state if this node does not
        respond.
    type: list
    elements: str
    default: []
  waiting:
    description:
      - Nodes that may be waiting for peers with the same settings, as during a rolling change of
        the environment. MinIO's health checks count such a node as down although its drives are in
        use.
      - If set, the quorum check also passes when these nodes are initializing and all other nodes
        and their drives are online.
    type: list
    elements: str
    default: []
  behind:
    description:
      - Nodes that cannot serve requests until later restarts. The module does not wait for them,
        and expects each to use only the drives in its own configuration.
    type: list
    elements: str
    default: []
  pools_differ:
    description:
      - Whether other nodes run with a different list of pools. Repairs cannot finish in that state,
        so O(guard) checks only write quorum.
    type: bool
    default: false
    version_added: 1.2.0
  wait_for:
    description:
      - V(serving) waits until the node's cluster health check passes.
      - V(joined) waits only until the process is up and responds. Use it when a node with changed
        settings waits for matching peers while its drives are already in use.
    type: str
    choices: [serving, joined]
    default: serving
  timeout:
    description: Seconds to wait for the node.
    type: int
    default: 300
  settle:
    description:
      - A server can report healthy while it lacks a peer's drive that it did not reach in its first
        second. It then misses existing objects, and rejects writes as soon as another node stops.
        It retries the drive every 15 seconds.
      - If nonzero, the module waits until this node, and after a restart also its peers, use every
        drive that is healthy or in use by any node. It checks this on each node with the inspect
        API (C(mc support inspect)), as the administrator.
      - If the inspect API is denied, the module instead waits until the server has been ready for
        this many seconds, or for two seconds if all nodes run the patched server.
    type: int
    default: 0
  heal_timeout:
    description:
      - If nonzero, V(started) and V(restarted) wait for the heal of the writes and deletes that the
        node missed while it was down. Without this, restarting the next node can
        leave new objects with too few shards, and make deleted objects reappear temporarily.
      - If all nodes run the patched server, the module waits until their repair journals hold
        nothing for an online drive. It fails after this many seconds without progress.
      - Otherwise, and after a restart from a release without a journal, MinIO scans all objects
        without reading their content (C(mc admin heal --recursive --remove)). Outdated copies of
        bucket settings are repaired too. The scan must end within this many seconds.
    type: int
    default: 0
  access_key:
    description:
      - Access key of an administrator, for cluster queries. Required if root access is disabled.
      - If omitted, or if the cluster does not have this account yet, the root credentials of the
        running process are used.
    type: str
  secret_key:
    description: The administrator's secret key.
    type: str
  allow_down:
    description:
      - Whether a node that does not come up causes a warning instead of a failure. O(state=serving)
        then requires only quorum. So does O(guard) while a node or drive is missing.
    type: bool
    default: false
  log_lines:
    description: Number of the unit's last log lines to include in an error.
    type: int
    default: 20
attributes:
  check_mode:
    description:
      - Reports what would be started or restarted. Skips the quorum check and does not wait.
    support: full
  diff_mode:
    description: There is nothing to show.
    support: none
seealso:
  - module: oracle1.minio.server_info
"""

EXAMPLES = r"""
- name: Start the servers of all nodes together
  oracle1.minio.server_restart:
    endpoint: "https://{{ inventory_hostname }}:9000"
    ca_path: /etc/minio/certs/CAs/ca.crt

- name: Do a rolling restart
  oracle1.minio.server_restart:
    state: restarted
    endpoint: "https://{{ inventory_hostname }}:9000"
    ca_path: /etc/minio/certs/CAs/ca.crt
    settle: 17
  throttle: 1
"""

RETURN = r"""
action:
  description: The action taken, or that would be taken in check mode.
  returned: success
  type: str
  sample: restarted
reached:
  description:
    - The state reached, V(serving), V(joined) or V(down). Null in check mode, and for
      O(state=spared) and O(state=held).
  returned: success
  type: str
  sample: serving
seconds:
  description: Duration in seconds.
  returned: success
  type: float
  sample: 4.2
running:
  description: Whether there is a server process.
  returned: success
  type: bool
release:
  description: Release that the binary's path points to.
  returned: success
  type: str
  sample: RELEASE.2026-02-12T20-18-48Z
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import running_servers
from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    control,
    hold,
    process,
    restart,
)


def arguments() -> dict:
    return {
        "state": {
            "type": "str",
            "choices": ["started", "restarted", "spared", "serving", "held"],
            "default": "started",
        },
        "endpoint": {"type": "str", "required": True},
        "ca_path": {"type": "path"},
        "certs_dir": {"type": "path"},
        "unit": {"type": "str", "default": "minio.service"},
        "environment_file": {"type": "path", "default": "/etc/default/minio"},
        "binary": {"type": "path", "default": "/usr/local/bin/minio"},
        "guard": {"type": "bool", "default": True},
        "trial": {"type": "list", "elements": "int", "default": []},
        "guard_timeout": {"type": "int", "default": 120},
        "peers": {"type": "list", "elements": "str", "default": []},
        "waiting": {"type": "list", "elements": "str", "default": []},
        "behind": {"type": "list", "elements": "str", "default": []},
        "pools_differ": {"type": "bool", "default": False},
        "wait_for": {"type": "str", "choices": ["serving", "joined"], "default": "serving"},
        "timeout": {"type": "int", "default": 300},
        "settle": {"type": "int", "default": 0},
        "heal_timeout": {"type": "int", "default": 0},
        "access_key": {"type": "str", "no_log": False},
        "secret_key": {"type": "str", "no_log": True},
        "allow_down": {"type": "bool", "default": False},
        "log_lines": {"type": "int", "default": 20},
    }


def main() -> None:
    module = AnsibleModule(argument_spec=arguments(), supports_check_mode=True)
    try:
        module.exit_json(**run(module, module.params))
    except (control.RestartRefused, OSError) as error:
        module.fail_json(msg=f"{error}.")


def run(module: AnsibleModule, params: dict) -> dict:
    """Start, restart or wait for MinIO on this node, as `state` requires. Return the result."""
    names = set(params) & set(control.Order.__dataclass_fields__)
    order = control.Order(
        joined=params["wait_for"] == "joined", **{name: params[name] for name in names}
    )
    start = time.monotonic()
    reached, warning, action, disabled = None, "", None, False
    try:
        unit = process.show(order.unit)
        action = restart.action(params["state"], unit.running)
        # Whether MinIO's systemd unit is running but disabled. The unit must then be enabled, so
        # that MinIO starts after a reboot.
        disabled = params["state"] == "serving" and unit.running and not unit.enabled
        if disabled and not module.check_mode:
            control.enable(unit)
        if params["state"] == "held" and not module.check_mode:
            warning = hold.begin(unit, running_servers.find(), order.node)
        elif not module.check_mode:
            reached, warning = restart.reach(order, action, unit, params)
    except (control.NotServing, OSError, ValueError) as error:
        text = control.with_log(f"{error}.", order, params["log_lines"])
        if not (params["allow_down"] and isinstance(error, control.NotServing)):
            module.fail_json(msg=text)
        reached, warning = "down", text
    if warning:
        module.warn(warning)
    found = control.state(order)
    return {
        "changed": action is not None or disabled,
        **(
            {"diff": {"before": {"enabled": False}, "after": {"enabled": True}}} if disabled else {}
        ),
        "action": action or "none",
        "reached": reached or None,
        "seconds": round(time.monotonic() - start, 1),
        "running": found["running"],
        "release": found["release"],
    }


if __name__ == "__main__":
    main()
