"""Install a cluster with an earlier release of this collection, then update it with the current code while clients send requests.

The tests depend on their order.
"""

from __future__ import annotations

import json
import random
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from botocore.exceptions import ClientError

from tests.releases import COMMITS, FROZEN, check_out, installed
from tests.resilience import rows
from tests.resilience.cluster import Cluster as Machines
from tests.support import ROOT
from tests.support.builds import EXTENDED, release_variables
from tests.support.load import Load
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import INVENTORIES, LAB, STATE, ssh
from tests.support.scenario.playbooks import Run, play

VERSION = yaml.safe_load((ROOT / "galaxy.yml").read_bytes())["version"]
# The releases to update from, newest first.
RELEASES = [version for version in reversed(COMMITS) if version != VERSION]
# Their clusters have no encryption at rest.
UNENCRYPTED = [version for version in RELEASES if version.startswith(("0.", "1."))]
# For each old collection release, the variables of its sample inventory that have another name today.
RENAMED = {"0.1.0": {"minio_server_cluster_name": "minio_cluster_name"}}
# For each old collection release, the variables that must be added to its inventory before the upgrade. preflight.yml asks for
# them over several runs, so there is one dict per run.
ASKED: dict[str, list[dict[str, object]]] = {
    "0.1.0": [
        {"minio_master_secret": "a-master-secret-that-only-protects-hosts-of-tests-7Qx2vT9s"},
        {"minio_grafana_port": 3000, "minio_firewall": "record"},
    ],
}
# Each of UNENCRYPTED must choose. This value keeps the update rolling; a later test switches.
CHOICE: dict[str, object] = {"minio_server_encryption": "none"}
SECRETS = {
    "minio_master_secret": "a-master-secret-that-only-protects-hosts-of-tests-3Lp8wZ4k",
    "minio_server_root_user": "the-root-of-tests",
    "minio_server_root_password": "a-password-that-only-protects-hosts-of-tests-5Gh1",
}
NODES = ("minio1", "minio2", "minio3")
# The cluster's virtual IP. It replaces the sample address in the old release's inventory, which is outside the test network.
VIP = "198.18.18.10"
BACKUPS = "/var/backups/minio"
MACHINES = Machines("molecule-releases", (), (), STATE)
# The name of a bucket that the tests fill before the upgrade. The background clients never read it: a read can repair an object,
# and so hide damage.
FILLED = "filled"
SIZES = (100, 3000, 200_000, 1_500_000)


