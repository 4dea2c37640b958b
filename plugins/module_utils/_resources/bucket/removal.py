# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delete a bucket together with its objects."""

from __future__ import annotations

import re
from urllib.parse import unquote_plus

from ..._api.client import Client
from ..._api.errors import Rejected
from . import replication
from .rules import elements, inner, quoted

PAGE = 1000
NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")


def by_force(client: Client, name: str, is_backed_up: bool) -> None:
    """Delete a bucket that has objects, and their data in remote tiers.

    Older servers leave that data in a forced delete, and a large bucket would outlast one request.
    is_backed_up: the backup site learns from each key's delete that it is erased.
    """
    if is_backed_up or _may_have_tiers(client):
        _delete_versions(client, name)
    if is_backed_up:
        replication.write(client, name, replication.NOTHING, [], {})
    client.s3("DELETE", name, headers={"x-minio-force-delete": "true"}, attempt="remove it")


def _may_have_tiers(client: Client) -> bool:
    try:
        return bool(client.admin("GET", "tier", attempt="list the tiers").json())
    except Rejected:
        return True


def _delete_versions(client: Client, name: str) -> None:
    """Delete the versions page by page. The forced delete takes any that the server rejects here.

    Delete markers stay: the server lists its record of a pending removal from a tier as one.
    """
    marker = ""
    before: list[tuple[str, str]] = []
    while True:
        query = {
            "versions": "",
            "encoding-type": "url",
            "max-keys": str(PAGE),
            "key-marker": marker,
        }
        page = elements(client.s3("GET", name, query, attempt="list its versions").body)
        versions = [
            (unquote_plus(inner(item, "Key")), inner(item, "VersionId") or "null")
            for item in page.findall("Version")
        ]
        named = "".join(
            f"<Object><Key>{quoted(key)}</Key><VersionId>{quoted(version)}</VersionId></Object>"
            for key, version in versions
            if not NOT_IN_XML.search(key)
        )
        if named:
            body = f"<Delete><Quiet>true</Quiet>{named}</Delete>".encode()
            client.s3("POST", name, {"delete": ""}, body, attempt="delete its versions")
        keys = sorted({unquote_plus(key.text or "") for key in page.iter("Key")})
        if inner(page, "IsTruncated") != "true" or not keys:
            return
        # The last key may have more versions, so list it again for as long as that finds new ones.
        if len(keys) > 1:
            marker = keys[-2]
        elif versions in ([], before):
            marker = keys[0]
        before = versions
