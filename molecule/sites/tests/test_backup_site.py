"""The commands of docs/backup.md and docs/restore.md, from the installed archive. These tests must run in file order."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import textwrap
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.support import ROOT
from tests.support.collection.credentials import MASTER
from tests.support.emergencies import section
from tests.support.endpoint import Endpoint
from tests.support.scenario.hosts import LAB, ssh
from tests.support.waiting import eventually
from tests.support.webhook import Receiver

pytestmark = pytest.mark.short
GUIDE, RESTORES = ((ROOT / f"docs/{page}.md").read_text() for page in ("backup", "restore"))


def commands(page: str) -> list[str]:
    """getting_started.md says how the playbooks are named without a clone."""
    lines = re.findall(r"(?m)^ +((?:ansible-playbook|cp|echo) .*)", page)
    return [re.sub(r"playbooks/(\w+).yml", r"oracle1.minio.\1", line) for line in lines]


INSTALL, CREDENTIALS, COPY_CA, APPLY, COMPARE, READ_ALL, REPAIR, UNDO = commands(GUIDE)
RECOVER, COPY, MARK, DRILL, CHECK, RETRIEVE, _PLAN, _REWIND = commands(RESTORES)
(GO_BACK,) = commands(section("A file was deleted or overwritten"))
CONFIGURE, BACK_UP = (APPLY.replace(".site ", f".{name} ") for name in ("configure", "backup"))
(SETTING,) = re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL)
(CONFIG,) = re.findall(
    r"```ini\n(\[defaults.*?)```", (ROOT / "docs/getting_started.md").read_text(), re.DOTALL
)
HOSTS = {"prod": "minio1", "backup": "backup1"}
REPORT = {"Bucket": "oracle1-backups", "Key": "report.pdf"}


def run(folder: Path, line: str, passes: bool = True) -> str:
    kept = {
        key: value
        for key, value in os.environ.items()
        if not key.startswith(("ANSIBLE_", "PYTHONPATH"))
    }
    kept["ANSIBLE_COLLECTIONS_PATH"] = str(folder / "installed")
    kept["ANSIBLE_SKIP_TAGS"] = "grafana"  # The default scenario tests it.
    done = subprocess.run(
        line,
        shell=True,
        cwd=folder,
        env=kept,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode == 0) == passes, f"{line}\n{done.stdout[-4000:]}{done.stderr[-2000:]}"
    return done.stdout


@pytest.fixture(scope="module")
def folder(tmp_path_factory) -> Path:
    """A controller without a clone. Its samples have the test's hosts, drives and secrets."""
    folder = tmp_path_factory.mktemp("controller")
    run(
        folder,
        f"ansible-galaxy collection build {ROOT} && ansible-galaxy collection install --no-deps *.tar.gz",
    )
    shutil.copytree(
        folder / "installed/ansible_collections/oracle1/minio/inventories", folder / "inventories"
    )
    (folder / "ansible.cfg").write_text(CONFIG)
    one_host = dict.fromkeys(("minio_server", "minio_lb"), {"hosts": {"minio1": {}}})
    (folder / "inventories/prod/hosts.yml").write_text(json.dumps(one_host))
    for site, host in HOSTS.items():
        (own := folder / "inventories" / site / "host_vars").mkdir()
        (own / f"{host}.yml").write_text(json.dumps(LAB[host]))
        edits = f"s,/dev/sdb,/dev/vdb,; s/CHANGE_ME.*/{MASTER}{site}/; s/resources: fail/resources: warn/; /^minio_lb_address/d"
        run(folder, f"sed -i '{edits}' inventories/{site}/group_vars/all/*.yml")
    return folder


@pytest.fixture(scope="module")
def s3(folder):
    return client(folder, "minio1")


def client(folder: Path, host: str):
    (ca := folder / "prod.crt").write_text(
        private_ca.derived(f"{MASTER}prod", "oracle1", 1).certificate
    )
    password = derive.secret(f"{MASTER}prod", "oracle1", "root", 1)
    return Endpoint(
        f"https://{LAB[host]['ansible_host']}:9000", "oracle1-root", password, str(ca)
    ).boto3()


def versions(s3) -> list:
    listed = s3.list_object_versions(Bucket=REPORT["Bucket"]).get("Versions", [])
    return [
        (item, s3.get_object(**REPORT, VersionId=item["VersionId"])["Body"].read())
        for item in listed
    ]


def test_backup_site_receives_old_and_new_objects(folder, s3):
    run(folder, APPLY)
    s3.put_object(**REPORT, Body=b"older than the backup site")
    for line in (INSTALL, CREDENTIALS, COPY_CA):
        run(folder, line)
    secret = re.search(
        r"secret_access_key = (.*)", (folder / "replicator/rclone.conf").read_text()
    )[1]
    variables = folder / "inventories/prod/group_vars/all"
    with (variables / "vault.yml").open("a") as vault:
        vault.write(f"vault_backup_secret_key: {secret}\n")
    with (variables / "main.yml").open("a") as main:
        main.write(
            textwrap.dedent(SETTING).replace("198.51.100.11", LAB["backup1"]["ansible_host"])
        )
    run(folder, APPLY)
    s3.put_object(**REPORT, Body=os.urandom(1 << 20))
    output = run(folder, COMPARE)
    assert "2 versions" in output and "newest backup of the settings" in output
    assert len(output.splitlines()) < 40


def test_damaged_copy_is_found_and_repaired(folder):
    shard = "/mnt/minio/drive1/oracle1-backups/report.pdf/*/part.1"
    assert not ssh("backup1", "sh", "-c", f"truncate -s 1000 $(ls -S {shard} | head -1)").returncode
    assert "cannot read 1 of 2 versions" in run(folder, READ_ALL, passes=False)
    assert "1 repairs were made" in run(folder, REPAIR)
    assert "No key of oracle1-backups/report.pdf was undone" in run(folder, UNDO)


