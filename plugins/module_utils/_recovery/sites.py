# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two sites of a recovery, and what both kinds of replication do with them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._engine.action import until
from .._engine.model import Outcome, Wanted
from .._engine.progress import Lines, Progress
from .._manifest.apply import reconcile
from .._manifest.manifest import desired_state, validated
from .._operations import backlog, resync
from .._operations.compare import Comparison, Pair
from .._operations.versions import Bucket

Manifest = Mapping[str, Sequence[Mapping[str, Any]]]
# Seconds for the last writes to arrive.
PATIENCE = 120


def present(entries: Sequence[Mapping[str, Any]] | None) -> list[Mapping[str, Any]]:
    return [entry for entry in entries or () if entry.get("state") != "absent"]


def desired(manifest: Manifest) -> list[Wanted]:
    sound, problems = validated(manifest)
    if problems:
        raise NotPossible("; ".join(problems))
    return desired_state(sound)


def deployment(site: Client) -> str:
    return str(site.admin("GET", "info", attempt="read the deployment ID").json()["deploymentID"])


@dataclass
class Sites:
    """`manifest` is the primary's. `changes` collects a line for each change on either site."""

    primary: Client
    standby: Client
    manifest: Manifest
    params: Mapping[str, Any]
    lines: Lines
    changes: list[str] = field(default_factory=list)

    def apply(self, site: Client, wanted: Sequence[Wanted], check: bool = False) -> list[Outcome]:
        outcomes = reconcile(site, wanted, "auto", check, 8, Progress(None))[0]
        name = "primary" if site is self.primary else "standby"
        if failed := [str(outcome.error) for outcome in outcomes if outcome.error]:
            raise Problem("; ".join(failed), subject=name)
        if not check:
            self.changes += [
                f"{name}: {outcome.wanted.subject} {outcome.plan.action}"
                for outcome in outcomes
                if outcome.plan.changed
            ]
        return outcomes

    def resync(self, buckets: Collection[str], endpoint: str) -> None:
        """Let the standby send these buckets to the primary, which it reaches at `endpoint`."""
        account = {
            "endpoint": endpoint,
            "connect_to": self.primary.connection.endpoint,
            "proxy_command": self.primary.connection.proxy_command or "",
            "access_key": self.primary.access_key,
            "secret_key": self.primary.secret_key,
        }
        given = {"buckets": list(buckets), "action": "start", "wait": True, "targets": [account]}
        step = resync.prepare(self.standby, {**self.params, **given})
        if step.act and step.act()[0]:
            self.changes.append(f"standby: resynced {len(buckets)} buckets")

    def await_backlog(self, buckets: Collection[str]) -> None:
        """Wait for the standby's last changes. A listing does not show those of tags and locks."""
        until(
            lambda: backlog.describe(
                [item for item in backlog.read(self.standby) if item["bucket"] in buckets]
            ),
            lambda waiting: not waiting,
            PATIENCE,
            "wait for the standby's last changes",
            str,
            self.lines.tell,
        )

    def compare(self, buckets: Mapping[str, str], include: Collection[str] = ()) -> int:
        """Fail unless the primary has every version of the standby. Return their number.

        buckets: the primary's name for each bucket of the standby.
        """
        result = Comparison(self.lines, PATIENCE)
        for there, here in buckets.items():
            source, target = Bucket(self.standby, there), Bucket(self.primary, here)
            result.add(Pair(source, target, include, ("extra", "etag")))
        if result.failure:
            raise Problem(
                f"{result.failure}. Keep the applications on the standby, and run rebuild.yml",
                attempt="confirm that the primary has all of the standby's objects",
            )
        return result.versions
