"""Detection of hosts that are down, removed or renamed, from the list of cluster members that each host stores."""

from __future__ import annotations

import json
import subprocess
import sys

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import membership
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import members

NODES = ["minio1", "minio2", "minio3"]
GROUPS = {"minio_server": NODES, "minio_lb": NODES, "minio_monitoring": ["minio3"]}
DEAD = {"unreachable": True, "msg": "No route to host"}
ADDRESSES = {"minio1": 11, "minio2": 12, "store2": 12, "minio3": 13, "lb1": 21, "edge1": 21}


def variables(name):
    return {"inventory_hostname": name, "ansible_host": f"192.0.2.{ADDRESSES[name]}"}


def installed(groups):
    """Simulate an installation with these inventory groups, and return each host's result of the member_info module."""
    names = {name for hosts in groups.values() for name in hosts}
    bare = {"record": {}, "written": 0, "nodes": [], "installed": False, "parts": []}
    run = survey(groups, dict.fromkeys(names, {"member": bare}))
    return {
        name: {
            "member": {
                "record": members.record(run, {}, name, "prod"),
                "written": 1,
                "nodes": groups["minio_server"] if name in groups["minio_server"] else [],
                "installed": name in groups["minio_server"],
                "parts": run["members"][name]["parts"][:-1],
            }
        }
        for name in names
    }


def survey(groups, answers, **options):
    names = sorted({name for hosts in groups.values() for name in hosts})
    hostvars = {name: variables(name) for name in names}
    return members.survey(
        {name: answers[name] for name in names},
        hostvars,
        groups,
        cluster="prod",
        **{"survives": 1, **options},
    )


def leaving(run):
    return {name: left["parts"] for name, left in run["leaving"].items()}


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, {}),
        ({"minio_lb": NODES[1:]}, {"minio1": ["load_balancer"]}),
        ({"minio_monitoring": ["minio1"]}, {"minio3": ["monitoring"]}),
        (
            {"minio_monitoring": []},
            {"minio1": ["exporter"], "minio2": ["exporter"], "minio3": ["monitoring", "exporter"]},
        ),
    ],
)
def test_host_removed_from_an_inventory_group_loses_the_services_of_that_group(change, expected):
    assert leaving(survey({**GROUPS, **change}, installed(GROUPS))) == expected


def test_host_deleted_from_the_inventory_is_detected_from_the_stored_host_list():
    answers = installed({**GROUPS, "minio_lb": [*NODES, "lb1"]})
    run = survey(GROUPS, answers)
    assert leaving(run) == {"lb1": ["load_balancer", "watchdog", "exporter", "host"]}
    (line,) = members.waiting(run, {})
    assert "192.0.2.21" in line and "minio-lb-address" in line and "minio_forget_hosts=lb1" in line
    assert "lb1" in members.record(run, {}, "minio1", "prod")["members"]
    assert "lb1" not in members.record(run, {}, "minio1", "prod", gone=["lb1"])["members"]
    assert leaving(survey(GROUPS, answers, forget="lb2,lb1")) == {}


def test_unreachable_host_removed_from_a_group_stays_in_the_stored_host_list():
    run = survey(
        {**GROUPS, "minio_lb": NODES[1:]}, {**installed(GROUPS), "minio1": DEAD}, needs="quorum"
    )
    assert (
        "load_balancer" in members.record(run, {}, "minio2", "prod")["members"]["minio1"]["parts"]
    )


def test_minio_is_not_uninstalled_from_a_node_that_is_still_part_of_a_pool():
    fewer = {"minio_server": NODES[:2], "minio_lb": NODES[:2], "minio_monitoring": ["minio1"]}
    run = survey(fewer, installed(GROUPS))
    assert leaving(run) == {"minio3": ["load_balancer", "monitoring"]}
    record = members.record(run, {}, "minio1", "prod", gone=["minio3"])
    assert record["members"]["minio3"]["parts"] == ["watchdog", "exporter", "server", "host"]


