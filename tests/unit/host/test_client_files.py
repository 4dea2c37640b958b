# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the S3 client configuration files that credentials.yml writes. tests/clients runs real clients with them."""

from __future__ import annotations

import json
import subprocess

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest import client_files
from tests.unit.host.test_controller_settings import play

SECRET = """a$(b)'c" d{{ e }}"""
ARGUMENTS = {
    "credential": {"access_key": "App_1", "secret_key": SECRET},
    "name": "user:App_1",
    "endpoint": "https://192.0.2.10:9000",
    "region": "us-east-1",
    "ca": "PEM\n",
    "install_dir": "",
}


def test_credentials_playbook_writes_client_files_without_printing_the_secret_key(tmp_path):
    secret = "a-secret-nobody-may-see"
    variables = {
        "minio_configure_manifest": {"users": [{"name": "/app", "secret_key": secret}]},
        "minio_credentials": "user:/app",
        "minio_credentials_dir": "app-s3",
    }
    (tmp_path / "variables.json").write_text(json.dumps(variables))
    for changed in (1, 0):
        done = play(tmp_path, "credentials.yml", "-e", "@variables.json", "-vvv", "--diff")
        assert done.returncode == 0 and f"changed={changed}" in done.stdout, done.stdout[-3000:]
        assert secret not in done.stdout + done.stderr
    folder = tmp_path / "app-s3"
    assert not [path for path in (folder, *folder.rglob("*")) if path.stat().st_mode & 0o077]
    data = json.loads((folder / "kubernetes-secret.json").read_text())["stringData"]
    # The server knows the account only without the slash.
    assert (data["AWS_ACCESS_KEY_ID"], data["AWS_SECRET_ACCESS_KEY"]) == ("app", secret)
    assert data["AWS_ENDPOINT_URL"] == "https://192.0.2.11:9000"
    assert data["ca.crt"] == (folder / "ca.crt").read_text()


def test_credentials_playbook_writes_only_the_named_accounts_and_says_whose(tmp_path):
    users = [{"name": name, "secret_key": f"secret-of-{name}"} for name in ("app", "team/web")]
    variables = {
        "minio_configure_manifest": {"users": users},
        "minio_credentials_dir": "keys",
        "minio_credentials_file": "keys.json",
    }
    (tmp_path / "variables.json").write_text(json.dumps(variables))
    done = play(tmp_path, "credentials.yml", "-e", "@variables.json")
    assert done.returncode and "minio_credentials names no account" in done.stdout
    assert not list(tmp_path.glob("keys*"))
    several = "minio_credentials=user:app,user:team/web"
    done = play(tmp_path, "credentials.yml", "-e", "@variables.json", "-e", several)
    assert done.returncode == 0 and "secret-of" not in done.stdout, done.stdout
    for name, folder in (("app", "user-app"), ("team/web", "user-team%2Fweb")):
        assert f"Credentials: user:{name} in {tmp_path}/keys/{folder}" in done.stdout
        assert f"secret-of-{name}" in (tmp_path / "keys" / folder / "env").read_text()
        written = json.loads((tmp_path / "keys.json").read_text())[f"user:{name}"]
        assert written["secret_key"] == f"secret-of-{name}"


def written(tmp_path, **arguments):
    found = client_files.folder(**{**ARGUMENTS, "path": str(tmp_path), **arguments})
    return {file["path"].removeprefix(f"{tmp_path}/"): file for file in found["files"]}


def test_client_env_file_quotes_special_shell_characters(tmp_path):
    env = written(tmp_path, install_dir="/etc/it's $HOME/")["env"]["secret"]
    shown = 'printf "%s|" "$AWS_SECRET_ACCESS_KEY" "$SSL_CERT_FILE" "$AWS_SESSION_TOKEN"'
    said = subprocess.check_output(["sh", "-c", f"AWS_SESSION_TOKEN=old\n{env}{shown}"], text=True)
    assert said == f"{SECRET}|/etc/it's $HOME/ca.crt||"


def test_client_env_file_replaces_the_ca_that_curl_prefers(tmp_path):
    env = written(tmp_path)["env"]["secret"]
    script = f'CURL_CA_BUNDLE=/etc/other.crt\n{env}printf %s "$CURL_CA_BUNDLE"'
    assert subprocess.check_output(["sh", "-c", script], text=True) == f"{tmp_path}/ca.crt"


def test_client_files_mention_no_ca_certificate_when_tls_is_off(tmp_path):
    files = written(tmp_path, ca="", endpoint="http://192.0.2.10:9000/")
    assert files["ca.crt"]["state"] == files["mc/certs/CAs/ca.crt"]["state"] == "absent"
    assert not any("ca.crt" in file.get("secret", "") for file in files.values())
    assert "AWS_ALLOW_HTTP=true" in files["env"]["secret"]


def test_generated_kubernetes_secret_has_a_valid_resource_name(tmp_path):
    secret = json.loads(written(tmp_path)["kubernetes-secret.json"]["secret"])
    assert secret["metadata"]["name"] == "minio-app-1"


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        (
            {"credential": "PEM", "name": "ca"},
            "minio_credentials is ca, which is not one: use user:NAME",
        ),
        ({"credential": {"password": "hidden"}, "name": "grafana"}, "needs an S3 account"),
        ({"endpoint": "s3.example.com"}, "minio_credentials_endpoint is 's3.example.com': write"),
        ({"endpoint": "https://app:hidden@s3.example.com"}, "without a path or a password"),
        ({"install_dir": "s3"}, "minio_credentials_install_dir is 's3': write an absolute path"),
        ({"install_dir": "/s3\nregion = x"}, "which an AWS profile cannot hold"),
        ({"credential": {"access_key": "a", "secret_key": "hidden #1"}}, "choose another key"),
    ],
)
def test_invalid_client_folder_option_is_rejected_with_a_suggested_fix(tmp_path, arguments, words):
    found = client_files.folder(**{**ARGUMENTS, "path": str(tmp_path), **arguments})
    (problem,) = found["problems"]
    assert words in problem and "hidden" not in problem and found["files"] == []


@pytest.mark.parametrize(("path", "words"), [(".", "did not write"), ("env", "not a directory")])
def test_client_files_are_not_written_into_a_folder_with_unrelated_files(tmp_path, path, words):
    (tmp_path / "env").write_text("MINE=1\n")
    (problem,) = client_files.folder(**ARGUMENTS, path=str(tmp_path / path))["problems"]
    assert words in problem and "Name a new or empty folder" in problem


@pytest.mark.parametrize(
    ("settings", "configured", "region"),
    [({}, None, "us-east-1"), ({}, "b", "b"), ({"MINIO_SITE_REGION": "a"}, "b", "a")],
)
def test_client_files_prefer_the_region_in_the_server_settings_to_that_in_the_manifest(
    settings, configured, region
):
    parts = {"part": {"config": [{"name": "site", "settings": {"region": configured}}]}}
    assert client_files.site_region(settings, parts) == region
