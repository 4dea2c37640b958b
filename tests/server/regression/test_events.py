# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The event of each acknowledged change reaches a target that has a queue_dir. The checker adds power losses."""

from __future__ import annotations

import re
import threading
from pathlib import Path

import pytest

from tests.support.integrity import fixed_by
from tests.support.network import free_port
from tests.support.nodes import Nodes, takes_writes
from tests.support.s3 import must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

RULE = (
    "<NotificationConfiguration><QueueConfiguration><Queue>arn:minio:sqs::{}:webhook</Queue>"
    "<Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event></QueueConfiguration></NotificationConfiguration>"
)
# Each node has its own queue, so one server is enough.
ONE = {"count": 1, "standalone": ["drive"], "environment": {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}}
nightly = pytest.mark.nightly


def subscribe(nodes: Nodes, name: str = "OCR", queue: str = "queue") -> tuple[str, Receiver]:
    """Give the server a target, and a bucket that notifies it."""
    receiver = Receiver()
    settings = {
        "ENABLE": "on",
        "ENDPOINT": receiver.url,
        "QUEUE_DIR": queue and str(nodes.directory / queue),
    }
    nodes.environment |= {f"MINIO_NOTIFY_WEBHOOK_{k}_{name}": v for k, v in settings.items()}
    nodes.restart()
    bucket = nodes.bucket()
    must(nodes.set(1, bucket, "notification", RULE.format(name).encode()))
    return bucket, receiver


def upload(nodes: Nodes, bucket: str, count: int) -> set[str]:
    keys = [f"{bucket}/{number}" for number in range(count)]
    return {key for key in keys if must(nodes.put(1, key, b"x"))}


def queued(nodes: Nodes) -> list[Path]:
    return list(nodes.directory.glob("queue/*/*.event"))


def metric(nodes: Nodes, name: str) -> int:
    text = nodes.request(1, "GET", "/minio/v2/metrics/node", keys=None).body.decode()
    return sum(map(int, re.findall(rf"(?m)^minio_notify_target_{name}{{.*}} (\d+)$", text)))


@pytest.mark.parametrize("end", ["kill", pytest.param("stop", marks=nightly)])
@fixed_by("durable-events", fails_on="1.3.0", **ONE)
def test_events_of_a_bulk_delete_survive_the_end_of_the_server(nodes: Nodes, end: str) -> None:
    bucket, receiver = subscribe(nodes)
    keys = upload(nodes, bucket, 300)
    until("the first events", lambda: receiver.objects() == keys and not queued(nodes))
    receiver.events.clear()
    must(nodes.delete_all(1, bucket, [(key.split("/")[2], "") for key in keys]))
    getattr(nodes, end)(1)
    nodes.start(1)
    assert eventually(lambda: receiver.objects() == keys), len(receiver.objects())


@nightly
@fixed_by("durable-events", fails_on="1.3.0", **ONE)
def test_damaged_queue_files_are_set_aside_and_counted(nodes: Nodes) -> None:
    bucket, receiver = subscribe(nodes)
    receiver.answer = lambda _event: 503
    upload(nodes, bucket, 10)
    until("the queue", lambda: len(queued(nodes)) == 10)
    nodes.kill(1)
    damaged = dict(zip(queued(nodes), (b"", bytes(900), b'{"eventName": "s3')))
    for file, content in damaged.items():
        file.write_bytes(content)
    receiver.answer = lambda _event: 200
    nodes.start(1, wait=False)
    assert eventually(lambda: takes_writes(nodes.url(1)) and not queued(nodes))
    assert len(receiver.objects()) == 7
    assert eventually(
        lambda: (metric(nodes, "set_aside_events"), metric(nodes, "queue_length")) == (3, 0)
    )
    assert all(file.name in nodes.log(1) for file in damaged)


@nightly
@pytest.mark.parametrize("status", [422, 500])
@fixed_by("durable-events", fails_on="1.3.0", **ONE)
def test_refused_event_blocks_no_other_and_is_retried(nodes: Nodes, status: int) -> None:
    bucket, receiver = subscribe(nodes)
    receiver.answer = lambda event: status if "bad" in event["Key"] else 200
    must(nodes.put(1, f"{bucket}/bad scan.pdf", b"x"))
    until("the queue", lambda: queued(nodes))
    keys = upload(nodes, bucket, 5)
    assert eventually(lambda: receiver.objects() == keys)
    assert re.search(f"is set aside.*{bucket[1:]}/bad scan.pdf", nodes.log(1))
    assert eventually(lambda: metric(nodes, "set_aside_events") == 1)
    receiver.answer = lambda _event: 200
    nodes.restart()
    assert eventually(lambda: f"{bucket}/bad scan.pdf" in receiver.objects())
    assert eventually(lambda: metric(nodes, "set_aside_events") == 0)


@nightly
@fixed_by("durable-events", passes_unpatched=True, **ONE)
def test_events_keep_their_order_through_an_outage_of_the_receiver(nodes: Nodes) -> None:
    bucket, receiver = subscribe(nodes)
    statuses = iter([503, 401, 429, 502, 403])
    receiver.answer = lambda _event: next(statuses, 200)
    keys = upload(nodes, bucket, 5)
    assert eventually(lambda: receiver.objects() == keys, 60)
    assert [f"/{event['Key']}" for event in receiver.events] == sorted(keys)


@nightly
@pytest.mark.parametrize("queue", ["queue", ""])
@fixed_by("durable-events", fails_on="1.3.0", **ONE)
def test_hung_receiver_delays_no_other_target(nodes: Nodes, queue: str) -> None:
    nodes.environment["GOMAXPROCS"] = "2"
    (bucket, healthy), (other, hung) = subscribe(nodes, queue=queue), subscribe(nodes, "HUNG", "")
    hung.answer = lambda _event: threading.Event().wait(50) or 503
    upload(nodes, other, 10)
    keys = upload(nodes, bucket, 10)
    assert eventually(lambda: healthy.objects() == keys, 15)


@nightly
@fixed_by("durable-events", fails_on="1.3.0", **ONE)
def test_target_with_an_unusable_queue_disables_no_other(nodes: Nodes) -> None:
    bucket, receiver = subscribe(nodes)
    subscribe(nodes, "BROKEN")
    nodes.environment["MINIO_NOTIFY_WEBHOOK_QUEUE_DIR_BROKEN"] = f"{nodes.directory}/log1/below"
    nodes.restart()
    keys = upload(nodes, bucket, 1)
    assert eventually(lambda: receiver.objects() == keys, 15)


@nightly
@fixed_by("kafka-batch-once", fails_on="1.3.0", **ONE)
def test_kafka_batch_with_one_event_is_queued_once(nodes: Nodes) -> None:
    # The broker is down, so the queue shows all that it would get.
    settings = {
        "ENABLE": "on",
        "BROKERS": f"127.0.0.1:{free_port()}",
        "TOPIC": "events",
        "QUEUE_DIR": str(nodes.directory / "queue"),
        "BATCH_SIZE": "10",
        "BATCH_COMMIT_TIMEOUT": "1s",
    }
    nodes.environment |= {f"MINIO_NOTIFY_KAFKA_{k}_OCR": v for k, v in settings.items()}
    nodes.restart()
    bucket, rule = nodes.bucket(), RULE.format("OCR").replace(":webhook", ":kafka")
    must(nodes.set(1, bucket, "notification", rule.encode()))
    for count in (1, 2):
        must(nodes.put(1, f"{bucket}/{count}", b"x"))
        assert eventually(lambda count=count: len(queued(nodes)) == count)
        assert not eventually(lambda count=count: len(queued(nodes)) > count, 3)