def test_reusing_a_load_balancer_of_another_cluster_uninstalls_no_hosts():
    answers = installed({"minio_server": NODES[:2], "minio_lb": ["lb1"]})
    bare = {"record": {}, "written": 0, "nodes": [], "installed": False, "parts": []}
    groups = {"minio_server": ["minio3"], "minio_lb": ["lb1"]}
    assert leaving(survey(groups, {**answers, "minio3": {"member": bare}})) == {}


def test_running_on_cloned_hosts_with_new_addresses_uninstalls_no_original_hosts(monkeypatch):
    answers = installed({**GROUPS, "minio_lb": [*NODES, "lb1"]})
    for number, name in enumerate(NODES):
        monkeypatch.setitem(ADDRESSES, name, 100 + number)
    assert leaving(survey(GROUPS, answers)) == {}


def test_removing_the_last_load_balancer_fails_unless_an_outage_is_allowed():
    groups, answers = {**GROUPS, "minio_lb": []}, installed(GROUPS)
    (problem,) = survey(groups, answers)["problems"]
    assert "minio_lb" in problem and "minio_server_allow_outage" in problem
    assert survey(groups, answers, allow_outage=True)["problems"] == []
    assert survey(groups, answers, needs="any")["problems"] == []


def test_run_fails_if_limit_option_excludes_a_load_balancer_that_is_being_removed():
    answers = installed(GROUPS)
    hostvars = {name: variables(name) for name in NODES}
    outside = {"minio1": answers["minio1"]}
    run = members.survey(
        {name: answers[name] for name in NODES[1:]},
        hostvars,
        {**GROUPS, "minio_lb": NODES[1:]},
        outside,
        "prod",
    )
    (problem,) = run["problems"]
    assert "minio1" in problem and "--limit" in problem


def test_load_balancer_renamed_in_the_inventory_is_not_uninstalled():
    answers = installed({**GROUPS, "minio_lb": ["lb1"]})
    assert (
        leaving(survey({**GROUPS, "minio_lb": ["edge1"]}, {**answers, "edge1": answers["lb1"]}))
        == {}
    )


def test_nothing_is_uninstalled_from_a_host_that_belongs_to_another_cluster():
    answers = installed(GROUPS)
    for answer in answers.values():
        answer["member"]["record"]["cluster"] = "other"
    assert leaving(survey({**GROUPS, "minio_lb": []}, answers)) == {}


@pytest.mark.parametrize(
    ("needs", "down", "refused"),
    [
        ("all", ["minio3"], True),
        ("quorum", ["minio3"], False),
        ("quorum", ["minio2", "minio3"], True),
        ("any", ["minio2", "minio3"], False),
        ("any", NODES, True),
        ("api", NODES, False),
    ],
)
def test_playbook_continues_with_hosts_down_only_if_enough_hosts_remain(needs, down, refused):
    run = survey(GROUPS, {**installed(GROUPS), **dict.fromkeys(down, DEAD)}, needs=needs)
    assert (run["down"], bool(run["problems"])) == (down, refused)
    assert run["frozen"] is (needs != "all" and down != NODES)


@pytest.mark.parametrize(
    "denied",
    [
        {"unreachable": True, "msg": "Permission denied (publickey)"},
        {"failed": True, "msg": "sudo"},
    ],
)
def test_ssh_or_sudo_denial_fails_the_run_instead_of_counting_as_a_host_outage(denied):
    (problem,) = survey(GROUPS, {**installed(GROUPS), "minio3": denied}, needs="quorum")["problems"]
    assert "minio3" in problem and "ansible_user" in problem


def test_python_3_6_is_named_as_the_cause_and_not_taken_for_an_outage():
    # The result of a module on Python 3.6, which RHEL 8 has.
    old = {
        "failed": True,
        "msg": "Module result deserialization failed: No start of json char found",
        "module_stderr": '  File "<stdin>", line 3\nSyntaxError: future feature annotations is not defined',
    }
    (problem,) = survey(GROUPS, {**installed(GROUPS), "minio3": old}, needs="quorum")["problems"]
    assert "minio3" in problem and "Python is too old" in problem and "3.9" in problem


