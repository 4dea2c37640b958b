"""Tests of taking over existing MinIO clusters.

A cluster in containers migrates to new hosts. Clusters that were installed by hand or by a
third-party role stay on their hosts.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import boto3
import pytest
import yaml
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._node.hold import EXPIRES
from ansible_collections.oracle1.minio.plugins.module_utils._node.outages import QUIET
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.support import ROOT
from tests.support.collection.credentials import CLUSTER, USER
from tests.support.load import Load
from tests.support.scenario.hosts import LAB, NODES, STATE, ssh
from tests.support.scenario.playbooks import Run, command, environment, interrupt, play
from tests.support.waiting import eventually

OCR = ("ocr", "a-secret-of-the-application")


@dataclass
class Existing:
    """An existing cluster: its endpoint, its root credentials and the folder for its generated inventory."""

    endpoint: str
    root: tuple[str, str]
    region: str
    folder: Path
    ca: str | None = None

    @property
    def master(self) -> str:
        return yaml.safe_load((self.folder / "group_vars/all/vault.yml").read_text())[
            "minio_master_secret"
        ]

    @property
    def new_root(self) -> tuple[str, str]:
        """Return the root credentials that the cluster has after this collection has taken it over."""
        return USER, derive.secret(self.master, CLUSTER, "root", 1)

    def with_tls(self, host: str) -> Existing:
        """Return a copy of this cluster's connection details that uses HTTPS to reach the given node or load balancer."""
        ca = self.folder / "ca.crt"
        ca.write_text(private_ca.derived(self.master, CLUSTER, 1).certificate)
        port = self.endpoint.rpartition(":")[2]
        return replace(self, endpoint=f"https://{LAB[host]['ansible_host']}:{port}", ca=str(ca))

    def s3(self, account: tuple[str, str]) -> Any:
        return boto3.client(
            "s3",
            endpoint_url=self.endpoint,
            region_name=self.region,
            aws_access_key_id=account[0],
            aws_secret_access_key=account[1],
            verify=self.ca,
            config=Config(s3={"addressing_style": "path"}),
        )

    def module(self, name: str, root: tuple[str, str], **arguments: Any) -> dict[str, Any]:
        """Run one of the collection's modules on the controller."""
        given = {
            "endpoint": self.endpoint,
            "access_key": root[0],
            "secret_key": root[1],
            "ca_path": self.ca,
            **arguments,
        }
        done = subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible")),
                "localhost",
                "--connection",
                "local",
                "-m",
                f"oracle1.minio.{name}",
                "-a",
                json.dumps(given),
                "-e",
                f"ansible_python_interpreter={sys.executable}",
            ],
            cwd=ROOT,
            text=True,
            capture_output=True,
            check=False,
            env=environment(
                ANSIBLE_LOAD_CALLBACK_PLUGINS="1", ANSIBLE_STDOUT_CALLBACK="ansible.posix.json"
            ),
        )
        result = json.loads(done.stdout[done.stdout.index("{") :])["plays"][0]["tasks"][0]["hosts"][
            "localhost"
        ]
        assert not result.get("failed") and not result.get("unreachable"), result["msg"]
        return result

    def fill(self) -> dict[str, Any]:
        """Create typical buckets, accounts, settings and objects on the existing cluster, and return a snapshot for later comparison."""
        self.module(
            "apply",
            self.root,
            manifest={
                "policies": [
                    {
                        "name": "documents",
                        "policy": {
                            "Version": "2012-10-17",
                            "Statement": [
                                {
                                    "Effect": "Allow",
                                    "Action": ["s3:GetObject", "s3:ListBucket"],
                                    "Resource": ["arn:aws:s3:::oracle1-documents*"],
                                }
                            ],
                        },
                    }
                ],
                "users": [
                    {"name": OCR[0], "secret_key": OCR[1], "policies": ["documents", "readwrite"]}
                ],
                "service_accounts": [
                    {
                        "access_key": "edge-north",
                        "secret_key": "another-secret-of-an-application",
                        "user": self.root[0],
                    }
                ],
                "buckets": [
                    {
                        "name": "oracle1-documents",
                        "access": "public-objects",
                        "tags": {"service": "documents"},
                    },
                    {
                        "name": "oracle1-cache",
                        "lifecycle": [{"id": "time-to-live", "expire_days": 7}],
                    },
                    {"name": "oracle1-backups", "versioning": "enabled"},
                ],
                "config": [{"name": "scanner", "settings": {"speed": "slow"}}],
            },
        )
        client = self.s3(self.root)
        for bucket in ("oracle1-documents", "oracle1-backups"):
            for body in (b"first", b"second", b"x" * 3_000_000):
                client.put_object(Bucket=bucket, Key="reports/ü 1.txt", Body=body)
        client.put_object(Bucket="oracle1-backups", Key="gone", Body=b"once there")
        client.delete_object(Bucket="oracle1-backups", Key="gone")
        return self.everything(self.root)

    def everything(self, root: tuple[str, str]) -> dict[str, Any]:
        """Return the cluster's exported manifest and all its object versions.

        Omits the old root account, which adoption turns into a user, and the encryption key that it adds.
        """
        manifest = self.module("manifest_info", root)["manifest"]
        assert manifest.pop("kms_keys") == ([] if root == self.root else [{"name": "minio"}])
        manifest["users"] = [user for user in manifest["users"] if user["name"] != self.root[0]]
        manifest["buckets"] = [
            bucket
            for bucket in manifest["buckets"]
            if re.match("oracle1-(?!verify$)", bucket["name"])
        ]
        versions = {}
        for bucket in manifest["buckets"]:
            listed = self.s3(OCR).list_object_versions(Bucket=bucket["name"])
            versions[bucket["name"]] = [
                (
                    item["Key"],
                    item["VersionId"],
                    item.get("ETag"),
                    item["LastModified"],
                    item["IsLatest"],
                )
                for kind in ("Versions", "DeleteMarkers")
                for item in listed.get(kind, [])
            ]
        return {"manifest": manifest, "versions": versions}

    def adopt(self, machines: str, *arguments: str) -> Run:
        return play(
            "adopt",
            "--limit",
            machines,
            "-e",
            f"minio_adopt_endpoint={self.endpoint}",
            "-e",
            f"minio_adopt_into={self.folder}",
            *arguments,
        )


