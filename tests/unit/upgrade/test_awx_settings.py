# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the credentials that awx.yml sends to AWX, and for the validation of that playbook's settings."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._controller import awx

LONG = "12345678901234567890123456789012"


@pytest.mark.parametrize(
    ("name", "secret", "arrives"),
    [
        ("minio_master_secret", "a text", True),
        ("minio_master_secret", LONG, False),
        ("minio_master_secret", "2026-12-22", False),
        ("vault_pin", LONG, True),
        ("vault_pin", 1234, True),
        ("vault_pin", "0123", False),
        ("vault_pin", "1.10", False),
        ("vault_pin", "yes", False),
    ],
)
def test_secret_is_rejected_if_awx_would_parse_it_as_a_non_string_yaml_value(
    name: str, secret: Any, arrives: bool
) -> None:
    said = awx.problems({name: secret}, "inventories/prod/hosts.yml", "Default", [])
    assert bool(said) is not arrives
    assert all(name in line and str(secret) not in line for line in said)
    # AWX passes a secret to a job as unquoted YAML, so parse it that way to see whether it arrives unchanged.
    read = yaml.safe_load(f"secret: {secret}")["secret"]
    assert (
        read == secret if name == "minio_master_secret" else str(read) == str(secret)
    ) is arrives


def test_secrets_already_stored_in_an_awx_credential_are_kept_by_default() -> None:
    known = {"username": "root", "key": awx.ENCRYPTED, "become_password": awx.ENCRYPTED}
    wanted = {"username": "admin", "key": "new"}
    assert awx.inputs(wanted, known) == {**known, "username": "admin"}
    assert awx.inputs(wanted, known, update_secrets=True) == {**known, **wanted}
    assert awx.inputs(wanted, {}) == wanted


def test_awx_resource_in_another_organisation_is_reported_instead_of_duplicated() -> None:
    def found(**summary: Any) -> dict[str, Any]:
        return {"name": "oracle1 MinIO", "summary_fields": summary}

    def said(*items: dict[str, Any]) -> list[str]:
        return awx.problems({}, "inventories/prod/hosts.yml", "Default", items)

    moved = found(organization={"name": "Storage"})
    assert said(found(organization={"name": "Default"})) == []
    (line,) = said(moved, moved)
    assert "minio_awx_organization: Storage" in line
    (line,) = said(found())
    assert "in no organisation" in line


FOUND: dict[str, Any] = {
    "organizations": [{"default_environment": None}],
    "projects": [{"scm_url": "git@one:minio.git"}],
    "sources": [{"source_path": "inventories/prod/hosts.yml"}],
    "hosts": [{"name": "minio1", "variables": '{"ansible_host": "192.0.2.11"}'}],
    "credentials": [],
    "vaults": [],
    "templates": [],
    "settings": {"DEFAULT_EXECUTION_ENVIRONMENT": None},
}
GIVEN = {
    "image": "minio-ee",
    "inventory": "inventories/prod/hosts.yml",
    "project_url": "git@one:minio.git",
    "ssh_key_file": "key",
    "vault_credential": "",
    "plugins": ["host_list", awx.INVENTORY_PLUGIN, "script"],
    "hosts": {"minio1": "192.0.2.11"},
}


@pytest.mark.parametrize(
    ("found", "given", "said"),
    [
        ({}, {}, ""),
        ({}, {"inventory": "inventories/prod"}, ""),
        ({"sources": [{"source_path": "inventories/prod"}]}, {}, ""),
        ({}, {"inventory": "inventories/staging"}, "its own minio_cluster_name"),
        ({}, {"inventory": "inventories/prod/staging.yml"}, "its own minio_cluster_name"),
        ({"hosts": []}, {"inventory": "inventories/corrected"}, ""),
        ({"sources": []}, {"inventory": "inventories/moved"}, ""),
        ({}, {"project_url": "git@two:minio.git"}, ""),
        ({}, {"hosts": {"minio1": "192.0.2.21"}}, ""),
        ({}, {"project_url": "git@two:minio.git", "hosts": {"minio1": "192.0.2.21"}}, "another"),
        ({}, {"image": ""}, "minio_awx_image"),
        ({"organizations": [{"default_environment": 3}]}, {"image": ""}, ""),
        ({"projects": [{**FOUND["projects"][0], "default_environment": 3}]}, {"image": ""}, ""),
        ({"templates": [{"execution_environment": 3}]}, {"image": ""}, ""),
        ({"settings": {"DEFAULT_EXECUTION_ENVIRONMENT": 3}}, {"image": ""}, ""),
        ({}, {"ssh_key_file": ""}, "'prod MinIO SSH'"),
        ({"credentials": [{"name": "prod MinIO SSH"}]}, {"ssh_key_file": ""}, ""),
        ({}, {"vault_credential": "Keys"}, "minio_awx_vault_credential"),
        ({"vaults": [{"name": "Keys"}]}, {"vault_credential": "Keys"}, ""),
        ({}, {"plugins": ["yaml"]}, f"{awx.INVENTORY_PLUGIN}, yaml"),
        ({}, {"plugins": ["ansible.builtin.script", awx.INVENTORY_PLUGIN]}, "enable_plugins"),
    ],
)
def test_awx_settings_that_would_break_jobs_or_target_another_cluster_are_rejected(
    found: dict[str, Any], given: dict[str, Any], said: str
) -> None:
    lines = awx.job_problems({**FOUND, **found}, "prod MinIO", {**GIVEN, **given})
    assert len(lines) == bool(said) and said in "".join(lines)


EMPTY: dict[str, Any] = {
    kind: []
    for kind in "projects inventories environments notifications groups credentials templates".split()
}


def test_optional_awx_resources_are_reported_as_missing_only_if_configured() -> None:
    required = ["the project", "the inventory", "the instance group", "p SSH", "p - Site"]
    assert awx.missing(EMPTY, "p", ["p SSH"], ["Site"], False, False) == required
    optional = set(awx.missing(EMPTY, "p", ["p SSH"], ["Site"], True, True)) - set(required)
    assert optional == {"the execution environment", "the notification"}


def test_existing_awx_resources_are_not_reported_as_missing() -> None:
    found = {kind: [{"name": "p"}, {"name": "p SSH"}, {"name": "p - Site"}] for kind in EMPTY}
    assert awx.missing(found, "p", ["p SSH"], ["Site", "Heal"], True, True) == ["p - Heal"]


@pytest.mark.parametrize(
    ("error", "fix"),
    [
        ("ERROR! cannot reach Galaxy", "remove the credential Ansible Galaxy"),
        ("Attempting to decrypt but no vault secrets found", "Move encrypted files"),
        ("fatal: repository not found", ""),
    ],
)
def test_failed_awx_sync_is_reported_with_its_error_lines_and_a_suggested_fix(
    error: str, fix: str
) -> None:
    line, *rest = awx.sync_errors(f"ok: fetch galaxy roles\n\x1b[0;31m{error}\x1b[0m\n")
    assert line == error
    assert len(rest) == bool(fix) and fix in "".join(rest)
