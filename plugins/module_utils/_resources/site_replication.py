# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Site replication: whole clusters with the same buckets, objects, policies and users.

It is one object of a cluster, named by the cluster's own name among the sites. The credentials of
sites link them, and are not kept.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from .bucket import replication

SITES: dict[str, Any] = {
    "type": "list",
    "elements": "dict",
    "options": {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "endpoint": {"type": "str"},
        "access_key": {"type": "str", "no_log": False},
        "secret_key": {"type": "str", "no_log": True},
    },
}
VERSION = {"api-version": "1"}
WRONG_CREDENTIALS = ("SignatureDoesNotMatch", "InvalidAccessKeyId", "AccessDenied")


def _sites(sites: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Endpoints of the wanted sites by name, and the names of those that should go."""
    wanted, removed = {}, []
    for site in sites:
        name, endpoint = site["name"], site.get("endpoint") or ""
        if name in wanted or name in removed:
            raise NotPossible(f"two sites have the name {name}")
        if "@" in endpoint:
            raise NotPossible(
                f"the endpoint of the site {name} has a user or a password before an @: write "
                "them as access_key and secret_key"
            )
        if site.get("state") == "absent":
            removed.append(name)
        else:
            wanted[name] = endpoint.rstrip("/")
    return {"wanted": wanted, "removed": removed}


def _merge(
    observed: Any, wanted: Mapping[str, Any], options: Mapping[str, Any]
) -> list[dict[str, str]]:
    there = {site["name"]: site["endpoint"] for site in observed or []}
    sites = {}
    if not options.get("sites_authoritative"):
        sites = {name: there[name] for name in there if name not in wanted["removed"]}
    for name, endpoint in wanted["wanted"].items():
        sites[name] = endpoint or there.get(name, "")
    return [{"name": name, "endpoint": endpoint} for name, endpoint in sorted(sites.items())]


def _endpoints(sites: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    return {site["name"]: site["endpoint"] for site in sites}


def _credentials(wanted: Wanted) -> dict[str, tuple[str, str]]:
    """Access key and secret key of each site that the wish has both for."""
    return {
        site["name"]: (site["access_key"], site["secret_key"])
        for site in wanted.options.get("sites") or []
        if site.get("access_key") and site.get("secret_key")
    }


class SiteReplication(Resource):
    """The sites that a cluster is linked with, itself included."""

    kind = "site_replication"
    fields = (
        Field("sites", SITES, _sites, _merge, needed=True),
        Field("replicate_ilm_expiry", {"type": "bool"}),
    )
    # The canonical value of sites has no credentials, so write() takes them from the option.
    options = {"sites": SITES, "sites_authoritative": {"type": "bool", "default": False}}

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        info = _info(source)
        sites = info.get("sites") or [] if info.get("enabled") else []
        if wanted.present:
            _check_new_sites(source, wanted, {site["name"] for site in sites})
        if not sites:
            # What an earlier end has left is still to be removed.
            left = not wanted.present and _linked_buckets(source)
            return Observed({"sites": []}, {"name": wanted.name}) if left else None
        return Observed(
            {
                "sites": [
                    {"name": site["name"], "endpoint": site["endpoint"].rstrip("/")}
                    for site in sorted(sites, key=lambda site: site["name"])
                ],
                "replicate_ilm_expiry": all(site.get("replicate-ilm-expiry") for site in sites),
            },
            {
                "name": info["name"],
                "ids": {site["name"]: site["deploymentID"] for site in sites},
            },
        )

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if observed is not None and observed.facts["name"] != wanted.name:
            return f"the cluster at this endpoint is the site {observed.facts['name']}"
        if not wanted.present or "sites" not in after:
            return None
        sites = _endpoints(after["sites"])
        there = _endpoints(observed.values["sites"]) if observed else {}
        if wanted.name not in sites:
            return (
                f"the site itself, {wanted.name}, must be among the sites; send the request to "
                "another one to remove it"
            )
        if len(sites) < 2:
            return (
                "at least two sites are needed (this server would take one); state: absent ends "
                "the replication"
            )
        lacking = sorted(name for name, endpoint in sites.items() if not endpoint)
        if lacking:
            return f"site {lacking[0]} needs an endpoint"
        if len({*sites.values()}) < len(sites):
            return "two sites have the same endpoint"
        if not set(sites) - set(there):
            return None
        lacking = sorted(set(sites) - set(_credentials(wanted)) - {wanted.name})
        if lacking:
            return (
                "to link a site, the server asks for access_key and secret_key of every other "
                f"one: {', '.join(lacking)} lacks them"
            )
        return None

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        before = _endpoints(observed.values["sites"]) if observed else {}
        after = _endpoints(plan.after.get("sites") or []) or before
        expiry = bool(plan.after.get("replicate_ilm_expiry"))
        removed, added = sorted(set(before) - set(after)), set(after) - set(before)
        if removed:
            _send(client, "remove", {"sites": removed, "all": False}, "remove sites")
        if added:
            try:
                _link(client, wanted, after, expiry)
            except Problem as problem:
                # There is no way back: a site that holds buckets cannot be linked again.
                if not removed:
                    raise
                gone = ", ".join(removed)
                raise Problem(f"{problem}. Before that, these sites were removed: {gone}") from None
        if observed is None:
            return
        for name in sorted(set(before) & set(after)):
            if after[name] != before[name]:
                site = {
                    "name": name,
                    "endpoint": after[name],
                    "deploymentID": observed.facts["ids"][name],
                }
                _send(client, "edit", site, "change an endpoint", encrypted=True)
        # Linking a site has switched it on everywhere, and doing so again would be an error.
        if plan.changes("replicate_ilm_expiry") and not (added and expiry):
            switch = "enableILMExpiryReplication" if expiry else "disableILMExpiryReplication"
            attempt = "set replicate_ilm_expiry"
            _send(client, "edit", {}, attempt, {switch: "true"}, encrypted=True)

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        attempt, failed = "end the replication", None
        if observed.values["sites"]:
            try:
                _send(client, "remove", {"sites": [], "all": True}, attempt)
            except Problem as error:
                if _info(client).get("enabled"):
                    raise
                failed = error
        for bucket, there in _linked_buckets(client).items():
            kept = [rule for rule in there.rules() if not _is_link(rule)]
            replication.write(client, bucket, there, kept, {})
        if failed:
            raise Problem(
                f"it has ended here, and perhaps not on other sites: end it there, too ({failed})",
                attempt=attempt,
            ) from failed

    def names(self, source: Source) -> list[str]:
        """The cluster's own name among the sites, or nothing."""
        info = _info(source)
        return [info["name"]] if info.get("enabled") else []

    def withheld(self, observed: Observed) -> Sequence[str]:
        return ["sites.secret_key"]


def _info(source: Source) -> dict[str, Any]:
    query = "site-replication/info"
    return source.admin("GET", query, VERSION, attempt="read the sites").json()


def _linked_buckets(source: Source) -> dict[str, replication.There]:
    """Buckets with a rule that links sites, and their replication.

    Such rules outlive the link: a server that heals it puts them back while another one ends it.
    """
    buckets = {target["sourcebucket"] for target in replication.targets(source, "")}
    found = {bucket: replication.read(source, bucket, new_rules=True) for bucket in sorted(buckets)}
    return {bucket: there for bucket, there in found.items() if any(map(_is_link, there.rules()))}


def _is_link(rule: Mapping[str, Any]) -> bool:
    """Whether the server made this rule to link sites."""
    return rule["id"].startswith("site-repl-")


def _link(client: Client, wanted: Wanted, sites: Mapping[str, str], expiry: bool) -> None:
    """Link all of these sites, of which some may be linked already."""
    given = {wanted.name: (client.access_key, client.secret_key), **_credentials(wanted)}
    body = [
        {
            "name": name,
            "endpoints": endpoint,
            "accessKey": given[name][0],
            "secretKey": given[name][1],
        }
        for name, endpoint in sites.items()
    ]
    query = {"replicateILMExpiry": "true" if expiry else "false"}
    _send(client, "add", body, "link the sites", query, encrypted=True, repeatable=False)


def _send(
    client: Client,
    command: str,
    body: Any,
    attempt: str,
    query: Mapping[str, str] | None = None,
    **how: bool,
) -> None:
    """Change the replication. The server also answers 200 when it has done only a part of it."""
    answer = client.admin(
        "PUT",
        f"site-replication/{command}",
        {**VERSION, **(query or {})},
        body,
        attempt=attempt,
        **how,
    )
    status = answer.json() or {}
    if status.get("errorDetail") or status.get("success") is False:
        reason = status.get("errorDetail") or status.get("status")
        raise Problem(reason or "the server did it in part only", attempt=attempt)
    if status.get("initialSyncErrorMessage"):
        raise Problem(
            "the sites are linked, but the first synchronisation failed: "
            f"{status['initialSyncErrorMessage']}",
            attempt=attempt,
        )


# -- whether a new site can be linked --------------------------------------------------------------


def _check_new_sites(source: Source, wanted: Wanted, there: set[str]) -> None:
    """Raise NotPossible for new sites that the server would refuse, as far as we can ask them."""
    endpoints = wanted.values["sites"]["wanted"] if "sites" in wanted.values else {}
    known = {*there, wanted.name}
    new = {name: endpoint for name, endpoint in endpoints.items() if endpoint and name not in known}
    if not new:
        return
    given = _credentials(wanted)
    own = _state(source)
    for name in sorted(set(new) & set(given)):
        access_key, secret_key = given[name]
        peer = source.like(
            endpoint=[new[name]],
            access_key=access_key,
            secret_key=secret_key,
            session_token=None,
            retries=0,
        )
        try:
            reason = _obstacle(own, _state(peer))
        except Unreachable:
            # Only the servers have to reach each other.
            continue
        except Rejected as error:
            if error.code not in WRONG_CREDENTIALS:
                raise
            reason = f"does not accept the credentials ({error.code})"
        if reason:
            raise NotPossible(f"site {name} {reason}", attempt="link it")


def _state(site: Source) -> dict[str, Any]:
    """What decides whether a site can be linked."""
    buckets = site.s3("GET", attempt="list the buckets of a site").body.count(b"<Bucket>")
    info = site.admin("GET", "info", attempt="read the id of a site").json()
    links = site.admin(
        "GET", "site-replication/info", VERSION, attempt="read the links of a site"
    ).json()
    identities = site.admin(
        "GET",
        "site-replication/peer/idp-settings",
        VERSION,
        attempt="read a site's identity providers",
    ).json()
    return {
        "id": info.get("deploymentID"),
        "buckets": buckets,
        "linked": links.get("enabled"),
        "identities": identities,
    }


def _obstacle(own: Mapping[str, Any], peer: Mapping[str, Any]) -> str | None:
    if peer["id"] == own["id"]:
        return "is the same cluster as the one at this endpoint"
    if peer["linked"]:
        return "already belongs to a site replication"
    if peer["identities"] != own["identities"]:
        return "has other identity providers (LDAP, OpenID) than the cluster at this endpoint"
    if peer["buckets"]:
        return (
            f"holds {peer['buckets']} buckets: only the cluster at this endpoint may hold any "
            "when a site is linked"
        )
    return None


SITE_REPLICATION = SiteReplication()
