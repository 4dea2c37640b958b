# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two sites of a recovery, and what both kinds of replication do with them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Unreachable, about
from .._engine.action import until
from .._engine.model import Outcome, Wanted
from .._engine.progress import Lines, Progress
from .._manifest.apply import reconcile
from .._manifest.manifest import desired_state, validated
from .._operations import backlog, resync
from .._operations.compare import Comparison, Pair, connect
from .._operations.versions import Bucket
from .._resources.bucket.resource import BUCKET

Manifest = Mapping[str, Sequence[Mapping[str, Any]]]
# Seconds for the last writes to arrive.
PATIENCE = 120
LOGIN = ("endpoint", "access_key", "secret_key", "ca_content")


def present(entries: Sequence[Mapping[str, Any]] | None) -> list[Mapping[str, Any]]:
    return [entry for entry in entries or () if entry.get("state") != "absent"]


def desired(manifest: Manifest) -> list[Wanted]:
    sound, problems = validated(manifest)
    if problems:
        raise NotPossible("; ".join(problems))
    return desired_state(sound)


def info(site: Client) -> Mapping[str, Any]:
    return site.admin("GET", "info", attempt="read the deployment ID").json()


def deployment(site: Client) -> str:
    return str(info(site)["deploymentID"])


def buckets(site: Client) -> list[str]:
    # `verify` creates and deletes its bucket, and site replication can bring it back on one site.
    return [name for name in BUCKET.names(site) if name != "oracle1-verify"]


def filled(site: Client, names: Iterable[str]) -> list[str]:
    """Return those of the buckets that have a version."""
    return [name for name in names if not Bucket(site, name).is_empty()]


def same_server(one: str, other: str) -> bool:
    return one.lower().rstrip("/") == other.lower().rstrip("/")


def answers(site: Client) -> bool:
    """Whether a site serves requests. A lost site must not delay a failover for long."""
    hurried = site.like(timeout=min(site.connection.timeout, 15), retries=1)
    try:
        BUCKET.names(hurried)
        info(hurried)
    except Problem:
        return False
    return True


def reach(client: Client, account: Mapping[str, Any], params: Mapping[str, Any]) -> Client:
    """Connect to a site by its own tunnel, by the primary's while that works, or directly."""
    login = tuple(account.get(name) for name in LOGIN)
    return _reach(client, login, params["standby"]["proxy_command"])


@lru_cache(16)  # All buckets of a site share its connections.
def _reach(client: Client, login: tuple[str | None, ...], own: str | None) -> Client:
    account = dict(zip(LOGIN, login))
    other = connect(client, {**account, "endpoint": [account["endpoint"]], "proxy_command": own})
    if own is None and other.connection.proxy_command:
        try:
            other.probe()
        except Unreachable:
            other = other.like(proxy_command="")
            with about("the primary's tunnel failed, and minio_standby.proxy_command is not set"):
                other.probe()
    return other


@dataclass
class Sites:
    """`manifest` is the primary's. `changes` collects a line for each change on either site."""

    primary: Client
    standby: Client
    manifest: Manifest
    params: Mapping[str, Any]
    lines: Lines
    changes: list[str] = field(default_factory=list)

    @property
    def url(self) -> str:
        return self.standby.connection.endpoint[0]

    @cached_property
    def primary_answers(self) -> bool:
        return answers(self.primary)

    def apply(self, site: Client, wanted: Sequence[Wanted], check: bool = False) -> list[Outcome]:
        outcomes = reconcile(site, wanted, "auto", check, 8, Progress(None))[0]
        name = site.connection.endpoint[0]
        if failed := [str(outcome.error) for outcome in outcomes if outcome.error]:
            raise Problem("; ".join(failed), subject=name)
        if not check:
            self.changes += [
                f"{name}: {outcome.wanted.subject} {outcome.plan.action}"
                for outcome in outcomes
                if outcome.plan.changed
            ]
        return outcomes

    def resync(self, names: Collection[str], endpoint: str) -> None:
        """Let the standby send these buckets to the primary, which it reaches at `endpoint`."""
        account = {
            "endpoint": endpoint,
            "connect_to": self.primary.connection.endpoint,
            "proxy_command": self.primary.connection.proxy_command or "",
            "access_key": self.primary.access_key,
            "secret_key": self.primary.secret_key,
        }
        given = {"buckets": list(names), "action": "start", "wait": True, "targets": [account]}
        step = resync.prepare(self.standby, {**self.params, **given})
        if step.act and step.act()[0]:
            self.changes.append(f"{self.url}: resynced {len(names)} buckets")

    def await_backlog(self, names: Collection[str]) -> None:
        """Wait for the standby's last changes. A listing does not show those of tags and locks."""
        until(
            lambda: backlog.describe(
                [item for item in backlog.read(self.standby) if item["bucket"] in names]
            ),
            lambda waiting: not waiting,
            PATIENCE,
            f"wait for the last changes of {self.url}",
            str,
            self.lines.tell,
        )

    def comparison(
        self, names: Mapping[str, str], include: Collection[str], patience: float
    ) -> Comparison:
        result = Comparison(self.lines, patience)
        for there, here in names.items():
            source, target = Bucket(self.standby, there), Bucket(self.primary, here)
            result.add(Pair(source, target, include, ("extra", "etag")))
        return result

    def compare(self, names: Mapping[str, str], include: Collection[str] = ()) -> int:
        """Fail unless the primary has every version of the standby. Return their number.

        names: the primary's name for each bucket of the standby.
        """
        result = self.comparison(names, include, PATIENCE)
        if result.failure:
            raise Problem(
                f"{result.failure}. Run rebuild.yml",
                attempt=f"confirm that all objects of {self.url} have arrived",
            )
        return result.versions
