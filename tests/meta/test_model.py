"""The model's decisions that depend on what the run has found on several hosts."""

from __future__ import annotations

import contextlib
import dataclasses
import re

import pytest
from ansible.errors import AnsibleError, AnsibleUndefinedVariable

from ansible_collections.oracle1.minio.plugins.plugin_utils._model.restart import Request
from tests.meta import dry_run, repository
from tests.meta.sample import SAMPLE

NODES = ["minio1", "minio2", "minio3"]
RUNNING = {"running": True, "active_state": "active", "restart_due": False, "reasons": []}


def variables(role, results=None, **more):
    """The variables of a task on minio1. `results` has further ones by host, and all hosts get `more`."""
    usual = SAMPLE["usual"]
    hosts = dry_run.Hosts(
        {
            host: {"inventory_hostname": host, **usual["vars"], **own["vars"], **more}
            | (results or {}).get(host, {})
            for host, own in usual["hosts"].items()
        }
    )
    defaults = {**dry_run.role_variables(dry_run.SHARED), **dry_run.role_variables(role)}
    return {**defaults, **hosts["minio1"], "hostvars": hosts}


def model(role, results=None, **more):
    return dry_run.model(variables(role, results, **more))


def preflight(**facts):
    return {"__minio_preflight_host": {"facts": facts}}


@pytest.mark.parametrize(
    ("down", "unchecked"), [([], NODES[1:]), (["minio3"], ["minio2"]), (NODES, NODES[1:])]
)
def test_load_balancer_asks_the_nodes_that_are_up_and_that_preflight_has_skipped(down, unchecked):
    results = {
        "minio1": preflight(release=""),
        "minio2": {"__minio_preflight_host": {"skipped": True}},
    }
    assert model("minio_lb", results, __minio_run={"down": down}).lb.unchecked == unchecked


@pytest.mark.parametrize(
    ("second", "down", "must_resume"),
    [
        ({"drained": ["minio3"], "held": False}, [], False),
        ({"drained": [], "held": False}, [], True),
        ({"drained": ["minio3"], "held": True}, [], True),
        (None, [], True),
        (None, ["minio2"], False),
        (None, ["minio1", "minio2"], True),
    ],
)
def test_requests_resume_unless_each_reachable_load_balancer_drains_the_right_nodes(
    second, down, must_resume
):
    first = {"drained": ["minio3"], "held": False}
    results = {"minio1": preflight(load_balancer=first), "minio2": preflight(load_balancer=second)}
    more = {"__minio_run": {"down": down}, "__minio_server_state": RUNNING}
    restart = model("minio_server", results, minio_lb_drained=["minio3"], **more).restart
    assert restart.must_resume is must_resume


def test_certificates_are_those_of_each_hosts_latest_facts():
    early, late = (
        preflight(certificates="early"),
        {"__minio_host_state": {"facts": {"certificates": "late"}}},
    )
    results = {
        "minio1": early | late,
        "minio2": early,
        "minio3": {"__minio_preflight_host": {"unreachable": True}},
    }
    assert model("minio_tls", results).certificates == {"minio1": "late", "minio2": "early"}


@pytest.mark.parametrize(
    ("wanted", "steps"), [({}, 0), ({"restart_all": False}, 0), ({"restart_all": True}, 3)]
)
def test_request_decides_whether_current_nodes_restart(wanted, steps):
    restart = model(
        "minio_server", __minio_server_state=RUNNING, __minio_server_request=wanted
    ).restart
    assert len(restart.plan["rounds"]) == steps


def test_rollback_includes_the_hosts_that_have_failed():
    failed = {"ansible_play_hosts": ["minio1"]}
    back = model("minio_server", **failed, __minio_server_request={"release": "old"})
    assert (back.restart.nodes, back.server.binary) == (NODES, "/opt/minio/old/minio")
    assert model("minio_server", **failed).restart.nodes == ["minio1"]


def test_resumed_pool_removal_makes_an_ordinary_request():
    (task,) = dry_run.load(repository.ROOT / "roles/minio_operations/tasks/pools/switch.yml")
    given = dry_run.render(task["vars"], variables("minio_operations"))
    assert Request(**given["__minio_server_request"]) == Request()


def test_argument_spec_has_the_fields_of_the_request():
    declared = repository.entry_points("minio_server")["service"]["options"][
        "__minio_server_request"
    ]
    assert declared["options"].keys() == {field.name for field in dataclasses.fields(Request)}


