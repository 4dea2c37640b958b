# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check --tags and --skip-tags of the collection's playbooks. Ansible ignores an unknown tag."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.playbook import Playbook
from ansible.playbook.block import Block
from ansible.playbook.task_include import TaskInclude

COLLECTION = "oracle1.minio."
ROOT = Path(__file__).resolve().parents[3]
PLAYBOOKS = ROOT / "playbooks"
# Ansible's own tags, and what a trailing comma leaves.
SPECIAL = frozenset(("all", "always", "never", "tagged", "untagged", ""))
# Variables that name a task file of the user, which can have further tags.
HOOKS = frozenset(("minio_server_maintenance_tasks", "minio_move_tasks"))


def refusal(run: Collection[str], skip: Collection[str], hooked: bool, task: Any) -> str:
    """Return the error for this run's unknown tags, or "".

    hooked: one of HOOKS is set. task: the running task, for Ansible's loader and variables.
    """
    # Tags in ansible.cfg hold for all playbooks of a project.
    selected = set(run) - (SPECIAL if any(run) else set()) - set(constants.TAGS_RUN)
    skipped = set() if hooked else set(skip) - SPECIAL - set(constants.TAGS_SKIP)
    if not selected and not skipped:
        return ""
    playbooks = context.CLIARGS.get("args") or ()
    known = _tags(playbooks, task)
    if known is None:
        return ""
    # The user's tasks run only together with one of our tags.
    selected = set() if hooked and known.intersection(run) else selected - known
    if skipped := skipped - known:
        # A script can pass the same --skip-tags to every playbook.
        skipped -= _tags([f"{COLLECTION}site"], task) or set()
    unknown = [
        f"{option} {tag!r}"
        for option, tags in (("--tags", selected), ("--skip-tags", skipped))
        for tag in sorted(tags)
    ]
    if not unknown:
        return ""
    advice = f"Use one of {', '.join(sorted(known))}" if known else "Leave the option out"
    return (
        f"Nothing was changed. No task of {', '.join(Path(name).name for name in playbooks)} "
        f"matches {' or '.join(unknown)}. {advice}."
    )


def _tags(playbooks: Sequence[str], task: Any) -> set[str] | None:
    """Return the tags of these playbooks, or None if the user's own plays could have others."""
    paths = [_path(name) for name in playbooks]
    if not paths or any(one.parent != PLAYBOOKS and one != ROOT / "site.yml" for one in paths):
        return None
    # A part of other playbooks has their tags.
    if any(one.name.startswith("_") for one in paths):
        return None
    found: set[str] = set()
    for path in paths:
        playbook = Playbook.load(str(path), task.get_variable_manager(), task.get_loader())
        for one in _tasks(block for play in playbook.get_plays() for block in play.compile()):
            if _includes_foreign_tasks(one):
                return None
            found.update(map(str, one.tags))
    return found - SPECIAL


def _path(playbook: str) -> Path:
    if playbook.startswith(COLLECTION) and not Path(playbook).exists():
        return PLAYBOOKS / f"{playbook.removeprefix(COLLECTION).removesuffix('.yml')}.yml"
    return Path(playbook).resolve()


def _tasks(items: Iterable[Any]) -> Iterator[Any]:
    for item in items:
        if isinstance(item, Block):
            yield from _tasks([*item.block, *item.rescue, *item.always])
        else:
            yield item


def _includes_foreign_tasks(task: Any) -> bool:
    """Whether this is a dynamic include that a user has added to a clone of the collection."""
    if not isinstance(task, TaskInclude):
        return False
    roles = (task.args.get("name", ""), task._role.get_name() if task._role else "")
    return not any(role.startswith(COLLECTION) for role in roles)
