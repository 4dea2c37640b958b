# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The forced removal of a bucket deletes its data in the tier, also on a server that would leave it there."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import removal
from tests.server.regression.test_integrity_lifecycle import add_cold_tier, put_tiered
from tests.server.regression.test_integrity_listings import FAST_SCANNER
from tests.support.builds import released
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly


def test_force_deletes_the_tiered_versions_of_all_pages(second, tmp_path, monkeypatch):
    monkeypatch.setattr(removal, "PAGE", 2)
    with Nodes(tmp_path, executable=released("1.5.0"), environment=FAST_SCANNER) as nodes:
        bucket = nodes.bucket(versioned=True)
        tiered = add_cold_tier(nodes, bucket, second)
        for key in ("a b+&", "many", "many", "many", "marked", "z"):
            put_tiered(nodes, f"{bucket}/{key}")
        must(nodes.delete(1, f"{bucket}/marked"))
        must(nodes.put(1, f"{bucket}/not-in-xml\x01/", b""))
        options = {"name": bucket[1:], "state": "absent", "force": True}
        options |= {"endpoint": nodes.url(1), "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        result = execute("bucket", options, False)
        assert result.get("changed"), result
        assert nodes.request(1, "HEAD", bucket).status == 404
        assert eventually(lambda: not tiered())
