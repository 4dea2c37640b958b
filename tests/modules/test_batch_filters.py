# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module batch_job starts no job whose filter would select other objects than it names."""

from __future__ import annotations

import pytest

from tests.support.builds import released, unpatched
from tests.support.collection.modules import runner
from tests.support.server import running

TAG, TYPE = {"key": "a", "value": "1"}, {"key": "Content-Type", "value": "image/*"}
FAR = {"bucket": "far", "endpoint": "http://127.0.0.1:1"}


def pull(**wanted):
    return {"replicate": {"source": FAR, "target": {"bucket": "near"}, "flags": {"filter": wanted}}}


def push(kind="minio", **wanted):
    target = {**FAR, "type": kind}
    job = {"source": {"bucket": "near"}, "target": target, "flags": {"filter": wanted}}
    return {"replicate": job}


def rotate(**wanted):
    job = {"bucket": "near", "encryption": {"type": "sse-s3"}, "flags": {"filter": wanted}}
    return {"keyrotate": job}


def expire(**wanted):
    return {"expire": {"bucket": "near", "rules": [{"type": "object", **wanted}]}}


WRONG = {
    "do not match": pull(tags=[TAG]),
    "all entries": push(tags=[TAG], metadata=[TYPE]),
    "old versions": push("s3", tags=[TAG]),
    "swaps": rotate(createdBefore="2020-01-31"),
    "ignores kmskey": rotate(kmskey="old"),
    "after compression": expire(size={"lessThan": "1KiB"}),
    "overlooks": expire(metadata=[{"key": "x-amz-storage-class", "value": "STANDARD"}]),
}
RIGHT = [
    pull(olderThan="1d"),
    push(tags=[TAG], createdAfter="2020-01-31"),
    rotate(metadata=[TYPE]),
    expire(tags=[TAG], metadata=[TYPE]),
]


@pytest.mark.nightly
@pytest.mark.parametrize("build", ["default", "1.5.0", "unpatched"])
def test_filter_is_rejected_only_on_builds_that_apply_it_wrongly(tmp_path, build):
    binary = {"default": str, "1.5.0": lambda: released("1.5.0"), "unpatched": unpatched}[build]()
    with running(tmp_path, executable=binary) as server:
        server.boto3().create_bucket(Bucket="near")
        run = runner(server)
        for words, job in WRONG.items():
            result = run("batch_job", job, check=True)
            assert not result.get("failed") if build == "default" else words in result["msg"]
        for job in RIGHT:
            assert not run("batch_job", job, check=True).get("failed")


def test_metadata_key_that_cannot_match_is_rejected(run):
    result = run("batch_job", expire(metadata=[{"key": "owner", "value": "x"}]), check=True)
    assert "write x-amz-meta-owner" in result["msg"]
