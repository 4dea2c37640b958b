# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The audit log misses no node, and the scrub blocks no reader."""

from __future__ import annotations

import os
import threading

import pytest

from tests.support.drives import injected
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize("queue", ["", "queue", "log1/below-a-file"])
@fixed_by("audit-on-every-node", fails_on="1.2.0", own=True)
def test_new_audit_webhook_gets_the_entries_of_every_node(nodes: Nodes, queue: str) -> None:
    receiver, bucket = Receiver(), nodes.bucket()
    folder = [f"queue_dir={nodes.directory / queue}"] if queue else []
    nodes.mc(
        1, "admin", "config", "set", "s3", "audit_webhook:siem", f"endpoint={receiver.url}", *folder
    )
    for node in nodes.all:
        assert nodes.put(node, f"{bucket}/{node}", b"x").status == 200
    assert eventually(
        lambda: {"1", "2", "3"} <= {entry.get("api", {}).get("object") for entry in receiver.events}
    )


@fixed_by("audit-on-every-node", passes_unpatched=True, own=True)
def test_other_settings_reach_every_node_without_a_restart(nodes: Nodes) -> None:
    bucket, change = nodes.bucket(), ("admin", "config", "set", "s3")
    nodes.mc(1, *change, "compression", "enable=on", "extensions=.txt")
    nodes.mc(1, *change, "api", "object_max_versions=2")
    versioned = nodes.bucket(versioned=True)
    for node in nodes.all:
        must(nodes.put(node, f"{bucket}/{node}.txt", bytes(1 << 20)))
        assert b"compression" in nodes.file(1, f"{bucket}/{node}.txt/xl.meta").read_bytes()
        assert [nodes.put(node, f"{versioned}/{node}", b"x").status for _ in "123"] == [
            200,
            200,
            400,
        ]


@fixed_by("scrub-blocks-no-reader", fails_on="1.2.0")
def test_object_is_readable_while_a_deep_heal_waits_for_its_shard(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/large", os.urandom(8 << 20)))
    (part,) = nodes.file(3, f"{bucket}/large").glob("*/part.1")
    heal = threading.Thread(target=nodes.heal, args=(bucket, True))
    # A delayed open stands for the read of a huge shard.
    with injected(nodes, 3, "openat:delay_exit=12s", part) as trace:
        heal.start()
        until("the heal to open the shard", lambda: part.name in trace.read_text(), 30)
        status = nodes.request(2, "HEAD", f"{bucket}/large", timeout=5).status
        waiting = heal.is_alive()
    heal.join()
    until("a heal that was still waiting", lambda: waiting, 1)
    assert status == 200


@fixed_by("scrub-blocks-no-reader", passes_unpatched=True)
def test_deep_heal_repairs_bit_rot_in_a_large_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/large", os.urandom(8 << 20)))
    for node in nodes.all:
        (part,) = nodes.file(node, f"{bucket}/large").glob("*/part.1")
        shard = part.read_bytes()
        part.write_bytes(shard[:-1] + bytes([shard[-1] ^ 1]))
        nodes.heal(bucket, deep=True)
        assert part.read_bytes() == shard
