#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: openid
short_description: Manage an OpenID Connect (OIDC) provider for SSO
version_added: 1.0.0
description:
  - Creates, updates and removes one OpenID Connect configuration for single sign-on (SSO). A server
    can have several, each with its own client. Only one of them may map policies from a claim. The
    others require O(role_policy).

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
    description: Name of the configuration, V(_) for the unnamed one.
    type: str
    default: _
  state:
    description: Whether the configuration exists.
    type: str
    choices: [present, absent]
    default: present
  enabled:
    description: Whether the configuration is enabled. A new configuration is enabled by default.
    type: bool
  config_url:
    description: Address of the provider's discovery document, which ends in
      C(/.well-known/openid-configuration). Required when enabled.
    type: str
  client_id:
    description: OIDC client ID of MinIO at the provider. Required when enabled.
    type: str
  client_secret:
    description: Secret of O(client_id). Required to create a configuration.
    type: str
  update_secret:
    description:
      - When to send the secret. V(when_different) sends a changed secret. V(on_create) keeps an
        existing one. V(always) sends it and reports a change on every run.
    type: str
    choices: [on_create, when_different, always]
    default: when_different
  display_name:
    description: Name shown on the login page.
    type: str
  scopes:
    description: Scopes to request. If empty, the scopes that the provider advertises are used.
    type: list
    elements: str
  role_policy:
    description:
      - Policies granted to every user who logs in through this provider. They must exist or be in
        the same manifest.
      - Mutually exclusive with O(claim_name).
    type: list
    elements: str
  claim_name:
    description: Claim that holds the names of a user's policies. The server's default is V(policy).
    type: str
  claim_prefix:
    description: Prefix of the claim name. Deprecated by MinIO in favour of O(claim_name).
    type: str
  claim_userinfo:
    description: Whether to fetch claims from the provider's UserInfo endpoint.
    type: bool
  user_readable_claim:
    description: Claim that contains the user's display name.
    type: str
  user_id_claim:
    description: Claim that contains the user's ID.
    type: str
  redirect_uri:
    description: Redirect URI after login. Deprecated by MinIO in favour of an environment variable.
    type: str
  redirect_uri_dynamic:
    description: Whether to build the redirect URI from the host name of the request.
    type: bool
  vendor:
    description: Provider whose admin API is used to check that an account still exists.
    type: str
    choices: ['', keycloak]
  keycloak_realm:
    description: Keycloak realm, for O(vendor=keycloak).
    type: str
  keycloak_admin_url:
    description: URL of the Keycloak admin API, for O(vendor=keycloak).
    type: str
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Enable SSO with read-only access for staff
  oracle1.minio.openid:
    name: staff
    config_url: https://login.example.com/.well-known/openid-configuration
    client_id: minio
    client_secret: "{{ client_secret }}"
    scopes: [openid, email]
    role_policy: [readonly]

- name: Disable the provider
  oracle1.minio.openid:
    name: staff
    enabled: false

- name: Remove the provider
  oracle1.minio.openid:
    name: staff
    state: absent
"""

RETURN = r"""
openid:
  description:
    - The configuration's managed fields after the run, in the same format as the options. Empty if
      the configuration does not exist.
  returned: success
  type: dict
  sample:
    client_id: minio
    config_url: https://login.example.com/.well-known/openid-configuration
    enabled: true
    name: staff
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.identity import OPENID


def main() -> None:
    run(OPENID)


if __name__ == "__main__":
    main()
