# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of nodes, drives and clients."""

from __future__ import annotations

import contextlib
import shutil
import subprocess
import time

import pytest

from tests.alerts import WATCH
from tests.modules.test_healer import Healers
from tests.support.builds import unpatched
from tests.support.drives import fill, injected, mounted
from tests.support.endpoint import ACCESS_KEY
from tests.support.load import repeating
from tests.support.network import black_hole
from tests.support.nodes import NO_SCANNER
from tests.support.s3 import must, receive
from tests.support.waiting import eventually, until


def host_off(monitor, _nodes):
    monitor.power_off(1)
    yield ["minio1"]
    monitor.power_on(1)
    assert eventually(lambda: monitor.messages("resolved"), WATCH * monitor.pace)


def two_hosts_off(monitor, nodes):
    monitor.power_off(1, 2)
    yield ["minio1", "minio2"]
    assert monitor.messages("resolved") == []


def crash_loop(_monitor, nodes):
    for _ in range(5):
        nodes.kill(2)
        nodes.start(2)
        time.sleep(15)
    yield ["minio2"]


def drive_lost(_monitor, nodes):
    (empty := nodes.directory / "empty").mkdir()
    with mounted(nodes.drive(2), "--bind", "-r", empty):
        yield [f"{nodes.drive(2)} on minio2"]


def drive_errors(_monitor, nodes):
    must(nodes.put(1, "/probe/bad", b"x"))
    with injected(nodes, 2, "openat:error=EIO", nodes.file(2, "/probe/bad/xl.meta")):
        must(nodes.get(2, "/probe/bad"))
    yield [f"{nodes.drive(2)} on minio2"]


def one_drive_full(_monitor, nodes):
    subprocess.run(["fallocate", "-l", "470M", nodes.drive(3) / ".ballast"], check=True)
    yield [f"{nodes.drive(3)} on minio3"]


def bucket_near_quota(_monitor, nodes):
    bucket = nodes.bucket()
    nodes.mc(1, "quota", "set", f"s3{bucket}", "--size", "1MB")
    must(nodes.put(1, f"{bucket}/key", bytes(900_000)))
    yield [f"{bucket[1:]} of oracle1 uses 90 %"]


def wrong_keys(_monitor, nodes):
    # Neither client exceeds the threshold alone.
    keys = [(ACCESS_KEY, "the-old-secret"), ("deleted-user", "any-secret")]
    with repeating(lambda pair: nodes.request(1, "GET", "/probe/key", keys=pair), keys, 1.1):
        yield ["minio1"]


def slow_uploads_deep_scrub_rolling_restart(_monitor, nodes):
    def upload(node):
        link = nodes.send(node, "PUT", "/probe/slow", None, {}, b"slow", only=1)
        time.sleep(3)
        link.sendall(b"low")
        must(receive(link))

    for node in nodes.all:
        nodes.stop(node)
        nodes.start(node)
        nodes.await_repairs()
    with repeating(upload, [1], 0):
        nodes.heal("/probe", deep=True)
        yield []


def cluster_at_85_percent(_monitor, nodes):
    subprocess.run(["fallocate", "-l", "425M", nodes.drive(3) / ".ballast"], check=True)
    yield [f"{nodes.drive(3)} on minio3"]


def fast_growth(_monitor, nodes):
    subprocess.run(["fallocate", "-l", "270M", nodes.drive(3) / ".ballast"], check=True)
    yield ["will be full"]


def over_100_buckets(_monitor, nodes):
    for number in range(102):
        must(nodes.put(1, f"/z-{number}", b""))
        must(nodes.put(1, f"/z-{number}/key", b"x"))
    yield ["'3 buckets of oracle1"]


def drive_refuses_repairs(_monitor, nodes):
    folder = nodes.file(2, bucket := nodes.bucket())
    with mounted(folder, "--bind", "-r", folder):
        must(nodes.put(1, f"{bucket}/key", b"x"))
        yield []


def object_left_on_one_drive(_monitor, nodes):
    must(nodes.put(1, key := f"{nodes.bucket()}/key", b"x"))
    for node in (1, 3):
        shutil.rmtree(nodes.file(node, key))
    nodes.heal(key)
    yield ["minio2 of oracle1 has set aside"]


