# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test suites: their commands and groups. tests/owners.yml has their files."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent


@dataclass(frozen=True)
class Suite:
    """Commands that run in parallel.

    `marks` selects the tests, and `needs` names the suites that must run first. A `background` suite
    has no timeouts, and gets the lowest CPU priority.
    """

    commands: list[list[str]]
    marks: str = "not extended"
    needs: tuple[str, ...] = ()
    scenario: str = ""
    background: bool = False


PYTEST = ["pytest", "-q", "--durations=5", "-p", "no:cacheprovider", "--rootdir", str(ROOT)]
# Distribute by file, so that the tests of one file share their fixtures.
PARALLEL = [*PYTEST, "-n", "auto", "--dist", "loadfile"]
# The `collections` folders hold symlinks back to this checkout.
RUFF = ["--config", ".config/ruff.toml", "--exclude", "collections", "."]
# The guides, and the YAML files with task names and messages.
PROSE = [
    *("README.md", "CONTRIBUTING.md", "SECURITY.md", "docs"),
    *sorted(
        str(path.relative_to(ROOT))
        for place in ("playbooks", "roles", "inventories")
        for path in (ROOT / place).rglob("*.yml")
    ),
]
SANITY = ["python", "tests/sanity/run.py"]
BUILD = "python tests/binaries.py '{minio_release_corrections: [%s]}'"
INSTALL = "molecule destroy && molecule converge && molecule idempotence; status=$?; molecule destroy; exit $status"
# The long files of tests/modules that are suites of their own.
APART = {
    "modules-awx": "tests/modules/test_awx.py",
    "modules-growth": "tests/modules/test_growth.py",
    "modules-maintenance": "tests/modules/test_maintenance_cost.py",
}


def tests(command: list[str], *arguments: str) -> Suite:
    return Suite([[*command, *arguments]], needs=("binaries",))


def scenario(name: str, marks: str = Suite.marks) -> Suite:
    return Suite([["molecule", "test", "-s", name]], marks, scenario=name)


def lookalike(name: str, steps: str) -> Suite:
    """The default scenario on another distribution."""
    command = ["env", f"MOLECULE_IMAGE=oracle1-lab:{name}", "sh", "-c", steps]
    return Suite([command], scenario="default")


# These check every file, and need no server. `make test` runs most of their tests.
REPOSITORY = {
    "lint": Suite(
        [
            ["ansible-lint", "--offline", "-c", ".config/ansible-lint.yml"],
            ["python", "docs/generate.py", "--check"],
            ["antsibull-changelog", "lint"],
            ["proselint", "check", "--config", ".config/proselint.json", *PROSE],
            ["ruff", "check", *RUFF],
            ["ruff", "format", "--check", *RUFF],
            ["mypy", "--config-file", ".config/mypy.ini"],
        ],
        background=True,
    ),
    "docs": Suite(
        ["sphinx-build --quiet --fail-on-warning --jobs auto --conf-dir docs . build/site".split()]
    ),
    "meta": Suite([[*PARALLEL, "tests/meta"]]),
    "sanity": Suite([SANITY]),
    # Also fails if coverage is below the limit in .config/coverage.ini.
    "unit": Suite([[*PARALLEL, "tests/unit", "--cov", "--cov-config=.config/coverage.ini"]]),
}
# A new build of the server must pass these, once.
SERVER = {
    "server": Suite([["python", "-m", "patches.tools", "check"]]),
    "regression": tests(PARALLEL, "tests/server/regression"),
    "checker": tests(PYTEST, "tests/server/checker"),
    "arm64": tests(PYTEST, "tests/server/arm64"),
}
# A release must pass these, too.
RELEASE = {
    **REPOSITORY,
    "modules": tests(PARALLEL, "tests/modules", *(f"--ignore={path}" for path in APART.values())),
    **{f"molecule-{name}": scenario(name) for name in ("full", "releases")},
    **{
        f"molecule-{name}-short": scenario(name, "short") for name in ("adopt", "topology", "sites")
    },
    "molecule-rocky9-short": lookalike("rocky9", INSTALL),
}
# These run when their files change, and otherwise take turns.
OTHERS = {
    "upstream": tests(PYTEST, "-rP", "tests/server/upstream"),
    **{name: tests(PYTEST, path) for name, path in APART.items()},
    # These tests mostly wait for alerts.
    "alerts": tests(PYTEST, "-n", "6", "--maxschedchunk", "1", "tests/alerts"),
    "clients": tests(PYTEST, "tests/clients"),
    "sso": tests(PYTEST, "tests/sso"),
    **{
        f"molecule-{name}": scenario(name)
        for name in "default changes operations ordinary debian13 topology single adopt sites offline".split()
    },
    **{f"molecule-{name}": lookalike(name, "molecule test") for name in ("rocky9", "ubuntu2404")},
}
# So do these: long searches for faults, old builds and releases, virtual machines, and further platforms.
EXTENDED = {
    **{
        f"{name}-extended": replace((SERVER | RELEASE)[name], marks="extended")
        for name in ("regression", "checker", "modules", "molecule-releases")
    },
    "unit-extended": Suite([[*PYTEST, "tests/unit"]], "extended"),
    **{f"molecule-{name}": scenario(name) for name in ("vm", "arm64")},
    **{
        f"molecule-{name}": lookalike(name, INSTALL)
        for name in ("rocky10", "ubuntu2204", "ubuntu2604")
    },
}
RECORDED = SERVER | RELEASE | OTHERS | EXTENDED
SUITES = {
    **RECORDED,
    # In sequence, so that the unpatched build reuses the Go packages that the default build compiled.
    "binaries": Suite([["sh", "-c", f"{BUILD % 'all'} && {BUILD % ''}"]]),
    # The shorter forms that `make test` runs. `import` is slow, and `lint` covers most of the other two.
    "sanity-short": Suite(
        [[*SANITY, *(f"--skip-test={test}" for test in ("import", "changelog", "yamllint"))]],
        background=True,
    ),
    "server-short": Suite(
        [["python", "-m", "patches.tools", "check-without-race"]], background=True
    ),
}
