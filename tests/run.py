# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run test suites and end with the line `N passed, N failed`.

    python tests/run.py [--resume] lint+unit modules

Suites run in the given order. Suites joined by a plus run in parallel, and so do the commands of one suite. A
pytest suite counts its tests, and any other command counts as one. A failure does not stop later suites. The
summary lists the failed tests, including those of Molecule scenarios.

Each whole suite adds its result and commit to build/suites.tsv. --resume skips the suites that passed on this commit.
"""

from __future__ import annotations

import hashlib
import itertools
import os
import subprocess
import sys
import time
import xml.etree.ElementTree as ET
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
REPORTS = ROOT / "build" / "reports"
RECORD = ROOT / "build" / "suites.tsv"
# With one of these variables, a suite runs fewer tests or tests something else, so its result is not recorded.
VARIANTS = (
    "PYTEST_ADDOPTS",
    "UPSTREAM_TESTS",
    "MOLECULE_IMAGE",
    "MINIO_BINARY",
    "MINIO_UNPATCHED_BINARY",
)
PYTEST = ["pytest", "-q", "--durations=5", "-p", "no:cacheprovider", "--rootdir", str(ROOT)]
# The pytest command for parallel runs. It distributes by file, so that the tests of one file share their fixtures.
PARALLEL = [*PYTEST, "-n", "auto", "--dist", "loadfile"]

# Arguments for ruff. They exclude the `collections` folders, which hold symlinks back to this checkout.
RUFF = ["--config", ".config/ruff.toml", "--exclude", "collections", "."]

# The files that proselint checks: the guides, and the YAML files with task names and messages.
PROSE = [
    "README.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "docs",
    *sorted(
        str(path.relative_to(ROOT))
        for place in ("playbooks", "roles", "inventories")
        for path in (ROOT / place).rglob("*.yml")
    ),
]

BUILD = "python tests/binaries.py '{minio_release_corrections: [%s]}'"
# The default and the unpatched server. Nightly tests also compare with the released sets of patches.
PATCH_SETS = ["all", ""]
if "not nightly" not in os.environ.get("PYTEST_ADDOPTS", ""):
    PATCH_SETS += ["1.1.0", "1.2.0"]

# The default scenario on look-alikes of other distributions: the whole life of a cluster, or only installation and idempotence.
INSTALL = "molecule destroy && molecule converge && molecule idempotence; status=$?; molecule destroy; exit $status"
LOOKALIKES = {
    **dict.fromkeys(("rocky9", "ubuntu2404"), "molecule test"),
    **dict.fromkeys(("rocky10", "ubuntu2204", "ubuntu2604"), INSTALL),
}

# The commands to run for each test suite, by the suite's name.
SUITES: dict[str, list[list[str]]] = {
    "lint": [
        ["ansible-lint", "--offline", "-c", ".config/ansible-lint.yml"],
        ["python", "docs/generate.py", "--check"],
        ["antsibull-changelog", "lint"],
        ["proselint", "check", "--config", ".config/proselint.json", *PROSE],
        ["ruff", "check", *RUFF],
        ["ruff", "format", "--check", *RUFF],
        ["mypy", "--config-file", ".config/mypy.ini"],
    ],
    "docs": [
        "sphinx-build --quiet --fail-on-warning --jobs auto --conf-dir docs . build/site".split()
    ],
    "sanity": [["python", "tests/sanity/run.py"]],
    # A faster selection of ansible-test's sanity tests. It omits `import`, which is slow, and `changelog` and `yamllint`,
    # which the suite `lint` largely covers.
    "sanity-short": [
        [
            "python",
            "tests/sanity/run.py",
            *(f"--skip-test={test}" for test in ("import", "changelog", "yamllint")),
        ]
    ],
    # The unit suite also fails if coverage is below the limit in .config/coverage.ini. `make test` does not measure coverage.
    "unit": [[*PARALLEL, "tests/unit", "--cov", "--cov-config=.config/coverage.ini"]],
    "meta": [[*PARALLEL, "tests/meta"]],
    # Build the servers in sequence, so that each build reuses the Go packages that the first compiled.
    "binaries": [["sh", "-c", " && ".join(BUILD % patches for patches in PATCH_SETS)]],
    "server": [["python", "-m", "patches.tools", "check"]],
    "server-short": [["python", "-m", "patches.tools", "check-without-race"]],
    "regression": [[*PARALLEL, "tests/server/regression"]],
    "modules": [[*PARALLEL, "tests/modules"]],
    "clients": [[*PYTEST, "tests/clients"]],
    "sso": [[*PYTEST, "tests/sso"]],
    "upstream": [[*PYTEST, "-rP", "tests/server/upstream"]],
    "checker": [[*PYTEST, "tests/server/checker"]],
    "arm64": [[*PYTEST, "tests/server/arm64"]],
    **{
        f"molecule-{scenario.parent.name}": [["molecule", "test", "-s", scenario.parent.name]]
        for scenario in sorted(ROOT.glob("molecule/*/molecule.yml"))
    },
    **{
        f"molecule-{name}": [["env", f"MOLECULE_IMAGE=oracle1-lab:{name}", "sh", "-c", steps]]
        for name, steps in LOOKALIKES.items()
    },
}
# The suites that run at the lowest CPU priority, so that they do not slow down a parallel suite.
# This is safe because they have no timeouts.
BACKGROUND = ("lint", "sanity-short", "server-short")


def failures(report: Path) -> list[str]:
    """Return one line per failed or skipped test of a JUnit report, with its name and shortened message."""
    lines = []
    for case in ET.parse(report).iter("testcase") if report.exists() else []:
        for kind in ("failure", "error", "skipped"):
            for found in case.findall(kind):
                said = " ".join((found.get("message") or found.text or "").split())
                said = said if len(said) <= 800 else f"{said[:200]} ... {said[-600:]}"
                lines.append(f"{kind} {case.get('classname')}::{case.get('name')}: {said}")
    return lines


def run(suite: str, number: int, command: list[str]) -> tuple[int, int, list[str]]:
    """Run one command. Return the passed and failed counts, and a line for each failure."""
    counted = command[0] == "pytest"
    # The JUnit report of a pytest command. A Molecule scenario writes one in its step verify, and may write one in prepare.
    report = REPORTS / f"{suite}-{number}.xml"
    stem = "molecule-default" if suite.removeprefix("molecule-") in LOOKALIKES else suite
    reports = [report] if counted else [REPORTS / f"{stem}{part}.xml" for part in ("-bare", "")]
    for path in reports:
        path.unlink(missing_ok=True)
    priority = ["nice", "-n19"] if suite in BACKGROUND else []
    done = subprocess.run(
        priority + command + ([f"--junitxml={report}"] if counted else []), cwd=ROOT, check=False
    )
    lines = [line for path in reports for line in failures(path)]
    if not counted or not report.exists():
        good = done.returncode == 0 and not counted and not lines
        return int(good), int(not good), lines
    totals = ET.parse(report).getroot().find("testsuite")
    tests, bad = int(totals.get("tests")), int(totals.get("failures")) + int(totals.get("errors"))
    skipped = int(totals.get("skipped"))
    # A skipped test proves nothing, so it counts as failed.
    return tests - bad - skipped, max(bad + skipped, int(done.returncode != 0)), lines


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=False).stdout


def revision() -> str:
    """Return the commit under test, plus a hash of any uncommitted changes. Return "" if results must not be recorded."""
    commit = git("rev-parse", "--verify", "HEAD").decode().strip()
    if not commit or any(map(os.environ.get, VARIANTS)):
        return ""
    changes = git("diff", "--binary", "--no-ext-diff", "HEAD")
    for name in git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0"):
        path = ROOT / os.fsdecode(name)
        changes += name + (path.read_bytes() if path.is_file() else b"")
    return f"{commit}+{hashlib.sha256(changes).hexdigest()[:12]}" if changes else commit


def has_passed(suite: str, tested: str) -> bool:
    """Return whether the suite's latest run on this revision passed."""
    rows = [line.split("\t") for line in RECORD.read_text().splitlines()] if RECORD.exists() else []
    results = [row[2:3] for row in rows if row[:2] == [tested, suite]]
    return results[-1:] == [["passed"]]


