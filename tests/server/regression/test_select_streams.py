# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An S3 Select query holds no more than a batch, blocks no writer while it arrives, and ends with its request."""

from __future__ import annotations

import gzip
import time

import pytest

from tests.server.regression.floods import MIB, Meter, signed
from tests.server.regression.test_read_policies import SELECT
from tests.server.regression.test_select import CSV, DOCUMENT, GZIP, LINES, ONE, outcome, query
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive

pytestmark = pytest.mark.nightly


@fixed_by("bounded-select", **ONE)
def test_many_large_or_deep_results_cost_bounded_memory(nodes: Nodes) -> None:
    meter, path = Meter(nodes), f"{nodes.bucket()}/object"
    deep = b'{"a":' * 99 + b'"%s"' % (b"x" * 4 * MIB) + b"}" * 99
    for name, content, reads in (
        ("large", gzip.compress(b"x" * 3 * MIB + b"\n") * 100, CSV),
        ("deep", gzip.compress(deep), DOCUMENT),
    ):
        must(nodes.put(1, path, content))
        meter.holds(name, lambda r=reads: query(nodes, path, "select * from s3object", GZIP + r))
    assert not meter.faults


@fixed_by("bounded-select", **ONE)
def test_failed_query_sends_its_records_and_ends_its_writer(nodes: Nodes) -> None:
    must(
        nodes.put(
            1, path := f"{nodes.bucket()}/object", b'{"a":[1,2],"b":[1,3]}\n{"a":[1,2],"b":[1]}\n'
        )
    )
    # The comparison of the last row panics.
    answer = query(nodes, path, "select s.a from s3object s where s.b != s.a", LINES)
    assert answer.status == 200 and b'{"a":[1,2]}' in answer.body
    assert outcome(answer) == "InternalError"
    time.sleep(1.5)  # A writer sends a keep-alive message each second.
    assert nodes.get(1, path).status == 200


@fixed_by("bounded-select", **ONE)
def test_query_that_still_arrives_blocks_no_upload(nodes: Nodes) -> None:
    must(nodes.put(1, path := f"{nodes.bucket()}/object", b"old\n"))
    asked = {"select": "", "select-type": "2"}
    headers = signed("POST", f"{nodes.url(1)}{path}?select=&select-type=2", {}, ROOT_USER)
    slow = nodes.send(1, "POST", path, asked, headers, SELECT, keys=None, only=10)
    time.sleep(0.5)  # A single server does not list its locks.
    assert nodes.request(1, "PUT", path, body=b"new\n", timeout=10).status == 200
    slow.sendall(SELECT[10:])
    assert outcome(receive(slow)) == b"new\n"


@fixed_by("CVE-2026-39414", **ONE | {"fails_on": ""})
def test_endless_line_costs_bounded_memory(nodes: Nodes) -> None:
    meter, path = Meter(nodes), f"{nodes.bucket()}/object"
    must(nodes.put(1, path, gzip.compress(b'{"a":"') + gzip.compress(b"x" * MIB) * 200))
    meter.holds("line", lambda: query(nodes, path, "select * from s3object", GZIP + LINES))
    assert not meter.faults
