# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's steps for a leaked key and for offboarding, and the mistakes beside them."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.modules.test_secrets import OLD, client, make_key
from tests.support.collection.checkout import CONFIGURE, Operator
from tests.support.collection.credentials import secret
from tests.support.emergencies import lines, section
from tests.support.server import Server, running

pytestmark = pytest.mark.nightly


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
    assert "The manifest removes user:billing" in operator.type(save, fails=True)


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


def test_key_versions_of_two_teams_both_count(operator: Operator, server: Server) -> None:
    operator.list_users({"name": "web"}, {"name": "shop"})
    operator.type(CONFIGURE)
    (folder := operator.folder / "inventories/prod/group_vars/all").mkdir(parents=True)
    for name in ("web", "shop"):
        (folder / f"{name}.yml").write_text(f'minio_secret_generations: {{"user:{name}": 2}}')
    operator.type(CONFIGURE)
    assert all(server.signs(name, secret(f"user:{name}", 2)) for name in ("web", "shop"))


def test_review_after_a_leaver_stays_open_until_it_is_accepted(tmp_path: Path) -> None:
    text = section("An administrator leaves")
    (leaver,) = yaml.safe_load(re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)[0])["users"]
    with running(tmp_path / "server") as server:
        operator, team = Operator(tmp_path, server), {"name": "team", "policies": ["readwrite"]}
        operator.list_users({"name": "alice", "policies": ["consoleAdmin"]}, team)
        operator.type(CONFIGURE)
        server.mc("admin", "user", "add", "s3", "helpdesk", OLD)
        # The rotation of an account that could grant nothing of this kind passes.
        operator.variables["minio_secret_generations"] = {"user:team": 2}
        operator.type(CONFIGURE)
        operator.list_users(leaver, team)
        configure = CONFIGURE
        # The removal of an administrator starts a review by itself.
        for options in (" --check", "", lines(text)[0].removeprefix(CONFIGURE)):
            output = operator.type(configure + options, fails=True)
            assert " /usr/local/bin/mc admin user rm -- oracle1 helpdesk\n" in output
        accept = re.findall(r" -e minio_configure_review=\S+", output)[0]
        body = {"accessKey": "erase\x1b[2K", "secretKey": OLD, "targetUser": "team"}
        client(server).admin("PUT", "add-service-account", body=body, encrypted=True)
        output = operator.type(configure + accept, fails=True)
        assert "erase\\u001b[2K" in output and "\x1b[2K" not in output
        assert output.index("- service_account") < output.index("- user helpdesk")
        server.text("admin", "accesskey", "rm", "s3", body["accessKey"])
        operator.type(configure + accept)
        assert "Changed nothing" in operator.type(configure) and server.signs("helpdesk", OLD)
        operator.type(f"{configure} -e minio_configure_review=start", fails=True)
