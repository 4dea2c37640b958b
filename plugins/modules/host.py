#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host
short_description: Bring about a part of a host, described as data, in one task
version_added: 1.1.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Compares packages, accounts, kernel settings, files and units with what is wanted, and changes
    what differs, in this order. Every task costs a connection and a process on every host, even
    when nothing is to be done, so a role describes its part of a host in one.
  - Packages are installed by M(ansible.builtin.package), and only when one is missing, because a
    package manager needs seconds to find that nothing is to be done. C(module_defaults) of the
    package manager hold. Where apt has no lists of packages, or some that are older than a day, it
    gets them first, and waits up to ten minutes for others who use it.
  - Units are enabled and started, but not restarted. RV(stale) names those that run on old files,
    for a handler. That is asked of the processes and not of what a run has changed, so the next run
    finishes one that was interrupted.
  - Fails with the last lines of its log for a unit that does not stay up, also when systemd starts
    it again and again.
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
    description: System users. One that is there keeps its shell and its own group.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the user.
        type: str
        required: true
      group:
        description: Its own group, made where it is missing. One with the user's name when omitted.
        type: str
      groups:
        description: Groups that it is a member of, among others.
        type: list
        elements: str
        default: []
      home:
        description: Its home, which is not made.
        type: path
  sysctl:
    description: Kernel settings and their values, which are written to O(sysctl_file). The file
      remembers what was there before. A setting that is no longer named goes back to that. Nothing
      is touched when omitted.
    type: dict
  kernel_files:
    description: The same for files under C(/sys), by O(tmpfiles_file).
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
    description: What is to be there, or not, in this order, so that a file may be validated against
      one before it. A file that is refused is not written, and nothing after it.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: Absolute path. A symbolic link in the place of a file is replaced.
        type: path
        required: true
      state:
        description:
          - V(file) needs O(files[].content) or O(files[].secret), and its directory.
          - V(json) merges O(files[].content) into the JSON that is there. Null removes a key.
          - V(block) keeps O(files[].content) between two marks in a file that belongs to others. An
            empty one is removed. A block in C(/etc/hosts) also goes into the template from which
            cloud-init writes that file at each boot.
          - V(link) leads to O(files[].target), which may be missing, and replaces a file.
          - V(directory) is made with its parents.
          - V(absent) removes a directory with all that is in it.
        type: str
        choices: [file, json, block, link, directory, absent]
        default: file
      content:
        description: Content, to the last newline. Stays out of the host's log, but not of the diff.
        type: str
      secret:
        description: Content that must not be shown anywhere, in the place of O(files[].content).
        type: str
      target:
        description: Where a link leads.
        type: str
      marker:
        description: What the marks of a block say.
        type: str
      owner:
        description: Its owner, in the place of O(owner).
        type: str
      group:
        description: Its group, in the place of O(group).
        type: str
      mode:
        description: Its permissions. V(0644) for a file and V(0755) for a directory when omitted.
        type: str
      validate:
        description: Command that must accept the file before it is put in place. C(%s) is its path.
          It is no shell's command.
        type: str
  owner:
    description: Owner of all files that name none. What is there already keeps its own when
      omitted.
    type: str
  group:
    description: Group of all files that name none.
    type: str
  units:
    description: Units of systemd.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name with its suffix.
        type: str
        required: true
      state:
        description:
          - V(started) also starts it at every boot.
          - V(stopped) also keeps it from being started at a boot. It may be unknown to systemd.
        type: str
        choices: [started, stopped]
        default: started
      reads:
        description: What it must have read.
        type: list
        elements: dict
        default: []
        suboptions:
          files:
            description: Files, none of which may be younger than what the process has read.
              Symbolic links are followed.
            type: list
            elements: path
            required: true
          stamp:
            description: File that the unit touches when it has read them. Without one, it has read
              them when its process was started.
            type: path
          state:
            description: What makes it read them.
            type: str
            choices: [reloaded, restarted]
            default: restarted
attributes:
  check_mode:
    description: Foresees what would change, also where directories, accounts and units are yet to
      be made. Validates nothing, and does not ask the package manager.
    support: full
  diff_mode:
    description: Names each item that changes, with the content and attributes of files.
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
        # As text: some versions of Ansible take JSON for the data that it stands for.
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
  description: Options of M(ansible.builtin.apt) for packages that are missing.
  returned: success
  type: dict
  sample: {lock_timeout: 600, update_cache: true, cache_valid_time: 0}
accounts:
  description: Accounts that were made or changed.
  returned: success
  type: list
  elements: str
  sample: [user example]
kernel:
  description: Settings whose live value was changed (C(applied)), that this kernel does not have
    (C(unknown)), and that it lets nobody write, as in a container (C(refused)).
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
  description: Units that were stopped, or are no longer started at a boot.
  returned: success
  type: list
  elements: str
stale:
  description: Units whose process has not read its files, each with what makes it read them.
  returned: success
  type: list
  elements: dict
  sample: [{unit: example.service, state: reloaded}]
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._converge.converge import (
    Part,
    arguments,
)


class Module(AnsibleModule):
    def _log_invocation(self) -> None:
        """Say nothing: the files' content would be in the host's log."""


def main() -> None:
    module = Module(argument_spec=arguments(), supports_check_mode=True)
    # Nobody is to read a new file before it has its owner and mode.
    os.umask(0o077)
    module.exit_json(**Part(module).bring_about())


if __name__ == "__main__":
    main()
