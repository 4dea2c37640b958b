# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write a bucket. Settings that the user did not specify are left untouched."""

from __future__ import annotations

import json
import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._api import limits
from ..._api.client import Client, as_json
from ..._api.errors import NotPossible, Problem, Rejected
from ..._common import denies
from ..._engine import canonical
from ..._engine.lists import AUTHORITATIVE, is_whole, removed_entries
from ..._engine.model import Field, Observed, Plan, Wanted, filled
from ..._engine.resource import Resource
from ..._engine.source import Source
from ..._engine.validation import UNSPLIT, VALUE
from .. import vocabulary
from . import cors, facets, lifecycle, notification, protection, removal, replication, rules
from .facets import FACETS

_READ = ["s3:GetObject"]
_WRITE = [
    "s3:AbortMultipartUpload",
    "s3:DeleteObject",
    "s3:ListMultipartUploadParts",
    "s3:PutObject",
]
# Maps each value of the `access` option to the S3 actions that anonymous clients get: (actions on
# the bucket, actions on its objects).
CANNED = {
    "private": None,
    "public-objects": ([], _READ),
    "public-read": (["s3:GetBucketLocation", "s3:ListBucket"], _READ),
    "public-write": (
        ["s3:GetBucketLocation", "s3:ListBucketMultipartUploads"],
        _WRITE,
    ),
    "public": (
        ["s3:GetBucketLocation", "s3:ListBucket", "s3:ListBucketMultipartUploads"],
        [*_READ, *_WRITE],
    ),
}
# The two options that exclude objects from versioning, each with its "exclude nothing" value.
EXCLUSIONS = {"versioning_excluded_prefixes": [], "versioning_exclude_folders": False}
FLAG = {"type": "bool", "default": False}
NAME = (
    "a bucket name must have 3 to 63 lowercase letters, digits, dots and hyphens, and start and "
    "end with a letter or digit"
)
# MinIO's limit on the number of entries in each of these bucket options.
_MOST = {
    "tags": limits.TAGS,
    "lifecycle": limits.LIFECYCLE,
    "replication": limits.REPLICATION,
    "cors": limits.CORS,
    "versioning_excluded_prefixes": limits.EXCLUDED,
}


