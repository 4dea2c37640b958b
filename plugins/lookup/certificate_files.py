# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.certificate_files, which validates the user's own TLS files."""

from __future__ import annotations

DOCUMENTATION = r"""
name: certificate_files
short_description: Internal. Validate the user-supplied certificate files of a host
version_added: 1.1.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Reads the files C(minio_tls_cert_file), C(minio_tls_key_file) and C(minio_tls_ca_file) on the
    controller. They may be encrypted with Ansible Vault. Relative paths start at the working
    directory.
  - Checks the file format, the key match, the validity dates, the host names and the issuer.
  - Returns no problems unless C(minio_tls_source) is V(files).
options: {}
seealso:
  - plugin: oracle1.minio.authority
    plugin_type: lookup
"""

EXAMPLES = r"""
- name: Show what is wrong with the host's certificate
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.certificate_files').problems }}"
"""

RETURN = r"""
_raw:
  description: One dictionary.
  type: list
  elements: dict
  contains:
    problems:
      description: Why the files cannot be used, each with the remedy.
      type: list
      elements: str
    warnings:
      description: Findings that do not prevent the use of the files.
      type: list
      elements: str
"""

import os
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible.plugins.lookup import LookupBase


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[dict[str, Any]]:
        given = variables or {}
        try:
            if self._templar.template(given.get("minio_tls_source")) != "files":
                return [{"problems": [], "warnings": []}]
            problems, warnings = self._validate(given)
        except AnsibleUndefinedVariable:
            # Skip the certificate check. Another preflight check reports the undefined variable.
            return [{"problems": [], "warnings": []}]
        return [{"problems": problems, "warnings": warnings}]

    def _validate(self, given: Mapping[str, Any]) -> tuple[list[str], list[str]]:
        # Import lazily, because cryptography is slow to load and most tasks do not need it.
        from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import certificates

        files = {}
        for name in (certificates.CERTIFICATE, certificates.KEY, certificates.CA_BUNDLE):
            path = str(self._templar.template(given.get(name)) or "")
            files[name] = path, self._read(path)
        shared, endpoints, floating, domain, directory, shown = (
            self._templar.template(given.get(name)) or ""
            for name in (
                "minio_tls_shared_name",
                "minio_api_endpoint",
                "minio_lb_address",
                "minio_domain",
                "minio_tls_dir",
                "minio_lb_certificate",
            )
        )
        if shown and not shown.startswith(directory):
            # minio_lb_certificate gives this load balancer a separate certificate for clients. So
            # the host's own certificate need not cover the API endpoints or the domain.
            endpoints, domain = [], ""
        names, others = certificates.asked(
            given["inventory_hostname"],
            given["groups"],
            given["hostvars"],
            shared,
            [endpoints] if isinstance(endpoints, str) else endpoints,
            floating,
            str(domain),
        )
        return certificates.validate(files, names, others)

    def _read(self, path: str) -> bytes | str | None:
        """Return the file's decrypted bytes, the read error as a str, or None if missing."""
        place = os.path.realpath(os.path.expanduser(path))
        if not path or not os.path.isfile(place):
            return None
        try:
            plain = self._loader.get_real_file(place)
            try:
                with open(plain, "rb") as file:
                    return file.read()
            finally:
                self._loader.cleanup_tmp_file(plain)
        except (AnsibleError, OSError) as error:
            return str(error)
