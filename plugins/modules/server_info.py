#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: server_info
short_description: Internal. Check whether the running MinIO server needs a restart
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Reads the running process's environment, executable and unit revision from systemd and C(/proc).
    Compares them with the environment file, binary and unit on disk, and reports whether and why a
    restart is needed.
  - The result does not depend on this run's changes. If a run is interrupted between writing a file
    and restarting, the next run does the restart.
  - Returns names of variables only, never their values. Runs on the node, as root, and changes
    nothing.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  unit:
    description: Name of the systemd unit.
    type: str
    default: minio.service
  environment_file:
    description:
      - Environment file of the unit. If the unit lists its own environment files, those are read
        instead.
    type: path
    default: /etc/default/minio
  binary:
    description: Path that the unit executes, usually a symbolic link into the directory of a
      release.
    type: path
    default: /usr/local/bin/minio
  pending:
    description:
      - Restart reasons for changes that are not on disk yet.
      - Meant for check mode, where the files have not been written.
    type: list
    elements: str
    choices: [binary, unit]
    default: []
  environment:
    description:
      - Future content of O(environment_file), used instead of the content on disk.
      - For check mode, in which the file has not been written.
    type: str
attributes:
  check_mode:
    description: Changes nothing.
    support: full
  diff_mode:
    description: There is nothing to show.
    support: none
seealso:
  - module: oracle1.minio.server_restart
"""

EXAMPLES = r"""
- name: Compare the running servers with the inventory
  oracle1.minio.server_info:
  register: state

- name: Show why a restart is due
  ansible.builtin.debug:
    var: state.reasons
  when: state.restart_due
"""

RETURN = r"""
running:
  description: Whether there is a server process that is up or coming up.
  returned: always
  type: bool
active_state:
  description: Active state of the unit, as systemd names it.
  returned: always
  type: str
  sample: active
sub_state:
  description: Sub-state of the unit.
  returned: always
  type: str
  sample: running
enabled:
  description: Whether the unit starts at boot.
  returned: always
  type: bool
main_pid:
  description: Process id of the server, 0 when there is none.
  returned: always
  type: int
restart_due:
  description:
    - Whether the running process differs from the binary, unit or environment file on disk.
  returned: always
  type: bool
reasons:
  description: V(binary), V(unit) and V(environment:NAME) for each variable that differs.
  returned: always
  type: list
  elements: str
  sample: ["binary", "environment:MINIO_SITE_NAME"]
release:
  description: Release that the binary's path points to. Null if there is no binary.
  returned: always
  type: str
  sample: RELEASE.2026-02-12T20-18-48Z
running_release:
  description: Release that the process runs. Null when there is none.
  returned: always
  type: str
  sample: RELEASE.2026-02-12T20-18-48Z
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node.process import observe


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "unit": {"type": "str", "default": "minio.service"},
            "environment_file": {"type": "path", "default": "/etc/default/minio"},
            "binary": {"type": "path", "default": "/usr/local/bin/minio"},
            "pending": {
                "type": "list",
                "elements": "str",
                "choices": ["binary", "unit"],
                "default": [],
            },
            # no_log, because MinIO's environment file contains the root credentials.
            "environment": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    try:
        found = observe(
            module.params["unit"],
            module.params["environment_file"],
            module.params["binary"],
            module.params["pending"],
            module.params["environment"],
        )
    except OSError as error:
        module.fail_json(msg=f"Cannot read the MinIO server's state: {error}")
    module.exit_json(changed=False, **found)


if __name__ == "__main__":
    main()
