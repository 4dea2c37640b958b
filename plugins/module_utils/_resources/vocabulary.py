# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The actions, condition keys and operators that MinIO knows in a policy.

AWS has more. The server names only one at a time, and only in the response to a write.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from difflib import get_close_matches
from fnmatch import fnmatchcase
from typing import Any

from .._api.errors import NotPossible, Rejected
from .._engine.model import Wanted
from .._engine.source import Source
from .._engine.validation import MAX_NAME

# Only these can be matched by a wildcard.
S3_ACTIONS = frozenset(
    """
    s3:* s3:AbortMultipartUpload s3:BypassGovernanceRetention s3:CreateBucket s3:DeleteBucket
    s3:DeleteBucketCors s3:DeleteBucketPolicy s3:DeleteObject s3:DeleteObjectTagging
    s3:DeleteObjectVersion s3:DeleteObjectVersionTagging s3:ForceDeleteBucket s3:GetBucketCors
    s3:GetBucketLocation s3:GetBucketNotification s3:GetBucketObjectLockConfiguration
    s3:GetBucketPolicy s3:GetBucketPolicyStatus s3:GetBucketTagging s3:GetBucketVersioning
    s3:GetEncryptionConfiguration s3:GetLifecycleConfiguration s3:GetObject
    s3:GetObjectAttributes s3:GetObjectLegalHold s3:GetObjectRetention s3:GetObjectTagging
    s3:GetObjectVersion s3:GetObjectVersionAttributes s3:GetObjectVersionForReplication
    s3:GetObjectVersionTagging s3:GetReplicationConfiguration s3:HeadBucket s3:ListAllMyBuckets
    s3:ListBucket s3:ListBucketMultipartUploads s3:ListBucketVersions
    s3:ListMultipartUploadParts s3:ListenBucketNotification s3:ListenNotification
    s3:PutBucketCors s3:PutBucketNotification s3:PutBucketObjectLockConfiguration
    s3:PutBucketPolicy s3:PutBucketTagging s3:PutBucketVersioning s3:PutEncryptionConfiguration
    s3:PutLifecycleConfiguration s3:PutObject s3:PutObjectFanOut s3:PutObjectLegalHold
    s3:PutObjectRetention s3:PutObjectTagging s3:PutObjectVersionTagging
    s3:PutReplicationConfiguration s3:ReplicateDelete s3:ReplicateObject s3:ReplicateTags
    s3:ResetBucketReplicationState s3:RestoreObject
    """.split()
)
OTHER_ACTIONS = frozenset(
    """
    admin:* admin:AddUserToGroup admin:AttachUserOrGroupPolicy admin:BandwidthMonitor
    admin:CancelBatchJob admin:ConfigUpdate admin:ConsoleLog admin:CreatePolicy
    admin:CreateServiceAccount admin:CreateUser admin:DataUsageInfo admin:Decommission
    admin:DeletePolicy admin:DeleteUser admin:DescribeBatchJob admin:DisableGroup
    admin:DisableUser admin:EnableGroup admin:EnableUser admin:ExportBucketMetadata
    admin:ExportIAM admin:GetBucketQuota admin:GetBucketTarget admin:GetGroup admin:GetPolicy
    admin:GetUser admin:Heal admin:ImportBucketMetadata admin:ImportIAM admin:KMSCreateKey
    admin:KMSKeyStatus admin:ListBatchJobs admin:ListGroups admin:ListServiceAccounts
    admin:ListTemporaryAccounts admin:ListTier admin:ListUserPolicies admin:ListUsers
    admin:OBDInfo admin:Profiling admin:Prometheus admin:Rebalance admin:RemoveServiceAccount
    admin:RemoveUserFromGroup admin:ReplicationDiff admin:ServerInfo admin:ServerTrace
    admin:ServerUpdate admin:ServiceFreeze admin:ServiceRestart admin:ServiceStop
    admin:SetBucketQuota admin:SetBucketTarget admin:SetTier admin:SiteReplicationAdd
    admin:SiteReplicationDisable admin:SiteReplicationInfo admin:SiteReplicationOperation
    admin:SiteReplicationRemove admin:SiteReplicationResync admin:StartBatchJob
    admin:StorageInfo admin:TopLocksInfo admin:UpdatePolicyAssociation
    admin:UpdateServiceAccount kms:* kms:API kms:AssignPolicy kms:AuditLog kms:CreateKey
    kms:DeleteIdentity kms:DeleteKey kms:DeletePolicy kms:DescribeIdentity kms:DescribePolicy
    kms:DescribeSelfIdentity kms:ErrorLog kms:GetPolicy kms:ImportKey kms:KeyStatus
    kms:ListIdentities kms:ListKeys kms:ListPolicies kms:Metrics kms:SetPolicy kms:Status
    kms:Version * sts:AssumeRoleWithWebIdentity
    """.split()
)
KEYS = frozenset(
    """
    aws:CurrentTime aws:EpochTime aws:Referer aws:SecureTransport aws:SourceIp aws:UserAgent
    aws:groups aws:principaltype aws:userid aws:username jwt:address jwt:aud jwt:birthdate
    jwt:client_id jwt:email jwt:family_name jwt:gender jwt:given_name jwt:groups jwt:iss jwt:jti
    jwt:middle_name jwt:name jwt:nickname jwt:phone_number jwt:picture jwt:preferred_username
    jwt:profile jwt:scope jwt:sub jwt:upn jwt:website ldap:groups ldap:user ldap:username
    s3:ExistingObjectTag s3:LocationConstraint s3:RequestObjectTag s3:RequestObjectTagKeys
    s3:authType s3:delimiter s3:max-keys s3:object-lock-legal-hold s3:object-lock-mode
    s3:object-lock-remaining-retention-days s3:object-lock-retain-until-date s3:prefix
    s3:signatureAge s3:signatureversion s3:versionid s3:x-amz-content-sha256
    s3:x-amz-copy-source s3:x-amz-metadata-directive s3:x-amz-server-side-encryption
    s3:x-amz-server-side-encryption-aws-kms-key-id
    s3:x-amz-server-side-encryption-customer-algorithm s3:x-amz-storage-class
    sts:DurationSeconds svc:DurationSeconds
    """.split()
)
OPERATORS = frozenset(
    """
    BinaryEquals Bool DateEquals DateGreaterThan DateGreaterThanEquals DateLessThan
    DateLessThanEquals DateNotEquals IpAddress NotIpAddress Null NumericEquals
    NumericGreaterThan NumericGreaterThanEquals NumericGreaterThanIfExists NumericLessThan
    NumericLessThanEquals NumericNotEquals StringEquals StringEqualsIgnoreCase StringLike
    StringNotEquals StringNotEqualsIgnoreCase StringNotLike
    """.split()
)
_QUALIFIERS = ("", "ForAllValues", "ForAnyValue")
# The date of MinIO's last release. Later servers are forks, which know more.
_LAST = "2026-02-12"
_MOST = 20


