# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/validate.py checks an inventory without hosts, cluster or vault password."""

from __future__ import annotations

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.unit.preflight.cluster import MASTER

ROOT = Path(__file__).parents[3]
SLIPS = """\
minio_lb_prot: 9000  # minio_lb_prot is unknown
minio_lb_read_timeout: soon  # minio_lb_read_timeout
minio_configure_manifest_web:
  user: []  # unknown manifest key user
  buckets:
    - name: web
      quota: lots  # 'lots' is not a size
    - name: web-logs
      lifecycle:
        - {id: a, expire_days: 7}
        - {id: b, expire_dyas: 7}  # did you mean expire_days
  users:
    - name: web
      buckets: {web: read}  # 'read' is not an access level
  policies:
    - name: acl
      policy:  # the action 's3:PutObjectAcl'
        Statement: [{Effect: Allow, Action: [s3:PutObjectAcl], Resource: "arn:aws:s3:::web/*"}]
"""


def encrypted(text):
    return VaultLib().encrypt(text, VaultSecret(b"nobody gives this password")).decode()


@pytest.fixture
def validate(tmp_path):
    """Run the manual's command on the sample inventory, with an encrypted vault and more files."""
    shutil.copytree(ROOT / "inventories/prod", tmp_path / "inventories/prod")
    folder = tmp_path / "inventories/prod/group_vars/all"
    (folder / "vault.yml").write_text(encrypted(f"minio_master_secret: {MASTER}"))
    guide = (ROOT / "docs/configuration.md").read_text()
    _python, script, *arguments = shlex.split(re.search(r"python playbooks/validate.*", guide)[0])

    def run(**files):
        for name, text in files.items():
            (folder / f"{name}.yml").write_text(text)
        command = [sys.executable, ROOT / script, *arguments]
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert "Traceback" not in done.stderr, done.stderr
        lines = done.stdout.replace("inventories/prod/group_vars/all/", "").splitlines()
        errors = [line for line in lines[:-1] if not line.startswith("Not checked: ")]
        assert (done.returncode, lines[-1]) == (bool(errors), f"Errors: {len(errors)}")
        return errors, done.stdout

    return run


def test_secrets_of_the_vault_are_named_as_not_checked(validate):
    inline = "".join(f"        {line}\n" for line in encrypted("an inline secret").splitlines())
    errors, said = validate(
        team=f"""\
minio_lb_read_timeout: "{{{{ vault_timeout }}}}"
minio_configure_manifest_team:
  users:
    - name: inline
      secret_key: !vault |
{inline}    - {{name: referred, secret_key: "{{{{ vault_key }}}}"}}
    - {{name: derived, secret_key: "{{{{ lookup('oracle1.minio.secret', 'user:other') }}}}"}}
  buckets:
    - {{name: team, quota: "{{{{ vault.quota }}}}"}}
    - {{name: Wrong}}
"""
    )
    assert [line.split(": ")[:2] for line in errors] == [
        [f"team.yml:{10 + inline.count(chr(10))}", "bucket Wrong"]
    ]
    for named in ("vault.yml", "team.yml", "vault_timeout", "user referred, which needs vault_key"):
        assert re.search(f"Not checked: .*{named}", said), said


def test_unknown_key_is_an_error_beside_and_with_a_secret_of_the_vault(validate):
    errors, _said = validate(
        team="""\
minio_configure_manifest_team:
  users:
    - {name: one, secret_kye: "{{ vault_key }}"}
    - {name: two, secret_key: "{{ vault_key }}", colour: red}
"""
    )
    assert [line.split(": ")[2] for line in errors] == [
        "unknown key secret_kye",
        "unknown key colour",
    ]


def test_all_errors_come_at_once_each_with_its_line(validate):
    errors, _said = validate(web=SLIPS)
    expected = {
        f"web.yml:{number}": line.partition("  # ")[2]
        for number, line in enumerate(SLIPS.splitlines(), 1)
        if "  # " in line
    }
    found = dict(line.split(": ", 1) for line in errors)
    assert found.keys() == expected.keys(), errors
    assert all(words in found[place] for place, words in expected.items()), errors


def test_error_in_a_manifest_file_has_its_line(validate, tmp_path):
    (tmp_path / "many.yml").write_text(
        "buckets:\n  - name: one\n  - name: two\n    acess: private\n"
    )
    errors, _said = validate(file=f"minio_configure_manifest_file: {tmp_path}/many.yml")
    assert errors == ["many.yml:4: bucket two: unknown key acess: did you mean access?"]


@pytest.mark.parametrize(
    ("files", "said"),
    [
        ({"slip": "a: b\nc: [d\ne: f\n"}, r"slip.yml:\d: .*YAML"),
        ({"slip": "minio_server_drives: /dev/sdb\n"}, r"slip.yml:1: .*minio_server_drives"),
        (
            {
                "vault": f'minio_master_secret: {MASTER}\nminio_configure_manifest_a: "{{{{ b }}}}"\n'
            },
            r"vault.yml:2: .*'b' is undefined",
        ),
    ],
)
def test_file_that_cannot_be_used_is_named(validate, files, said):
    errors, _said = validate(**files)
    assert any(re.match(said, line) for line in errors), errors
