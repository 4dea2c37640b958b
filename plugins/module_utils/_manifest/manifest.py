# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest: one document that lists the desired buckets, users, policies and settings.

Defines the manifest's keys, merges its parts, and validates it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._api.errors import NotPossible, Problem
from .._engine.canonical import stored_name
from .._engine.model import Wanted
from .._engine.plan import want
from .._engine.resource import Resource
from .._engine.validation import MAX_NAME, understood
from .._resources import vocabulary
from .._resources.bucket.resource import BUCKET
from .._resources.config.resource import CONFIG
from .._resources.group import GROUP
from .._resources.identity import LDAP, OPENID
from .._resources.kms import KMS_KEY
from .._resources.policy import POLICY
from .._resources.policy_attachment import POLICY_ATTACHMENT
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.site_replication import SITE_REPLICATION
from .._resources.tier import TIER
from .._resources.user import USER
from . import attachments, grants
from .directory import contradictions
from .escapes import unescaped
from .mistakes import mistakes

# Maps each top-level key of a manifest to its resource type. Results are listed in this order.
MANIFEST: dict[str, Resource] = {
    "config": CONFIG,
    "ldap": LDAP,
    "openid": OPENID,
    "kms_keys": KMS_KEY,
    "tiers": TIER,
    "policies": POLICY,
    "users": USER,
    "groups": GROUP,
    "policy_attachments": POLICY_ATTACHMENT,
    "service_accounts": SERVICE_ACCOUNT,
    "site_replication": SITE_REPLICATION,
    "buckets": BUCKET,
}
MAX_OBJECTS = 60_000
TOO_MANY = f"a manifest may have at most {MAX_OBJECTS:,} objects: split it, and apply each part"


def arguments() -> dict[str, dict[str, Any]]:
    """Return the argument spec of a manifest: one list per resource type, such as buckets.

    The lists themselves are not no_log, although some options of their entries are.
    """
    return {
        key: {
            "type": "list",
            "elements": "dict",
            "default": [],
            "no_log": False,
            "options": _spec(key),
        }
        for key in MANIFEST
    }


def _spec(key: str) -> dict[str, Any]:
    """Return the argument spec for the entries of one manifest section, such as users.

    It has the options of the section's module, plus `buckets` where that shorthand is allowed.
    """
    short = {grants.OPTION: {"type": "dict"}} if key in grants.KEYS else {}
    return {**MANIFEST[key].spec(), **short}


def subject(key: str, entry: Mapping[str, Any]) -> str:
    name = str(entry.get(MANIFEST[key].key) or "without a name")
    return f"{MANIFEST[key].kind} {name[:MAX_NAME]}"


def desired_state(manifest: Mapping[str, Any]) -> list[Wanted]:
    """Convert each manifest entry to the desired state of a resource.

    Raises one NotPossible that lists all invalid entries.
    """
    desired, problems = _desired_and_problems(manifest)
    if problems:
        raise NotPossible("; ".join(problems))
    return desired


def _desired_and_problems(
    manifest: Mapping[str, Any], buckets: int = 0
) -> tuple[list[Wanted], list[str]]:
    """buckets: the number of buckets before invalid entries were dropped from the manifest."""
    expanded, problems = _expanded(manifest)
    desired = []
    for key, resource in MANIFEST.items():
        for entry in expanded[key]:
            try:
                wanted = want(resource, entry)
                if "join" in entry:
                    wanted = replace(wanted, options={**wanted.options, "join": entry["join"]})
                desired.append(wanted)
            except Problem as problem:
                problems.append(str(problem))
    # An invalid bucket has its own error, and would look unversioned here.
    listed = buckets or len(manifest.get("buckets") or ())
    if sum(wanted.resource is BUCKET for wanted in desired) == listed:
        versioned = {wanted.name for wanted in desired if grants.keeps_versions(wanted)}
        problems += [
            f"{subject(key, entry)}: {problem}"
            for key in grants.KEYS
            for entry in expanded.get(key, [])
            for problem in grants.unprotected(entry, versioned)
        ]
    for listed_subject, number in Counter(wanted.subject for wanted in desired).items():
        if number > 1:
            problems.append(
                f"{listed_subject}: listed {number} times in the manifest: merge the entries"
            )
    problems += _contradictions(desired) + contradictions(desired) + _shared_targets(desired)
    problems += _granted_and_removed(expanded, desired)
    desired, conflicts = attachments.joined(desired)
    return desired, problems + conflicts


