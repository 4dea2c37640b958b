#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: running_servers_info
short_description: Find the MinIO servers that run on a host, however they were installed
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns what each server was told, where its data lies on the host, and what keeps it running.
    Units of systemd, containers of Docker and Podman, and servers that were started by hand all
    look alike, because everything is read from C(/proc).
  - C(playbooks/adopt.yml) writes an inventory from it.
  - Needs root, and nothing but Python's standard library on the host.
  - The answer holds root's credentials. Use C(no_log) with the task.
author:
  - The oracle1.minio maintainers (@oracle1)
options: {}
attributes:
  check_mode:
    support: full
    description: Only reads.
  diff_mode:
    support: none
    description: Changes nothing.
"""

EXAMPLES = r"""
- name: See which servers run
  oracle1.minio.running_servers_info:
  register: found
  no_log: true
"""

RETURN = r"""
servers:
  description: One entry for each server.
  returned: success
  type: list
  elements: dict
  contains:
    pid:
      description: Its process.
      type: int
    kept_by:
      description: C(kind) is V(systemd), V(docker), V(podman), V(kubernetes) or empty; C(name) that
        of the unit or the container.
      type: dict
    volumes:
      description: The volumes that it was told, as they were written.
      type: list
      elements: str
      sample: ["http://minio{1...3}:9000/data"]
    port:
      description: Port of the S3 API, as the server sees it.
      type: int
    console_port:
      description: Port of the console, 0 where the server chooses one.
      type: int
    tls:
      description: Whether the servers speak HTTPS.
      type: bool
    user:
      description: The account that runs the process, empty if the host has no name for it.
      type: str
    group:
      description: The group of the process, empty if the host has no name for it.
      type: str
    root_user:
      description: Root's access key.
      type: str
    root_password:
      description: Root's secret key.
      type: str
    environment:
      description: Its variables that begin with C(MINIO_), secrets included.
      type: dict
    drives:
      description: The drives that it uses itself.
      type: list
      elements: dict
      contains:
        path:
          description: Path by which the server knows it.
          type: str
        directory:
          description: Path on the host. Empty where the data lies inside of the container.
          type: str
        mounted:
          description: Whether that is a mount point.
          type: bool
        format_json:
          description: C(deployment_id), C(backend), C(this) and C(sets) of MinIO's format.json.
          type: dict
        format_error:
          description: Why format.json could not be read, empty if it could.
          type: str
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import running_servers


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    module.exit_json(changed=False, servers=running_servers.find())


if __name__ == "__main__":
    main()
