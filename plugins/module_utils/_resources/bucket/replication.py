# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bucket replication rules and their remote targets.

The server stores them separately: XML rules refer by ARN to targets in the admin API. Here, each
rule embeds its target. A canonical target has endpoint, bucket, access_key and all ATTRIBUTES. Its
secret_key only ever holds the placeholder SENT. The validation follows the server's
internal/bucket/replication and cmd/bucket-targets.go.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import urlsplit
from xml.etree import ElementTree

from ..._api.client import Client
from ..._api.errors import NotPossible, Problem, Rejected
from ..._engine.canonical import located, nanoseconds, size
from ..._engine.lists import is_whole
from ..._engine.model import SENT
from ..._engine.resource import UPDATE_SECRET
from ..._engine.source import Source
from ..._engine.validation import FILLED, VALUE
from .. import exports
from . import rules as shared
from .facets import FACETS
from .rules import DesiredRules, Rule, inner, tag

_TARGET: dict[str, dict[str, Any]] = {
    "endpoint": {"type": "str", "required": True},
    "bucket": {"type": "str", "required": True},
    "access_key": {"type": "str", "no_log": False},
    "secret_key": {"type": "str", "no_log": True},
    "update_secret": UPDATE_SECRET,
    "region": {"type": "str"},
    "sync": {"type": "bool"},
    "bandwidth": {"type": VALUE},
    "bucket_lookup": {"type": "str", "choices": ["auto", "path", "dns"]},
    "health_check_seconds": {"type": "int"},
    "proxy": {"type": "bool", "default": False},
}
SPEC: dict[str, dict[str, Any]] = {
    "id": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "enabled": {"type": "bool", "default": True},
    "priority": {"type": "int", "default": 0},
    "prefix": {"type": "str", **FILLED},
    "tags": {"type": "dict", **FILLED},
    "delete_markers": {"type": "bool", "default": True},
    "deletes": {"type": "bool", "default": True},
    "existing_objects": {"type": "bool", "default": True},
    "metadata_sync": {"type": "bool", "default": True},
    "storage_class": {"type": "str", "choices": ["STANDARD", "REDUCED_REDUNDANCY"]},
    "target": {"type": "dict", "options": _TARGET},
}
# Default values for the optional settings of a replication target (the remote bucket).
ATTRIBUTES: dict[str, Any] = {
    "region": "",
    "sync": False,
    "bandwidth": 0,
    "bucket_lookup": "auto",
    "health_check_seconds": 0,
    "proxy": False,
}
# Maps each setting of a replication target to the admin API query parameter that updates it. Region
# and bucket are missing because MinIO cannot update them.
_UPDATES = {
    "sync": "sync",
    "bandwidth": "bandwidth",
    "bucket_lookup": "path",
    "health_check_seconds": "healthcheck",
    "proxy": "proxy",
}
_LOOKUPS = {"auto": "auto", "path": "on", "dns": "off"}
_FLAGS = {
    "enabled": ("Status",),
    "delete_markers": ("DeleteMarkerReplication", "Status"),
    "deletes": ("DeleteReplication", "Status"),
    "existing_objects": ("ExistingObjectReplication", "Status"),
    "metadata_sync": ("SourceSelectionCriteria", "ReplicaModifications", "Status"),
}
# The ID of a rule for site replication is this prefix and the deployment ID of its target.
RULE_PREFIX = "site-repl-"
# The standby's rule for the way back, and its account and policy on the primary.
RETURN = "oracle1-failback"
# The rule that minio_backup_site gives a bucket.
BACKUP = "oracle1-backup-site"
_LEAST_BANDWIDTH = 100_000_000
_SECOND = 1_000_000_000


@dataclass(frozen=True)
class There:
    """A bucket's current replication: its rules as XML, if any, and its remote targets.

    stale: the hosts of the targets that have, or may have, another secret key than the desired one.
    """

    document: bytes | None
    targets: Sequence[Mapping[str, Any]]
    stale: frozenset[str] = frozenset()

    def rules(self) -> list[Rule]:
        """Parse the replication rules into module options, each with its remote target."""
        return shared.in_order([_decode(item, self.targets) for item in _elements(self.document)])


NOTHING = There(None, [])


@dataclass(frozen=True)
class Desired(DesiredRules):
    """compared: the hosts of the targets whose secret key is sent if it differs."""

    compared: frozenset[str] = frozenset()


