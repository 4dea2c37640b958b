# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A batch job does all that it reports, once, and only while its account may."""

from __future__ import annotations

import base64
import contextlib
import json
import shutil
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from tests.server.regression.test_integrity_accounts import SECRET, add_access_key, attach
from tests.server.regression.test_integrity_filters import ENVIRONMENT, finish, keys, start
from tests.server.regression.test_write_policies import account, statement
from tests.server.regression.ways import ADMIN
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import TAGS, VERSIONING, Response, must, receive
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
SERVER = {"count": 1, "standalone": ["drive"], "environment": ENVIRONMENT | NO_SCANNER}
ONE = SERVER | {"fails_on": "2.0.0"}
LOGIN = dict(zip(("accessKey", "secretKey"), ROOT_USER))
EVERYTHING = statement("Allow", "s3:*", "/*")


def copying(url: str, remote: str, source: str, target: str, **place: Any) -> dict[str, Any]:
    """Return a job that reaches its `remote` side, "source" or "target", at the URL."""
    job: dict[str, Any] = {
        "source": {"type": "minio", "bucket": source[1:]},
        "target": {"type": "minio", "bucket": target[1:]},
        "flags": {"retry": {"attempts": 1, "delay": "1ms"}},
    }
    job[remote] |= {"endpoint": url, "credentials": LOGIN, **place}
    return job


def start_as(nodes: Nodes, user: tuple[str, str], kind: str, **job: Any) -> Response:
    text = json.dumps({kind: {"apiVersion": "v1", **job}}).encode()
    return nodes.request(1, "POST", f"{ADMIN}/start-job", body=text, keys=user)


def status(nodes: Nodes, begun: Response) -> dict[str, Any]:
    answer = nodes.get(1, f"{ADMIN}/status-job", jobId=json.loads(must(begun).body)["id"])
    return dict(json.loads(answer.body).get("LastMetric", {}))


def deny(nodes: Nodes, action: str, path: str) -> None:
    denial = statement("Deny", action, path) | {"Principal": "*"}
    text = json.dumps({"Version": "2012-10-17", "Statement": [denial]})
    must(nodes.set(1, "/" + path.split("/")[1], "policy", text.encode()))


class Source(BaseHTTPRequestHandler):
    """An S3 service that lists `server.keys`, whatever the prefix, once `server.open` is set."""

    server: Any

    def do_GET(self) -> None:
        body = b"x"
        if "location" in self.path:
            body = b"<LocationConstraint/>"
        elif "versioning" in self.path:
            body = b"<VersioningConfiguration/>"
        elif "tagging" in self.path:
            body = TAGS % b"unlisted"
        elif "list-type" in self.path:
            self.server.open.wait(90)
            item = "<Contents><Key>{}</Key><ETag>11</ETag><Size>1</Size>{}"
            item += "<LastModified>2020-01-01T00:00:00Z</LastModified></Contents>"
            items = "".join(item.format(*each) for each in self.server.keys.items())
            body = f"<ListBucketResult>{items}</ListBucketResult>".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Last-Modified", self.date_time_string())
        self.send_header("ETag", '"11"')
        if self.path.endswith("/labelled"):
            self.send_header("x-amz-tagging-count", "1")
        self.end_headers()
        self.wfile.write(body)


class Service(ThreadingHTTPServer):
    keys: dict[str, str]
    open: threading.Event

    def pulled_into(self, bucket: str, **place: Any) -> dict[str, Any]:
        url = f"http://127.0.0.1:{self.server_port}"
        return copying(url, "source", "/foreign", bucket, type="s3", **place)


@pytest.fixture
def foreign():
    with Service(("127.0.0.1", 0), Source) as service:
        service.keys, service.open = {"key": ""}, threading.Event()
        service.open.set()
        threading.Thread(target=service.serve_forever).start()
        yield service
        service.open.set()
        service.shutdown()


@fixed_by("push-sends-everything", **ONE)
def test_push_sends_whole_objects_and_leaves_no_key_locked(nodes: Nodes) -> None:
    for bodies in (
        {"packed.log": b"line\n" * 20_000, "plain": b"x"},
        {"a/": b"", "b": b"x", "c": b"x", "d": b"x"},
    ):
        source, target = nodes.bucket(), nodes.bucket()
        for key, body in bodies.items():
            must(nodes.put(1, f"{source}/{key}", body))
        job = copying(nodes.url(1), "target", source, target, prefix="copy")
        assert finish(nodes, "replicate", **job)["complete"]
        for key, body in bodies.items():
            assert len(nodes.get(1, f"{target}/copy/{key}").body) == len(body), key
            assert nodes.request(1, "PUT", f"{source}/{key}", timeout=5).status == 200, key


