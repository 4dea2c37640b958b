# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the secrets and keys that version 0.1.0 of this collection stored beside the inventory.

That version generated random secrets and saved them in files on the controller. A cluster that it
installed keeps using them.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote

# Secret name -> the file in which version 0.1.0 of this collection stored that secret.
NAMES = {
    "prometheus": "prometheus-password",
    "prometheus-salt": "prometheus-password.salt",
    "grafana": "grafana-admin-password",
}


class Files:
    """Reads the secret files that version 0.1.0 of this collection wrote on the controller.

    A missing file reads as an empty string.
    """

    def __init__(self, variables: Mapping[str, Any], templar: Any, loader: Any) -> None:
        self._variables, self._templar, self._loader = variables, templar, loader

    def secret(self, name: str) -> str:
        """Read the stored password for a name such as "user:ocr", or "" if it has no file."""
        kind, colon, account = name.partition(":")
        old = f"{kind}-{quote(account, safe=' @+=,')}" if colon else NAMES.get(name, "")
        return self._text("minio_configure_secrets_dir", ".secrets", old).strip() if old else ""

    def ca(self) -> tuple[str, str, str]:
        """Certificate, private key and passphrase of the private CA."""
        certificate, key = (
            self._text("minio_tls_ca_dir", ".pki", name) for name in ("ca.crt", "ca.key")
        )
        return certificate, key, self._variable("minio_tls_ca_passphrase")

    def recipient(self) -> tuple[str, str, str]:
        """Certificate, private key and passphrase of the key pair that encrypts backups."""
        certificate, key = (
            self._text(f"minio_backup_recipient_{variable}", f".backup/recipient.{end}")
            for variable, end in (("file", "crt"), ("key_file", "key"))
        )
        return certificate, key, self._variable("minio_backup_recipient_passphrase")

    def _variable(self, variable: str) -> str:
        return str(self._templar.template(self._variables.get(variable)) or "")

    def _text(self, variable: str, default: str, name: str = "") -> str:
        """Read a file, and decrypt it if ansible-vault encrypted it."""
        beside = self._variables.get("inventory_dir")
        place = self._variable(variable) or (os.path.join(beside, default) if beside else "")
        path = os.path.expanduser(os.path.join(place, name) if name else place)
        if not path or not os.path.isfile(path):
            return ""
        return str(self._loader.get_text_file_contents(os.path.realpath(path)))
