# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the same Deny on both sites, all that a client may do reaches the replica, and no more.

tests/modules/test_deny_recovery.py adds TLS, a restore and a failover.
"""

from __future__ import annotations

import shutil
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone

import pytest

from tests.server.regression.test_batch_jobs import start, status
from tests.server.regression.test_deny import denial
from tests.server.regression.test_policies import document
from tests.server.regression.test_replication import arn_of, start_resync
from tests.server.regression.test_write_policies import HOLD, MODE, account, described, statement
from tests.server.regression.test_write_rules import KMS
from tests.server.regression.ways import CLASS, ENCRYPTION, REPLICA, TAGGING, copy_by_job
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import FEATURES, other_site, version_ids
from tests.support.s3 import TAGS, VERSIONING, Texts, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "drives": 2, "environment": KMS, "fails_on": "2.0.0"}
PUT, RETAIN = "s3:PutObject", "s3:PutObjectRetention"
SSE, KEY = f"s3:{ENCRYPTION}", f"{ENCRYPTION}-aws-kms-key-id"
DATE, DAYS = "x-amz-object-lock-retain-until-date", "s3:object-lock-remaining-retention-days"
AES, RRS = {ENCRYPTION: "AES256"}, "REDUCED_REDUNDANCY"
MARKER = {**REPLICA, "x-minio-source-deletemarker": "true"}
STAMPS = ("tagging", "retention", "legalhold")
EVERYTHING = statement("Allow", "s3:*", "/*")
NEW_ID = "7d1f0a52-3c4e-4b6a-9e21-5f8c0d9b7a13"
DEFAULT_RETENTION = {
    "object-lock": "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>"
    "<DefaultRetention><Mode>GOVERNANCE</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>"
}
DEFAULT_ENCRYPTION = {
    "encryption": "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
    "<SSEAlgorithm>aws:kms</SSEAlgorithm><KMSMasterKeyID>key</KMSMasterKeyID>"
    "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"
}
EXPIRY = (
    b"<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter><Prefix>expired</Prefix></Filter>"
    b"<Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration></Rule></LifecycleConfiguration>"
)


def in_days(days: float) -> str:
    return f"{datetime.now(timezone.utc) + timedelta(days):%Y-%m-%dT%H:%M:%S}.000Z"


@dataclass(frozen=True)
class Rule:
    """A Deny, the headers of an upload that obeys it, the bucket's settings, and the steps of `change` that it refuses."""

    action: str
    condition: dict = field(default_factory=dict)
    asks: Texts = field(default_factory=dict)
    settings: Texts = field(default_factory=dict)
    refuses: str = ""

    def impose(self, nodes: Nodes, bucket: str) -> None:
        must(nodes.put(1, bucket, b"", x_amz_bucket_object_lock_enabled="true"))
        for name, text in self.settings.items():
            must(nodes.set(1, bucket, name, text.encode()))
        policy = document(denial(bucket, self.action, "/*", **self.condition))
        must(nodes.set(1, bucket, "policy", policy))


RULES = {
    "encrypted": Rule(PUT, {"Null": {SSE: "true"}}, AES),
    "aes": Rule(PUT, {"StringNotEquals": {SSE: "AES256"}}, AES),
    "named-key": Rule(
        PUT, {"StringNotEquals": {f"s3:{KEY}": "key"}}, {ENCRYPTION: "aws:kms", KEY: "key"}
    ),
    "default-encryption": Rule(PUT, {"Null": {SSE: "false"}}, {}, DEFAULT_ENCRYPTION),
    "keep-versions": Rule("s3:DeleteObjectVersion", refuses="purge"),
    "no-deletes": Rule("s3:DeleteObject", refuses="delete folder purge"),
    "standard": Rule(PUT, {"StringNotEquals": {f"s3:{CLASS}": "STANDARD"}}),
    "reduced": Rule(PUT, {"StringNotEquals": {f"s3:{CLASS}": RRS}}, {CLASS: RRS}),
    "no-class": Rule(PUT, {"Null": {f"s3:{CLASS}": "false"}}),
    "tagged": Rule(PUT, {"Null": {"s3:RequestObjectTag/team": "true"}}, {TAGGING: "team=a"}),
    "no-tags": Rule("s3:PutObjectTagging", refuses="tag"),
    "most-days": Rule(RETAIN, {"NumericGreaterThan": {DAYS: "40"}}),
    "below-default": Rule(
        RETAIN, {"NumericGreaterThan": {DAYS: "10"}}, {}, DEFAULT_RETENTION, "retain"
    ),
    "no-retention": Rule(RETAIN, {}, {}, DEFAULT_RETENTION, "retain"),
    "no-bypass": Rule("s3:BypassGovernanceRetention", {}, {}, DEFAULT_RETENTION, "purge"),
}


