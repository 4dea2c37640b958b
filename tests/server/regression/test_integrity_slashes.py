# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`/a` is stored as `a`. No way to write it replaces an object that was written as `a`."""

from __future__ import annotations

import pytest

from tests.server.regression.ways import REPLICA, WAYS, Write
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must

# Replication and batch jobs take their keys from a listing, which has no leading slash.
CLIENTS = [name for name in WAYS if not name.startswith(("replication", "batch_job"))]


class Slashed(Write):
    @property
    def source(self) -> str:
        return f"{self.sources}/source"


def written(nodes: Nodes, bucket: str, first: str, second: str, way: str) -> int:
    must(nodes.put(1, f"{bucket}/{first}", b"first"))
    return WAYS[way](Slashed(nodes, bucket, second, b"second", nodes.bucket()))


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="1.5.0", pools=2)
def test_no_write_with_a_slash_replaces_the_key_without_it(nodes: Nodes) -> None:
    for bucket in (nodes.bucket(), nodes.bucket(versioned=True)):
        for way in CLIENTS:
            assert written(nodes, bucket, way, f"/{way}", way) == 400, way
            assert nodes.get(1, f"{bucket}/{way}").body == b"first"


@pytest.mark.nightly
@fixed_by("slash-replaces-nothing", fails_on="1.5.0")
def test_each_write_notes_how_its_key_was_written(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for way in CLIENTS:
        assert written(nodes, bucket, f"/{way}", f"/{way}", way) == 200, way
        assert written(nodes, bucket, f"/{way}", way, way) == 200, way
        # A tool that changes metadata uses the listed key, and must not lock the application out.
        status = 200 if way == "copy_onto_itself" else 400
        assert nodes.put(1, f"{bucket}//{way}", b"third").status == status, way


@fixed_by("slash-replaces-nothing", fails_on="1.5.0")
def test_open_upload_with_a_slash_does_not_replace_a_later_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    upload = nodes.begin_upload(1, f"{bucket}//key")
    etag = must(nodes.upload_part(1, f"{bucket}//key", upload, 1, b"second")).etag
    must(nodes.put(1, f"{bucket}/key", b"first"))
    refusal = nodes.complete_upload(1, f"{bucket}/key", upload, etag)
    assert refusal.status == 400 and "remove the slash" in refusal.one("Message")
    assert nodes.get(1, f"{bucket}/key").body == b"first"


@fixed_by("slash-replaces-nothing", passes_unpatched=True)
def test_write_with_a_slash_replaces_a_replica_or_a_deleted_object(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    must(nodes.request(1, "PUT", f"{bucket}/replica", None, REPLICA, b"first"))
    must(nodes.put(1, f"{bucket}/deleted", b"first"))
    must(nodes.delete(1, f"{bucket}/deleted"))
    for key in ("replica", "deleted"):
        assert nodes.put(1, f"{bucket}//{key}", b"second").status == 200
        assert nodes.get(1, f"{bucket}/{key}").body == b"second"
