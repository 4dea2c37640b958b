# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each playbook passes the claim before it uses another site, and the mark of a drill before a host."""

from __future__ import annotations

import itertools

import pytest

from tests.meta import dry_run
from tests.meta.repository import ROOT
from tests.meta.sample import fast_templating  # noqa: F401 a fixture
from tests.meta.test_effects import Row, observe

PLAYBOOKS = sorted(path.stem for path in ROOT.glob("playbooks/[a-z]*.yml"))
# These read hosts, and at most leave their report there. awx.yml uses none.
WITHOUT_SURVEY = {"adopt", "awx", "credentials", "diagnose", "report", "status", "verify"}
# These use only the API. Other playbooks import prepare.yml.
WITHOUT_SURVEY |= {"compare", "failover", "retrieve", "rewind", "prepare"}


def uses_a_target(task: dry_run.Task) -> bool:
    """Whether it can write a rule of the inventory or of a backup, or send objects."""
    # For an include with a variable, dry_run lists all files of the role.
    if any("included" in step.get("vars", {}) for step in task.path):
        return False
    # A live migration replicates between its old and its new cluster.
    if task.path[-1].get("check_mode") or task.path[-1]["name"].startswith("move_live |"):
        return False
    whole = task.module == "apply" and "manifest_file" in task.args
    return whole or task.module in ("restore", "replication_resync")


@pytest.mark.parametrize("playbook", PLAYBOOKS)
def test_claim_comes_before_any_use_of_a_replication_target(playbook: str) -> None:
    """The module standby checks the claim before each of its steps."""
    before = itertools.takewhile(lambda task: task.module != "standby", dry_run.tasks(playbook))
    unchecked = [task.path[-1]["name"] for task in before if uses_a_target(task)]
    assert unchecked == []


@pytest.mark.parametrize("playbook", sorted({*PLAYBOOKS} - WITHOUT_SURVEY))
def test_hosts_are_checked_for_the_mark_of_a_drill_before_a_change(playbook: str) -> None:
    changing = {"host", "host_programs", "run_lock", "server_restart", "systemd_service", "copy"}
    modules = [
        "mark" if "__minio.preflight.members" in str(task.args) else task.module
        for task in dry_run.tasks(playbook)
        if "listen" not in task.path[-1]  # A handler follows a change.
    ]
    # A drill refuses the first step of a rebuild.
    guard = "standby" if playbook == "rebuild" else "mark"
    assert not changing.intersection(modules[: modules.index(guard)])


def test_drill_marks_its_servers_and_drops_the_real_receivers() -> None:
    row = Row("deploy", "minio_server", "", None, "/etc/default/minio", "")
    settings = {f"MINIO_AUDIT_WEBHOOK_ENDPOINT_{name}": "http://a" for name in ("SIEM", "DRILL")}
    real, drill = (
        next(observe(row, {"minio_drill": on, "minio_server_settings": settings}))
        for on in (False, True)
    )
    assert "_SIEM" in real and "MINIO_DRILL" not in real
    assert "_SIEM" not in drill and "MINIO_DRILL=" in drill and "ENDPOINT_DRILL" in drill


def test_restore_repeats_itself_after_a_restart() -> None:
    row = Row("restore", "minio_backup", "", None, "restore.overwrite", "")
    assert list(observe(row, {})) == [False]
    assert list(observe(row._replace(situation="saved_webhook"), {})) == [False, True]
