# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression test of a MinIO patch: in a cluster with several pools, each object is stored in only one pool."""

from __future__ import annotations

from integrity import fixed_by
from nodes import Nodes, must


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
