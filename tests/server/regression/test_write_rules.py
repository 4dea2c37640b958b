# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every way to write obeys every rule. Each test is a rule, and compares the outcome of all ways in ways.py.

A move between pools is no request. MOVES has its cell of each rule.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests

from tests.server.regression.background.driver import crc32
from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import add_policy, document
from tests.server.regression.ways import ADMIN, ALL_WAYS, JOB_FAILED, Write
from tests.support import ROOT
from tests.support.drives import mounted
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, OPTIONAL_APIS, Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import LEGAL_HOLD, TAGS, must, receive
from tests.support.waiting import eventually, until
from tests.support.webhook import NOTIFICATION_TARGET, Receiver

pytestmark = pytest.mark.nightly
KMS = {"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="}
ONE = {
    "count": 1,
    "drives": 3,
    "fails_on": "1.4.0",
    "environment": NO_SCANNER | KMS | OPTIONAL_APIS,
}
POOLS = ONE | {"standalone": ["old", "new"]}
OLD, NEW = b"old bytes " * 30_000, b"other data " * 40_000
LOCK = {
    "x_amz_object_lock_mode": "COMPLIANCE",
    "x_amz_object_lock_retain_until_date": "2090-01-01T00:00:00Z",
}
# The test of each rule for a move, or why the rule does not apply.
MOVES = {
    "lock": "test_client_neither_sees_nor_completes_the_upload_of_a_move",
    "room": "test_move_puts_nothing_into_a_pool_with_a_full_drive",
    "bytes": "test_decommission_undoes_no_delete_or_overwrite_in_another_pool",
    "permissions": "No account writes. Starting a move needs an admin action.",
    "quota": "The bucket's size stays the same.",
    "encryption": "The stored bytes are copied as they are.",
    "retention": "The metadata is copied as it is.",
    "event": "No client can see a change.",
}


def prepared(nodes, bucket, body=OLD, **headers):
    """Return a Write for each way, to an existing key with the way's name."""
    sources, writes = nodes.bucket(versioned=True), {}
    for name in ALL_WAYS:
        version = must(nodes.put(1, f"{bucket}/{name}.bin", body, **headers)).version
        aimed = version if "x_amz_object_lock_mode" in headers else ""
        writes[name] = Write(nodes, bucket, f"{name}.bin", NEW, sources, aimed)
    return writes


def outcomes(writes):
    return {name: ALL_WAYS[name](write) for name, write in writes.items()}


def refused(status):
    """A job and a fan-out report the failure of an object in their own way."""
    return {name: JOB_FAILED if "batch" in name else status for name in ALL_WAYS} | {"fan_out": 400}


def written(name):
    return OLD if name == "copy_onto_itself" else NEW


def test_each_cell_of_a_move_names_a_test_or_a_reason():
    code = "".join(path.read_text() for path in ROOT.glob("tests/server/regression/test_*.py"))
    assert [cell for cell in MOVES.values() if " " not in cell and f"def {cell}(" not in code] == []


@fixed_by("locks-guard-removals", gate=True, **ONE)
def test_locked_version_keeps_its_bytes(nodes: Nodes) -> None:
    writes = prepared(nodes, nodes.bucket(locked=True), **LOCK)
    # The source of the copy onto itself is a newer version, whose data it would share.
    must(nodes.put(1, writes["copy_onto_itself"].path, NEW, x_amz_checksum_crc32=crc32(NEW)))
    statuses = outcomes(writes)
    kept = {
        name: nodes.get(1, write.path, versionId=write.version).body == OLD
        for name, write in writes.items()
    }
    assert kept == dict.fromkeys(ALL_WAYS, True)
    # A form cannot name a version, so it adds one.
    assert statuses == refused(400) | {"post_form": 200, "fan_out": 200}


def fill(drive, is_full=True):
    """Leave a drive 100 KB, which is enough for metadata, or give it room again."""
    size = shutil.disk_usage(drive).used + 100_000 if is_full else 2 << 30
    subprocess.run(["mount", f"-oremount,size={size}", drive], check=True)
    time.sleep(2)  # The server caches the free space.


