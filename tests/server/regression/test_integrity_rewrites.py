# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""RestoreObject, copies and key rotation keep the bytes, metadata and order of versions.

Most of these tests run nightly, because test_integrity_model.py does the same work in `make test`.
"""

from __future__ import annotations

import base64
import os
import signal
from dataclasses import replace
from pathlib import Path

import pytest
from botocore.exceptions import BotoCoreError, ClientError

from tests.server.regression.background.driver import (
    ENVIRONMENT,
    PART_SIZE,
    Driver,
    crc32,
    with_tier,
)
from tests.server.regression.background.model import TRANSITION, Content
from tests.support import drives
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.server import running
from tests.support.waiting import eventually, until

BODY = os.urandom(1000) * 300
LOCAL = Content(BODY, frozenset(["kept"]), checksum=crc32(BODY))
TIERED = replace(LOCAL, tags=frozenset([TRANSITION]))


def await_transition(driver: Driver, path: str, version: str) -> str:
    until("the transition", lambda: driver.header(path, version, "x-amz-storage-class") == "COLD")
    return version


def tiered(driver: Driver, path: str) -> str:
    return await_transition(driver, path, driver.put(path, TIERED)[0])


@pytest.mark.nightly
@fixed_by("restore-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT)
def test_restored_copy_equals_the_version_and_is_read_without_the_tier(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        bucket, before = driver.bucket(versioned=True), {}
        large = replace(TIERED, body=os.urandom(PART_SIZE + 9000))
        for key in ("plain", "compressed.txt"):
            for encryption in ("aws:kms", "AES256", ""):
                for send, content in ((driver.multipart, large), (driver.put, TIERED)):
                    path = f"{bucket}/{key}"
                    at = path, send(path, replace(content, encryption=encryption))[0]
                    before[at] = driver.read(*at)
        for at in before:
            await_transition(driver, *at)
            driver.restore(*at)
            driver.await_restore(*at)
        driver.tier.process.kill()
        assert [at for at, content in before.items() if driver.read(*at) != content] == []


@pytest.mark.nightly
@fixed_by("restore-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT, pools=2)
def test_restore_finishes_with_two_pools(nodes: Nodes) -> None:
    with with_tier(nodes, seconds=30) as driver:
        path = f"{driver.bucket()}/key"
        driver.restore(path, version := tiered(driver, path))
        driver.await_restore(path, version)
        assert nodes.get(2, path).body == BODY


@fixed_by("restore-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT)
def test_restore_keeps_an_overwrite_delete_or_hold_that_arrives_during_its_download(
    nodes: Nodes,
) -> None:
    with with_tier(nodes) as driver:
        plain, locked = driver.bucket(), driver.bucket(locked=True)
        replaced, deleted, held = paths = f"{plain}/a", f"{plain}/b", f"{locked}/c"
        ids = {path: tiered(driver, path) for path in paths}
        driver.tier.process.send_signal(signal.SIGSTOP)
        for at in ids.items():
            driver.restore(*at)
        must(nodes.put(1, replaced, b"new"))
        driver.delete(deleted)
        driver.set_hold(held, ids[held], True)
        driver.tier.process.send_signal(signal.SIGCONT)
        driver.await_restore(held, ids[held])

        def state() -> tuple[bytes, int, bool]:
            hold = driver.read(held, ids[held]).hold
            return nodes.get(1, replaced).body[:9], nodes.get(1, deleted).status, hold

        assert not eventually(lambda: state() != (b"new", 404, True), 1), state()


@pytest.mark.nightly
@fixed_by("restore-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT)
def test_failed_restore_does_not_make_an_old_version_current(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        path = f"{driver.bucket(versioned=True)}/key"
        old, new = tiered(driver, path), driver.put(path, LOCAL)[0]
        driver.tier.process.kill()
        driver.restore(path, old)
        until("the failure", lambda: not driver.header(path, old, "x-amz-restore"))
        assert nodes.request(1, "HEAD", path).version == new


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_copy_of_a_tiered_version_onto_its_key_outlives_the_source(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        path = f"{driver.bucket(versioned=True)}/key"
        old = tiered(driver, path)
        driver.copy(path, LOCAL, source=f"{path}?versionId={old}")
        driver.delete_version(path, old)
        until("the tier's cleanup", lambda: not driver.tier_objects())
        assert nodes.get(1, path).body == BODY


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_copy_of_a_restored_version_is_readable_after_its_own_transition(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        source = f"{driver.bucket()}/key"
        driver.restore(source, version := tiered(driver, source))
        driver.await_restore(source, version)
        driver.copy(path := f"{source}-copy", TIERED, source=source)
        until("the transition", lambda: not any(nodes.file(1, path).glob("*/part.1")))
        assert nodes.get(1, path).body == BODY


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_copy_onto_its_key_is_readable_if_the_new_content_type_changes_compression(
    nodes: Nodes,
) -> None:
    path = f"{nodes.bucket()}/key"
    must(nodes.put(1, path, BODY, x_amz_checksum_crc32=LOCAL.checksum))
    for kind in ("text/plain", "application/octet-stream"):
        must(
            nodes.put(
                1,
                path,
                b"",
                x_amz_copy_source=path,
                x_amz_metadata_directive="REPLACE",
                content_type=kind,
            )
        )
        assert nodes.get(1, path).body == BODY


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_copy_onto_its_key_keeps_the_source_version_while_versioning_is_suspended(
    nodes: Nodes,
) -> None:
    with with_tier(nodes) as driver:
        bucket = driver.bucket(versioned=True)
        old, _etag = driver.put(path := f"{bucket}/key", LOCAL)
        driver.set_versioning(bucket, "Suspended")
        driver.copy(path, replace(LOCAL, metadata="new"), source=path)
        assert [version.id for version in driver.listing(bucket)] == ["null", old]


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_versioned_object_is_readable_after_a_copy_changes_its_sse_c_key(
    nodes: Nodes, tmp_path: Path
) -> None:
    # SSE-C needs TLS, so the nodes' build runs as a separate server.
    certs = self_signed(tmp_path / "certs")
    with running(tmp_path, certs=certs, executable=nodes.executable) as server:
        s3 = server.boto3(response_checksum_validation="when_required")
        s3.create_bucket(Bucket="docs", ObjectLockEnabledForBucket=True)
        key, old, new = (
            {"Bucket": "docs", "Key": "key", "SSECustomerAlgorithm": "AES256"},
            "a" * 32,
            "b" * 32,
        )
        s3.put_object(**key, SSECustomerKey=old, Body=BODY)
        s3.copy_object(
            **key,
            SSECustomerKey=new,
            CopySource="docs/key",
            CopySourceSSECustomerAlgorithm="AES256",
            CopySourceSSECustomerKey=old,
        )
        try:
            assert s3.get_object(**key, SSECustomerKey=new)["Body"].read() == BODY
        except (BotoCoreError, ClientError) as error:
            raise AssertionError(error) from error


@pytest.mark.nightly
@fixed_by("rotation-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT)
def test_key_rotation_keeps_order_and_tags_and_applies_its_context(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        bucket, context = driver.bucket(versioned=True), base64.b64encode(b'{"a":"b"}').decode()
        version, _etag = driver.put(path := f"{bucket}/key", replace(LOCAL, encryption="aws:kms"))
        driver.delete(path)
        listing, content = driver.listing(bucket), driver.read(path, version)
        driver.rotate_keys(bucket, context)
        assert driver.listing(bucket) == listing
        assert driver.read(path, version) == content
        assert driver.header(path, version, "x-amz-server-side-encryption-context") == context


@pytest.mark.nightly
@fixed_by(
    "rotation-keeps-version", fails_on="1.2.0", environment=ENVIRONMENT, passes_unpatched=True
)
def test_heal_repairs_a_drive_that_missed_a_key_rotation_or_a_restore(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        bucket = driver.bucket(versioned=True)
        driver.put(f"{bucket}/rotated", replace(LOCAL, encryption="aws:kms"))
        version = tiered(driver, path := f"{bucket}/restored")
        with drives.missed(nodes, f"{bucket}/rotated", 1), drives.missed(nodes, path, 1):
            driver.rotate_keys(bucket)
            driver.restore(path, version)
            driver.await_restore(path, version)
        nodes.heal(bucket)
        assert drives.differing(nodes, bucket) == []


@pytest.mark.nightly
@fixed_by("heal-keeps-shared-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_heal_of_a_tiered_version_keeps_the_shard_of_its_local_copy(nodes: Nodes) -> None:
    with with_tier(nodes) as driver:
        bucket = driver.bucket(versioned=True)
        old, _etag = driver.put(path := f"{bucket}/key", LOCAL)
        driver.copy(path, LOCAL, source=f"{path}?versionId={old}")
        driver.set_tags(path, old, TIERED.tags)
        await_transition(driver, path, old)
        driver.wipe(bucket, node=1)
        nodes.heal(bucket)
        assert drives.differing(nodes, bucket) == []


@pytest.mark.nightly
@fixed_by("copy-owns-its-data", fails_on="1.2.0", environment=ENVIRONMENT)
def test_metadata_update_of_a_replica_keeps_its_compression(nodes: Nodes) -> None:
    path = f"{nodes.bucket(versioned=True)}/key"
    version = must(nodes.put(1, path, BODY, x_amz_checksum_crc32=LOCAL.checksum)).version
    headers = {"x-amz-copy-source": f"{path}?versionId={version}", "content-type": "text/plain"}
    must(nodes.request(1, "PUT", path, {"versionId": version}, headers))
    assert nodes.get(1, path).body == BODY