def in_parts(nodes, path, asks, part=None, keys=None, upload=""):
    """Return the statuses of a part and of the completion. With `part`, it is copied."""
    more = {"keys": keys} if keys else {}
    upload = upload or must(nodes.request(1, "POST", path, {"uploads": ""}, asks, **more)).one(
        "UploadId"
    )
    query = {"uploadId": upload, "partNumber": "1"}
    sent = nodes.request(1, "PUT", path, query, part, b"" if part else b"part", **more)
    etag = must(nodes.get(1, path, uploadId=upload)).one("ETag")
    text = f"<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part></CompleteMultipartUpload>"
    done = nodes.request(1, "POST", path, {"uploadId": upload}, None, text.encode(), **more)
    return sent.status, done.status


def state(nodes, bucket):
    s3, found = nodes.s3(), {}
    listed = s3.list_object_versions(Bucket=bucket[1:])
    for item in listed.get("DeleteMarkers", []):
        found[item["Key"], item["VersionId"]] = "marker"
    for item in listed.get("Versions", []):
        path, version = f"{bucket}/{item['Key']}", item["VersionId"]
        got = nodes.get(1, path, versionId=version)
        found[item["Key"], version] = (
            got.body,
            nodes.get(1, path, versionId=version, tagging="").all("Value"),
            *(got.headers.get(name, "")[:19] for name in (MODE, DATE, HOLD, ENCRYPTION, CLASS)),
        )
    return found


def differences(nodes, site, bucket):
    ours, theirs = state(nodes, bucket), state(site, bucket)
    return sorted({key for key, _ in ours.keys() ^ theirs.keys()}) + sorted(
        where[0] for where in ours.keys() & theirs.keys() if ours[where] != theirs[where]
    )


def upload(nodes, bucket, asks):
    """Return the steps that were refused."""
    source = {"x-amz-copy-source": f"{bucket}/tag"}
    own = {name: value for name, value in asks.items() if name != TAGGING}
    keys = ("tag", "untag", "hold", "retain", "delete", "purge", "folder/", "self", "expired")
    statuses = {
        f"put {key}": nodes.request(
            1, "PUT", f"{bucket}/{key}", None, asks, b"x" * (key[-1] != "/")
        ).status
        for key in keys
    }
    older = f"{bucket}/self?versionId={nodes.get(1, f'{bucket}/self').version}"
    statuses |= {
        "parts": max(in_parts(nodes, f"{bucket}/parts", asks)),
        "copied-parts": max(in_parts(nodes, f"{bucket}/copied-parts", asks, source)),
        "copy": nodes.request(1, "PUT", f"{bucket}/copy", None, source | own).status,
        "self": nodes.request(
            1, "PUT", f"{bucket}/self", None, {"x-amz-copy-source": older} | own
        ).status,
    }
    return {step for step, code in statuses.items() if code != 200}


def change(nodes, bucket):
    """Return the steps that were refused."""
    hold = b"<LegalHold><Status>ON</Status></LegalHold>"
    retention = f"<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>{in_days(35)}</RetainUntilDate></Retention>"
    purged = {"versionId": nodes.get(1, f"{bucket}/purge").version}
    bypass = {"x-amz-bypass-governance-retention": "true"}
    answers = [
        ("tag", nodes.set(1, f"{bucket}/tag", "tagging", TAGS % b"new")),
        ("tag", nodes.set(1, f"{bucket}/parts", "tagging", TAGS % b"new")),
        ("untag", nodes.delete(1, f"{bucket}/untag", tagging="")),
        ("hold", nodes.set(1, f"{bucket}/hold", "legal-hold", hold)),
        ("retain", nodes.set(1, f"{bucket}/retain", "retention", retention.encode())),
        ("delete", nodes.delete(1, f"{bucket}/delete")),
        ("purge", nodes.request(1, "DELETE", f"{bucket}/purge", purged, bypass)),
    ]
    if MODE not in nodes.get(1, f"{bucket}/folder/").headers:
        answers.append(("folder", nodes.delete(1, f"{bucket}/folder/")))
    return {step for step, answer in answers if answer.status > 204}