# -- desired state ---------------------------------------------------------------------------------


def desired(entries: Sequence[Rule]) -> DesiredRules:
    """Build the desired replication rules from the module options.

    Rules with the same endpoint share one target. Their target settings are merged and must not
    conflict.
    """
    wanted = shared.desired(entries, _canonical)
    targets: dict[str, dict[str, Any]] = {}
    for rule in wanted.rules:
        common = targets.setdefault(_host(rule["target"]), {})
        for name, value in rule["target"].items():
            if common.setdefault(name, value) != value:
                raise NotPossible(
                    f"rules set different values for {name} of the target {common['endpoint']}: "
                    "the server allows only one target per endpoint"
                )
    rules = [{**rule, "target": targets[_host(rule["target"])]} for rule in wanted.rules]
    present = [entry["target"] for entry in entries if entry.get("state") != "absent"]
    given = [(_host(wanted_target(item)), item) for item in present if item.get("secret_key")]
    secrets = {host: item["secret_key"] for host, item in given}
    compared = {
        host for host, item in given if item.get("update_secret") in (None, "when_different")
    }
    return Desired(rules, wanted.removed, secrets, frozenset(compared))


def _canonical(entry: Rule) -> dict[str, Any]:
    rule: dict[str, Any] = {"id": entry["id"], "priority": entry.get("priority", 0)}
    rule.update({name: bool(entry.get(name, True)) for name in _FLAGS})
    rule.update({name: entry[name] for name in ("prefix", "storage_class") if entry.get(name)})
    if entry.get("tags"):
        rule["tags"] = shared.tags_of(entry["tags"])
    problem = shared.problem(rule)
    if not entry.get("target"):
        problem = "target is required"
    elif rule["priority"] < 0:
        problem = f"priority must be at least 0, not {rule['priority']}"
    elif rule["delete_markers"] and len(rule.get("tags", {})) == 1 and "prefix" not in rule:
        problem = (
            "the server rejects a rule that filters on a single tag and replicates delete "
            "markers: set delete_markers: false"
        )
    if problem:
        raise NotPossible(f"replication {rule['id']!r}: {problem}")
    rule["target"] = wanted_target(entry["target"])
    return rule


def wanted_target(option: Mapping[str, Any]) -> dict[str, Any]:
    """Validate a replication rule's `target` option. Return only the settings that are set."""
    parts = urlsplit(option["endpoint"])
    is_address = parts.scheme in ("http", "https") and bool(parts.hostname)
    if not is_address or parts.path.strip("/") or parts.query or "@" in parts.netloc:
        raise NotPossible(
            "the endpoint of a target must be http://host:port or https://host:port, without a "
            "path or credentials"
        )
    result = {
        "endpoint": _endpoint(parts.netloc, parts.scheme == "https"),
        "bucket": option["bucket"],
    }
    for name in ("access_key", *ATTRIBUTES):
        if option.get(name) is not None:
            result[name] = option[name]
    if "bandwidth" in result:
        result["bandwidth"] = located("bandwidth", size, result["bandwidth"])
        if 0 < result["bandwidth"] < _LEAST_BANDWIDTH:
            raise NotPossible(
                "the bandwidth of a target must be 0 (unlimited) or at least 100MB per second"
            )
    if result.get("health_check_seconds", 0) < 0:
        raise NotPossible("health_check_seconds must be at least 0 (0 uses the server's default)")
    located("health_check_seconds", nanoseconds, f"{result.get('health_check_seconds', 0)}s")
    if option.get("update_secret") == "always" and option.get("secret_key"):
        result["secret_key"] = SENT
    return result


def _endpoint(netloc: str, secure: bool) -> str:
    scheme, port = ("https", ":443") if secure else ("http", ":80")
    return f"{scheme}://{netloc.lower().removesuffix(port)}"


def _place(target: Mapping[str, Any]) -> str:
    """Format a replication target as ENDPOINT/BUCKET, for messages."""
    return f"{target['endpoint']}/{target['bucket']}"


def _host(target: Mapping[str, Any]) -> str:
    """Return a replication target's host and port. A bucket has only one target per host:port."""
    return target.get("endpoint", "").partition("://")[2]


