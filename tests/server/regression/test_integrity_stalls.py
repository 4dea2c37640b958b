# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: hung drives, paused uploads and repairs that cannot finish."""

from __future__ import annotations

import contextlib
import json
import os
import re
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.server.regression.test_integrity_power import on_xfs
from tests.support.drives import differing
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.load import repeating
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must, receive
from tests.support.waiting import SetupError, eventually, until

OFFLINE = "taking drive"
BODY = os.urandom(8 << 20)
HALF = len(BODY) // 2


@contextlib.contextmanager
def frozen(nodes: Nodes, *which: int) -> Iterator[None]:
    """Block all writes to the drives of these nodes. Use it only within on_xfs."""
    with contextlib.ExitStack() as stack:
        for drive in map(nodes.drive, which):
            if not drive.is_mount():
                raise SetupError(f"{drive} has no file system of its own")
            subprocess.run(["fsfreeze", "--freeze", drive], check=True)
            stack.callback(subprocess.run, ["fsfreeze", "--unfreeze", drive], check=True)
        yield


@contextlib.contextmanager
def reading(nodes: Nodes) -> Iterator[set[int]]:
    """Read an object through all nodes, twice a second. Yield the statuses seen so far."""
    key, statuses = f"{nodes.bucket()}/hot", set()
    must(nodes.put(1, key, b"hot"))
    nodes.await_repairs()

    def read(_client: None) -> None:
        statuses.update(nodes.get(node, key).status for node in nodes.all)

    with repeating(read, pause=0.5):
        yield statuses


def offline_drives(nodes: Nodes, node: int) -> int:
    """Return the metric of the alert MinioDriveOffline."""
    text = must(nodes.request(node, "GET", "/minio/v2/metrics/cluster", keys=None)).body
    return max(map(int, re.findall(rb"(?m)^minio_cluster_drive_offline_total\S* (\d+)", text)))


def bulk_delete(nodes: Nodes, node: int, bucket: str, name: str) -> Response:
    body = f"<Delete><Object><Key>{name}</Key></Object></Delete>".encode()
    return nodes.request(node, "POST", bucket, {"delete": ""}, body=body, timeout=40)


def maintenance(nodes: Nodes) -> set[int]:
    return {
        nodes.get(node, "/minio/health/cluster", maintenance="true").status for node in nodes.all
    }


def check_removal(nodes: Nodes, node: int) -> subprocess.CompletedProcess[str]:
    """Run the check of replace_drive.yml on a node, for the removal of its drive."""
    host, port = nodes.address(node).split(":")
    role = {"name": "oracle1.minio.minio_operations", "tasks_from": "drives/check_repairs"}
    play = {"hosts": "all", "gather_facts": False, "tasks": [{"ansible.builtin.import_role": role}]}
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "minio_tls_source": "none",
        "minio_api_access_key": ROOT_USER[0],
        "minio_api_secret_key": ROOT_USER[1],
        "minio_server_api_port": int(port),
        "minio_server_drives": [{"path": str(nodes.drive(node))}],
        "minio_topology_host": host,
        "minio_topology_drive": str(nodes.drive(node)),
    }
    playbook = nodes.directory / "check.yml"
    playbook.write_text(json.dumps([play]))
    program = os.path.join(os.path.dirname(sys.executable), "ansible-playbook")
    command = [program, "-v", "-i", f"{host},", "-e", json.dumps(variables), str(playbook)]
    return subprocess.run(
        command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )


def finish(upload: socket.socket) -> Response:
    with contextlib.suppress(ConnectionError):
        upload.sendall(BODY[HALF:])
    return receive(upload)


@pytest.mark.nightly
@fixed_by(
    "hung-drive-offline", fails_on="1.2.0", environment={"MINIO_PROMETHEUS_AUTH_TYPE": "public"}
)
def test_drive_with_hung_writes_goes_offline_while_it_serves_reads(nodes: Nodes) -> None:
    """Node 3 has its repair journal on that drive."""
    bucket = nodes.bucket()
    jobs = [(node, size) for node in nodes.all for size in (1000, 1 << 20, len(BODY))]

    def put(job: tuple[int, int], timeout: float = 40) -> int:
        node, size = job
        key = f"{bucket}/{node}-{size}"
        return nodes.request(node, "PUT", key, body=os.urandom(size), timeout=timeout).status

    for node in nodes.all:
        must(nodes.put(1, f"{bucket}/old{node}", b"old"))
    with on_xfs(nodes), reading(nodes) as reads, ThreadPoolExecutor(12) as pool:
        until("all drives to be online", lambda: offline_drives(nodes, 1) == 0)
        with frozen(nodes, 3):
            puts = pool.map(put, jobs)
            deletes = pool.map(lambda n: bulk_delete(nodes, n, bucket, f"old{n}"), nodes.all)
            assert eventually(lambda: OFFLINE in nodes.log(3), 30)
            assert set(puts) == {200}
            assert all(delete.all("Deleted") for delete in deletes)
            assert {put(job, timeout=10) for job in jobs} == {200}
            created = nodes.bucket(versioned=True)
            assert len(nodes.list(3, bucket).all("Key")) == len(jobs)
            # MinIO caches this metric for a minute.
            assert eventually(lambda: all(offline_drives(nodes, n) == 1 for n in nodes.all), 90)
            assert maintenance(nodes) == {412}
        assert eventually(lambda: maintenance(nodes) == {200}, 60)
        assert differing(nodes, bucket) == [] and nodes.file(3, created).is_dir()
        assert reads == {200}


