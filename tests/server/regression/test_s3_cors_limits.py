# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bucket's CORS rules hold for odd origins and unread settings, and a preflight costs bounded work."""

from __future__ import annotations

import pytest

from tests.server.regression.test_s3_cors import APP, OTHER, RULES, allowed, preflight
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}


@fixed_by("bucket-cors", **ONE)
def test_preflight_with_too_many_headers_is_refused(nodes: Nodes) -> None:
    must(nodes.set(1, bucket := nodes.bucket(), "cors", RULES))
    for count, length, status in ((200, 20, 200), (1000, 1, 403), (10, 10_000, 403)):
        names = ",".join([f"x-amz-{'a' * length}"] * count)
        assert preflight(nodes, 1, bucket, APP, header=names).status == status, count


@fixed_by("bucket-cors", **ONE)
def test_allowed_null_origin_is_not_widened(nodes: Nodes) -> None:
    must(nodes.set(1, bucket := nodes.bucket(), "cors", RULES.replace(b"https://app.*", b"null")))
    assert allowed(nodes.put(1, f"{bucket}/key", b"x", Origin="null")) == "null"
    assert allowed(nodes.put(1, f"{nodes.bucket()}/key", b"x", Origin="null")) == "*"


@fixed_by("bucket-cors", **ONE)
def test_cors_rules_hold_while_other_settings_are_unreadable(nodes: Nodes) -> None:
    must(nodes.set(1, bucket := nodes.bucket(), "cors", RULES))
    nodes.stop(1)
    settings = nodes.file(1, f".minio.sys/buckets{bucket}/.metadata.bin/xl.meta")
    settings.write_bytes(settings.read_bytes()[:20])
    nodes.start(1)
    assert [allowed(preflight(nodes, 1, bucket, origin)) for origin in (APP, OTHER)] == [APP, ""]
    assert allowed(preflight(nodes, 1, "/absent", OTHER)) == OTHER