def complete(wanted: DesiredRules, there: There | None) -> DesiredRules:
    """Fill in the unset settings of each replication target, from the server or the defaults.

    Also mark the targets whose secret key must be sent.
    """
    known = {_host(target): target for target in map(_target, there.targets)} if there else {}
    rules = []
    for rule in wanted.rules:
        declared = rule["target"]
        now = known.get(_host(declared), {})
        if now and _is_another({**now, **declared}, now):
            now = {}
        target = {**ATTRIBUTES, **now, **declared}
        stale = there is not None and _host(target) in there.stale
        if stale or any(target.get(name) != now.get(name) for name in ("endpoint", "access_key")):
            target["secret_key"] = SENT
        rules.append({**rule, "target": target})
    return replace(wanted, rules=rules)


def _is_another(target: Mapping[str, Any], now: Mapping[str, Any]) -> bool:
    """Whether a replication target must be recreated, because its bucket or region changes."""
    return any(target[name] != now[name] for name in ("bucket", "region"))


def merge(
    observed: Sequence[Rule] | None, wanted: DesiredRules, options: Mapping[str, Any]
) -> list[Rule]:
    """Merge the desired rules with the current rules.

    Unmanaged rules that share a target with a desired rule get the new target settings too.
    """

    def place(target: Mapping[str, Any]) -> tuple[str, str | None]:
        return _host(target), target.get("bucket")

    ours = {place(rule["target"]): _unmarked(rule["target"]) for rule in wanted.rules}
    seen = []
    for rule in observed or []:
        target = rule["target"]
        seen.append({**rule, "target": ours.get(place(target), target)})
    if is_whole(options, "replication_authoritative"):
        listed = shared.merge(seen, wanted.rules, wanted.removed, authoritative=True)
        named = {*wanted.removed, *(rule["id"] for rule in listed)}
        managed = [rule for rule in seen if _is_managed(rule) and rule["id"] not in named]
        return shared.in_order([*listed, *managed])
    return shared.merge(seen, wanted.rules, wanted.removed, authoritative=False)


def _is_managed(rule: Rule) -> bool:
    """Whether the rule belongs to a link, a failover or the backup site, which also remove it."""
    return rule["id"] in (RETURN, BACKUP) or rule["id"].startswith(RULE_PREFIX)


def _unmarked(target: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in target.items() if name != "secret_key"}


def problem(after: Sequence[Rule], wanted: DesiredRules) -> str | None:
    """Validate the replication rules that the bucket will have. Return an error or None."""
    priorities: dict[int, str] = {}
    targets: dict[str, Mapping[str, Any]] = {}
    for rule in after:
        target = rule["target"]
        other = priorities.setdefault(rule["priority"], rule["id"])
        if other != rule["id"]:
            return f"the replication rules {other!r} and {rule['id']!r} have the same priority"
        known = targets.setdefault(_host(target), target)
        if known.get("bucket") != target.get("bucket"):
            return (
                f"the replication rule {rule['id']!r} targets {_place(target)}, but another rule "
                f"targets the bucket {known['bucket']} on that endpoint: the server allows only "
                "one target per endpoint"
            )
        has_credential = target.get("access_key") and _host(target) in wanted.secrets
        if "secret_key" in target and not has_credential:
            return (
                f"the target {_place(target)} of the replication rule {rule['id']!r} needs "
                "access_key and secret_key, because it is new or its credentials change"
            )
    return None


# -- reading ---------------------------------------------------------------------------------------


def read(source: Source, bucket: str, new_rules: bool) -> There:
    """Read a bucket's replication rules and remote targets.

    new_rules: read the targets even if no rules exist yet.
    """
    document = FACETS["replication"].read(source, bucket)
    needed = new_rules or document is not None
    return There(document, targets(source, bucket) if needed else [])


def with_stale_secrets(source: Source, bucket: str, there: There, wanted: Desired | None) -> There:
    """Compare the targets' secret keys, which only the export of the bucket's metadata reveals."""
    arns = {_host(_target(item)): item["arn"] for item in there.targets}
    if wanted is None or not (hosts := wanted.compared.intersection(arns)):
        return there
    export = exports.files(source, "export-bucket-metadata", {"bucket": bucket})
    stored = {
        inner(target, "Arn"): target.findtext("Credentials/SecretAccessKey")
        for target in ElementTree.fromstring(export.get("bucket-targets.json") or b"<none/>")
    }
    stale = {host for host in hosts if stored.get(arns[host]) != wanted.secrets[host]}
    return replace(there, stale=frozenset(stale))