@pytest.mark.nightly
@fixed_by("hung-drive-offline", fails_on="1.2.0", own=True)
def test_bulk_delete_that_an_offline_drive_missed_is_repaired(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for node in nodes.all:
        must(nodes.put(1, f"{bucket}/{node}", b"old"))
    with on_xfs(nodes):
        nodes.await_repairs()
        with frozen(nodes, 3):
            until("the drive to go offline", lambda: OFFLINE in nodes.log(3), 150)
            for node in nodes.all:
                must(bulk_delete(nodes, node, bucket, str(node)))
        nodes.settle()
        nodes.await_repairs()
        assert differing(nodes, bucket) == []


@pytest.mark.nightly
@pytest.mark.parametrize("crash", [False, True], ids=["thawed", "crashed-without-journal"])
@fixed_by("hung-drive-offline", fails_on="1.2.0", own=True)
def test_overwrites_during_which_a_drive_hangs_are_repaired(nodes: Nodes, crash: bool) -> None:
    bucket, held = nodes.bucket(), {}

    def overwrite(client: int) -> None:
        key, body = f"{bucket}/{client}", os.urandom(600_000 if client % 2 else 1000)
        assert nodes.request(client % 3 + 1, "PUT", key, body=body, timeout=35).status == 200
        held[key] = body

    with on_xfs(nodes), reading(nodes), repeating(overwrite, range(6)) as stop:
        time.sleep(2)
        with frozen(nodes, 3):
            time.sleep(32)
            stop()
            held[f"{bucket}/new"] = b"new"
            must(nodes.put(3, f"{bucket}/new", b"new"))
            if crash:
                # The process ends only after the thaw.
                nodes.processes[3].kill()
        if crash:
            nodes.kill(3)
            nodes.start(3)
        nodes.settle()
        assert eventually(lambda: maintenance(nodes) == {200}, 60)
        nodes.kill(1)
        assert [key for key, body in held.items() if nodes.get(2, key).body != body] == []


@pytest.mark.nightly
@pytest.mark.parametrize("state", ["full", "slow", "all-stalled"])
@fixed_by("hung-drive-offline", passes_unpatched=True, own=True)
def test_drive_stays_online(nodes: Nodes, state: str) -> None:
    with on_xfs(nodes), reading(nodes) as reads:
        if state == "full":
            with open(nodes.file(3, ".filler"), "wb") as file:
                for power in range(32, 11, -1):
                    with contextlib.suppress(OSError):
                        os.posix_fallocate(file.fileno(), file.seek(0, os.SEEK_END), 1 << power)
            time.sleep(35)
        elif state == "slow":
            for _stall in range(3):
                with frozen(nodes, 3):
                    time.sleep(15)
                time.sleep(1)
        else:
            with frozen(nodes, *nodes.all):
                time.sleep(40)
            time.sleep(4)
        assert not [node for node in nodes.all if OFFLINE in nodes.log(node)]
        assert reads == {200}


@pytest.mark.parametrize(
    "case",
    [
        "began-in-outage",
        *(
            pytest.param(case, marks=pytest.mark.nightly)
            for case in ("began-before", "part", "abandoned")
        ),
    ],
)
@fixed_by("repair-journal", fails_on="1.2.0")
def test_running_upload_that_lost_a_drive_blocks_maintenance(nodes: Nodes, case: str) -> None:
    key = f"{nodes.bucket()}/key"
    query = {"uploadId": nodes.begin_upload(1, key), "partNumber": "1"} if case == "part" else None
    nodes.await_repairs()
    if case != "began-before":
        nodes.kill(3)
    with nodes.send(1, "PUT", key, query, body=BODY, only=HALF) as upload:
        until("the shard", lambda: any(nodes.file(2, ".minio.sys/tmp").glob("[!.]*/**/part.1")))
        if case == "began-before":
            until("a healthy upload to allow maintenance", lambda: maintenance(nodes) == {200}, 10)
            nodes.kill(3)
        nodes.start(3)
        until("the other repairs", lambda: sum(nodes.pending(node) or 0 for node in nodes.all) <= 1)
        assert not eventually(lambda: 200 in maintenance(nodes), 4)
        if case != "abandoned":
            must(finish(upload))
    assert eventually(lambda: maintenance(nodes) == {200}, 60)
    assert differing(nodes, key) == []


@pytest.mark.nightly
@fixed_by("repair-journal", fails_on="1.2.0", own=True)
def test_object_that_a_drive_rejects_is_named_and_stops_blocking_maintenance(nodes: Nodes) -> None:
    key, report = f"{nodes.bucket()}/key", "/minio/admin/v3/repair-failures"

    def failures() -> set[tuple[str, ...]]:
        listed = json.loads(must(nodes.get(1, report)).body)["failures"]
        return {(f"/{item['bucket']}/{item['object']}", *item["drives"]) for item in listed}

    # A regular file at the path of the object's directory.
    nodes.file(2, key).touch()
    for node in (1, 2):
        must(nodes.put(node, key, b"content"))
    until("the pending repair", lambda: maintenance(nodes) == {412})
    assert eventually(lambda: maintenance(nodes) == {200}, 100)
    drive = f"http://{nodes.address(2)}{nodes.drive(2)}"
    assert failures() == {(key, drive)}
    assert re.search(f"{key[1:]} cannot be repaired.*{re.escape(drive)}", nodes.log(1))
    assert nodes.request(1, "GET", report, keys=None).status == 403
    other, blamed = check_removal(nodes, 1), check_removal(nodes, 2)
    assert other.returncode and f"{key[1:]} lacks redundancy" in other.stdout, other
    assert blamed.returncode == 0 and key[1:] in blamed.stdout, blamed
    nodes.file(2, key).unlink()
    assert eventually(lambda: not failures(), 60)
    assert differing(nodes, key) == []


def reset_lock_connections(nodes: Nodes) -> None:
    """Reset the connections between the nodes that have carried no shard."""
    servers = {nodes.address(node) for node in nodes.all}
    listed = subprocess.check_output(["ss", "-HtnpiO", "state", "established"], text=True)
    reset = b""
    for line in listed.splitlines():
        source, target = line.split()[2:4]
        ours = any(f"pid={process.pid}," in line for process in nodes.processes.values())
        sent = sum(map(int, re.findall(r"bytes_sent:(\d+)", line)))
        if ours and target in servers and sent < 1 << 20:
            reset += subprocess.check_output(["ss", "-HKtn", "src", source, "dst", target])
    if not reset:
        raise SetupError("ss -K has reset no connection")


@pytest.mark.nightly
@pytest.mark.parametrize(("event", "status"), [("reconnect", 200), ("lock-lost", 503)])
@fixed_by("dead-node-locks", fails_on="1.2.0", own=True)
def test_upload_keeps_its_lock_over_a_reconnect_and_gets_503_if_it_loses_it(
    nodes: Nodes, event: str, status: int
) -> None:
    key = f"{nodes.bucket()}/key"
    with nodes.send(1, "PUT", key, None, {"If-None-Match": "*"}, BODY, only=HALF) as upload:
        nodes.await_lock(key)
        if event == "reconnect":
            reset_lock_connections(nodes)
        else:
            must(nodes.request(1, "POST", "/minio/admin/v3/force-unlock", {"paths": key[1:]}))
        # Longer than the interval at which a holder refreshes its lock.
        time.sleep(12)
        assert finish(upload).status == status


@pytest.mark.nightly
@fixed_by("dead-node-locks", fails_on="1.2.0", own=True)
def test_stopping_node_acknowledges_no_upload_that_waits_in_a_service_freeze(nodes: Nodes) -> None:
    """A speed test freezes the S3 API, too."""
    bucket, freeze = nodes.bucket(), {"action": "freeze", "type": "2"}
    must(nodes.request(1, "POST", "/minio/admin/v3/service", freeze))
    waiting = [nodes.send(node, "PUT", f"{bucket}/key", body=b"x") for node in nodes.all * 20]
    time.sleep(1)
    nodes.stop(*nodes.all)
    # The process can end before it responds.
    assert {receive(connection).status for connection in waiting} <= {0, 503}