@contextlib.contextmanager
def overwriting(cluster: Existing) -> Iterator[dict[str, list[bytes]]]:
    """Write each key twice within a second, with the same size, and never again.

    Yields the bodies that each key may have: the last acknowledged one, and later failed ones.
    """
    s3, allowed, over = cluster.s3(OCR), {}, threading.Event()
    bucket = {"Bucket": "overwrites"}
    with contextlib.suppress(s3.exceptions.BucketAlreadyOwnedByYou):
        s3.create_bucket(**bucket)

    def write() -> None:
        for number in itertools.count():
            key = str(time.time_ns())
            for letter, pause in ((b"a", 1 - time.time() % 1), (b"b", 0.7)):
                if over.wait(pause):
                    return
                body = letter * (300_000 if number % 5 == 0 else 100)
                try:
                    s3.put_object(**bucket, Key=key, Body=body)
                    allowed[key] = [body]
                except (BotoCoreError, ClientError):
                    allowed.get(key, []).append(body)

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield allowed
    finally:
        over.set()
        thread.join()


def check_overwrites(cluster: Existing, allowed: dict[str, list[bytes]]) -> None:
    s3 = cluster.s3(OCR)
    wrong = [
        key
        for key in allowed
        if s3.get_object(Bucket="overwrites", Key=key)["Body"].read() not in allowed[key]
    ]
    print(f"{len(allowed)} overwritten keys")
    assert len(allowed) > 20 and wrong == []


def adopt_for_new_hosts(cluster: Existing, machine: str, *arguments: str) -> Run:
    hosts = f"minio_adopt_hosts={','.join(LAB[node]['ansible_host'] for node in NODES)}"
    run = cluster.adopt(machine, *arguments, "-e", hosts)
    assert run.status == 0, run.text[-3000:]
    # The new hosts have blank devices, so the operator must allow formatting in the inventory.
    main = cluster.folder / "group_vars/all/main.yml"
    main.write_text(main.read_text().replace("label: MINIO1", "device: /dev/vdb, format: true"))
    return run


def destroy(cluster: Existing) -> None:
    run = play(
        "destroy",
        "-i",
        str(cluster.folder),
        "-e",
        "minio_destroy_confirm=oracle1",
        "-e",
        "minio_server_destroy_data=true",
    )
    assert run.status == 0, run.text[-3000:]


