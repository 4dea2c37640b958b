"""After a playbook that changes the cluster's hosts, site.yml has nothing to do, and backups stay scheduled."""

from __future__ import annotations

import pytest

from tests.meta import dry_run, repository
from tests.meta.dry_run import Data, Task, render
from tests.meta.sample import cluster, fast_templating  # noqa: F401 a fixture

# Every playbook that runs this task can put MinIO on another set of hosts.
INSTALLS = "prepare | Configure the MinIO user, sysctls, files and systemd unit"
PARTIAL = {
    "deploy": "it is the first part of site.yml, and leaves the cluster empty for restore.yml",
    "rotate_ca": "it runs deploy.yml only to replace certificates",
}
# Roles and tasks of site.yml that the other playbooks need not run.
UNRELATED = {
    "minio_configure": "the manifest names no hosts",
    "report_pending | Compare the server's files with the inventory": "it needs a node that is down",
    "Record which variables are deployed": "without that record, a rotation deploys everything",
}
# replace_node.yml runs these roles only on the new host. It has the old one's name and address.
REPLACED_ONLY = {"minio_tls", "minio_server", "minio_lb"}
GROUPS = {"minio_server": ["new", "node"], "minio_lb": ["new", "lb"]}


def host_changing() -> list[str]:
    paths = repository.ROOT.glob("playbooks/[a-z]*.yml")
    return sorted(
        path.stem
        for path in paths
        if any(task.path[-1]["name"] == INSTALLS for task in dry_run.tasks(path.stem))
    )


def hosts(task: Task, groups: Data) -> set[str]:
    """The hosts of the task's play."""
    variables = {"groups": groups, "minio_topology_host": "new", "ansible_skip_tags": []}
    variables["ansible_check_mode"] = False
    for step in task.path:
        variables |= step.get("vars", {})
    found: set[str] = set()
    pattern = next(step["hosts"] for step in task.path if "hosts" in step)
    for part in render(pattern, variables).split(":"):
        name = part.lstrip("&")
        named = set(groups.get(name, [name] if name == "new" else []))
        found = found & named if part.startswith("&") else found | named
    return found


def work(playbook: str, groups: Data) -> set[tuple[str, str, str]]:
    """The role, name and host of each task that runs a module."""
    return {
        (task.role, task.path[-1]["name"], host)
        for task in dry_run.tasks(playbook)
        if task.module not in ("assert", "debug", "fail", "set_fact")
        for host in hosts(task, groups)
    }


@pytest.mark.parametrize("monitors", [[], ["new", "monitor"]], ids=["unmonitored", "monitored"])
def test_playbook_that_changes_hosts_runs_every_task_of_site_yml(monitors: list[str]) -> None:
    groups = {**GROUPS, "minio_monitoring": monitors}
    playbooks, wanted = host_changing(), work("site", groups)
    assert {"expand", "remove_pool", "replace_node", "rebuild", "move", *PARTIAL} <= {*playbooks}
    assert {"minio_watchdog", "minio_backup", "minio_host"} <= {role for role, *_ in wanted}
    missing = {
        f"{playbook}.yml does not run '{name}' of {role} on the host '{host}'"
        for playbook in playbooks
        if playbook not in PARTIAL
        for role, name, host in wanted - work(playbook, groups)
        if not UNRELATED.keys() & {role, name}
        if not (playbook == "replace_node" and role in REPLACED_ONLY and host != "new")
    }
    repository.agree(sorted(missing))


NOTHING = {"host": "", "timer": False, "metrics": True, "unreported": True}
TIMER, RECORD = {"timer": True, "unreported": False}, {"host": "minio1"}
OFF = {"minio_backup_schedule": ""}
DOWN = {"ansible_play_hosts": ["minio2", "minio3"], "__minio_run": {"down": ["minio1"]}}
LIMIT = DOWN | {"ansible_play_hosts_all": ["minio2", "minio3"], "__minio_run": {"down": []}}
MOVED = {"install minio1", "start minio1", "schedule minio1", "schedule minio2"}
STEPS = {
    "install | Install OpenSSL": "install",
    "keep | Start a backup": "start",
    "schedule | Record the backup host": "schedule",
    "turn_off | Remove the backup script": "remove",
    "turn_off | Remove the account": "delete",
}


@pytest.mark.parametrize(
    ("found", "account", "variables", "expected"),
    [
        pytest.param({}, "created", {}, set(), id="never scheduled"),
        pytest.param({}, "updated", {}, set(), id="account of a linked site"),
        pytest.param({}, "unchanged", {}, MOVED, id="host of an earlier release lost"),
        pytest.param({"minio2": RECORD}, "updated", {}, MOVED, id="host lost, secret rotated"),
        pytest.param({"minio2": TIMER}, "unchanged", {}, MOVED, id="first node is back"),
        pytest.param(
            {"minio1": TIMER}, "unchanged", {}, MOVED - {"start minio1"}, id="nothing lost"
        ),
        pytest.param(
            {"minio1": {"timer": True}}, "unchanged", {}, MOVED, id="monitoring added later"
        ),
        pytest.param(
            {"minio2": RECORD},
            "unchanged",
            DOWN,
            {"install minio2", "start minio2", "schedule minio2"},
            id="first node is down",
        ),
        pytest.param({"minio2": TIMER}, "unchanged", LIMIT, set(), id="limit keeps the only timer"),
        pytest.param(
            {"minio1": TIMER},
            "unchanged",
            OFF,
            {"remove minio1", "remove minio2", "delete minio1", "delete minio2"},
            id="turned off",
        ),
        pytest.param(
            {"minio1": TIMER},
            "updated",
            OFF,
            {"remove minio1", "remove minio2"},
            id="turned off beside a linked site",
        ),
    ],
)
def test_site_yml_keeps_the_backup_schedule(
    found: Data, account: str, variables: Data, expected: set[str]
) -> None:
    run = cluster("", variables)
    for host, results in run.results.items():
        member = {**results["member_info"]["member"], "backup": NOTHING | found.get(host, {})}
        results["member_info"] = {"member": member}
        # The account with the cluster's name, and that of earlier releases.
        results["apply"] = {"results": [{"action": account}, {"action": "created"}]}
    done = {
        f"{step} {host}"
        for task in dry_run.tasks("site")
        for name, step in STEPS.items()
        if task.path[-1]["name"].startswith(name)
        for host in {"minio1", "minio2"} & set(run.hosts["minio2"]["ansible_play_hosts"])
        if list(run.calls(task, host))
    }
    assert done == expected
