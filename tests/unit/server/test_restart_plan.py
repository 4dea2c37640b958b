"""Tests for planning a cluster restart: the order in which nodes start and restart, and when a restart is rejected."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._server.restart_plan import plan
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import topology

NODES = ["minio1", "minio2", "minio3"]
SECOND, THIRD = ["minio4", "minio5", "minio6"], ["minio7", "minio8", "minio9"]
LIST = "environment:MINIO_VOLUMES"


def node(*reasons: str, running: bool = True, active: str = "active") -> dict[str, Any]:
    return {
        "running": running,
        "active_state": active if running else "inactive",
        "restart_due": bool(reasons),
        "reasons": list(reasons),
    }


def pools(*hosts: list[str]) -> dict[str, Any]:
    return topology.plan(
        [{"hosts": names, "drives": ["/mnt/minio/drive1"]} for names in hosts], allow_node_loss=True
    )


def rounds(
    states: dict[str, Any], nodes: list[str] = NODES, survives: int = 1, **options: Any
) -> list[dict[str, Any]]:
    """Plan a restart of a cluster that can lose `survives` nodes. Assert that it is allowed, and return its steps."""
    found = plan(states, nodes, {"survives_nodes": survives}, **options)
    assert found["problems"] == []
    return found["rounds"]


def by_node(found: list[dict[str, Any]], key: str) -> dict[str, Any]:
    return {node: item[key] for item in found for node in item["nodes"]}


def cluster(*states: dict[str, Any] | None) -> dict[str, Any]:
    return {name: state for name, state in zip(NODES, states) if state is not None}


DOWN = node(running=False)
SETTING = node("environment:MINIO_SITE_NAME")

# Test cases for the restart order. Columns: test ID, the state of each node, and the expected steps as (kind of restart, nodes).
ROUNDS = [
    ("nothing is due", cluster(node(), node(), node()), ""),
    ("first start", cluster(DOWN, DOWN, DOWN), "start minio1 minio2 minio3"),
    ("one is down", cluster(node(), DOWN, node()), "start minio2"),
    (
        "a setting changes",
        cluster(SETTING, SETTING, SETTING),
        "alone minio1, alone minio2, alone minio3",
    ),
    (
        "a new binary",
        cluster(node("binary"), node("binary"), node("binary")),
        "alone minio1, alone minio2, alone minio3",
    ),
    ("an interrupted change", cluster(node(), SETTING, SETTING), "alone minio2, alone minio3"),
    (
        "one is down and a setting changes",
        cluster(SETTING, DOWN, SETTING),
        "start minio2, alone minio1, alone minio3",
    ),
    ("the volume list changes", cluster(*[node(LIST)] * 3), "together minio1 minio2 minio3"),
    (
        "the volume list changes while one is down",
        cluster(node(LIST), DOWN, node(LIST)),
        "together minio1 minio3 minio2",
    ),
    (
        "the configuration file changes",
        cluster(*[node("environment:ORACLE1_CONFIG_REVISION")] * 3),
        "together minio1 minio2 minio3",
    ),
    (
        "the password changes",
        cluster(*[node("environment:MINIO_ROOT_PASSWORD")] * 3),
        "together minio1 minio2 minio3",
    ),
    (
        "encryption is enabled",
        cluster(*[node("environment:MINIO_KMS_SECRET_KEY_FILE", "unit")] * 3),
        "together minio1 minio2 minio3",
    ),
    (
        "auto-encryption changes",
        cluster(*[node("environment:MINIO_KMS_AUTO_ENCRYPTION")] * 3),
        "alone minio1, alone minio2, alone minio3",
    ),
]


@pytest.mark.parametrize(("_what", "states", "expected"), ROUNDS, ids=[row[0] for row in ROUNDS])
def test_restart_plan_orders_nodes_according_to_their_state_and_the_changed_settings(
    _what: str, states: dict[str, Any], expected: str
) -> None:
    found = rounds(states)
    assert ", ".join(" ".join([item["kind"], *item["nodes"]]) for item in found) == expected
    assert all(
        ("does not answer" in item["text"]) == (item["kind"] == "together") for item in found
    )


@pytest.mark.parametrize(
    ("states", "nodes", "survives"),
    [
        (cluster(SETTING), ["minio1"], 0),
        (cluster(SETTING, SETTING), ["minio1", "minio2"], 0),
        (cluster(node("unit"), node("unit"), node("unit")), NODES, 0),
    ],
)
def test_all_nodes_restart_together_if_the_cluster_cannot_lose_a_node(
    states: dict[str, Any], nodes: list[str], survives: int
) -> None:
    (found,) = rounds(states, nodes, survives)
    assert (found["kind"], found["nodes"]) == ("together", nodes)
    topology = {"survives_nodes": survives}
    (problem,) = plan(states, nodes, topology, allow_outage=False)["problems"]
    assert found["text"] in problem and "minio_server_allow_outage" in problem


def test_rolling_restart_with_new_settings_does_not_wait_for_the_first_node_to_serve() -> None:
    found = rounds(cluster(SETTING, SETTING, SETTING))
    assert by_node(found, "wait_for") == {
        "minio1": "joined",
        "minio2": "serving",
        "minio3": "serving",
    }
    assert by_node(found, "waiting") == {"minio1": [], "minio2": ["minio1"], "minio3": ["minio1"]}
    assert [item["drained"] for item in found] == [["minio1"], ["minio1", "minio2"], ["minio3"]]
    # Requests resume only after the second restart, because MinIO does not serve with a changed setting until a peer has it too.
    assert [item["resumes"] for item in found] == [False, True, True]
    assert [item["first"] for item in found] == [True, False, False]


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        (cluster(SETTING, SETTING, SETTING), ["minio1"]),
        (cluster(node("binary"), node("binary"), node("binary")), ["minio1"]),
        (cluster(node("unit"), SETTING, SETTING), ["minio2"]),
        (cluster(SETTING, DOWN, SETTING), ["minio1"]),
        (cluster(node("unit"), node("unit"), node("unit")), []),
        (cluster(DOWN, DOWN, DOWN), []),
        (cluster(*[node(LIST)] * 3), NODES),
    ],
)
def test_new_settings_are_smoke_tested_on_one_node_unless_all_nodes_restart_together(
    states: dict[str, Any], expected: list[str]
) -> None:
    assert [name for name, tries in by_node(rounds(states), "trial").items() if tries] == expected


def test_restart_of_five_nodes_with_new_settings_does_not_wait_for_the_first_two_to_serve() -> None:
    nodes = [f"minio{number}" for number in range(1, 6)]
    found = rounds({name: SETTING for name in nodes}, nodes, survives=2)
    assert [item["wait_for"] for item in found] == ["joined"] * 2 + ["serving"] * 3


def test_rolling_restart_waits_for_every_node_to_serve_if_only_local_settings_change() -> None:
    for reason in ("unit", "environment:MINIO_OPTS"):
        found = rounds(cluster(node(reason), node(reason), node(reason)))
        assert {item["wait_for"] for item in found} == {"serving"}


def test_interrupted_rolling_restart_resumes_where_it_stopped() -> None:
    found = rounds(cluster(node(active="activating"), SETTING, SETTING))
    assert by_node(found, "wait_for") == {"minio2": "serving", "minio3": "serving"}
    assert found[0]["waiting"] == ["minio1"]


def test_node_stuck_in_startup_waiting_for_peers_can_be_restarted() -> None:
    waits = node("environment:MINIO_SITE_NAME", active="activating")
    assert rounds(cluster(waits, SETTING, SETTING))[0]["waiting"] == ["minio1"]


def test_first_cluster_start_waits_until_all_nodes_are_healthy() -> None:
    assert [item["wait_for"] for item in rounds(cluster(DOWN, DOWN, DOWN))] == ["serving"]


@pytest.mark.parametrize(
    ("states", "allowed", "refused"),
    [
        (cluster(SETTING, SETTING, None), False, True),
        (cluster(SETTING, SETTING, {"skipped": True}), False, True),
        (cluster(SETTING, SETTING, None), True, False),
        (cluster(node(), node(), None), False, False),
        (cluster(node(), DOWN, None), False, False),
    ],
)
def test_rolling_restart_with_a_node_down_requires_minio_server_allow_down(
    states: dict[str, Any], allowed: bool, refused: bool
) -> None:
    problems = plan(states, NODES, {"survives_nodes": 1}, allow_down=allowed)["problems"]
    assert bool(problems) == refused
    assert not refused or ("minio3" in problems[0] and "minio_server_allow_down" in problems[0])


@pytest.mark.parametrize(
    ("state", "options", "words"),
    [
        (node(), {}, "write quorum survives the loss of 0 more nodes"),
        (node("unit"), {}, "minio2 restarts, 1 of 1"),
        (SETTING, {}, "must reach all nodes; remove --limit"),
        (node(LIST), {}, "the volume list changes; remove --limit"),
        (node(), {"excluded": ["minio1"]}, "but minio3 cannot be seen"),
        (node(), {"excluded": ["minio1"], "allow_down": True}, "write quorum can be lost"),
        # A new setting from the manifest needs a restart of all nodes.
        (node(), {"is_maintenance": False}, "minio1, minio3 cannot be seen"),
    ],
)
def test_maintenance_with_limit_restarts_a_node_unless_its_peers_must_follow(state, options, words):
    given = {"excluded": ["minio1", "minio3"], "is_maintenance": True, **options}
    found = plan({"minio2": state}, NODES, {"survives_nodes": 1}, restart_all=True, **given)
    assert words in (found["problems"] or [found["rounds"][0]["text"]])[0]


def test_rollback_does_not_wait_for_a_node_that_still_needs_its_restart():
    """An upgrade is rolled back because the new binary failed to start on minio2.

    minio1 already runs the new binary, and is waiting for its peers.
    """
    found = rounds(cluster(node("binary", active="activating"), node(running=False), node()))
    assert by_node(found, "behind") == {"minio2": ["minio1"], "minio1": []}


def test_node_drained_in_the_inventory_gets_requests_only_if_no_other_is_left():
    found = rounds(cluster(SETTING, SETTING, SETTING), drained=["minio3"])
    assert [item["drained"] for item in found] == [
        ["minio3", "minio1"],
        ["minio1", "minio2"],
        ["minio3"],
    ]


def changing(
    old: list[str], new: list[str], done: int = 0, running: bool = False
) -> dict[str, Any]:
    """Build the nodes' states midway through adding or removing a pool: the first `done` existing nodes have restarted with the new list of pools."""
    states = {name: node(*[LIST][: place >= done]) for place, name in enumerate(old)}
    return {**states, **{name: node(running=running) for name in new}}


