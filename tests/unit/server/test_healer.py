"""Tests for the service minio-healer, which detects outages and decides which node starts a heal afterwards, and when."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node.outages import (
    BLIND,
    QUIET,
    Outages,
)

START = 1_000_000


def server(name: str, now: float, started: float = 0, state: str = "online", **drive) -> dict:
    drives = [{"state": "ok", **drive}]
    return {"endpoint": name, "state": state, "uptime": int(now - started), "drives": drives}


def see(outages: Outages, now: float, own: dict | None = None, peer: dict | None = None) -> None:
    servers = [server("own", now, **own or {}), server("peer", now, **peer or {})]
    outages.observe("own", {"servers": servers}, now, now)


@pytest.fixture
def outages() -> Outages:
    made = Outages()
    see(made, START)
    made.healed(START)
    return made


def test_healing_service_schedules_a_heal_if_it_has_no_saved_state():
    outages = Outages()
    see(outages, START)
    assert outages.due(START + QUIET)


@pytest.mark.parametrize(
    ("during", "after", "heals"),
    [
        ({}, {}, False),
        ({}, {"own": {"started": START + 4}}, True),
        ({"own": {"healing": True}}, {}, True),
        ({"peer": {"state": "offline"}}, {}, True),
        ({"peer": {"state": "offline"}}, {"peer": {"started": START + 4}}, False),
        ({"peer": {"healing": True}}, {}, False),
    ],
    ids=["nothing", "own restart", "own drive", "partition", "peer restart", "peer drive"],
)
def test_node_schedules_a_heal_after_it_restarted_or_lost_a_drive_or_peer(
    outages, during, after, heals
):
    see(outages, START + 3, **during)
    assert bool(outages.degraded) == bool(during) and not outages.due(START + 100)
    see(outages, START + 6, **after)
    assert not outages.due(START + 6)
    assert outages.due(START + 6 + QUIET) == heals


def test_outage_counts_as_repaired_only_by_a_heal_that_started_after_the_outage_ended(outages):
    for now in (START + 3, START + 6):
        outages.observe("own", {}, now, now)
    outages.healed(START + 5)
    assert outages.since == START
    outages.healed(START + 7)
    assert outages.since == 0


def test_long_gap_between_health_polls_is_treated_as_an_outage(outages):
    see(outages, START + BLIND + 1)
    assert outages.since == START


def test_slow_minio_response_is_not_mistaken_for_a_server_restart(outages):
    outages.observe("own", {"servers": [server("own", START + 3)]}, START + 3, START + 18)
    see(outages, START + 20)
    assert outages.since == 0