def give_account(host: str) -> None:
    """Make an existing MinIO run as an unprivileged user, with the commands in docs/migrate.md. sed stands in for the guide's editor."""
    guide = (ROOT / "docs/migrate.md").read_text().partition("If your servers run as root")[2]
    commands = re.findall(r"^ {4}(\S.*)$", guide.partition("\n\nNames, paths")[0], re.M)
    assert [line.split()[0] for line in commands] == [
        "useradd",
        "systemctl",
        "systemctl",
        "systemctl",
    ]
    commands[2] = (
        r'sed -i "s/^\[Service\]/&\nUser=minio-user\nGroup=minio-user/" /etc/systemd/system/minio.service && systemctl daemon-reload'
    )
    for line in commands:
        done = ssh(host, "sh", "-c", line)
        assert done.returncode == 0, f"{line}: {done.stderr}"


@pytest.fixture(scope="module")
def containers() -> Existing:
    return Existing(
        f"http://{LAB['old']['ansible_host']}:9000",
        ("admin", "admin123456"),
        "eu-central-1",
        STATE / "containers",
    )


def installed(kind: str) -> Existing:
    """Return the connection details of an existing test cluster. `kind` says how it was installed: "hand", or "role" (a third-party role)."""
    port, root, region = {
        "hand": (9000, ("minioadmin", "minio-secret-key-CHANGE-ME"), "us-east-1"),
        "role": (9091, ("theirs", "the-password-of-others"), "eu-west-1"),
    }[kind]
    return Existing(f"http://{LAB[f'{kind}1']['ansible_host']}:{port}", root, region, STATE / kind)


@pytest.mark.short
def test_adopt_playbook_generates_an_inventory_from_a_minio_cluster_in_containers(containers):
    containers.fill()
    user = STATE / "old.json"
    user.write_text(json.dumps({"all": {"hosts": {"old": {"ansible_user": "ops"}}}}))
    run = adopt_for_new_hosts(containers, "old", "-i", str(user))
    assert containers.root[1] not in run.text
    assert (
        "admin, edge-north: no admin permissions" in run.text and "plain HTTP gets 400" in run.text
    )
    assert (containers.folder / "group_vars/all/vault.yml").stat().st_mode & 0o777 == 0o600
    assert adopt_for_new_hosts(containers, "old", "-i", str(user)).changed() == []
    # The manifest exported from the old cluster must match that cluster: applying it there reports no changes.
    run = play(
        "configure",
        "--check",
        "-i",
        str(containers.folder),
        "-e",
        json.dumps(
            {
                "minio_api_endpoint": containers.endpoint,
                "minio_api_access_key": containers.root[0],
                "minio_api_secret_key": containers.root[1],
                "minio_configure_manifest_old_root": {},
            }
        ),
    )
    assert run.status == 0 and run.changed() == [], run.text[-3000:]


def test_live_migration_copies_all_data_from_a_container_cluster_that_is_in_use(containers):
    before = containers.everything(containers.root)
    inventory = ["-i", str(containers.folder)]
    # Run clients against the old cluster. Port 9100 of its load balancer reaches it even after the switch to the new cluster.
    live = [
        *inventory,
        "-e",
        f"minio_move_old_endpoint={containers.endpoint.replace('9000', '9100')} minio_move_plain_text=true",
    ]
    with Load(containers.endpoint, *containers.root, rate=5) as load:
        interrupt(
            "move_live",
            lambda titles: titles[-1].endswith("Replicate the existing objects"),
            *live,
        )
        run = play("move_live", *live)
        assert run.status == 0, run.text[-3000:]
        assert play("move_live", *live).changed() == []
        new = containers.with_tls(NODES[1])
        with Load(new.endpoint, *OCR, ca=new.ca, rate=5) as moved:
            run = play("move_live", *live, "-e", "minio_move_unlink=true")
            assert run.status == 0, run.text[-3000:]
    for seen in (load, moved):
        report = seen.report()
        print(report)
        assert report.problems() == [], str(report)
    load.remove()
    moved.remove()
    # Enable versioning on the buckets, because a live migration uses replication, which requires it.
    for bucket in before["manifest"]["buckets"]:
        bucket["versioning"] = "enabled"
    assert new.everything(new.new_root) == containers.everything(containers.root) == before
    run = play("site", *inventory)
    assert run.status == 0 and run.changed() == [], run.text[-3000:]

    destroy(containers)


