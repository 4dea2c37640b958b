"""Which playbooks stop if a host is down. The scenario `changes` runs some of them with a real dead host."""

from __future__ import annotations

import re

import pytest

from tests.meta import dry_run, repository
from tests.meta.sample import cluster, fast_templating  # noqa: F401 a fixture

# Ansible's result for a host that is switched off.
DEAD = {
    "unreachable": True,
    "msg": "Failed to connect to the host via ssh: ssh: connect to host 192.0.2.13 port 22: No route to host",
}
# The modules that may precede the check. They change nothing but the run lock.
HARMLESS = {"assert", "debug", "fail", "set_fact", "member_info", "run_lock"}
CHECK = "Fail if a required host is unreachable"
# Playbooks that work on something other than this cluster, or only as part of others.
APART = {"adopt", "awx", "prepare"}


def rejection(playbook: str, strict: bool = True) -> str:
    """Return the message of the playbook's first check of the hosts, or "" if it goes on."""
    run = cluster("installed", {})
    run.results["minio3"]["member_info"] = DEAD
    for task in dry_run.tasks(playbook):
        if CHECK in task.path[-1]["name"]:
            calls = run.calls(task, "minio1")
            return "".join(dry_run.render(task.args["msg"], call) for call in calls)
        assert task.module in HARMLESS or not strict, f"{task.module} runs before the check"
    pytest.fail(f"{playbook}.yml does not check the hosts")


@pytest.mark.parametrize(
    "playbook",
    [
        *"restart upgrade migrate_to_silo rotate_ca move move_live destroy".split(),
        *"expand decommission rebalance remove_pool replace_node replace_drive".split(),
    ],
)
def test_playbook_that_needs_all_hosts_fails_before_any_change_if_one_is_down(playbook):
    message = rejection(playbook)
    assert "minio3 cannot be used" in message and "replace_node.yml" in message


@pytest.mark.parametrize("playbook", ["site", "configure", "monitoring", "backup", "stop"])
def test_playbook_that_the_message_recommends_goes_on(playbook):
    assert f"{playbook}.yml" in rejection("restart")
    assert rejection(playbook) == ""


@pytest.mark.nightly
def test_manual_lists_each_playbook_that_does_not_need_all_hosts():
    section = repository.text("docs/hosts_change.md").partition("## While a host is down")[2]
    listed = set(re.findall(r"`(\w+)\.yml`", "".join(re.findall(r"\n\|.*?\|", section))))
    working = set()
    for path in repository.under("playbooks/", suffix=".yml"):
        name = path.removeprefix("playbooks/").removesuffix(".yml")
        if name.isidentifier() and not name.startswith("_") and name not in APART:
            checks = any(CHECK in task.path[-1]["name"] for task in dry_run.tasks(name))
            working |= set() if checks and rejection(name, strict=False) else {name}
    assert listed == working
