"""A rolling restart waits for the repairs that the nodes report as pending."""

from __future__ import annotations

import json
import threading
import time

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    control,
    process,
    readiness,
    redundancy,
    restart,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Answer, Node
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify import (
    check_redundancy,
)

HOSTS = ("minio1", "minio2", "minio3")
OLD, DOWN = Answer(200), Answer(error="refused")


def new(pending: int = 0, failed: int = 0, initializing: bool = False) -> Answer:
    headers = {redundancy.PENDING: str(pending), redundancy.FAILED: str(failed)}
    headers.update({redundancy.SINCE: "1800000000"} if pending else {})
    return Answer(
        200, {**headers, **({"x-minio-server-status": "offline"} if initializing else {})}
    )


@pytest.fixture
def cluster(monkeypatch):
    """Return a function that builds the restart logic of node minio1 on a mocked cluster. Its attribute `heals` records when heals were requested."""
    clock, own, real_sleep = [0.0], threading.current_thread(), time.sleep

    def sleep(seconds):
        # A thread that another test has left must not move this clock.
        if threading.current_thread() is own:
            clock[0] += seconds
        else:
            real_sleep(min(seconds, 1))

    def heal_once(_order, path, recursive, *_limits):
        make.heals.append(clock[0])
        make.healed.append((path, recursive))
        return {}

    monkeypatch.setattr(time, "monotonic", lambda: clock[0])
    monkeypatch.setattr(time, "sleep", sleep)
    monkeypatch.setattr(control.Order, "account", ("name", "secret"))
    monkeypatch.setattr(readiness, "heal_once", heal_once)
    monkeypatch.setattr(readiness.bucket_settings, "repair", lambda *_: ([], []))
    monkeypatch.setattr(redundancy, "record_heal", lambda _began: None)

    def make(*live: Answer, faulty: str = "", **options) -> control.Order:
        answers = dict(zip(HOSTS, live))
        states = {
            host: "offline"
            if not answer.status
            else "initializing"
            if "x-minio-server-status" in answer.headers
            else "online"
            for host, answer in answers.items()
        }
        servers = [
            {
                "endpoint": f"{host}:9000",
                "state": state,
                "drives": [{"state": "faulty" if host == faulty else "ok"}],
            }
            for host, state in states.items()
        ]
        monkeypatch.setattr(Node, "live", lambda node: answers[node.host])
        monkeypatch.setattr(
            Node, "cluster", lambda node: Answer(200 if states[node.host] == "online" else 503)
        )
        monkeypatch.setattr(
            Node,
            "maintenance",
            lambda _node, ignore_repairs=False: Answer(200 if ignore_repairs else 412),
        )
        monkeypatch.setattr(Node, "admin", lambda *_: make.outlook())
        monkeypatch.setattr(Node, "s3", lambda *_: Answer(200))
        monkeypatch.setattr(Node, "info", lambda *_: ({"servers": servers}, ""))
        own, *peers = (f"http://{host}:9000" for host in HOSTS)
        return control.Order("", own, None, "", "", None, 60, 60, peers, **options)

    # By default the nodes run a build without repair-outlook.
    make.heals, make.healed, make.outlook = [], [], lambda: Answer(426)
    return make


@pytest.mark.parametrize(
    ("live", "options", "heals"),
    [
        ((new(), new(), new()), {}, []),
        ((OLD, OLD, OLD), {}, [0]),
        ((new(1, initializing=True), OLD, OLD), {}, [0]),
        ((new(1, initializing=True), new(), new()), {}, []),
        ((new(initializing=True), new(5), new()), {}, [readiness.BRIEFLY]),
        ((new(), new(5), DOWN), {}, [readiness.BRIEFLY]),
        ((new(), new(5), new()), {"faulty": "minio3"}, [readiness.BRIEFLY]),
    ],
    ids=["patched", "unpatched", "upgrade", "initializing", "stuck", "node down", "drive down"],
)
def test_heal_after_a_restart_runs_only_if_minio_cannot_finish_the_repairs_itself(
    cluster, live, options, heals
):
    assert readiness.restore_redundancy(cluster(*live, **options), 3600) == ""
    assert cluster.heals == heals


def outlook(**values) -> Answer:
    empty = {"open": 0, "unrepaired": 0, "settings": False, "buckets": []}
    return Answer(200, body=json.dumps({**empty, **values}).encode())


@pytest.mark.parametrize(
    ("values", "healed", "warning"),
    [
        ({}, [], ""),
        ({"unrepaired": 2}, [], "2 objects cannot be repaired"),
        ({"settings": True}, [readiness.SETTINGS], ""),
        ({"buckets": ["full"]}, [("full", True)], ""),
        ({"buckets": ["full", ""]}, [readiness.EVERYTHING], ""),
    ],
    ids=["repaired", "failed", "new bucket", "journal overflowed", "journal lost"],
)
def test_restart_while_a_node_is_away_heals_only_what_the_journal_cannot_name(
    cluster, values, healed, warning
):
    order = cluster(new(), new(5), DOWN)
    cluster.outlook = lambda: outlook(**values)
    assert readiness.restore_redundancy(order, 3600).partition(";")[0] == warning
    assert cluster.healed == healed


@pytest.mark.parametrize("answer", [outlook(open=3), DOWN], ids=["open", "silent"])
def test_restart_while_a_node_is_away_fails_if_an_online_drive_may_lack_writes(cluster, answer):
    order = cluster(new(), new(5), DOWN)
    cluster.outlook = lambda: answer
    with pytest.raises(control.NotServing, match="100 s without progress"):
        readiness.restore_redundancy(order, 100)


