# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End the sessions of identity providers, which outlast the removal of a person or a provider."""

from __future__ import annotations

from .._api.client import Client
from .._api.errors import Rejected
from .._resources.iam import look_up
from .._resources.rotation import revoke_tokens
from .snapshot import Snapshot


def end_sessions(client: Client) -> None:
    """The export lists the users whose policies come from a claim, but not those of a role."""
    source = Snapshot(client)
    source.take_identities()
    users = set((source.identities or {}).get("stsuser_mappings.json", ()))
    query = {"listType": "sts-only", "all": "true", "allConfigs": "true"}
    try:
        command, attempt = "idp/openid/list-access-keys-bulk", "list the sessions of OIDC"
        providers = look_up(client, command, query, (), attempt, decrypted=True)
    except Rejected as error:
        if error.status >= 500:
            raise
        providers = []  # There is no provider, or the release is too old to list or revoke.
    users.update(user["minioAccessKey"] for one in providers or () for user in one["users"] or ())
    for user in sorted(users):
        problem = revoke_tokens(client, user)
        if problem and not (isinstance(problem, Rejected) and problem.status == 426):
            raise problem
