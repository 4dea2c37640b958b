#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: server_restart
short_description: Start or restart the MinIO server of one node behind guards
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Starts or restarts the server of the node it runs on, and waits until that node serves.
  - A restart is refused unless the node itself answers that every erasure set keeps its write
    quorum without the node's own drives. So when all nodes are restarted one after the other and
    the first does not come back, the second is refused. The patched server also refuses while
    objects lack redundancy.
  - A node that does not come up ends in an error with the reason and the unit's last log lines,
    without secrets.
  - Runs on the node, as root.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  state:
    description:
      - V(started) starts a server that does not run, and waits.
      - V(restarted) restarts a server that runs, behind O(guard), starts one that does not, and
        waits.
      - V(spared) restarts nothing and waits until the others can do without a server that runs, as
        O(guard) asks. With O(settle) every other node must use all drives but this node's, and with
        O(heal_timeout) what earlier outages left is healed first.
      - V(serving) changes nothing and waits until the node serves, every node and drive is online
        as it sees them, and the process runs what the files want.
    type: str
    choices: [started, restarted, spared, serving]
    default: started
  endpoint:
    description: Address of this node's own API, with the name that its certificate holds.
    type: str
    required: true
  ca_path:
    description: File on the node with the authority that signed its certificate. The system's store
      if not given.
    type: path
  certs_dir:
    description:
      - Directory with C(public.crt) and C(private.key). Refused before anything is touched when an
        https address lacks them. Not checked if not given.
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
      - Ask for write quorum before a restart. V(false) is an outage, for clusters that do not
        survive the loss of a node and for changes that nodes with different settings cannot bridge.
    type: bool
    default: true
  trial:
    description:
      - Number of drives of an erasure set, for each pool. With numbers here, an environment or
        binary that the running process does not have is first tried in a throw-away server of its
        own, on loopback, as the user of the unit, with that many temporary drives.
      - The module fails with the server's words, before anything is touched, when that server
        exits, is not ready within O(timeout), or ignores a setting.
      - Settings that reach outside or write elsewhere take no effect there (etcd, notification,
        logging, audit, identity providers and plugins, external key management, volume list,
        addresses, log files); they are not tried.
    type: list
    elements: int
    default: []
  guard_timeout:
    description: Seconds to wait for the guard, for example for the node restarted before to be used
      by its peers again.
    type: int
    default: 120
  peers:
    description:
      - Addresses of the other nodes. Asked about the cluster when this node cannot be asked itself.
    type: list
    elements: str
    default: []
  waiting:
    description:
      - Names of nodes that may be waiting for peers with the same settings, as in a change of the
        environment one node at a time. The server's health checks count such a node out although
        its drives are in use.
      - With names here the guard is also content when the server lists these nodes as initializing,
        and all other nodes and their drives as online.
    type: list
    elements: str
    default: []
  behind:
    description:
      - Names of nodes that do not serve before restarts that come later. They are not waited for,
        and each need only use the drives that it knows itself.
    type: list
    elements: str
    default: []
  pools_differ:
    description:
      - Whether other nodes run with another list of pools. Repairs cannot finish then, so O(guard)
        asks for write quorum only.
    type: bool
    default: false
    version_added: 1.2.0
  wait_for:
    description:
      - V(serving) waits until the node's cluster health is good.
      - V(joined) is content with a process that lives and answers, because nodes whose settings
        have changed wait for peers with the same settings while their drives are already in use.
    type: str
    choices: [serving, joined]
    default: serving
  timeout:
    description: Seconds to wait for the node.
    type: int
    default: 300
  settle:
    description:
      - A server that is ready says that it is healthy, and may still lack a peer's drive that it
        did not reach in its first second. It then does not find objects that exist, and refuses
        writes as soon as a node stops. It looks again every 15 seconds.
      - With a number here the module waits until this node, and after a restart its peers too, use
        all drives that are in order, or that any node uses. Each node is asked for that by an
        inspection (C(mc support inspect)), as the administrator.
      - Where that is refused, the server must have been ready for this many seconds instead, or for
        two seconds if all nodes run the patched server.
    type: int
    default: 0
  heal_timeout:
    description:
      - With a number here V(started) and V(restarted) bring the node, within so many seconds, what
        was written while it was away, and delete there what was deleted. Otherwise the next node
        that is restarted leaves too few copies of the one, and brings the other back for a while.
      - If all nodes run the patched server, the module waits until their repair journals are empty.
      - Otherwise, and after a restart from a release without a journal, the server looks at
        everything that is stored, without reading contents (C(mc admin heal --recursive --remove)).
        Outdated copies of bucket settings are repaired, too.
    type: int
    default: 0
  access_key:
    description:
      - An administrator who asks the cluster, needed where root has no access.
      - Root is asked with the credentials of the live process, without this and where the cluster
        does not know the administrator yet.
    type: str
  secret_key:
    description: The administrator's secret key.
    type: str
  allow_down:
    description: A node that does not come up is a warning instead of an error, and O(state=serving)
      asks for quorum only. So does O(guard) while a node or drive is missing.
    type: bool
    default: false
  log_lines:
    description: How many of the unit's last log lines an error shows.
    type: int
    default: 20
