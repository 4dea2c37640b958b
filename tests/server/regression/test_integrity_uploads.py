# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: a multipart upload gets a final response after a crash of all nodes.

The tests write the files that a crash leaves, because a real one rarely hits the right moment.
"""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path

import pytest

from tests.support.drives import missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually

CONTENT = b"the only part"


def uploads_of(key: str) -> str:
    return f"/.minio.sys/multipart/{hashlib.sha256(key[1:].encode()).hexdigest()}"


def begin(nodes: Nodes) -> tuple[str, str, str]:
    """Upload one part. Return the key, the upload ID and the part's ETag."""
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    return key, upload, must(nodes.upload_part(1, key, upload, 1, CONTENT)).etag


def upload_file(nodes: Nodes, node: int, key: str, name: str) -> Path:
    return next(nodes.file(node, uploads_of(key)).rglob(name))


def interrupt_completion(nodes: Nodes, *steps: str) -> tuple[str, str, str]:
    """Like `begin`, then leave each drive at one step of CompleteMultipartUpload.

    The steps are: untouched, prepared (the part's metadata is gone), truncated, torn, rewritten
    (the upload's xl.meta has none, half or all of the object's), committed.
    """
    key, upload, etag = begin(nodes)
    behind = {node: step for node, step in enumerate(steps, 1) if step != "committed"}
    with missed(nodes, uploads_of(key), *behind):
        must(nodes.complete_upload(1, key, upload, etag))
    for node, step in behind.items():
        meta = (nodes.file(node, key) / "xl.meta").read_bytes()
        shutil.rmtree(nodes.file(node, key))
        if step != "untouched":
            upload_file(nodes, node, key, "part.1.meta").unlink()
        written = {"truncated": b"", "torn": meta[: len(meta) // 2], "rewritten": meta}
        if step in written:
            upload_file(nodes, node, key, "xl.meta").write_bytes(written[step])
    return key, upload, etag


@pytest.mark.parametrize(
    "steps",
    ["untouched rewritten committed", "prepared truncated rewritten", "untouched torn torn"],
)
@fixed_by("interrupted-completion", fails_on="1.2.0")
def test_upload_that_a_crash_has_destroyed_gets_no_such_upload(nodes: Nodes, steps: str) -> None:
    key, upload, etag = interrupt_completion(nodes, *steps.split())
    assert nodes.complete_upload(2, key, upload, etag).one("Code") == "NoSuchUpload"
    assert nodes.upload_part(2, key, upload, 1, CONTENT).one("Code") == "NoSuchUpload"
    assert nodes.get(2, key, uploadId=upload).one("Code") == "NoSuchUpload"
    assert nodes.delete(2, key, uploadId=upload).status in (204, 404)
    assert not any(any(nodes.file(n, uploads_of(key)).rglob("part.1")) for n in nodes.all)


@pytest.mark.parametrize(
    "steps",
    ["untouched untouched rewritten", "untouched untouched committed", "committed committed torn"],
)
@fixed_by("interrupted-completion", passes_unpatched=True)
def test_retry_completes_an_upload_that_has_kept_its_quorum(nodes: Nodes, steps: str) -> None:
    key, upload, etag = interrupt_completion(nodes, *steps.split())
    assert nodes.complete_upload(2, key, upload, etag).status == 200
    assert nodes.get(3, key).body == CONTENT


@fixed_by("multipart-parts-by-majority", fails_on="1.2.0")
def test_part_that_differs_on_all_drives_gets_invalid_part(nodes: Nodes) -> None:
    key, upload, etag = begin(nodes)
    with missed(nodes, uploads_of(key), 1):
        must(nodes.upload_part(1, key, upload, 1, b"replaced"))
    upload_file(nodes, 2, key, "part.1.meta").unlink()
    assert nodes.complete_upload(2, key, upload, etag).one("Code") == "InvalidPart"


@pytest.mark.nightly
@fixed_by("interrupted-completion", passes_unpatched=True)
def test_upload_is_not_given_up_while_a_stopped_node_may_have_it(nodes: Nodes) -> None:
    key, upload, etag = interrupt_completion(nodes, "untouched", "rewritten", "untouched")
    nodes.kill(3)
    assert nodes.complete_upload(1, key, upload, etag).status == 503
    nodes.start(3)
    assert nodes.complete_upload(1, key, upload, etag).status == 200


@pytest.mark.nightly
@fixed_by("interrupted-completion", fails_on="1.2.0", own=True)
def test_destroyed_upload_is_not_reported_as_a_failed_repair(nodes: Nodes) -> None:
    nodes.kill(3)
    key, _upload, _etag = begin(nodes)
    must(nodes.put(1, key, CONTENT))
    nodes.kill(1, 2)
    shutil.copy(nodes.file(2, key) / "xl.meta", upload_file(nodes, 2, key, "xl.meta"))
    nodes.start(*nodes.all)
    nodes.await_repairs()
    assert nodes.get(1, "/minio/health/live").headers["x-minio-repair-failed"] == "0"


@pytest.mark.nightly
@fixed_by("multipart-parts-by-majority", fails_on="1.2.0", count=4)
def test_retry_completes_an_upload_whose_part_is_left_on_half_of_the_drives(nodes: Nodes) -> None:
    key, upload, etag = interrupt_completion(nodes, *["untouched", "prepared"] * 2)
    assert eventually(lambda: nodes.complete_upload(2, key, upload, etag).status == 200, 30)
    assert nodes.get(3, key).body == CONTENT
