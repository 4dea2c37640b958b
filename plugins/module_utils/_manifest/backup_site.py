# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting minio_backup_site: every versioned bucket has a rule that replicates it there."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine.model import Outcome, Wanted
from .._resources.bucket import facets, replication
from .._resources.bucket.resource import BUCKET
from .manifest import desired_state, validated
from .snapshot import Snapshot

OPTIONS: dict[str, dict[str, Any]] = {
    "endpoint": {"type": "str"},
    "access_key": {"type": "str", "default": "replicator", "no_log": False},
    "secret_key": {"type": "str", "no_log": True},
    "ca": {"type": "str"},
    "exclude": {"type": "list", "elements": "str", "default": []},
}
# The site's buckets with the source of each other bucket, and with the backups of the settings.
RECORDS, ARCHIVES = "oracle1-sources", "oracle1-settings"
# Above the priorities that people write, since two rules cannot have the same.
PRIORITY = 1_000_000
Manifest = Mapping[str, Sequence[Mapping[str, Any]]]


def problem(site: Mapping[str, Any]) -> str:
    """Say what is wrong with the setting. An empty one is right."""
    if not any(site.get(name) for name in ("endpoint", "secret_key", "ca", "exclude")):
        return ""
    endpoint, ca = str(site.get("endpoint") or ""), str(site.get("ca") or "")
    if not re.fullmatch(r"https?://[^/@?\s]+/?", endpoint):
        shown = "has a password" if "@" in endpoint else f"is {endpoint!r}"
        return f"minio_backup_site.endpoint {shown}: give a URL such as https://198.51.100.11:9000"
    if not site.get("secret_key"):
        return "minio_backup_site has no secret_key: give that of the site's account replicator"
    if ca and not ca.lstrip().startswith("-----BEGIN CERTIFICATE-----"):
        return (
            "minio_backup_site.ca is no certificate: give the content of the site's ca.crt, as "
            "with lookup('ansible.builtin.file', PATH)"
        )
    return ""


