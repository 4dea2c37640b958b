#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: running_servers_info
short_description: Internal. Find the MinIO servers that run on a host, however they were installed
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns each server's arguments and environment, its data directories on the host, and its
    process manager. Everything is read from C(/proc), so systemd units, Docker and Podman
    containers, and manually started servers are reported alike.
  - C(playbooks/adopt.yml) generates an inventory from the result.
  - Requires root, and only the Python standard library on the host.
  - The result contains the root credentials. Set C(no_log) on the task.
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
- name: Find running MinIO servers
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
      description: Process ID.
      type: int
    kept_by:
      description:
        - The process manager. C(kind) is V(systemd), V(docker), V(podman), V(kubernetes) or empty.
          C(name) is the name of the unit or container.
      type: dict
    node:
      description: This host's name in the volumes, if a systemd unit has several pools.
      type: str
      version_added: 1.4.0
    volumes:
      description: The server's volume arguments, unexpanded.
      type: list
      elements: str
      sample: ["http://minio{1...3}:9000/data"]
    port:
      description: Port of the S3 API, as the server sees it.
      type: int
    console_port:
      description: Port of the console, 0 where the server chooses one.
      type: int
    flags:
      description: Names of the flags on the server's command line.
      type: list
      elements: str
      version_added: 1.4.0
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
      description: The server's C(MINIO_) environment variables, including secrets.
      type: dict
    drives:
      description: The server's local drives.
      type: list
      elements: dict
      contains:
        path:
          description: Path as seen by the server.
          type: str
        directory:
          description: Path on the host. Empty where the data lies inside of the container.
          type: str
        mounted:
          description: Whether the path on the host is a mount point.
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
