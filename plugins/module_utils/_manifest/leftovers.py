# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what an administrator can have left behind, each with the mc command that removes it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from .._engine.dn import comparable
from .._engine.model import Outcome, everything_of, existing
from .._engine.source import Source
from .._engine.write import observe
from .._resources.account import DIFFERS, Account
from .._resources.bucket.replication import RULE_PREFIX
from .._resources.bucket.resource import BUCKET
from .._resources.config.resource import CONFIG
from .._resources.identity import LDAP, OPENID
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.site_replication import SITE_REPLICATION
from .._resources.tier import TIER
from .backup_site import BackupSite
from .sites import Site
from .unlisted import ALIAS, Command, Finding

# The settings that send data elsewhere, or let another server decide who may do what.
_OUTWARD = ("notify_", "audit_", "logger_", "lambda_", "identity_", "policy_", "etcd")
_TIERS = ("transition_tier", "noncurrent_transition_tier")
_REMOVE = {
    "notification": ("event", "rm"),
    "replication": ("replicate", "rm"),
    "lifecycle": ("ilm", "rule", "rm"),
}


def other_secrets(source: Source, outcomes: Sequence[Outcome]) -> Iterator[Finding]:
    """Find the listed accounts whose secret key the manifest leaves alone."""
    for outcome in outcomes:
        wanted = outcome.wanted
        is_account = isinstance(wanted.resource, Account) and wanted.secret is not None
        if not is_account or not outcome.plan.before or not outcome.plan.after:
            continue
        observed = None if outcome.plan.send_secret else observe(source, wanted)
        status = outcome.plan.after.get("status") or (observed and observed.values["status"])
        if observed and status == "enabled" and observed.facts[DIFFERS] is not False:
            kind = wanted.resource.kind
            noun = ("user",) if kind == "user" else ("user", "svcacct")
            command = ("admin", *noun, "disable", "--", ALIAS, wanted.name)
            yield Finding(kind, wanted.name, "its secret key is not the manifest's", [command])


def other_owners(outcomes: Sequence[Outcome]) -> Iterator[Finding]:
    """Find the access keys that have a listed name, but another user than the manifest's."""
    for outcome in (one for one in outcomes if one.wanted.resource is SERVICE_ACCOUNT):
        name, listed = outcome.wanted.name, outcome.wanted.values.get("user", "")
        owner = outcome.observed.values["user"] if outcome.error and outcome.observed else listed
        if listed and comparable(owner) != comparable(listed):
            command = ("admin", "user", "svcacct", "rm", "--", ALIAS, name)
            yield Finding(SERVICE_ACCOUNT.kind, name, f"a key of {owner}", [command])


def rules(
    source: Source,
    outcomes: Sequence[Outcome],
    sites: Sequence[Site],
    shared: bool,
    backup: BackupSite,
) -> Iterator[Finding]:
    """Find the buckets with rules that neither the inventory nor a link to a site has made.

    shared: also the expiry rules that the sites replicate.
    """
    skips_expiry = not shared and any(site.get("replicate-ilm-expiry") for site in sites)
    links = {RULE_PREFIX + site["deploymentID"] for site in sites}
    planned = {one.wanted.name: one for one in outcomes if one.wanted.resource is BUCKET}
    for name in BUCKET.names(source):
        outcome = planned.get(name)
        observed = existing(observe(source, everything_of(BUCKET, name)))
        if not observed or (outcome and not outcome.wanted.present and not outcome.error):
            continue
        there = {**observed.values, **(outcome.plan.after if outcome else {})}
        for option in _REMOVE:
            listed = outcome.wanted.values.get(option) if outcome else None
            own = listed.rules if listed else ()
            known = {*links, *(rule["id"] for rule in own)} - {""}
            held = there.get(option) or ()
            extra = [rule for rule in held if rule["id"] not in known and rule not in own]
            if option == "replication":
                extra = [rule for rule in extra if not backup.has_made(name, rule)]
            if option == "lifecycle" and skips_expiry:
                extra = [rule for rule in extra if any(map(rule.get, _TIERS))]
            if extra:
                # mc removes neither a single notification by its ID nor the last replication rule.
                # The next run writes the manifest's rules again.
                ways: list[Command] = [(f"--id={rule['id']}",) for rule in extra]
                if option == "notification":
                    ways = [("--force",)]
                elif len(extra) == len(held):
                    ways = [("--all", "--force")]
                commands = [(*_REMOVE[option], *way, f"{ALIAS}/{name}") for way in ways]
                said = f"{option}: {json.dumps(extra, sort_keys=True)}"
                yield Finding(BUCKET.kind, name, said, commands)


def settings(source: Source, outcomes: Sequence[Outcome]) -> Iterator[Finding]:
    """Find the targets, identity providers and tiers that the manifest does not list."""
    listed = {(one.wanted.resource, one.wanted.name) for one in outcomes}
    for resource in (CONFIG, LDAP, OPENID, TIER):
        for name in resource.names(source):
            if (resource, name) in listed or (resource is CONFIG and not name.startswith(_OUTWARD)):
                continue
            observed = existing(observe(source, everything_of(resource, name)))
            if not (described := observed and resource.describe(name, observed)):
                continue
            if resource is TIER:
                command = ("ilm", "tier", "rm", "--", ALIAS, name)
            else:
                subsystem = name if resource is CONFIG else f"identity_{resource.kind}:{name}"
                command = ("admin", "config", "reset", "--", ALIAS, subsystem.removesuffix(":_"))
            # The running server keeps all but these until its next start.
            is_dynamic = resource is TIER or name.startswith(("audit_", "logger_"))
            restart = [("admin", "service", "restart", "--json", "--", ALIAS)] * (not is_dynamic)
            said = json.dumps(described, sort_keys=True)
            yield Finding(resource.kind, name, said, [command, *restart])


def links(outcomes: Sequence[Outcome], sites: Sequence[Site]) -> Iterator[Finding]:
    """Find the linked sites that the manifest does not list."""
    entries = (one.wanted for one in outcomes if one.wanted.resource is SITE_REPLICATION)
    named = {
        name for wanted in entries for name in wanted.values.get("sites", {}).get("wanted", ())
    }
    for site in sites:
        if site["name"] not in named:
            command = ("admin", "replicate", "rm", "--force", "--", ALIAS, site["name"])
            yield Finding("site", site["name"], f"is linked, at {site['endpoint']}", [command])
