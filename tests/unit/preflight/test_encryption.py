# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight rejects inventory changes that would lose the key of an encrypted cluster."""

from __future__ import annotations

import base64
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._facts import encryption as on_node
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import encryption
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.unit.preflight.cluster import MASTER, NODES, check_hosts

DEFAULTS = Path(__file__).parents[3] / "roles/minio_cluster/defaults/main.yml"
FILE = "/etc/minio/encryption.key"


def key(master: str = MASTER) -> str:
    """Return the default encryption key (minio_server_encryption_key) that is derived from the given master secret."""
    assert (
        yaml.safe_load(DEFAULTS.read_text(encoding="utf-8"))["minio_server_encryption_key"]
        == "minio:{{ lookup('oracle1.minio.secret', 'encryption', length=32) | b64encode }}"
    )
    secret = derive.Secrets(master, "oracle1").get("encryption", 32)
    return "minio:" + base64.b64encode(secret.encode()).decode()


def node(environment: dict[str, str], **files: str) -> dict[str, str]:
    return on_node.found(environment, lambda path: files.get(path.rpartition("/")[2], ""))


BUILT_IN = node({"MINIO_KMS_SECRET_KEY_FILE": FILE}, **{"encryption.key": key() + "\n"})
SETTING = node({"MINIO_KMS_SECRET_KEY": "own:" + "A" * 43 + "="})
KES = node({"MINIO_KMS_KES_ENDPOINT": "https://kes.example.com:7373"})
PLAIN = node({"MINIO_KMS_SECRET_KEY_FILE": FILE})

ON = {"minio_server_encryption": "all", "minio_server_encryption_key": key()}
NEW_MASTER = {**ON, "minio_server_encryption_key": key("another master secret of the same length")}


def settings(**values: str) -> dict[str, object]:
    return {"minio_server_settings": values, "minio_server_encryption": "none"}


@pytest.mark.parametrize(
    ("old", "variables", "problem"),
    [
        (PLAIN, {}, ""),
        (PLAIN, ON, ""),
        (BUILT_IN, ON, ""),
        (BUILT_IN, {**ON, "minio_server_encryption": "buckets"}, ""),
        (BUILT_IN, {}, "set minio_server_encryption: buckets"),
        # A new master secret changes the derived encryption key. The error must say in which file the old key is.
        (BUILT_IN, NEW_MASTER, f"previous_encryption_keys. The old key is in {FILE} on minio1"),
        (BUILT_IN, {**NEW_MASTER, "minio_server_encryption_key": key()}, ""),
        # The same encryption key can move between minio_server_settings and minio_server_encryption_key without an error.
        (BUILT_IN, settings(MINIO_KMS_SECRET_KEY=key()), ""),
        (SETTING, settings(MINIO_KMS_SECRET_KEY="own:" + "A" * 43 + "="), ""),
        (SETTING, {**settings(MINIO_KMS_SECRET_KEY="own:" + "A" * 43 + "="), **ON}, ""),
        (SETTING, {**ON, "minio_server_encryption_key": "own:" + "A" * 43 + "="}, ""),
        (SETTING, ON, "/etc/default/minio on minio1"),
        (SETTING, {}, "MINIO_KMS_ variables of the previous KMS back into minio_server_settings"),
        (SETTING, settings(MINIO_KMS_SECRET_KEY_FILE="/etc/key"), ""),
        (KES, settings(MINIO_KMS_KES_ENDPOINT="https://other.example.com:7373"), ""),
        (KES, {**settings(MINIO_KMS_KES_ENDPOINT="https://kes.example.com:7373"), **ON}, ""),
        (KES, ON, "with KES, but the inventory configures a static key"),
        (
            BUILT_IN,
            settings(MINIO_KMS_KES_ENDPOINT="https://kes.example.com:7373"),
            "-e minio_preflight_key_moved=true",
        ),
    ],
)
def test_inventory_change_that_would_lose_the_encryption_key_is_rejected(old, variables, problem):
    def change(cluster):
        for name in NODES:
            cluster.facts[name]["encryption"] = old
        cluster.options["encryption"] = encryption.wanted(variables)

    problems = check_hosts(change)["problems"]
    assert len(problems) == bool(problem), problems
    assert problem in "".join(problems)
    assert key() not in "".join(problems)


NEXT, THIRD, OWN = "the next master secret", "the third master secret", "own:" + "A" * 43 + "="
REPLACED = node(
    {"MINIO_KMS_SECRET_KEY_FILE": FILE}, **{"encryption.key": f"{key(NEXT)}\n{key()}\n"}
)


def vault(master: str, *previous: str, **more: object) -> dict[str, object]:
    return {
        **ON,
        "minio_cluster_name": "oracle1",
        "minio_master_secret": master,
        "minio_previous_master_secrets": list(previous),
        "minio_server_encryption_key": key(master),
        **more,
    }


def own(current: str, *previous: str) -> dict[str, object]:
    keys = {"encryption_key": current, "previous_encryption_keys": list(previous)}
    return vault(NEXT, MASTER, **{f"minio_server_{name}": one for name, one in keys.items()})


