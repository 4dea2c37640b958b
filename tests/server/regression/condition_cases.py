# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request for each action of the policy library, with the values that conditions must see of it."""

from __future__ import annotations

import base64
import hashlib
import uuid
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from tests.support.nodes import Nodes
from tests.support.s3 import TAGS, must

KMS_KEY = "only"
SSE = "x-amz-server-side-encryption"
MODE, HOLD, UNTIL = (f"object-lock-{x}" for x in ("mode", "legal-hold", "retain-until-date"))
DAYS = "object-lock-remaining-retention-days"
VERSION = "1b7c0a52-93de-4f60-8a1b-5c2d3e4f6a7b"
BYPASS = {"x-amz-bypass-governance-retention": "true"}
REPLICA = {"x-amz-replication-status": "REPLICA"}


@dataclass(frozen=True)
class Is:
    """A comparison, with a value for which it holds and one for which it does not."""

    operator: str
    holds: Any
    fails: Any


ABSENT = Is("Null", "true", "false")
# The library accepts only these values for their keys.
_OTHER = {"AES256": "aws:kms", "aws:kms": "AES256", "COPY": "REPLACE", "REPLACE": "COPY"}


def equal(value: str) -> Is:
    return Is("StringEquals", value, _OTHER.get(value, f"{value}x"))


@dataclass(frozen=True)
class Request:
    """`sees` has the keys of the request itself, without `s3:`. All its other keys must be absent.

    needs: the other permissions that it takes. before: restores what it changes.
    refused: its status without the permission. spelling: how it differs from the plain request.
    """

    method: str
    path: str
    query: dict[str, str] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes = b""
    sees: dict[str, str | Is] = field(default_factory=dict)
    needs: tuple[str, ...] = ()
    before: Callable[[], object] | None = None
    refused: int = 403
    presigned: bool = False
    spelling: str = ""

    def but(self, spelling: str, sees=(), query=(), headers=(), **changes: Any) -> Request:
        merged = {"sees": sees, "query": query, "headers": headers}
        changes |= {name: getattr(self, name) | dict(more) for name, more in merged.items()}
        return replace(self, spelling=spelling, **changes)


# The actions without a request here, by reason.
WITHOUT_REQUEST = {
    "no handler asks for it": """
        s3:ReplicateTags s3:GetObjectVersionForReplication admin:KMSCreateKey admin:KMSKeyStatus
        admin:BandwidthMonitor admin:SiteReplicationDisable
        kms:DeleteKey kms:ImportKey kms:DescribePolicy kms:AssignPolicy
        kms:DeletePolicy kms:SetPolicy kms:GetPolicy kms:ListPolicies kms:DescribeIdentity
        kms:DescribeSelfIdentity kms:DeleteIdentity kms:ListIdentities kms:AuditLog kms:ErrorLog""",
    "it stops the server or streams, after the check that most admin requests share": """
        admin:ServerUpdate admin:ServiceRestart admin:ServiceStop admin:ServiceFreeze
        admin:ConsoleLog admin:OBDInfo""",
    "it takes a form or a bearer token, and has only the keys of all actions": """
        s3:PutObjectFanOut admin:Prometheus""",
    "the body of a request for admin:AddUserToGroup chooses it": "admin:RemoveUserFromGroup",
    "a single node has no such route": "admin:TopLocksInfo",
    "the tests of lifetimes have it": """
        sts:AssumeRoleWithWebIdentity admin:CreateServiceAccount admin:UpdateServiceAccount""",
}

