# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each operation on pools and drives, interrupted before each step, in each bad state.

An operator then runs it again and follows the advice of each refusal. That must end in a healthy
cluster with every acknowledged version. A test's ID is its case. By default, each interruption and
each state occurs at least once for each operation and layout. GROWTH_SEED=N pairs them differently,
and GROWTH_SEED=all runs every combination. Needs root.
"""

from __future__ import annotations

import itertools
import os
import shutil
from dataclasses import astuple, dataclass

import pytest

from tests.modules.growth.hosts import Hosts
from tests.modules.growth.operator import Operator
from tests.modules.growth.playbooks import PLAYBOOKS, REPLACED, task, verify
from tests.support.s3 import VERSIONING, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

# The steps after the checks, with shared and with separate hosts.
STEPS = {
    "expand": (3, 6),
    "remove_pool": (3, 5),
    **dict.fromkeys(("decommission", "rebalance", "replace_drive", "heal"), (3, 3)),
}
STATES = ("healthy", "full_pool", "full_drive", "full_target", "node_down", "rot", "lost")
VICTIM = "/kept/victim"


@dataclass(frozen=True)
class Case:
    """`state` begins when the run is interrupted, before its step number `step`."""

    operation: str
    layout: str
    step: int
    restart: str
    state: str

    def __str__(self) -> str:
        return "-".join(map(str, astuple(self)))

    @property
    def pools(self) -> list[int]:
        """The pools at the start. Repairs on shared hosts take place in the README's cluster."""
        repair = self.operation in ("replace_drive", "heal") and self.layout == "shared"
        return [1] if repair or self.operation == "expand" else [1, 2]

    @property
    def pool(self) -> int:
        """The pool that gets the bad state."""
        return 2 if self.state == "full_target" or self.operation == "remove_pool" else 1


# Each shows a fault of the collection 1.4.0 or of its server.
KNOWN = [
    Case("expand", "shared", 2, "restart", "healthy"),
    Case("decommission", "shared", 1, "no_restart", "full_pool"),
    Case("remove_pool", "separate", 3, "no_restart", "healthy"),
    Case("decommission", "shared", 2, "no_restart", "full_target"),
    Case("replace_drive", "shared", 1, "no_restart", "lost"),
]


def cases(seed: str) -> list[Case]:
    chosen = list(KNOWN)
    for turn, (operation, side) in enumerate(itertools.product(STEPS, (0, 1))):
        moves = operation in ("decommission", "rebalance")
        states = [state for state in STATES if moves or state != "full_target"]
        steps = range(1, STEPS[operation][side] + 1)
        stops = list(itertools.product(steps, ("no_restart", "restart")))
        if seed == "all":
            pairs = list(itertools.product(stops, states))
        else:
            pairs = [
                (stops[n % len(stops)], states[(n + turn + int(seed)) % len(states)])
                for n in range(max(len(stops), len(states)))
            ]
        layout = ("shared", "separate")[side]
        chosen += [Case(operation, layout, *stop, state) for stop, state in pairs]
    return list(dict.fromkeys(chosen))


class Client:
    """`stored` has the content of each acknowledged version. That of a delete marker is None."""

    def __init__(self, hosts: Hosts) -> None:
        self.hosts, self.stored = hosts, {}

    def begin(self) -> None:
        hosts = self.hosts
        for bucket in ("/plain", "/kept"):
            must(hosts.put(1, bucket, b""))
        must(hosts.set(1, "/kept", "versioning", VERSIONING % b"Enabled"))
        self.put(hosts.held, 10)
        self.put(VICTIM, 400_000)
        for key, size in itertools.product("abxyz", (10, 300_000, 900_000)):
            self.put(f"/kept/{key}", size)
            self.put(f"/plain/{key}{size}", size)
        self.stored["/kept/y", must(hosts.delete(1, "/kept/y")).version] = None
        self.upload(1, "/kept/parts")

    def put(self, path: str, size: int) -> None:
        answer = self.hosts.put(self.hosts.entry(), path, body := os.urandom(size))
        if answer.status == 200:
            self.stored[path, answer.version or "null"] = body

    def upload(self, node: int, path: str) -> None:
        begun = self.hosts.request(node, "POST", path, {"uploads": ""})
        assert begun.status == 200, f"node {node} begins no upload"
        upload, body = begun.one("UploadId"), os.urandom(200_000)
        etag = must(self.hosts.upload_part(node, path, upload, 1, body)).etag
        done = must(self.hosts.complete_upload(node, path, upload, etag))
        self.stored[path, done.version or "null"] = body

    def wrong(self, node: int) -> list[str]:
        return [
            f"{path} {version}: {answer}"
            for (path, version), body in self.stored.items()
            for answer in [self.hosts.get(node, path, versionId=version)]
            if (answer.status != 405 if body is None else answer.body != body)
        ]