@fixed_by("push-sends-everything", **ONE)
def test_failed_archive_leaves_no_key_locked(nodes: Nodes, tmp_path) -> None:
    nodes.environment["TMPDIR"] = str(tmp_path / "absent")
    nodes.restart()
    source, target = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{source}/key", bytes(2 << 20)))
    job = copying(nodes.url(1), "target", source, target)
    job["source"]["snowball"] = {"inmemory": False}
    assert finish(nodes, "replicate", **job)["complete"]
    assert nodes.request(1, "PUT", f"{source}/key", timeout=5).status == 200


@fixed_by("push-sends-everything", **ONE)
def test_retry_of_a_push_sends_each_version_and_counts_its_failures(nodes: Nodes) -> None:
    source, target = nodes.bucket(True), nodes.bucket(True)
    ids = {must(nodes.put(1, f"{source}/key", b"same")).version for _ in range(2)}
    must(nodes.put(1, f"{source}/refused", b"x"))
    must(nodes.put(1, f"{target}/key", b"same"))
    deny(nodes, "s3:PutObject", f"{target}/*")
    job = copying(nodes.url(1), "target", source, target)
    job["flags"]["retry"] = {"attempts": 2, "delay": "2s"}
    begun = start(nodes, "replicate", **job)
    until("the first attempt", lambda: status(nodes, begun).get("failed"))
    deny(nodes, "s3:PutObject", f"{target}/refused")
    until("the second attempt", lambda: status(nodes, begun)["retryAttempts"] == 2)
    assert ids < set(version_ids(nodes, target))
    result = status(nodes, begun)
    assert (result["failed"], result["replicate"]["objectsFailed"]) == (True, 1)


