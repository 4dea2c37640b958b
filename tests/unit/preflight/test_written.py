# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables that an inventory defines twice, and survey answers, read by Ansible's own loader."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import written
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import generations

NAME, ALL = "minio_configure_manifest", "group_vars/all"
USERS, BUCKETS = (f"{NAME}:\n  {key}: [{{name: hidden}}]\n" for key in ("users", "buckets"))
SECRETS = [("default", VaultSecret(b"password"))]
ALIASES = f"{NAME}:\n  a0: &a0 [x]\n" + "".join(
    f"  a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60)
)


def found(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(
            VaultLib(SECRETS).encrypt(text) if "vault" in name else text.encode()
        )
    return written.duplicates(*inventory(folder))


def inventory(folder):
    loader, hosts = DataLoader(), str(folder / "hosts.yml")
    loader.set_vault_secrets(SECRETS)
    variables = {
        "groups": {"all": ["one"], "minio_server": ["one"]},
        "inventory_file": hosts,
        "ansible_inventory_sources": [hosts],
    }
    return loader, variables


@pytest.mark.parametrize(
    ("files", "words"),
    [
        ({f"{ALL}/a.yml": USERS, f"{ALL}/team/b": USERS}, ["a.yml:1", "team/b:1", "rename"]),
        (
            {f"{ALL}/a.yml": "\ufeff" + USERS.replace("\n", "\r\n"), f"{ALL}/vault.yml": BUCKETS},
            ["a.yml:1", "vault.yml:1"],
        ),
        ({f"{ALL}/a.yml": USERS, f"{ALL}.yml": BUCKETS}, ["a.yml:1", "all.yml:1"]),
        ({"host_vars/one.yml": USERS + "  users: []"}, [f"{NAME}.users ", "yml:2", "yml:3"]),
        (
            {f"{ALL}.yml": f"x: &x {{name: a, name: b}}\n{NAME}_x: {{users: [*x]}}"},
            ["users.1.name"],
        ),
        ({"hosts.yml": f"all:\n  vars:\n    {NAME}: {{}}\n    {NAME}: {{}}"}, ["yml:3", "yml:4"]),
    ],
)
def test_second_definition_at_one_level_is_refused_with_both_places(tmp_path, files, words):
    (problem,) = found(tmp_path, files)["problems"]
    assert all(word in problem for word in words) and "hidden" not in problem


@pytest.mark.parametrize(
    "files",
    [
        {f"{ALL}.yml": USERS, "group_vars/minio_server.yml": USERS, "host_vars/one": USERS},
        {f"{ALL}/a.yml": USERS, f"{ALL}/a.yml~": USERS, f"{ALL}/a.bak": USERS, f"{ALL}/b.yml": ""},
        {f"{ALL}.yml": f"{NAME}: {{users: [&a {{name: a}}, {{<<: *a, name: b}}]}}"},
        {f"{ALL}.yml": ALIASES},
    ],
)
def test_precedence_backups_and_aliases_are_accepted(tmp_path, files):
    assert found(tmp_path, files) == {"problems": [], "warnings": []}


def test_merged_dictionaries_conflict_only_in_the_same_key(tmp_path, monkeypatch):
    monkeypatch.setattr(written.constants, "DEFAULT_HASH_BEHAVIOUR", "merge")
    assert not found(tmp_path, {f"{ALL}/a": USERS, f"{ALL}/b": BUCKETS})["problems"]
    assert found(tmp_path, {f"{ALL}/c": USERS})["problems"]


def test_key_versions_of_several_files_are_merged(tmp_path):
    line = "minio_secret_generations: {%s}\n"
    files = {
        f"{ALL}/a.yml": line % "root: 2, 'user:a': 10",
        f"{ALL}/vault.yml": line % "'user:a': '9', 'user:b': 3",
        "group_vars/minio_server.yml": line % "'user:c': 2",
        "group_vars/apps.yml": line % "root: 7",
        "hosts.yml": "all:\n  vars:\n    " + line % "grafana: 4",
    }
    assert found(tmp_path, files) == {"problems": [], "warnings": []}
    loader, variables = inventory(tmp_path)
    variables["groups"]["apps"] = ["another"]
    assert generations.merged(variables | {generations.GENERATIONS: {"root": 1}}, Templar(loader), loader) == {
        "root": 2, "user:a": 10, "user:b": 3, "user:c": 2, "grafana": 4
    }  # fmt: skip


@pytest.mark.parametrize(
    "files",
    [
        {f"{ALL}.yml": "minio_secret_generations: {a: 2}\nminio_secret_generations: {b: 2}"},
        {f"{ALL}.yml": "minio_secret_generations: {a: 3, a: 2}"},
        dict.fromkeys((f"{ALL}/a", f"{ALL}/b"), "minio_configure_prune: [users]"),
    ],
)
def test_ignored_definition_that_would_leave_access_is_refused(tmp_path, files):
    assert len(found(tmp_path, files)["problems"]) == 1


def test_other_variables_of_the_collection_get_a_warning(tmp_path):
    result = found(tmp_path, dict.fromkeys((f"{ALL}/a", f"{ALL}/b"), "minio_lb_port: 1\nother: 1"))
    assert (result["problems"], len(result["warnings"])) == ([], 1)


@pytest.mark.parametrize("text", ["0042", "1.10", "null", "", "no", "12:30", "2026-01-31", "a: b"])
def test_survey_answer_stays_text_unless_it_is_overridden(tmp_path, text):
    (file := tmp_path / "extravars").write_text(f"!unsafe 'name': !unsafe '{text}'")
    loader, given = DataLoader(), ["a=b", f"@{file}"]
    assert written.answer(loader, given, "name", loader.load_from_file(str(file))["name"]) == text
    assert written.answer(loader, given, "name", 7) == 7