def order(found: list[dict[str, Any]]) -> list[tuple[str, str, list[str]]]:
    return [
        (item["nodes"][0], item["wait_for"], item["drained"])
        for item in found
        if item["kind"] == "alone"
    ]


def switched(states: dict[str, Any], *hosts: list[str], added: list[str]) -> list[dict[str, Any]]:
    nodes = [name for names in hosts for name in names]
    found = plan(states, nodes, {**pools(*hosts), "survives_nodes": 1}, added=added)
    assert found["problems"] == []
    return found["rounds"]


def test_adding_a_pool_starts_the_new_nodes_before_restarting_the_old_ones():
    start, *found = switched(changing(NODES, SECOND), NODES, SECOND, added=SECOND)
    assert (start["kind"], start["nodes"], start["wait_for"]) == ("start", SECOND, "joined")
    assert set(start["behind"]) == {*NODES, *SECOND}
    assert order(found) == [
        ("minio1", "joined", ["minio1"]),
        ("minio2", "serving", ["minio1", "minio2"]),
        ("minio3", "serving", ["minio3"]),
    ]
    assert [item["waiting"] for item in found] == [[], ["minio1"], []]
    assert [item["changes_sides"] for item in found] == [False, False, True]
    assert not any(item["resumes"] for item in found)
    assert [len(item["behind"]) for item in found] == [5, 5, 0]