@contextlib.contextmanager
def on_small_drives(nodes):
    nodes.stop(1)
    with contextlib.ExitStack() as stack:
        for pool in (1, 2):
            for drive in (1, 2, 3):
                stack.enter_context(
                    mounted(nodes.drive(1, drive, pool), "-ttmpfs", "-osize=2G", "x")
                )
        nodes.start(1)
        yield


def shards(nodes, path, pool):
    return sum(any(nodes.drive(1, drive, pool).glob(f"{path[1:]}/*/part.1")) for drive in (1, 2, 3))


@fixed_by("one-pool-per-object", **POOLS)
def test_data_goes_to_a_pool_with_room_or_gets_507(nodes: Nodes) -> None:
    with on_small_drives(nodes):
        fill(nodes.drive(1, 3, 2))
        first, second = (prepared(nodes, nodes.bucket(versioned=True)) for _ in range(2))
        deleted = f"{first['put'].bucket}/deleted"
        must(nodes.put(1, deleted, OLD))
        must(nodes.delete(1, deleted))
        stuck = nodes.begin_upload(1, first["multipart"].path)
        fill(nodes.drive(1, 3, 2), is_full=False)
        fill(nodes.drive(1, 3, 1))
        assert outcomes(first) == dict.fromkeys(ALL_WAYS, 200)
        found = {name: shards(nodes, write.path, 2) for name, write in first.items()}
        assert found == dict.fromkeys(ALL_WAYS, 3)
        fill(nodes.drive(1, 3, 1))  # The second batch job has replaced its source.
        assert all(nodes.get(1, first[name].path).body == written(name) for name in ALL_WAYS)
        assert nodes.put(1, deleted, NEW).status == 200 and shards(nodes, deleted, 2) == 3
        assert nodes.upload_part(1, first["multipart"].path, stuck, 1, NEW).status == 507

        fill(nodes.drive(1, 3, 2))
        del second["batch_job_in_parts"]  # It would write its own source.
        assert outcomes(second).items() <= refused(507).items()


@fixed_by("one-pool-per-object", passes_unpatched=True, **POOLS)
def test_move_puts_nothing_into_a_pool_with_a_full_drive(nodes: Nodes) -> None:
    with on_small_drives(nodes):
        fill(nodes.drive(1, 3, 2))
        must(nodes.put(1, path := f"{nodes.bucket()}/key", OLD))

        def first_pool():
            return json.loads(must(nodes.get(1, f"{ADMIN}/pools/list")).body)[0]

        pool = {"pool": first_pool()["cmdline"]}
        must(nodes.request(1, "POST", f"{ADMIN}/pools/decommission", pool))
        until("the move's failure", lambda: first_pool()["decommissionInfo"]["failed"], 120)
        assert (shards(nodes, path, 1), shards(nodes, path, 2)) == (3, 0)


@fixed_by("copy-owns-its-data", **ONE)
def test_etag_size_and_checksum_belong_to_the_bytes_beside_another_writer(nodes: Nodes) -> None:
    """Each way begins while another upload has the key's lock, and so commits after it."""
    nodes.mc(1, "admin", "config", "set", "s3", "compression", "enable=on", "extensions=.bin")
    rival, wrong = os.urandom(100) * 5000, []
    for bucket in (nodes.bucket(), nodes.bucket(versioned=True)):
        writes = prepared(nodes, bucket, x_amz_checksum_crc32=crc32(OLD))
        slow = []
        for write in writes.values():
            headers = {"If-Match": write.old_etag, "x-amz-checksum-crc32": crc32(rival)}
            slow.append(nodes.send(1, "PUT", write.path, None, headers, rival, only=1))
        time.sleep(1)
        with ThreadPoolExecutor(len(ALL_WAYS)) as threads:
            running = [threads.submit(ALL_WAYS[name], write) for name, write in writes.items()]
            time.sleep(2)
            for link in slow:
                link.sendall(rival[1:])
                must(receive(link, "PUT"))
            for one in running:
                one.result()
        for name, write in writes.items():
            got = must(
                nodes.request(1, "GET", write.path, None, {"x-amz-checksum-mode": "ENABLED"})
            )
            digest = hashlib.md5(got.body)
            etags = digest.hexdigest(), f"{hashlib.md5(digest.digest()).hexdigest()}-1"
            checksum = got.headers.get("x-amz-checksum-crc32", crc32(got.body))
            if (
                got.body not in (NEW, rival)
                or got.etag[1:-1] not in etags
                or checksum != crc32(got.body)
            ):
                wrong.append((bucket, name))
    assert wrong == []