def canned(access: str, bucket: str) -> dict[str, Any]:
    """Build the bucket policy for a value of the `access` option, such as public-read."""
    actions = CANNED[access]
    if actions is None:
        return {}
    of_bucket, of_objects = actions
    arn = f"arn:aws:s3:::{bucket}"
    statements = [
        {"Effect": "Allow", "Principal": "*", "Action": allowed, "Resource": resource}
        for allowed, resource in ((of_bucket, arn), (of_objects, f"{arn}/*"))
        if allowed
    ]
    if "s3:DeleteObject" in of_objects:
        # Deny keys that contain "..": a bulk delete of ../other/key would reach another bucket.
        beyond = [f"{arn}/..", f"{arn}/../*", f"{arn}/*/../*"]
        statements.append(
            {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": beyond}
        )
    return canonical.policy({"Statement": statements}, principals=True)


def access_of(policy: Mapping[str, Any], bucket: str) -> str:
    """Return the `access` value, such as public-read, that yields this policy, or "custom"."""
    return next((name for name in CANNED if canned(name, bucket) == policy), "custom")


def tiers_of(lifecycle_rules: Iterable[Mapping[str, Any]]) -> set[str]:
    """Return the tiers that these lifecycle rules transition objects to."""
    options = ("transition_tier", "noncurrent_transition_tier")
    return {rule[option] for rule in lifecycle_rules for option in options if option in rule}


def _is_name(name: str) -> bool:
    """Whether the server would create a bucket with this name (minio-go, pkg/s3utils/utils.go)."""
    reserved = re.search(r"^minio$|^(\d+\.){3}\d+$|\.\.|\.-|-\.", name)
    return bool(re.fullmatch("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", name)) and not reserved


def _versioning(written: Any) -> Any:
    """Also accept "Enabled" (AWS) and true (Terraform) for the versioning option."""
    if isinstance(written, str):
        return written.lower()
    return "enabled" if written is True else written


def _policy(document: Mapping[str, Any]) -> dict[str, Any]:
    return canonical.wanted_policy(document, principals=True)


def _merge_tags(
    observed: Any, wanted: Mapping[str, str | None], options: Mapping[str, Any]
) -> dict[str, str]:
    there = {} if is_whole(options, "tags_authoritative") else observed or {}
    tags = {**there, **wanted}
    return {name: value for name, value in sorted(tags.items()) if value is not None}


def _rules(name: str, kind: Any, **more: Any) -> Field:
    """Declare a bucket option that holds a list of rules, such as `lifecycle`.

    kind: the Python module with the rules' SPEC and canonical().
    """
    spec = {"type": "list", "elements": "dict", "options": kind.SPEC}
    return Field(
        name,
        spec,
        lambda entries: rules.desired(entries, kind.canonical),
        rules.merging(f"{name}_authoritative"),
        **more,
    )


class Bucket(Resource):
    """An S3 bucket with its settings: versioning, quota, tags, policy, lifecycle and so on."""

    kind = "bucket"
    fields = (
        Field("object_lock", {"type": "bool"}, fixed=True),
        Field(
            "versioning",
            {"type": "str", "choices": ["enabled", "suspended"]},
            translate=_versioning,
        ),
        Field(
            "versioning_excluded_prefixes",
            {"type": "list", "elements": "str", **UNSPLIT},
            canonical.names,
        ),
        Field("versioning_exclude_folders", {"type": "bool"}),
        Field("quota", {"type": VALUE}, canonical.size),
        Field("tags", {"type": "dict"}, canonical.tags, _merge_tags),
        Field("access", {"type": "str", "choices": list(CANNED)}),
        Field("policy", {"type": "dict"}, _policy),
        _rules("lifecycle", lifecycle, translate=lifecycle.translated),
        Field(
            "default_retention",
            {"type": "dict", "options": protection.RETENTION},
            protection.retention,
        ),
        Field(
            "encryption", {"type": "dict", "options": protection.ENCRYPTION}, protection.encryption
        ),
        _rules("notification", notification),
        Field(
            "cors",
            {"type": "list", "elements": "dict", "options": cors.SPEC},
            cors.canonical,
            translate=cors.translated,
        ),
        Field(
            "replication",
            {"type": "list", "elements": "dict", "options": replication.SPEC},
            replication.desired,
            replication.merge,
        ),
    )
    options = {
        "tags_authoritative": AUTHORITATIVE,
        "lifecycle_authoritative": AUTHORITATIVE,
        "notification_authoritative": AUTHORITATIVE,
        "replication_authoritative": AUTHORITATIVE,
        "force": FLAG,
    }
    unlocked = True
    after = ("tier",)

    def canonical_name(self, name: str) -> str:
        if _is_name(name):
            return name
        plain = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
        better = re.sub("[^a-z0-9.]+", "-", plain).strip("-.")
        if _is_name(better):
            raise NotPossible(f"{NAME}, such as {better}")
        raise NotPossible(
            f"{NAME}. It must not be minio or an IP address, or have a dot beside a dot or hyphen"
        )

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        vocabulary.check(source, wanted)
        try:
            return self._read(source, wanted)
        except Rejected as error:
            # The bucket does not exist. Any of the read requests can report that, because another
            # client can remove the bucket between two requests.
            if error.code == "NoSuchBucket":
                return None
            raise

    def _read(self, source: Source, wanted: Wanted) -> Observed:
        name = wanted.name
        # Read versioning first: only this request reliably shows whether the bucket exists.
        document = FACETS["versioning"].read(source, name)
        if not wanted.present:
            return Observed({}, _removal_facts(source, name))
        values, facts = facets.decode_versioning(document or b""), {}
        if _depends_on_lock(wanted):
            values["object_lock"], values["default_retention"] = facets.read_lock(source, name)
            facts["locked"] = values["object_lock"]
        if wanted.values.get("versioning") == "suspended" and values["versioning"] == "enabled":
            facts["replicated"] = FACETS["replication"].read(source, name) is not None
        if wanted.reads("quota"):
            facts["quota"] = facets.read_quota(source, name)
            values["quota"] = facts["quota"].get("size") or facts["quota"].get("quota") or 0
        for facet in FACETS.values():
            needed = wanted.reads(facet.name) or (facet.name == "policy" and wanted.reads("access"))
            if facet.decode is not None and needed:
                facts[facet.name] = _read_facet(source, wanted, facet)
                values[facet.name] = facet.decode(facts[facet.name])
        if wanted.reads("replication"):
            desired = wanted.values.get("replication")
            there = replication.read(source, name, new_rules=bool(desired and desired.rules))
            there = replication.with_stale_secrets(source, name, there, desired)
            facts["replication"], values["replication"] = there, there.rules()
        if wanted.reads("access"):
            values["access"] = access_of(values["policy"], name)
        return Observed(values, facts)

    def warnings(self, client: Client, wanted: Wanted) -> list[str]:
        found = denies.binding(wanted.values.get("policy") or {})
        if not found or not _ignores_deny(client, wanted.name):
            return []
        statements = [{key: one[key] for key in one if key != "Principal"} for one in found]
        document = json.dumps({"Version": "2012-10-17", "Statement": statements})
        return [
            "on this server, a Deny in a bucket policy binds only anonymous requests. To bind "
            "users, update to the default build, or attach this IAM policy to them or to their "
            f"groups (oracle1.minio.policy): {document}"
        ]

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        result = dict(wanted.values)
        if "access" in result:
            result.setdefault("policy", canned(result["access"], wanted.name))
        if result.get("versioning") == "suspended" and observed is not None:
            # Suspending versioning makes MinIO clear the prefixes and folders excluded from
            # versioning. Add that to the plan, so that the diff shows it.
            for name, nothing in EXCLUSIONS.items():
                if observed.values.get(name):
                    result.setdefault(name, nothing)
        if "replication" in result:
            known = observed.facts["replication"] if observed else None
            result["replication"] = replication.complete(result["replication"], known)
        return result

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not wanted.present:
            return _refuse_removal(wanted, observed)
        if reason := _refuse_unclear_removal(wanted, observed, after):
            return reason
        ignored = _named_principals(after, observed)
        if ignored:
            return (
                f"the bucket policy has the principal {', '.join(ignored)}, but the server "
                "supports only *: write an IAM policy instead, and attach it to the user. A Deny "
                "can name users in a condition on aws:username"
            )
        if foreign := _foreign_resources(after.get("policy") or {}, wanted.name):
            return (
                f"the bucket policy has the resource {foreign[0]}, which is another bucket: "
                f"write arn:aws:s3:::{wanted.name}, or arn:aws:s3:::{wanted.name}/* for its objects"
            )
        facts = observed.facts if observed else {}
        locked = bool(after.get("object_lock") or facts.get("locked"))
        versioning = after.get("versioning")
        if not versioning and observed is not None:
            versioning = observed.values.get("versioning")
        if versioning is None and locked:
            versioning = "enabled"
        reason = _refuse_versioning(after, versioning, locked) or _refuse_locked(after, locked)
        if reason:
            return reason
        reason = _refuse_size(after, observed)
        if reason:
            return reason
        if "access" in after and after["policy"] != canned(after["access"], wanted.name):
            return "access and policy conflict: access is shorthand for a policy, so set only one"
        replicated = facts.get("replicated") and after.get("replication") != []
        if after.get("versioning") == "suspended" and replicated:
            return (
                "versioning cannot be suspended while the bucket has replication rules: remove "
                "the rules, or keep versioning enabled"
            )
        if not after.get("replication"):
            return None
        if versioning != "enabled":
            return "replication needs versioning: enabled on both the source and the target bucket"
        return replication.problem(after["replication"], wanted.values["replication"])

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        def new(name: str) -> list[Mapping[str, Any]]:
            there = before.get(name) or []
            return [rule for rule in after.get(name) or [] if rule not in there]

        names = {("tier", tier) for tier in tiers_of(new("lifecycle"))}
        names |= {("notification_target", rule["arn"]) for rule in new("notification")}
        encryption = after.get("encryption")
        if encryption and encryption != before.get("encryption"):
            names.add(("kms_key", encryption.get("kms_key_id", "")))
        return sorted(names)

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        name, after = wanted.name, plan.after
        facts = observed.facts if observed else {}
        created_with = facets.create(client, name, after) if observed is None else ()

        def due(facet: str) -> bool:
            """Whether to write this bucket setting. Empty values are skipped for a new bucket."""
            if facet in created_with:
                return False
            return plan.changes(facet) and (observed is not None or bool(after[facet]))

        def replicate() -> None:
            there = facts.get("replication") or replication.NOTHING
            secrets = wanted.values["replication"].secrets
            replication.write(client, name, there, after["replication"], secrets)

        # Replication requires versioning. So remove replication before versioning is changed, and
        # add replication only after that change.
        if due("replication") and not after["replication"]:
            replicate()
        if any(map(due, ("versioning", *EXCLUSIONS))):
            there = observed.values if observed else {}
            facets.write_versioning(client, name, {**there, **after})
        if due("quota"):
            facets.write_quota(client, name, after["quota"], facts.get("quota") or {})
        for facet in FACETS.values():
            if facet.encode is not None and due(facet.name):
                facet.write(client, name, after[facet.name], facts.get(facet.name))
        if due("replication") and after["replication"]:
            replicate()

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        if observed.facts["empty"]:
            client.s3("DELETE", wanted.name, attempt="remove it")
        else:
            removal.by_force(client, wanted.name, observed.facts["backed_up"])

    def names(self, source: Source) -> list[str]:
        root = rules.elements(source.s3("GET", attempt="list the buckets").body)
        return [element.text or "" for element in root.iter("Name")]

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        result = dict(observed.values)
        # Export only one of the two options: `access` if the bucket policy equals a predefined
        # level such as public-read, otherwise `policy`.
        del result["access" if result["access"] == "custom" else "policy"]
        if result.get("access") == "private":
            del result["access"]
        if result["versioning"] == "unversioned":
            del result["versioning"]
        return {"name": name, **filled(result)}

    def withheld(self, observed: Observed) -> Sequence[str]:
        return ["replication.secret_key"] if observed.values["replication"] else []


def _read_facet(source: Source, wanted: Wanted, facet: facets.Facet) -> bytes | None:
    try:
        return facet.read(source, wanted.name)
    except Rejected as error:
        # When exporting a manifest, skip the CORS rules if reading them is denied: accounts created
        # by this collection before 1.2.0 can lack s3:GetBucketCors.
        if facet.name == "cors" and wanted.all_fields and error.code == "AccessDenied":
            return None
        raise


def _removal_facts(source: Source, name: str) -> dict[str, Any]:
    """Read whether the bucket is empty, locked or replicated, which can block its removal."""
    empty = facets.is_empty(source, name)
    locked, _retention = facets.read_lock(source, name)
    document = None if empty else FACETS["replication"].read(source, name)
    backed_up = replication.only_backs_up(document)
    replicates = replication.in_force(document) and not backed_up
    return {"empty": empty, "locked": locked, "replicates": replicates, "backed_up": backed_up}


def _named_principals(after: Mapping[str, Any], observed: Observed | None) -> list[str]:
    """List the principals other than * in a new or changed bucket policy."""
    document = after.get("policy") or {}
    if observed is not None and document == observed.values.get("policy"):
        return []
    named = [name for item in document.get("Statement", ()) for name in item["Principal"]["AWS"]]
    return sorted({repr(name) for name in named if name != "*"})


def _foreign_resources(document: Mapping[str, Any], bucket: str) -> list[str]:
    """List the resources that name another bucket, without a wildcard."""
    return [
        resource
        for statement in document.get("Statement", ())
        for resource in (*statement.get("Resource", ()), *statement.get("NotResource", ()))
        if (named := re.match(r"arn:aws:s3:::([^/*?]+)(/|$)", resource)) and named[1] != bucket
    ]


def _ignores_deny(client: Client, bucket: str) -> bool:
    """Whether the server is known to apply a Deny to anonymous requests only."""
    try:
        headers = client.s3("GET", bucket, {"policy": ""}, attempt="read the policy").headers
    except Rejected as error:
        headers = error.headers
    except Problem:
        return False
    return denies.ENFORCED not in headers


def _refuse_unclear_removal(
    wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
) -> str | None:
    """Refuse a whole list that only names what goes: its author means that the rest stays."""
    going = removed_entries(Plan(dict(observed.values), dict(after))) if observed else {}
    for name in ("tags", "lifecycle", "notification", "replication"):
        given, option = wanted.values.get(name), f"{name}_authoritative"
        if given is None or not is_whole(wanted.options, option):
            continue
        if name == "tags":
            gone = [key for key, value in given.items() if value is None]
            stays = len(gone) < len(given)
            if joined := [key for key in gone if ":" in key]:
                return f"the tag {joined[0]} has no value: put a space after the colon"
        else:
            gone, stays = given.removed, bool(given.rules)
        others = [entry for entry in going.get(name, ()) if entry not in gone]
        if gone and others and not stays:
            return (
                f"{name} is the whole list, so {', '.join(others)} would go, too: set "
                f"{option}: false to remove only {', '.join(gone)}, or give an empty list"
            )
    return None


def _refuse_removal(wanted: Wanted, observed: Observed | None) -> str | None:
    if observed is None or observed.facts["empty"]:
        return None
    if not wanted.options.get("force"):
        switch = "force: true"
        if wanted.options.get("pruned"):
            switch = "an entry with state: absent and force: true, or the module's prune_force,"
        return (
            f"the bucket contains objects or object versions; {switch} deletes them "
            "permanently, together with the bucket"
        )
    if observed.facts["locked"]:
        return (
            "object lock is enabled: the server only removes the bucket after all object "
            "versions have been deleted"
        )
    if observed.facts["replicates"]:
        return (
            "the server does not force-delete a bucket with enabled replication rules: remove or "
            "disable the rules first"
        )
    return None


def _refuse_versioning(
    after: Mapping[str, Any], versioning: str | None, locked: bool
) -> str | None:
    excluded = any(after.get(name) for name in EXCLUSIONS)
    if excluded and versioning != "enabled":
        return f"{' and '.join(EXCLUSIONS)} need versioning: enabled"
    if locked and (after.get("versioning") == "suspended" or excluded):
        return (
            "object lock requires versioning for all objects: versioning cannot be suspended or "
            "have exclusions"
        )
    return None


def _refuse_size(after: Mapping[str, Any], observed: Observed | None) -> str | None:
    """Return an error if a changed bucket setting exceeds MinIO's size or count limits."""
    there = observed.values if observed else {}
    due = {name: value for name, value in after.items() if value and value != there.get(name)}
    measured = [limit.problem(len(due[name])) for name, limit in _MOST.items() if name in due]
    if "policy" in due:
        measured.append(limits.POLICY.problem(as_json(due["policy"])))
    if "cors" in due:
        measured.append(limits.CORS_SIZE.problem(cors.encode(due["cors"])))
    return next(filter(None, measured), None)


def _refuse_locked(after: Mapping[str, Any], locked: bool) -> str | None:
    if locked and any(map(_needs_no_lock, after.get("lifecycle") or [])):
        return "expire_all_versions and delete_marker_expire_days are not possible with object lock"
    if after.get("default_retention") and not locked:
        return (
            "default_retention needs object_lock, which can only be set at creation of the bucket"
        )
    return None


def _needs_no_lock(rule: Mapping[str, Any]) -> bool:
    """Whether a lifecycle rule is incompatible with object lock."""
    return bool(rule.get("expire_all_versions") or rule.get("delete_marker_expire_days"))


def _depends_on_lock(wanted: Wanted) -> bool:
    """Whether the given bucket options make it necessary to read the object lock configuration."""
    values = wanted.values
    if wanted.reads("object_lock") or wanted.reads("default_retention"):
        return True
    if values.get("versioning") == "suspended" or any(values.get(name) for name in EXCLUSIONS):
        return True
    return "lifecycle" in values and any(map(_needs_no_lock, values["lifecycle"].rules))


BUCKET = Bucket()