def test_adding_a_pool_restarts_old_nodes_alternating_between_their_pools():
    found = switched(changing(NODES + SECOND, THIRD), NODES, SECOND, THIRD, added=THIRD)
    assert [item[:2] for item in order(found)] == [
        ("minio1", "joined"),
        ("minio4", "joined"),
        ("minio2", "joined"),
        ("minio5", "serving"),
        ("minio3", "serving"),
        ("minio6", "serving"),
    ]
    assert order(found)[3][2] == ["minio1", "minio4", "minio2", "minio5"]


def test_resumed_pool_addition_keeps_a_node_drained_while_it_waits_for_peers():
    found = switched(changing(NODES, SECOND, 1, running=True), NODES, SECOND, added=SECOND)
    assert order(found) == [
        ("minio2", "serving", ["minio1", "minio2"]),
        ("minio3", "serving", ["minio3"]),
    ]
    assert found[0]["waiting"] == ["minio1"]


def test_restart_after_a_pool_removal_does_not_wait_for_the_first_node_to_serve():
    found = switched(changing(NODES, []), NODES, added=[])
    assert order(found) == [
        ("minio1", "joined", ["minio1"]),
        ("minio2", "serving", ["minio1", "minio2"]),
        ("minio3", "serving", ["minio3"]),
    ]
    assert [item["waiting"] for item in found] == [[], ["minio1"], []]


@pytest.mark.parametrize("done", [1, 2, 3])
def test_resumed_pool_change_restarts_only_the_remaining_nodes(done):
    whole = [("minio2", "serving"), ("minio3", "serving")]
    found = switched(changing(NODES, SECOND, done, running=True), NODES, SECOND, added=[])
    assert [item[:2] for item in order(found)] == whole[done - 1 :]
    assert all(name in drained for name, _, drained in order(found))


@pytest.mark.parametrize(
    ("old", "new"), [(3, 3), (4, 4), (5, 5), (6, 3), (16, 4), (3, 0), (4, 0), (7, 0), (16, 0)]
)
def test_pool_change_never_sends_requests_to_nodes_with_different_pool_lists_at_once(old, new):
    names = [f"minio{number + 1}" for number in range(old + new)]
    hosts = [part for part in (names[:old], names[old:]) if part]
    changed: list[str] = []
    for name, _, drained in order(
        switched(changing(names[:old], names[old:]), *hosts, added=names[old:])
    ):
        serving = [other for other in names[:old] if other not in drained]
        assert serving and name not in serving
        assert set(serving) <= set(changed) or not set(serving) & set(changed)
        changed.append(name)
    assert changed == names[:old]


def test_adding_or_removing_a_pool_is_rejected_while_an_existing_node_is_down():
    states = {**changing(NODES, []), "minio2": DOWN}
    assert "minio2 does not run" in plan(states, NODES, pools(NODES), added=[])["problems"][0]


def test_pool_change_with_new_root_credentials_restarts_all_nodes_together():
    states = {name: node(LIST, "environment:MINIO_ROOT_PASSWORD") for name in NODES}
    assert [item["kind"] for item in switched(states, NODES, added=[])] == ["together"]
