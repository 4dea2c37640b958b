# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read all bucket settings and IAM data in two requests, through MinIO's export APIs.

export-bucket-metadata and export-iam return zip archives. Snapshot serves the resources' normal
read requests from these archives and forwards all others to the server, so both paths use the same
parsing code. Secret keys in the IAM archive are replaced by their fingerprints during parsing.
"""

from __future__ import annotations

import io
import json
import struct
import threading
import zipfile
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Callable

from .._api.client import Answer, Client, beginning
from .._api.errors import Problem, Rejected
from .._engine.canonical import stored_name
from .._resources.bucket.facets import FACETS
from .._resources.exports import fingerprint

_BY_QUERY = {facet.query: facet for facet in FACETS.values()}
# Admin API commands whose responses are cached, because many resources of a manifest send the same
# request.
_ONCE = frozenset(
    ("tier", "config", "healthinfo", "help-config-kv", "list-config-history-kv", "info")
)
_SECRETS = frozenset(("secretKey", "sessionToken"))


class Incomplete(Problem):
    """An export downloaded from MinIO is truncated, corrupt or not a zip archive."""


def unpack(archive: bytes) -> dict[str, bytes]:
    """Return the files of a zip archive by name. Raises Incomplete.

    If an export fails halfway, the server writes the error text between two entries, and the
    central directory has wrong offsets. So every offset and checksum is verified.
    """
    files = {}
    try:
        if not archive.startswith(b"PK"):
            came = beginning(archive.partition(b"PK")[0])
            raise Incomplete(f"expected a zip archive, got {came!r}")
        with zipfile.ZipFile(io.BytesIO(archive)) as table:
            entries = table.infolist()
        # Decompress the entries directly: ZipFile.open() is ten times slower per file, and an
        # export can have tens of thousands of files.
        for entry in entries:
            magic, name, extra = struct.unpack_from("<4s22xHH", archive, entry.header_offset)
            start = entry.header_offset + 30 + name + extra
            packed = archive[start : start + entry.compress_size]
            content = (
                zlib.decompress(packed, -15)
                if entry.compress_type == zipfile.ZIP_DEFLATED
                else packed
            )
            if magic != b"PK\x03\x04" or zlib.crc32(content) != entry.CRC:
                raise Incomplete(f"{entry.filename} is damaged")
            files[entry.filename] = content
    except (zipfile.BadZipFile, zlib.error, struct.error) as error:
        raise Incomplete(f"the archive is damaged: {error}") from None
    return files


def _without_secrets(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    kept = {name: value for name, value in pairs if name not in _SECRETS}
    secret = dict(pairs).get("secretKey")
    return {**kept, "fingerprint": fingerprint(secret)} if isinstance(secret, str) else kept


def _fingerprint(account: Mapping[str, Any]) -> dict[str, str]:
    return {"fingerprint": account["fingerprint"]} if "fingerprint" in account else {}


@dataclass
class Snapshot:
    """Answers read requests from MinIO's bucket and IAM exports, to avoid a request per resource.

    buckets: bucket name -> file name -> content.
    identities: file name -> parsed JSON.
    If either is None, its requests are forwarded to the server.
    """

    client: Client
    buckets: dict[str, dict[str, bytes]] | None = None
    identities: dict[str, Any] | None = None
    notes: list[str] = field(default_factory=list)
    remembered: dict[str, Answer] = field(default_factory=dict)
    # For each identity provider's command, its mappings by policy, or its refusal.
    _mappings: dict[str, dict[str, Any] | Rejected] = field(default_factory=dict, init=False)
    _lock: threading.Lock = field(default_factory=threading.Lock, init=False)

    def take_buckets(self) -> None:
        """Download the settings of all buckets. On failure, record the reason in self.notes."""
        files = self._archive("export-bucket-metadata")
        if files is None:
            return
        self.buckets = {}
        for path, content in files.items():
            bucket, _slash, name = path.partition("/")
            self.buckets.setdefault(bucket, {})[name] = content

    def take_identities(self) -> None:
        """Download all users, groups, service accounts and policies.

        On failure, add the reason to notes.
        """
        files = self._archive("export-iam")
        if files is None:
            return
        self.identities = {}
        for path, content in files.items():
            found = json.loads(content or b"null", object_pairs_hook=_without_secrets)
            self.identities[path.rpartition("/")[2]] = found or {}

    def _archive(self, command: str) -> dict[str, bytes] | None:
        try:
            return unpack(self.client.admin("GET", command, attempt="read the bulk export").body)
        except (Rejected, Incomplete) as problem:
            self.notes.append(f"{command}: {problem}")
            return None

    def s3(
        self, method: str, bucket: str = "", query: Mapping[str, str] | None = None, **more: Any
    ) -> Answer:
        """Answer an S3 request from the downloaded bucket settings, or else send it to MinIO."""
        facet = _BY_QUERY.get(next(iter(query or {}), ""))
        if self.buckets is None or method != "GET" or (bucket and facet is None):
            return self.client.s3(method, bucket, query, **more)
        if facet is None:
            listed = "".join(f"<Bucket><Name>{name}</Name></Bucket>" for name in self.buckets)
            buckets = f"<Buckets>{listed}</Buckets>"
            document = f"<ListAllMyBucketsResult>{buckets}</ListAllMyBucketsResult>"
            return Answer(200, {}, document.encode())
        attempt = more.get("attempt", "")
        if bucket not in self.buckets:
            raise Rejected("the bucket does not exist", "NoSuchBucket", 404, attempt)
        content = self.buckets[bucket].get(facet.file, facet.empty)
        if content is None:
            raise Rejected("not configured", facet.absent, 404, attempt)
        return Answer(200, {}, content)

    def admin(
        self, method: str, command: str, query: Mapping[str, str] | None = None, **more: Any
    ) -> Answer:
        """Answer an admin API request from the downloaded exports, or else send it to MinIO."""
        if method != "GET":
            return self.client.admin(method, command, query, **more)
        if command in _ONCE:
            asked = json.dumps([command, query or {}])
            if asked not in self.remembered:
                self.remembered[asked] = self.client.admin(method, command, query, **more)
            return self.remembered[asked]
        if command.endswith("/policy-entities") and query and set(query) == {"policy"}:
            return self._holders(command, query["policy"], more)
        found = self._known(command, query or {})
        if found is None:
            return self.client.admin(method, command, query, **more)
        return Answer(200, {}, json.dumps(found).encode())

    def kms(self, command: str, query: Mapping[str, str] | None = None, **more: Any) -> Answer:
        """Send a KMS request to MinIO, because the downloaded exports contain no KMS data."""
        return self.client.kms(command, query, **more)

    def like(self, **changes: Any) -> Client:
        """Return a live API client with some connection options changed, such as credentials."""
        return self.client.like(**changes)

    def _holders(self, command: str, policy: str, more: Mapping[str, Any]) -> Answer:
        """Answer for one policy from a listing of all. Each listing costs both sides an Argon2."""
        with self._lock:
            if command not in self._mappings:
                try:
                    listed = self.client.admin("GET", command, **more).json().get("policyMappings")
                    self._mappings[command] = {one["policy"]: one for one in listed or ()}
                except Rejected as error:
                    self._mappings[command] = error
        known = self._mappings[command]
        if isinstance(known, Rejected):
            raise Rejected(known.reason, known.code, known.status, more.get("attempt", ""))
        found = [known[policy]] if policy in known else []
        return Answer(200, {}, json.dumps({"policyMappings": found}).encode())

    def _known(self, command: str, query: Mapping[str, str]) -> Any:
        """Build an admin API response from the downloaded exports. None means: query MinIO."""
        files = (self.buckets or {}).get(query.get("bucket", ""))
        if files is not None and command == "get-bucket-quota":
            return json.loads(files.get("quota.json", b"{}"))
        if files is not None and command == "list-remote-targets":
            # MinIO's bucket export lacks some details of replication targets. So use it only to
            # report that a bucket has none, and otherwise query the server.
            has_targets = b"<Targets>" in files.get("bucket-targets.json", b"<Targets>")
            return None if has_targets else []
        answer = _IDENTITIES.get(command)
        return None if answer is None or self.identities is None else answer(self.identities, query)


def _policy(identities: Mapping[str, Any], query: Mapping[str, str]) -> dict[str, Any] | None:
    name = query["name"]
    document = identities["policies.json"].get(name)
    # The export has all policies, but only the server knows what another spelling stands for.
    if document is None and name == stored_name(name.strip()):
        raise Rejected("the policy does not exist", "XMinioAdminNoSuchPolicy", 404)
    return None if document is None else {"PolicyName": name, "Policy": document}


def _mapped(identities: Mapping[str, Any], file: str, name: str) -> str:
    """Return the policies attached to a user or group as a comma-separated string."""
    return (identities[file].get(name) or {}).get("policy", "")


def _user(identities: Mapping[str, Any], query: Mapping[str, str]) -> dict[str, Any] | None:
    name = query["accessKey"]
    user = identities["users.json"].get(name)
    if user is None:
        return None
    policies = _mapped(identities, "user_mappings.json", name)
    return {"status": user["status"], "policyName": policies, **_fingerprint(user)}


def _service_account(
    identities: Mapping[str, Any], query: Mapping[str, str]
) -> dict[str, Any] | None:
    account = identities["svcaccts.json"].get(query["accessKey"])
    if account is None:
        return None
    policy = account.get("sessionPolicy")
    expiration = account.get("expiration") or ""
    if expiration.startswith(("0001-", "1970-01-01T00:00:00")):
        # Go's zero time and the Unix epoch both mean that the account never expires.
        expiration = ""
    return {
        "parentUser": account["parent"],
        "accountStatus": account["status"],
        "name": account.get("name"),
        "description": account.get("description"),
        "impliedPolicy": not policy,
        "policy": json.dumps(policy) if policy else "",
        "expiration": expiration,
        **_fingerprint(account),
    }


def _group(identities: Mapping[str, Any], query: Mapping[str, str]) -> dict[str, Any] | None:
    group = identities["groups.json"].get(query["group"])
    # Return None, so that the server is queried, for an unknown or disabled group. MinIO's group
    # API omits the policies of a disabled group, but the IAM export includes them.
    if group is None or group["status"] != "enabled":
        return None
    return {
        "name": query["group"],
        "status": group["status"],
        "members": group["members"],
        "policy": _mapped(identities, "group_mappings.json", query["group"]),
    }


def _service_accounts(
    identities: Mapping[str, Any], query: Mapping[str, str]
) -> dict[str, Any] | None:
    if query["listType"] != "svcacc-only":
        return None
    return {"": {"serviceAccounts": [{"accessKey": name} for name in identities["svcaccts.json"]]}}


_IDENTITIES: dict[str, Callable[[Mapping[str, Any], Mapping[str, str]], Any]] = {
    "info-canned-policy": _policy,
    "user-info": _user,
    "info-service-account": _service_account,
    "group": _group,
    "list-canned-policies": lambda identities, query: identities["policies.json"],
    "list-users": lambda identities, query: identities["users.json"],
    "groups": lambda identities, query: sorted(identities["groups.json"]),
    "list-access-keys-bulk": _service_accounts,
}