def _expanded(manifest: Mapping[str, Any]) -> tuple[dict[str, list[Mapping[str, Any]]], list[str]]:
    """Convert each `buckets` option, such as {logs: read-only}, to an IAM policy.

    Return the resulting manifest and a list of errors.
    """
    expanded: dict[str, list[Mapping[str, Any]]] = {key: [] for key in MANIFEST}
    written = {entry["name"] for entry in manifest.get("policies") or []}
    # By name, so that a duplicate user is not reported again as a duplicate policy.
    generated = {}
    problems = []
    for key, resource in MANIFEST.items():
        for entry in manifest.get(key) or []:
            try:
                ordinary, policy = grants.expand(key, resource.kind, entry)
            except NotPossible as problem:
                problems.append(f"{subject(key, entry)}: {problem.reason}")
                continue
            expanded[key].append(ordinary)
            if policy and policy["name"] in written:
                problems.append(
                    f"{subject(key, entry)}: {grants.OPTION} generates the policy "
                    f"{policy['name']}, which the manifest also defines: remove it from policies"
                )
            elif policy:
                generated[policy["name"]] = policy
    if generated:
        expanded["policies"] += generated.values()
    return expanded, problems


def _shared_targets(desired: Sequence[Wanted]) -> list[str]:
    """Return an error for each bucket that replicates into the replica of another one."""
    owners: dict[str, str] = {}
    problems = []
    for wanted in desired:
        rules = wanted.values.get("replication") if wanted.resource is BUCKET else None
        for rule in rules.rules if rules and wanted.present else ():
            place = f"{rule['target']['endpoint']}/{rule['target']['bucket']}"
            if owners.setdefault(place, wanted.name) != wanted.name:
                problems.append(
                    f"{wanted.subject}: the replication rule {rule['id']!r} targets {place}, as "
                    f"the bucket {owners[place]} does, and a restore would mix their objects: "
                    "give each bucket its own target.bucket"
                )
    return problems


def _contradictions(desired: Sequence[Wanted]) -> list[str]:
    """Return an error for each entry that needs a resource which the manifest sets to absent."""
    removed = {
        (wanted.resource.kind, wanted.name): wanted for wanted in desired if not wanted.present
    }
    problems = []
    for wanted in desired:
        references = _references(wanted) if wanted.present else []
        problems += [
            f"{wanted.subject}: it refers to {removed[reference].subject}, which the manifest "
            "removes (state: absent): remove the reference, or keep that object"
            for reference in references
            if reference in removed
        ]
    return problems


def _granted_and_removed(manifest: Mapping[str, Any], desired: Sequence[Wanted]) -> list[str]:
    removed = {
        wanted.name for wanted in desired if wanted.resource is BUCKET and not wanted.present
    }
    return [
        f"{place}: {grants.OPTION} grants {bucket}, which the manifest removes (state: absent): "
        "remove the grant, or keep that bucket"
        for bucket, place in (grants.granted(manifest) if removed else {}).items()
        if bucket in removed
    ]


def _references(wanted: Wanted) -> list[tuple[str, str]]:
    """List the resources that a manifest entry needs, such as a user's policies."""
    after = {wanted.resource.key: wanted.name}
    for name, value in wanted.values.items():
        # A bucket's lifecycle, notification and replication options are objects that hold their
        # list of rules in the attribute `rules`. Use that list.
        after[name] = getattr(value, "rules", value)
    return [(kind, stored_name(name)) for kind, name in wanted.resource.references({}, after)]


def levels(resources: Iterable[Resource]) -> list[list[str]]:
    """Group the resource types in dependency order, for example policies before users.

    The types in one group can be written in parallel.
    """
    left = {resource.kind: set(resource.after) for resource in resources}
    left = {kind: after & set(left) for kind, after in left.items()}
    result = []
    while left:
        free = sorted(kind for kind, after in left.items() if not after & set(left))
        result.append(free)
        left = {kind: after for kind, after in left.items() if kind not in free}
    return result