@pytest.mark.parametrize("comparison", [False, True], ids=["repairs", "comparison"])
def test_wait_for_repairs_outlasts_its_timeout_while_they_make_progress(
    cluster, monkeypatch, comparison
):
    def live(_node):
        left = max(1000 - int(time.monotonic()), 0)
        answer = new(min(left, 1) if comparison else left)
        answer.headers[redundancy.COMPARED] = str((1000 - left) * comparison)
        return answer

    order = cluster(new(), new(), new())
    monkeypatch.setattr(Node, "live", live)
    assert readiness.restore_redundancy(order, 10) == "" and time.monotonic() >= 1000


def test_repairs_that_come_as_fast_as_they_finish_are_no_progress(cluster, monkeypatch):
    order = cluster(new(), new(), new())
    monkeypatch.setattr(Node, "live", lambda _node: new(5 + int(time.monotonic()) % 3))
    with pytest.raises(control.NotServing, match="without progress"):
        readiness.restore_redundancy(order, 10)


def test_rolling_restart_fails_if_the_number_of_pending_repairs_does_not_fall(cluster):
    with pytest.raises(control.NotServing, match=r"minio2: 5 repairs are pending \(since 2027-01"):
        readiness.restore_redundancy(cluster(new(), new(5), new()), 100)


def test_objects_that_minio_failed_to_repair_cause_a_warning_instead_of_an_error(cluster):
    assert "3 objects" in readiness.restore_redundancy(cluster(new(0, 1), new(0, 2), new()), 100)


@pytest.mark.parametrize(("before", "heals"), [(OLD, [0]), (new(), [])], ids=["update", "restart"])
def test_upgrade_from_unpatched_to_patched_minio_ends_with_a_heal(
    cluster, monkeypatch, before, heals
):
    order = cluster(before, new(), new())
    monkeypatch.setattr(control, "act", lambda *_: cluster(new(), new(), new()))
    monkeypatch.setattr(control, "wait", lambda *_: "serving")
    params = {"state": "restarted", "guard": False, "settle": 0, "heal_timeout": 9, "log_lines": 0}
    restart.reach(order, "restarted", type("Unit", (), {"invocation": ""}), params)
    assert cluster.heals == heals


@pytest.mark.parametrize(
    ("live", "options", "refusal"),
    [
        ((new(), new(5), new()), {}, "lack redundancy"),
        ((new(), new(5), new()), {"waiting": ("minio3",)}, "lack redundancy"),
        ((new(), new(5), new()), {"faulty": "minio3"}, "lack redundancy"),
        ((new(), new(5), DOWN), {"faulty": "minio1"}, "write quorum"),
        ((new(), new(5), new()), {"faulty": "minio1"}, ""),
        ((new(5), new(), new(1, initializing=True)), {"waiting": ("minio3",)}, ""),
        ((new(), new(5), new()), {"allow_down": True}, "lack redundancy"),
        ((new(), new(5), DOWN), {"allow_down": True}, ""),
        ((new(), new(5), new()), {"pools_differ": True}, ""),
    ],
    ids=[
        "pending",
        "waited before",
        "other drive",
        "node down",
        "own drive",
        "initializing peer",
        "none down",
        "allowed down",
        "pools differ",
    ],
)
def test_node_restart_is_refused_while_object_repairs_are_pending_and_can_still_finish(
    cluster, live, options, refusal
):
    order = cluster(*live, **options)
    if refusal:
        with pytest.raises(control.RestartRefused, match=refusal):
            control.guard(order, None)
    else:
        control.guard(order, None)


@pytest.mark.parametrize(
    ("live", "status", "ok", "detail"),
    [
        (new(), {"since": 5}, True, "no repair is pending"),
        (new(7), None, False, "minio1: 7 repairs are pending (since 2027-01-15 08:00:00 UTC)"),
        (new(0, 1), {"failed": ["b/k: why"]}, False, "minio1: 2 objects cannot be repaired"),
        (OLD, {}, True, "no repair is pending"),
        (OLD, {"since": 60, "reason": "why"}, False, "minio1: why (since 1970-01-01 00:01:00 UTC)"),
        (OLD, {"checked": 60}, False, "minio1: minio-healer.service is not running"),
        (OLD, None, True, "not tracked on minio1"),
    ],
)
def test_verify_playbook_fails_while_s3_objects_lack_full_redundancy(
    cluster, tmp_path, live, status, ok, detail
):
    if status is not None:
        idle = {"since": 0, "reason": "", "failed": [], "checked": time.time()}
        (tmp_path / redundancy.STATUS).write_text(json.dumps({**idle, **status}))
    found = redundancy.of_node(cluster(live).node, str(tmp_path))
    check = check_redundancy({"minio1": {"redundancy": found.as_result()}})
    assert check["ok"] == ok and check["detail"].startswith(detail)


def test_stopped_server_is_safe_to_reboot_only_while_its_peers_have_quorum(cluster):
    stopped = process.Unit("minio.service")
    control.prepare_for(cluster(DOWN, new(), new()), stopped, True, 0)
    with pytest.raises(control.RestartRefused, match="quorum"):
        control.prepare_for(cluster(DOWN, DOWN, DOWN), stopped, True, 0)
