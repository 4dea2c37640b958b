#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: status
short_description: Internal. Describe the state of a cluster on one screen
version_added: 2.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Queries the cluster and Prometheus from the controller. A source that does not answer makes its
    rows unknown, and does not fail the task.
author: The oracle1.minio maintainers (@oracle1)
extends_documentation_fragment:
  - oracle1.minio.connection
options:
  cluster:
    description: The cluster's name, which is also the value of the C(cluster) label of its metrics.
    type: str
    required: true
  nodes:
    description: Names of the nodes.
    type: list
    elements: str
    required: true
  probes:
    description: Results of M(oracle1.minio.endpoint_info) by host name.
    type: dict
    required: true
  prometheus_url:
    description: URL of Prometheus, or empty if there is none. It shares the cluster's CA and proxy.
    type: str
    default: ""
  prometheus_user:
    description: User for basic authentication to Prometheus.
    type: str
    default: ""
  prometheus_password:
    description: Password for basic authentication to Prometheus.
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Describe the cluster
  oracle1.minio.status:
    endpoint: https://s3.example.com:9000
    access_key: "{{ minio_server_root_user }}"
    secret_key: "{{ minio_server_root_password }}"
    cluster: oracle1
    nodes: [minio1, minio2, minio3]
    probes: {}
"""

RETURN = r"""
lines:
  description: The screen.
  returned: success
  type: list
  elements: str
failure:
  description: Why the cluster cannot be queried or lacks redundancy, or an empty string.
  returned: success
  type: str
info:
  description: The parts of the result of M(oracle1.minio.cluster_info) that could be read.
  returned: success
  type: dict
"""

import time
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.connection import arguments
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import start
from ansible_collections.oracle1.minio.plugins.module_utils._operations.cluster_info import GATHER
from ansible_collections.oracle1.minio.plugins.module_utils._report import status
from ansible_collections.oracle1.minio.plugins.module_utils._report.page import Measured
from ansible_collections.oracle1.minio.plugins.module_utils._report.prometheus import Prometheus

SPEC = {
    "cluster": {"type": "str", "required": True},
    "nodes": {"type": "list", "elements": "str", "required": True},
    "probes": {"type": "dict", "required": True},
    "prometheus_url": {"type": "str", "default": ""},
    "prometheus_user": {"type": "str", "default": ""},
    "prometheus_password": {"type": "str", "default": "", "no_log": True},
}
PARTS = ("cluster", "pools", "usage", "healing", "replication", "tiers")
# The monitor may be the host that is down.
PROMETHEUS_SECONDS = 10


def gather(client: Client) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the parts that could be read, and the errors of the others."""
    info, errors = {}, {}
    for part in PARTS:
        try:
            info.update(GATHER[part](client))
        except Problem as problem:
            errors[part] = str(problem)
        if "cluster" in errors:
            break
    return info, errors


def main() -> None:
    module = start(SPEC)
    params, now = module.params, time.time()
    try:
        connection = Connection(**arguments(module))
        info, errors = gather(Client(connection, True))
    except Problem as problem:
        module.fail_json(msg=str(problem))
    prometheus = Prometheus(
        *(params[f"prometheus_{name}"] for name in ("url", "user", "password")),
        ca=connection.ca_path,
        proxy_command=connection.proxy_command,
        timeout=PROMETHEUS_SECONDS,
    )
    measured = Measured(prometheus, params["cluster"], 1, now) if prometheus.url else None
    given = (params[name] for name in ("cluster", "nodes", "probes"))
    cluster = status.Cluster(*given, info=info, errors=errors, now=now)
    lines = status.screen(cluster, measured)
    module.exit_json(changed=False, lines=lines, failure=status.failure(cluster), info=info)


if __name__ == "__main__":
    main()