def link(nodes, site, bucket, priority):
    target = site.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + bucket
    rule = (f"--remote-bucket={target}", f"--replicate={','.join(FEATURES)}", "--disable-proxy")
    nodes.mc(1, "replicate", "add", f"s3{bucket}", *rule, f"--priority={priority}")


@fixed_by("one-check-for-every-way", **ONE)
def test_all_that_the_source_allows_arrives_and_is_healed_and_expired(nodes: Nodes) -> None:
    wrong, buckets = [], {f"/rule-{name}": rule for name, rule in RULES.items()}

    def compare(site: Nodes, when: str) -> None:
        eventually(lambda: not any(differences(nodes, site, bucket) for bucket in buckets), 30)
        for bucket in buckets:
            if keys := differences(nodes, site, bucket):
                wrong.append(f"{bucket}, {when}: {keys} differ")

    with other_site(nodes) as site:
        for bucket, rule in buckets.items():
            rule.impose(nodes, bucket)
            rule.impose(site, bucket)
            link(nodes, site, bucket, 1)
            if refused := upload(nodes, bucket, rule.asks):
                wrong.append(f"{bucket} refuses {sorted(refused)}")
        compare(site, "after the uploads")
        for bucket, rule in buckets.items():
            if (refused := change(nodes, bucket)) != set(rule.refuses.split()):
                wrong.append(f"{bucket} refuses {sorted(refused)}")
        compare(site, "after the changes")
        assert not wrong, "\n".join(wrong)

        with other_site(nodes) as late:
            for bucket, rule in buckets.items():
                rule.impose(late, bucket)
                link(nodes, late, bucket, 2)
                start_resync(nodes, bucket, arn_of(nodes, bucket, late))
            compare(late, "after a resync")
        assert not wrong, "\n".join(wrong)

        for bucket in buckets:
            shutil.rmtree(site.file(1, f"{bucket}/copy"))
            site.heal(bucket)
            assert site.file(1, f"{bucket}/copy/xl.meta").exists()
            must(site.set(1, bucket, "lifecycle", EXPIRY))

        def expired() -> bool:
            listed = [site.list(1, bucket).all("Key") for bucket in buckets]
            return not any("expired" in keys for keys in listed)

        assert eventually(expired, 60)


@fixed_by("one-check-for-every-way", **ONE)
def test_replica_passes_a_minimum_of_days_as_its_upload_did_and_can_be_validated(
    nodes: Nodes,
) -> None:
    bucket = "/least-days"
    Rule(RETAIN, {"NumericLessThan": {DAYS: "30"}}).impose(nodes, bucket)

    def send(age: int, left: int) -> int:
        headers = REPLICA | {
            "x-minio-source-mtime": in_days(-age),
            MODE: "GOVERNANCE",
            DATE: in_days(left),
        }
        return nodes.request(
            1, "PUT", f"{bucket}/{age}", {"versionId": NEW_ID}, headers, b"x"
        ).status

    assert (send(25, 10), send(5, 10), send(-25, 10)) == (200, 403, 403)

    RULES["encrypted"].impose(nodes, bucket := "/validated")
    with other_site(nodes) as site:
        RULES["encrypted"].impose(site, bucket)
        link(nodes, site, bucket, 1)
        assert nodes.get(1, bucket, **{"replication-check": ""}).status == 200
        assert not version_ids(site, bucket)


def update(nodes, path, version, headers, body=b"", keys=ROOT_USER):
    """Send the request with which a source changes tags and locks."""
    copy = {
        "x-amz-copy-source": f"{path}?versionId={version}",
        "x-amz-tagging-directive": "REPLACE",
    }
    stamps = {f"x-minio-source-replication-{name}-timestamp": in_days(0) for name in STAMPS}
    return nodes.request(
        1, "PUT", path, {"versionId": version}, REPLICA | copy | stamps | headers, body, keys=keys
    ).status


