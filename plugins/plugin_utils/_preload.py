# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads once what the processes of all tasks need.

Ansible forks a process for each task and host, and keeps no compiled code of collections. What its
main process has loaded, they all inherit. That process evaluates the names of tasks, so the first
task of preflight has this filter in its name. Only speed depends on it.
"""

from __future__ import annotations

import functools
import gc
from importlib import import_module
from typing import TypeVar

from ansible.plugins.loader import lookup_loader, test_loader

from ._preflight import options
from ._tables import table

T = TypeVar("T")

# What several tasks of site.yml use.
LOOKUPS = (
    "ansible.builtin.file",
    "ansible.builtin.template",
    "oracle1.minio.authority",
    "oracle1.minio.secret",
    "oracle1.minio.template",
)
CODE = (
    "._topology.drive_plan",
    "._addresses",
    "._authority",
    "._lb_layout",
    "._preflight.variables",
    "._prometheus",
    "._releases",
    "._restart_plan",
)


def preload(value: T) -> T:
    """Load plugins into this process, and return the value as it is."""
    _load()
    return value


@functools.cache
def _load() -> None:
    # One test brings all of Ansible's.
    test_loader.get("match")
    for name in LOOKUPS:
        lookup_loader.get(name, class_only=True)
    for name in CODE:
        import_module(name, __package__)
    table("releases.yml")
    options.former()
    options.specs()
    # A forked process that looks for garbage among inherited objects copies all of their memory.
    gc.freeze()