class Cluster:
    """A checkout of an earlier release of this collection, with its inventory and the cluster that it installs."""

    def __init__(self, version: str, folder: Path) -> None:
        self.version, self.checkout = version, folder
        # The expected content of each key in the bucket "filled", or None if the key was deleted.
        self.held: dict[str, bytes | None] = {}
        # The name of the backup that the earlier release made.
        self.backup = ""
        check_out(COMMITS[version], folder)
        self.inventory = folder / "inventories" / "prod"
        vault = self.inventory / "group_vars" / "all" / "vault.yml"
        vault.write_text(re.sub(r"(\w+): CHANGE_ME\w*", self._secret, vault.read_text()))
        main = vault.with_name("main.yml")
        main.write_text(re.sub(r"(?m)^(minio_lb_address:) .*", rf"\1 {VIP}", main.read_text()))
        groups = yaml.safe_load((self.inventory / "hosts.yml").read_text())["all"]["children"]
        self.address = LAB[next(iter(groups["minio_lb"]["hosts"]))]["ansible_host"]

    def _secret(self, found: re.Match[str]) -> str:
        return f"{found[1]}: {SECRETS[found[1]]}"

    def play(self, playbook: str, *arguments: str, checkout: Path = ROOT) -> Run:
        """Run a playbook on this cluster, by default from the current code instead of the earlier release."""
        return play(
            playbook,
            *arguments,
            checkout=checkout,
            inventories=[self.inventory, INVENTORIES[1]],
        )

    def green(self, playbook: str, *arguments: str, checkout: Path = ROOT) -> Run:
        done = self.play(playbook, *arguments, checkout=checkout)
        assert done.status == 0, done.text[-4000:]
        return done

    def update_inventory(self) -> None:
        """Rename variables as the changelog says, and add those that preflight asks for."""
        main = self.inventory / "group_vars" / "all" / "main.yml"
        for old, new in RENAMED.get(self.version, {}).items():
            main.write_text(main.read_text().replace(f"\n{old}:", f"\n{new}:"))
        answers: dict[str, object] = {}
        for asked in [*ASKED.get(self.version, []), *[CHOICE] * (self.version in UNENCRYPTED)]:
            told = self.play("preflight")
            assert told.status != 0 and all(name in told.text for name in asked), told.text[-4000:]
            answers |= asked
            main.with_name("update.yml").write_text(yaml.safe_dump(answers))

    def mc(self, *argv: str) -> str:
        done = ssh("minio1", "mc", *argv)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def root(self) -> tuple[str, str]:
        """Return the root credentials of the running server."""
        found = ssh("minio1", "sh", "-c", "tr \\\\0 \\\\n < /proc/$(pidof minio)/environ").stdout
        told = dict(line.split("=", 1) for line in found.splitlines() if "=" in line)
        return told["MINIO_ROOT_USER"], told["MINIO_ROOT_PASSWORD"]

    def load(self) -> Load:
        ca = self.checkout / "ca.crt"
        ca.write_text(ssh("minio1", "cat", "/etc/minio/certs/CAs/ca.crt").stdout)
        return Load(f"https://{self.address}:9000", *self.root(), ca=str(ca), rate=20)

    def write(self, client: Any, kind: str) -> None:
        """Write 100 objects with random content under a prefix of the bucket "filled"."""
        for number in range(100):
            key, body = f"{kind}/{number}", random.randbytes(SIZES[number % len(SIZES)])
            client.put_object(Bucket=FILLED, Key=key, Body=body)
            self.held[key] = body

    def misread(self, client: Any) -> list[str]:
        """Return the keys in the bucket "filled" for which a read or a listing contradicts the acknowledged writes."""
        pages = client.get_paginator("list_objects_v2").paginate(Bucket=FILLED)
        listed = {item["Key"] for page in pages for item in page.get("Contents", [])}
        present = {key for key, body in self.held.items() if body}
        wrong = [f"{key}: in the listing" for key in sorted(listed ^ present)]
        for key, body in self.held.items():
            try:
                if client.get_object(Bucket=FILLED, Key=key)["Body"].read() != body:
                    wrong.append(f"{key}: other content")
            except ClientError as error:
                if body or error.response["Error"]["Code"] != "NoSuchKey":
                    wrong.append(f"{key}: {error.response['Error']['Code']}")
        return wrong

    def settings(self) -> dict[str, object]:
        """Export the server's configuration, IAM data (with secret keys) and bucket metadata."""
        script = (
            "cd $(mktemp -d) && mc admin cluster iam export oracle1 -o iam.zip >/dev/null &&"
            " mc admin cluster bucket export oracle1 >/dev/null && python3 -c '"
            "import glob, json, zipfile; print(json.dumps({name: zipfile.ZipFile(path).read(name).decode()"
            ' for path in glob.glob("*.zip") for name in zipfile.ZipFile(path).namelist()}))\''
        )
        done = ssh("minio1", "sh", "-c", script)
        assert done.returncode == 0, done.stdout + done.stderr
        config = self.mc("admin", "config", "export", "oracle1")
        # Ignore the parity variable, which the export shows as a comment. Collection releases up to
        # 1.1.0 did not set it, but MinIO's default here is also EC:1.
        found = {"config": config.replace("# MINIO_STORAGE_CLASS_STANDARD=EC:1\n", "")}
        for name, text in json.loads(done.stdout).items():
            if name.startswith("iam-assets/"):
                entries = json.loads(re.sub(r'"updatedAt":"[^"]*"', '"updatedAt":""', text))
                found |= {f"{name} {entry}": value for entry, value in (entries or {}).items()}
            else:
                found[name] = text
        return found


def words(value: object) -> list[str]:
    """Split a setting into sorted words for comparison, because MinIO exports policy actions and tags in any order."""
    return sorted(re.findall(r"[^\s\"'<>,{}\[\]]+", str(value)))


