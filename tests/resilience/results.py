# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store the results of fault runs in a JSON file, and render the fault table from it."""

from __future__ import annotations

import json
import os
import platform
import re
import time
from collections import Counter
from pathlib import Path
from typing import Any

from tests.resilience.rows import NEW, ROWS, Row
from tests.support.load import Load, Report

# Matches the generated part of a documentation page, which lies between two HTML comments.
WRITTEN = re.compile(
    r"(<!-- `make resilience` writes .*? -->\n).*?(<!-- End of the table. -->)", re.DOTALL
)


def result(
    row: Row,
    load: Load,
    report: Report,
    problems: list[str],
    took: float,
    whole: float | None = None,
    healed: float | None = None,
    shared: bool = False,
) -> dict[str, Any]:
    """Return the stored result of one fault test. Times are in seconds, and "load" is the machine's load average before the test.

    `shared` is whether the load balancers run on the MinIO nodes.
    """
    return {
        "row": row.name,
        "mode": "retries" if load.retries else "plain",
        "shared": shared,
        "build": NEW,
        "date": time.strftime("%Y-%m-%d %H:%M", time.gmtime()),
        "load": round(load.busy, 1),
        "took": round(took, 1),
        "whole": None if whole is None else round(whole, 1),
        "healed": None if healed is None else round(healed, 1),
        "text": str(report),
        "problems": problems,
        "report": {**report.as_dict(), "failures": report.as_dict()["failures"][:20]},
    }


def read(path: Path) -> dict[str, Any]:
    return json.loads(path.read_text()) if path.exists() else {"machine": "", "runs": []}


def write(path: Path, document: dict[str, Any]) -> None:
    """Write the results file with one test run per line, so that a Git diff shows which runs were added."""
    part = path.with_suffix(".part")
    runs = ",\n".join(json.dumps(run, ensure_ascii=False) for run in document["runs"])
    part.write_text(f'{{"machine": {json.dumps(machine())}, "runs": [\n{runs}\n]}}\n')
    part.rename(path)


def kind(run: dict[str, Any]) -> tuple[str, str, bool]:
    """Return the key by which runs are grouped: the fault, the client retry mode and the load balancer layout."""
    return run["row"], run["mode"], run.get("shared", False)


def count(path: Path, row: str, mode: str, shared: bool = False) -> int:
    return sum(kind(run) == (row, mode, shared) for run in read(path)["runs"])


def forget(path: Path, row: str, mode: str, shared: bool = False) -> None:
    document = read(path)
    document["runs"] = [run for run in document["runs"] if kind(run) != (row, mode, shared)]
    write(path, document)


def add(path: Path, run: dict[str, Any]) -> None:
    document = read(path)
    document["runs"].append(run)
    write(path, document)


def machine() -> str:
    pages = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    return f"{os.cpu_count()} cores, {pages / 2**30:.0f} GiB, {platform.machine()}"


def count_failed(runs: list[dict[str, Any]]) -> str:
    failed = sum(sum(run["report"]["failed"].values()) for run in runs)
    return f"{failed} of {sum(run['report']['requests'] for run in runs)}" if runs else "-"


def limit(value: float | None) -> str:
    return "any" if value is None else f"{value:g}"


def line(row: Row, mark: str, runs: list[dict[str, Any]]) -> str:
    """Return the table row of one fault: its counts summed over all runs, the longest times, and its limits."""
    reports = [run["report"] for run in runs]
    plain, retried = ([run for run in runs if run["mode"] == mode] for mode in ("plain", "retries"))
    recovered = [run["whole"] + run["healed"] for run in runs if run["healed"] is not None]
    cells = [
        row.title + mark,
        len(runs),
        count_failed(plain) + (f"; with retries {count_failed(retried)}" if retried else ""),
        limit(row.failed) + (f"; with retries {limit(row.retried)}" if retried else ""),
        f"{max(report['gap'] for report in reports):.2f}",
        limit(row.gap),
        sum(sum(report["wrong"].values()) for report in reports),
        sum(len(report["lost"]) + len(report["returned"]) for report in reports),
        f"{max(recovered):.0f}" if len(recovered) == len(runs) else "-",
        "**missed**" if any(run["problems"] for run in runs) else "met",
    ]
    return "| " + " | ".join(str(cell) for cell in cells) + " |"


def table(document: dict[str, Any]) -> str:
    """Return the fault table, with a row for each fault and layout, below a line that names the measured builds and the machine's load."""
    builds = Counter(run["build"] for run in document["runs"])
    measured = "; ".join(f"{number} runs on {build}" for build, number in builds.items())
    loads = [run["load"] for run in document["runs"]] or [0]
    lines = [
        f"**Measured: {measured}.** Machine: {document['machine']}. "
        f"Load average before a run: {min(loads)} to {max(loads)}.",
        "",
        "| event | runs | failed requests | allowed | pause, s | allowed, s | wrong | lost | recovery, s | target |",
        "|---|---|---|---|---|---|---|---|---|---|",
    ]
    for row in ROWS:
        for shared, mark in ((True, ""), (False, " †")):
            runs = [
                run for run in document["runs"] if (run["row"], run["shared"]) == (row.name, shared)
            ]
            if runs:
                lines.append(line(row, mark, runs))
    return "\n".join(lines) + "\n"


def render(path: Path) -> None:
    """Write the fault table into reference/downtime.md beside the results file, if there is one."""
    page, text = path.parent / "reference/downtime.md", table(read(path))
    if page.exists():
        page.write_text(
            WRITTEN.sub(lambda found: f"{found[1]}\n{text}\n{found[2]}", page.read_text())
        )