def test_single_server_moves_to_three_hosts_while_a_client_overwrites_keys():
    old = Existing(
        f"http://{LAB['single']['ansible_host']}:9000",
        ("minioadmin", "minioadmin"),
        "us-east-1",
        STATE / "single",
    )
    locked = {
        "name": "oracle1-locked",
        "object_lock": True,
        "default_retention": {"mode": "governance", "days": 1},
    }
    revoked = {
        "access_key": "revoked",
        "secret_key": "the-secret-of-a-revoked-key",
        "user": OCR[0],
        "status": "disabled",
    }
    old.fill()
    old.module("apply", old.root, manifest={"buckets": [locked], "service_accounts": [revoked]})
    old.s3(OCR).put_object(Bucket="oracle1-locked", Key="contract", Body=b"signed")
    before = old.everything(old.root)
    assert "oracle1.minio.move_live" in adopt_for_new_hosts(old, "single").text
    live = ["-i", str(old.folder), "-e", f"minio_move_old_endpoint={old.endpoint}"]
    live += ["-e", "minio_move_plain_text=true"]
    with overwriting(old) as written:
        run = play("move_live", *live)
        assert run.status == 0, run.text[-3000:]
    run = play("move_live", *live, "-e", "minio_move_unlink=true")
    assert run.status == 0, run.text[-3000:]
    ssh("single", "systemctl", "stop", "minio")
    new = old.with_tls(NODES[0])
    check_overwrites(new, written)
    for bucket in before["manifest"]["buckets"]:
        bucket["versioning"] = "enabled"
    assert new.everything(new.new_root) == before
    assert new.s3(("edge-north", "another-secret-of-an-application")).list_buckets()["Buckets"]
    destroy(old)


@pytest.mark.short
def test_failed_cutover_returns_to_the_old_cluster(containers):
    before = containers.everything(containers.root)
    given = {
        "minio_move_switch": True,
        "minio_move_tasks": f"{ROOT}/molecule/adopt/tasks/switch.yml",
        "minio_server_serve_timeout": 30,
    }
    folder = "/run/systemd/system/minio.service.d"
    for node in NODES:
        ssh(
            node,
            "sh",
            "-c",
            f"mkdir -p {folder}; cat > {folder}/broken.conf",
            stdin="[Service]\nExecStartPre=/bin/false\n",
        )
    with (
        Load(containers.endpoint, *containers.root, retries=True, read_timeout=300) as load,
        overwriting(containers) as written,
    ):
        run = play("move", "-i", str(containers.folder), "-e", json.dumps(given))
        time.sleep(QUIET)
    for node in NODES:
        ssh(node, "sh", "-c", f"rm {folder}/broken.conf; systemctl daemon-reload")
    assert run.status != 0 and "The old cluster serves again" in run.text, run.text[-3000:]
    # Only some starts miss a drive, so the clients alone would not always notice an early resume.
    names = ssh("old", "podman", "ps", "--quiet").stdout.split()
    started = ssh("old", "podman", "inspect", "--format={{.State.StartedAt.Unix}}", *names).stdout
    resumed = ssh("old", "stat", "-Lc%Y", "/etc/nginx/sites-enabled/default").stdout
    assert [int(resumed) - int(start) > QUIET for start in started.split()] == [True] * 3
    assert "did not start" not in run.text
    assert "...ignoring" not in run.text.partition("Wait for the old server's process")[2]
    report = load.report()
    assert report.problems(failed=None) == [], str(report)
    load.remove()
    check_overwrites(containers, written)
    assert containers.everything(containers.root) == before


@pytest.mark.short
def test_minio_cluster_in_containers_is_migrated_to_new_hosts_while_clients_write(containers):
    before = containers.everything(containers.root)
    inventory = ["-i", str(containers.folder)]
    with (
        Load(
            containers.endpoint, *containers.root, rate=20, retries=True, read_timeout=300
        ) as load,
        overwriting(containers) as written,
    ):
        interrupt(
            "move",
            lambda titles: titles[-1].endswith("move | copy | Copy new and changed files"),
            *inventory,
        )
        run = play("move", *inventory)
        assert run.status == 0, run.text[-3000:]
        ssh(NODES[0], "systemctl", "start", "minio")
        assert (
            "only a part of the old cluster's data"
            in ssh(NODES[0], "journalctl", "-u", "minio", "--no-pager").stdout
        )
        run = play(
            "move",
            *inventory,
            "-e",
            "minio_move_switch=true",
            "-e",
            f"minio_move_tasks={ROOT}/molecule/adopt/tasks/switch.yml",
        )
        assert run.status == 0, run.text[-3000:]
    check_overwrites(containers, written)
    report = load.report()
    print(report)
    # Each client may see one or two failed requests when the old load balancer switches to the new cluster, and again
    # when it resumes after its pause.
    assert report.problems(failed=12, gap=100) == [], str(report)
    load.remove()
    assert containers.everything(containers.new_root) == before

    run = play("site", *inventory)
    assert run.status == 0 and run.changed() == [], run.text[-3000:]
    assert "oracle1-move" not in ssh("old", "cat", "/home/ops/.ssh/authorized_keys").stdout
    assert ssh("old", "podman", "ps", "--quiet").stdout == ""


