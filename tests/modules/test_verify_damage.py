# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""verify.yml and heal.yml on a cluster with lost settings, stray data or a drive that rejects repairs."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tests.modules.test_redundancy import play
from tests.support.builds import EXTENDED, built, patched, released, updates_from
from tests.support.collection.modules import execute
from tests.support.damage import USER, add_user, damage, lose_drive_and_restart, remove, served
from tests.support.drives import injected, missed
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import DEFAULT_RETENTION, TAGS, must
from tests.support.server import Server
from tests.support.waiting import until

ADMINISTRATOR = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}


def verify(nodes: Nodes) -> dict[str, dict[str, Any]]:
    """Run the modules of verify.yml, and return the checks by name."""
    found = {
        f"node{n}": execute(
            "redundancy_info",
            {
                "endpoint": f"http://{nodes.address(n)}",
                "drives": [str(nodes.drive(n))],
                **ADMINISTRATOR,
            },
            False,
        )
        for n in nodes.all
    }
    expected = {"nodes": ["127.0.0.1"], "drives": 3, "write_quorum": 2, "release": ".oracle1."}
    connection = {"endpoint": f"http://{nodes.address(1)}", "retries": 0, **ADMINISTRATOR}
    result = execute("verify", {**connection, **expected, "redundancy": found}, False)
    return {check["name"]: check for check in result["checks"]}


@updates_from("1.2.0")
def test_verify_names_lost_settings_and_heal_playbook_resets_them(tmp_path: Path) -> None:
    """The build of 1.2.0 writes no whole copies, so nothing can restore its files."""
    with Nodes(tmp_path, executable=released("1.2.0")) as nodes:
        locked, versioned, plain = nodes.bucket(locked=True), nodes.bucket(True), nodes.bucket()
        must(nodes.set(1, locked, "object-lock", DEFAULT_RETENTION))
        put = {b: must(nodes.put(1, f"{b}/key", b"old")) for b in (locked, versioned, plain)}
        add_user(nodes)
        nodes.await_repairs()
        nodes.stop(3)
        nodes.mc(1, "admin", "config", "set", "s3", "scanner", "speed=slow")
        nodes.mc(1, "admin", "user", "add", "s3", USER[0], "the new secret")
        for bucket in put:
            must(nodes.set(1, bucket, "tagging", TAGS % b"new"))
        damage(nodes, 3, "/.minio.sys/pool.bin", "garbage")
        nodes.executable = patched()
        lose_drive_and_restart(nodes)
        until("the loss", lambda: all("config.json is lost" in nodes.log(n) for n in nodes.all))

        check = verify(nodes)["settings"]
        assert not check["ok"]
        for word in ("config.json", USER[0], *put, "heal.yml -e minio_heal_reset_settings=true"):
            assert word in check["detail"]
        assert nodes.request(1, "POST", "/minio/admin/v3/lost-settings", keys=None).status == 403

        server = Server(nodes.endpoint(2), tmp_path)
        # Another name for root makes the playbook pass the keys, instead of asking systemd.
        given = {"minio_heal_reset_settings": True, "minio_server_root_user": "another-root"}
        done = play(server, "heal", "--skip-tags", "verify", "-e", json.dumps(given))
        assert done.returncode == 0, done.stdout + done.stderr
        assert f"{locked[1:]}: versioning is on, object lock is on" in done.stdout
        assert all(served(nodes, f"{bucket}/key") for bucket in put)
        states = [nodes.get(1, bucket, versioning="").one("Status") for bucket in put]
        assert states == ["Enabled", "Enabled", ""]
        assert remove(nodes, f"{locked}/key", put[locked].version) == "InvalidRequest"
        add_user(nodes)
        nodes.await_repairs()
        checks = verify(nodes)
        assert checks["settings"]["ok"] and checks["redundancy"]["ok"], checks


@pytest.mark.nightly
@pytest.mark.parametrize(
    "server",
    [patched, pytest.param(lambda: released("1.2.0"), marks=EXTENDED), built],
    ids=["default", "1.2.0", "upstream"],
)
def test_verify_finds_no_damage_in_a_healthy_cluster(
    tmp_path: Path, server: Callable[[], str]
) -> None:
    with Nodes(tmp_path, executable=server()) as nodes:
        nodes.file(1, "lost+found").mkdir()
        # An unpatched node can serve S3 before it has loaded the accounts.
        until("the accounts", lambda: nodes.get(1, "/minio/admin/v3/list-users").status == 200)
        nodes.await_repairs()
        checks = verify(nodes)
    assert checks["settings"]["detail"] == ("none is lost" if server is patched else "not reported")
    assert checks["stray data"]["detail"] == "none found"
    assert all(checks[name]["ok"] for name in ("settings", "stray data", "redundancy"))


