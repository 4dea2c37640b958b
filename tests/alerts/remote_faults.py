# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of replicas, tiers and the receivers of events."""

from __future__ import annotations

import contextlib
import time

from tests.support.collection.modules import account, module
from tests.support.drives import injected, mounted
from tests.support.load import repeating
from tests.support.replicas import link_sites, other_site, replicate
from tests.support.s3 import must
from tests.support.waiting import until
from tests.support.webhook import Receiver


def _writing(nodes, bucket, pause=3):
    return repeating(lambda node: nodes.put(node, f"{bucket}/{time.time()}", b"x"), [1], pause)


def replica_off(_monitor, nodes):
    with other_site(nodes) as site:
        bucket, address = replicate(nodes, site), site.address(1)
    with _writing(nodes, bucket):
        yield [address]


def replica_refuses_writes(_monitor, nodes):
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        must(site.delete(1, bucket))
        with _writing(nodes, bucket):
            yield [bucket[1:]]


def replica_too_slow(_monitor, nodes):
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        nodes.mc(
            1,
            *"admin config set s3 api replication_priority=slow replication_max_workers=1".split(),
        )
        with injected(site, 1, "fdatasync:delay_enter=2s"), _writing(nodes, bucket, 0.3):
            yield []


def linked_site_refuses_writes(_monitor, nodes):
    with other_site(nodes) as site, contextlib.ExitStack() as stack:
        link_sites(nodes, site)
        until("the bucket", site.file(1, "/probe").exists)
        for drive in (1, 2):
            folder = site.drive(1, drive) / "probe"
            stack.enter_context(mounted(folder, "--bind", "-r", folder))
        yield [site.address(1)]


def tier_hangs(_monitor, nodes):
    with other_site(nodes) as cold:
        rule = {"id": "all", "transition_days": 0, "transition_tier": "COLD"}
        tier = {"name": "COLD", "type": "minio", "bucket": cold.bucket()[1:], **account(cold)}
        module(
            nodes,
            "apply",
            manifest={"tiers": [tier], "buckets": [{"name": "old", "lifecycle": [rule]}]},
        )
        cold.freeze(1)
        for number in range(200):
            must(nodes.put(1, f"/old/{number}", b"x"))
        yield ["COLD"]


def audit_receiver_fails(_monitor, nodes):
    receiver = Receiver()
    nodes.mc(1, "admin", "config", "set", "s3", "audit_webhook:siem", f"endpoint={receiver.url}")
    receiver.answer = lambda _event: 500
    yield ["cannot deliver its log"]


def event_receiver_fails(monitor, nodes):
    receiver = Receiver()
    nodes.environment |= receiver.equipment
    monitor.restart(*nodes.all)
    nodes.mc(1, "event", "add", "s3/probe", "arn:minio:sqs::PRIMARY:webhook")
    receiver.answer = lambda _event: 500
    yield ["PRIMARY"]