def merge(parts: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Merge several manifests into one.

    parts: maps a label, which is used in error messages, to each manifest.

    An object may appear in several parts, unless they set an option to different values. Raises
    NotPossible with all conflicts. Messages never quote a value, because it may be a secret.
    """
    manifest, problems = _merged(parts)
    if problems:
        raise NotPossible("; ".join(problems))
    return manifest


def _merged(parts: Mapping[str, Any]) -> tuple[dict[str, list[dict[str, Any]]], list[str]]:
    """Merge several manifests. Return the merged manifest and a list of errors."""
    problems = [
        f"{part}: {problem}" for part, manifest in parts.items() for problem in _misshapen(manifest)
    ]
    if problems:
        return {}, problems
    result: dict[str, list[dict[str, Any]]] = {}
    # Resources found so far: (manifest section, resource name) -> (label of the first manifest that
    # lists the resource, its merged entry).
    seen: dict[tuple[str, Any], tuple[str, dict[str, Any]]] = {}
    entries = [
        (part, key, entry)
        for part, manifest in parts.items()
        for key, listed in manifest.items()
        for entry in listed
    ]
    for part, key, entry in entries:
        resource = MANIFEST[key]
        name = entry.get(resource.key)
        home, first = seen.get((key, name), (part, None))
        if first is None or home == part:
            # Add a new resource. A duplicate within the same manifest is added too, not merged, so
            # that later validation reports the duplicate.
            result.setdefault(key, []).append(dict(entry))
            seen[key, name] = part, result[key][-1]
            continue
        if (first.get("state") == "absent") != (entry.get("state") == "absent"):
            problems.append(
                f"{resource.kind} {name}: {home} and {part} contradict each other, because only "
                "one has state: absent; delete one of the two entries"
            )
            continue
        problems += [
            f"{resource.kind} {name}: {home} and {part} set different values for {option}; set it "
            "in only one of these two manifests"
            for option in sorted(entry)
            if first.get(option, entry[option]) != entry[option]
        ]
        first.update(entry)
    return result, problems


def _misshapen(manifest: Any) -> list[str]:
    """Return the structural errors of a manifest, which may be arbitrary data from a file."""
    if not isinstance(manifest, Mapping):
        return [f"a manifest must be a dictionary with the keys {', '.join(MANIFEST)}"]
    problems = [
        f"unknown manifest key {key}; valid keys are {', '.join(MANIFEST)}"
        for key in manifest
        if key not in MANIFEST
    ]
    for key, entries in manifest.items():
        if key not in MANIFEST:
            continue
        if entries is None:
            problems.append(
                f"{key} is null: list its entries, write [] for none, or remove the key"
            )
        elif not isinstance(entries, list) or not all(
            isinstance(item, Mapping) for item in entries
        ):
            problems.append(f"{key} must be a list of dictionaries")
        else:
            name = MANIFEST[key].key
            if any(isinstance(entry.get(name), (dict, list)) for entry in entries):
                problems.append(f"{key}: {name} must be a string")
    if (
        sum(len(entries) for entries in manifest.values() if isinstance(entries, list))
        > MAX_OBJECTS
    ):
        problems.append(TOO_MANY)
    return problems


def read(manifest: Any) -> tuple[dict[str, list[dict[str, Any]]], list[str]]:
    """Validate a raw manifest. Return its valid entries, and the errors of the other entries."""
    problems = _misshapen(manifest)
    if problems:
        return {}, problems
    result: dict[str, list[dict[str, Any]]] = {}
    for key, entries in manifest.items():
        result[key] = []
        for entry in unescaped(entries, _spec(key)):
            if key in grants.KEYS and not isinstance(entry.get(grants.OPTION, {}), Mapping):
                problems.append(f"{subject(key, entry)}: {grants.SHAPE}")
                continue
            found, wrong = understood(MANIFEST[key], entry)
            result[key] += [] if wrong else [found]
            problems += wrong
    return result, problems


def problems_of(parts: Mapping[str, Any], with_vocabulary: bool = False) -> list[str]:
    """Merge and validate the manifests. Return all errors that can be found without a server.

    with_vocabulary: the server is known to be MinIO, so other actions in a policy are errors.
    """
    problems = [f"{name}: {found}" for name, part in parts.items() for found in _misshapen(part)]
    if any(problem.endswith(TOO_MANY) for problem in problems):
        return problems
    manifest, conflicts = _merged({name: _shaped(part) for name, part in parts.items()})
    readable, unreadable = read(manifest)
    sound, invalid = validated(readable)
    desired, impossible = _desired_and_problems(sound, len(manifest.get("buckets", ())))
    unknown = [
        f"{wanted.subject}: {found}"
        for wanted in (desired if with_vocabulary else ())
        if (found := vocabulary.problem(wanted))
    ]
    return problems + conflicts + unreadable + invalid + impossible + unknown


def _shaped(part: Any) -> dict[str, Any]:
    """The sections of a manifest that can be read. A mistake in another must not hide theirs."""
    sections = part.items() if isinstance(part, Mapping) else ()
    return {key: entries for key, entries in sections if not _misshapen({key: entries})}


def validated(manifest: Mapping[str, Any]) -> tuple[dict[str, list[dict[str, Any]]], list[str]]:
    """Check each manifest entry against its argument spec. Return valid entries and errors."""
    problems = []
    sound: dict[str, list[dict[str, Any]]] = {}
    for key, resource in MANIFEST.items():
        validator = ArgumentSpecValidator(_spec(key))
        for number, entry in enumerate(manifest.get(key) or [], start=1):
            checked = validator.validate(entry)
            name = f"{resource.kind} {entry.get(resource.key, f'number {number}')}"
            if checked.error_messages:
                found = list(mistakes(_spec(key), entry)) or checked.error_messages
                problems += [f"{name}: {message}" for message in found]
            else:
                sound.setdefault(key, []).append(checked.validated_parameters)
    return sound, problems
