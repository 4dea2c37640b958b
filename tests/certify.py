# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test one of the MinIO releases that the collection knows, and record the result: `make certify RELEASE=RELEASE.2026-02-12T20-18-48Z`.

Runs the module tests against the release. Then upgrades three hosts to it under load, kills one server and powers
off one host. preflight.yml reads the result from roles/minio_cluster/files/certified.yml. PARTS=modules or
PARTS=faults repeats one part and keeps the result of the other.
"""

from __future__ import annotations

import datetime
import json
import os
import platform
import subprocess
import sys
import xml.etree.ElementTree as ET
from pathlib import Path
from typing import Any

import yaml

from tests.releases import ROOT, installed

CATALOGUE, CERTIFIED = (
    ROOT / "roles/minio_cluster/files" / name for name in ("releases.yml", "certified.yml")
)
HEADER = (
    "---\n# The results of the certification tests, by MinIO release. Written by `make certify`.\n"
)
CACHE = Path.home() / ".cache/oracle1.minio/artifacts/server"
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
WORK = ROOT / "build/certify"
LAB = "certify"
# pytest arguments that skip the test files which start no MinIO server, because they say nothing about the MinIO release under
# test.
OTHERS = [f"--ignore=tests/modules/test_{name}.py" for name in ("awx", "dashboards")]


def tested(release: str, *tests: str) -> dict[str, bool]:
    """Run the modules' integration tests against a MinIO release, and return whether each test passed."""
    report = WORK / "modules.xml"
    report.unlink(missing_ok=True)
    subprocess.run(
        ["pytest", "-q", "-p", "no:cacheprovider", *tests, f"--junitxml={report}"],
        cwd=ROOT,
        check=False,
        env={
            **os.environ,
            "MINIO_BINARY": str(CACHE / installed(release) / ARCHITECTURE / "minio"),
        },
    )
    return passed(report)


def passed(report: Path) -> dict[str, bool]:
    """Return whether each test in a JUnit report passed. A skipped test counts as failed."""
    return {
        f"{case.get('classname').replace('.', '/')}.py::{case.get('name')}": not any(
            part.tag in ("failure", "error", "skipped") for part in case
        )
        for case in ET.parse(report).iter("testcase")
    }


def modules(release: str) -> str:
    """Count the passed and failed module tests. Failed tests are retried serially, in case they were starved of CPU."""
    found = tested(
        release,
        "-n",
        "auto",
        "--dist",
        "loadfile",
        "tests/server/regression",
        "tests/modules",
        *OTHERS,
    )
    late = [name for name, good in found.items() if not good]
    found |= tested(release, *late) if late else {}
    good = sum(found.values())
    return f"{good} tests passed, {len(found) - good} failed"


def faults(release: str, previous: str) -> dict[str, str]:
    """Measure the client impact of an upgrade, a killed server and a power-off.

    Without `previous`, skip the upgrade.
    """
    results = WORK / "faults.json"
    results.unlink(missing_ok=True)
    rows = [*(["upgrade"] if previous else []), "kill", "off"]
    subprocess.run(
        [sys.executable, "lab/lab.py", "up", LAB, "tests/resilience/lab.json"], cwd=ROOT, check=True
    )
    try:
        subprocess.run(
            [
                sys.executable,
                "-m",
                "tests.resilience",
                "--lab",
                LAB,
                "--converge",
                "--rows",
                ",".join(rows),
                "--modes",
                "retries",
                "--output",
                str(results),
                "--extra-vars",
                "@tests/resilience/vars.yml",
                "--extra-vars",
                f"minio_release={previous or release}",
            ],
            cwd=ROOT,
            check=False,
            env={
                **os.environ,
                "RESILIENCE_RELEASE": release,
                "RESILIENCE_PREVIOUS": previous or release,
            },
        )
    finally:
        subprocess.run([sys.executable, "lab/lab.py", "down", LAB], cwd=ROOT, check=True)
    runs = (
        {run["row"]: run for run in json.loads(results.read_text())["runs"]}
        if results.exists()
        else {}
    )
    return {row: described(runs[row]) if row in runs else "was not measured" for row in rows}


def described(run: dict[str, Any]) -> str:
    report = run["report"]
    text = f"{sum(report['failed'].values())} of {report['requests']} requests failed, {len(report['lost']) + len(report['returned'])} objects lost"
    return text + (f"; {', '.join(run['problems'])}" if run["problems"] else "")


def main() -> int:
    servers = {
        entry["release"]: entry
        for entry in yaml.safe_load(CATALOGUE.read_text())["catalogue"]
        if entry["component"] == "server"
    }
    release, *parts = sys.argv[1:] or [""]
    if release not in servers:
        print(
            f"RELEASE is {release!r}, which is not in the catalogue. Use one of: {', '.join(servers)}",
            file=sys.stderr,
        )
        return 2
    # Choose the release from which the upgrade test starts. It must be of the same product (MinIO or a fork) as the release under
    # test.
    previous = next(
        (
            name
            for name, entry in servers.items()
            if name != release and entry["distribution"] == servers[release]["distribution"]
        ),
        "",
    )
    WORK.mkdir(parents=True, exist_ok=True)
    for needed in filter(None, (release, previous)):
        subprocess.run(
            [sys.executable, "tests/binaries.py", f"minio_release={needed}"], cwd=ROOT, check=True
        )
    known = yaml.safe_load(CERTIFIED.read_text())
    # The result of the other part counts only for the same build.
    earlier = known.get(release, {})
    found = {
        **(earlier if earlier.get("build") == installed(release) else {}),
        "date": datetime.date.today().isoformat(),
        "build": installed(release),
        "machine": platform.machine(),
    }
    if "modules" in parts or not parts:
        found["modules"] = modules(release)
    if "faults" in parts or not parts:
        found |= faults(release, previous)
    CERTIFIED.write_text(
        HEADER + yaml.safe_dump({**known, release: found}, sort_keys=False, width=150)
    )
    print(yaml.safe_dump({release: found}, sort_keys=False, width=150))
    return int(
        " 0 failed" not in found.get("modules", " 0 failed")
        or any("not measured" in str(value) or ";" in str(value) for value in found.values())
    )


if __name__ == "__main__":
    sys.exit(main())
