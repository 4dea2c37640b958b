#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: server_tuning
short_description: Internal. Apply or revert kernel settings for a MinIO node
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: The roles of this collection no longer use it.
  alternative: Use C(ansible.posix.sysctl), or the variable C(minio_server_tuning).
description:
  - Applies kernel settings immediately, and persists them in one C(sysctl.d) file and one
    C(tmpfiles.d) file.
  - The files record the previous values. A setting that is no longer listed reverts to its previous
    value, and a file with no settings left is removed.
  - Settings that the kernel does not support are skipped. Read-only settings, as in a container,
    are still written to the file for the next boot, and are listed in RV(refused).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  sysctl:
    description: Sysctl names and values. An empty dictionary reverts all of them.
    type: dict
    default: {}
  files:
    description: Files under C(/sys) and their values. An empty dictionary reverts all of them.
    type: dict
    default: {}
  sysctl_file:
    description: File in C(sysctl.d).
    type: path
    default: /etc/sysctl.d/90-minio.conf
  tmpfiles_file:
    description: File in C(tmpfiles.d).
    type: path
    default: /etc/tmpfiles.d/minio.conf
attributes:
  check_mode:
    description: Predicts files and values.
    support: full
  diff_mode:
    description: Shows the files.
    support: full
"""

EXAMPLES = r"""
- name: Tune the kernel
  oracle1.minio.server_tuning:
    sysctl:
      vm.dirty_ratio: 10
    files:
      /sys/kernel/mm/transparent_hugepage/enabled: madvise

- name: Revert the tuning
  oracle1.minio.server_tuning:
"""

RETURN = r"""
applied:
  description: Settings whose live value was changed.
  returned: always
  type: list
  elements: str
unknown:
  description: Settings that this kernel does not have.
  returned: always
  type: list
  elements: str
refused:
  description: Settings whose live value differs and cannot be written here.
  returned: always
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._converge import sysctl


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "sysctl": {"type": "dict", "default": {}},
            "files": {"type": "dict", "default": {}},
            "sysctl_file": {"type": "path", "default": "/etc/sysctl.d/90-minio.conf"},
            "tmpfiles_file": {"type": "path", "default": "/etc/tmpfiles.d/minio.conf"},
        },
        supports_check_mode=True,
    )
    found: dict[str, list[str]] = {"applied": [], "unknown": [], "refused": []}
    diff = []
    for values, path in (("sysctl", "sysctl_file"), ("files", "tmpfiles_file")):
        names, differences = sysctl.ensure(module, module.params[path], module.params[values])
        found = {key: found[key] + names[key] for key in found}
        diff += differences
    module.exit_json(changed=bool(diff), diff=diff, **found)


if __name__ == "__main__":
    main()