def record(suite: str, tested: str, result: str, seconds: float) -> None:
    """Append a result, unless the files changed while the suite ran."""
    if tested and tested == revision():
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        with RECORD.open("a") as file:
            file.write(f"{tested}\t{suite}\t{result}\t{now}\t{seconds:.0f} s\n")


def run_suite(suite: str, resume: bool) -> tuple[int, int, list[str], str]:
    """Run a suite. Return the passed and failed counts, a line for each failure, and its summary row."""
    tested = revision()
    # Never skip the builds: later suites need them, and the cache may have been emptied.
    if resume and suite != "binaries" and has_passed(suite, tested):
        row = f"{suite:<20} already passed on this commit ({RECORD.relative_to(ROOT)})"
        print(row, flush=True)
        return 0, 0, [], row
    start = time.monotonic()
    commands = SUITES[suite]
    with ThreadPoolExecutor(len(commands)) as pool:
        counts = list(pool.map(run, itertools.repeat(suite), itertools.count(), commands))
    good, bad = sum(count[0] for count in counts), sum(count[1] for count in counts)
    seconds = time.monotonic() - start
    record(suite, tested, "failed" if bad else "passed", seconds)
    row = f"{suite:<20} {good:>5} passed {bad:>4} failed {seconds:>7.0f} s"
    return good, bad, [f"{suite}: {line}" for count in counts for line in count[2]], row


def main(arguments: list[str]) -> int:
    suites = [word for word in arguments if word != "--resume"]
    groups = [words.split("+") for words in suites]
    unknown = [suite for group in groups for suite in group if suite not in SUITES]
    if unknown or not suites:
        print(f"unknown suite {unknown}; known: {' '.join(SUITES)}", file=sys.stderr)
        return 2
    REPORTS.mkdir(parents=True, exist_ok=True)
    # Let malloc use huge pages. This speeds up the tests, because decrypting each admin API response allocates 64 MB for
    # Argon2id.
    os.environ.setdefault("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1")
    done = []
    for group in groups:
        print(f"\n=== {' and '.join(group)} ===", flush=True)
        with ThreadPoolExecutor(len(group)) as pool:
            done += pool.map(run_suite, group, itertools.repeat("--resume" in arguments))
    lines, rows = [line for entry in done for line in entry[2]], [entry[3] for entry in done]
    passed, failed = sum(entry[0] for entry in done), sum(entry[1] for entry in done)
    print("\n" + "\n".join([*lines, "", *rows]))
    print(f"\n{passed} passed, {failed} failed", flush=True)
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        print("\nInterrupted. `make test-nightly` skips the suites that passed.", file=sys.stderr)
        sys.exit(130)