@fixed_by("replica-keeps-metadata", **ONE)
def test_update_of_a_replica_needs_what_it_changes_and_brings_no_data(nodes: Nodes) -> None:
    RULES["encrypted"].impose(nodes, bucket := "/updates")
    path, other = f"{bucket}/key", f"{bucket}/other"
    kept = {TAGGING: "team=a", HOLD: "ON", MODE: "GOVERNANCE", DATE: in_days(5)}
    version = must(nodes.request(1, "PUT", path, None, AES | kept, b"old")).version
    must(nodes.request(1, "PUT", other, {"versionId": version}, AES, b"new"))
    assert update(nodes, path, version, kept, b"new") == 200
    for disguise in (
        {"x-amz-copy-source": f"{other}?versionId={version}"},
        {"x-amz-metadata-directive": "REPLACE"},
    ):
        assert update(nodes, path, version, kept | disguise) == 403
    got = nodes.get(1, path)
    assert (got.body, got.headers[ENCRYPTION], got.version) == (b"old", "AES256", version)

    changes = {
        "s3:PutObjectTagging": {TAGGING: "team=b"},
        "s3:PutObjectLegalHold": {HOLD: "OFF"},
        RETAIN: {DATE: in_days(9)},
    }
    for action, forbidden in changes.items():
        for place in ("user", "bucket"):
            bucket = nodes.bucket(locked=True)
            path, deny = f"{bucket}/key", [statement("Deny", action, f"{bucket}/*")]
            version = must(nodes.request(1, "PUT", path, None, kept, b"old")).version
            keys = account(
                nodes, bucket, [EVERYTHING, *deny * (place == "user")], deny * (place == "bucket")
            )
            later = {f"x-minio-source-replication-{name}-timestamp": in_days(1) for name in STAMPS}
            others = {
                name: value
                for one in changes.values()
                if one != forbidden
                for name, value in one.items()
            }
            assert update(nodes, path, version, kept | later | forbidden, keys=keys) == 403, action
            assert update(nodes, path, version, kept | later | others, keys=keys) == 200, action
            assert described(nodes, path).items() >= (kept | others).items(), action


@fixed_by("replica-keeps-metadata", **ONE)
def test_access_key_that_may_only_replicate_updates_tags(nodes: Nodes) -> None:
    RULES["encrypted"].impose(nodes, bucket := "/limited")
    path, keys = f"{bucket}/key", ("LIMITEDKEY", "a-long-secret")
    version = must(nodes.request(1, "PUT", path, None, AES, b"x")).version
    allowed = statement("Allow", [PUT, "s3:GetObject", "s3:ReplicateObject"], f"{bucket}/*")
    (policy := nodes.directory / "limited.json").write_bytes(document(allowed))
    login = (f"--access-key={keys[0]}", f"--secret-key={keys[1]}", f"--policy={policy}")
    nodes.mc(1, "admin", "accesskey", "create", "s3", *login)
    later = {"x-minio-source-replication-tagging-timestamp": in_days(1)}
    assert update(nodes, path, version, {TAGGING: "team=b", **later}, keys=keys) == 200
    assert described(nodes, path)[TAGGING] == "team=b"


@fixed_by("one-check-for-every-way", **ONE)
def test_replica_gets_only_what_an_upload_or_a_permitted_change_would(nodes: Nodes) -> None:
    def send(bucket: str, headers: Texts, key: str = "key") -> int:
        return nodes.request(
            1, "PUT", f"{bucket}/{key}", {"versionId": NEW_ID}, REPLICA | headers, b"x"
        ).status

    RULES["no-retention"].impose(nodes, bucket := "/retained")
    for mode, days in (("GOVERNANCE", 31), ("COMPLIANCE", 30)):
        assert send(bucket, {MODE: mode, DATE: in_days(days)}) == 403
    assert send(bucket, {MODE: "GOVERNANCE", DATE: in_days(20)}) == 200
    assert send(bucket, {MODE: "GOVERNANCE", DATE: in_days(30)}) == 403  # It would extend it.

    RULES["default-encryption"].impose(nodes, bucket := "/by-default")
    assert (send(bucket, AES), send(bucket, {ENCRYPTION: "aws:kms"})) == (403, 200)

    retagged = {"x-minio-source-retagged": "true"}
    RULES["tagged"].impose(nodes, bucket := "/retagged")
    assert (send(bucket, {}), send(bucket, retagged)) == (403, 200)
    frozen = denial(bucket, ["s3:PutObjectTagging", "s3:DeleteObjectTagging"], "/*")
    demand = denial(bucket, PUT, "/*", **RULES["tagged"].condition)
    must(nodes.set(1, bucket, "policy", document(demand, frozen)))
    assert send(bucket, retagged, "other") == 403