@fixed_by("bounded-requests", **ONE)
def test_push_reserves_no_memory_for_its_batch_size(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{source}/key", b"x"))
    job = copying(nodes.url(1), "target", source, target)
    job["source"]["snowball"] = {"batch": 2**62}
    start(nodes, "replicate", **job)
    assert eventually(lambda: nodes.get(1, f"{target}/key").status == 200, 10)


@fixed_by("bounded-requests", **ONE)
def test_job_whose_aliases_repeat_a_long_text_is_rejected(nodes: Nodes) -> None:
    rules = f"{{type: object, name: &n {'x' * 2**20}}}" + ",{type: object, name: *n}" * 20
    text = f"expire: {{apiVersion: v1, bucket: {nodes.bucket()[1:]}, rules: [{rules}]}}"
    assert nodes.request(1, "POST", f"{ADMIN}/start-job", body=text.encode()).status == 400


@fixed_by("one-check-for-every-way", **ONE)
def test_pull_stores_no_key_outside_its_prefix(nodes: Nodes, foreign: Service) -> None:
    foreign.keys, bucket = {"other": "", "wanted/key": ""}, nodes.bucket()
    finish(nodes, "replicate", **foreign.pulled_into(bucket, prefix="wanted/"))
    assert keys(nodes, bucket) == {"wanted/key"}


@fixed_by("batch-filters", **ONE)
def test_pull_fails_for_invalid_tags_and_copies_the_rest(nodes: Nodes, foreign: Service) -> None:
    many = "&amp;".join(f"tag{number}=x" for number in range(11))
    foreign.keys = {
        "listed": f"<UserTags>{many}</UserTags>",
        "metadata": f"<UserMetadata><X-Amz-Tagging>{many}</X-Amz-Tagging></UserMetadata>",
        "valid": "",
    }
    bucket = nodes.bucket()
    begun = start(nodes, "replicate", **foreign.pulled_into(bucket))
    assert eventually(lambda: nodes.get(1, f"{bucket}/valid").status == 200, 10)
    assert eventually(lambda: status(nodes, begun).get("failed"))
    assert keys(nodes, bucket) == {"valid"}


@fixed_by("batch-filters", **ONE)
def test_pull_for_an_s3_target_copies_only_the_current_version(nodes: Nodes) -> None:
    source, target = nodes.bucket(versioned=True), nodes.bucket()
    must(nodes.put(1, f"{source}/key", b"old", x_amz_tagging="a=1"))
    must(nodes.put(1, f"{source}/key", b"new"))
    job = copying(nodes.url(1), "source", source, target)
    job["target"]["type"], job["flags"]["filter"] = "s3", {"tags": [{"key": "a", "value": "1"}]}
    finish(nodes, "replicate", **job)
    assert keys(nodes, target) == set()


@fixed_by("batch-filters", **ONE)
def test_expiry_keeps_objects_of_the_sizes_that_it_names(nodes: Nodes) -> None:
    def rules(**size: str) -> dict[str, Any]:
        return {"bucket": bucket[1:], "rules": [{"type": "object", "size": size}]}

    bucket = nodes.bucket()
    for size in range(4):
        must(nodes.put(1, f"{bucket}/{size}", bytes(size)))
    finish(nodes, "expire", **rules(greaterThan="1", lessThan="3"))
    assert keys(nodes, bucket) == {"0", "1", "3"}
    assert start(nodes, "expire", **rules(greaterThan="0")).status == 400


@fixed_by("batch-filters", **ONE)
def test_expiry_takes_a_version_that_awaits_its_delete_for_no_marker(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
    ids = [must(nodes.put(1, f"{bucket}/key", body)).version for body in (b"kept", b"deleted")]
    must(nodes.delete(1, f"{bucket}/key", versionId=ids[1]))
    finish(nodes, "expire", bucket=bucket[1:], rules=[{"type": "deleted"}])
    assert nodes.get(1, f"{bucket}/key").body == b"kept"


@fixed_by("rotation-keeps-version", **ONE)
def test_context_that_is_not_utf8_makes_no_object_unreadable(nodes: Nodes) -> None:
    bucket, context = nodes.bucket(), base64.b64encode(b'{"a": "\xff"}').decode()
    kms = {"x_amz_server_side_encryption": "aws:kms"}
    must(nodes.put(1, f"{bucket}/key", b"x", **kms))
    encryption = {"type": "sse-kms", "key": "key", "context": context}
    assert start(nodes, "keyrotate", bucket=bucket[1:], encryption=encryption).status == 400
    sent = nodes.put(1, f"{bucket}/key", b"y", **kms, x_amz_server_side_encryption_context=context)
    assert (sent.status, nodes.get(1, f"{bucket}/key").body) == (400, b"x")


@fixed_by("rotation-keeps-version", **ONE)
def test_rotation_judges_the_version_that_it_changes(nodes: Nodes) -> None:
    bucket, sse = nodes.bucket(), "x-amz-server-side-encryption"
    etag = must(nodes.request(1, "PUT", f"{bucket}/key", None, {sse: "AES256"}, b"x")).etag
    headers = {sse: "aws:kms", "If-Match": etag}
    writer = nodes.send(1, "PUT", f"{bucket}/key", None, headers, b"yy", only=1)
    until("the lock", lambda: not nodes.request(1, "HEAD", f"{bucket}/key", timeout=1).status)
    begun = start(nodes, "keyrotate", bucket=bucket[1:], encryption={"type": "sse-s3"})
    eventually(lambda: status(nodes, begun), 2)  # The job lists the key, and waits for its lock.
    writer.sendall(b"y")
    must(receive(writer))
    until("the job", lambda: any(map(status(nodes, begun).get, ("complete", "failed"))))
    assert status(nodes, begun)["failed"]


@fixed_by("jobs-run-once", **ONE)
def test_job_that_cannot_list_has_failed(nodes: Nodes) -> None:
    job = {"bucket": nodes.bucket()[1:], "prefix": "a/../b", "rules": [{"type": "object"}]}
    begun = start(nodes, "expire", **job)
    assert eventually(lambda: status(nodes, begun).get("failed"), 5)


@fixed_by("jobs-run-once", **ONE)
def test_restart_resumes_only_unfinished_jobs_of_permitted_accounts(
    nodes: Nodes, foreign: Service
) -> None:
    expired, resumed, revoked, tagged = (nodes.bucket() for _ in range(4))
    finish(nodes, "expire", bucket=expired[1:], rules=[{"type": "object"}])
    must(nodes.put(1, f"{expired}/newer", b"x"))
    foreign.keys = {"key": "", "secret": "<UserTags>level=secret</UserTags>"}
    foreign.open.clear()
    secret = {"s3:RequestObjectTag/level": "secret"}
    denial = statement("Deny", "s3:PutObject", f"{tagged}/*", StringEquals=secret)
    user = account(nodes, tagged, [EVERYTHING, denial])
    key = add_access_key(nodes, user[0])
    jobs = {
        bucket: must(start_as(nodes, who, "replicate", **foreign.pulled_into(bucket)))
        for bucket, who in {resumed: ROOT_USER, revoked: (key, SECRET), tagged: user}.items()
    }
    listed = json.loads(must(nodes.get(1, f"{ADMIN}/list-jobs")).body)["jobs"]
    assert {job["user"] for job in listed} == {ROOT_USER[0], user[0]}
    nodes.mc(1, "admin", "user", "svcacct", "disable", "s3", key)
    nodes.kill(1)
    foreign.open.set()
    nodes.start(1)
    for bucket, result in {resumed: "complete", revoked: "failed", tagged: "failed"}.items():
        assert eventually(lambda b=bucket, r=result: status(nodes, jobs[b]).get(r), 40), bucket
    found = [keys(nodes, bucket) for bucket in (expired, resumed, revoked, tagged)]
    assert found == [{"newer"}, {"key", "secret"}, set(), {"key"}]


@fixed_by("batch-needs-permissions", **ONE)
def test_running_job_ends_with_the_permission_of_its_account(
    nodes: Nodes, foreign: Service
) -> None:
    foreign.open.clear()
    kept, lost = nodes.bucket(), nodes.bucket()
    users = {bucket: account(nodes, bucket, [EVERYTHING]) for bucket in (kept, lost)}
    users[kept] = add_access_key(nodes, users[kept][0]), SECRET
    jobs = {
        bucket: start_as(nodes, user, "replicate", **foreign.pulled_into(bucket))
        for bucket, user in users.items()
    }
    attach(nodes, "readonly", users[lost][0])
    assert eventually(lambda: status(nodes, jobs[lost]).get("failed"), 20)
    foreign.open.set()
    assert eventually(lambda: status(nodes, jobs[kept]).get("complete"))
    assert (keys(nodes, kept), keys(nodes, lost)) == ({"key"}, set())


@fixed_by("batch-needs-permissions", **ONE)
def test_job_needs_the_permissions_for_its_filter_and_for_versions(nodes: Nodes) -> None:
    basic = ["s3:PutObject", "s3:DeleteObject", "s3:DeleteObjectVersion"]
    pair = [{"key": "a", "value": "1"}]
    for needed, rule in {
        "s3:GetObjectTagging": {"tags": pair},
        "s3:GetObject": {"metadata": pair},
        "s3:ReplicateObject": None,
    }.items():
        for actions, wanted in ((basic, 403), ([*basic, needed], 200)):
            bucket = nodes.bucket(versioned=True)
            user = account(nodes, bucket, [statement("Allow", actions, f"{bucket}/*")])
            if rule:
                rules = [{"type": "object", **rule}]
                begun = start_as(nodes, user, "expire", bucket=bucket[1:], rules=rules)
            else:
                job = copying(nodes.url(1), "source", nodes.bucket(), bucket)
                begun = start_as(nodes, user, "replicate", **job)
            assert begun.status == wanted, actions


def result_as(nodes: Nodes, user: tuple[str, str], job: dict[str, Any]) -> dict[str, Any]:
    begun = start_as(nodes, user, "replicate", **job)
    until("the job", lambda: any(map(status(nodes, begun).get, ("complete", "failed"))))
    return status(nodes, begun)


@fixed_by("batch-needs-permissions", **ONE)
def test_push_sends_only_what_its_account_may_read(nodes: Nodes) -> None:
    reads = ["s3:GetObjectTagging", "s3:GetObjectRetention", "s3:GetObjectLegalHold"]
    objects: dict[str, dict[str, str]] = {
        "plain": {},
        "secret": {"x_amz_tagging": "level=secret"},
        "tagged": {"x_amz_tagging": "level=public"},
        "held": {"x_amz_object_lock_legal_hold": "ON"},
        "retained": {
            "x_amz_object_lock_mode": "GOVERNANCE",
            "x_amz_object_lock_retain_until_date": "2099-01-01T00:00:00Z",
        },
    }
    for further, wanted in (([], {"plain"}), (reads, set(objects))):
        source, target = nodes.bucket(locked=True), nodes.bucket(locked=True)
        for key, headers in objects.items():
            must(nodes.put(1, f"{source}/{key}", b"x", **headers))
        rights = [statement("Allow", ["s3:GetObject", "s3:ListBucket"], f"{source}*")]
        if further:
            rights.append(statement("Allow", further, f"{source}/*"))
        job = copying(nodes.url(1), "target", source, target)
        result = result_as(nodes, account(nodes, source, rights), job)
        assert (keys(nodes, target), result["complete"]) == (wanted, wanted == set(objects))


@fixed_by("batch-needs-permissions", **ONE)
def test_allow_with_a_condition_on_tags_does_not_hold_for_all_keys(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{source}/dir/key", b"x", x_amz_tagging="level=secret"))
    public = {"StringNotEquals": {"s3:ExistingObjectTag/level": "secret"}}
    listing = statement("Allow", "s3:ListBucket", source)
    user = account(nodes, source, [listing, statement("Allow", "s3:GetObject", "/*", **public)])
    job = copying(nodes.url(1), "target", source, target)
    assert start_as(nodes, user, "replicate", **job).status == 403


@fixed_by("batch-needs-permissions", **ONE)
def test_pull_needs_the_permissions_for_ids_and_delete_markers(nodes: Nodes) -> None:
    source = nodes.bucket(versioned=True)
    for key in ("deleted", "kept"):
        must(nodes.put(1, f"{source}/{key}", b"x"))
    must(nodes.delete(1, f"{source}/deleted"))
    must(nodes.set(1, source, "versioning", VERSIONING % b"Suspended"))
    must(nodes.put(1, f"{source}/plain", b"x"))
    for further, versioned, wanted in (
        ([], False, ["plain"]),
        (["s3:ReplicateObject"], True, ["kept", "plain"]),
        (["s3:ReplicateObject", "s3:DeleteObject"], True, ["deleted", "deleted", "kept", "plain"]),
    ):
        target = nodes.bucket(versioned)
        user = account(nodes, target, [statement("Allow", ["s3:PutObject", *further], "/*")])
        result = result_as(nodes, user, copying(nodes.url(1), "source", source, target))
        assert sorted(nodes.get(1, target, versions="").all("Key")) == wanted
        assert result["complete"] == ("deleted" in wanted)


def packed(value: Any) -> bytes:
    """Return the MessagePack of a short map, list or text, or of a time in seconds."""
    if isinstance(value, dict):
        return bytes([0x80 + len(value)]) + b"".join(map(packed, sum(value.items(), ())))
    if isinstance(value, list):
        return bytes([0x90 + len(value)]) + b"".join(map(packed, value))
    if isinstance(value, str):
        return bytes([0xA0 + len(value)]) + value.encode()
    return b"\xc7\x0c\x05" + int(value).to_bytes(8, "big") + bytes(4)


@fixed_by("jobs-run-once", **ONE)
def test_expiry_whose_report_was_cleaned_up_does_not_run_again(nodes: Nodes) -> None:
    old, recent, definitions = (nodes.bucket() for _ in range(3))
    for name, bucket, days in (("expire-a", old, 4), ("expire-b", recent, 1)):
        must(nodes.put(1, f"{bucket}/key", b"x"))
        expire = {"APIVersion": "v1", "Bucket": bucket[1:], "Rules": [{"Type": "object"}]}
        started = time.time() - days * 86400
        job = {"ID": name, "User": ROOT_USER[0], "Started": started, "Expire": expire}
        must(nodes.put(1, f"{definitions}/{name}", packed(job)))
    nodes.stop(1)
    stored = nodes.file(1, ".minio.sys/batch-jobs")
    shutil.copytree(nodes.file(1, definitions), stored, dirs_exist_ok=True)
    nodes.start(1)
    assert eventually(lambda: not keys(nodes, recent), 40)
    assert not (stored / "expire-a").exists()
    assert keys(nodes, old) == {"key"}


@fixed_by("pull-by-key", **ONE)
def test_pull_asks_for_the_tags_that_its_source_does_not_list(
    nodes: Nodes, foreign: Service
) -> None:
    foreign.keys, bucket = {"labelled": ""}, nodes.bucket()
    assert finish(nodes, "replicate", **foreign.pulled_into(bucket))["complete"]
    assert nodes.get(1, f"{bucket}/labelled", tagging="").all("Value") == ["unlisted"]


@fixed_by("pull-by-key", **ONE)
def test_resumed_pull_counts_each_object_once(nodes: Nodes, foreign: Service) -> None:
    class Stalling(Source):
        def do_GET(self) -> None:
            if self.path.endswith("/slow"):
                restarted.wait(90)
            with contextlib.suppress(ConnectionError):
                super().do_GET()

    restarted = threading.Event()
    foreign.keys, foreign.RequestHandlerClass = {"key": "", "slow": ""}, Stalling
    job = start_as(nodes, ROOT_USER, "replicate", **foreign.pulled_into(nodes.bucket()))
    until("the stored count", lambda: status(nodes, job).get("replicate", {}).get("objects"))
    nodes.kill(1)
    restarted.set()
    nodes.start(1)
    assert eventually(lambda: status(nodes, job).get("complete"), 40)
    assert status(nodes, job)["replicate"]["objects"] == 2


@fixed_by("batch-needs-permissions", **ONE)
def test_push_needs_the_permission_to_list_its_prefix(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    must(nodes.put(1, f"{source}/own/key", b"x"))
    rights = [
        statement("Allow", "s3:GetObject", f"{source}/*"),
        statement("Allow", "s3:ListBucket", source, StringLike={"s3:prefix": "own/*"}),
    ]
    user, job = account(nodes, source, rights), copying(nodes.url(1), "target", source, target)
    assert start_as(nodes, user, "replicate", **job).status == 403
    job["source"]["prefix"] = "own/"
    assert result_as(nodes, user, job)["complete"] and keys(nodes, target) == {"own/key"}


@fixed_by("batch-needs-permissions", **ONE)
def test_conditions_see_the_encryption_of_a_rotation(nodes: Nodes) -> None:
    kms = {"s3:x-amz-server-side-encryption": "aws:kms"}
    for operator, wanted in (("StringEquals", [200, 403]), ("StringNotEquals", [403, 200])):
        bucket = nodes.bucket()
        denial = statement("Deny", "s3:PutObject", f"{bucket}/*", **{operator: kms})
        user = account(nodes, bucket, [EVERYTHING, denial])
        null = base64.b64encode(b"null").decode()
        statuses = [
            start_as(nodes, user, "keyrotate", bucket=bucket[1:], encryption=encryption).status
            for encryption in (
                {"type": "sse-s3"},
                {"type": "sse-kms", "key": "key", "context": null},
            )
        ]
        assert statuses == wanted


@fixed_by("expire-exact-key", **ONE)
def test_expiry_spares_the_folder_object_above_its_prefix(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for key in ("logs/", "logs/2023/", "logs/2023/a", "logs/2024"):
        must(nodes.put(1, f"{bucket}/{key}", b""))
    finish(nodes, "expire", bucket=bucket[1:], prefix="logs/2023", rules=[{"type": "object"}])
    assert keys(nodes, bucket) == {"logs/", "logs/2024"}
    finish(nodes, "expire", bucket=bucket[1:], prefix="logs/", rules=[{"type": "object"}])
    assert keys(nodes, bucket) == set()


@fixed_by("expire-exact-key", **ONE)
def test_expiry_keeps_a_version_that_has_become_current_since_its_listing(nodes: Nodes) -> None:
    """The job has listed all keys, and waits for the lock of the first."""
    bucket, names = nodes.bucket(), ("a", "folder/", "replaced", "uncovered", "unchanged")
    for name in names:
        must(nodes.put(1, f"{bucket}/{name}", b"" if name.endswith("/") else b"old"))
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    newer = {name: must(nodes.put(1, f"{bucket}/{name}", b"newer")).version for name in names[2:]}
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
    rules = [{"type": "object", "name": "a"}, {"type": "object", "purge": {"retainVersions": 1}}]
    with nodes.hold_lock(f"{bucket}/a"):
        begun = start(nodes, "expire", bucket=bucket[1:], rules=rules)
        time.sleep(3)  # A waiting job reports nothing.
        must(nodes.put(1, f"{bucket}/replaced", b"newest"))
        must(nodes.delete(1, f"{bucket}/uncovered", versionId=newer["uncovered"]))
    until("the job", lambda: any(map(status(nodes, begun).get, ("complete", "failed"))))
    bodies = [nodes.get(1, f"{bucket}/{name}").body for name in names[1:]]
    assert bodies == [b"", b"newest", b"old", b"newer"]
    assert nodes.get(1, f"{bucket}/unchanged", versionId="null").status == 404