# None of them changes anything: it reads, or names what does not exist, or lacks its body.
_ON_BUCKET = """
    DeleteBucket DELETE
    HeadBucket HEAD
    DeleteBucketPolicy DELETE policy
    DeleteBucketCors DELETE cors
    GetBucketLocation GET location
    GetBucketNotification GET notification
    GetBucketPolicy GET policy
    GetBucketCors GET cors
    GetBucketPolicyStatus GET policyStatus
    GetLifecycleConfiguration GET lifecycle
    GetBucketObjectLockConfiguration GET object-lock
    GetBucketTagging GET tagging
    GetEncryptionConfiguration GET encryption
    GetBucketVersioning GET versioning
    GetReplicationConfiguration GET replication
    ResetBucketReplicationState GET replication-reset-status
    PutLifecycleConfiguration PUT lifecycle
    PutBucketNotification PUT notification
    PutBucketPolicy PUT policy
    PutBucketCors PUT cors
    PutBucketObjectLockConfiguration PUT object-lock
    PutEncryptionConfiguration PUT encryption
    PutBucketVersioning PUT versioning
    PutReplicationConfiguration PUT replication
"""
_ADMIN = """
    admin:AddUserToGroup PUT update-group-members
    admin:AttachUserOrGroupPolicy PUT set-user-or-group-policy policyName=none userOrGroup=none isGroup=false
    admin:CancelBatchJob DELETE cancel-job
    admin:ConfigUpdate GET get-config-kv key=none
    admin:CreatePolicy PUT add-canned-policy name=none
    admin:CreateUser PUT add-user accessKey=none
    admin:DataUsageInfo GET datausageinfo
    admin:Decommission POST pools/cancel pool=none
    admin:DeletePolicy DELETE remove-canned-policy name=none
    admin:DeleteUser DELETE remove-user accessKey=none
    admin:DescribeBatchJob GET describe-job
    admin:DisableGroup PUT set-group-status group=none status=disabled
    admin:DisableUser PUT set-user-status accessKey=none status=disabled
    admin:EnableGroup PUT set-group-status group=none status=enabled
    admin:EnableUser PUT set-user-status accessKey=none status=enabled
    admin:ExportBucketMetadata GET export-bucket-metadata bucket=none
    admin:ExportIAM GET export-iam
    admin:GetBucketQuota GET get-bucket-quota bucket=none
    admin:GetBucketTarget GET list-remote-targets bucket=none type=
    admin:GetGroup GET group group=none
    admin:GetPolicy GET info-canned-policy name=none
    admin:GetUser GET user-info accessKey=none
    admin:Heal GET repair-failures
    admin:ImportBucketMetadata PUT import-bucket-metadata
    admin:ImportIAM PUT import-iam
    admin:ReplicationDiff POST replication/diff bucket=none
    admin:ListBatchJobs GET list-jobs
    admin:ListGroups GET groups
    admin:ListServiceAccounts GET list-service-accounts user=none
    admin:ListTemporaryAccounts GET temporary-account-info accessKey=none
    admin:ListTier GET tier
    admin:ListUserPolicies GET list-canned-policies
    admin:ListUsers GET list-users
    admin:Profiling GET profiling/download
    admin:Rebalance GET rebalance/status
    admin:RemoveServiceAccount POST revoke-tokens/builtin user=none fullRevoke=true
    admin:ServerInfo GET info
    admin:ServerTrace GET trace threshold=none
    admin:SetBucketQuota PUT set-bucket-quota bucket=none
    admin:SetBucketTarget PUT set-remote-target bucket=none
    admin:SetTier PUT tier
    admin:SiteReplicationAdd GET site-replication/peer/idp-settings
    admin:SiteReplicationInfo GET site-replication/info
    admin:SiteReplicationOperation PUT site-replication/peer/iam-item
    admin:SiteReplicationRemove PUT site-replication/remove
    admin:SiteReplicationResync PUT site-replication/resync/op operation=none
    admin:StartBatchJob POST start-job
    admin:StorageInfo GET storageinfo
    admin:UpdatePolicyAssociation POST idp/builtin/policy/attach
    kms:API GET apis
    kms:CreateKey POST key/create key-id=none
    kms:KeyStatus GET key/status
    kms:ListKeys GET key/list pattern=none
    kms:Metrics GET metrics
    kms:Status GET status
    kms:Version GET version
"""
Cases = Iterator[tuple[str, Request]]


def _rows(table: str) -> list[list[str]]:
    return [line.split() for line in table.strip().splitlines()]


def _in_days(days: float) -> datetime:
    return (datetime.now(UTC) + timedelta(days)).replace(microsecond=0)


def _iso(moment: datetime) -> str:
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")


def _retention(mode: str, until: datetime) -> bytes:
    fields = f"<Mode>{mode}</Mode><RetainUntilDate>{_iso(until)}</RetainUntilDate>"
    return f"<Retention>{fields}</Retention>".encode()


def _lock(mode: str, until: datetime, days: int) -> dict[str, str | Is]:
    date = Is("DateEquals", _iso(until), _iso(until + timedelta(seconds=1)))
    return {MODE: mode, UNTIL: date, DAYS: Is("NumericEquals", days, days + 1)}


def _tags(kind: str, key: str, value: str) -> dict[str, str | Is]:
    keys = {"RequestObjectTagKeys": key} if kind == "Request" else {}
    return {f"{kind}ObjectTag/{key}": value, **keys}