@fixed_by("batch-needs-permissions", passes_unpatched=True, **ONE)
def test_account_that_may_only_read_changes_nothing(nodes: Nodes) -> None:
    writes = prepared(nodes, bucket := nodes.bucket(versioned=True))
    add_user(nodes, "reader")
    must(add_policy(nodes, "jobs", document({"Effect": "Allow", "Action": "admin:StartBatchJob"})))
    attach(nodes, "readonly,jobs", "reader")
    for write in writes.values():
        write.keys = "reader", SECRET
    assert outcomes(writes) == dict.fromkeys(ALL_WAYS, 403)
    assert len(nodes.get(1, bucket, versions="").all("Key")) == len(ALL_WAYS)


@fixed_by("rules-for-every-write", **ONE)
def test_write_above_the_quota_adds_no_version(nodes: Nodes) -> None:
    writes = prepared(nodes, bucket := nodes.bucket(versioned=True))
    nodes.mc(1, "quota", "set", f"s3{bucket}", "--size", "100KB")
    assert outcomes(writes) == refused(400)
    assert len(nodes.get(1, bucket, versions="").all("Key")) == len(ALL_WAYS)


@pytest.mark.parametrize("kind", [["sse-s3"], ["sse-kms", "key"]], ids=lambda kind: kind[0])
@fixed_by("rules-for-every-write", **ONE)
def test_default_encryption_applies(nodes: Nodes, kind: list[str]) -> None:
    writes = prepared(nodes, bucket := nodes.bucket(versioned=True))
    nodes.mc(1, "encrypt", "set", *kind, f"s3{bucket}")
    assert outcomes(writes) == dict.fromkeys(ALL_WAYS, 200)
    found = {}
    for name, write in writes.items():
        got = nodes.get(1, write.path)
        newest = max(nodes.file(1, write.path).glob("*/part.1"), key=os.path.getmtime)
        found[name] = (
            got.body == written(name),
            "x-amz-server-side-encryption" in got.headers,
            written(name)[:100] not in newest.read_bytes(),
        )
    assert found == dict.fromkeys(ALL_WAYS, (True, True, True))
    pulled = [writes[name] for name in ALL_WAYS if "batch" in name]
    assert all(nodes.get(1, one.path).etag == nodes.get(1, one.source).etag for one in pulled)
    assert set(nodes.list(1, bucket, prefix="batch").all("Size")) == {str(len(NEW))}


@fixed_by("rules-for-every-write", **ONE)
def test_event_is_sent(nodes: Nodes) -> None:
    receiver = Receiver()
    nodes.environment |= receiver.equipment | KMS
    nodes.restart()
    writes = prepared(nodes, bucket := nodes.bucket(versioned=True))
    nodes.mc(1, "event", "add", f"s3{bucket}", NOTIFICATION_TARGET, "--event=put")
    assert outcomes(writes) == dict.fromkeys(ALL_WAYS, 200)
    # The source has sent the event of a replica.
    paths = {write.path for name, write in writes.items() if name != "replication"}
    eventually(lambda: receiver.objects() == paths, 15)
    assert receiver.objects() == paths


@fixed_by("locks-guard-removals", passes_unpatched=True, **ONE)
def test_batch_job_can_be_repeated_into_a_bucket_with_locks(nodes: Nodes) -> None:
    writes = prepared(nodes, nodes.bucket(locked=True))
    for name in ("batch_job", "batch_job_in_parts"):
        write = writes[name]
        assert ALL_WAYS[name](write) == 200
        must(nodes.set(1, write.path, "legal-hold", LEGAL_HOLD))
        assert ALL_WAYS["batch_job"](write) == 200
        assert nodes.get(1, write.path).headers["x-amz-object-lock-legal-hold"] == "ON"