@pytest.mark.parametrize(
    ("old", "variables", "options", "says"),
    [
        ([BUILT_IN] * 3, vault(NEXT, MASTER), {}, ""),
        ([BUILT_IN, REPLACED, PLAIN], vault(NEXT, MASTER), {}, ""),
        ([REPLACED] * 3, vault(THIRD, NEXT, MASTER), {}, ""),
        ([BUILT_IN] * 3, vault(NEXT, THIRD), {}, "differs from the key"),
        ([REPLACED] * 3, vault(THIRD, NEXT), {}, "lacks a previous encryption key"),
        ([REPLACED] * 3, vault(NEXT), {}, "lacks a previous encryption key"),
        ([REPLACED] * 3, vault(NEXT), {"key_moved": True, "reads_previous_keys": False}, ""),
        ([REPLACED] * 3, vault(MASTER), {"key_moved": True}, "differs from the key"),
        ([BUILT_IN, BUILT_IN, REPLACED], vault(MASTER, NEXT), {}, "exchanged"),
        ([REPLACED] * 3, vault(NEXT, MASTER), {"reads_previous_keys": False}, "default build"),
        ([REPLACED] * 3, settings(MINIO_KMS_KES_ENDPOINT="https://kes"), {"key_moved": True}, "KES cannot hold"),
        ([SETTING] * 3, own(OWN), {"reads_previous_keys": False}, ""),
        ([SETTING] * 3, own(OWN.replace("A", "B", 9), OWN), {}, ""),
        ([SETTING] * 3, own(key(NEXT), OWN), {}, "have the names minio, own"),
    ],
)  # fmt: skip
def test_key_is_replaced_only_if_the_old_one_stays(old, variables, options, says):
    def change(cluster):
        for name, found in zip(NODES, old):
            cluster.facts[name]["encryption"] = found
        cluster.options |= {"encryption": encryption.wanted(variables), **options}

    problems = check_hosts(change)["problems"]
    assert len(problems) == bool(says) and says in "".join(problems), problems


def test_pinned_key_of_a_previous_master_secret_is_named():
    def change(cluster):
        for name in NODES:
            cluster.facts[name]["encryption"] = BUILT_IN
        cluster.options["encryption"] = encryption.wanted(own(key()))

    result = check_hosts(change)
    assert not result["problems"] and "still opens the drives" in "".join(result["warnings"])


@pytest.mark.parametrize(
    ("previous", "says"),
    [(NEXT, "not a list"), ([NEXT, None], "empty"), ([12345], "quotes"), ([MASTER], "a new value")],
)
def test_slip_in_the_previous_master_secrets_is_named_without_them(previous, says):
    with pytest.raises(ValueError, match=says) as error:
        derive.Secrets(MASTER, "oracle1", previous=previous)
    assert NEXT not in str(error.value) and MASTER not in str(error.value)


def test_switch_to_another_kms_is_accepted_if_the_user_confirms_the_key_was_moved():
    new = encryption.wanted(settings(MINIO_KMS_KES_ENDPOINT="https://kes.example.com:7373"))
    assert encryption.compare({"minio1": BUILT_IN}, new, moved=True) == ([], [])


def test_enabling_encryption_warns_that_it_is_irreversible():
    def first(cluster):
        cluster.options["encryption"] = encryption.wanted(ON)

    assert "cannot be undone" in "".join(check_hosts(first)["warnings"])
    assert "cannot be undone" not in "".join(check_hosts()["warnings"])


UNSET, BLANK, WITHOUT = (
    {**ON, "minio_server_encryption": "buckets"},
    node({}),
    node({"MINIO_OPTS": "--json"}),
)


@pytest.mark.parametrize(
    ("nodes", "variables", "written", "says"),
    [
        ([BLANK] * 3, UNSET, False, ""),
        ([BUILT_IN] * 3, UNSET, False, ""),
        # An interrupted installation, a replaced host, and a deleted key file.
        ([BUILT_IN, BLANK, BLANK], UNSET, False, ""),
        ([BUILT_IN, PLAIN, PLAIN], UNSET, False, ""),
        (
            [SETTING] * 3,
            {**settings(MINIO_KMS_SECRET_KEY="own:" + "A" * 43 + "="), **UNSET},
            False,
            "",
        ),
        ([WITHOUT] * 3, UNSET, False, "Choose"),
        ([WITHOUT, BLANK, BLANK], UNSET, False, "Choose"),
        ([WITHOUT, WITHOUT, BUILT_IN], UNSET, False, "Choose"),
        ([WITHOUT] * 3, settings(), True, ""),
        ([WITHOUT] * 3, UNSET, True, "rotate"),
        ([WITHOUT, WITHOUT, BUILT_IN], UNSET, True, ""),
        ([WITHOUT] * 3, ON, False, "rotate"),
        (
            [WITHOUT] * 3,
            {**settings(MINIO_KMS_KES_ENDPOINT="https://kes"), **UNSET},
            False,
            "rotate",
        ),
    ],
)
def test_only_a_cluster_without_a_key_must_choose(nodes, variables, written, says):
    def change(cluster):
        for name, found in zip(NODES, nodes):
            cluster.facts[name]["encryption"] = found
        cluster.options["encryption"] = encryption.wanted(variables)
        cluster.options["inventory_variables"] = ["minio_server_encryption"] * written

    result = check_hosts(change)
    assert ["Choose" in text for text in result["problems"]] == [True] * (says == "Choose")
    assert ("rotate" in "".join(result["warnings"])) == (says == "rotate")


def test_adding_a_node_to_an_encrypted_cluster_passes_preflight_if_the_key_is_unchanged():
    nodes = {"minio1": BUILT_IN, "minio2": PLAIN}
    assert encryption.compare(nodes, encryption.wanted(ON), moved=False) == ([], [])
    (problem,), _warnings = encryption.compare(nodes, encryption.wanted(NEW_MASTER), moved=False)
    assert problem.startswith("minio1: minio_server_encryption_key differs")