def _versions(plain: Request) -> Iterator[Request]:
    """Yield the request for VERSION, in each spelling that finds it."""
    spellings = (VERSION, VERSION.upper(), uuid.UUID(VERSION).hex, f"{VERSION} ")
    for number, spelled in enumerate(spellings):
        name = f"version {spelled!r}" if number else ""
        yield plain.but(name, {"versionid": VERSION}, {"versionId": spelled})


def _admin() -> Cases:
    for action, method, path, *query in _rows(_ADMIN):
        root = "/minio/kms/v1" if action.startswith("kms:") else "/minio/admin/v3"
        yield action, Request(method, f"{root}/{path}", dict(pair.split("=") for pair in query))


def _buckets(bucket: str) -> Cases:
    for action, method, *what in _rows(_ON_BUCKET):
        body = b"<" if method == "PUT" else b""
        yield action, Request(method, bucket, dict.fromkeys(what, ""), body=body)
    force = {"x-minio-force-delete": "true"}  # Object lock forbids it.
    needs = ("DeleteBucket", "DeleteObject", "DeleteObjectVersion")
    yield "ForceDeleteBucket", Request("DELETE", bucket, {}, force, needs=needs)
    place = b"<CreateBucketConfiguration><LocationConstraint>north</LocationConstraint></CreateBucketConfiguration>"
    yield "CreateBucket", Request("PUT", bucket, body=place, sees={"LocationConstraint": "north"})
    tagging = Request("PUT", bucket, {"tagging": ""}, body=TAGS % b"new")
    yield "PutBucketTagging", tagging.but("", _tags("Request", "tag", "new"))
    yield "ListAllMyBuckets", Request("GET", "/")

    filters = {"prefix": "a/", "delimiter": "/"}
    uploads = Request("GET", bucket, {"uploads": ""} | filters, sees=filters)
    yield "ListBucketMultipartUploads", uploads
    for action, path in (("ListenNotification", "/"), ("ListenBucketNotification", bucket)):
        yield action, Request("GET", path, {"events": "none"} | filters, sees=filters)
    for action, query in (
        ("ListBucket", {"list-type": "2"}),
        ("ListBucket", {}),
        ("ListBucketVersions", {"versions": ""}),
    ):
        defaults = {"prefix": "", "delimiter": "", "max-keys": Is("NumericGreaterThan", 999, 1000)}
        bare = Request("GET", bucket, query, sees=defaults)
        yield action, bare.but("", filters | {"max-keys": "7"}, filters | {"max-keys": "7"})
        yield action, bare.but("no parameters")
        yield action, bare.but("padded number", {"max-keys": "7"}, {"max-keys": "+07"})
        yield action, bare.but("empty number", (), {"max-keys": ""})


