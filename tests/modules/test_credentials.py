# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotation of the root password and of service accounts, as docs/credentials.md describes it."""

from __future__ import annotations

import base64
import json
import os
import subprocess
import sys
import urllib.error
import urllib.request
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.support import ROOT
from tests.support.collection.playbooks import MASTER
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.packages import program
from tests.support.server import running

NEW = "another-root-secret-nobody-may-see"


@pytest.fixture
def own(tmp_path):
    """A dedicated server, so that the test can change its root password."""
    with running(tmp_path / "own") as server:
        yield server


def scrape(server, token):
    request = urllib.request.Request(
        f"{server.url}/minio/v2/metrics/cluster", headers={"Authorization": f"Bearer {token}"}
    )
    try:
        return urllib.request.urlopen(request, timeout=10).status
    except urllib.error.HTTPError as error:
        return error.code


def test_new_root_password_invalidates_prometheus_tokens_but_not_accounts(own):
    own.mc("admin", "user", "add", "s3", "edge", "edge-secret-key")
    for parent, account in (("edge", "edge-device"), (ACCESS_KEY, "root-device")):
        own.mc(
            "admin",
            "user",
            "svcacct",
            "add",
            "s3",
            parent,
            "--access-key",
            account,
            "--secret-key",
            "device-secret-key",
        )
    token = own.mc("admin", "prometheus", "generate", "s3")["bearerToken"]
    assert scrape(own, token) == 200
    own.nodes.stop(1)
    own.nodes.environment["MINIO_ROOT_PASSWORD"] = NEW
    own.nodes.start(1)
    assert scrape(own, token) == 403
    assert own.signs(ACCESS_KEY, NEW) and not own.signs(ACCESS_KEY, SECRET_KEY)
    assert own.signs("edge", "edge-secret-key")
    assert own.signs("edge-device", "device-secret-key")
    assert own.signs("root-device", "device-secret-key")


@pytest.mark.nightly
def test_rotated_service_account_keeps_working_beside_its_replacement_until_it_is_retired(
    server, run, tmp_path
):
    policy = {
        "Version": "2012-10-17",
        "Statement": [
            {"Effect": "Allow", "Action": ["s3:ListAllMyBuckets"], "Resource": ["arn:aws:s3:::*"]}
        ],
    }
    secret = "device-secret-key"
    assert not run(
        "apply",
        {
            "manifest": {
                "users": [
                    {"name": "owner", "secret_key": "owner-secret-key", "policies": ["readonly"]}
                ],
                "service_accounts": [
                    {
                        "access_key": "gate-1",
                        "secret_key": secret,
                        "user": "owner",
                        "description": "The north gate",
                        "policy": policy,
                    }
                ],
            }
        },
    ).get("failed")
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"minio_server": {"hosts": {"localhost": {"ansible_connection": "local"}}}})
    )
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "minio_server",
                    "gather_facts": False,
                    "tasks": [
                        {
                            "ansible.builtin.include_role": {
                                "name": "oracle1.minio.minio_operations",
                                "tasks_from": "accounts",
                            }
                        }
                    ],
                }
            ]
        )
    )

    def replace(successor="gate-2", **more):
        desired = {
            "minio_api_endpoint": server.connection["endpoint"],
            "minio_api_access_key": ACCESS_KEY,
            "minio_api_secret_key": SECRET_KEY,
            "minio_tls_source": "none",
            "minio_master_secret": MASTER,
            "minio_accounts": [{"access_key": "gate-1", "successor": successor}],
            **more,
        }
        return subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible-playbook")),
                "-i",
                str(tmp_path / "hosts.yml"),
                str(tmp_path / "play.yml"),
                "-e",
                json.dumps(desired),
                "-vvv",
                "--diff",
            ],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )

    early = replace(minio_accounts_retire=True)
    assert early.returncode != 0 and "gate-1 cannot be removed" in early.stdout + early.stderr
    # Pass the boolean as a string, as an AWX survey (a job's input form) does.
    made = replace(minio_accounts_retire="false")
    assert made.returncode == 0, made.stdout + made.stderr
    new = derive.secret(MASTER, "oracle1", "service_account:gate-2")
    assert new not in made.stdout and server.signs("gate-1", secret) and server.signs("gate-2", new)
    accounts = {
        entry["access_key"]: entry
        for entry in run("manifest_info", {"kinds": ["service_accounts"]})["manifest"][
            "service_accounts"
        ]
    }
    assert accounts["gate-2"] == {**accounts["gate-1"], "access_key": "gate-2"}
    for changed in (1, 0):
        retired = replace(minio_accounts_retire=True)
        assert retired.returncode == 0 and f"changed={changed} " in retired.stdout, retired.stdout
    assert not server.signs("gate-1", secret) and server.signs("gate-2", new)


@pytest.mark.nightly
@pytest.mark.parametrize(
    "choice",
    [
        {"minio_server_encryption": "all"},
        {"minio_server_settings": {"MINIO_KMS_AUTO_ENCRYPTION": "on"}},
    ],
    ids=["variable", "setting"],
)
def test_generated_rclone_configuration_uploads_to_a_cluster_that_encrypts_everything(
    tmp_path, choice
):
    key = f"key:{base64.b64encode(os.urandom(32)).decode()}"
    with running(
        tmp_path / "own", MINIO_KMS_SECRET_KEY=key, MINIO_KMS_AUTO_ENCRYPTION="on"
    ) as server:
        server.mc("mb", "s3/data")
        variables = {
            "minio_master_secret": MASTER,
            "minio_tls_source": "none",
            "minio_server_root_user": ACCESS_KEY,
            "minio_server_root_password": SECRET_KEY,
            "minio_credentials": "root",
            "minio_credentials_dir": str(tmp_path / "s3"),
            "minio_credentials_endpoint": server.url,
            **choice,
        }
        hosts = tmp_path / "hosts.json"
        hosts.write_text(json.dumps({"minio_server": {"hosts": {"minio1": variables}}}))
        playbook = [Path(sys.executable).with_name("ansible-playbook"), "playbooks/credentials.yml"]
        subprocess.run([*playbook, "-i", hosts], cwd=ROOT, check=True)
        script = (
            '. s3/env; "$0" copy --retries 1 hosts.json minio:data; "$0" cat minio:data/hosts.json'
        )
        stored = subprocess.check_output(
            ["/bin/sh", "-ec", script, program("rclone", "rclone")],
            cwd=tmp_path,
            env={"HOME": str(tmp_path), "AWS_EC2_METADATA_DISABLED": "true"},
        )
    assert stored == hosts.read_bytes()