@contextlib.contextmanager
def _uploading(nodes, node, count):
    links = [
        nodes.send(node, "PUT", f"/probe/long-{n}", body=bytes(9999), only=1) for n in range(count)
    ]
    with repeating(lambda _: [link.sendall(bytes(1)) for link in links], pause=2):
        yield


def new_drive_heals_slowly(_monitor, nodes):
    fill(nodes, nodes.bucket(), range(900))
    # MinIO throttles the healing only while the node has `max_io` requests.
    nodes.mc(1, *"admin config set s3 heal drive_workers=1 max_io=1 max_sleep=1s".split())
    with _uploading(nodes, 2, 2):
        subprocess.run(["find", nodes.drive(2), "-mindepth", "1", "-delete"], check=False)
        yield []


def link_between_two_nodes_lost(_monitor, nodes):
    # One node of each pair opens their connection.
    for cut, other in ((1, 2), (2, 1)):
        with injected(nodes, cut, "connect:error=EHOSTUNREACH"):
            nodes.kill(other)
            nodes.start(other, wait=False)
            time.sleep(15)
            if nodes.request(cut, "GET", "/minio/admin/v3/info").body.count(b'"state":"offline"'):
                yield []
                return


def most_drives_slow(_monitor, nodes):
    must(nodes.put(1, "/probe/slow", b"x"))
    with contextlib.ExitStack() as stack:
        for node in (1, 2):
            file = nodes.file(node, "/probe/slow/xl.meta")
            stack.enter_context(injected(nodes, node, "openat:delay_enter=2s", file))
        with repeating(lambda node: nodes.get(node, "/probe/slow"), [3], 1):
            yield ["getobject"]


def too_many_requests(_monitor, nodes):
    nodes.mc(1, *"admin config set s3 api requests_max=40".split())
    with _uploading(nodes, 2, 38):
        yield ["minio2 is close"]


def many_requests_fail(_monitor, nodes, pause=1):
    # The cluster has no key for this encryption, and responds with 501.
    def upload(node):
        nodes.put(node, "/probe/secret", b"x", x_amz_server_side_encryption="AES256")

    with repeating(upload, [1], pause):
        yield ["fail"]


def one_rare_operation_fails(monitor, nodes):
    with repeating(lambda node: nodes.request(node, "HEAD", "/probe"), [1], 0.05):
        yield from many_requests_fail(monitor, nodes, 20)


def scanner_stops(monitor, nodes):
    until("a scan", lambda: monitor.prometheus.query("minio_usage_last_activity_nano_seconds"), 180)
    nodes.environment |= NO_SCANNER
    monitor.restart(*nodes.all)
    yield []


def upgrade_interrupted(monitor, nodes):
    nodes.executable = unpatched()
    monitor.restart(1, 2)
    yield ["2 different releases"]


def change_of_settings_interrupted(monitor, nodes):
    nodes.environment["MINIO_SITE_NAME"] = "changed"
    monitor.restart(1, 2)
    with pytest.MonkeyPatch.context() as patch:
        # These nodes have no systemd unit.
        patch.setattr(
            "roles.minio_prometheus.files.collect.main_pid", lambda node: nodes.processes[node].pid
        )
        for node in nodes.all:
            monitor.collectors[node]["unit"] = node
        yield ["2 different configurations"]
        monitor.collectors.clear()
        time.sleep(15)  # For a collector that is still running.


def scrub_stops(monitor, nodes):
    healers = Healers(nodes)
    healers.start(1, scrub_days=0.0001)
    try:
        until("the healer's status", (status := healers.directory(1) / "status.json").exists)
    finally:
        healers.kill(1)
    monitor.collectors[1]["healer"] = status
    yield ["overdue"]


def no_load_balancer_holds_the_VIP(monitor, _nodes):  # noqa: N802 named after its row
    with black_hole("127.0.0.2") as address:
        for node in (1, 2):
            monitor.collectors[node]["vip"] = address
        yield ["does not respond to minio1", "does not respond to minio2"]


def keepalived_stopped(monitor, _nodes):
    monitor.collectors[1]["vrrp"] = True
    yield ["minio1", "could not take the VIP"]


def two_load_balancers_hold_the_VIP(monitor, nodes):  # noqa: N802 named after its row
    for node in (1, 2):
        monitor.collectors[node]["vip"] = f"127.0.0.1:{nodes.address(node).partition(':')[2]}"
    yield ["among them minio1", "among them minio2"]
