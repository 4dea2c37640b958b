# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How rolling restarts and heal.yml deal with writes that a node missed and that are not healed yet, on real MinIO servers."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._node import control, readiness
from tests.support import ROOT
from tests.support.builds import patched, unpatched
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, must
from tests.support.server import running
from tests.support.waiting import until

pytestmark = pytest.mark.nightly

BODY = b"written while a node was away"


def order(nodes: Nodes, node: int, waiting: tuple[str, ...] = ()) -> control.Order:
    own, *peers = (f"http://{nodes.address(n)}" for n in (node, *set(nodes.all) - {node}))
    keys = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
    return control.Order("", own, None, "", "", None, 60, 30, peers, list(waiting), **keys)


def miss(nodes: Nodes, node: int, bucket: str) -> list[str]:
    """Stop a node, write objects while it is down, and return their paths."""
    nodes.stop(node)
    paths = [f"{bucket}/without-{node}/{number}" for number in range(30)]
    for path in paths:
        must(nodes.put(max(nodes.processes), path, BODY))
    return paths


def on_drive(nodes: Nodes, node: int, paths: list[str]) -> bool:
    return all((nodes.file(node, path) / "xl.meta").exists() for path in paths)


def test_rolling_restart_waits_for_minios_own_repairs_instead_of_starting_a_full_heal(
    tmp_path, monkeypatch
):
    monkeypatch.setattr(readiness, "heal", lambda *_: pytest.fail("a full heal was started"))
    with Nodes(tmp_path) as nodes:
        bucket = nodes.bucket()
        readiness.await_repairs(order(nodes, 1), 120)
        for node in nodes.all:
            control.guard(order(nodes, node), None)
            paths = miss(nodes, node, bucket)
            writer = {"endpoint": f"http://{nodes.address(max(nodes.processes))}"}
            found = execute("redundancy_info", writer, False)["redundancy"]
            assert found["source"] == "server" and found["pending"] >= 30 and found["since"]
            nodes.start(node, wait=False)
            until("the node to serve", lambda: control.all_serve(order(nodes, 1)))
            assert readiness.wait_until_healthy(order(nodes, node), "serving", "all", 17, 120) == ""
            assert on_drive(nodes, node, paths)


def test_rolling_update_to_the_patched_server_heals_the_writes_that_each_node_missed(tmp_path):
    with Nodes(tmp_path, executable=unpatched()) as nodes:
        bucket = nodes.bucket()
        paths = miss(nodes, 3, bucket)
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        nodes.start(3)
        until("the node to serve", lambda: control.all_serve(order(nodes, 1)))
        assert readiness.restore_redundancy(order(nodes, 1), 120) == ""
        nodes.executable = patched()
        for node in nodes.all:
            control.guard(order(nodes, node, ("127.0.0.1",) * (node > 1)), None)
            paths += miss(nodes, node, bucket) if node != 2 else nodes.stop(node) or []
            nodes.start(node, wait=False)
            asked = order(nodes, node)
            ready = asked.node.live if node == 1 else asked.node.cluster
            until("the node to answer", lambda ask=ready: ask().status == 200)
            reached = "joined" if node == 1 else "serving"
            assert readiness.wait_until_healthy(asked, reached, "all", 17, 120, full=True) == ""
            assert on_drive(nodes, node, paths)
        assert readiness.await_repairs(order(nodes, 1), 120) == 0
        assert {nodes.get(n, bucket, versioning="").one("Status") for n in nodes.all} == {"Enabled"}


def play(server, playbook: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    host = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
        "minio_master_secret": "a master secret of these tests alone, long enough",
        "minio_tls_source": "none",
        "minio_server_drives": [{"path": f"{server.directory}/drive{n}"} for n in range(1, 5)],
        "minio_server_api_port": server.port,
        "minio_api_endpoint": server.url,
        "minio_api_access_key": ACCESS_KEY,
        "minio_api_secret_key": SECRET_KEY,
    }
    inventory = server.directory / "hosts.yml"
    inventory.write_text(yaml.safe_dump({"minio_server": {"hosts": {"127.0.0.1": host}}}))
    program = Path(sys.executable).with_name("ansible-playbook")
    return subprocess.run(
        [program, ROOT / "playbooks" / f"{playbook}.yml", "-i", inventory, *arguments],
        cwd=ROOT,
        text=True,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
    )


@pytest.mark.parametrize("is_patched", [True, False], ids=["patched", "unpatched"])
def test_heal_playbook_repairs_objects_and_reports_those_it_cannot_check(tmp_path, is_patched):
    executable = "" if is_patched else unpatched()
    with running(tmp_path, executable=executable) as server:
        s3 = server.boto3()
        s3.create_bucket(Bucket="data")
        for key in ("lost", "a", "a/b"):
            s3.put_object(Bucket="data", Key=key, Body=BODY)
        lost = [tmp_path / "drive1" / path for path in ("data/lost", "data/a/b")]
        settings = tmp_path / "drive1/.minio.sys/buckets/data/.metadata.bin"
        for path in (*lost, settings):
            shutil.rmtree(path)
        report = tmp_path / "heal.json"
        done = play(server, "heal", "--skip-tags", "verify", "-e", f"minio_heal_report={report}")
        assert done.returncode == 0, done.stdout + done.stderr
        found = json.loads(report.read_text())
        assert [path.exists() for path in (*lost, settings)] == [True, is_patched, True]
        assert [(item["bucket"], item["healed"]) for item in found["buckets"]] == [
            ("data", 1 + is_patched)
        ]
        assert found["not_checked"].get("hidden_objects") == (None if is_patched else ["data/a/b"])
        status = play(server, "status")
        assert status.returncode == 0, status.stdout
        assert ("none pending" if is_patched else "not tracked") in status.stdout
