#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: diagnosis_archive
short_description: Internal. Pack host and cluster diagnostics into one archive
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Writes a compressed tar archive with one directory per host, the cluster's status and a summary.
    Only the owner can read the archive.
  - Runs on the controller.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  path:
    description: Path of the archive, ending in C(.tar.gz). An existing file is replaced atomically.
    type: path
    required: true
  hosts:
    description: Results of M(oracle1.minio.diagnosis_info) by host name. A host without a result is
      reported as not reached.
    type: dict
    required: true
  info:
    description:
      - The C(info) result of M(oracle1.minio.cluster_info). Empty if the cluster did not respond.
    type: dict
    default: {}
attributes:
  check_mode:
    support: full
    description: Returns the summary without writing the archive.
  diff_mode:
    support: none
    description: The archive differs every time.
"""

EXAMPLES = r"""
- name: Write the diagnostics archive
  oracle1.minio.diagnosis_archive:
    path: /tmp/minio-diagnosis.tar.gz
    hosts: {minio1: "{{ seen }}"}
  delegate_to: localhost
"""

RETURN = r"""
file:
  description: Path of the archive.
  returned: success
  type: str
summary:
  description: The main findings, one per line.
  returned: success
  type: list
  elements: str
"""

import io
import json
import os
import tarfile
import tempfile
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import diagnosis

SPEC = {
    "path": {"type": "path", "required": True},
    "hosts": {"type": "dict", "required": True},
    "info": {"type": "dict", "default": {}},
}


def contents(hosts: dict[str, Any], info: dict[str, Any], summary: list[str]) -> dict[str, str]:
    """Build the files of the diagnosis archive, as a dictionary of path -> text."""
    result = {
        "summary.txt": "\n".join(summary) + "\n",
        "cluster.json": json.dumps(info, indent=1) + "\n",
    }
    for host, seen in hosts.items():
        if seen and "files" in seen:
            result.update({f"{host}/{name}": text for name, text in seen["files"].items()})
            result[f"{host}/summary.json"] = (
                json.dumps(
                    {name: seen[name] for name in ("units", "errors", "requests", "mounts")},
                    indent=1,
                )
                + "\n"
            )
    return result


def write(path: str, texts: dict[str, str]) -> None:
    # Write to a temporary file first. mkstemp gives it mode 0600, which keeps the archive private.
    handle, draft = tempfile.mkstemp(
        prefix=".diagnosis-", dir=os.path.dirname(os.path.abspath(path))
    )
    try:
        with os.fdopen(handle, "wb") as file, tarfile.open(fileobj=file, mode="w:gz") as archive:
            for name, text in texts.items():
                member, data = tarfile.TarInfo(f"minio-diagnosis/{name}"), text.encode()
                member.size, member.mode, member.mtime = len(data), 0o600, int(time.time())
                archive.addfile(member, io.BytesIO(data))
        os.replace(draft, path)
    except OSError:
        os.unlink(draft)
        raise


def main() -> None:
    module = AnsibleModule(SPEC, supports_check_mode=True)
    params = module.params
    summary = diagnosis.table(params["hosts"], params["info"])
    try:
        if not module.check_mode:
            write(params["path"], contents(params["hosts"], params["info"], summary))
    except OSError as error:
        module.fail_json(msg=f"diagnosis_archive {params['path']}: {error.strerror}")
    module.exit_json(changed=True, file=params["path"], summary=summary)


if __name__ == "__main__":
    main()
