"""A new master secret replaces all that the old one derives, also if each step is interrupted."""

from __future__ import annotations

import json
import re

import requests

from tests.support.collection.credentials import MASTER, ca_certificate, secret
from tests.support.emergencies import commands
from tests.support.scenario.health import healthy
from tests.support.scenario.hosts import LAB, MONITOR, NODES, ssh
from tests.support.scenario.playbooks import Run, interrupt, play, succeeds

NEW = "the-next-master-secret-of-the-tests-Hc7Tq2Zr9LmX0aKp"
VAULT = {"minio_master_secret": NEW, "minio_previous_master_secrets": [MASTER]}
OBJECT = {"Bucket": "oracle1-cache", "Key": "encrypted-with-the-old-key"}
STEPS = (
    "private_ca | Install the certificate",
    "prepare | Configure the MinIO user, sysctls, files and systemd unit",
    "Start MinIO if it is stopped",
)


def given(cluster, **variables) -> tuple[str, str]:
    return "-e", json.dumps(cluster.inventory() | variables)


def prometheus(cluster, master: str) -> int:
    url = f"https://{LAB[MONITOR]['ansible_host']}:9090/api/v1/status/buildinfo"
    login = "oracle1", secret("prometheus", master=master)
    return requests.get(url, auth=login, verify=cluster.ca, timeout=30).status_code


def follow_review(run: Run) -> None:
    assert run.status and "user former: exists" in run.text, run.text[-3000:]
    for command in set(re.findall(r"sudo (/usr/local/bin/mc [^\n\\\"]*)", run.text)):
        assert ssh(NODES[0], "sh", "-c", command).returncode == 0, command


def test_slips_are_rejected_before_any_change(cluster):
    for playbook, variables, options, words in (
        ("site", {"minio_master_secret": NEW}, (), "put the old one into minio_previous_master"),
        ("monitoring", VAULT, (), "run site.yml, without --limit"),
        ("site", VAULT, ("--limit", NODES[0]), "run site.yml, without --limit"),
    ):
        run = play(playbook, *given(cluster, **variables), *options)
        assert run.status and words in run.text, run.text[-3000:]
        assert not run.changed() and all(map(healthy, NODES))


def test_new_master_secret_ends_the_old_one_after_interruptions(cluster):
    assert commands("Root's password or the master secret has leaked")[0][1] == "site.yml"
    old, new = given(cluster), given(cluster, **VAULT)
    generation = cluster.inventory()["minio_tls_ca_generation"]
    cluster.boto3().put_object(**OBJECT, Body=b"kept", ServerSideEncryption="AES256")
    cluster.mc("admin", "user", "add", "oracle1", "former", secret("user:former"))
    made = "made-by-root", "the-secret-of-that-key"
    cluster.mc("admin", "accesskey", "create", "oracle1", "--access-key", made[0], "--secret-key", made[1])  # fmt: skip
    succeeds("backup", *old)
    archive = max(ssh(NODES[0], "sh", "-c", "cd /var/backups/minio && ls *.tar.cms").stdout.split())

    for step in STEPS:
        interrupt("site", lambda titles, step=step: titles[-1].endswith(step), *new)
    run = play("site", *new)
    cluster.vault, cluster.secret_key = VAULT, secret("root", master=NEW)
    assert "user former: exists" in run.text, run.text[-3000:]
    cluster.inventory()
    for master in (MASTER, NEW):
        assert cluster.refusals("ocr", secret("user:ocr", master=master)) == {
            "SignatureDoesNotMatch"
        }
    follow_review(run)
    text = run.text + succeeds("site", *new).text

    assert not any(one in text for one in (MASTER, NEW, cluster.secret_key))
    assert cluster.refusals("ocr", secret("user:ocr", master=NEW)) == {""}
    for keys in ((cluster.access_key, secret("root")), ("former", secret("user:former")), made):
        assert "" not in cluster.refusals(*keys)
    assert (prometheus(cluster, MASTER), prometheus(cluster, NEW)) == (401, 200)
    for host in LAB:
        trusted = ssh(host, "cat", "/etc/minio/certs/CAs/ca.crt").stdout
        assert trusted == ca_certificate(generation, NEW)
    for node in NODES:
        assert ssh(node, "systemctl", "is-enabled", "minio", "minio-healer").stdout.split() == ["enabled"] * 2  # fmt: skip
    assert cluster.boto3().get_object(**OBJECT)["Body"].read() == b"kept"

    exchanged = {"minio_master_secret": MASTER, "minio_previous_master_secrets": [NEW]}
    run = play("site", *given(cluster, **exchanged))
    assert "one that the cluster has replaced" in run.text and not run.changed()

    # The old backup opens, and its secret keys do not stay.
    restore = {"archive": archive, "confirm": "oracle1", "overwrite": True}
    options = json.dumps({f"minio_backup_restore_{name}": one for name, one in restore.items()})
    run = play("restore", *new, "-e", options)
    assert "" not in cluster.refusals("ocr", secret("user:ocr")) | cluster.refusals(*made)
    follow_review(run)
    succeeds("site", *new)
    assert cluster.refusals("ocr", secret("user:ocr", master=NEW)) == {""}
