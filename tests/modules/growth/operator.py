# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who knows nothing but the playbooks' messages, and that a node is down."""

from __future__ import annotations

import os
import re

from ansible_collections.oracle1.minio.plugins.module_utils._node import control
from tests.modules.growth.hosts import Hosts
from tests.modules.growth.playbooks import PLAYBOOKS, Refusal
from tests.support.s3 import must

# This cluster has no replica, so the operator accepts a loss that a message has named.
ADVICE = re.compile(
    rf"(?P<playbook>{'|'.join(PLAYBOOKS)})\.yml(?P<options>( -e \w+=\w+)*)"
    r"|adding(?P<again> -e \w+=\w+)|sudo rm (?P<notes>\S+)`"
    r"|mc rm --version-id (?P<version>\S+) oracle1(?P<path>\S+)`"
)


def options(text: str) -> dict:
    pairs = re.findall(r"minio_topology_(\w+)=(\w+)", text)
    return {name: value == "true" or int(value) for name, value in pairs}


class Operator:
    """`told` has all messages, and `given_up` the IDs of the versions that they call lost."""

    def __init__(self, hosts: Hosts) -> None:
        self.hosts, self.told, self.tried, self.given_up = hosts, [], set(), set()

    def edit_inventory(self, playbook: str) -> None:
        hosts = self.hosts
        if playbook == "expand" and all(
            hosts.loaded.get(node) == hosts.inventory for node in hosts.hosts_of(hosts.inventory)
        ):
            hosts.inventory = [*hosts.inventory, max(hosts.inventory) + 1]
        if playbook == "remove_pool":
            hosts.inventory = [pool for pool in hosts.inventory if pool != 1]

    def run(self, playbook: str, **given) -> str:
        """Run a playbook to its end. Return its error, or ""."""
        print(f"> {playbook} {given or ''}")
        try:
            for step in PLAYBOOKS[playbook](self.hosts, **given):
                print(f"  {step}")
        except (Refusal, control.RestartRefused, control.NotServing) as error:
            print(f"! {error}")
            self.told.append(str(error))
            return str(error)
        return ""

    def finish(self, playbook: str, unfinished: tuple[str, ...] = (), **given) -> None:
        """Run a playbook and follow its advice, until it succeeds."""
        for _attempt in range(6):
            self.tried.add((playbook, self.state()))
            if not (message := self.run(playbook, **given)):
                return
            chain, offered = (*unfinished, playbook), list(ADVICE.finditer(message))
            new = [a for a in offered if (a["playbook"] or a[0], self.state()) not in self.tried]
            assert new or not offered, (
                f"the advice goes in a circle: {' -> '.join(chain)}: {message}"
            )
            if new:
                self.follow(new[0], chain, given)
            else:
                # Run it again, after starting the nodes that are down.
                assert self.told.count(message) < 3, f"no way out of: {message}"
                self.run("start")
        raise AssertionError(f"{playbook} keeps failing")

    def state(self) -> str:
        """What counts as progress: a node has started, the pools have changed, or an object was given up."""
        hosts = self.hosts
        return str(
            ([(node, hosts.loaded[node]) for node in sorted(hosts.processes)], self.given_up)
        )

    def follow(self, advice: re.Match, chain: tuple[str, ...], given: dict) -> None:
        self.tried.add((advice[0], self.state()))
        if advice["again"]:
            given.update(options(advice["again"]))
        elif advice["notes"]:
            os.remove(advice["notes"])
            self.given_up.update(re.findall(r"version ([0-9a-f-]{36})", advice.string))
        elif version := advice["version"]:
            must(self.hosts.delete(self.hosts.entry(), advice["path"], versionId=version))
            self.given_up.add(version)
        else:
            self.edit_inventory(advice["playbook"])
            self.finish(advice["playbook"], chain, **options(advice["options"]))
