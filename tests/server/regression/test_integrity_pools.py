# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of a MinIO patch: in a cluster with several pools, each object has one pool and one lock."""

from __future__ import annotations

import http.client
import json

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must


@fixed_by("one-pool-per-object", pools=2)
def test_conditional_put_finds_the_existing_object_in_a_cluster_with_two_pools(
    nodes: Nodes,
) -> None:
    """The test repeats the PUT, because unpatched MinIO picks a random pool each time and could pass by chance."""
    bucket = nodes.bucket()
    key = f"{bucket}/key"
    etag = must(nodes.put(1, key, b"first")).etag
    for turn in range(15):
        node = turn % 3 + 1
        assert nodes.put(node, key, b"x", if_none_match="*").status == 412
        replaced = nodes.put(node, key, b"%d" % turn, if_match=etag)
        assert replaced.status == 200
        assert nodes.put(node, key, b"x", if_match=etag).status == 412
        etag = must(nodes.put(node, key, b"plain %d" % turn)).etag
    assert len(list(nodes.directory.glob(f"pool*-node1-drive1{key}/xl.meta"))) == 1
    must(nodes.delete(2, key))
    assert nodes.get(3, key).status == 404


@fixed_by("one-pool-per-object", pools=2)
def test_heal_with_two_pools_causes_no_lock_contention(nodes: Nodes) -> None:
    """Each lock conflict costs up to 250 ms, which slows a heal to a few objects per second."""
    bucket, objects = nodes.bucket(), 50
    for number in range(objects):
        must(nodes.put(1, f"{bucket}/{number}", b"content"))
    query = {"internal": "true", "s3": "true"}
    with nodes.send(1, "GET", "/minio/admin/v3/trace", query) as connection:
        trace = http.client.HTTPResponse(connection)
        trace.begin()
        nodes.heal(bucket)
        nodes.get(1, f"{bucket}/end-of-trace")
        requests = 0
        while b"end-of-trace" not in (line := trace.readline()):
            call = json.loads(line)
            requests += (call["funcname"], call["nodename"]) == ("lockR.LockLock", nodes.address(2))
    # Each object is locked twice: to remove abandoned parts, and to heal it.
    assert 2 * objects <= requests < 3 * objects
