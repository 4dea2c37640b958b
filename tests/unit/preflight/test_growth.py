# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator adds drives or hosts, runs preflight, and pastes what it prints."""

from __future__ import annotations

import itertools
import re
from dataclasses import dataclass, field
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import drives, variables
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.hosts import RUN_OPTIONS
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.model import (
    Cluster,
    Findings,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.options import collect
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.topology import plan
from tests.unit.preflight import cluster as sample

NAMES = [f"minio{number}" for number in range(1, 10)]
ONE, TWO = "/mnt/minio/drive1", "/mnt/minio/drive2"


def specs(*numbers: int) -> list[dict[str, Any]]:
    return [sample.spec(number) for number in numbers]


@dataclass
class Site:
    """An inventory, and what is on its hosts."""

    hosts: list[str]
    group_vars: dict[str, Any]
    host_vars: dict[str, dict[str, Any]] = field(default_factory=dict)
    formats: dict[tuple[str, str], dict[str, Any]] = field(default_factory=dict)
    volumes: dict[str, list[list[str]]] = field(default_factory=dict)

    def drives(self, host: str) -> list[dict[str, Any]]:
        return (self.group_vars | self.host_vars.get(host, {}))["minio_server_drives"]

    def variables(self, **options: Any) -> dict[str, Any]:
        (usual, *_), (secret, *_) = sample.variables()
        inputs = []
        for host in self.hosts:
            default = [{"hosts": self.hosts, "drives": [one["path"] for one in self.drives(host)]}]
            pools = self.group_vars.get("minio_server_pools", default)
            own = {"host": host, "drives": self.drives(host), "pools": pools}
            inputs.append(usual | own | {"parity": self.group_vars.get("minio_server_parity")})
        unset = {"minio_server_pools"} - self.group_vars.keys()
        secret["options"] = collect({}) | {"default": unset}
        secrets = [secret | {"host": host} for host in self.hosts]
        allow = self.group_vars.get("minio_preflight_allow_node_loss_unsafe", False)
        return variables.check_all(inputs, secrets, {"minio_server": self.hosts}, allow, **options)

    def preflight(self, change: str = "") -> list[str]:
        facts = {
            host: {
                "pools": self.volumes.get(host, []),
                "drives": [
                    sample.mounted(1)
                    | {"path": one["path"], "format_json": self.formats.get((host, one["path"]))}
                    for one in self.drives(host)
                ],
            }
            for host in self.hosts
        }
        checked, found = self.variables(), Findings()
        if checked["problems"]:
            return self.variables(members=facts if checked["may_grow"] else None)["problems"]
        options = RUN_OPTIONS | {"pools_change": change, "layout": checked["layout"]}
        drives.check_pools(Cluster(facts, facts, {}, {}, checked["plan"], options), found)
        return found.problems

    def deploy(self) -> Site:
        planned = self.variables()["plan"]
        for pool in planned["pools"]:
            sets = [[one["host"] + one["drive"] for one in layout] for layout in pool["layout"]]
            for place in itertools.product(pool["hosts"], pool["drives"]):
                self.formats[place] = {"deployment_id": "d", "this": "".join(place), "sets": sets}
        listed = [[one] for one in planned["volumes"]]
        listed = listed or [pool["args"] for pool in planned["config_pools"]]
        self.volumes = dict.fromkeys(self.hosts, listed)
        return self

    def paste(self, message: str) -> None:
        """Do what the message says."""
        for file, lines in re.findall(r"lines into (\S+?)[,:].*\n\n((?:.+\n)+)", message):
            host = file.removeprefix("host_vars/").removesuffix(".yml")
            own = self.host_vars.setdefault(host, {}) if host in self.hosts else self.group_vars
            own |= yaml.safe_load(lines)
        for hosts, paths in re.findall(r"Attach them to (.+), and add (.+) with a", message):
            new = [{"path": path, "device": f"/dev/{path[-7:]}"} for path in paths.split(", ")]
            for host in hosts.split(", "):
                self.host_vars[host] = {"minio_server_drives": self.drives(host) + new}


def installed(hosts: int = 3, count: int = 1, explicit: bool = False, **more: Any) -> Site:
    listed = specs(*range(1, count + 1))
    pool = {"hosts": NAMES[:hosts], "drives": [one["path"] for one in listed]}
    pools = {"minio_server_pools": [pool]} if explicit else {}
    return Site(NAMES[:hosts], {"minio_server_drives": listed, **pools, **more}).deploy()


def test_drive_in_each_host_takes_the_printed_lines():
    site = installed()
    site.group_vars["minio_server_drives"] = specs(1, 2)
    assert site.preflight() == [
        f"the inventory adds drives ({TWO} on minio1, minio2, minio3), but no pool for them. An "
        "existing pool cannot grow. Put these lines into group_vars/all, in place of any earlier "
        "value:\n\nminio_server_pools:\n"
        f"  - {{hosts: [minio1, minio2, minio3], drives: [{ONE}]}}\n"
        f"  - {{hosts: [minio1, minio2, minio3], drives: [{TWO}]}}\n\n"
        "Then run playbooks/expand.yml."
    ]


@pytest.mark.parametrize("explicit", [False, True], ids=["default pool", "written pool"])
@pytest.mark.parametrize(
    ("hosts", "count"),
    [
        (3, 1),
        *(
            pytest.param(*one, marks=pytest.mark.nightly)
            for one in [(3, 2), (4, 1), (4, 4), (6, 1)]
        ),
    ],
)
def test_printed_lines_are_accepted_and_keep_the_parity(hosts, count, explicit):
    for new_hosts, new_drives, own in itertools.product((0, 1, 2, 3), (0, 1, 4), (False, True)):
        if not new_hosts and not new_drives:
            continue
        site = installed(hosts, count, explicit)
        parity = site.variables()["plan"]["parity"]
        site.hosts = NAMES[: hosts + new_hosts]
        listed = site.group_vars["minio_server_drives"] = specs(*range(1, count + new_drives + 1))
        for host in site.hosts[hosts:] if own and new_drives else []:
            site.host_vars[host] = {"minio_server_drives": listed[count:]}
        (message,) = site.preflight("append")
        site.paste(message)
        assert site.preflight("append") == [], message
        assert "expand.yml" in "".join(site.preflight()), message
        later = site.group_vars["minio_server_pools"][1:]
        remaining = plan(later, parity=site.group_vars.get("minio_server_parity"))
        assert (remaining["parity"], remaining["problems"]) == (parity, []), message


def test_fourth_host_needs_no_further_drive_if_each_host_got_one():
    site = installed()
    site.hosts, site.group_vars["minio_server_drives"] = NAMES[:4], specs(1, 2)
    (message,) = site.preflight()
    site.paste(message)
    assert "Attach" not in message and site.group_vars["minio_server_parity"] == 1
    assert site.host_vars == {"minio4": {"minio_server_drives": specs(2)}}


def test_edited_pool_is_restored_with_its_set_size():
    pool = {"hosts": NAMES[:3], "drives": [ONE, TWO], "set_size": 3}
    site = installed(count=2, minio_server_pools=[pool])
    site.group_vars["minio_server_drives"] = specs(1, 2, 3)
    site.group_vars["minio_server_pools"] = [pool | {"drives": [ONE, TWO, "/mnt/minio/drive3"]}]
    site.paste(*site.preflight())
    assert site.preflight("append") == [] and site.group_vars["minio_server_pools"][0] == pool


def test_single_host_grows_to_three():
    site = installed(1, 2)
    site.hosts, site.group_vars["minio_server_drives"] = NAMES[:3], specs(3)
    site.host_vars["minio1"] = {"minio_server_drives": specs(1, 2, 3)}
    site.paste(*site.preflight())
    assert site.preflight("append") == []


def test_invalid_first_installation_gets_no_advice_to_expand():
    (problem,) = Site(NAMES[:3], {"minio_server_drives": specs(1, 2, 3, 4, 5)}).preflight()
    assert "set minio_server_parity: 5" in problem and "expand" not in problem


def with_freed_drives(hosts: int) -> Site:
    """Grow to four hosts, remove the first pool, and list its drives in a new pool."""
    first, second = {"hosts": NAMES[:3], "drives": [ONE]}, {"hosts": NAMES[:4], "drives": [TWO]}
    site = Site(NAMES[:4], {"minio_server_drives": specs(1, 2), "minio_server_parity": 1})
    site.host_vars["minio4"] = {"minio_server_drives": specs(*[1] * (hosts == 4), 2)}
    for pools in ([first, second], [second]):
        site.group_vars["minio_server_pools"] = pools
        site.deploy()
    pools.append({"hosts": NAMES[:hosts], "drives": [ONE]})
    return site


def test_freed_drives_are_accepted_after_the_printed_wipe():
    site = with_freed_drives(4)
    (problem,) = site.preflight("append")
    wipe = f"on minio1, minio2, minio3: `sudo find {ONE} -xdev -mindepth 1 -delete`"
    assert "removed pool" in problem and problem.endswith(f"wipe the drives: {wipe}")
    for host in NAMES[:3]:
        del site.formats[host, ONE]
    assert site.preflight("append") == []


def test_freed_drives_rejoin_in_their_old_shape_only_through_expand_yml():
    site = with_freed_drives(3)
    assert site.preflight("append") == [] and "expand.yml" in "".join(site.preflight())


@pytest.mark.parametrize("mistake", ["resized", "moved", "renamed", "foreign"])
def test_drives_with_data_are_never_called_freed(mistake):
    site = with_freed_drives(3).deploy()
    pool = site.group_vars["minio_server_pools"][1]
    if mistake == "resized":
        pool["hosts"], site.host_vars = NAMES[:4], {}
    elif mistake == "moved":
        site.group_vars["minio_server_drives"], pool["drives"] = specs(2, 3), [specs(3)[0]["path"]]
        for host in NAMES[:3]:
            site.formats[host, pool["drives"][0]] = site.formats.pop((host, ONE))
    elif mistake == "renamed":
        site.volumes = {"minio1": [site.volumes["minio1"][0], [f"https://old{{1...3}}:9001{ONE}"]]}
        pool["hosts"], site.host_vars = NAMES[:4], {}
    else:
        site = with_freed_drives(4)
        for host in NAMES[:3]:
            site.formats[host, ONE]["deployment_id"] = "other"
    problems = site.preflight("append")
    assert problems and "-delete" not in str(problems)
