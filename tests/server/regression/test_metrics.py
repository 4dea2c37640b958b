# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The metrics show a full drive, wrong keys and the right bucket. tests/alerts follows them to their alerts."""

from __future__ import annotations

import contextlib
import re
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.drives import mounted
from tests.support.endpoint import ACCESS_KEY
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "drives": 3, "environment": {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}}


def metric(nodes: Nodes, name: str) -> float:
    text = nodes.request(1, "GET", "/minio/v2/metrics/cluster", keys=None).body.decode()
    return float(re.findall(rf"(?m)^minio_{name}{{.*}} (\S+)$", text)[0])


@fixed_by("metrics-show-causes", fails_on="1.3.0", standalone=["old", "new"], **ONE)
def test_usable_capacity_follows_the_fullest_drive_of_each_pool(nodes: Nodes) -> None:
    nodes.stop(1)
    with contextlib.ExitStack() as stack:
        for pool, sizes in ((1, (200, 200, 100)), (2, (300, 300, 300))):
            for drive, size in enumerate(sizes, 1):
                stack.enter_context(
                    mounted(nodes.drive(1, drive, pool), "-ttmpfs", f"-osize={size}M", "tmpfs")
                )
        (nodes.drive(1, 3) / ".ballast").write_bytes(bytes(80 << 20))
        nodes.start(1)
        found = [
            metric(nodes, f"cluster_capacity_usable_{kind}_bytes") / 2**20
            for kind in ("total", "free")
        ]
        free = sum(shutil.disk_usage(nodes.drive(1, 3, pool)).free for pool in (1, 2)) / 2**20
        assert found == pytest.approx([2 * (100 + 300), 2 * free], abs=10)


@fixed_by("metrics-show-causes", fails_on="1.3.0", **ONE)
def test_wrong_keys_count_as_rejected_and_anonymous_requests_do_not(nodes: Nodes) -> None:
    for keys in ((ACCESS_KEY, "the-old-secret"), ("deleted-user", "any-secret"), None):
        for method in ("GET", "HEAD"):
            nodes.request(1, method, "/probe/key", keys=keys)
    assert metric(nodes, "s3_requests_rejected_auth_total") == 4


@fixed_by("metrics-show-causes", fails_on="1.3.0", **ONE)
def test_concurrent_scrapes_get_the_metrics_of_their_own_bucket(nodes: Nodes) -> None:
    def scrape(bucket: str) -> tuple[str, ...]:
        answer = nodes.request(1, "GET", f"/minio/metrics/v3/bucket/api/{bucket}", keys=None)
        return bucket, *set(re.findall(r'bucket="(.*?)"', answer.body.decode()))

    buckets = [nodes.bucket() for _ in range(8)]
    for bucket in buckets:
        nodes.put(1, f"{bucket}/key", b"x")
    names = [bucket.lstrip("/") for bucket in buckets]
    with ThreadPoolExecutor(len(names)) as pool:
        assert set(pool.map(scrape, names * 200)) == {(name, name) for name in names}
