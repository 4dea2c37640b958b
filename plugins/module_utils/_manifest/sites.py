# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of a review that concerns linked sites."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote, unquote

from .._api import builds
from .._api.client import Client
from .._api.errors import Problem
from .._engine.source import Source
from .._resources.account import log_in
from .._resources.iam import root_name
from .._resources.service_account import SERVICE_ACCOUNT, SITE_REPLICATOR
from .._resources.site_replication import membership, renew_secret
from .unlisted import Finding

# A linked site's name, endpoint and deploymentID.
Site = Mapping[str, str]
# How a review's entry begins that says that a site has a copy of a key.
COPY = "copy/"


def other_sites(source: Source) -> list[Site]:
    info = membership(source)
    sites = info.get("sites") or [] if info.get("enabled") else []
    return [site for site in sites if site["name"] != info["name"]]


def renew_link(client: Client) -> list[Finding]:
    """Replace the secret key that links the sites, which an administrator can export."""
    if any(builds.is_older(server, builds.UP_TO_2_0_0) for server in builds.servers(client)):
        said = "this build cannot replace its secret key: update the sites, or link them again"
        return [Finding(SERVICE_ACCOUNT.kind, SITE_REPLICATOR, said)]
    try:
        renew_secret(client)
    except Problem as problem:
        said = f"it keeps its secret key until all sites answer ({problem.reason})"
        return [Finding(SERVICE_ACCOUNT.kind, SITE_REPLICATOR, said)]
    return []


def copies(source: Source, keys: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    """Linked sites do not share the changes of root's keys, which with LDAP are all users."""
    sites = other_sites(source) if keys else []
    root = root_name(source) if sites else ""
    for name, key in keys.items():
        for site in sites if key["parent"] == root else ():
            code = _log_in(source, site, name, key["secretKey"])
            if code not in ("SignatureDoesNotMatch", "InvalidAccessKeyId"):
                yield f"{COPY}{quote(site['name'], '')}/{quote(name, '')}"


def remaining_copies(
    source: Source, site: Site, entries: Iterable[str], secrets: Mapping[str, str]
) -> Iterator[Finding]:
    """entries: those of copies(). secrets: the manifest's, by access key."""
    start = f"{COPY}{quote(site['name'], '')}/"
    keys = sorted(unquote(one[len(start) :]) for one in entries if one.startswith(start))
    for key in keys:
        if _log_in(source, site, key, secrets.get(key) or "-" * 8) not in (
            "",
            "InvalidAccessKeyId",
        ):
            command = ("admin", "user", "svcacct", "rm", "--", site["name"], key)
            said = f"the site {site['name']} still has this key of root: run the command there"
            yield Finding(SERVICE_ACCOUNT.kind, key, said, [command])


def _log_in(source: Source, site: Site, access_key: str, secret_key: str) -> str:
    try:
        return log_in(source.like(endpoint=[site["endpoint"]]), access_key, secret_key)
    except Problem as problem:
        return type(problem).__name__
