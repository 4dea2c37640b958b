# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store the results of fault runs in a JSON file, and render the documentation's tables from it."""

from __future__ import annotations

import json
import os
import platform
import re
import time
from collections import Counter
from pathlib import Path
from typing import Any

from tests.resilience.load import Load, Report
from tests.resilience.rows import ROWS, Row

# The headings of the two result tables. The key says whether the load balancers run on the MinIO nodes.
HEADINGS = {
    True: "### Load balancers on the nodes, with a shared address\n\nAs in the sample inventory. A host that fails takes a node and a load balancer with it.",
    False: "### The load balancer on a host of its own",
}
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


def line(row: Row, plain: list[dict[str, Any]], retried: list[dict[str, Any]]) -> str:
    """Return one row of the results table for a fault: its request counts summed over all runs, and the worst times."""
    runs = plain + retried
    reports = [run["report"] for run in runs]
    whole, healed = (
        [run[name] for run in runs if run[name] is not None] for name in ("whole", "healed")
    )
    cells = [
        row.title,
        count_failed(plain),
        count_failed(retried),
        f"{max(report['gap'] for report in reports):.1f}",
        sum(sum(report["wrong"].values()) for report in reports),
        sum(len(report["lost"]) + len(report["returned"]) for report in reports),
        *(f"{max(times):.0f}" if times else "-" for times in (whole, healed)),
        "no" if any(run["problems"] for run in runs) else "yes",
    ]
    return "| " + " | ".join(str(cell) for cell in cells) + " |"


def when(runs: list[dict[str, Any]]) -> str:
    """Describe the number of runs, their dates and the machine's load average."""
    if not runs:
        return "no runs"
    dates, busy = sorted(run["date"] for run in runs), [run["load"] for run in runs]
    return f"{len(runs)} runs from {dates[0]} to {dates[-1]} UTC, with a load average of {min(busy)} to {max(busy)} before they began"


def render(path: Path) -> None:
    """Write the measurements into the documentation: a summary in resilience.md, and the full tables in the contributors' page."""
    document = read(path)
    parts = [
        f"{heading}\n\n{tables(runs)}"
        for shared, heading in HEADINGS.items()
        if (runs := [run for run in document["runs"] if run.get("shared", False) == shared])
    ]
    parts.append(f"There are {when(document['runs'])}, on {document['machine']}.\n")
    for name, text in {
        "resilience.md": summary(document["runs"]),
        "contributing/performance.md": "\n".join(parts),
    }.items():
        page = path.parent / name
        # Skip a page that does not exist, which is the case if the results file is outside docs/.
        if page.exists():
            page.write_text(
                WRITTEN.sub(lambda found: f"{found[1]}\n{text}\n{found[2]}", page.read_text())
            )


def summary(measured: list[dict[str, Any]]) -> str:
    """Return the summary table of docs/resilience.md: for each event, the worst figures of all its measurements."""
    table = [
        "| event | failed requests | with retries | longest pause | wrong answers | lost objects |",
        "|---|---|---|---|---|---|",
    ]
    for event in dict.fromkeys(row.told for row in ROWS if row.told):
        names = {row.name for row in ROWS if row.told == event}
        runs = [run for run in measured if run["row"] in names]
        if not runs:
            continue
        reports = [run["report"] for run in runs]
        cells = [
            event,
            *(count_failed(worst(runs, mode)) for mode in ("plain", "retries")),
            f"{max(report['gap'] for report in reports):.1f} s",
            sum(sum(report["wrong"].values()) for report in reports),
            sum(len(report["lost"]) + len(report["returned"]) for report in reports),
        ]
        table.append("| " + " | ".join(str(cell) for cell in cells) + " |")
    return "\n".join(table) + "\n"


def worst(runs: list[dict[str, Any]], mode: str) -> list[dict[str, Any]]:
    """Group the runs by fault and load balancer layout, and return the group with the highest share of failed requests."""

    def share(group: list[dict[str, Any]]) -> float:
        failed = sum(sum(run["report"]["failed"].values()) for run in group)
        return failed / max(1, sum(run["report"]["requests"] for run in group))

    kinds = sorted({kind(run) for run in runs if run["mode"] == mode})
    return max(([run for run in runs if kind(run) == one] for one in kinds), key=share, default=[])


def tables(measured: list[dict[str, Any]]) -> str:
    """Return the Markdown table of all measured faults, followed by a list of the failed requests by error type."""
    table = [
        "| what | failed | with retries | gap | wrong | lost | whole | healed | aim |",
        "|---|---|---|---|---|---|---|---|---|",
    ]
    failures = []
    for row in ROWS:
        by_mode = {
            mode: [run for run in measured if (run["row"], run["mode"]) == (row.name, mode)]
            for mode in ("plain", "retries")
        }
        if any(by_mode.values()):
            table.append(line(row, *by_mode.values()))
        for mode, runs in by_mode.items():
            found = sum(
                (
                    Counter(run["report"]["failed"])
                    + Counter(
                        {f"wrong {name}": number for name, number in run["report"]["wrong"].items()}
                    )
                    for run in runs
                ),
                Counter(),
            )
            if found:
                failures.append(
                    f"- {row.title}, {'with' if mode == 'retries' else 'without'} retries: "
                    + ", ".join(f"{number} x {name}" for name, number in found.most_common())
                )
    text = "\n".join(table) + "\n"
    return text + (
        "\nFailed requests and wrong answers by kind:\n\n" + "\n".join(failures) + "\n"
        if failures
        else ""
    )
