# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data classes that every preflight host check takes: Cluster (input), Findings (output)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Callable

Facts = Mapping[str, Any]
# Identifies a drive: (host name, mount point).
Place = tuple[str, str]


@dataclass(frozen=True)
class Cluster:
    """The input of preflight's host checks: the hosts' facts, and what the inventory asks for."""

    # Facts from oracle1.minio.host_facts, by host name.
    hosts: Mapping[str, Facts]
    # The host facts of the MinIO nodes only, by host name. For a drive that is being replaced,
    # errors are cleared, and it counts as unmounted while the old device is still mounted.
    nodes: Mapping[str, Facts]
    # Each host's inventory settings, such as `cluster_name` and `drives`, by host name.
    inputs: Mapping[str, Facts]
    groups: Mapping[str, Sequence[str]]
    # The erasure coding layout, from topology.plan.
    plan: Facts
    # Settings for the checks: the minio_preflight_* variables without that prefix, plus the
    # internal options that RUN_OPTIONS in hosts.py lists.
    options: Facts


@dataclass
class Findings:
    """The messages of preflight's checks. A problem stops the run; a warning is only printed."""

    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


Check = Callable[[Cluster, Findings], None]