def test_undefined_name_in_a_users_variable_is_named():
    given = variables("minio_lb", minio_lb_address=dry_run.trust_as_template("{{ vault_vip }}"))
    with pytest.raises(AnsibleError, match="'vault_vip' is undefined"):
        dry_run.evaluate("__minio.endpoints", given)


@pytest.mark.parametrize("playbook", ["site", "destroy", "restart", "replace_node", "move"])
def test_loop_of_a_skipped_task_fails_at_most_as_undefined(playbook):
    """Ansible evaluates a loop before the task's conditions, when earlier results may be missing."""
    loops = {(task.role, str(task.path[-1].get("loop"))): task for task in dry_run.tasks(playbook)}
    used = [task for (role, loop), task in loops.items() if role and "__minio." in loop]
    for task in used:
        with contextlib.suppress(AnsibleUndefinedVariable):
            dry_run.render(task.path[-1]["loop"], variables(task.role))
    assert used


def test_users_text_stays_text():
    given = variables("minio_server", minio_api_secret_key="{{ 7 * 7 }}", minio_api_access_key="a")
    assert "{{ 7 * 7 }}" in dry_run.evaluate("__minio.server.client_config | to_json", given)


def test_each_attribute_that_a_role_names_exists():
    """Jinja takes a misspelt attribute for an undefined value, and only when a task gets there."""
    cluster, missing = model("minio_cluster"), []
    for path in repository.under("roles/", "playbooks/", suffix=(".yml", ".j2")):
        for name in re.findall(
            r"(?:\b__minio\.|\b(?:only_with|unless|each): )([\w.]+)", repository.text(path)
        ):
            first, _dot, rest = name.partition(".")
            owner = type(cluster)
            if first in vars(owner) and rest:
                owner, first = type(getattr(cluster, first)), rest.partition(".")[0]
            missing += [] if hasattr(owner, first) else [f"{path}: {name}"]
    repository.agree(missing)


@pytest.mark.parametrize(
    ("more", "checked"),
    [
        ({}, False),
        ({"__minio_names": {"skipped": True}}, False),
        ({"__minio_names": {"changed": False}}, True),
        ({"__minio_names": {"changed": False}, "minio_app_endpoint": "own"}, True),
        ({"__minio_names": {"changed": False}, "minio_lb_prot": 1}, False),
        (
            {
                "__minio_names": {"changed": False},
                "minio_lb_x": 1,
                "minio_foreign_variables": ["minio_lb_x"],
            },
            True,
        ),
    ],
)
def test_names_are_checked_again_only_for_an_unknown_one(more, checked):
    given = variables("minio_lb", **more)
    given["hostvars"]["localhost"] = {}
    assert dry_run.model(given).start.names_are_checked is checked


@pytest.mark.parametrize(
    ("unresolved", "checked"), [(None, False), ({}, True), ({"minio_lb_port": ""}, False)]
)
def test_role_validates_its_variables_unless_preflight_has_seen_all_values(unresolved, checked):
    collected = {"__minio_preflight_secrets": {"options": {"unresolved": unresolved}}}
    start = model(
        "minio_lb", __minio_role="minio_lb", **({} if unresolved is None else collected)
    ).start
    assert start.values_are_checked is checked
    assert "minio_lb_drained" in start.argument_spec


def test_role_that_a_playbook_does_not_validate_makes_its_own_checks():
    for path, play in repository.plays():
        for task in play.get("tasks") or []:
            call = task.get("ansible.builtin.import_role", {})
            if call.get("rolespec_validate") is False and "tasks_from" not in call:
                role = call["name"].rpartition(".")[2]
                first = repository.load(f"roles/{role}/tasks/main.yml")[0]
                assert first["vars"] == {"__minio_role": role}, path


@pytest.mark.parametrize(
    ("needs", "installed", "is_new"),
    [("api", [False] * 3, False), ("quorum", [False] * 3, True), ("quorum", [False, True], False)],
)
def test_check_mode_assumes_an_empty_cluster_only_in_a_first_installation(needs, installed, is_new):
    results = {
        node: {"__minio_member": {"member": {"installed": one}}}
        for node, one in zip(NODES, installed)
    }
    assert model("minio_configure", results, __minio_run={"needs": needs}).is_new is is_new
