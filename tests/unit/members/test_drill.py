# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drill and the real cluster keep off each other's hosts, drives and receivers."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.drill import isolated
from ansible_collections.oracle1.minio.plugins.plugin_utils._host.plan import is_member
from tests.unit.members.test_members import GROUPS, NODES, installed, survey
from tests.unit.preflight.cluster import check_hosts, unmount

BARE = {"member": {"record": {}, "written": 0, "nodes": [], "installed": False, "parts": []}}
REAL = installed(GROUPS)
MARKED = {name: {"member": {**one["member"], "drill": True}} for name, one in REAL.items()}


@pytest.mark.parametrize("needs", ["all", "quorum", "any", "api"])
@pytest.mark.parametrize(
    ("hosts", "options", "words"),
    [
        (dict.fromkeys(NODES, BARE), {"drill": True}, ""),
        ({**MARKED, "minio3": BARE}, {"drill": True}, ""),
        (REAL, {"vip": "192.0.2.10"}, ""),
        (REAL, {"drill": True}, "uses minio1, minio2, minio3;"),
        ({**MARKED, "minio2": REAL["minio2"]}, {"drill": True}, "uses minio2;"),
        (MARKED, {"drill": True, "vip": "192.0.2.10"}, "minio_lb_address 192.0.2.10"),
        ({**REAL, "minio2": MARKED["minio2"]}, {}, "a drill uses minio2;"),
    ],
)
def test_hosts_of_the_other_kind_are_refused(hosts, options, words, needs):
    run = survey(GROUPS, hosts, needs=needs, **options)
    assert run["foreign"] == bool(run["problems"]) == bool(words)
    assert words in "".join(run["problems"])


@pytest.mark.parametrize("drill", [False, True])
def test_host_of_the_other_kind_is_not_uninstalled(drill):
    found = [is_member(hosts["minio3"], "minio3", "prod", [], drill) for hosts in (REAL, MARKED)]
    assert found == [not drill, drill]


@pytest.mark.parametrize(("used", "signature"), [(True, ""), (False, "xfs"), (False, "")])
def test_drill_begins_on_no_drive_that_may_have_objects(used, signature):
    def change(cluster):
        cluster.options["unmarked"] = ["minio2"]
        if signature:
            unmount(cluster.drive("minio2"), signature=signature)

    said = "".join(check_hosts(change, used=used)["problems"])
    assert ("minio_drill is true, and minio2:" in said) == bool(used or signature)


def test_manifest_of_a_drill_keeps_only_its_own_receivers():
    names = ["api", "notify_webhook:drill", "notify_amqp", "audit_kafka:a", "logger_webhook:b"]
    rules = [{"arn": f"arn:minio:sqs::{name}:webhook"} for name in ("drill", "app")]
    found = isolated(
        {
            "config": [{"name": name} for name in names],
            "buckets": [{"name": "data", "notification": rules}],
            "tiers": [{"name": "A"}, {"name": "B", "prefix": "b/"}, {"state": "absent"}],
            "site_replication": [{"name": "berlin"}],
        }
    )
    assert [entry["name"] for entry in found.pop("config")] == names[:2]
    assert [tier.get("prefix") for tier in found.pop("tiers")] == [
        "oracle1-drill",
        "b/oracle1-drill",
        None,
    ]
    assert found == {"buckets": [{"name": "data", "notification": rules[:1]}]}
