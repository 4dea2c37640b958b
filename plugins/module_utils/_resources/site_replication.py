# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Site replication: clusters that share the same buckets, objects, policies and users.

A cluster has at most one site replication resource, whose name is the cluster's site name. Site
credentials are only used to add sites and are not stored.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable, Untrusted
from .._engine.lists import AUTHORITATIVE, is_whole
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from .bucket import replication
from .bucket.resource import Bucket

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
# Timeout for adding sites. MinIO responds only after it has copied all bucket settings, users and
# policies to the new sites.
INITIAL_SYNC_SECONDS = 600
WRONG_CREDENTIALS = ("SignatureDoesNotMatch", "InvalidAccessKeyId", "AccessDenied")


def _sites(sites: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Split the `sites` option into sites to keep (name -> endpoint) and names to remove."""
    wanted, removed = {}, []
    for site in sites:
        name, endpoint = site["name"], site.get("endpoint") or ""
        if name in wanted or name in removed:
            raise NotPossible(f"two sites have the name {name}")
        if "@" in endpoint:
            raise NotPossible(
                f"the endpoint of the site {name} must not contain a user or password before an "
                "@: use access_key and secret_key instead"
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
    if not is_whole(options, "sites_authoritative"):
        sites = {name: there[name] for name in there if name not in wanted["removed"]}
    for name, endpoint in wanted["wanted"].items():
        sites[name] = endpoint or there.get(name, "")
    return [{"name": name, "endpoint": endpoint} for name, endpoint in sorted(sites.items())]


def _endpoints(sites: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    return {site["name"]: site["endpoint"] for site in sites}


def _credentials(wanted: Wanted) -> dict[str, tuple[str, str]]:
    """Return (access key, secret key) for each site that has both in the options."""
    return {
        site["name"]: (site["access_key"], site["secret_key"])
        for site in wanted.options.get("sites") or []
        if site.get("access_key") and site.get("secret_key")
    }


class SiteReplication(Resource):
    """The set of replicated sites, including this cluster."""

    kind = "site_replication"
    fields = (
        Field("sites", SITES, _sites, _merge, needed=True),
        Field("replicate_ilm_expiry", {"type": "bool"}),
    )
    # Adding a site needs the credentials in `sites`, but the Field above drops them to keep them
    # out of diffs. Listing "sites" here too keeps the full value in `wanted.options`.
    options = {"sites": SITES, "sites_authoritative": AUTHORITATIVE}

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        info = membership(source)
        sites = info.get("sites") or [] if info.get("enabled") else []
        if wanted.present:
            _check_new_sites(source, wanted, {site["name"] for site in sites})
        if not sites:
            # Site replication is off, but an earlier removal may have left its bucket replication
            # rules behind. With `state: absent`, look for such rules, so that they get removed.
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
            return (
                f"the cluster at this endpoint is the site {observed.facts['name']}: use that site "
                "name, or another endpoint"
            )
        if not wanted.present or "sites" not in after:
            return None
        sites = _endpoints(after["sites"])
        there = _endpoints(observed.values["sites"]) if observed else {}
        if wanted.name not in sites:
            return (
                f"the option sites must include this cluster, {wanted.name}; to remove this "
                "cluster from the replication, run the task against another site"
            )
        if len(sites) < 2:
            return (
                "at least two sites are required, although the server would accept one; use "
                "`state: absent` to end the site replication"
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
                "adding a site requires access_key and secret_key for all other sites: they are "
                f"missing for {', '.join(lacking)}"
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
                # Adding sites failed. If this run has already removed other sites, name them in the
                # error. Their removal cannot be undone: a site with buckets cannot be added again.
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
        # Switch the replication of lifecycle expiry rules on or off. Skip that if adding a site has
        # just enabled it on all sites, because enabling it twice fails.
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
                if membership(client).get("enabled"):
                    raise
                failed = error
        for bucket, there in _linked_buckets(client).items():
            kept = [rule for rule in there.rules() if not _is_link(rule)]
            replication.write(client, bucket, there, kept, {})
        if failed:
            raise Problem(
                "site replication has ended on this site, but may still be active on others: end "
                f"it there too ({failed})",
                attempt=attempt,
            ) from failed

    def names(self, source: Source) -> list[str]:
        """Return this cluster's site name, or an empty list without site replication."""
        info = membership(source)
        return [info["name"]] if info.get("enabled") else []

    def withheld(self, observed: Observed) -> Sequence[str]:
        return ["sites.secret_key"]


def membership(source: Source) -> dict[str, Any]:
    query = "site-replication/info"
    return source.admin("GET", query, VERSION, attempt="read the sites").json()


def silent_sites(source: Source) -> str | None:
    """Say which other sites do not answer now, or return "". None without site replication."""
    if not membership(source).get("enabled"):
        return None
    try:
        query = {"policies": "true"}
        status = source.admin("GET", "site-replication/status", query, attempt="reach all sites")
    except (Rejected, Unreachable) as problem:
        return str(problem)
    # Every site that answers has policies: the built-in ones.
    counted = status.json().get("StatsSummary") or {}
    return ", ".join(
        f"the site {site['name']} is offline"
        for name, site in status.json()["Sites"].items()
        if not counted.get(name, {}).get("TotalIAMPoliciesCount")
    )


def _linked_buckets(source: Source) -> dict[str, replication.There]:
    """Find the buckets that have replication rules created by site replication.

    These rules can outlive site replication, because one node's healing may restore them while
    another node removes the sites. Such a rule may have lost its target.
    """
    found = {}
    for bucket in Bucket().names(source):
        try:
            found[bucket] = replication.read(source, bucket, new_rules=False)
        except Rejected as error:
            if error.code != "NoSuchBucket":
                raise
    return {bucket: there for bucket, there in found.items() if any(map(_is_link, there.rules()))}


def _is_link(rule: Mapping[str, Any]) -> bool:
    """Whether the server created this bucket replication rule for site replication."""
    return rule["id"].startswith(replication.RULE_PREFIX)


def _link(client: Client, wanted: Wanted, sites: Mapping[str, str], expiry: bool) -> None:
    """Add the sites to the replication. The list may include sites that are already members."""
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
    patient = client.like(timeout=max(client.connection.timeout, INITIAL_SYNC_SECONDS))
    retentions = _default_retentions(client)
    try:
        _send(patient, "add", body, "add the sites", query, encrypted=True, repeatable=False)
    finally:
        # An unpatched server drops them on all sites when it adds one (DATA-71).
        for bucket, document in retentions.items():
            attempt = f"restore the default retention of {bucket}"
            client.s3("PUT", bucket, {"object-lock": ""}, document, attempt=attempt)


def _default_retentions(client: Client) -> dict[str, bytes]:
    """Return the object lock configuration of each bucket that has a default retention."""
    found = {}
    for bucket in Bucket().names(client):
        attempt = f"read the default retention of {bucket}"
        try:
            found[bucket] = client.s3("GET", bucket, {"object-lock": ""}, attempt=attempt).body
        except Rejected as error:
            # 403: an account that only administers sites cannot restore it either.
            if error.status not in (403, 404):
                raise
    return {bucket: document for bucket, document in found.items() if b"<Rule>" in document}


def renew_secret(client: Client) -> None:
    """The default build gives the link a new secret key if it is asked to remove no site."""
    _send(client, "remove", {}, "replace the secret key that links the sites")


def _send(
    client: Client,
    command: str,
    body: Any,
    attempt: str,
    query: Mapping[str, str] | None = None,
    **how: bool,
) -> None:
    """Send a site replication request. Raise an error if the response body reports a failure.

    MinIO returns HTTP 200 even for a partial failure.
    """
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
        raise Problem(reason or "the server applied only part of the change", attempt=attempt)
    if status.get("initialSyncErrorMessage"):
        raise Problem(
            "the sites were added, but the initial sync failed: "
            f"{status['initialSyncErrorMessage']}. A second run does not repeat it: run the module "
            "replication_resync with the new site in `targets`, first with `action: initial_sync` "
            "and then with `action: complete`",
            attempt=attempt,
        )


# -- checks before adding a site -------------------------------------------------------------------


def _check_new_sites(source: Source, wanted: Wanted, there: set[str]) -> None:
    """Raise NotPossible if the server would reject a new site. Unreachable sites are skipped."""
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
        except (Unreachable, Untrusted):
            # Skip the check for a site that the controller cannot reach or verify. Replication only
            # needs the MinIO servers to reach and trust each other.
            continue
        except Rejected as error:
            if error.code not in WRONG_CREDENTIALS:
                raise
            reason = f"does not accept the credentials ({error.code})"
        if reason:
            raise NotPossible(f"site {name} {reason}", attempt="add it")


def _state(site: Source) -> dict[str, Any]:
    """Read a site's deployment ID, bucket count, replication state and identity providers.

    They decide whether the site can join the replication.
    """
    buckets = site.s3("GET", attempt="list the buckets of a site").body.count(b"<Bucket>")
    info = site.admin("GET", "info", attempt="read the deployment ID of a site").json()
    links = site.admin(
        "GET", "site-replication/info", VERSION, attempt="read the replication state of a site"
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
        return "is already part of a site replication"
    if peer["identities"] != own["identities"]:
        return "has different identity providers (LDAP, OpenID) from the cluster at this endpoint"
    if peer["buckets"]:
        return (
            f"has {peer['buckets']} buckets: a new site must be empty, and only the cluster at "
            "this endpoint may have buckets"
        )
    return None


SITE_REPLICATION = SiteReplication()