attributes:
  check_mode:
    description: Says what would be started or restarted without asking the guard. Waits for
      nothing.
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

- name: Restart the servers one after the other
  oracle1.minio.server_restart:
    state: restarted
    endpoint: "https://{{ inventory_hostname }}:9000"
    ca_path: /etc/minio/certs/CAs/ca.crt
    settle: 17
  throttle: 1
"""

RETURN = r"""
action:
  description: What was done, or would be done in check mode.
  returned: success
  type: str
  sample: restarted
reached:
  description: V(serving), V(joined) or V(down). Null in check mode and for O(state=spared).
  returned: success
  type: str
  sample: serving
seconds:
  description: How long it took.
  returned: success
  type: float
  sample: 4.2
running:
  description: Whether there is a server process.
  returned: success
  type: bool
release:
  description: Release that the binary's path selects.
  returned: success
  type: str
  sample: RELEASE.2026-02-12T20-18-48Z
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import process, readiness
from ansible_collections.oracle1.minio.plugins.module_utils._node import restart as server


def arguments() -> dict:
    return {
        "state": {
            "type": "str",
            "choices": ["started", "restarted", "spared", "serving"],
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
    except (server.RestartRefused, OSError) as error:
        module.fail_json(msg=f"{error}.")


def run(module: AnsibleModule, params: dict) -> dict:
    """Bring the node into its state; what is returned."""
    names = set(params) & set(server.Order.__dataclass_fields__)
    order = server.Order(
        joined=params["wait_for"] == "joined", **{name: params[name] for name in names}
    )
    start = time.monotonic()
    reached, warning, action, disabled = None, "", None, False
    try:
        unit = process.show(order.unit)
        action = readiness.action(params["state"], unit.running)
        # Who is waited for runs, and is to run after the next boot, too.
        disabled = params["state"] == "serving" and unit.running and not unit.enabled
        if disabled and not module.check_mode:
            server.enable(unit)
        if not module.check_mode:
            reached, warning = readiness.reach(order, action, unit, params)
    except (server.NotServing, OSError, ValueError) as error:
        text = server.with_log(f"{error}.", order, params["log_lines"])
        if not (params["allow_down"] and isinstance(error, server.NotServing)):
            module.fail_json(msg=text)
        reached, warning = "down", text
    if warning:
        module.warn(warning)
    found = server.state(order)
    return {
        "changed": action is not None or disabled,
        "action": action or "none",
        "reached": reached or None,
        "seconds": round(time.monotonic() - start, 1),
        "running": found["running"],
        "release": found["release"],
    }


if __name__ == "__main__":
    main()
