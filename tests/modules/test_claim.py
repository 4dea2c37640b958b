# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup has one source, and a drill changes neither the backup nor the real cluster."""

from __future__ import annotations

import contextlib
import json
import socket
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import WriteInCheckMode
from ansible_collections.oracle1.minio.plugins.module_utils._recovery.steps import SPEC
from tests.modules.backup_sites import NAME, Backup
from tests.support.collection.modules import account, execute, module
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import must

# The first steps of recover.yml use no target, and always need the confirmation.
ACTIONS = [one for one in SPEC["action"]["choices"] if one not in ("survey", "settings")]
RECORD = f"/oracle1-sources/{NAME}"
CONFIRM = "-e minio_takeover_confirm=oracle1"


def alone(folder: Path, **environment: str) -> Nodes:
    return Nodes(folder, 1, 1, standalone=["drive"], environment=environment)


@pytest.fixture
def backup(tmp_path: Path) -> Iterator[Backup]:
    with alone(tmp_path / "a") as cluster, alone(tmp_path / "b") as site:
        yield Backup(cluster, site)


@pytest.fixture
def copy(tmp_path: Path) -> Iterator[Nodes]:
    with alone(tmp_path / "copy") as nodes:
        yield nodes


@pytest.fixture
def drill(tmp_path: Path) -> Iterator[Nodes]:
    with alone(tmp_path / "drill", MINIO_DRILL="on") as nodes:
        yield nodes


def step(backup: Backup, nodes: Nodes, action: str = "claim", check: bool = False, **more) -> dict:
    given = {
        "action": action,
        "cluster": "oracle1",
        "manifest": json.dumps(backup.manifest),
        "standby": account(backup.site),
        "path": "/",
    }
    return execute("standby", account(nodes) | given | more, check)


def test_every_step_rejects_another_cluster_until_it_takes_over(backup, copy) -> None:
    assert step(backup, backup.cluster, check=True)["changed"]
    assert [step(backup, backup.cluster)["changed"] for _run in range(2)] == [True, False]
    recorded = must(backup.site.get(1, RECORD)).body
    for action in ACTIONS:
        assert CONFIRM in step(backup, copy, action)["msg"], action
    assert CONFIRM in step(backup, copy, keep="primary")["msg"]
    assert "minio_takeover_confirm is 'yes'" in step(backup, copy, takeover="yes")["msg"]
    assert must(backup.site.get(1, RECORD)).body == recorded
    assert step(backup, copy, takeover="oracle1")["changed"]
    assert CONFIRM in step(backup, backup.cluster)["msg"]


@pytest.mark.nightly
def test_record_of_150_admits_a_reinstallation_and_no_other_bucket(backup, copy) -> None:
    former = {"deployment_id": "lost", "endpoints": [backup.cluster.url(1)], "bucket": NAME}
    must(backup.site.put(1, RECORD, json.dumps(former).encode()))
    assert CONFIRM in step(backup, copy)["msg"]
    assert step(backup, backup.cluster)["changed"]
    assert (
        "takeover_confirm=second"
        in step(backup, copy, cluster="second", endpoint=[copy.url(1), backup.cluster.url(1)])[
            "msg"
        ]
    )
    backup.bucket["name"] = "website"
    for action in ("claim", "retrieve"):
        assert "not of website" in step(backup, backup.cluster, action, takeover="oracle1")["msg"]


@pytest.mark.nightly
def test_comparison_writes_no_record(backup) -> None:
    backup.configure()
    assert not step(backup, backup.cluster, "compare")["changed"]
    assert backup.site.get(1, RECORD).status == 404


@pytest.mark.nightly
def test_site_without_records_is_judged_by_its_objects(backup, copy) -> None:
    must(backup.site.request(1, "DELETE", "/oracle1-sources"))
    assert not step(backup, backup.cluster).get("failed")
    backup.configure()
    backup.put("report.pdf")
    for action in ("claim", "retrieve"):
        assert "has objects from elsewhere" in step(backup, copy, action)["msg"]
    assert not step(backup, copy, takeover="oracle1").get("failed")
    module(backup.cluster, "bucket", name=NAME, replication=[])
    assert not step(backup, backup.cluster).get("failed")


@pytest.mark.nightly
def test_dead_site_stops_only_a_new_rule(backup, copy) -> None:
    backup.configure()
    backup.site.kill(1)
    assert not step(backup, backup.cluster).get("failed")
    assert CONFIRM in step(backup, copy)["msg"]


def test_drill_sends_nothing_to_the_real_cluster_or_its_backup(backup, drill) -> None:
    bucket = {"name": "from-the-drill", "drill": True}
    dead = f"http://127.0.0.1:{free_port()}"
    for endpoint in ([backup.cluster.url(1)], [dead, backup.cluster.url(1)]):
        refused = execute(
            "bucket", account(backup.cluster) | bucket | {"endpoint": endpoint}, False
        )
        assert "is no test cluster" in refused["msg"]
    assert backup.cluster.list(1, "/from-the-drill").status == 404
    assert module(drill, "bucket", **bucket, endpoint=[dead, drill.url(1)])["changed"]
    for action in set(ACTIONS) - {"claim", "compare", "retrieve", "rewind", "loaded", "recover"}:
        assert "minio_drill is true" in step(backup, drill, action, drill=True)["msg"], action
    own = Client(Connection([drill.url(1)], ACCESS_KEY, SECRET_KEY, drill=True))
    with pytest.raises(WriteInCheckMode):
        own.like(endpoint=[backup.site.url(1)]).object("PUT", NAME, "test-data")
    assert "is the test cluster of a drill" in step(backup, drill)["msg"]
    assert version_ids(backup.site, "/oracle1-sources") == []


@pytest.mark.nightly
def test_drill_reads_the_backup_and_compares_itself_with_it(backup, drill) -> None:
    step(backup, backup.cluster)
    backup.configure()
    for key in "ab":
        backup.put(key)
    module(drill, "bucket", name=NAME, versioning="enabled")
    assert (
        "whose cluster is oracle1"
        in step(backup, drill, "retrieve", drill=True, cluster="x")["msg"]
    )
    assert "lacks 2 keys" in step(backup, drill, "compare", drill=True)["msg"]
    assert step(backup, drill, "retrieve", drill=True, path=f"{NAME}/b")["changed"]
    assert f"The oldest is {NAME}/a" in step(backup, drill, "compare", drill=True)["msg"]
    assert step(backup, drill, "retrieve", drill=True)["changed"]
    backup.put("later")
    must(drill.put(1, f"/{NAME}/a", b"test data"))
    first, second = step(backup, drill, "compare", drill=True, read="/")["standby"]["report"]
    assert "has 2 keys" in first and "3 read" in first and f"{NAME}/later" in second


def test_relay_to_a_dead_site_is_no_fault_of_the_certificate() -> None:
    def relay(listener: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while True:
                with listener.accept()[0] as near:
                    near.recv(1 << 16)

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=relay, args=[listener], daemon=True).start()
        url = f"https://127.0.0.1:{listener.getsockname()[1]}"
        login = {"endpoint": url, "access_key": "a", "secret_key": "b" * 8, "retries": 0}
        assert "no answer from" in execute("bucket", login | {"name": "abc"}, True)["msg"]