@fixed_by("rules-for-every-write", **ONE)
def test_default_retention_applies(nodes: Nodes) -> None:
    writes = prepared(nodes, bucket := nodes.bucket(locked=True))
    nodes.mc(1, "retention", "set", "--default", "governance", "1d", f"s3{bucket}")
    assert outcomes(writes) == dict.fromkeys(ALL_WAYS, 200)
    modes = {
        name: nodes.get(1, write.path).headers.get("x-amz-object-lock-mode")
        for name, write in writes.items()
    }
    # A replica has the retention of its source.
    assert modes == dict.fromkeys(ALL_WAYS, "GOVERNANCE") | {"replication": None}


@fixed_by("rules-for-every-write", **ONE)
def test_form_that_asks_for_a_lock_is_refused(nodes: Nodes) -> None:
    bucket, hold = nodes.bucket(locked=True), {"x-amz-object-lock-legal-hold": "ON"}
    client = nodes.endpoint().boto3(signature_version="s3v4")
    form = client.generate_presigned_post(bucket[1:], "key", dict(hold), [hold])
    with requests.Session() as session:
        session.trust_env = False
        assert session.post(form["url"], form["fields"], files={"file": NEW}).status_code == 501


@fixed_by("rules-for-every-write", **ONE)
def test_pulled_object_stays_encrypted(nodes: Nodes) -> None:
    write = prepared(nodes, nodes.bucket(versioned=True))["batch_job"]
    must(nodes.delete(1, write.source, versionId=nodes.get(1, write.source).version))
    must(nodes.put(1, write.source, NEW, x_amz_server_side_encryption="AES256"))
    assert ALL_WAYS["batch_job"](write) == 200
    assert nodes.get(1, write.path).body == NEW
    assert not any(
        NEW[:100] in part.read_bytes() for part in nodes.file(1, write.path).glob("*/part.1")
    )


@pytest.mark.parametrize("cipher", ["AES256", "aws:kms"])
@fixed_by("locks-guard-removals", passes_unpatched=True, **ONE)
def test_locked_replica_follows_its_source(nodes: Nodes, cipher: str) -> None:
    """The source sends these versions whole with each change, because their ETags differ."""
    with other_site(nodes) as site:
        compression = "compression enable=on extensions=.txt allow_encryption=on"
        for side in (nodes, site):
            side.mc(1, "admin", "config", "set", "s3", *compression.split())
        bucket = replicate(nodes, site, locked=True)
        headers = LOCK | {"x_amz_server_side_encryption": cipher}
        paths = empty, packed, parts = [
            f"{bucket}/{key}" for key in ("empty", "a.txt", "parts.txt")
        ]
        must(nodes.put(1, empty, b"", **headers))
        must(nodes.put(1, packed, OLD, **headers))
        sent = {name.replace("_", "-"): value for name, value in headers.items()}
        upload = must(nodes.request(1, "POST", parts, {"uploads": ""}, sent)).one("UploadId")
        must(
            nodes.complete_upload(
                1, parts, upload, nodes.upload_part(1, parts, upload, 1, OLD).etag
            )
        )

        def seen(side, path):
            found = side.get(1, path).headers
            names = "object-lock-retain-until-date", "object-lock-legal-hold", "tagging-count"
            return [found.get(f"x-amz-{name}", "")[:4] for name in names]

        until("the replicas", lambda: all(seen(site, path)[0] == "2090" for path in paths), 60)
        longer = b"<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>2091-01-01T00:00:00Z</RetainUntilDate></Retention>"
        for path in paths:
            for name, body in {
                "retention": longer,
                "legal-hold": LEGAL_HOLD,
                "tagging": TAGS % b"x",
            }.items():
                must(nodes.set(1, path, name, body))
        wanted = [["2091", "ON", "1"]] * len(paths)
        eventually(lambda: [seen(site, path) for path in paths] == wanted, 30)
        assert [seen(site, path) for path in paths] == wanted