@pytest.mark.nightly
def test_verify_names_stray_data_and_the_drive_that_rejects_a_repair(tmp_path: Path) -> None:
    with Nodes(tmp_path) as nodes:
        bucket = nodes.bucket()
        must(nodes.put(1, f"{bucket}/stuck", b"old"))
        nodes.file(1, "fio/results").mkdir(parents=True)
        with missed(nodes, f"{bucket}/alone", 1, 3):
            must(nodes.put(1, f"{bucket}/alone", b"x"))
        nodes.heal(bucket)
        stuck = nodes.file(2, f"{bucket}/stuck")
        subprocess.run(["mount", "--bind", "-o", "ro", stuck, stuck], check=True)
        try:
            must(nodes.put(1, f"{bucket}/stuck", b"new"))
            nodes.await_repairs(180)
            checks = verify(nodes)
        finally:
            subprocess.run(["umount", stuck], check=True)
        assert (
            f"stuck on http://{nodes.address(2)}{nodes.drive(2)}" in checks["redundancy"]["detail"]
        )
    assert not checks["redundancy"]["ok"] and checks["stray data"]["ok"]
    assert f"no bucket owns node1:{nodes.drive(1)}/fio." in checks["stray data"]["detail"]
    assert "set aside: 1 on node2" in checks["stray data"]["detail"]


@pytest.mark.nightly
@pytest.mark.parametrize("policy", ["consoleAdmin", "diagnostics"])
def test_working_drive_stays_unless_the_account_may_list_failed_repairs(
    tmp_path: Path, policy: str
) -> None:
    role = {"name": "oracle1.minio.minio_operations", "tasks_from": "drives/check_repairs"}
    tasks = [{"ansible.builtin.import_role": role}]
    (tmp_path / "check.yml").write_text(
        json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}])
    )
    with Nodes(tmp_path) as nodes:
        nodes.mc(1, "admin", "user", "add", "s3", *USER)
        nodes.mc(1, "admin", "policy", "attach", "s3", policy, "--user", USER[0])
        nodes.mc(1, "admin", "config", "set", "s3", "api", "root_access=off")
        given = json.dumps({"minio_api_access_key": USER[0], "minio_api_secret_key": USER[1]})
        done = play(Server(nodes.endpoint(1), tmp_path), str(tmp_path / "check"), "-e", given)
    refused = policy == "diagnostics"
    assert bool(done.returncode) == refused, done.stdout + done.stderr
    assert ("an account with admin:Heal" in done.stdout + done.stderr) == refused


@pytest.mark.nightly
def test_verify_names_an_account_that_cannot_be_read(tmp_path: Path) -> None:
    record = f"config/iam/users/{USER[0]}/identity.json"
    with Nodes(tmp_path) as nodes:
        add_user(nodes)
        must(nodes.put(1, "/probe/damage", b"{"))
        nodes.stop(*nodes.all)
        for n in nodes.all:
            shutil.copy(
                nodes.file(n, "/probe/damage/xl.meta"), nodes.file(n, f"/.minio.sys/{record}")
            )
        nodes.start(*nodes.all)
        until("the accounts", lambda: nodes.get(1, "/minio/admin/v3/list-users").status == 200)
        check = verify(nodes)["settings"]
        assert not check["ok"] and f"cannot read {record}" in check["detail"]
        add_user(nodes)
        assert verify(nodes)["settings"]["ok"]


@pytest.mark.nightly
@pytest.mark.parametrize(("call", "name"), [("newfstatat", "*/part.1"), ("openat", "xl.meta")])
def test_heal_names_the_object_that_a_drive_cannot_check(
    tmp_path: Path, call: str, name: str
) -> None:
    with Nodes(tmp_path) as nodes:
        bucket = nodes.bucket()
        must(nodes.put(1, f"{bucket}/key", bytes(600_000)))
        nodes.await_repairs()
        params = {"endpoint": nodes.url(1), **ADMINISTRATOR}
        with injected(nodes, 3, f"{call}:error=EIO", *nodes.file(3, f"{bucket}/key").glob(name)):
            (problem,) = execute("heal", params, False)["heal"]["problems"]
        assert problem.startswith(f"{bucket[1:]}/key") and str(nodes.drive(3)) in problem
        assert execute("heal", params, False)["heal"]["problems"] == []