def check(source: Source, wanted: Wanted) -> None:
    """Raise NotPossible if the server would reject a name in the desired `policy`."""
    if (found := problem(wanted)) and _is_minio(source):
        raise NotPossible(found)


def problem(wanted: Wanted) -> str:
    """Describe the names in the desired `policy` that MinIO does not know, if there are any."""
    document = wanted.values.get("policy") if wanted.present else None
    found = sorted(set(_unknown(document or {})))
    if not found:
        return ""
    more = f" and {len(found) - _MOST} more" * (len(found) > _MOST)
    named = ", ".join(_described(*one) for one in found[:_MOST])
    return (
        f"MinIO does not know {named}{more}, and would reject the whole policy: correct or "
        "remove each (docs/reference/s3_responses.md)"
    )


def holds_for(version: str) -> bool:
    """Whether the tables describe the server whose version begins with this date."""
    return version[: len(_LAST)] <= _LAST


def _unknown(document: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for statement in document.get("Statement", ()):
        for action in statement.get("Action", ()):
            is_listed = action in S3_ACTIONS or action in OTHER_ACTIONS
            if not is_listed and not any(fnmatchcase(known, action) for known in S3_ACTIONS):
                yield "action", action
        for operator, keys in statement.get("Condition", {}).items():
            qualifier, _colon, plain = operator.rpartition(":")
            if qualifier not in _QUALIFIERS or plain not in OPERATORS:
                yield "operator", operator
            yield from (("condition key", key) for key in keys if key.partition("/")[0] not in KEYS)


def _described(kind: str, name: str) -> str:
    known = {"action": S3_ACTIONS | OTHER_ACTIONS, "operator": OPERATORS}.get(kind, KEYS)
    nearest = get_close_matches(name[:MAX_NAME], known, n=1, cutoff=0.93)
    return f"the {kind} {name[:MAX_NAME]!r}" + "".join(f" (did you mean {one}?)" for one in nearest)


def _is_minio(source: Source) -> bool:
    try:
        servers = source.admin("GET", "info", attempt="identify the server").json()["servers"]
    except Rejected:
        return False
    return all(holds_for(server.get("version", "")) for server in servers)
