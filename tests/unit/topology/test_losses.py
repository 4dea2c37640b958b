# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages about versions that a replacement could not rebuild."""

from __future__ import annotations

import shlex

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.splitter import parse_kv
from ansible.template import Templar

from ansible_collections.oracle1.minio.plugins.module_utils._operations import losses, verify


@pytest.mark.parametrize("key", ["a/b.pdf", "two words", "it's", "a=b", "{{ 1 }}", "ä$(x)\\"])
def test_printed_command_gives_the_playbook_the_exact_key(key):
    *_command, argument = shlex.split(losses.retrieve(f"data/{key}"))
    given = DataLoader().load(argument) if argument[0] == "{" else parse_kv(argument)
    assert Templar().template(given["minio_retrieve_path"]) == f"data/{key}"


def test_lost_version_fails_the_verification_with_its_way_back():
    version = {"bucket": "data", "object": "key", "version": "null"}
    drive = {"file": "/mnt/drive/.minio.sys/lost-versions", "count": 3, "versions": [version]}
    node = {"redundancy": {"pending": 0, "failed": 0}, "damage": {"lost_versions": [drive]}}
    check = verify.check_redundancy({"minio1": node})
    assert not check["ok"]
    assert "history=true -e minio_retrieve_path=data/key) and 2 more" in check["detail"]
    assert f"`sudo rm {drive['file']}` on minio1" in check["detail"]


def test_unreadable_list_of_lost_versions_fails_the_verification():
    drive = {"file": "/mnt/drive/list", "count": 0, "versions": None, "error": "permission denied"}
    check = verify.check_redundancy({"minio1": {"damage": {"lost_versions": [drive]}}})
    assert not check["ok"] and "permission denied" in check["detail"]


def test_only_an_unreadable_object_gets_the_advice_to_delete_it():
    full = "data/a (version 1): all drives had write errors, unable to heal data/a"
    lost = "data/b: c: Storage resources are insufficient for the read operation data/b: c"
    assert "mc rm" not in losses.advice([full])
    assert losses.advice([full, lost]).count("mc rm") == 1
    assert "mc rm --version-id null 'oracle1/data/b: c'" in losses.advice([lost])
