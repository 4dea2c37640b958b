# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load an inventory without its vault password."""

from __future__ import annotations

import re
import secrets
from pathlib import Path

from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import is_encrypted

# Stands for every value of the vault. It is good enough for each check of a secret.
STAND_IN = secrets.token_urlsafe(27)
_INLINE = re.compile(rb"!vault\s+[|>][-+]?\s+\$ANSIBLE_VAULT;.*(?:\r?\n +[0-9a-f]+(?=\r?$))+", re.M)


class Loader(DataLoader):
    """Reads an encrypted file as an empty one, and an encrypted value as STAND_IN."""

    def __init__(self) -> None:
        super().__init__()
        self.plain: set[str] = set()
        self.sealed: set[str] = set()

    def _get_file_contents(self, file_name: str) -> tuple[bytes, bool]:
        path = Path(self.path_dwim(file_name))
        if path.is_file() and is_encrypted(path.read_bytes().partition(b"\n")[0]):
            self.sealed.add(str(path))
            return b"{}", True
        self.plain.add(str(path))
        data, is_plain = super()._get_file_contents(file_name)
        # The lines keep their numbers.
        opened, count = _INLINE.subn(
            lambda found: f'"{STAND_IN}"'.encode() + b"\n" * found[0].count(b"\n"), data
        )
        if count:
            self.sealed.add(str(path))
        return opened if count else data, is_plain