@dataclass
class BackupSite:
    """Without an endpoint there is none, and no bucket keeps its rule."""

    endpoint: str | None = None
    access_key: str = "replicator"
    secret_key: str | None = field(default=None, repr=False)
    ca: str | None = None
    exclude: Sequence[str] = ()

    def __post_init__(self) -> None:
        if wrong := problem(vars(self)):
            raise NotPossible(wrong)
        self.endpoint = (self.endpoint or "").rstrip("/")

    def __bool__(self) -> bool:
        return bool(self.endpoint)

    @property
    def login(self) -> dict[str, Any]:
        return {name: vars(self)[name] for name in ("endpoint", "access_key", "secret_key")}

    @property
    def account(self) -> dict[str, Any]:
        """How the controller reaches the site."""
        return {**self.login, "ca_content": self.ca or None}

    def buckets(self, client: Client, manifest: Manifest, planned: bool = True) -> list[str]:
        """Return the buckets that go there. planned: as they are once the manifest is applied."""
        if not self:
            return []
        if any(link.get("state") != "absent" for link in manifest.get("site_replication") or ()):
            raise NotPossible(
                "minio_backup_site is set, and the manifest has site_replication. The backup would "
                "lack what clients write on the other site: remove one of the two"
            )
        entries = {entry["name"]: entry for entry in manifest.get("buckets") or ()}
        versioned = _versioned(client)
        for name, entry in entries.items() if planned else ():
            if entry.get("state") == "absent" or entry.get("versioning") == "suspended":
                versioned[name] = False
            elif entry.get("versioning") == "enabled" or entry.get("object_lock"):
                versioned[name] = True
        others = {*self.exclude, RECORDS, ARCHIVES, "oracle1-verify"}
        others |= {name for name, entry in entries.items() if self._has_written_rule(entry)}
        return sorted(name for name in versioned.keys() - others if versioned[name])

    def check_exclude(self, client: Client, manifest: Manifest) -> None:
        """A misspelt name would send its bucket there."""
        unknown = set(self.exclude) - {entry["name"] for entry in manifest.get("buckets") or ()}
        if unknown := unknown and unknown - set(BUCKET.names(client)):
            raise NotPossible(
                f"minio_backup_site.exclude names {min(unknown)}, which is no bucket of the "
                "manifest or of the cluster: correct the name, or remove it"
            )

    def _has_written_rule(self, entry: Mapping[str, Any]) -> bool:
        return any(
            rule.get("state") != "absent"
            and rule["target"]["endpoint"].lower().rstrip("/") == str(self.endpoint).lower()
            for rule in entry.get("replication") or ()
        )

    def has_made(self, bucket: str, rule: Mapping[str, Any]) -> bool:
        """Whether a bucket's stored rule is the one that leads to this site."""
        if not self or rule["id"] != replication.BACKUP:
            return False
        target = replication.wanted_target({**self.login, "bucket": bucket})
        return target.items() <= rule["target"].items()

    def with_rules(self, manifest: Manifest, names: Iterable[str]) -> Manifest:
        """Return the manifest with these buckets' rules, for the steps that read the replicas."""
        entries = {entry["name"]: dict(entry) for entry in manifest.get("buckets") or ()}
        for name in names:
            entry = entries.setdefault(name, {"name": name})
            rule = {"id": replication.BACKUP, "target": {**self.account, "bucket": name}}
            entry["replication"] = [*(entry.get("replication") or ()), rule]
        return {**manifest, "buckets": list(entries.values())}

    def remove_rules(
        self, client: Client, manifest: Manifest, apply: Callable[[list[Wanted]], list[Outcome]]
    ) -> list[Outcome]:
        """This comes before the manifest, which cannot suspend the versioning beside a rule."""
        chosen, gone = self.buckets(client, manifest), {"id": replication.BACKUP, "state": "absent"}
        # The removal of a bucket needs its rule, to tell the site that the keys are erased.
        chosen += [
            one["name"] for one in manifest.get("buckets") or () if one.get("state") == "absent"
        ]
        try:
            replicated = {target["sourcebucket"] for target in replication.targets(client, "")}
        except Rejected as error:
            if error.status != 403:
                raise
            replicated = set()
        return _changes(apply, (_entry(name, gone) for name in sorted(replicated - {*chosen})))

    def add_rules(
        self,
        client: Client,
        manifest: Manifest,
        outcomes: Sequence[Outcome],
        apply: Callable[[list[Wanted]], list[Outcome]],
    ) -> list[Outcome]:
        """This comes after the manifest, whose `outcomes` these are."""
        removed = {
            one.wanted.name
            for one in outcomes
            if one.wanted.resource is BUCKET and not (one.wanted.present or one.error)
        }
        rule = {"id": replication.BACKUP, "priority": PRIORITY, "deletes": False}
        entries = (
            _entry(name, {**rule, "target": {**self.login, "bucket": name}})
            | {"versioning": "enabled"}
            for name in self.buckets(client, manifest, client.is_read_only)
            if name not in removed
        )
        return _changes(apply, entries)


def _versioned(client: Client) -> dict[str, bool]:
    source = Snapshot(client)
    source.take_buckets()
    read = facets.FACETS["versioning"].read
    return {
        name: facets.decode_versioning(read(source, name) or b"")["versioning"] == "enabled"
        for name in BUCKET.names(source)
    }


def _entry(name: str, rule: Mapping[str, Any]) -> dict[str, Any]:
    return {"name": name, "replication": [rule], "replication_authoritative": False}


def _changes(
    apply: Callable[[list[Wanted]], list[Outcome]], entries: Iterable[Mapping[str, Any]]
) -> list[Outcome]:
    sound, problems = validated({"buckets": list(entries)})
    if problems:
        raise NotPossible("; ".join(problems), subject="minio_backup_site")
    outcomes = apply(desired_state(sound)) if sound else []
    return [one for one in outcomes if one.plan.changed or one.error]
