# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of each suite's latest whole run, in tests/results.json. As a command, list the suites, and what to run.

    python -m tests.results

The exit status is 1 unless all of the release's suites have passed on today's inputs.
"""

from __future__ import annotations

import fcntl
import json
import os
import platform
import sys
import time
from typing import Any

from tests import inputs
from tests.suites import EXTENDED, OTHERS, RECORDED, RELEASE, REPOSITORY, ROOT, SERVER

PATH = ROOT / inputs.RECORD
# The suites that a release must pass, with their minutes in sequence on two idle cores.
BUDGETS = {"For a new build of the server": (SERVER, 80), "For each release": (RELEASE, 180)}


def read() -> dict[str, dict[str, Any]]:
    return json.loads(PATH.read_text()) if PATH.exists() else {}


def write(
    name: str, fingerprint: str, commit: str, passed: bool, seconds: float, files: dict[str, float]
) -> None:
    """Replace a suite's entry, also in the manual. `files` has the seconds of each test file."""
    entry = {
        "inputs": fingerprint,
        "commit": commit,
        "version": inputs.version(),
        "passed": passed,
        "ended": time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime()),
        "machine": f"{platform.machine()}, {os.cpu_count()} cores, load {os.getloadavg()[2]:.0f}",
        "seconds": round(seconds),
        "files": {path: round(files[path]) for path in sorted(files)},
    }
    (ROOT / "build").mkdir(exist_ok=True)
    with (ROOT / "build/results.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        draft = ROOT / "build/results.json"
        draft.write_text(
            json.dumps(dict(sorted((read() | {name: entry}).items())), indent=1) + "\n"
        )
        draft.replace(PATH)
        show()


def show() -> None:
    (ROOT / inputs.PAGE).write_bytes(page())


def page() -> bytes:
    """Return the manual's page with a table of today's record. CI runs the suites that it omits."""
    record = read()
    rows = ["| suite | result | date | commit | version |", "|---|---|---|---|---|"]
    names = sorted(RECORDED.keys() - REPOSITORY.keys())
    rows += [f"| `{name}` | never run | | | |" for name in names if name not in record]
    for name in sorted(
        (name for name in names if name in record),
        key=lambda name: (record[name]["passed"], record[name]["ended"]),
    ):
        entry = record[name]
        cells = ("passed" if entry["passed"] else "failed", entry["ended"][:10], entry["commit"])
        rows.append(f"| `{name}` | {' | '.join(cells)} | {entry['version']} |")
    table = "".join(f"{row}\n" for row in rows).encode()
    return inputs.TABLE.sub(lambda _found: table, (ROOT / inputs.PAGE).read_bytes())


def state(name: str) -> str:
    entry = read().get(name)
    if not entry:
        return "has not run"
    if not entry["passed"]:
        return "failed"
    return "passed" if entry["inputs"] == inputs.fingerprint(name) else "inputs changed"


def release() -> list[str]:
    """Return the release's suites that have not passed on today's inputs. The server is first."""
    return [name for name in SERVER | RELEASE if state(name) != "passed"]


def others() -> list[str]:
    """Return the other suites: first the changed and failed ones, then the longest waiting."""
    record, can_wait = read(), ("passed", "has not run")
    return sorted(
        OTHERS | EXTENDED,
        key=lambda name: (state(name) in can_wait, record.get(name, {}).get("ended", "")),
    )


def table(title: str, names: list[str]) -> float:
    """Print the state of each suite. Return their recorded minutes."""
    minutes = {name: entry["seconds"] / 60 for name, entry in read().items() if entry["passed"]}
    print(f"{title:<46}minutes")
    for name in names:
        took = f"{minutes[name]:.0f}" if name in minutes else ""
        print(f"  {name:<28}{state(name):<16}{took:>7}".rstrip())
    return sum(minutes.get(name, 0) for name in names)


def advice() -> str:
    """Name the tests that prove the work on this branch."""
    if not (since := inputs.base()):
        return "Git has no history here. Run `make test`, and the suites whose inputs have changed."
    lines = [f"To prove the changes since {since}, run:", "  make test"]
    lines += [
        f"  make test-nightly SUITES={name}  # owns {path}"
        for name, path in inputs.to_run(since).items()
        if state(name) != "passed"
    ]
    unowned = sorted(path for path in inputs.files() if not inputs.owners(path))
    return "\n".join(lines + [f"Give {path} a suite in tests/owners.yml." for path in unowned])


def main() -> int:
    for title, (suites, budget) in BUDGETS.items():
        print(f"  {f'sum (the budget is {budget})':<44}{table(title, list(suites)):>7.0f}\n")
    table("When their files change, or in turn", others())
    print(f"\n{advice()}")
    if pending := release():
        print(f"A release needs {len(pending)} more suites. `make test-release` runs them.")
    return 1 if pending else 0


if __name__ == "__main__":
    sys.exit(main())
