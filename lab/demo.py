#!/usr/bin/env python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make demo`: deploy and verify the cluster of inventories/demo in three containers on this machine.

demo.py up      install missing dependencies, create the hosts, run site.yml and print a summary
demo.py down    remove the hosts, their drives, the network and the demo's master secret, but keep the caches
"""

from __future__ import annotations

import contextlib
import json
import os
import secrets
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import bootstrap
from containers import CACHE, ROOT, STATE, Lab, LabError, run

DEMO = ROOT / "inventories" / "demo"
MASTER = DEMO / ".master"
REPORT, AUTHORITY = STATE / "demo" / "verify.json", STATE / "demo" / "ca.crt"
STARTED = time.monotonic()


def title(number: int, text: str) -> None:
    print(f"\n[{number}/4] {text}  (at {time.monotonic() - STARTED:.0f} s)", flush=True)


def up() -> None:
    title(1, "Python environment")
    bootstrap.check_machine()
    programs = bootstrap.venv()
    title(2, "System packages and Docker")
    bootstrap.host([])
    title(3, "Three hosts, each with an XFS drive")
    lab = Lab("demo", json.loads((ROOT / "lab" / "demo.json").read_text()))
    master_secret(lab)
    site = [str(programs / "ansible-playbook"), "site.yml", "-i", str(DEMO)]
    environment = {
        **os.environ,
        "PATH": f"{programs}:{os.environ['PATH']}",
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
    }
    with building(site, environment):
        lab.up()
        title(4, "ansible-playbook site.yml -i inventories/demo")
        REPORT.unlink(missing_ok=True)
        done = subprocess.run(
            [*site, "-e", f"minio_verify_report={REPORT}"],
            cwd=ROOT,
            check=False,
            stdin=subprocess.DEVNULL,
            env=environment,
        )
    if done.returncode != 0:
        raise LabError(
            "site.yml failed; the reason is above. Run `make demo` again to resume, or `make demo-down` to start over."
        )
    table()


@contextlib.contextmanager
def building(site: list[str], environment: dict[str, str]) -> Iterator[None]:
    """Build MinIO and mc in the background, without contacting a host.

    When site.yml needs a binary, it waits for this build and shows its progress. If this build has failed, site.yml repeats it and shows the error.
    """
    print("  - Build MinIO and mc in the background, unless they are cached", flush=True)
    with subprocess.Popen(
        [*site, "--tags", "release", "--skip-tags", "always"],
        cwd=ROOT,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    ) as build:
        try:
            yield
        finally:
            build.terminate()


def master_secret(lab: Lab) -> None:
    """Generate the demo's master secret if it is missing. Fail if the demo's drives already exist, because their data needs the old secret."""
    if MASTER.exists():
        return
    if any(lab.dir.glob("drives/*.img")):
        raise LabError(
            f"The demo's drives hold data, but {MASTER.relative_to(ROOT)} is gone. That file held the secret for the demo's credentials. "
            f"Remove the demo and start over: {lab.remove}"
        )
    part = MASTER.with_suffix(".part")
    part.touch(mode=0o600)
    part.write_text(secrets.token_urlsafe(36) + "\n")
    part.rename(MASTER)


def table() -> None:
    """Print the demo's URLs, how to get credentials, and the verification results."""
    report = json.loads(REPORT.read_text())
    AUTHORITY.write_text(
        run("docker", "exec", "demo-minio1", "cat", "/etc/minio/certs/CAs/ca.crt") + "\n"
    )
    shown = ".venv/bin/ansible-playbook playbooks/credentials.yml -i inventories/demo -e minio_credentials="
    rows = [
        ("S3", "https://localhost:9000   health: https://localhost:9000/health"),
        ("console", "https://localhost:9010"),
        ("monitoring", "Prometheus https://localhost:9090  Alertmanager https://localhost:9093"),
        ("nodes", "https://localhost:9001  :9002  :9003   consoles :9011  :9012  :9013"),
        ("credentials", f"{shown}root"),
        (
            "",
            "for other accounts, replace root with prometheus, or with user:ocr for the sample user ocr",
        ),
        ("try", f"curl --cacert {AUTHORITY.relative_to(ROOT)} https://localhost:9000/health"),
        ("remove", "make demo-down"),
    ]
    passed = sum(check["ok"] for check in report["checks"])
    rows.append(("checked", f"{passed} of {len(report['checks'])} checks passed; see above"))
    rows.append(("took", f"{time.monotonic() - STARTED:.0f} s"))
    width = max(len(left) for left, _ in rows)
    line = "-" * (width + 3 + max(len(right) for _, right in rows))
    print(f"\n{line}\nThe oracle1 demo cluster is serving\n{line}")
    for left, right in rows:
        print(f"{left:<{width}} | {right}")
    print(line, flush=True)


def down() -> None:
    if os.geteuid() != 0:
        raise LabError("The demo needs root: run the command with sudo.")
    if shutil.which("docker") and bootstrap.answers():
        Lab("demo").down()
    MASTER.unlink(missing_ok=True)
    stop_engine()
    print(
        f"The demo was removed. Kept for the next run: .venv, {CACHE.parent} (binaries and host image) and installed packages."
    )


def stop_engine() -> None:
    """Stop dockerd if bootstrap.py started it without systemd and no containers are running."""
    pid_file = STATE / "dockerd.pid"
    if not pid_file.exists() or (bootstrap.answers() and bootstrap.run("docker", "ps", "-q")):
        return
    process = Path("/proc") / pid_file.read_text().strip()
    if process.exists() and (process / "comm").read_text().strip() == "dockerd":
        os.kill(int(process.name), 15)
        deadline = time.monotonic() + 30
        # Wait until dockerd has exited, or the next dockerd would find its leftover files. /proc/PID/cmdline becomes empty on exit.
        with contextlib.suppress(OSError):
            while (process / "cmdline").read_bytes() and time.monotonic() < deadline:
                time.sleep(0.1)
    pid_file.unlink()


def main(arguments: list[str]) -> int:
    try:
        if arguments == ["up"]:
            up()
        elif arguments == ["down"]:
            down()
        else:
            print(__doc__, file=sys.stderr)
            return 2
    except LabError as error:
        print(f"\nerror: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print(
            "\nInterrupted. Run `make demo` again to resume, or `make demo-down` to remove the demo.",
            file=sys.stderr,
        )
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