def restarted() -> list[str]:
    """Return MinIO's systemd invocation ID on each node. It changes with every restart."""
    return [
        ssh(node, "systemctl", "show", "minio", "-p", "InvocationID", "--value").stdout.strip()
        for node in NODES
    ]


def case(version: str) -> Any:
    """The release's tests update from the previous release. The older ones are extended."""
    return pytest.param(version, marks=[] if version == RELEASES[0] else EXTENDED)


@pytest.fixture(scope="module", params=[case(version) for version in RELEASES])
def cluster(request, tmp_path_factory) -> Iterator[Cluster]:
    """Start fresh hosts for each release."""
    lab = [sys.executable, str(ROOT / "lab/lab.py")]
    plan = str(ROOT / "molecule/releases/lab.json")
    subprocess.run([*lab, "up", "molecule-releases", plan], check=True)
    yield Cluster(request.param, tmp_path_factory.mktemp(request.param))
    subprocess.run([*lab, "down", "molecule-releases"], check=True)


def test_earlier_collection_release_installs_the_cluster_for_the_upgrade_tests(cluster):
    variables = json.dumps(release_variables(cluster.version))
    cluster.green("site", "-e", variables, checkout=cluster.checkout)
    cluster.mc("admin", "user", "add", "oracle1", "by-hand", "a-secret-of-tests")
    cluster.mc("admin", "policy", "attach", "oracle1", "readonly", "--user", "by-hand")
    client = cluster.load().patient
    for number in range(3):
        client.put_object(Bucket="oracle1-backups", Key="versions", Body=b"%d" % number)
    client.create_bucket(Bucket=FILLED)
    for kind in ("kept", "replaced", "deleted"):
        cluster.write(client, kind)
    cluster.green("backup", "-e", variables, checkout=cluster.checkout)
    names = ssh("minio1", "ls", BACKUPS).stdout.split()
    cluster.backup = next(name for name in names if name.endswith(".tar.cms"))


def test_collection_upgrade_under_load_loses_no_data(cluster):
    cluster.update_inventory()
    before, settings = restarted(), cluster.settings()
    said = cluster.green("site", "--check", "--diff").text
    with cluster.load() as load:
        cluster.green("site")
    # Allow two failed requests: an nginx reload closes idle connections, which a client may be about to use.
    # An update from 0.1.0 also reopens the ports once, which can fail one request of each client.
    reopened = len(load.workers) if cluster.version == "0.1.0" else 0
    problems = load.report().problems(failed=2 + reopened)
    assert problems == [], "\n".join(problems)
    for node in NODES:
        running = ssh(node, "sh", "-c", "/proc/$(pidof minio)/exe --version").stdout
        assert installed() in running, f"{node}: {running}"
    assert cluster.misread(load.patient) == []
    after = cluster.settings()
    changed = [name for name, value in settings.items() if words(after.get(name)) != words(value)]
    # The IAM policies that check mode reported as changed, because the upgrade adds Deny statements
    # to them. No other setting may change.
    announced = {
        f"iam-assets/policies.json {name}" for name in re.findall(r"policy ([\w-]+)", said)
    }
    # The accounts for monitoring and backups get the cluster's name, and keep their secret keys.
    for old, new in (("prometheus", "oracle1-prometheus"), ("oracle1-backup", "oracle1-backup")):
        if user := settings.get(f"iam-assets/users.json {old}"):
            assert f"iam-assets/users.json {old}" not in after
            assert after[f"iam-assets/users.json {new}-oracle1"] == user
        announced |= {name for name in changed if name.endswith(f".json {old}")}
    assert set(changed) <= announced
    for node, old, new in zip(NODES, before, restarted(), strict=True):
        assert old == new or re.search(rf"{node} restarts, \d of", said), (
            f"{node} restarted, but check mode did not announce it"
        )
    versions = load.patient.list_object_versions(Bucket="oracle1-backups", Prefix="versions")
    bodies = [
        load.patient.get_object(
            Bucket="oracle1-backups", Key="versions", VersionId=version["VersionId"]
        )["Body"].read()
        for version in versions["Versions"]
    ]
    assert bodies == [b"2", b"1", b"0"]
    load.remove()


