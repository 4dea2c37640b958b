# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The load generator of tests/resilience detects lost, corrupt and resurrected objects and outages."""

from __future__ import annotations

import time

import pytest

from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.load import ABSENT, Load, Worker
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly


@pytest.fixture
def server(tmp_path):
    with running(tmp_path) as started:
        yield started


def load(server, **options) -> Load:
    return Load(server.url, ACCESS_KEY, SECRET_KEY, rate=None, **options)


def test_load_generator_reports_no_problems_for_a_healthy_server(server):
    with load(server) as run:
        assert eventually(lambda: len(run.successes) > 100, 120)
        assert eventually(lambda: {ABSENT} in list(run.workers[0].may.values()))
    report = run.report()
    assert report.problems(failed=0) == []
    assert report.requests > 100 and report.deleted > 0
    assert report.objects >= sum(len(worker.kept) for worker in run.workers) > 0
    run.remove()


def test_load_generator_reports_lost_corrupt_and_reappearing_objects(server):
    with load(server) as run:
        assert eventually(lambda: {ABSENT} in list(run.workers[0].may.values()))
    s3, worker = server.boto3(), run.workers[0]
    lost, changed = worker.live()[:2]
    s3.delete_object(Bucket=run.bucket, Key=lost)
    s3.put_object(Bucket=run.bucket, Key=changed, Body=b"something else")
    deleted = next(key for key, may in worker.may.items() if may == {ABSENT})
    s3.put_object(Bucket=run.bucket, Key=deleted, Body=b"back again")
    report = run.report(patience=0)
    assert sorted(report.lost) == sorted([f"{lost}: missing", f"{changed}: corrupt"])
    assert report.returned == [deleted]
    assert len(report.problems()) == 2
    run.remove()


def test_load_generator_reports_the_error_count_and_duration_of_an_outage(tmp_path):
    with running(tmp_path) as server, load(server) as run:
        assert eventually(lambda: bool(run.successes))
        server.process.kill()
        # Keep the outage going for 2 s, so that it clearly exceeds the normal gap between two successful requests.
        time.sleep(2)
        assert eventually(
            lambda: (
                ("GET", "EndpointConnectionError")
                in [(failure.operation, failure.kind) for failure in list(run.failures)]
            )
        )
    report = run.report(patience=0)
    assert report.gap >= run.ended - max(run.successes) > 0
    assert report.failed["GET: EndpointConnectionError"] > 0
    assert len(report.lost) >= report.objects


@pytest.mark.parametrize(
    ("history", "read", "verdict"),
    [
        ([("acknowledge", "one")], "one", ""),
        ([("acknowledge", "one")], ABSENT, "missing"),
        ([("acknowledge", "one"), ("acknowledge", "two")], "one", "stale"),
        ([("acknowledge", "one"), ("acknowledge", "two")], "three", "corrupt"),
        ([("acknowledge", "one"), ("acknowledge", ABSENT)], "one", "returned"),
        ([("acknowledge", "one"), ("doubt", "two")], "one", ""),
        ([("acknowledge", "one"), ("doubt", "two")], "two", ""),
        ([("acknowledge", "one"), ("doubt", ABSENT)], ABSENT, ""),
        ([("doubt", "one")], ABSENT, ""),
        ([("doubt", "one")], "two", "corrupt"),
    ],
)
def test_load_generator_checks_each_read_against_the_acknowledged_writes_of_its_key(
    history, read, verdict
):
    worker = Worker(0, None)
    for step, digest in history:
        getattr(worker, step)("key", digest)
    assert worker.check_read("key", read) == verdict
