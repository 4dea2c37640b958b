# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Version 3 of the metrics has the right values and units."""

from __future__ import annotations

import json
import re

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
PUBLIC = {"MINIO_PROMETHEUS_AUTH_TYPE": "public", "MINIO_SCANNER_SPEED": "fastest"}


@fixed_by(
    "metrics-show-causes", fails_on="2.0.0", count=1, standalone=["drive"], environment=PUBLIC
)
def test_metrics_of_a_bucket_have_its_quota_traffic_and_age(nodes: Nodes) -> None:
    def value(path: str, name: str) -> float:
        text = must(nodes.request(1, "GET", f"/minio/{path}", keys=None)).body.decode()
        return float([*re.findall(rf"(?m)^minio_\w+_{name}(?:{{.*}})? (\S+)$", text), 0][0])

    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", PROBE))
    quota = json.dumps({"size": 10**6, "quotatype": "hard"}).encode()
    path = "/minio/admin/v3/set-bucket-quota"
    must(nodes.request(1, "PUT", path, {"bucket": bucket[1:]}, body=quota))
    until(
        "the scanner",
        lambda: bucket[1:].encode() in nodes.get(1, "/minio/admin/v3/datausageinfo").body,
    )
    usage, api = "metrics/v3/cluster/usage/buckets", f"metrics/v3/bucket/api{bucket}"
    assert {
        "quota": value(usage, "quota_total_bytes") == 10**6,
        "quota in version 2": value("v2/metrics/bucket", "quota_total_bytes") == 10**6,
        "age": 0 < value(usage, "since_last_update_seconds") < 600,
        "traffic": value(api, "received_bytes") >= len(PROBE) > value(api, "sent_bytes"),
    } == dict.fromkeys(("quota", "quota in version 2", "age", "traffic"), True)
