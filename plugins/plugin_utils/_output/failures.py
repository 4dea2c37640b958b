# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines of a failed run: its cause, and the next command."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ansible import constants, context

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable

# A line of a task's message that begins with this names the next step. "run NAME.yml" in it becomes
# the whole command.
NEXT = "Next: "
# ansible-core puts this before the errors that no module or `fail` task has worded.
UNEXPECTED = "Task failed: "
# The number of lines to keep from the end of a failed command's output.
TAIL = 8
# What a wrong master secret causes in a playbook without preflight, which would name it.
REJECTED = ("TLS certificate verification failed", "SignatureDoesNotMatch")
COMPARE = (
    f"{NEXT}if that certificate or key is this cluster's own, check minio_master_secret and the "
    "inventory, and run preflight.yml"
)
PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
# The callback `drift` prints the last lines of this playbook, after its report.
DRIFT = PLAYBOOKS / "drift.yml"
# The options that the next command needs, too.
OTHER_OPTIONS = {
    "extra_vars": "-e",
    "ask_vault_pass": "--ask-vault-pass",
    "vault_password_files": "--vault-password-file",
    "vault_ids": "--vault-id",
    "become_ask_pass": "--ask-become-pass",
}


def message(result: Mapping[str, Any], exception: Any = None) -> list[str]:
    """Return why a task or its items failed. `exception` is all that `no_log` leaves."""
    if "censored" in result:
        event, said = getattr(exception, "event", None), "no_log hides the reason"
        while event:
            # Ansible hides the causes that it does not follow.
            said, event = event.msg, event.chain and event.chain.follow and event.chain.event
        return said.splitlines()
    items = result.get("results") if result.get("msg") == "One or more items failed" else None
    if items:
        # Ansible gives callbacks no `failed`, but every failed item has an `exception`.
        return _of_items([item for item in items if "exception" in item])
    msg = result.get("msg") or result.get("reason") or "no reason was given"
    words = "\n".join(map(str, msg if isinstance(msg, list) else [msg]))
    streams = ("stderr", "module_stderr", "stdout", "module_stdout")
    output = next((str(result[key]).strip() for key in streams if result.get(key)), "")
    return words.strip().splitlines() + ([] if output in words else output.splitlines()[-TAIL:])


def _of_items(items: Sequence[Mapping[str, Any]]) -> list[str]:
    labels: dict[tuple[str, ...], list[str]] = {}
    for item in items:
        label = item.get("_ansible_item_label")
        labels.setdefault(tuple(message(item)), []).extend(
            [label] if isinstance(label, str) else []
        )
    return [
        line
        for text, names in labels.items()
        for line in (f"for {', '.join(names)}:", *text)[not names :]
    ]


def target(result: Any) -> str:
    """Return the host that a task has connected to."""
    return str(result.task.delegate_to or result.host.get_name())


def connection_error(result: Any) -> str:
    """Return the last line of the error, which has the reason from ssh."""
    last = "".join(message(result.result, result.exception)[-1:])
    return last.removeprefix(UNEXPECTED).removeprefix("Failed to connect to the host via ssh: ")


@dataclass(frozen=True)
class Failure:
    """`host` and `task` are empty where they would add nothing to the message."""

    host: str
    task: str
    lines: tuple[str, ...]


@dataclass
class Failures:
    """Collects the results of failed tasks, by the host that Ansible counts them for."""

    failed: dict[str, list[Failure]] = field(default_factory=dict)
    # A host of the play can fail because the host that it delegates to is unreachable.
    unreachable: dict[str, dict[str, str]] = field(default_factory=dict)

    def add_failed(self, result: Any) -> Failure:
        task = result.task
        is_worded = task.action.rpartition(".")[2] in ("fail", "assert")
        # Each item of a loop can delegate to another host, which its label names.
        is_delegated = task.delegate_to == "localhost" or (task.delegate_to and task.loop)
        is_anywhere = is_delegated or (task.run_once and is_worded)
        failure = Failure(
            host="" if is_anywhere else target(result),
            task="" if is_worded else task.get_name().rpartition(" : ")[2],
            lines=tuple(
                printable(line.expandtabs()) for line in message(result.result, result.exception)
            ),
        )
        self.failed.setdefault(result.host.get_name(), []).append(failure)
        return failure

    def add_unreachable(self, result: Any) -> None:
        # A loop's items arrive one by one, and then once more as `results`.
        if "results" not in result.result:
            errors = self.unreachable.setdefault(result.host.get_name(), {})
            errors[target(result)] = connection_error(result)

    def lines(self, stats: Any) -> list[str]:
        """Return nothing unless a host has failed. A rescued failure is left out."""
        hosts: dict[tuple[str, tuple[str, ...]], list[str]] = {}
        for name, failures in self.failed.items():
            for one in failures[max(len(failures) - stats.failures.get(name, 0), 0) :]:
                hosts.setdefault((one.task, one.lines), []).append(one.host)
        lines = []
        for (task, text), names in hosts.items():
            where = ", ".join(filter(None, sorted(set(names))))
            heading = f" on {where}" * bool(where) + f' in the task "{task}"' * bool(task)
            lines.append(f"The run failed{heading}:")
            lines += [f"  {line}" for line in text if not line.startswith(NEXT)]
        words = set(re.findall(r"[\w-]+(?:\.[\w-]+)*", " ".join(lines)))
        away = {
            name: error
            for host in stats.dark
            for name, error in self.unreachable.get(host, {}).items()
            if name not in words
        }
        lines = [f"{name} is unreachable: {error}" for name, error in away.items()] + lines
        # A later failure may only follow from the first one, so its step would mislead.
        first = next((text for _task, text in hosts), ())
        steps = [line for line in first if line.startswith(NEXT)]
        steps += [COMPARE for line in first if any(sign in line for sign in REJECTED)]
        remedy = f"bring {', '.join(away)} back" if away else "correct this"
        step = steps[0] if steps else f"{NEXT}{remedy}, and run the same command again."
        return lines and [*lines, with_command(step, context.CLIARGS)]


def command(playbook: str, options: Mapping[str, Any]) -> str:
    """Spell out a playbook's command, as the user has called this one."""
    folder = Path(options["args"][0]).parent
    paths = (folder / "playbooks" / f"{playbook}.yml", folder / f"{playbook}.yml")
    found = [path for path in paths if (path.parent / "_begin.yml").exists()]
    words = ["ansible-playbook", _near(found[0]) if found else f"oracle1.minio.{playbook}"]
    if list(options["inventory"]) != list(constants.DEFAULT_HOST_LIST):
        words += [word for source in options["inventory"] for word in ("-i", _near(source))]
    return shlex.join(words)


def with_command(step: str, options: Mapping[str, Any]) -> str:
    """Spell out the playbook that a step names."""
    step, count = re.subn(r"(?<=run )(\w+)\.yml", lambda named: command(named[1], options), step)
    # Their values may be secret.
    others = [flag for name, flag in OTHER_OPTIONS.items() if options.get(name)]
    return step + f"  # with {', '.join(others)} as in this run" * bool(count and others)


def _near(path: str | Path) -> str:
    return str(path).removeprefix(os.getcwd() + os.sep)
