# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access that the manifest does not grant, and manifests that replace each other, through configure.yml."""

from __future__ import annotations

import json
import os
import subprocess

import pytest

from tests.modules.test_compare import api
from tests.support import ROOT
from tests.support.collection.modules import runner
from tests.support.server import running

SECRET = "a-secret-of-this-test"
MANIFEST = {
    "buckets": [{"name": "reports"}, {"name": "website", "access": "public-read"}],
    "users": [{"name": "billing", "secret_key": SECRET, "buckets": {"reports": "read-only"}}],
    "groups": [{"name": "staff", "members": ["billing"]}],
    "policy_attachments": [{"entity": "group:staff", "policies": ["readonly"]}],
}
FILES = {"manifest.yml": {"minio_configure_manifest": MANIFEST}}
# Extra entries of the manifest's lists are drift. UNLISTED is what a run leaves.
DRIFT = {"user billing": ("policies", "consoleAdmin"), "group staff": ("members", "stranger")}
UNLISTED = {
    "user prometheus": "policies: readwrite",
    "user stranger": "exists; policies: consoleAdmin",
    "group admins": "exists; policies: consoleAdmin; members: billing",
    "service_account their-key": "a key of stranger",
    "policy readonly": "the manifest attaches it, but does not define its statements",
    "bucket reports": "anonymous access: custom",
}


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(folder := tmp_path_factory.mktemp("drift")) as started:
        assert (
            runner(started)("apply", {"manifest": MANIFEST, "unlisted": "report"})["unlisted"] == []
        )
        everything = {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::*"}
        (folder / "all").write_text(
            json.dumps({"Version": "2012-10-17", "Statement": [everything]})
        )
        for command in (
            f"admin user add s3 stranger {SECRET}",
            f"admin user add s3 prometheus {SECRET}",
            "admin user svcacct add s3 stranger --access-key their-key",
            "admin group add s3 admins billing",
            "admin group add s3 staff stranger",
            *(
                f"admin policy attach s3 consoleAdmin --{who}"
                for who in ("user billing", "user stranger", "group admins")
            ),
            "admin policy attach s3 readwrite --user prometheus",
            f"admin policy create s3 readonly {folder}/all",
            "anonymous set download s3/reports/open",
            "mb s3/scratch",
        ):
            started.mc(*command.split())
        started.boto3().put_object(Bucket="scratch", Key="a", Body=b"x")
        yield started


def configure(server, folder, files, *options, name="configure.yml"):
    """Run configure.yml with these files in group_vars/all. Under the name drift.yml, it writes the drift report."""
    (variables := folder / "inventory/group_vars/all").mkdir(parents=True)
    host = {**api(server), "ansible_connection": "local", "minio_lock": False}
    (folder / "inventory/hosts.yml").write_text(
        json.dumps({"minio_server": {"hosts": {"node": host}}})
    )
    for file, content in files.items():
        (variables / file).write_text(json.dumps(content))
    (folder / name).write_text(f"- import_playbook: {ROOT}/playbooks/configure.yml")
    places = {
        "ORACLE1_MINIO_DRIFT_DIR": str(folder),
        "ORACLE1_MINIO_DRIFT_METRICS_DIR": str(folder),
    }
    command = ["ansible-playbook", "-i", folder / "inventory", folder / name, *options]
    return subprocess.run(
        command, cwd=ROOT, env=os.environ | places, capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize(
    ("settings", "status", "table"),
    [
        ({}, 2, "unlisted"),
        pytest.param({"minio_configure_unlisted": "drift"}, 2, "drift", marks=pytest.mark.nightly),
        # The bucket has an object, so its removal fails the task.
        ({"minio_configure_prune": ["buckets", "users"]}, 1, "unlisted"),
    ],
)
def test_drift_report_lists_all_access_that_the_manifest_lacks(
    server, tmp_path, settings, status, table
):
    done = configure(
        server, tmp_path, FILES | {"main.yml": settings}, "--check", "--diff", name="drift.yml"
    )
    assert done.returncode == status, done.stdout + done.stderr
    report = json.loads((tmp_path / "drift.json").read_text())
    drift = {one["object"]: one["differences"] for one in report["drift"]}
    for name, (option, entry) in DRIFT.items():
        assert {*drift[name][option]["before"]} - {*drift[name][option]["after"]} == {entry}
        assert f"Would remove from the {option} of {name}: {entry}\n" in done.stdout
    found = {one["object"]: one["differences"].get("not in the manifest") for one in report[table]}
    # A prune of users takes the stranger and its key.
    pruned = {"user stranger", "service_account their-key"} if status == 1 else set()
    assert {name: seen["before"] for name, seen in found.items() if seen} == {
        name: access for name, access in UNLISTED.items() if name not in pruned
    }
    assert "| user stranger |" in done.stdout and "# Drift: none\n" not in done.stdout


def test_second_file_with_the_same_variable_is_refused_before_prune(server, tmp_path):
    team = {
        "minio_configure_manifest": {"users": [{"name": "newcomer"}]},
        "minio_configure_prune": ["users"],
    }
    done = configure(server, tmp_path, FILES | {"team.yml": team})
    assert (
        done.returncode and "all/manifest.yml:1" in done.stdout and "all/team.yml:1" in done.stdout
    )
    assert server.signs("billing", SECRET)
