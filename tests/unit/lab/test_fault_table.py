"""Tests for the code that generates the table of failure scenarios and their measured effects in docs/resilience.md."""

from __future__ import annotations

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3]))

from tests.resilience.results import summary  # noqa: E402


def run(row: str, failed: int, gap: float, mode: str = "plain", shared: bool = True, lost=()):
    report = {"requests": 100, "failed": {"PUT": failed}, "gap": gap, "wrong": {}, "returned": []}
    report["lost"] = lost
    return {"row": row, "mode": mode, "shared": shared, "report": report}


def test_outage_results_table_shows_the_worst_run_of_each_failure_scenario():
    runs = [
        run("split", 0, 9.0),
        run("partition", 1, 2.0, lost=["key"]),
        run("partition", 7, 1.0, shared=False),
        run("full", 30, 0.2),
        run("full", 2, 0.4, mode="retries"),
    ]
    assert summary(runs).splitlines()[2:] == [
        "| two nodes cannot reach each other for 25 s | 7 of 100 | - | 9.0 s | 0 | 1 |",
        "| a drive is full for 25 s | 30 of 100 | 2 of 100 | 0.4 s | 0 | 0 |",
    ]
