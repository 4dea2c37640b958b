# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of each suite's latest whole run, in tests/results.json. As a command, list the suites and their state.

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
from tests.suites import EXTENDED, RECORDED, RELEASE, ROOT

PATH = ROOT / inputs.RECORD
# Minutes on two cores, for all of the release's suites in sequence and for each of them.
BUDGET, SUITE_BUDGET = 390, 100


def read() -> dict[str, dict[str, Any]]:
    return json.loads(PATH.read_text()) if PATH.exists() else {}


def write(
    name: str, fingerprint: str, passed: bool, seconds: float, files: dict[str, float]
) -> None:
    """Replace a suite's entry. `files` has the seconds of each test file."""
    entry = {
        "inputs": fingerprint,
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


def state(name: str) -> str:
    entry = read().get(name)
    if not entry:
        return "has not run"
    if not entry["passed"]:
        return "failed"
    return "passed" if entry["inputs"] == inputs.fingerprint(RECORDED[name]) else "inputs changed"


def release() -> list[str]:
    return list(RELEASE)


def extended() -> list[str]:
    """Return the other suites. The one that has waited longest is first, so that they take turns."""
    record = read()
    return sorted(EXTENDED, key=lambda name: record.get(name, {}).get("ended", ""))


def main() -> int:
    states = {name: state(name) for name in RECORDED}
    minutes = {name: entry["seconds"] / 60 for name, entry in read().items() if entry["passed"]}
    for title, names in (("The release's suites", release()), ("Extended suites", extended())):
        print(f"{title:<46}minutes")
        for name in names:
            took = f"{minutes[name]:.0f}" if name in minutes else ""
            print(f"  {name:<28}{states[name]:<16}{took:>7}".rstrip())
        print()
    known = [minutes[name] for name in release() if name in minutes]
    print(
        f"{len(known)} of the release's {len(release())} suites have a time: {sum(known):.0f} minutes,"
        f" at most {max(known, default=0):.0f} for one. The budget is {BUDGET} and {SUITE_BUDGET}."
    )
    pending = [name for name in release() if states[name] != "passed"]
    if pending:
        print(f"{len(pending)} have not passed on today's inputs. `make test-release` runs them.")
    return 1 if pending else 0


if __name__ == "__main__":
    sys.exit(main())
