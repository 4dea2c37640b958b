"""Tests for the code that generates the table of failure scenarios and their measured effects in docs/reference/downtime.md."""

from __future__ import annotations

from pathlib import Path

from tests.resilience.results import read, table

ROOT = Path(__file__).resolve().parents[3]


def run(
    row: str, failed: int, gap: float, lost: tuple[str, ...] = (), **changed: object
) -> dict[str, object]:
    report = {"requests": 100, "failed": {"PUT": failed}, "gap": gap, "wrong": {}, "returned": []}
    usual = {"mode": "plain", "shared": True, "build": "A", "whole": 2, "healed": 3, "problems": []}
    return {"row": row, "load": gap, "report": {**report, "lost": lost}, **usual, **changed}


def test_fault_table_names_builds_and_runs_and_keeps_faults_and_layouts_apart() -> None:
    runs = [
        run("kill", 1, 2.0, lost=("key",), problems=["1 lost"]),
        run("kill", 2, 1.0, healed=9),
        run("kill", 7, 1.0, shared=False, healed=None),
        run("clock", 30, 0.2, build="B"),
        run("clock", 2, 0.4, build="B", mode="retries"),
    ]
    lines = table({"machine": "2 cores", "runs": runs}).splitlines()
    assert "3 runs on A; 2 runs on B" in lines[0]
    assert "Load average before a run: 0.2 to 2.0." in lines[0]
    assert lines[4:] == [
        "| kill -9 of a server | 2 | 3 of 200 | 0 | 2.00 | any | 0 | 1 | 11 | **missed** |",
        "| kill -9 of a server † | 1 | 7 of 100 | 0 | 1.00 | any | 0 | 0 | - | met |",
        "| a node's clock an hour ahead for 25 s | 2 | 30 of 100; with retries 2 of 100 "
        "| any; with retries 0 | 0.40 | 0.5 | 0 | 0 | 5 | met |",
    ]


def test_manual_shows_the_stored_measurements() -> None:
    assert (
        table(read(ROOT / "docs/resilience.json"))
        in (ROOT / "docs/reference/downtime.md").read_text()
    )
