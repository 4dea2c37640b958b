# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the system users and groups that services run as.

Standard library only.
"""

from __future__ import annotations

import grp
import pwd
from collections.abc import Mapping, Sequence
from typing import Any


def commands(groups: Sequence[str], users: Sequence[Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return the commands that create the missing users, groups and group memberships.

    Each command is keyed by a label for Ansible's diff output, such as "group minio-user".

    An existing user keeps its shell and primary group. It is only added to missing groups.
    """
    own = [user["group"] for user in users if user["group"]]
    due = {
        f"group {name}": ["groupadd", "--system", name]
        for name in dict.fromkeys([*groups, *own])
        if not _has(grp.getgrnam, name)
    }
    for user in users:
        name, wanted = user["name"], user["groups"]
        if not _has(pwd.getpwnam, name):
            due[f"user {name}"] = [
                *"useradd --system --no-create-home --shell /usr/sbin/nologin".split(),
                *(["--gid", user["group"]] if user["group"] else ["--user-group"]),
                *(["--home-dir", user["home"]] if user["home"] else []),
                *(["--groups", ",".join(wanted)] if wanted else []),
                name,
            ]
            continue
        lacking = [group for group in wanted if not _is_member(name, group)]
        if lacking:
            due[f"user {name} in {', '.join(lacking)}"] = [
                *["usermod", "--append", "--groups", ",".join(lacking), name]
            ]
    return due


def _has(find: Any, name: str) -> bool:
    try:
        find(name)
    except KeyError:
        return False
    return True


def _is_member(name: str, group: str) -> bool:
    try:
        found = grp.getgrnam(group)
    except KeyError:
        return False
    return name in found.gr_mem or pwd.getpwnam(name).pw_gid == found.gr_gid
