# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test suites: their commands, and the files that their results depend on."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent


@dataclass(frozen=True)
class Suite:
    """Commands that run in parallel.

    `inputs` are folders, files, and FILE#TEXT for the lines that begin with TEXT.
    tests/inputs.py adds what their tests import, and their examples from the manual.
    `marks` selects the tests, and `needs` names the suites that must run first. A `background` suite
    has no timeouts, and gets the lowest CPU priority.
    """

    commands: list[list[str]]
    inputs: tuple[str, ...]
    marks: str = "not extended"
    needs: tuple[str, ...] = ()
    scenario: str = ""
    background: bool = False


REPOSITORY = ("",)
TOOLS = (".config/requirements.lock", ".pytest.ini")
# The default build of the server. The frozen sets are no inputs, because their code cannot change.
SERVER = (
    *TOOLS,
    "patches/current",
    "roles/minio_cluster/defaults/main.yml#minio_release",
    "roles/minio_cluster/files/releases.yml",
    "roles/minio_server/defaults/main.yml#minio_release",
    "tests/binaries.py",
    "tests/releases.py",
)
COLLECTION = (
    *SERVER,
    *"ansible.cfg collections inventories meta playbooks plugins roles site.yml".split(),
    *"requirements.txt requirements.yml tests/grafana tests/support/collection".split(),
)
HOSTS = (*COLLECTION, ".config/molecule", "lab", "molecule/inventory", "molecule/shared")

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


def tests(command: list[str], folder: str, *inputs: str) -> Suite:
    return Suite([[*command, folder]], (folder, *inputs), needs=("binaries",))


def scenario(name: str, *inputs: str) -> Suite:
    command = ["molecule", "test", "-s", name]
    return Suite([command], (*HOSTS, f"molecule/{name}", *inputs), scenario=name)


def lookalike(name: str, steps: str) -> Suite:
    """The default scenario on another distribution."""
    command = ["env", f"MOLECULE_IMAGE=oracle1-lab:{name}", "sh", "-c", steps]
    return replace(scenario("default"), commands=[command])


# The release's tests, in the order in which they run.
RELEASE = {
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
        REPOSITORY,
        background=True,
    ),
    "docs": Suite(
        ["sphinx-build --quiet --fail-on-warning --jobs auto --conf-dir docs . build/site".split()],
        REPOSITORY,
    ),
    "meta": Suite([[*PARALLEL, "tests/meta"]], REPOSITORY),
    "sanity": Suite([SANITY], REPOSITORY),
    # Also fails if coverage is below the limit in .config/coverage.ini.
    "unit": Suite(
        [[*PARALLEL, "tests/unit", "--cov", "--cov-config=.config/coverage.ini"]], REPOSITORY
    ),
    "server": Suite([["python", "-m", "patches.tools", "check"]], (*SERVER, "patches/tools")),
    "regression": tests(PARALLEL, "tests/server/regression", *SERVER),
    "checker": tests(PYTEST, "tests/server/checker", *SERVER),
    "upstream": tests([*PYTEST, "-rP"], "tests/server/upstream", *SERVER),
    "arm64": tests(PYTEST, "tests/server/arm64", *SERVER, "tests/server/checker"),
    "modules": tests(PARALLEL, "tests/modules", *COLLECTION),
    # These tests mostly wait for alerts.
    "alerts": tests(
        [*PYTEST, "-n", "6", "--maxschedchunk", "1"],
        "tests/alerts",
        *COLLECTION,
        "docs/monitoring.md#| ",
    ),
    "clients": tests(PYTEST, "tests/clients", *COLLECTION),
    "sso": tests(PYTEST, "tests/sso", *COLLECTION),
    "molecule-default": scenario("default"),
    **{f"molecule-{name}": scenario(name) for name in ("full", "changes", "operations")},
    **{f"molecule-{name}": scenario(name) for name in ("ordinary", "debian13", "topology")},
    **{f"molecule-{name}": scenario(name) for name in ("single", "adopt")},
    **{f"molecule-{name}": scenario(name, "galaxy.yml") for name in ("sites", "offline")},
    "molecule-releases": scenario("releases"),
    **{f"molecule-{name}": lookalike(name, "molecule test") for name in ("rocky9", "ubuntu2404")},
}
# Long searches for faults, old builds and releases, virtual machines, and further platforms.
EXTENDED = {
    **{
        f"{name}-extended": replace(RELEASE[name], marks="extended")
        for name in ("regression", "checker", "molecule-releases")
    },
    "unit-extended": Suite([[*PYTEST, "tests/unit"]], (*COLLECTION, "tests/unit"), "extended"),
    # It runs `make demo`.
    "modules-extended": replace(tests(PARALLEL, "tests/modules", *HOSTS), marks="extended"),
    **{f"molecule-{name}": scenario(name) for name in ("vm", "arm64")},
    **{
        f"molecule-{name}": lookalike(name, INSTALL)
        for name in ("rocky10", "ubuntu2204", "ubuntu2604")
    },
}
RECORDED = RELEASE | EXTENDED
SUITES = {
    **RECORDED,
    # Names that `make molecule` promises, and the scenarios that have their tests.
    "molecule-tls": RELEASE["molecule-operations"],
    "molecule-images": RELEASE["molecule-default"],
    # In sequence, so that the unpatched build reuses the Go packages that the default build compiled.
    "binaries": Suite([["sh", "-c", f"{BUILD % 'all'} && {BUILD % ''}"]], ()),
    # The shorter forms that `make test` runs. `import` is slow, and `lint` covers most of the other two.
    "sanity-short": Suite(
        [[*SANITY, *(f"--skip-test={test}" for test in ("import", "changelog", "yamllint"))]],
        (),
        background=True,
    ),
    "server-short": Suite(
        [["python", "-m", "patches.tools", "check-without-race"]], (), background=True
    ),
}