def test_backup_made_by_the_earlier_collection_release_is_still_readable(cluster):
    """The restore runs in check mode, which reads the backup and lists its contents without changing the cluster."""
    done = cluster.green(
        "restore",
        "--check",
        f"-eminio_backup_restore_archive={cluster.backup}",
        "-eminio_backup_restore_confirm=oracle1",
        "-eminio_backup_restore_overwrite=true",
    )
    held = done.result("load | Restore the backup")["restore"]
    assert "oracle1-backups" in held["buckets"] and held["identities"]["users"] > 1


def test_second_run_after_the_collection_upgrade_changes_nothing(cluster):
    assert cluster.green("site").changed() == []


def test_updated_cluster_encrypts_its_accounts(cluster):
    """A cluster without encryption at rest does so once it chooses to."""

    def plain() -> bool:
        accounts = "/mnt/minio/drive1/.minio.sys/config/iam"
        return any(
            ssh(node, "grep", "-rq", "secretKey", accounts).returncode == 0 for node in NODES
        )

    assert plain() == (cluster.version in UNENCRYPTED)
    if cluster.version not in UNENCRYPTED:
        return
    answers = cluster.inventory / "group_vars" / "all" / "update.yml"
    answers.write_text(answers.read_text().replace("encryption: none", "encryption: buckets"))
    cluster.green("site")
    wait_until("the accounts are encrypted", lambda: not plain())
    assert "readonly" in cluster.mc("admin", "user", "info", "oracle1", "by-hand")
    # With the key in place, the inventory need not say so.
    answers.write_text(answers.read_text().replace("minio_server_encryption: buckets", ""))
    cluster.green("preflight")


def power_off(host: str) -> None:
    MACHINES.on(host, "systemctl", "poweroff", ok=False)
    MACHINES.docker("wait", host)


def boot(host: str) -> None:
    rows.start(MACHINES, host)
    wait_until(
        f"the server of {host} runs",
        lambda: ssh(host, "systemctl", "is-active", "minio").stdout.strip() == "active",
    )


# This takes minutes and tests today's server, so one release is enough.
@pytest.mark.parametrize("cluster", RELEASES[:1], indirect=True)
def test_rebooting_two_hosts_a_minute_apart_loses_no_data(cluster: Cluster) -> None:
    """Imitates reboots after automatic OS updates, where no playbook drains or heals the nodes. The load balancer stays up.

    The data is read while the second host is down, so the first host must have healed by then.
    """
    with cluster.load() as load:
        power_off("minio2")
        for kind in ("created", "replaced"):
            cluster.write(load.patient, kind)
        for key in [key for key in cluster.held if key.startswith("deleted/")]:
            load.patient.delete_object(Bucket=FILLED, Key=key)
            cluster.held[key] = None
        boot("minio2")
        time.sleep(60)
        power_off("minio3")
        time.sleep(20)
    misread, report = cluster.misread(load.patient), load.report()
    boot("minio3")
    print(report)
    assert misread == []
    # Check only for lost or wrong data. Failed requests are expected, because these clients do not retry when a host goes down.
    assert report.problems(failed=None) == []
    assert report.wrong == {} and report.unreadable_at_first == 0


@pytest.mark.parametrize(
    "cluster", [case(version) for version in RELEASES if version in FROZEN], indirect=True
)
def test_rollback_to_the_old_minio_build_loses_no_data_under_load(
    cluster: Cluster,
) -> None:
    """The patches do not change the on-disk format, so the old build can read data that the new build wrote."""
    old = {"minio_release_corrections": [cluster.version]}
    with cluster.load() as load:
        cluster.green("site", "-e", json.dumps(old))
    problems = load.report().problems(failed=2)
    assert problems == [], "\n".join(problems)
    for node in NODES:
        running = ssh(node, "sh", "-c", "/proc/$(pidof minio)/exe --version").stdout
        assert installed(corrections=[cluster.version]) in running, f"{node}: {running}"
    assert cluster.misread(load.patient) == []
