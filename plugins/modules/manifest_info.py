#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: manifest_info
short_description: Export a live cluster as a manifest
version_added: 1.0.0
description:
  - Returns the current state in the format of M(oracle1.minio.apply). Applying the result changes
    nothing. Use it to bring a manually configured cluster under management.
  - Secrets are not exported. On another cluster, users and service accounts get new secret keys.
  - Jinja delimiters in values from the server are escaped, so the manifest is safe to store in a
    variables file. C({{), C({%) and C({#) are returned as C({\{), C({\%) and C({\#), which
    M(oracle1.minio.apply) unescapes.
  - Built-in policies are exported only if they were modified.
  - For the server configuration, LDAP and OpenID, only stored non-default values are exported.
    Values from environment variables are omitted. Site replication is exported as seen from this
    cluster.
  - The caller needs read permission for each kind, or the task fails. Use O(kinds) to skip a kind.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  kinds:
    description: Manifest keys to export. Defaults to all.
    type: list
    elements: str
    choices: [config, ldap, openid, kms_keys, tiers, policies, users, groups, policy_attachments,
      service_accounts, site_replication, buckets]
    default: [config, ldap, openid, kms_keys, tiers, policies, users, groups, policy_attachments,
      service_accounts, site_replication, buckets]
attributes:
  check_mode:
    support: full
    description: Only reads.
  diff_mode:
    support: none
    description: Changes nothing.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Export the current state
  oracle1.minio.manifest_info:
  register: exported

- name: Save the export as a variables file
  ansible.builtin.copy:
    content: "{{ {'minio_configure_manifest': exported.manifest} | to_nice_yaml(indent=2) }}"
    dest: "{{ manifest_file }}"
    mode: "0640"

- name: Apply the export, which changes nothing
  oracle1.minio.apply:
    manifest: "{{ exported.manifest }}"
"""

RETURN = r"""
manifest:
  description:
    - One list of entries for each of O(kinds), in the format of
      O(oracle1.minio.apply#module:manifest).
  returned: success
  type: dict
withheld:
  description:
    - Credentials that exist on the server but were omitted from RV(manifest). Supply them
      separately to apply the manifest to another cluster.
    - Secret keys of users and service accounts are not listed, because they can be regenerated.
    - A setting is omitted entirely if it is a credential, or a URL with credentials before an C(@).
      Secrets embedded in other values, such as a secret URL, cannot be detected and are exported.
  returned: success
  type: list
  elements: dict
  contains:
    kind:
      description: Kind of the object.
      type: str
    name:
      description: Name of the object.
      type: str
    options:
      description: Names of the omitted options.
      type: list
      elements: str
observation:
  description: How the objects were read; as RV(oracle1.minio.apply#module:observation).
  returned: success
  type: dict
requests:
  description: Number of requests sent to the server.
  returned: success
  type: dict
"""

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest_info import run


def main() -> None:
    run()


if __name__ == "__main__":
    main()
