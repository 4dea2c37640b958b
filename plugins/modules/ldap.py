#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: ldap
short_description: Manage the LDAP configuration
version_added: 1.0.0
description:
  - Creates, updates and removes the configuration for logging in with LDAP or Active Directory. A
    server has only one.
  - With LDAP enabled, all users and groups come from the directory. Built-in users can no longer be
    managed. The root user and service accounts remain.

  - The server tests an enabled configuration against the provider before storing it, and rejects it
    if the provider is unreachable. A disabled configuration is stored untested.
  - Changes take effect after a restart, see RV(restart_needed). Until then, the module reads the
    stored values from the server's configuration history. A removal by another tool leaves no
    history entry, so it is detected only after the restart.
  - Server environment variables take precedence over stored values. The module does not change
    them.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the configuration. MinIO supports only one.
    type: str
    default: _
  state:
    description: Whether the configuration should exist.
    type: str
    choices: [present, absent]
    default: present
  enabled:
    description: Whether the configuration is enabled. A new configuration is enabled by default.
    type: bool
  server_addr:
    description: Address of the directory, such as V(ldap.example.com:636). Required when enabled.
    type: str
  srv_record_name:
    description:
      - Service name for looking up O(server_addr) as a DNS SRV record. Leave empty for a plain
        address.
    type: str
    choices: ['', ldap, ldaps, 'on']
  lookup_bind_dn:
    description: Distinguished name of the account that looks up users and groups. Required when
      enabled.
    type: str
  lookup_bind_password:
    description: Password of O(lookup_bind_dn). Required to create the configuration.
    type: str
  update_secret:
    description:
      - When to send the password. V(when_different) sends a changed secret. V(on_create) keeps an
        existing one. V(always) sends it and reports a change on every run.
    type: str
    choices: [on_create, when_different, always]
    default: when_different
  user_dn_search_base_dn:
    description: Base DNs for the user search. They must not be nested. Required when enabled.
    type: list
    elements: str
  user_dn_search_filter:
    description:
      - Search filter for users, such as V((uid=%s\)). C(%s) is the login name. Required when
        enabled.
    type: str
  user_dn_attributes:
    description: Attributes of a user that policies can refer to.
    type: list
    elements: str
  group_search_base_dn:
    description: Base DNs for the group search. Requires O(group_search_filter).
    type: list
    elements: str
  group_search_filter:
    description:
      - Search filter for a user's groups. C(%d) is the user's DN and C(%s) is the login name.
    type: str
  tls_skip_verify:
    description: Whether to skip verification of the LDAP server's TLS certificate.
    type: bool
  server_insecure:
    description: Whether to connect to the LDAP server without TLS.
    type: bool
  server_starttls:
    description: Whether to use StartTLS.
    type: bool
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Enable login with LDAP
  oracle1.minio.ldap:
    server_addr: ldap.example.com:636
    lookup_bind_dn: cn=reader,dc=example,dc=com
    lookup_bind_password: "{{ directory_password }}"
    user_dn_search_base_dn: ["ou=people,dc=example,dc=com"]
    user_dn_search_filter: (uid=%s)
    group_search_base_dn: ["ou=groups,dc=example,dc=com"]
    group_search_filter: (&(objectclass=groupOfNames)(member=%d))
  register: directory

- name: Report that a restart is required
  ansible.builtin.debug:
    msg: Restart the server to use the directory.
  when: directory.restart_needed

- name: Disable LDAP
  oracle1.minio.ldap:
    enabled: false

- name: Remove the LDAP configuration
  oracle1.minio.ldap:
    state: absent
"""

RETURN = r"""
ldap:
  description:
    - The configuration's managed fields after the run, in the same format as the options. Empty if
      the configuration does not exist.
  returned: success
  type: dict
  sample: {enabled: true, name: _, server_addr: 'ldap.example.com:636'}
restart_needed:
  description:
    - Whether the server must restart, because it reads this configuration only at startup.
    - Stays true until the restart, even in runs that change nothing.
  returned: success
  type: bool
requests:
  description: Number of requests sent to the server.
  returned: success
  type: dict
  contains:
    reads:
      description: Number of read requests.
      type: int
    writes:
      description: Number of write requests. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._resources.identity import LDAP


def main() -> None:
    run(LDAP)


if __name__ == "__main__":
    main()