@pytest.fixture(scope="module")
def webhook(folder):
    """A receiver on the controller, in the manifest of the real cluster."""
    receiver = Receiver(LAB["minio1"]["ansible_host"].rsplit(".", 1)[0] + ".1")
    rule = {"id": "new", "arn": "arn:minio:sqs::app:webhook", "events": ["s3:ObjectCreated:*"]}
    manifest = {
        "config": [{"name": "notify_webhook:app", "settings": {"endpoint": receiver.url}}],
        "buckets": [{"name": REPORT["Bucket"], "notification": [rule]}],
    }
    (folder / "inventories/prod/group_vars/all/events.yml").write_text(
        json.dumps({"minio_configure_manifest_events": manifest})
    )
    run(folder, f"{CONFIGURE} -e minio_server_allow_outage=true")
    return receiver


def test_drill_restores_a_test_cluster_and_leaves_the_backup_alone(folder, s3, webhook):
    run(folder, BACK_UP)
    run(folder, COPY)
    # The mark is forgotten, then the host's address, and then the API's.
    (address := folder / "inventories/drill/host_vars/minio1.yml").write_text(
        json.dumps(LAB["drill1"])
    )
    assert "the cluster still runs" in run(folder, DRILL, passes=False)
    run(folder, MARK)
    address.write_text(json.dumps(LAB["minio1"]))
    stop = DRILL.replace(".recover ", ".stop ")
    destroy = DRILL.replace(".recover ", ".destroy ") + " -e minio_destroy_confirm=oracle1"
    for line in (DRILL, stop, destroy):
        assert "no drill has installed uses minio1" in run(folder, line, passes=False)
    address.write_text(json.dumps(LAB["drill1"]))
    assert "Came back: 1 keys" in run(folder, DRILL)
    real = json.dumps({"minio_api_endpoint": [f"https://{LAB['minio1']['ansible_host']}:9000"]})
    configure = CONFIGURE.replace("/prod", "/drill")
    assert "is no test cluster" in run(folder, f"{configure} -e '{real}'", passes=False)
    assert "a drill uses minio1" in run(folder, f"{configure} -e minio_drill=false", passes=False)
    assert "has 1 keys as the backup serves them" in run(folder, CHECK)
    drill = client(folder, "drill1")
    assert versions(drill) == versions(s3)[:1]
    drill.put_object(**REPORT, Body=b"test data")
    drill.put_object(Bucket=REPORT["Bucket"], Key="smoke-test", Body=b"test data")
    with pytest.raises(drill.exceptions.ClientError, match="ReplicationConfigurationNotFound"):
        drill.get_bucket_replication(Bucket=REPORT["Bucket"])
    output = run(folder, COMPARE)
    assert "are complete" in output and "smoke-test" not in output
    assert webhook.events == []


def test_lost_object_comes_back(folder, s3):
    before = versions(s3)
    assert not ssh("minio1", "rm", "-r", "/mnt/minio/drive1/oracle1-backups/report.pdf").returncode
    assert versions(s3) == []
    assert "Plan for oracle1-backups: 1 keys" in run(folder, f"{RETRIEVE} --check")
    assert versions(s3) == []
    run(folder, RETRIEVE)
    assert versions(s3) == before[:1]
    run(folder, f"{RETRIEVE} -e minio_retrieve_history=true")
    assert versions(s3) == before


def test_overwritten_object_comes_back(folder, s3):
    newest, body = versions(s3)[0]
    s3.put_object(**REPORT, Body=b"overwritten")
    run(folder, re.sub(r"(?<=_time=)\S+", newest["LastModified"].isoformat(), GO_BACK))
    assert s3.get_object(**REPORT)["Body"].read() == body
    assert "are complete" in run(folder, COMPARE)


def test_lost_cluster_comes_back(folder, s3, webhook):
    """The account and one bucket are outside the manifest. The other is newer than the last backup."""

    def add_bucket(name: str) -> None:
        s3.create_bucket(Bucket=name)
        s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
        s3.put_object(Bucket=name, Key="key", Body=name.encode())

    def mc(*words: str) -> str:
        done = ssh("minio1", "/usr/local/bin/mc", *words)
        assert not done.returncode, done.stderr
        return done.stdout

    add_bucket("unlisted")
    mc("admin", "user", "add", "oracle1", "by-hand", "a-secret-by-hand")
    run(folder, BACK_UP)
    add_bucket("latest")
    run(folder, CONFIGURE)
    assert "are complete" in run(folder, COMPARE)
    before, users = versions(s3), sorted(mc("admin", "user", "ls", "oracle1").splitlines())
    assert "is not new" in run(folder, RECOVER, passes=False)
    run(
        folder,
        "ansible-playbook oracle1.minio.destroy -i inventories/prod -e minio_destroy_confirm=oracle1 -e minio_server_destroy_data=true",
    )
    said = " ".join(run(folder, RECOVER).split())
    assert "Came back: 3 keys" in said and "no replica: oracle1-cache, oracle1-documents" in said
    assert versions(s3) == before[:1]
    assert sorted(mc("admin", "user", "ls", "oracle1").splitlines()) == users
    for name in ("unlisted", "latest"):
        assert s3.get_object(Bucket=name, Key="key")["Body"].read() == name.encode()
    run(folder, f"{RECOVER} -e minio_retrieve_history=true")
    assert versions(s3) == before
    s3.put_object(Bucket=REPORT["Bucket"], Key="later", Body=b"later")
    assert eventually(lambda: f"/{REPORT['Bucket']}/later" in webhook.objects())
    assert "are complete" in run(folder, COMPARE)
