#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: verify
short_description: Check that a MinIO cluster works
version_added: 1.0.0
description:
  - Compares the nodes, drives and releases that the cluster reports with the expected values.
    C(playbooks/verify.yml) adds what it has seen on every host.
  - Writes an object of 6 MiB in two parts, reads it back, compares it and deletes it.
  - Lets the server test its replication targets, other sites, tiers and notification targets.
  - Warns of a drive or host that is much slower than its peers.
  - Fails with a list of all failed checks. Removes the test bucket and test object that it created.
author: The oracle1.minio maintainers (@oracle1)
extends_documentation_fragment:
  - oracle1.minio.connection
options:
  bucket:
    description:
      - Bucket for the write and read test. If it does not exist, it is created and removed
        afterwards.
    type: str
    default: oracle1-verify
  nodes:
    description: Names of the nodes that the cluster is expected to have.
    type: list
    elements: str
    required: true
  drives:
    description: Number of drives that the whole cluster is expected to have.
    type: int
    required: true
  write_quorum:
    description: Expected write quorum of an erasure set, according to the topology.
    type: int
    required: true
  release:
    description: The release that every node is expected to run.
    type: str
    required: true
  certificate_days:
    description: Minimum number of days for which each served certificate must remain valid.
    type: int
    default: 14
  probes:
    description:
      - Internal. What C(playbooks/verify.yml) has seen of the endpoints, by host name.
      - If empty, each host's health and certificate expiry are not checked.
    type: dict
    default: {}
  redundancy:
    description: Internal. The state of repairs, by node name. Not checked if empty.
    type: dict
    default: {}
    version_added: 1.2.0
  parity:
    description: The parity that new objects should get. Not checked by default.
    type: int
    version_added: 1.2.0
  drained:
    description: Drained nodes, which may be missing from the load balancers' upstreams.
    type: list
    elements: str
    default: []
    version_added: 1.2.0
  monitors:
    description:
      - Internal. What C(playbooks/verify.yml) has seen of Prometheus, by host name.
      - If empty, the scrape targets are not checked.
    type: dict
    default: {}
    version_added: 1.5.0
  warn_only:
    description: Names of checks whose failure is only a warning, for example V(monitoring).
    type: list
    elements: str
    default: []
    version_added: 1.5.0
  report:
    description: File to write the check results to, as JSON.
    type: path
attributes:
  check_mode:
    support: none
    description: Not supported, because the module writes a test object.
  diff_mode:
    support: none
    description: The module leaves no changes behind.
"""

EXAMPLES = r"""
- name: Write and read an object
  oracle1.minio.verify:
    endpoint: https://s3.example.com:9000
    access_key: "{{ minio_server_root_user }}"
    secret_key: "{{ minio_server_root_password }}"
    ca_path: /etc/ssl/certs/oracle1-ca.pem
    nodes: [minio1, minio2, minio3]
    drives: 3
    write_quorum: 2
    release: RELEASE.2026-02-12T20-18-48Z
"""

RETURN = r"""
checks:
  description: The check results, in a fixed order.
  returned: always
  type: list
  elements: dict
  contains:
    name:
      description: Name of the check.
      type: str
    status:
      description: V(ok), V(warning) or V(failed).
      type: str
      version_added: 3.0.0
    ok:
      description: Whether the check passed, perhaps with a warning.
      type: bool
    detail:
      description: The observed value, or the reason for the failure.
      type: str
table:
  description: The check results as lines of text.
  returned: always
  type: list
  elements: str
"""

import json
from functools import partial

from ansible_collections.oracle1.minio.plugins.module_utils._api import client as client_module
from ansible_collections.oracle1.minio.plugins.module_utils._api.connection import (
    CONNECTION,
    arguments,
)
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import Module
from ansible_collections.oracle1.minio.plugins.module_utils._engine.validation import checked
from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    protection,
    remotes,
    slow_parts,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify import (
    Expected,
    check,
    check_accounts,
    check_damage,
    check_info,
    check_probes,
    check_protection,
    check_redundancy,
    check_speed,
    check_write_quorum,
    round_trip,
    table,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify_failure import (
    failure,
    silent_hosts,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify_services import (
    check_boot,
    check_failover,
    check_public_names,
    check_services,
    check_targets,
    tolerate,
)

SPEC = {
    "bucket": {"type": "str", "default": "oracle1-verify"},
    "nodes": {"type": "list", "elements": "str", "required": True},
    "drives": {"type": "int", "required": True},
    "write_quorum": {"type": "int", "required": True},
    "release": {"type": "str", "required": True},
    "certificate_days": {"type": "int", "default": 14},
    "probes": {"type": "dict", "default": {}},
    "redundancy": {"type": "dict", "default": {}},
    "parity": {"type": "int"},
    "drained": {"type": "list", "elements": "str", "default": []},
    "monitors": {"type": "dict", "default": {}},
    "warn_only": {"type": "list", "elements": "str", "default": []},
    "report": {"type": "path"},
}


def main() -> None:
    module = Module(partial(checked, SPEC), argument_spec={**CONNECTION, **SPEC})
    params = module.params
    if client_module.LIBRARY_ERROR:
        module.fail_json(
            msg="The Python library minio is missing on the host that runs this module. "
            "Run: pip install -r requirements.txt",
            exception=client_module.LIBRARY_ERROR,
        )
    wanted = Expected(
        **{
            name: params[name]
            for name in ("nodes", "drives", "write_quorum", "release", "certificate_days")
        }
    )
    checks = check_probes(wanted, params["probes"]) if params["probes"] else []
    checks += check_services(params["probes"])
    checks += check_boot(params["probes"]) + check_failover(params["probes"])
    checks += check_public_names(params["probes"], wanted.certificate_days)
    checks += check_targets(params["monitors"], silent_hosts(params["probes"]))
    # Before the first request, which fails if the server's configuration is lost.
    if params["redundancy"]:
        checks += check_damage(params["redundancy"])
    info = {}
    try:
        connection = client_module.Connection(**arguments(module))
        client = client_module.Client(connection)
        info = slow_parts.server_info(client)
        if not params["probes"]:
            checks.append(check_write_quorum(wanted, info))
        checks += check_info(wanted, info)
        checks.append(check_accounts(client, wanted.release, runs=checks[-1]["ok"]))
        checks += check_protection(
            wanted, info, params["probes"], params["parity"], params["drained"]
        )
        if params["redundancy"]:
            checks.append(check_redundancy(params["redundancy"], info))
        checks.append(check_speed(info, params["probes"]))
        checks += remotes.checks(client, info)
        checks.append(round_trip(client, params["bucket"]))
    except Problem as error:
        detail = "; ".join([*protection.no_holder(params["probes"]), str(error)])
        checks.append(check("admin API", [detail], ""))
    checks = tolerate(checks, params["warn_only"])
    if params["report"]:
        with open(params["report"], "w", encoding="utf-8") as report:
            json.dump({"endpoint": params["endpoint"], "checks": checks}, report, indent=2)
    result = {"checks": checks, "table": table(checks), "changed": False}
    message = failure(checks, params["probes"], info, wanted.nodes)
    if message:
        module.fail_json(msg=message, **result)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
