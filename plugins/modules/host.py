#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host
short_description: Internal. Configure packages, users, sysctls, files and systemd units in one task
version_added: 1.1.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Compares packages, accounts, kernel settings, files and units with the desired state, and
    applies the differences in that order. Each Ansible task costs a connection and a process per
    host even if nothing changes, so a role passes its whole host configuration in one call.
  - M(ansible.builtin.package) is called only if a package is missing, because package managers take
    seconds even with nothing to do. The package manager's C(module_defaults) apply. The apt cache
    is updated first if it is missing or older than a day. The module waits up to ten minutes for
    the apt lock.
  - Units are enabled and started, but not restarted. RV(stale) lists the units that run with
    outdated files, for use in a handler. This is determined from the running processes, not from
    this run's changes, so the next run completes an interrupted one.
  - Fails with the last log lines if a unit does not stay up, including a unit in a restart loop.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  packages:
    description: Names of the distribution's packages, without versions.
    type: list
    elements: str
    default: []
    aliases: [name]
  groups:
    description: System groups.
    type: list
    elements: str
    default: []
  users:
    description: System users. An existing user keeps its shell and primary group.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the user.
        type: str
        required: true
      group:
        description: Primary group, created if missing. Defaults to a group with the user's name.
        type: str
      groups:
        description: Supplementary groups to add the user to.
        type: list
        elements: str
        default: []
      home:
        description: Home directory. It is not created.
        type: path
  sysctl:
    description:
      - Kernel settings and their values, written to O(sysctl_file). The file records the previous
        values, and a setting that is no longer listed reverts to its previous value. If omitted,
        kernel settings are not managed.
    type: dict
  kernel_files:
    description:
      - Like O(sysctl), but for files under C(/sys). They are persisted in O(tmpfiles_file).
    type: dict
  sysctl_file:
    description: File in C(sysctl.d).
    type: path
    default: /etc/sysctl.d/90-minio.conf
  tmpfiles_file:
    description: File in C(tmpfiles.d).
    type: path
    default: /etc/tmpfiles.d/minio.conf
  files:
    description:
      - Files to manage. They are applied in order, so a file can be validated against an earlier
        one. If validation fails, that file and all later ones are not written.
      - The action plugin also takes C(src), C(template) and C(secret_template), which name a file
        of the role, and C(only_with), C(unless) and C(each), which name a property of the model.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description:
          - Absolute path. If a file is expected and a symbolic link exists, the link is replaced.
        type: path
        required: true
      state:
        description:
          - V(file) requires O(files[].content) or O(files[].secret). The parent directory must
            exist.
          - V(json) merges O(files[].content) into the existing JSON. Null removes a key.
          - V(block) manages O(files[].content) between two marker lines in a shared file. Empty
            content removes the block. A block in C(/etc/hosts) is also added to the template from
            which cloud-init rewrites that file at boot.
          - V(link) creates a symbolic link to O(files[].target), replacing an existing file. The
            target need not exist.
          - V(directory) creates the directory and its parents.
          - V(absent) removes the path, recursively for a directory.
        type: str
        choices: [file, json, block, link, directory, absent]
        default: file
      content:
        description:
          - Exact content, including the final newline. It appears in the diff, but not in the
            host's log.
        type: str
      secret:
        description:
          - Content that must never be logged or shown in a diff. Used instead of
            O(files[].content).
        type: str
      target:
        description: Target of the link.
        type: str
      marker:
        description: Text of the block's marker lines.
        type: str
      owner:
        description: Owner of the file. Overrides O(owner).
        type: str
      group:
        description: Group of the file. Overrides O(group).
        type: str
      mode:
        description: Permissions. Defaults to V(0644) for a file and V(0755) for a directory.
        type: str
      validate:
        description:
          - Command that validates the file before it is installed. C(%s) is replaced with the
            file's path. The command does not run in a shell.
        type: str
  owner:
    description: Default owner for all files. If omitted, existing files keep their owner.
    type: str
  group:
    description: Default group for all files.
    type: str
  units:
    description: The systemd units to manage.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Unit name, including the suffix.
        type: str
        required: true
      state:
        description:
          - V(started) starts and enables the unit.
          - V(stopped) stops and disables the unit. The unit need not exist.
        type: str
        choices: [started, stopped]
        default: started
      reads:
        description: Files that the running unit must have loaded, used to detect stale units.
        type: list
        elements: dict
        default: []
        suboptions:
          files:
            description:
              - The unit is stale if any of these files changed after the process loaded them.
                Symbolic links are followed.
            type: list
            elements: path
            required: true
          stamp:
            description:
              - File that the unit touches after it loads the files. If omitted, the start time of
                the process is used.
            type: path
          unit:
            description: Another unit that RV(stale) names instead, such as the service's socket.
            type: str
            version_added: 1.4.0
          state:
            description: Action that makes the unit load the files.
            type: str
            choices: [reloaded, restarted]
            default: restarted
