# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run test suites and end with the line `N passed, N failed`.

    python -m tests.run lint+unit modules
    python -m tests.run --pending [release] [others]

Suites run in the given order. Suites joined by a plus run in parallel, and so do the commands of one suite. A
pytest suite counts its tests, and any other command counts as one. A failure does not stop later suites. The
summary lists the failed tests, including those of Molecule scenarios.

--pending runs the release's suites that have not passed on today's inputs, or all others in turn (tests/results.py).
A run that needs servers waits for any other such run on this machine, because contention fails tests and inflates their times.
"""

from __future__ import annotations

import collections
import errno
import functools
import itertools
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
import xml.etree.ElementTree as ET
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from tests import inputs, results
from tests.suites import RECORDED, REPOSITORY, ROOT, SUITES

REPORTS = ROOT / "build" / "reports"
GROUPS = {"release": results.release, "others": results.others}
# With one of these variables, a suite runs fewer tests or tests something else, so its result is not recorded.
VARIANTS = (
    "PYTEST_ADDOPTS",
    "UPSTREAM_TESTS",
    "MODEL_SEED",
    "MOLECULE_IMAGE",
    "MOLECULE_GRAFANA_APT",
    "ANSIBLE_SKIP_TAGS",
    "MINIO_BINARY",
    "MINIO_UNPATCHED_BINARY",
    "MC_BINARY",
)
# The lock of the machine. The suites' commands inherit it, so that it lasts if only the runner is killed.
CLAIM = socket.socket(socket.AF_UNIX)
INTERRUPTED = threading.Event()


@dataclass
class Outcome:
    """The counts of tests, a line for each failure, and the seconds of each test file."""

    passed: int = 0
    failed: int = 0
    lines: list[str] = field(default_factory=list)
    files: dict[str, float] = field(default_factory=lambda: collections.defaultdict(float))
    row: str = ""


def read_report(report: Path, outcome: Outcome) -> None:
    """Add the tests of a JUnit report. A skipped test proves nothing, so it counts as failed."""
    for case in ET.parse(report).iter("testcase"):
        module = re.sub(r"\.Test\w+$", "", case.get("classname", ""))
        outcome.files[module.replace(".", "/") + ".py"] += float(case.get("time", 0))
        problems = [found for found in case if found.tag in ("failure", "error", "skipped")]
        outcome.passed += not problems
        outcome.failed += bool(problems)
        for found in problems:
            said = " ".join((found.get("message") or found.text or "").split())
            said = said if len(said) <= 800 else f"{said[:200]} ... {said[-600:]}"
            outcome.lines.append(f"{found.tag} {case.get('classname')}::{case.get('name')}: {said}")


def run_command(name: str, command: list[str]) -> tuple[int, list[Path]]:
    """Run one command of a suite. Return its exit status and its JUnit reports."""
    suite = SUITES[name]
    # A Molecule scenario writes a report in its step verify, and may write one in prepare.
    stem = f"molecule-{suite.scenario}" if suite.scenario else name
    reports = [REPORTS / f"{stem}{part}.xml" for part in ("", "-bare")]
    for path in reports:
        path.unlink(missing_ok=True)
    # The last -m counts, so the user's selection wins.
    options = f"-m '{suite.marks}' {os.environ.get('PYTEST_ADDOPTS', '')}"
    done = subprocess.run(
        ["nice", "-n19"] * suite.background
        + command
        + [f"--junitxml={reports[0]}"] * (command[0] == "pytest"),
        cwd=ROOT,
        env={**os.environ, "PYTEST_ADDOPTS": options},
        pass_fds=[CLAIM.fileno()],
        check=False,
    )
    return done.returncode, [path for path in reports if path.exists()]


def run_suite(name: str, pending: bool) -> Outcome:
    suite, outcome = SUITES[name], Outcome()
    # Every commit outdates the suites of the whole repository. Recording each of their runs would put the record into every diff.
    recorded = name in RECORDED and (pending or name not in REPOSITORY)
    tested = inputs.fingerprint(name) if recorded and not any(map(os.getenv, VARIANTS)) else ""
    commit, start = inputs.commit(), time.monotonic()
    with ThreadPoolExecutor(len(suite.commands)) as pool:
        ended = list(pool.map(functools.partial(run_command, name), suite.commands))
    seconds = time.monotonic() - start
    # Ctrl-C also reaches the commands, which may end before this process has noticed it.
    if INTERRUPTED.wait(0.5 * any(status for status, _reports in ended)):
        return outcome
    for status, reports in ended:
        for report in reports:
            read_report(report, outcome)
        outcome.passed += not status and not reports
        outcome.failed += bool(status) and not outcome.lines
    outcome.lines = [f"{name}: {line}" for line in outcome.lines]
    outcome.row = (
        f"{name:<26} {outcome.passed:>5} passed {outcome.failed:>4} failed {seconds:>7.0f} s"
    )
    if tested and tested == inputs.fingerprint(name):
        results.write(name, tested, commit, not outcome.failed, seconds, outcome.files)
    elif tested:
        outcome.row += "  not recorded: its inputs changed while it ran"
    return outcome


def pending_suites(groups: list[str]) -> list[str]:
    """Return the suites that must run, each after the builds that it needs."""
    names = [name for group in groups for name in GROUPS[group]()]
    return list(dict.fromkeys(step for name in names for step in (*SUITES[name].needs, name)))


def wait_for_machine() -> None:
    """Bind an abstract socket as a lock. It needs no file, and ends with its processes."""
    for attempt in itertools.count():
        try:
            CLAIM.bind(f"\0oracle1-minio-tests-{os.stat(tempfile.gettempdir()).st_ino}")
            return
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
        if not attempt:
            print("Waiting for another test run on this machine.", flush=True)
        time.sleep(1)


def main(arguments: list[str]) -> int:
    pending = arguments[:1] == ["--pending"]
    words, known = (arguments[1:], GROUPS) if pending else (arguments, SUITES)
    unknown = [name for word in words for name in word.split("+") if name not in known]
    if unknown or not words:
        print(f"unknown suite {unknown}; known: {' '.join(known)}", file=sys.stderr)
        return 2
    REPORTS.mkdir(parents=True, exist_ok=True)
    # Let malloc use huge pages. This speeds up the tests, because decrypting each admin API response allocates 64 MB for
    # Argon2id.
    os.environ.setdefault("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1")
    done: list[Outcome] = []
    if any(name not in REPOSITORY for word in words for name in word.split("+")):
        wait_for_machine()
    for group in (word.split("+") for word in (pending_suites(words) if pending else words)):
        print(f"\n=== {' and '.join(group)} ===", flush=True)
        with ThreadPoolExecutor(len(group)) as pool:
            try:
                done += pool.map(functools.partial(run_suite, pending=pending), group)
            except KeyboardInterrupt:
                INTERRUPTED.set()
                raise
    lines, rows = [line for one in done for line in one.lines], [one.row for one in done]
    passed, failed = sum(one.passed for one in done), sum(one.failed for one in done)
    print("\n" + "\n".join([*lines, "", *(rows or ["All suites have passed on today's inputs."])]))
    print(f"\n{passed} passed, {failed} failed", flush=True)
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        print("\nInterrupted. `make test-status` lists the suites that are left.", file=sys.stderr)
        sys.exit(130)
