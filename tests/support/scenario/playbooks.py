# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the collection's playbooks on the scenario's hosts."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

import pytest

from tests.support import ROOT
from tests.support.scenario.hosts import INVENTORIES, PATIENCE, SCENARIO, STATE


@dataclass
class Run:
    """One ansible-playbook run: exit status, output, and results by task and host."""

    status: int
    text: str
    tasks: list[dict]

    def changed(self) -> list[str]:
        """Return the names of the tasks that reported a change on any host."""
        return [
            task["task"]["name"]
            for task in self.tasks
            if any(result.get("changed") for result in task["hosts"].values())
        ]

    def result(self, name: str) -> dict:
        """Return the result of the task whose name ends with `name`, on the first host that ran it."""
        return next(
            iter(
                next(
                    task["hosts"] for task in self.tasks if task["task"]["name"].endswith(name)
                ).values()
            )
        )


def command(
    playbook: str, *arguments: str, checkout: Path = ROOT, inventories: Sequence[Path] = INVENTORIES
) -> list[str]:
    """Return the command line that runs a playbook on the scenario's hosts."""
    return [
        str(Path(sys.executable).with_name("ansible-playbook")),
        str(checkout / "playbooks" / f"{playbook}.yml"),
        *(word for inventory in inventories for word in ("-i", str(inventory))),
        "-e",
        f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",
        *arguments,
    ]


def environment(checkout: Path = ROOT, **more: str) -> dict[str, str]:
    kept = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    return {
        **kept,
        "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
        "MOLECULE_EPHEMERAL_DIRECTORY": str(STATE),
        **more,
    }


def play(
    playbook: str,
    *arguments: str,
    checkout: Path = ROOT,
    inventories: Sequence[Path] = INVENTORIES,
    **variables: str,
) -> Run:
    """Run a playbook of the collection on the scenario's hosts. `variables` are extra environment variables."""
    argv = command(playbook, *arguments, checkout=checkout, inventories=inventories)
    return run_in(checkout, argv, **variables)


def run_in(checkout: Path, argv: Sequence[str], **variables: str) -> Run:
    """Run an ansible-playbook command in a folder that has an ansible.cfg."""
    done = subprocess.run(
        argv,
        cwd=checkout,
        text=True,
        capture_output=True,
        check=False,
        timeout=900 * PATIENCE,
        env=environment(checkout, ANSIBLE_STDOUT_CALLBACK="ansible.posix.json", **variables),
    )
    document = (
        json.JSONDecoder().raw_decode(done.stdout, done.stdout.index("{"))[0]
        if "{" in done.stdout
        else {"plays": []}
    )
    tasks = [task for play in document["plays"] for task in play["tasks"]]
    # Append the failures, because assertions show only the end of the output.
    wrong = [
        f"FAILED {host} | {task['task']['name']} | {result.get('msg', result)}"
        for task in tasks
        for host, result in task["hosts"].items()
        if result.get("failed") or result.get("unreachable")
    ]
    return Run(done.returncode, "\n".join([done.stdout + done.stderr, *wrong]), tasks)


def succeeds(playbook: str, *arguments: str, **options: object) -> Run:
    run = play(playbook, *arguments, **options)
    assert run.status == 0, run.text[-3000:]
    return run


def reviewed(playbook: str, *arguments: str) -> Run:
    """Run a playbook, and again to accept the unlisted access that a review names. Return both outputs."""
    first = play(playbook, *arguments)
    codes = re.findall(r"minio_configure_review=accept-\w+", first.text)
    assert codes, first.text[-3000:]
    second = succeeds(playbook, *arguments, "-e", codes[0])
    return Run(0, first.text + second.text, first.tasks + second.tasks)


def drift(folder: Path) -> tuple[int, dict, str]:
    """Run drift.yml with its reports in the folder. Return the exit status, the report and the output."""
    done = subprocess.run(
        command("drift", "--check", "--diff"),
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
        env=environment(
            ORACLE1_MINIO_DRIFT_DIR=str(folder), ORACLE1_MINIO_DRIFT_METRICS_DIR=str(folder)
        ),
    )
    return done.returncode, json.loads((folder / "drift.json").read_text()), done.stdout


def interrupt(playbook: str, due: Callable[[list[str]], bool], *arguments: str) -> None:
    """Run a playbook and kill it midway: as soon as `due`, called with the task titles printed so far, returns true."""
    process = subprocess.Popen(
        command(playbook, *arguments),
        cwd=ROOT,
        env=environment(ANSIBLE_STDOUT_CALLBACK="default"),
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    titles: list[str] = []
    for line in process.stdout:
        if line.startswith(("TASK [", "RUNNING HANDLER [")):
            titles.append(line.partition("[")[2].rpartition("]")[0])
            if due(titles):
                time.sleep(0.4)
                os.killpg(process.pid, signal.SIGKILL)
                break
    else:
        pytest.fail(f"{playbook} finished before it could be interrupted; last task: {titles[-1:]}")
    process.stdout.close()
    process.wait()


def published(to: Path) -> Path:
    """Create a git repository from this working tree, including uncommitted changes."""
    listed = subprocess.run(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=ROOT,
        check=True,
        capture_output=True,
        text=True,
    )
    for path in filter(None, listed.stdout.split("\0")):
        if os.path.lexists(ROOT / path):
            (to / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / path, to / path, follow_symlinks=False)
    for command in (
        ["init", "-q"],
        ["add", "--all"],
        [
            "-c",
            "user.name=test",
            "-c",
            "user.email=test@example.com",
            "commit",
            "-qm",
            "As it is here",
        ],
    ):
        subprocess.run(["git", *command], cwd=to, check=True)
    return to
