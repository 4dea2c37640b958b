# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.authority, which derives the private CA from the master secret."""

from __future__ import annotations

DOCUMENTATION = r"""
name: authority
short_description: The cluster's private CA, derived from its master secret
version_added: 1.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Every controller derives the same CA, so none has to store it. The lookup reads the variables
    C(minio_master_secret), C(minio_previous_master_secrets), C(minio_cluster_name) and
    C(minio_tls_ca_generation).
  - From the hosts' current certificates, the lookup determines which CAs they should trust and
    which CA signs. A normal run changes neither. The phases of C(playbooks/rotate_ca.yml) rotate
    the hosts to a new CA version (generation) without downtime for clients.
  - A CA that release 0.1.0 left in C(.pki) next to the inventory is generation 0. A backup key pair
    that it left in C(.backup) is the first generation of the backup key.
  - The result contains a private key. Set C(no_log) on any task that could print it.
options:
  _terms:
    description: Omit to get the CA. Use V(backup) to get the key pair that encrypts backups.
    type: list
    elements: str
  hosts:
    description:
      - Maps each host name to the content of its C(ca) and C(certificate) files, with V("") for a
        missing file.
    type: dict
    default: {}
  phase:
    description:
      - Phase of a CA rotation. V(keep) changes nothing. V(trust) adds the inventory's CA generation
        to the trusted CAs. V(issue) makes it the signing CA. V(drop) removes the other CAs.
    type: str
    choices: [keep, trust, issue, drop]
    default: keep
  may_replace:
    description: Whether this run may replace a CA of C(minio_previous_master_secrets).
    type: bool
    default: false
    version_added: 3.0.0
"""

EXAMPLES = r"""
- name: Write the CA bundle for clients
  ansible.builtin.copy:
    content: "{{ lookup('oracle1.minio.authority').bundle }}"
    dest: oracle1-ca.crt
    mode: "0644"
"""

RETURN = r"""
_raw:
  description: One dictionary.
  type: list
  elements: dict
  contains:
    certificate:
      description: Certificate of the CA that signs, in PEM.
      type: str
    key:
      description:
        - Private key of the signing CA, in PEM. For V(backup), all keys that decrypt backups,
          concatenated.
      type: str
    identifier:
      description:
        - Key identifier of the signing CA, which appears in every certificate that it signs.
      type: str
    bundle:
      description: Certificates of all trusted CAs, in PEM.
      type: str
    trusted:
      description: Generations of the trusted CAs.
      type: list
      elements: int
    signs:
      description: Generation of the CA that signs.
      type: int
    due:
      description: For each of the phases V(trust), V(issue) and V(drop), whether it has work to do.
      type: dict
    replaced:
      description: The hosts that still trust the CA of a previous master secret.
      type: list
      elements: str
    problems:
      description: Reasons why the hosts' certificates must not be changed.
      type: list
      elements: str
"""

import dataclasses
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.former import Files


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[dict[str, Any]]:
        # Import lazily, because cryptography is slow to load and most tasks do not need it.
        from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca

        self.set_options(var_options=variables, direct=kwargs)
        variables = variables or {}
        try:
            secrets = derive.from_variables(variables, self._templar, self._loader)
            former = Files(variables, self._templar, self._loader)
            if "backup" in (terms or []):
                return [dataclasses.asdict(private_ca.recipient(secrets, former.recipient()))]
            generation = int(self._templar.template(variables.get("minio_tls_ca_generation", 1)))
            hosts, phase = self.get_option("hosts"), self.get_option("phase")
            kept = private_ca.kept(*former.ca())
            previous = [one.master for one in secrets.previous]
            given = generation, hosts, phase, kept, previous, self.get_option("may_replace")
            return [private_ca.plan(secrets.master, secrets.cluster, *given)]
        except ValueError as error:
            raise AnsibleError(str(error)) from None
