# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the modules and the role minio_configure with a real ansible-playbook, to test their examples, defaults and printed output."""

from __future__ import annotations

import importlib
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.support import ROOT
from tests.support.collection.playbooks import MASTER, play

MODULES = (
    "bucket",
    "policy",
    "user",
    "group",
    "policy_attachment",
    "service_account",
    "cluster_info",
    "apply",
    "manifest_info",
    "config",
    "prometheus_token",
    "batch_job",
    "heal",
    "pool",
    "service",
    "site_replication",
)
SECRETS = {
    "minio_master_secret": MASTER,
    "edge_secret_key": "edge-secret-nobody-may-see",
    "reader_secret_key": "reader-secret-nobody-may-see",
    "siem_token": "siem-token-nobody-may-see",
    "metrics_secret_key": "metrics-secret-nobody-may-see",
}


@pytest.fixture
def offsite(second):
    """On the second server, create the replication target that the modules' EXAMPLES use. Return the variables that those examples need."""
    from tests.support.endpoint import ACCESS_KEY, SECRET_KEY

    second.boto3().create_bucket(Bucket="oracle1-backups")
    second.boto3().put_bucket_versioning(
        Bucket="oracle1-backups", VersioningConfiguration={"Status": "Enabled"}
    )
    return {
        "offsite_endpoint": second.url,
        "offsite_access_key": ACCESS_KEY,
        "offsite_secret_key": SECRET_KEY,
    }


@pytest.mark.nightly
def test_documented_module_examples_run_without_printing_secrets(server, offsite, tmp_path):
    tasks = []
    for name in MODULES:
        entry = importlib.import_module(f"ansible_collections.oracle1.minio.plugins.modules.{name}")
        tasks += yaml.safe_load(entry.EXAMPLES)
    (tmp_path / "manifest.yml").write_text("buckets: [{name: oracle1-models, versioning: enabled}]")
    output = play(
        tmp_path,
        tasks,
        server,
        manifest_file=str(tmp_path / "exported.yml"),
        prometheus_token_file=str(tmp_path / "token"),
        replaced_drive=f"{server.directory}/drive1",
        **offsite,
        **SECRETS,
    )
    for secret in (
        *SECRETS.values(),
        server.connection["secret_key"],
        derive.secret(MASTER, "oracle1", "user:edge"),
        derive.secret(MASTER, "oracle1", "service_account:edge-device-1"),
    ):
        # No secret may appear in Ansible's verbose output, although the play passes them in module_defaults and vars.
        assert secret not in output
    assert server.signs(
        "edge-device-1", derive.secret(MASTER, "oracle1", "service_account:edge-device-1")
    )
    assert (tmp_path / "token").read_text().strip() not in output


def test_connection_options_are_read_from_environment_variables(server, tmp_path):
    names = {"endpoint": "ENDPOINT", "access_key": "ACCESS_KEY", "secret_key": "SECRET_KEY"}
    environment = {
        f"ORACLE1_MINIO_{variable}": server.connection[name] for name, variable in names.items()
    }
    output = play(tmp_path, [{"oracle1.minio.cluster_info": {}}], server, environment=environment)
    assert "drives_online: 4" in output or '"drives_online": 4' in output


def test_apply_uses_the_secret_file_that_version_0_1_0_stored(server, tmp_path):
    name, secrets = server.new("former"), tmp_path / "secrets"
    secrets.mkdir()
    (secrets / f"user-{name}").write_text("a-secret-of-release-0-1-0\n")
    tasks = [
        {
            "oracle1.minio.apply": {
                "secrets_dir": str(secrets),
                "manifest": {"users": [{"name": name, "policies": ["readonly"]}]},
            }
        },
    ]
    assert "a-secret-of-release" not in play(tmp_path, tasks, server, minio_master_secret=MASTER)
    assert server.signs(name, "a-secret-of-release-0-1-0")