def _uploads(bucket: str, source: str) -> Cases:
    until = _in_days(10.5)
    lock = {f"x-amz-{MODE}": "GOVERNANCE", f"x-amz-{UNTIL}": _iso(until)}
    locked = _lock("GOVERNANCE", until, 11)
    east = until.astimezone(datetime.fromisoformat("2000-01-01T00:00+02:00").tzinfo).isoformat()
    kms, key_id = {SSE: "aws:kms"}, f"{SSE}-aws-kms-key-id"
    reduced = {"x-amz-storage-class": "REDUCED_REDUNDANCY"}
    secret = bytes(32)
    customer = {
        f"{SSE}-customer-algorithm": "AES256",
        f"{SSE}-customer-key": base64.b64encode(secret).decode(),
        f"{SSE}-customer-key-md5": base64.b64encode(hashlib.md5(secret).digest()).decode(),
    }
    by_customer = {f"{SSE}-customer-algorithm": Is("StringLike", "AES256", "other")}
    standard = {"x-amz-storage-class": "STANDARD"}
    needs = ("PutObjectRetention", "PutObjectLegalHold", "PutObjectTagging", "GetObject")
    put = Request("PUT", f"{bucket}/new", body=b"x", sees=standard, needs=needs)
    tagged = _tags("Request", "a", "b")
    for plain in (put, replace(put, method="POST", query={"uploads": ""}, body=b"")):
        for request in (
            plain,
            plain.but("lock", locked | {HOLD: "ON"}, (), lock | {f"x-amz-{HOLD}": "ON"}),
            plain.but("lower-case mode", locked, (), lock | {f"x-amz-{MODE}": "governance"}),
            plain.but("lower-case hold", {HOLD: "ON"}, (), {f"x-amz-{HOLD}": "on"}),
            plain.but("date with zone", locked, (), lock | {f"x-amz-{UNTIL}": east}),
            plain.but("lower-case SSE", {SSE: "AES256"}, (), {SSE: "aes256"}),
            plain.but("default key", kms | {key_id: KMS_KEY}, (), kms),
            plain.but("ARN", kms | {key_id: KMS_KEY}, (), kms | {key_id: f"arn:aws:kms:{KMS_KEY}"}),
            plain.but(
                "name", kms | {key_id: f"arn:aws:kms:{KMS_KEY}"}, (), kms | {key_id: KMS_KEY}
            ),
            plain.but("customer's key", by_customer, (), customer),
            plain.but("class in query", reduced, reduced),
            plain.but("class in both", standard, reduced, standard),
            plain.but("tags", tagged, (), {"x-amz-tagging": "a=b"}),
            plain.but("tags in query", tagged, {"x-amz-tagging": "a=b"}),
            plain.but("tags in both", tagged, {"x-amz-tagging": "a=c"}, {"x-amz-tagging": "a=b"}),
        ):
            yield "PutObject", request
    for key in ("../username", "../SourceIp", "../SecureTransport", "a//b", "a/"):
        header = {"x-amz-tagging": f"{key}=true"}
        yield "PutObject", put.but(f"tag {key}", _tags("Request", key, "true"), (), header)
    yield "PutObject", put.but("presigned", presigned=True)
    named = put.but("version", {"versionid": VERSION}, {"versionId": VERSION})
    yield "PutObject", replace(named, needs=("ReplicateObject",))

    copy = Request("PUT", put.path, {}, standard, sees=standard, needs=("GetObject",))
    seen = {"x-amz-copy-source": source[1:], "x-amz-metadata-directive": "COPY"}
    for spelled in (source, source[1:], source.replace("/plain", "/%70lain"), f"{source}?a=b"):
        yield "PutObject", copy.but(f"copy of {spelled}", seen, (), {"x-amz-copy-source": spelled})
    header = {"x-amz-copy-source": source[1:], "x-amz-metadata-directive": "REPLACE"}
    yield (
        "PutObject",
        copy.but("replacing copy", header | {"x-amz-copy-source": source}, (), header),
    )

    writes = replace(put, needs=("PutObject", "PutObjectTagging"))
    yield "PutObjectRetention", writes.but("upload", locked, (), lock)
    yield "PutObjectLegalHold", writes.but("upload", {HOLD: "ON"}, (), {f"x-amz-{HOLD}": "On"})
    sees = tagged | _tags("Existing", "a", "b")
    yield "ReplicateObject", writes.but("", sees, (), REPLICA | {"x-amz-tagging": "a=b"})


def _objects(nodes: Nodes, bucket: str) -> Cases:
    key, gone = f"{bucket}/tagged", f"{bucket}/gone"
    must(nodes.request(1, "PUT", key, {"versionId": VERSION}, {"x-amz-tagging": "tag=old"}, b"x"))

    def retag() -> None:
        must(nodes.set(1, key, "tagging", TAGS % b"old"))

    existing = _tags("Existing", "tag", "old")
    read = Request("GET", key, sees=existing | _tags("Request", "tag", "old"), before=retag)
    tagging = read.but("", query={"tagging": ""})
    attributes = read.but("", (), {"attributes": ""}, {"x-amz-object-attributes": "ETag"})
    change = tagging.but("", _tags("Request", "tag", "new"), method="PUT", body=TAGS % b"new")
    for action, on_version, plain in (
        ("GetObject", "GetObjectVersion", read),
        ("GetObjectTagging", "GetObjectVersionTagging", tagging),
        ("PutObjectTagging", "PutObjectVersionTagging", change),
        ("DeleteObjectTagging", "DeleteObjectVersionTagging", replace(tagging, method="DELETE")),
    ):
        yield action, plain
        for request in _versions(plain):
            yield action, request
            yield on_version, replace(request, needs=(action,))
    yield "GetObject", read.but("HEAD", method="HEAD")
    yield "GetObject", read.but("presigned", presigned=True)
    yield "GetObjectAttributes", replace(attributes, needs=("GetObject",))
    for request in _versions(replace(attributes, needs=("GetObjectVersion",))):
        yield "GetObjectVersionAttributes", request

    delete = Request("DELETE", gone)
    yield "DeleteObject", delete
    needs = ("DeleteObject", "ReplicateObject")
    yield "ReplicateDelete", delete.but("", headers=REPLICA, needs=needs)
    for request in _versions(delete):
        yield "DeleteObject", replace(request, needs=("DeleteObjectVersion",))
        yield "DeleteObjectVersion", replace(request, needs=("DeleteObject",))
    zero = delete.but("zero UUID", {"versionid": "null"}, {"versionId": str(uuid.UUID(int=0))})
    yield "DeleteObjectVersion", replace(zero, needs=("DeleteObject",))
    yield "AbortMultipartUpload", Request("DELETE", gone, {"uploadId": "none"})
    yield "ListMultipartUploadParts", Request("GET", gone, {"uploadId": "none"})
    yield "RestoreObject", Request("POST", gone, {"restore": ""}, body=b"<")


