# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the commits in a clone of the fork Silo that have no verdict in docs/reference/fork.md."""

from __future__ import annotations

import argparse
import subprocess
from dataclasses import dataclass
from pathlib import Path

from .frozen import ROOT

TRACKER = ROOT / "docs/reference/fork.md"
# The last commit that the fork shares with upstream.
BASE = "27742d469462e1561c776f88ca7a1f26816d69e2"
# The fork fixes its own copies of libraries, too. Those fixes arrive through go.mod.
SERVER = ("cmd/*.go", "internal/*.go", "go.mod", ":!*_test.go")
DIGITS = 9


@dataclass(frozen=True)
class Row:
    commit: str
    date: str
    area: str
    fault: str
    effect: str
    reach: str
    verdict: str
    evidence: str


def rows(page: Path = TRACKER) -> list[Row]:
    """Return the rows of the page's last table."""
    table = page.read_text(encoding="utf-8").rpartition("---|\n")[2]
    return [Row(*line[2:-2].split(" | ")) for line in table.splitlines()]


def without_verdict(clone: Path, known: list[Row], base: str = BASE) -> list[str]:
    """Return the ID, date and subject of each commit to the server without a row, oldest first."""
    options = ("--no-merges", "--full-history", "--reverse", "--format=%H %cs %s")
    log = subprocess.run(
        ["git", "-C", clone, "log", *options, f"{base}..HEAD", "--", *SERVER],
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if log.returncode:
        raise SystemExit(
            f"{clone} is no full clone of the fork: {log.stderr.strip()}\n"
            "Make one with: git clone https://github.com/pgsty/silo"
        )
    judged = {row.commit for row in known}
    commits = (line.partition(" ") for line in log.stdout.splitlines())
    return [f"{name[:DIGITS]} {rest}" for name, _, rest in commits if name[:DIGITS] not in judged]


def main() -> None:
    parser = argparse.ArgumentParser(prog="make fork-commits", description=__doc__, add_help=False)
    parser.add_argument(
        "clone", metavar="FORK=PATH", type=Path, help="a clone of the fork, at its newest commit"
    )
    if missing := without_verdict(parser.parse_args().clone.expanduser(), rows()):
        print(*missing, sep="\n", flush=True)
        raise SystemExit(f"Without a verdict in {TRACKER.relative_to(ROOT)}: {len(missing)}")
    print("Every commit of this clone has a verdict")


if __name__ == "__main__":
    main()
