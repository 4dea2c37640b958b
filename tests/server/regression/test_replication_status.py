# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The replication status of a version is what most drives say."""

from __future__ import annotations

import pytest

from tests.server.regression.test_integrity_replicas import tag
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import backlog, other_site, replicate, version_ids
from tests.support.s3 import TAGS, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly


@fixed_by("replication-status-by-majority", fails_on="1.5.0", environment=NO_SCANNER)
def test_backlog_drops_a_version_whose_status_one_drive_has_missed(nodes: Nodes) -> None:
    """Each drive misses the status of another key, so the order of the drives does not matter."""
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        files = {f"{bucket}/{n}": nodes.file(n, f"{bucket}/{n}/xl.meta") for n in nodes.all}

        def tag_all() -> dict[str, bytes]:
            for key in files:
                must(nodes.set(1, key, "tagging", TAGS % b"done"))
            until(
                "the first tries", lambda: all(b"FAILED" in f.read_bytes() for f in files.values())
            )
            return {key: file.read_bytes() for key, file in files.items()}

        for key in files:
            must(nodes.put(1, key, b"x"))
        until("the replicas", lambda: len(version_ids(site, bucket)) == len(files))
        until("an empty backlog", lambda: not backlog(nodes, bucket).get("versions"))
        site.kill(1)
        missed = tag_all()
        tag_all()
        until("a backlog", lambda: backlog(nodes, bucket).get("versions") == len(files))
        for key, file in files.items():
            file.write_bytes(missed[key])
        site.start(1)
        until("the tags", lambda: {tag(site, key) for key in files} == {"done"})
        assert eventually(lambda: not backlog(nodes, bucket).get("versions"), 60)