attributes:
  check_mode:
    description:
      - Predicts changes, even if directories, accounts or units do not exist yet. Does not run
        validation commands or the package manager.
    support: full
  diff_mode:
    description: Shows each changed item, with the content and attributes of files.
    support: full
"""

EXAMPLES = r"""
- name: Install a service with its user, settings and unit
  oracle1.minio.host:
    packages: [python3]
    users:
      - {name: example}
    owner: root
    group: root
    files:
      - {path: /usr/local/lib/example, state: directory}
      - path: /usr/local/lib/example/example.py
        content: "{{ lookup('ansible.builtin.file', 'example.py', rstrip=false) }}"
        mode: "0755"
      - path: /etc/example.json
        # Force a string, because some Ansible versions convert JSON text to data.
        content: "{{ lookup('ansible.builtin.template', 'example.json.j2') | string }}"
        validate: python3 -m json.tool %s
      - path: /etc/example.password
        secret: "{{ example_password }}"
        group: example
        mode: "0640"
      - path: /etc/systemd/system/example.service
        content: "{{ lookup('ansible.builtin.template', 'example.service.j2') }}"
    units:
      - name: example.service
        reads:
          - {files: [/etc/example.json], stamp: /run/example.loaded, state: reloaded}
          - files: [/etc/systemd/system/example.service]
  register: example_host
  notify: example services

- name: Restart or reload services whose files have changed
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: "{{ item.state }}"
  loop: "{{ example_host.stale }}"
  listen: example services
"""

RETURN = r"""
missing:
  description: Packages that were not installed before.
  returned: success
  type: list
  elements: str
  sample: [nginx]
apt:
  description: Options to pass to M(ansible.builtin.apt) when installing the missing packages.
  returned: success
  type: dict
  sample: {lock_timeout: 600, update_cache: true, cache_valid_time: 0}
accounts:
  description: Accounts that were created or changed.
  returned: success
  type: list
  elements: str
  sample: [user example]
kernel:
  description:
    - Kernel settings that were changed (C(applied)), are not supported by this kernel (C(unknown)),
      or are read-only, as in a container (C(refused)).
  returned: success
  type: dict
paths:
  description: Files that were changed, or would be in check mode.
  returned: success
  type: list
  elements: str
  sample: [/etc/example.json]
enabled:
  description: Units that were enabled.
  returned: success
  type: list
  elements: str
started:
  description: Units that were started.
  returned: success
  type: list
  elements: str
stopped:
  description: Units that were stopped or disabled.
  returned: success
  type: list
  elements: str
stale:
  description: Units that run with outdated files, each with the required reload or restart.
  returned: success
  type: list
  elements: dict
  sample: [{unit: example.service, state: reloaded}]
"""

import contextlib
import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.validation import check_type_path

from ansible_collections.oracle1.minio.plugins.module_utils._converge.converge import (
    Part,
    arguments,
)


class Module(AnsibleModule):
    def _log_invocation(self) -> None:
        """Skip logging the arguments, which would put file contents in the host's log."""

    @property
    def tmpdir(self) -> str:
        """Create remote_tmp first. With pipelining, a new host lacks it, and Ansible would warn."""
        if self._remote_tmp:
            with contextlib.suppress(OSError):
                os.makedirs(check_type_path(self._remote_tmp), mode=0o700)
        return super().tmpdir


def main() -> None:
    module = Module(argument_spec=arguments(), supports_check_mode=True)
    # Keep new files private until their owner and mode are set.
    os.umask(0o077)
    module.exit_json(**Part(module).converge())


if __name__ == "__main__":
    main()