def is_held(host: str) -> bool:
    """Whether systemd would end the server with SIGKILL."""
    shown = ssh(host, "systemctl", "show", "--value", "--property=KillSignal", "minio").stdout
    return {"9": True, "15": False}[shown.strip()]


def interrupt_the_hold(cluster: Existing, hosts: list[str]) -> None:
    """Kill site.yml while the old servers hold their clients. They must serve again by themselves."""
    with Load(cluster.endpoint, *OCR, rate=5, read_timeout=300) as load:
        run = subprocess.Popen(
            command("site", inventories=(cluster.folder,)),
            cwd=ROOT,
            env=environment(),
            stdin=subprocess.DEVNULL,
            start_new_session=True,
        )
        while not is_held(hosts[0]):
            assert run.poll() is None, "site.yml ended without a hold"
            time.sleep(0.2)
        os.killpg(run.pid, signal.SIGKILL)
        run.wait()
        assert eventually(lambda: not any(map(is_held, hosts)), EXPIRES + 30)
    report = load.report()
    print(report)
    assert report.problems() == [] and report.slowest > EXPIRES - 10, str(report)
    load.remove()


@pytest.mark.parametrize("kind", ["hand", pytest.param("role", marks=pytest.mark.short)])
def test_collection_takes_over_an_existing_cluster_on_the_same_hosts(kind):
    cluster, hosts = installed(kind), [f"{kind}{number}" for number in (1, 2, 3)]
    before = cluster.fill()
    run = cluster.adopt(",".join(hosts))
    if kind == "hand":
        assert run.status != 0 and "the server runs as root" in run.text
        for host in hosts:
            give_account(host)
        run = cluster.adopt(",".join(hosts))
        assert run.status != 0 and "is not a mount point; bind-mount it" in run.text
        for host in hosts:
            # The run failed because the drive is not a mount point. Bind-mount it, as the error message advises.
            ssh(
                host,
                "sh",
                "-c",
                'echo "/mnt/disk1/minio /mnt/disk1/minio none bind,nofail 0 0" >> /etc/fstab && mount /mnt/disk1/minio',
            )
        run = cluster.adopt(",".join(hosts))
    assert run.status == 0, run.text[-3000:]

    inventories = (cluster.folder,)
    run = play("site", "--check", inventories=inventories)
    assert run.status == 0, run.text[-3000:]
    if kind == "role":
        interrupt_the_hold(cluster, hosts)
    with Load(cluster.endpoint, *OCR, rate=10, retries=True, read_timeout=300) as load:
        run = play("site", inventories=inventories)
        assert run.status == 0, run.text[-3000:]
    assert "could not be held" not in run.text and not any(map(is_held, hosts))
    report = load.report()
    print(report)
    # Allow an outage of up to 60 s: adoption changes the root credentials, so all nodes must restart at the same time.
    assert report.problems(failed=None, gap=60) == [], str(report)
    load.remove()
    assert cluster.everything(cluster.new_root) == before
    assert play("site", inventories=inventories).changed() == []

    if kind == "role":
        # Enable TLS in the inventory that adopt.yml generated, by following the comment in its main.yml.
        main = cluster.folder / "group_vars/all/main.yml"
        main.write_text(main.read_text().replace("minio_tls_source: none", ""))
        run = play("site", inventories=inventories)
        assert run.status == 0, run.text[-3000:]
        secure = cluster.with_tls(hosts[0])
        assert secure.everything(secure.new_root) == before
        # Prometheus must be able to read its certificate under /etc/minio, although the third-party role set that directory to
        # mode 750.
        assert (
            ssh(hosts[0], "runuser", "-u", "nobody", "--", "test", "-x", "/etc/minio").returncode
            == 0
        )