def prepare(hosts: Hosts, case: Case) -> None:
    if 2 in case.pools:
        hosts.inventory, hosts.balanced = [1, 2], hosts.hosts_of([1, 2])
        hosts.prepare(2)
        hosts.configured = dict.fromkeys(hosts.balanced, hosts.inventory)
        hosts.restart_nodes(*hosts.balanced)
        until("the second pool", lambda: all(map(hosts.serves, hosts.balanced)))
        hosts.await_repairs()
    if case.operation == "remove_pool":
        task(hosts, "pool", action="decommission", pool="0", wait=True)


def inflict(hosts: Hosts, case: Case) -> None:
    nodes = hosts.members[case.pool]
    if case.state.startswith("full"):
        for node in nodes[1:2] if case.state == "full_drive" else nodes:
            hosts.fill(node, case.pool)
    elif case.state == "node_down":
        hosts.kill(nodes[2])
    elif case.state == "lost" and case.operation == "replace_drive":
        # The version has no parity, and its second shard is on the drive that goes.
        shutil.rmtree(hosts.drive(3, 1, REPLACED[1]) / VICTIM[1:])
    elif case.state in ("rot", "lost"):
        shards = [
            shard
            for pool in case.pools
            for node in hosts.members[pool][1 if case.state == "lost" else 2 :]
            for shard in (hosts.drive(node, 1, pool) / VICTIM[1:]).glob("*/part.1")
        ]
        assert shards
        for shard in shards:
            with shard.open("r+b") as file:
                file.write(bytes(1000))
    if case.restart == "restart":
        # During a move, this node moves the objects. In a change of pools, it is not the first in turn.
        node = hosts.balanced[1] if case.operation in ("expand", "remove_pool") else 1
        hosts.restart_nodes(node)
        until("the node to listen", lambda: hosts.pending(node) is not None)
        eventually(lambda: hosts.serves(node), 5)


@pytest.mark.parametrize(
    "case",
    [
        pytest.param(case, id=str(case), marks=[pytest.mark.gate] * (case in KNOWN[:2]))
        for case in cases(os.environ.get("GROWTH_SEED", "0"))
    ],
)
def test_operator_finds_a_way_out(tmp_path, case: Case) -> None:
    xfs = case.pool if case.state.startswith("full") else 0
    with Hosts(tmp_path, case.layout == "shared", xfs) as hosts:
        client, operator = Client(hosts), Operator(hosts)
        client.begin()
        prepare(hosts, case)

        operator.edit_inventory(case.operation)
        run = PLAYBOOKS[case.operation](hosts)
        for _step in range(case.step):
            print("first run:", next(run))
            client.put("/kept/meanwhile", 300_000)
        inflict(hosts, case)
        run.close()
        hosts.held = ""
        client.put("/kept/afterwards", 300_000)

        operator.finish(case.operation)
        if case.state in ("rot", "lost"):
            operator.finish("heal")
        # Only a second fault may cost a version. A drive that fills up can miss the last upload.
        second_fault = case.operation == "replace_drive" and case.state not in (
            "healthy",
            "full_pool",
        )
        assert not operator.given_up or second_fault or case.state == "lost"
        client.stored = {
            k: body for k, body in client.stored.items() if k[1] not in operator.given_up
        }
        assert len(operator.given_up) < 2

        verify(hosts)
        must(hosts.put(hosts.entry(), "/new", b""))
        for node in hosts.balanced:
            client.upload(node, f"/new/{node}")
            assert client.wrong(node) == []
        hosts.await_repairs()
        hosts.kill(hosts.balanced[-1])
        assert client.wrong(hosts.balanced[0]) == []