@pytest.mark.nightly
@pytest.mark.parametrize("reachable", [True, pytest.param(False, marks=pytest.mark.nightly)])
def test_configure_playbook_needs_a_reachable_cluster_except_in_check_mode(
    server, tmp_path, reachable
):
    from tests.support.network import free_port

    port = server.wire.port if reachable else free_port()
    inventory = tmp_path / "inventory"
    (inventory / "group_vars").mkdir(parents=True)
    name = server.new("role")
    (inventory / "hosts.yml").write_text(
        yaml.safe_dump(
            {
                "minio_server": {
                    "hosts": {
                        "minio1": {"ansible_host": "127.0.0.1"},
                        "minio2": {"ansible_host": "127.0.0.1"},
                    }
                }
            }
        )
    )
    (inventory / "group_vars" / "all.yml").write_text(
        yaml.safe_dump(
            {
                "minio_tls_source": "none",
                "minio_server_api_port": port,
                # A controller without SSH access.
                "ansible_ssh_executable": "/bin/false",
                "minio_server_root_user": server.connection["access_key"],
                "minio_server_root_password": server.connection["secret_key"],
                "minio_master_secret": MASTER,
                # Split the manifest over a file and two variables, to check that the role merges them.
                "minio_configure_manifest_file": "{{ inventory_dir }}/../more.yml",
                "minio_configure_manifest": {"buckets": [{"name": name, "versioning": "enabled"}]},
                "minio_configure_manifest_people": {
                    "users": [{"name": name, "policies": ["readonly"]}]
                },
            }
        )
    )

    (tmp_path / "more.yml").write_text(yaml.safe_dump({"buckets": [{"name": f"{name}-more"}]}))

    def configure(*options):
        return subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible-playbook")),
                "-i",
                str(inventory),
                "playbooks/configure.yml",
                "-vvv",
                "--diff",
                *options,
            ],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
        )

    checked, real = configure("--check"), configure()
    output = checked.stdout + checked.stderr + real.stdout + real.stderr
    assert checked.returncode == 0 and "created: 3" in checked.stdout, output
    assert ("assumed_empty" in checked.stdout) is not reachable
    assert (real.returncode == 0) is reachable
    assert server.connection["secret_key"] not in output
    secret = derive.secret(MASTER, "oracle1", f"user:{name}")
    assert secret not in output and server.signs(name, secret) is reachable
    if reachable:
        assert "changed=0" in configure().stdout
        said = " ".join(real.stdout.split())
        assert "It took no run lock" in said and "is down" not in said and "Pending" not in said


@pytest.mark.nightly
def test_misspelt_manifest_key_fails_before_any_request(server, tmp_path):
    book = tmp_path / "role.yml"
    book.write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "localhost",
                    "gather_facts": False,
                    "connection": "local",
                    "roles": [
                        {
                            "role": "oracle1.minio.minio_configure",
                            "vars": {
                                "minio_api_endpoint": server.connection["endpoint"],
                                "minio_api_access_key": "x",
                                "minio_api_secret_key": "y" * 8,
                                "minio_tls_source": "none",
                                "minio_master_secret": MASTER,
                                "minio_configure_manifest": {
                                    "buckets": [
                                        {
                                            "name": "abc",
                                            "lifecycle": [{"id": "a", "expire_dayz": 3}],
                                        }
                                    ]
                                },
                            },
                        }
                    ],
                }
            ]
        )
    )
    before = len(server.wire.requests)
    done = subprocess.run(
        [str(Path(sys.executable).with_name("ansible-playbook")), "-i", "localhost,", str(book)],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    assert done.returncode != 0 and "expire_dayz" in done.stdout
    assert len(server.wire.requests) == before


@pytest.mark.nightly
def test_apply_prints_its_progress_in_verbose_mode(server, tmp_path):
    """The module must print a progress line while it runs, before Ansible prints the task's result."""
    number = server.new("progress")
    manifest = {
        "buckets": [
            {"name": f"{number}-{item}", "versioning": "enabled", "tags": {"a": "b"}}
            for item in range(20)
        ]
    }
    output = play(tmp_path, [{"oracle1.minio.apply": {"manifest": manifest}}], server)
    line = re.search(r"oracle1\.minio\.apply: \d+ of 20 objects written", output)
    assert line and line.start() < output.index("changed: [localhost]")


@pytest.mark.nightly
def test_new_master_secret_changes_the_keys_of_adopted_accounts_only_on_request(server, tmp_path):
    task = {
        "oracle1.minio.apply": {
            "derive_secrets": True,
            "manifest": {"users": [{"name": "renewed"}]},
        }
    }
    old, new = "the first master secret of this test", "the second master secret of this test"
    adopted = "a secret that no inventory has"
    server.mc("admin", "user", "add", "s3", "renewed", adopted)
    for master, update, works in ((old, False, None), (old, "true", old), (new, False, new)):
        play(tmp_path, [task], server, minio_master_secret=master, minio_secret_update=update)
        secret = derive.secret(works, "oracle1", "user:renewed") if works else adopted
        assert server.signs("renewed", secret)
    assert "changed=0" in play(
        tmp_path, [task], server, minio_master_secret=new, minio_secret_update=True
    )
