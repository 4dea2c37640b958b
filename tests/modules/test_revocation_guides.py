# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's steps for a leaked key and for offboarding, and the mistakes beside them."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.modules.test_secrets import OLD, make_key
from tests.support import ROOT
from tests.support.collection.credentials import MASTER, secret
from tests.support.emergencies import lines, section
from tests.support.network import free_port
from tests.support.server import Server

pytestmark = pytest.mark.nightly

CONFIGURE = "ansible-playbook playbooks/configure.yml -i inventories/prod"


class Operator:
    """A checkout with an inventory whose cluster has only its API."""

    def __init__(self, folder: Path, server: Server) -> None:
        self.folder = folder
        (folder / "playbooks").symlink_to(ROOT / "playbooks")
        (folder / "inventories/prod").mkdir(parents=True)
        self.variables: dict[str, Any] = {
            "minio_master_secret": MASTER,
            "minio_tls_source": "none",
            "minio_api_endpoint": server.url,
            "minio_api_access_key": server.access_key,
            "minio_api_secret_key": server.secret_key,
        }

    def list_users(self, *users: dict[str, Any]) -> None:
        self.variables["minio_configure_manifest"] = {"buckets": [{"name": "data"}], "users": users}

    def type(self, command: str, fails: bool = False) -> str:
        hosts = {"minio1": {"ansible_host": "127.0.0.1", "ansible_port": free_port()}}
        inventory = {"minio_server": {"hosts": hosts, "vars": self.variables}}
        (self.folder / "inventories/prod/hosts.json").write_text(json.dumps(inventory))
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        done = subprocess.run(
            ["sh", "-c", command],
            cwd=self.folder,
            env={**os.environ, "PATH": path, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        assert bool(done.returncode) is fails, done.stdout + done.stderr
        return done.stdout + done.stderr


@pytest.fixture
def operator(tmp_path: Path, server: Server) -> Operator:
    return Operator(tmp_path, server)


def guide(heading: str, page: str) -> tuple[list[str], Any, str]:
    """Return a section's commands, its YAML, and the error that its proof must get."""
    text = section(heading, page)
    (written,) = re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)
    (error,) = re.findall(r"must now get `(\w+)`", text)
    return lines(text), yaml.safe_load(written), error


def test_leaked_key_is_refused_and_does_not_return(operator: Operator, server: Server) -> None:
    (save, configure, prove), variables, error = guide("A key has leaked", "emergencies")
    operator.list_users({"name": "ocr", "buckets": {"data": "read-write"}})
    operator.type(CONFIGURE)
    made = make_key(server, "ocr", secret("user:ocr"))
    operator.type(save)
    assert "<Name>data</Name>" in operator.type(prove)
    operator.variables |= variables
    said = f"the secret key of user ocr; this removes its access keys {made}"
    assert f"Would rotate {said}" in operator.type(f"{configure} --check")
    assert f"Rotated {said}" in operator.type(configure)
    assert error in operator.type(prove) and not server.signs(made, OLD)
    del operator.variables["minio_secret_generations"]
    refusal = operator.type(configure, fails=True)
    assert 'minio_secret_generations: {"user:ocr": 2}' in refusal
    assert error in operator.type(prove)


def test_offboarded_user_is_refused(operator: Operator, server: Server) -> None:
    (save, configure, prove), manifest, error = guide("Offboard a user", "credentials")
    operator.list_users({"name": "billing", "buckets": {"data": "read-write"}})
    operator.type(CONFIGURE)
    made = make_key(server, "billing", secret("user:billing"))
    operator.type(save)
    assert "<Name>data</Name>" in operator.type(prove)
    operator.list_users(*manifest["users"])
    operator.type(configure)
    assert error in operator.type(prove) and not server.signs(made, OLD)


@pytest.mark.parametrize("playbook", ["configure", "rotate_credentials"])
def test_misspelt_key_version_stops_the_run(
    operator: Operator, server: Server, playbook: str
) -> None:
    operator.list_users({"name": "accounting"})
    names = ("user:acounting", "rot", "user:accounting", "user:prometheus", "vpn:minio1", "webhook")
    operator.variables["minio_secret_generations"] = dict.fromkeys(names, 2)
    operator.variables["token"] = "{{ lookup('oracle1.minio.secret', 'webhook') }}"
    output = " ".join(operator.type(CONFIGURE.replace("configure", playbook), fails=True).split())
    found = re.findall(r"has (\S+), which is no credential.*?nearest name is (\S+)\. ", output)
    assert set(found) == {("user:acounting", "user:accounting"), ("rot", "root")}
    assert "accounting" not in server.text("admin", "user", "ls", "s3")


def test_user_with_a_colon_gets_its_whole_name_as_access_key(operator: Operator) -> None:
    operator.list_users({"name": "team:app"})
    save = guide("Offboard a user", "credentials")[0][0]
    operator.type(save.replace("billing", "team:app"))
    assert operator.type('. old-key/env && echo "$AWS_ACCESS_KEY_ID"') == "team:app\n"