def _locks(nodes: Nodes, bucket: str) -> Cases:
    key, named = f"{bucket}/locked", {"versionId": VERSION}
    sooner, until = _in_days(4.5), _in_days(10.5)
    lock = {f"x-amz-{MODE}": "GOVERNANCE", f"x-amz-{UNTIL}": _iso(until)}

    def relock() -> None:
        body = _retention("GOVERNANCE", until)
        if nodes.request(1, "PUT", key, {"retention": ""} | named, BYPASS, body).status != 200:
            must(nodes.request(1, "PUT", key, named, lock, b"x"))

    relock()
    extend = Request("PUT", key, {"retention": ""}, body=_retention("GOVERNANCE", until))
    extend = extend.but("", _lock("GOVERNANCE", until, 11), before=relock)
    for request in (extend, *_versions(extend)):
        yield "PutObjectRetention", request
    none = {MODE: ABSENT, UNTIL: Is("DateLessThan", _iso(sooner), "0001-01-01T00:00:00Z")}
    removal = extend.but("removal", none | {DAYS: Is("NumericLessThan", 1, 0)}, (), BYPASS)
    needs = ("BypassGovernanceRetention",)
    yield "PutObjectRetention", replace(removal, body=b"<Retention></Retention>", needs=needs)
    shorten = extend.but("shortening", _lock("GOVERNANCE", sooner, 5), (), BYPASS, refused=400)
    body = _retention("GOVERNANCE", sooner)
    yield "BypassGovernanceRetention", replace(shorten, body=body, needs=("PutObjectRetention",))
    needs = ("DeleteObject", "DeleteObjectVersion")
    for request in _versions(Request("DELETE", key, {}, BYPASS, needs=needs, before=relock)):
        yield "BypassGovernanceRetention", request

    release = b"<LegalHold><Status>OFF</Status></LegalHold>"
    hold = Request("PUT", key, {"legal-hold": ""}, body=release, sees={HOLD: "OFF"})
    for action, plain in (
        ("PutObjectLegalHold", hold),
        ("GetObjectLegalHold", Request("GET", key, {"legal-hold": ""})),
        ("GetObjectRetention", Request("GET", key, {"retention": ""})),
    ):
        for request in (plain, *_versions(plain)):
            yield action, request


def cases(nodes: Nodes, bucket: str) -> list[tuple[str, Request]]:
    """Fill a bucket with object lock, and return pairs of action and request."""
    source = f"{bucket}/plain"
    must(nodes.put(1, source, b"x"))
    found = [*_buckets(bucket), *_uploads(bucket, source)]
    found += [*_objects(nodes, bucket), *_locks(nodes, bucket)]
    return [(f"s3:{action}", request) for action, request in found] + list(_admin())


def with_decoys(request: Request) -> Request:
    """Add the parameters and headers of other operations, which this one ignores."""
    on_object = request.path.count("/") > 1
    query = {"prefix": "decoy", "delimiter": "decoy", "max-keys": "3"}
    query = {name: value for name, value in query.items() if name not in request.sees}
    headers: dict[str, str] = {}
    if not on_object:
        query |= {"versionId": VERSION}
        headers |= {SSE: "AES256"}
    if request.method != "PUT" and "x-amz-storage-class" not in request.sees:
        headers |= {"x-amz-copy-source": f"decoy/key?versionId={VERSION}"}
    if "x-amz-storage-class" not in request.sees:
        headers |= {"x-amz-storage-class": "STANDARD", "x-amz-metadata-directive": "REPLACE"}
        headers |= {f"x-amz-{MODE}": "COMPLIANCE", f"x-amz-{UNTIL}": _iso(_in_days(99))}
        headers |= {f"x-amz-{HOLD}": "ON"}
        if request.method in ("PUT", "POST"):
            headers |= {"x-amz-tagging": "tag=decoy"}
    return request.but("decoys", (), query, headers)
