# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preloads plugins and data in Ansible's main process, so that tasks start faster.

Ansible forks a worker for each task and host, and does not cache the bytecode of collections.
Workers inherit everything that the main process has loaded. The main process evaluates the
conditions of `meta` tasks, so the role minio_cluster calls this filter in one. It affects only
speed.
"""

from __future__ import annotations

import contextlib
import functools
import gc
from importlib import import_module
from typing import TypeVar

from ansible.errors import AnsibleError
from ansible.plugins.loader import lookup_loader, test_loader

from .._common.tables import table
from .._preflight import specs

T = TypeVar("T")

# The lookups and Python modules to preload, because several tasks of site.yml use them.
LOOKUPS = (
    "ansible.builtin.file",
    "oracle1.minio.authority",
    "oracle1.minio.certificate_files",
    "oracle1.minio.model",
    "oracle1.minio.preflight_options",
    "oracle1.minio.secret",
)
CODE = (
    *(
        f".._model.{name}"
        for name in "balancer healer monitoring preflight report server start system".split()
    ),
    ".._tls.private_ca",
    ".._tls.issuing",
    ".._host.quoting",
)


def preload(value: T) -> T:
    """Load plugins ahead of their use, as a side effect of a filter that returns its input."""
    # If a library is missing, the task that needs it says so.
    with contextlib.suppress(ImportError, AnsibleError):
        _load()
    return value


@functools.cache
def _load() -> None:
    # Loading one test plugin loads all of Ansible's built-in tests.
    test_loader.get("match")
    for name in LOOKUPS:
        lookup_loader.get(name, class_only=True)
    for name in CODE:
        import_module(name, __package__)
    table("releases.yml")
    specs.specs()
    # Exclude the loaded objects from garbage collection. Otherwise the garbage collector of each
    # forked Ansible worker would touch them all, and the kernel would copy their memory pages.
    gc.freeze()
