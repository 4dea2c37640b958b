#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: report
short_description: Internal. Write an HTML report about a cluster
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Runs the dashboards' Prometheus queries and writes a self-contained HTML page that can be
    mailed, archived or printed.
  - Shows health, topology, capacity with a forecast, requests, latency, alerts, certificates, open
    advisories and drift.
  - Runs on the controller. The role P(oracle1.minio.minio_report#role) gathers the module's inputs.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  path:
    description:
      - The file to write. It is replaced atomically, and is readable by its owner and group.
    type: path
    required: true
  title:
    description: The page's heading.
    type: str
    required: true
  prometheus_url:
    description:
      - URL of Prometheus, or empty if there is none. Without Prometheus, the page shows only data
        from the hosts and the cluster.
    type: str
    required: true
  prometheus_user:
    description: User for basic authentication to Prometheus. Empty for none.
    type: str
    default: ""
  prometheus_password:
    description: Password for basic authentication to Prometheus.
    type: str
    default: ""
  prometheus_ca:
    description:
      - CA bundle for Prometheus's certificate, as PEM text. Defaults to the system trust store.
    type: str
  proxy_command:
    description:
      - Command that tunnels the connection if Prometheus is not directly reachable, as in
        M(oracle1.minio.cluster_info).
    type: str
  cluster:
    description: Value of the C(cluster) label that selects the metrics.
    type: str
    required: true
  hours:
    description: Time range of the charts in hours.
    type: float
    default: 24
  info:
    description: The C(info) result of M(oracle1.minio.cluster_info).
    type: dict
    default: {}
  balancers:
    description: Names of the load balancers.
    type: list
    elements: str
    default: []
  probes:
    description: Results of M(oracle1.minio.endpoint_info) by host name; the certificates are read
      from them.
    type: dict
    default: {}
  advisories:
    description: The C(open) list returned by the filter P(oracle1.minio.advisories#filter).
    type: list
    elements: dict
    default: []
  drift:
    description:
      - The C(results) of M(oracle1.minio.apply) in check mode. If omitted, the page says that
        configuration drift was not checked.
    type: list
    elements: dict
attributes:
  check_mode:
    support: full
    description: Renders the page without writing it.
  diff_mode:
    support: none
    description: The page differs every time.
"""

EXAMPLES = r"""
- name: Write a report about the last week
  oracle1.minio.report:
    path: /var/www/html/minio.html
    title: MinIO in Graz
    prometheus_url: https://monitoring.example.com:9090
    cluster: oracle1
    hours: 168
    info: "{{ cluster.info }}"
    balancers: [lb1]
  delegate_to: localhost
"""

RETURN = r"""
file:
  description: Path of the report.
  returned: success
  type: str
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._api.connection import in_file
from ansible_collections.oracle1.minio.plugins.module_utils._report import page as report
from ansible_collections.oracle1.minio.plugins.module_utils._report.prometheus import Prometheus

SPEC = {
    "path": {"type": "path", "required": True},
    "title": {"type": "str", "required": True},
    "prometheus_url": {"type": "str", "required": True},
    "prometheus_user": {"type": "str", "default": ""},
    "prometheus_password": {"type": "str", "default": "", "no_log": True},
    "prometheus_ca": {"type": "str"},
    "proxy_command": {"type": "str"},
    "cluster": {"type": "str", "required": True},
    "hours": {"type": "float", "default": 24},
    "info": {"type": "dict", "default": {}},
    "balancers": {"type": "list", "elements": "str", "default": []},
    "probes": {"type": "dict", "default": {}},
    "advisories": {"type": "list", "elements": "dict", "default": []},
    "drift": {"type": "list", "elements": "dict"},
}


def main() -> None:
    module = AnsibleModule(SPEC, supports_check_mode=True)
    params = module.params
    ca_file = in_file(module, params["prometheus_ca"]) if params["prometheus_ca"] else None
    prometheus = Prometheus(
        params["prometheus_url"],
        params["prometheus_user"],
        params["prometheus_password"],
        ca_file,
        params["proxy_command"],
    )
    measured = report.Measured(prometheus, params["cluster"], params["hours"], time.time())
    if not params["prometheus_url"]:
        measured.silent = "there is no Prometheus"
    try:
        text = report.page(measured, params)
        if not module.check_mode:
            report.write(params["path"], text)
    except OSError as error:
        module.fail_json(msg=f"report {params['path']}: {error}")
    # Return the report's location as `file`. If the key were `path`, Ansible would add the file's
    # owner, mode and size to the result.
    module.exit_json(changed=True, file=params["path"])


if __name__ == "__main__":
    main()
