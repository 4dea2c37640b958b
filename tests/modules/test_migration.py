# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The task files of move.yml and move_live.yml, with real servers and rsync on loopback.

Tasks that would change this machine (packages, SSH keys, systemd units) are left out, and scripts
stand in for ssh and podman. The scenario `adopt` covers them.
"""

from __future__ import annotations

import contextlib
import getpass
import io
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import unpack
from ansible_collections.oracle1.minio.plugins.module_utils._operations import iam_import
from tests.modules.test_compare import api, role
from tests.support import ROOT
from tests.support.builds import unpatched
from tests.support.collection.modules import runner
from tests.support.collection.nginx import nginx
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port, self_signed
from tests.support.nodes import takes_writes
from tests.support.packages import CACHE, program
from tests.support.server import Server, running
from tests.support.waiting import eventually
from tests.support.wire import Wire

pytestmark = pytest.mark.nightly

LEFT_OUT = [
    "minio_server/tasks/stop.yml",
    "minio_server/tasks/node.yml",
    "minio_server/tasks/service.yml",
    "minio_configure/tasks/main.yml",
    *(
        f"minio_operations/tasks/move/{name}.yml"
        for name in ("connect", "disconnect", "open_port", "close_port")
    ),
]
MANIFEST = {
    "users": [
        {"name": "ocr", "secret_key": "a-secret-of-the-application", "policies": ["readwrite"]}
    ],
    "buckets": [{"name": "data", "lifecycle": [{"id": "ttl", "expire_days": 7}]}],
}


class Migration:
    """Two new hosts, each of which gets one drive of the old server."""

    def __init__(self, folder: Path, old: Server) -> None:
        self.folder, self.old = folder, old
        copy = folder / "ansible_collections/oracle1/minio"
        shutil.copytree(ROOT / "roles", copy / "roles")
        for name in ("plugins", "meta"):
            (copy / name).symlink_to(ROOT / name)
        for name in LEFT_OUT:
            (copy / "roles" / name).write_text("[]")
        rsync = program("rsync", "rsync", "libpopt0")
        for name, script in {
            "rsync": f'LD_LIBRARY_PATH=$(echo {CACHE}/rsync/usr/lib/*-gnu) exec {rsync} "$@"',
            "ssh": 'while [ "$1" != rsync ]; do shift || exit; done; exec "$@"',
            "podman": f"touch {folder}/$1; [ $1 != stop ] || kill -KILL {old.process.pid}",
        }.items():
            (folder / name).write_text(f"#!/bin/sh\n{script}\n")
            (folder / name).chmod(0o755)
        self.on("pause", "touch paused")
        assert runner(old)("apply", {"manifest": MANIFEST})["changed"]
        self.adopt()

    def adopt(self) -> None:
        self.manifest = runner(self.old)("manifest_info", {})["manifest"]
        stored = Path(self.old.directory, "drive1/.minio.sys/format.json")
        self.deployment = json.loads(stored.read_text())["id"]

    def on(self, step: str, command: str) -> None:
        task = {"ansible.builtin.shell": command, "when": f"minio_move_step == '{step}'"}
        (self.folder / "balancer.yml").write_text(json.dumps([task]))

    def _host(self, number: int) -> dict[str, Any]:
        drive = self.folder / f"new/drive{number}"
        drive.mkdir(parents=True, exist_ok=True)
        held = {"deployment_id": self.deployment} if any(drive.iterdir()) else None
        return {
            "minio_server_drives": [{"path": str(drive)}],
            "minio_move_from": {
                "host": "localhost",
                "deployment": self.deployment,
                "kept_by": {"kind": "podman", "name": "old"},
                "drives": {str(drive): f"{self.old.directory}/drive{number}"},
            },
            "__minio_server_seen": {
                "facts": {"drives": [{"path": str(drive), "format_json": held}]}
            },
        }

    def play(self, entry: str, fails: str = "", **variables: Any) -> str:
        """Run an entry point of the role. It must succeed, or fail with the text `fails`."""
        hosts = {"hosts": {f"127.0.0.{number}": self._host(number) for number in (1, 2)}}
        inventory = {
            "minio_server": hosts,
            "minio_lb": hosts,
            "minio_old": {"hosts": {"localhost": {}}},
        }
        plays = [
            {
                "hosts": "minio_server",
                "gather_facts": False,
                "any_errors_fatal": True,
                "tasks": [role(entry)],
            }
        ]
        given = {
            **api(self.old),
            "ansible_connection": "local",
            "ansible_become": False,
            "ansible_python_interpreter": sys.executable,
            "minio_server_user": getpass.getuser(),
            "minio_adopt_endpoint": self.old.url,
            "minio_move_tasks": "balancer.yml",
            "minio_configure_manifest": self.manifest,
            "minio_configure_manifest_old_root": {
                "users": [{"name": ACCESS_KEY, "secret_key": SECRET_KEY}]
            },
            # Other tests have servers on this machine, too.
            "__minio_move_scanned": [f"{self.old.directory}/drive{number}" for number in (1, 2)],
            "__minio_move_machine": {"stdout_lines": ["root"]},
            "__minio_move_waiting": f"{self.folder}/{{{{ inventory_hostname }}}}.moving",
            **variables,
        }
        (self.folder / "books").mkdir(exist_ok=True)
        for name, content in (("hosts", inventory), ("books/play", plays), ("given", given)):
            (self.folder / f"{name}.yml").write_text(yaml.safe_dump(content))
        done = subprocess.run(
            [
                Path(sys.executable).with_name("ansible-playbook"),
                *"-v -i hosts.yml -e @given.yml books/play.yml".split(),
            ],
            cwd=self.folder,
            env={
                **os.environ,
                "PATH": f"{self.folder}:{os.environ['PATH']}",
                "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
                "ANSIBLE_COLLECTIONS_PATH": str(self.folder),
            },
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        output = " ".join((done.stdout + done.stderr).split())
        assert bool(done.returncode) == bool(fails) and fails in output, (
            done.stdout[-5000:] + done.stderr
        )
        assert SECRET_KEY not in output
        return output

    @property
    def undisturbed(self) -> bool:
        return self.old.process.poll() is None and not (self.folder / "books/paused").exists()


@pytest.fixture
def other_server(tmp_path: Path) -> Iterator[Server]:
    """Another deployment on the old host. If it starts first, the host lists it first."""
    with running(tmp_path / "other", 1) as other:
        yield other


@pytest.fixture
def migration(tmp_path: Path) -> Iterator[Migration]:
    with running(tmp_path / "old", 2) as old:
        yield Migration(tmp_path, old)


@pytest.mark.parametrize("precision", [1, 0], ids=["nanoseconds", "whole seconds"])
def test_cutover_keeps_an_overwrite_within_the_second_of_a_copy(
    migration: Migration, precision: int
) -> None:
    old, sizes = migration.old, {"small": 100, "large": 400_000}

    def write(number: int) -> None:
        for key, size in sizes.items():
            old.boto3().put_object(Bucket="data", Key=key, Body=b"%d" % number * size)
        # Both writes get the same second, however slow this machine is.
        moment = 1_800_000_000 * 10**9 + number * precision * 10**8
        for pattern in ("drive*/data/*/xl.meta", "drive*/.minio.sys/format.json"):
            for file in old.directory.glob(pattern):
                os.utime(file, ns=(moment, moment))

    write(1)
    migration.play("move")
    write(2)
    migration.on("resume", "touch resumed")
    output = migration.play("move", minio_move_switch=True, minio_move_skip_checks="objects")
    assert ("--checksum" in output) == (precision == 0)
    assert (migration.folder / "books/resumed").exists()
    with running(migration.folder / "new", 2) as new:
        for key, size in sizes.items():
            assert new.boto3().get_object(Bucket="data", Key=key)["Body"].read() == b"2" * size


def test_stale_manifest_stops_the_cutover_before_the_pause(
    other_server: Server, migration: Migration
) -> None:
    migration.old.mc("admin", "user", "disable", "s3", "ocr")
    runner(migration.old)(
        "bucket", {"name": "data", "lifecycle": [{"id": "ttl", "expire_days": 365}]}
    )
    refused = {"access_key": "too-long", "user": "ocr", "expiration": "2999-01-01T00:00:00Z"}
    migration.manifest["service_accounts"] = [refused]
    output = migration.play(
        "move", "user ocr would be updated", minio_move_switch=True, minio_adopt_endpoint=""
    )
    assert "bucket data would be updated" in output and "between 15 minutes" in output
    assert migration.undisturbed
    closed = f"http://127.0.0.1:{free_port()}"
    migration.play(
        "move", "could not be compared", minio_move_switch=True, minio_adopt_endpoint=closed
    )
    assert migration.undisturbed
    migration.play("move", minio_move_switch=True, minio_move_skip_checks="manifest")
    assert (migration.folder / "books/paused").exists()


def test_missing_task_file_is_reported_before_the_copy(migration: Migration) -> None:
    migration.play("move", "minio_move_tasks is typo.yml", minio_move_tasks="typo.yml")
    assert not list(migration.folder.glob("new/*/*"))


def test_inventory_of_another_cluster_is_rejected_before_the_copy(migration: Migration) -> None:
    found, migration.deployment = migration.deployment, "another"
    migration.play("move", f"has drives of the deployment {found}")
    assert not list(migration.folder.glob("new/*/*"))


def test_second_cutover_fails_while_the_old_server_runs(migration: Migration) -> None:
    for number in (1, 2):
        (migration.folder / f"new/drive{number}/.minio.sys").mkdir(parents=True)
    migration.play("move", "was cut over before", minio_move_switch=True)
    assert migration.undisturbed
    migration.old.process.kill()
    migration.play("move", minio_move_switch=True)


def test_cutover_continues_after_the_old_server_has_stopped(migration: Migration) -> None:
    migration.old.process.kill()
    migration.play("move", minio_move_switch=True)
    assert (migration.folder / "new/drive2/data").is_dir()
    assert not list(migration.folder.glob("*.moving"))


def test_live_migration_unlinks_only_equal_clusters(migration: Migration) -> None:
    old = migration.old
    old.boto3().put_object(Bucket="data", Key="report", Body=b"content", Tagging="a=b")
    with running(migration.folder / "live", 1) as new:
        link = {
            **api(new),
            "minio_move_old_endpoint": old.url,
            "__minio_move_port": new.wire.port,
            "__minio_move_patience": 1,
        }
        unlink = {**link, "minio_move_unlink": True}
        assert "was not compared" not in migration.play("move_live", **link)
        shutil.rmtree(new.directory / "drive1/data/report")
        assert new.boto3().get_object(Bucket="data", Key="report")["Body"].read() == b"content"
        migration.play("move_live", "data/report (missing", **unlink)
        old.mc("admin", "user", "disable", "s3", "ocr")
        for variables in (link, unlink):
            migration.play("move_live", "user ocr would be updated", **variables)
        assert new.mc("admin", "replicate", "info", "s3")["enabled"]
        migration.manifest["users"][0]["status"] = "disabled"
        migration.play("move_live", **unlink)
        assert not new.mc("admin", "replicate", "info", "s3")["enabled"]
        old.process.kill()
        assert new.boto3().get_object(Bucket="data", Key="report")["Body"].read() == b"content"
        migration.play("move_live", **unlink)


def test_live_migration_uses_tls_once_the_old_cluster_trusts_the_new_ca(tmp_path: Path) -> None:
    certs = {name: self_signed(tmp_path / f"{name}-certs") for name in ("old", "new")}
    old_ca, new_ca = ((folder / "public.crt").read_text() for folder in certs.values())
    (certs["new"] / "CAs").mkdir()
    (certs["new"] / "CAs/ca.crt").write_text(new_ca + old_ca)
    with running(tmp_path / "plain", 2) as plain:
        migration = Migration(tmp_path, plain)
    render = {"ansible.builtin.template": {"src": "move/nginx.conf.j2", "dest": f"{tmp_path}/conf"}}
    tasks = tmp_path / "ansible_collections/oracle1/minio/roles/minio_operations/tasks"
    (tasks / "render.yml").write_text(json.dumps([{**render, "run_once": True}]))
    port = free_port()
    with running(tmp_path / "live", 1, certs["new"]) as new:

        def link(old: Server) -> dict[str, Any]:
            return {
                **api(new),
                "minio_api_endpoint": new.url,
                "minio_tls_source": "files",
                "minio_tls_dir": str(certs["new"]),
                "minio_tls_ca_file": str(certs["new"] / "public.crt"),
                "minio_tls_shared_name": "localhost",
                "minio_tls_extra_authorities": old_ca,
                "minio_server_api_port": new.port,
                "minio_move_old_endpoint": old.url,
                "__minio_move_port": port,
                "__minio_move_addresses": {"results": [{"stdout": "127.0.0.1"}]},
            }

        migration.play("render", **link(new))
        text = re.sub(
            r"(?m)^.*(/run/minio-move|error_log|127.0.0.2:).*", "", (tmp_path / "conf").read_text()
        )
        with nginx(tmp_path, text, port):
            assert not takes_writes(f"http://127.0.0.1:{port}")
            with running(plain.directory, 2, certs["old"]) as old:
                old.boto3().put_object(Bucket="data", Key="report", Body=b"content")
                migration.play("move_live", "into the folder CAs of each old server", **link(old))
            (certs["old"] / "CAs/ca.crt").write_text(old_ca + new_ca)
            with running(plain.directory, 2, certs["old"]) as old:
                migration.play("move_live", **link(old))
            assert new.boto3().get_object(Bucket="data", Key="report")["Body"].read() == b"content"


class Refusing(Wire):
    """A proxy that rejects the requests with which a site creates and links its first bucket."""

    left = 2

    def _pump(self, source: socket.socket, sink: socket.socket, watched: bool) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                if watched and self.left and b"/site-replication/peer/bucket-ops" in data:
                    self.left -= 1
                    source.sendall(b"HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n")
                else:
                    sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)


@pytest.mark.parametrize("interrupted", [False, True])
def test_live_migration_completes_a_failed_initial_sync(tmp_path: Path, interrupted: bool) -> None:
    keys = [("of-root", ACCESS_KEY, "enabled"), ("of-ocr", "ocr", "enabled")]
    keys += [("revoked", "ocr", "disabled")]
    retention = {"mode": "governance", "days": 1}
    manifest = {
        "users": [{"name": "former", "secret_key": "secret-of-former", "status": "disabled"}],
        "service_accounts": [
            {"access_key": name, "secret_key": f"secret-of-{name}", "user": user, "status": status}
            for name, user, status in keys
        ],
        "buckets": [{"name": "locked", "object_lock": True, "default_retention": retention}],
    }
    with (
        running(tmp_path / "old", 2, executable=unpatched()) as old,
        running(tmp_path / "live", 1, MINIO_ROOT_USER="new-root") as new,
    ):
        new.access_key, proxy = "new-root", Refusing(new.port)
        migration = Migration(tmp_path, old)
        assert runner(old)("apply", {"manifest": manifest})["changed"]
        migration.adopt()
        for bucket in ("data", "locked"):
            old.boto3().put_object(Bucket=bucket, Key="report", Body=b"content")
        if interrupted:
            there = {**new.connection, "endpoint": f"http://127.0.0.1:{proxy.port}"}
            del there["retries"]
            sites = [{"name": "old", "endpoint": old.url}, {"name": "new", **there}]
            added = runner(old)("site_replication", {"name": "old", "sites": sites})
            assert "the initial sync failed" in added["msg"]
            resync = partial(runner(old), "replication_resync")
            resync({"action": "complete", "targets": [there]})
            assert not new.signs("of-root", "secret-of-of-root")
            for wrong in ({"buckets": ["data"]}, {"wait": False}, {"targets": []}):
                given = {"action": "initial_sync", "targets": [there], **wrong}
                assert "covers a whole site" in resync(given)["msg"]
            for wrong, error in (
                ({"endpoint": new.url}, "is no replicated site"),
                ({"secret_key": "another-secret"}, "export the accounts"),
            ):
                given = {"action": "initial_sync", "targets": [there | wrong]}
                assert error in resync(given)["msg"]
        link = {**api(new), "minio_move_old_endpoint": old.url, "__minio_move_port": proxy.port}
        link["minio_api_access_key"] = new.access_key
        output = migration.play("move_live", **link)
        assert "initial sync: copying" in output and "not compared" not in output
        assert "Changed nothing." in migration.play("move_live", **link)

        for site in (old, new):
            found = runner(site)("manifest_info", {})["manifest"]
            assert {
                (item["access_key"], item["user"], item.get("status", "enabled"))
                for item in found["service_accounts"]
            } >= set(keys)
            assert not site.signs("former", "secret-of-former")
            lock = site.boto3().get_object_lock_configuration(Bucket="locked")
            assert lock["ObjectLockConfiguration"]["Rule"]["DefaultRetention"]["Days"] == 1
        assert new.boto3().get_object(Bucket="locked", Key="report")["Body"].read() == b"content"
        new.boto3().put_object(Bucket="data", Key="back", Body=b"content")
        assert eventually(lambda: old.boto3().list_objects_v2(Bucket="data")["KeyCount"] == 2)
        assert runner(new)("user", {"name": "former", "status": "enabled"})["changed"]
        for name in ("former", "of-ocr", "of-root"):
            assert new.signs(name, f"secret-of-{name}"), name


def test_initial_sync_disables_a_key_that_an_interrupted_copy_left_enabled(tmp_path: Path) -> None:
    with (
        running(tmp_path / "old", 1, executable=unpatched()) as old,
        running(tmp_path / "new", 1, executable=unpatched()) as new,
    ):
        key = {"access_key": "revoked", "secret_key": "secret-of-revoked", "user": ACCESS_KEY}
        assert runner(old)(
            "apply", {"manifest": {"service_accounts": [key | {"status": "disabled"}]}}
        )["changed"]
        there = {"endpoint": new.url, "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        sites = [{"name": "old", "endpoint": old.url}, {"name": "new", **there}]
        assert runner(old)("site_replication", {"name": "old", "sites": sites})["changed"]

        # The first step of the copy.
        source, target = (Client(Connection([s.url], ACCESS_KEY, SECRET_KEY)) for s in (old, new))
        file, archive = "iam-assets/svcaccts.json", io.BytesIO()
        keys = json.loads(unpack(source.admin("GET", "export-iam").body)[file])
        with zipfile.ZipFile(archive, "w") as files:
            files.writestr(file, json.dumps({"revoked": keys["revoked"]}))
        assert iam_import.load(target, archive.getvalue()) == []
        assert new.signs("revoked", "secret-of-revoked")

        for changed in (True, False):
            result = runner(old)(
                "replication_resync", {"action": "initial_sync", "targets": [there]}
            )
            assert result["changed"] == changed, result
            assert not new.signs("revoked", "secret-of-revoked")


def test_live_migration_names_keys_below_another_key(migration: Migration) -> None:
    for key in ("report", "report/page1"):
        migration.old.boto3().put_object(Bucket="data", Key=key, Body=b"content")
    with running(migration.folder / "live", 1) as new:
        link = {
            **api(new),
            "minio_move_old_endpoint": migration.old.url,
            "__minio_move_port": new.port,
        }
        migration.play("move_live", "of them: data/report/page1.", **link)
        migration.play("move_live", **link, minio_move_skip_checks="nested_keys")


def test_paths_in_the_settings_are_checked_before_the_copy(migration: Migration) -> None:
    hook = {
        "name": "notify_webhook:ocr",
        "settings": {"queue_dir": "/data/.events", "queue_limit": 5},
    }
    migration.manifest["config"] = [hook]
    migration.play("move", "cannot write to the queue_dir /data/.events")
    hook["settings"]["queue_dir"] = "/var/lib/minio-queue/ocr"
    key = migration.folder / "kes.key"
    settings = {"MINIO_KMS_KES_KEY_FILE": str(key)}
    migration.play("move", f"MINIO_KMS_KES_KEY_FILE is {key}", minio_server_settings=settings)
    assert not list(migration.folder.glob("new/*/*"))
    key.touch()
    migration.play("move", minio_server_settings=settings)


def test_drives_that_are_too_small_are_rejected_before_the_copy(migration: Migration) -> None:
    migration.play("move", "too little for the old drive's", __minio_move_fill=1e-9)
    assert not list(migration.folder.glob("new/*/*"))


@pytest.mark.parametrize(
    ("broken", "verdict", "step"),
    [
        ("minio_server/tasks/service.yml", "ROLLED BACK", "rollback"),
        ("minio_configure/tasks/main.yml", "RESUMED", "resume"),
    ],
    ids=["start", "manifest"],
)
def test_failure_on_one_host_after_the_pause_rolls_back_or_resumes(
    migration: Migration, broken: str, verdict: str, step: str
) -> None:
    failure = {"ansible.builtin.fail": {}, "when": "inventory_hostname == '127.0.0.2'"}
    (migration.folder / "ansible_collections/oracle1/minio/roles" / broken).write_text(
        json.dumps([failure])
    )
    migration.on(step, "echo ran >> steps")
    migration.play("move", f"{verdict}. ", minio_move_switch=True)
    assert (migration.folder / "books/steps").read_text() == "ran\n"
    assert (migration.folder / "start").exists() == (step == "rollback")
    assert len(list(migration.folder.glob("*.moving"))) == (2 if step == "rollback" else 0)


def test_drive_that_changes_after_the_last_copy_rolls_the_cutover_back(
    migration: Migration,
) -> None:
    rsync, late = migration.folder / "rsync", migration.old.directory / "drive2/data/late"
    rsync.write_text(
        rsync.read_text().replace("\n", f'\ncase "$*" in *--dry-run*) touch {late};; esac\n', 1)
    )
    assert "data/late" in migration.play("move", "ROLLED BACK. ", minio_move_switch=True)
    assert len(list(migration.folder.glob("*.moving"))) == 2


@pytest.mark.parametrize("peers_serve", [True, False], ids=["peers serve", "no known endpoint"])
def test_rollback_names_old_servers_that_do_not_start(
    migration: Migration, other_server: Server, peers_serve: bool
) -> None:
    """The stand-in for podman starts nothing. Another server responds in place of the peers."""
    service = "ansible_collections/oracle1/minio/roles/minio_server/tasks/service.yml"
    (migration.folder / service).write_text("- ansible.builtin.fail:")
    output = migration.play(
        "move",
        "These old servers did not start: old on localhost, old on localhost. Read",
        minio_move_switch=True,
        minio_move_skip_checks="manifest",
        minio_adopt_endpoint=other_server.url if peers_serve else "",
    )
    assert ("The old cluster serves again" in output) == peers_serve
