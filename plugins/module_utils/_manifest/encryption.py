# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make sure that no account or setting on the drives still needs a previous encryption key."""

from __future__ import annotations

import time

from .._api.client import Client
from .._api.errors import NotPossible, Rejected

_ATTEMPT = "encrypt the accounts and settings with the new key"
# Just after a restart, a node may not see all drives yet.
_TRIES, _PAUSE = 6, 3


def encrypt_settings(client: Client, check: str) -> None:
    """check: identifies the inventory's key. Raise NotPossible unless the server has finished."""
    failures = 0
    while True:
        try:
            answer = client.admin("POST", "encrypt-settings", {"key": check}, attempt=_ATTEMPT)
            state = answer.json()
        except Rejected as error:
            if error.status not in (426, 501):  # Other builds lack the route.
                raise
            state = {"hasKey": False}
        if not state["hasKey"]:
            raise NotPossible(
                "the nodes do not have the inventory's encryption key yet, so the old one would "
                "open the new secret keys: run site.yml",
                attempt=_ATTEMPT,
            )
        if state["done"]:
            return
        if state.get("error"):
            failures += 1
            if failures == _TRIES:
                advice = "Check the drives with verify.yml, and run again"
                raise NotPossible(f"{state['error']}. {advice}", attempt=_ATTEMPT)
            time.sleep(_PAUSE)