def test_python_3_8_is_named_as_the_cause_in_the_words_of_the_installed_ansible():
    code = "import sys; sys.version_info = (3, 8); import ansible.module_utils.basic"
    said = subprocess.run([sys.executable, "-c", code], capture_output=True, check=False).stdout
    old = json.loads(said)
    (problem,) = survey(GROUPS, {**installed(GROUPS), "minio3": old}, needs="quorum")["problems"]
    assert "Python is too old" in problem and "ssh" not in problem
    # What a later ansible-core says on RHEL 9.
    old["msg"] = old["msg"].replace("Python 3.9", "Python 3.10")
    (problem,) = survey(GROUPS, {**installed(GROUPS), "minio3": old}, needs="quorum")["problems"]
    assert "needs Python 3.10" in problem and "pip install -r requirements.txt" in problem


def test_first_installation_fails_if_any_host_is_unreachable():
    bare = {"member": {"record": {}, "written": 0, "nodes": [], "installed": False, "parts": []}}
    assert survey(GROUPS, {"minio1": bare, "minio2": bare, "minio3": DEAD}, needs="quorum")[
        "problems"
    ]


def test_reordering_the_inventory_does_not_reorder_existing_nodes():
    run = survey({**GROUPS, "minio_server": NODES[::-1]}, installed(GROUPS))
    pools = [{"hosts": NODES[::-1]}, {"hosts": ["new2", "new1"]}]
    assert members.ordered(pools, run["order"]) == [{"hosts": NODES}, {"hosts": ["new2", "new1"]}]


def test_renamed_node_keeps_its_position_in_the_pool_even_after_an_interrupted_run():
    names = ["store2", "minio1", "minio3"]
    groups, answers = {**GROUPS, "minio_server": names, "minio_lb": names}, installed(GROUPS)
    answers["store2"] = answers["minio2"]
    for _run in range(2):
        run = survey(groups, answers)
        assert (run["order"], run["renamed"]) == (
            ["minio1", "store2", "minio3"],
            {"store2": "minio2"},
        )
        assert leaving(run) == {}
        answers["store2"]["member"]["record"] = members.record(run, {}, "store2", "prod")


@pytest.mark.parametrize(
    ("pools", "expected"),
    [
        ([["https://minio{09...11}:9001/mnt/d{1...2}"]], ["minio09", "minio10", "minio11"]),
        (
            [["http://zeus:9001/d", "http://hera:9001/d"], ["http://a{1...2}/d"]],
            ["zeus", "hera", "a1", "a2"],
        ),
        ([["/mnt/d{1...4}"]], []),
    ],
)
def test_node_order_is_parsed_from_the_minio_volumes_setting(pools, expected):
    assert membership.nodes(pools) == expected


@pytest.mark.parametrize(("down", "notes"), [(NODES[:1], 0), (NODES, 1)])
def test_run_through_the_api_leaves_nothing_pending_on_hosts_without_ssh(down, notes):
    run = {**survey(GROUPS, installed(GROUPS)), "needs": "api", "down": down}
    assert ["took no run lock" in line for line in members.waiting(run, {})] == [True] * notes


@pytest.mark.parametrize(
    ("login", "expected"),
    [
        ({"ansible_host": "lb1.mgmt.example.com"}, "lb1.mgmt.example.com"),
        ({"ansible_host": "gateway.example.com", "ansible_port": 2221}, None),
    ],
)
def test_host_that_left_the_inventory_is_visited_at_its_ssh_address(login, expected):
    groups = {**GROUPS, "minio_lb": [*NODES, "lb1"]}
    answers = installed(groups)
    hostvars = {"lb1": {"inventory_hostname": "lb1", "minio_address": "192.0.2.21", **login}}
    run = survey(groups, answers)
    for name in NODES:
        record = members.record(run, hostvars, name, "prod", {"lb1": ["192.0.2.21"]})
        answers[name]["member"]["record"] = record
    assert survey(GROUPS, answers)["leaving"]["lb1"].get("ssh") == expected
