# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No operation starves beside busy clients, and a download that holds its key delays neither reads nor repairs."""

from __future__ import annotations

import contextlib
import os
import select
import time
from collections.abc import Iterator

import pytest

from tests.server.regression.contention import ENVIRONMENT, LIMIT, Request, clients, measure
from tests.server.regression.downloads import slow_download, without_kept_parts
from tests.support.drives import differing, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
# More than the buffers of a connection take.
LARGE = os.urandom(40 << 20)


@contextlib.contextmanager
def locking_download(nodes: Nodes, key: str) -> Iterator[None]:
    with without_kept_parts(nodes), slow_download(nodes, key, LARGE):
        yield


@fixed_by("writers-get-a-turn", fails_on="1.5.0", environment=ENVIRONMENT)
def test_no_operation_starves_beside_18_clients(nodes: Nodes) -> None:
    with contextlib.closing(measure(nodes)) as rows:
        for load, operation, outcome in rows:
            assert outcome.succeeded, f"{operation} while clients {load}: {outcome.response}"


@fixed_by("writers-get-a-turn", fails_on="1.5.0", count=4)
def test_writer_gets_its_turn_where_half_of_the_lockers_admit_a_reader(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", PROBE))
    with clients(nodes, [Request("GET", key)]) as await_load:
        for _round in range(5):
            await_load()
            assert nodes.request(1, "PUT", key, body=PROBE, timeout=LIMIT).status == 200


@fixed_by("writers-get-a-turn", passes_unpatched=True)
def test_reads_pass_a_write_that_waits_for_a_slow_download(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", LARGE))
    with locking_download(nodes, key):
        write, end = nodes.send(2, "PUT", key, body=b"new"), time.monotonic() + 8
        while time.monotonic() < end:
            assert nodes.request(3, "HEAD", key, timeout=5).status == 200
            time.sleep(0.1)
        assert not select.select([write], [], [], 0)[0]
    assert receive(write, "PUT").status == 200


@pytest.mark.parametrize("older", [False, True], ids=["missing", "older"])
@pytest.mark.parametrize("healer", ["repair", "heal"])
@fixed_by("heal-beside-readers", fails_on="1.5.0", environment=NO_SCANNER)
def test_shard_is_rebuilt_during_a_slow_download(nodes: Nodes, healer: str, older: bool) -> None:
    key = f"{(bucket := nodes.bucket())}/key"
    if older:
        must(nodes.put(1, key, PROBE))
    with contextlib.ExitStack() as download:
        if healer == "repair":
            nodes.kill(3)
            must(nodes.put(1, key, LARGE))
            download.enter_context(locking_download(nodes, key))
            nodes.start(3)
        else:
            # The damage comes after the start of the read, which would queue a repair.
            with missed(nodes, key, 3):
                must(nodes.put(1, key, LARGE))
                download.enter_context(locking_download(nodes, key))
            options = b'{"recursive": true, "scanMode": 1}'
            must(nodes.request(1, "POST", f"/minio/admin/v3/heal{bucket}", body=options))
        assert eventually(lambda: not differing(nodes, key))
        assert eventually(lambda: not any(map(nodes.pending, nodes.all)))
        nodes.await_lock(key)
    nodes.kill(1)
    assert eventually(lambda: nodes.get(3, key).body == LARGE)