def in_force(document: bytes | None) -> bool:
    """Whether the replication configuration has an enabled rule."""
    return any(inner(element, "Status") == "Enabled" for element in _elements(document))


def only_backs_up(document: bytes | None) -> bool:
    """Whether the configuration has the rule of minio_backup_site, and no other."""
    return [inner(element, "ID") for element in _elements(document)] == [BACKUP]


def targets(source: Source, bucket: str) -> list[dict[str, Any]]:
    """List a bucket's remote targets in the admin API's format."""
    query = {"bucket": bucket, "type": "replication"}
    attempt = "list the replication targets"
    try:
        return source.admin("GET", "list-remote-targets", query, attempt=attempt).json() or []
    except Rejected as error:
        if error.code == "XMinioAdminRemoteTargetNotFoundError":
            return []
        raise


def _target(listed: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a target from the admin API's format to canonical form."""
    lookups = {there: name for name, there in _LOOKUPS.items()}
    return {
        "endpoint": _endpoint(listed["endpoint"], bool(listed.get("secure"))),
        "bucket": listed["targetbucket"],
        "access_key": (listed.get("credentials") or {}).get("accessKey", ""),
        "region": listed.get("region", ""),
        "sync": bool(listed.get("replicationSync")),
        "bandwidth": listed.get("bandwidthlimit", 0),
        "bucket_lookup": lookups.get(listed.get("path", ""), "auto"),
        "health_check_seconds": listed.get("healthCheckDuration", 0) // _SECOND,
        "proxy": not listed.get("disableProxy"),
    }


def _elements(document: bytes | None) -> list[ElementTree.Element]:
    if document is None:
        return []
    root = shared.elements(document)
    rules = root.findall("Rule")
    # Some older S3 clients put the replication target's ARN in the top-level Role element. Copy
    # that ARN into each rule's destination.
    if inner(root, "Role").startswith("arn:minio:replication:"):
        for place in (rule.find("Destination/Bucket") for rule in rules):
            if place is not None:
                place.text = inner(root, "Role")
    return rules


def _decode(element: ElementTree.Element, targets: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    rule: dict[str, Any] = {
        "id": inner(element, "ID"),
        "priority": int(inner(element, "Priority") or 0),
    }
    rule.update({name: inner(element, *path) == "Enabled" for name, path in _FLAGS.items()})
    optional = {
        **shared.decode_filter(element),
        "storage_class": inner(element, "Destination", "StorageClass"),
    }
    rule.update({name: value for name, value in optional.items() if value})
    arn = inner(element, "Destination", "Bucket")
    rule["target"] = next((_target(item) for item in targets if item["arn"] == arn), {"arn": arn})
    return rule


# -- writing ---------------------------------------------------------------------------------------


def write(
    client: Client, bucket: str, there: There, after: Sequence[Rule], secrets: Mapping[str, str]
) -> None:
    """Write a bucket's replication: create targets, write the rules, remove unused targets."""
    if not after:
        _write_rules(client, bucket, there, [], {})
        return
    wanted: dict[str, Mapping[str, Any]] = {}
    for rule in after:
        host = _host(rule["target"])
        if host not in wanted or "secret_key" in rule["target"]:
            wanted[host] = rule["target"]
    wanted.pop("", None)
    listed = {_host(_target(item)): item for item in there.targets}
    # Replication targets that must be recreated because their bucket or region changes. MinIO
    # allows one target per endpoint, so the old target must be removed first.
    outdated = {
        host: item
        for host, item in listed.items()
        if host in wanted and host in secrets and _is_another(wanted[host], _target(item))
    }
    arns: dict[str, str] = {}
    try:
        for host, target in wanted.items():
            if host in outdated:
                _probe(client, bucket, listed[host], target, secrets[host])
            else:
                arns[host] = _set_target(
                    client, bucket, listed.get(host), target, secrets.get(host)
                )
        with _restoring(client, bucket, there, outdated, wanted, secrets):
            if outdated:
                ready = [rule for rule in after if _host(rule["target"]) in arns]
                _remove_outdated(client, bucket, there, outdated, ready, arns)
            for host in outdated:
                arns[host] = _set_target(client, bucket, None, wanted[host], secrets[host])
            _write_rules(client, bucket, there, after, arns)
    except Problem:
        for host in arns.keys() - listed.keys():
            with contextlib.suppress(Problem):
                _remove_target(client, bucket, arns[host])
        raise
    used_before = {_arn(rule) for rule in _elements(there.document)}
    for item in targets(client, bucket) if outdated else there.targets:
        if item["arn"] in used_before - {*arns.values()}:
            _remove_target(client, bucket, item["arn"])


def _probe(
    client: Client, bucket: str, listed: Mapping[str, Any], target: Mapping[str, Any], secret: str
) -> None:
    """Have MinIO validate a new replication target before the target it replaces is removed.

    The server checks the credentials, the bucket and its versioning before it reports that the
    endpoint already has a target. Raises Problem.
    """
    now = _target(listed)
    if all(target[name] == now[name] for name in ("endpoint", "bucket", "access_key")):
        # Only the region changes, so MinIO would reject the new target as a duplicate without
        # testing its credentials. Test the secret key by updating the existing target instead,
        # because a rollback needs a working key.
        _set_target(client, bucket, listed, {**now, "secret_key": SENT}, secret)
        return
    try:
        _put_target(client, {"bucket": bucket}, _body(bucket, listed, target, secret), target)
    except Rejected as error:
        if error.code != "XMinioAdminBucketRemoteAlreadyExists":
            raise


def _remove_outdated(
    client: Client,
    bucket: str,
    there: There,
    outdated: Mapping[str, Mapping[str, Any]],
    ready: Sequence[Rule],
    arns: Mapping[str, str],
) -> None:
    """Remove the replication targets that must be recreated, and the rules that use them.

    ready: the desired rules whose target already exists, with its ARN in `arns`.
    """
    gone = {item["arn"] for item in outdated.values()}
    rules = _elements(there.document)
    kept = [_decode(rule, there.targets) for rule in rules if _arn(rule) not in gone]
    if len(kept) < len(rules):
        # Drop the rules that use an outdated target. If no rule would remain, write the `ready`
        # rules instead: deleting the last rule also deletes all targets, even new ones.
        _write_rules(client, bucket, there, kept or ready, arns)
    for item in targets(client, bucket):
        if item["arn"] in gone:
            _remove_target(client, bucket, item["arn"])


@contextlib.contextmanager
def _restoring(
    client: Client,
    bucket: str,
    there: There,
    outdated: Mapping[str, Mapping[str, Any]],
    wanted: Mapping[str, Mapping[str, Any]],
    secrets: Mapping[str, str],
) -> Iterator[None]:
    """If replacing a replication target fails, restore the old targets and rules.

    The error then says whether the rollback succeeded.

    Restored targets use the new credentials, which the server has just accepted.
    """
    try:
        yield
    except Problem as problem:
        if not outdated:
            raise
        places = ", ".join(_place(_target(item)) for item in outdated.values())
        try:
            arns = {
                item["arn"]: _restore_target(client, bucket, item, wanted[host], secrets[host])
                for host, item in outdated.items()
            }
            _restore_rules(client, bucket, there, arns)
        except Problem as second:
            fate = (
                f"may be lost, because the rollback failed ({second}): fix the target and run again"
            )
        else:
            fate = "was restored"
        # Raise a plain Problem: after a Rejected error, _engine/write.py would retry the write, and
        # the message about the rollback would be lost.
        raise Problem(f"{problem}. The replication to {places} {fate}") from None


def _restore_target(
    client: Client, bucket: str, old: Mapping[str, Any], new: Mapping[str, Any], secret: str
) -> str:
    """Roll back: remove the new replication target, recreate the old one, and return its ARN."""
    target = {**_target(old), "access_key": new["access_key"], "secret_key": SENT}
    for item in targets(client, bucket):
        if item["arn"] == old["arn"]:
            return str(old["arn"])
        if _host(_target(item)) == _host(target):
            _remove_target(client, bucket, item["arn"])
    return _set_target(client, bucket, None, target, secret)


def _restore_rules(client: Client, bucket: str, there: There, arns: Mapping[str, str]) -> None:
    """Roll back to the original replication rules, pointing them at the recreated targets.

    arns: maps each recreated target's old ARN to its new ARN.
    """
    rules = _elements(there.document)
    for rule in rules:
        for place in rule.findall("Destination/Bucket"):
            place.text = arns.get(_arn(rule), place.text)
    if rules:
        _put_rules(client, bucket, [shared.render(rule) for rule in rules])


def _arn(rule: ElementTree.Element) -> str:
    return inner(rule, "Destination", "Bucket")


def _write_rules(
    client: Client, bucket: str, there: There, rules: Sequence[Rule], arns: Mapping[str, str]
) -> None:
    """Write a bucket's replication rules. An empty list deletes the replication configuration.

    arns: maps each target's host to its ARN.
    """
    if rules:
        pieces = shared.rewritten(
            _elements(there.document),
            rules,
            lambda element: _decode(element, there.targets),
            lambda rule: _encode(rule, arns[_host(rule["target"])]),
        )
        _put_rules(client, bucket, pieces)
        return
    try:
        client.s3("DELETE", bucket, {"replication": ""}, attempt="remove the replication")
    except Rejected as error:
        # Deleting the replication configuration also deletes the remote targets. MinIO returns this
        # error if there were no targets, which is harmless.
        if error.code != "XMinioAdminRemoteTargetNotFoundError":
            raise


def _put_rules(client: Client, bucket: str, pieces: Sequence[str]) -> None:
    body = f"<ReplicationConfiguration>{''.join(pieces)}</ReplicationConfiguration>".encode()
    client.s3("PUT", bucket, {"replication": ""}, body, attempt="set the replication")


def _set_target(
    client: Client,
    bucket: str,
    listed: Mapping[str, Any] | None,
    target: Mapping[str, Any],
    secret: str | None,
) -> str:
    """Create or update a replication target (the remote bucket). Return its ARN."""
    query, body = {"bucket": bucket}, _body(bucket, listed, target, secret)
    if listed:
        now = _target(listed)
        changes = {update: "true" for name, update in _UPDATES.items() if target[name] != now[name]}
        if "secret_key" in target:
            changes["creds"] = "true"
        if not changes:
            return listed["arn"]
        query.update({"update": "true", **changes})
        body["arn"] = listed["arn"]
    return _put_target(client, query, body, target)


def _body(
    bucket: str, listed: Mapping[str, Any] | None, target: Mapping[str, Any], secret: str | None
) -> dict[str, Any]:
    """Build the admin API request body that creates or updates a replication target.

    An existing target keeps its endpoint exactly as MinIO stored it.
    """
    body = {
        "sourcebucket": bucket,
        "type": "replication",
        "api": "s3v4",
        "endpoint": listed["endpoint"] if listed else _host(target),
        "secure": target["endpoint"].startswith("https:"),
        "targetbucket": target["bucket"],
        "region": target["region"],
        "replicationSync": target["sync"],
        "bandwidthlimit": target["bandwidth"],
        "path": _LOOKUPS[target["bucket_lookup"]],
        "healthCheckDuration": target["health_check_seconds"] * _SECOND,
        "disableProxy": not target["proxy"],
    }
    if "secret_key" in target:
        body["credentials"] = {"accessKey": target["access_key"], "secretKey": secret}
    return body


def _put_target(
    client: Client, query: Mapping[str, str], body: Mapping[str, Any], target: Mapping[str, Any]
) -> str:
    return client.admin(
        "PUT",
        "set-remote-target",
        query,
        body,
        encrypted=True,
        attempt=f"{'update' if 'update' in query else 'create'} the target {_place(target)}",
    ).json()


def _remove_target(client: Client, bucket: str, arn: str) -> None:
    client.admin(
        "DELETE",
        "remove-remote-target",
        {"bucket": bucket, "arn": arn},
        repeatable=False,
        attempt=f"remove the target {arn}",
    )


def _encode(rule: Rule, arn: str) -> str:
    def status(name: str) -> str:
        return tag("Status", "Enabled" if rule[name] else "Disabled")

    storage_class = tag("StorageClass", rule["storage_class"]) if "storage_class" in rule else ""
    return "".join(
        [
            "<Rule>",
            tag("ID", rule["id"]) if rule["id"] else "",
            status("enabled"),
            tag("Priority", rule["priority"]),
            f"<DeleteMarkerReplication>{status('delete_markers')}</DeleteMarkerReplication>",
            f"<DeleteReplication>{status('deletes')}</DeleteReplication>",
            f"<Destination>{tag('Bucket', arn)}{storage_class}</Destination>",
            f"<SourceSelectionCriteria><ReplicaModifications>{status('metadata_sync')}"
            "</ReplicaModifications></SourceSelectionCriteria>",
            shared.encode_filter(rule),
            f"<ExistingObjectReplication>{status('existing_objects')}</ExistingObjectReplication>"
            "</Rule>",
        ]
    )