@fixed_by("keep-versions", **ONE)
def test_replicated_marker_removes_no_version(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, path := f"{bucket}/key", b"null"))
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    version = must(nodes.put(1, path, b"x")).version
    must(nodes.set(1, bucket, "policy", document(denial(bucket, "s3:DeleteObjectVersion", "/*"))))

    def delete(name: str, headers: Texts) -> int:
        return nodes.request(1, "DELETE", path, {"versionId": name}, headers).status

    assert [delete(NEW_ID, MARKER) for _retry in range(2)] == [204, 204]
    not_from_a_server = {name: value for name, value in MARKER.items() if "request" not in name}
    assert delete(NEW_ID, not_from_a_server) == delete(NEW_ID, REPLICA) == 403
    for name in (version, "null"):
        for headers in (MARKER, REPLICA, {}, MARKER | {"x-minio-force-delete": "true"}):
            assert delete(name, headers) == 403
    assert set(version_ids(nodes, bucket)) == {NEW_ID, version, "null"}


@fixed_by("one-check-for-every-way", **ONE)
def test_part_and_completion_are_checked_as_their_upload(nodes: Nodes) -> None:
    lock = {MODE: "GOVERNANCE", DATE: in_days(5)}
    demands = {
        SSE: ("AES256", AES),
        f"s3:{CLASS}": (RRS, {CLASS: RRS}),
        "s3:RequestObjectTag/team": ("a", {TAGGING: "team=a"}),
        "s3:object-lock-mode": ("GOVERNANCE", lock),
    }
    for key, (value, asks) in demands.items():
        for shape in ("user denies", "user allows", "session", "bucket denies"):
            bucket = nodes.bucket(locked=True)
            path, everywhere = f"{bucket}/key", f"{bucket}/*"
            must(nodes.put(1, f"{bucket}/source", b"x"))
            # It is older than the policy, and another account's.
            foreign = nodes.begin_upload(1, path)
            must(nodes.upload_part(1, path, foreign, 1, b"first"))
            deny = statement("Deny", PUT, everywhere, StringNotEquals={key: value})
            allow = [
                statement("Allow", ["s3:GetObject", RETAIN], everywhere),
                statement("Allow", PUT, everywhere, StringEquals={key: value}),
            ]
            of_user = {"user denies": [EVERYTHING, deny], "user allows": allow}.get(
                shape, [EVERYTHING]
            )
            keys = account(nodes, bucket, of_user, [deny] * (shape == "bucket denies"))
            if shape == "session":
                (policy := nodes.directory / "session.json").write_bytes(document(*allow))
                login = (
                    f"--access-key=KEY-{bucket[1:]}",
                    f"--secret-key={keys[1]}",
                    f"--policy={policy}",
                )
                nodes.mc(1, "admin", "accesskey", "create", "s3", keys[0], *login)
                keys = (f"KEY-{bucket[1:]}", keys[1])
            for part in (None, {"x-amz-copy-source": f"{bucket}/source"}):
                assert in_parts(nodes, path, asks, part, keys) == (200, 200), (key, shape)
                assert in_parts(nodes, path, {}, part, keys, foreign) == (403, 403), (key, shape)
            query = {"uploadId": foreign, "partNumber": "2", **asks}
            assert nodes.request(1, "PUT", path, query, asks, b"x", keys=keys).status == 403


@fixed_by("batch-needs-permissions", **ONE)
def test_rotation_and_pull_are_checked_as_what_they_write(nodes: Nodes) -> None:
    for name in ("encrypted", "reduced", "tagged"):
        (rule := RULES[name]).impose(nodes, bucket := f"/rotated-{name}")
        must(nodes.request(1, "PUT", path := f"{bucket}/key", None, AES | rule.asks, b"x"))
        job = start(nodes, "keyrotate", bucket=bucket[1:], encryption={"type": "sse-s3"})
        assert job.status == 200, name
        until("the rotation", lambda job=job: status(nodes, job).get("complete"))
        single = {"x-amz-copy-source": path, ENCRYPTION: "aws:kms"}
        assert nodes.request(1, "PUT", path, None, single).status == 200, name
        assert described(nodes, path).items() >= (rule.asks | {ENCRYPTION: "aws:kms"}).items()

    must(nodes.put(1, f"{(source := nodes.bucket())}/pulled", b"x", x_amz_tagging="team=a"))
    assert copy_by_job(nodes, source, bucket := "/rotated-encrypted", "", "source") == 403
    must(nodes.set(1, bucket, "encryption", DEFAULT_ENCRYPTION["encryption"].encode()))
    assert copy_by_job(nodes, source, bucket, "", "source") == 200
    assert described(nodes, f"{bucket}/pulled")[ENCRYPTION] == "aws:kms"
