# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two arguments of every host check: the cluster to check, and the findings to add to."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Callable

Facts = Mapping[str, Any]


@dataclass(frozen=True)
class Cluster:
    """The facts of the hosts in the play, and the desired state to compare them with."""

    # Facts from oracle1.minio.host_facts, by host name.
    hosts: Mapping[str, Facts]
    # The facts of the MinIO nodes only, by name. A drive being replaced counts as unmounted.
    nodes: Mapping[str, Facts]
    # Each host's __minio_preflight_inputs, such as its `cluster_name` and `drives`.
    inputs: Mapping[str, Facts]
    groups: Mapping[str, Sequence[str]]
    # The erasure coding layout, from the filter oracle1.minio.topology.
    plan: Facts
    # The variables of the role minio_preflight without the prefix minio_preflight_, plus the keys
    # of RUN_OPTIONS in hosts.py.
    options: Facts


@dataclass
class Findings:
    """Messages for the operator. A problem stops the run; a warning is printed below the plan."""

    problems: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


Check = Callable[[Cluster, Findings], None]
