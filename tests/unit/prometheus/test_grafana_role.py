# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks of the role minio_grafana that need no Grafana, run on this machine."""

from __future__ import annotations

import functools
import http.server
import json
import os
import subprocess
import sys
import threading
from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.nightly
KEY = "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nnew\n-----END PGP PUBLIC KEY BLOCK-----\n"


def role(entry: str) -> dict[str, Any]:
    return {
        "ansible.builtin.import_role": {"name": "oracle1.minio.minio_grafana", "tasks_from": entry}
    }


def play(folder: Path, entry: str, variables: dict[str, Any], *after: dict[str, Any]) -> str:
    book = folder / "play.yml"
    book.write_text(
        json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": [role(entry), *after]}])
    )
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), book, "-e", json.dumps(variables)],
        cwd=Path(__file__).parents[3],
        env={
            **os.environ,
            "PATH": f"{folder}:{os.environ['PATH']}",
            "ANSIBLE_STDOUT_CALLBACK": "default",
        },
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_signing_key_is_replaced_only_by_another_key(tmp_path: Path) -> None:
    installed, published = tmp_path / "grafana.asc", tmp_path / "gpg.key"
    installed.write_text("old")
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(tmp_path))
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        variables = {
            "__minio_grafana_key_files": [str(installed), str(tmp_path / "absent.asc")],
            "__minio_grafana_binary": str(published),
            "__minio_grafana_password_file": str(published),
            "grafana_apt_key": f"http://127.0.0.1:{server.server_port}/gpg.key",
        }
        for text, changed in (("<html>Log in to the proxy</html>", 0), (KEY, 1), (KEY, 0)):
            published.write_text(text)
            assert f"changed={changed}" in play(tmp_path, "find", variables, role("key"))
        server.shutdown()
    assert "changed=0" in play(tmp_path, "find", variables, role("key"))
    assert installed.read_text() == KEY


def test_admin_password_is_reset_in_grafanas_home(tmp_path: Path) -> None:
    script = f"#!/bin/sh\n(pwd; cat) > {tmp_path}/seen\n"
    (tmp_path / "runuser").write_text(f"{script}echo Admin password changed successfully\n")
    (tmp_path / "runuser").chmod(0o755)
    variables = {
        "minio_grafana_admin_password": "another-password",
        "minio_grafana_group": "root",
        "minio_tls_source": "none",
        "__minio_grafana_is_installed": True,
        "__minio_grafana_account": {"home": "/usr/share"},
        "__minio_grafana_files": [],
    }
    play(tmp_path, "provision", variables)
    assert (tmp_path / "seen").read_text() == "/usr/share\nanother-password\n"
    # Without an admin whose ID is 1, Grafana changes nothing, and exits with 0.
    (tmp_path / "runuser").write_text(script)
    with pytest.raises(AssertionError, match="has not taken minio_grafana_admin_password"):
        play(tmp_path, "provision", variables)


@pytest.mark.parametrize("settings", [{}, {"plugins": {"preinstall": "grafana-clock-panel"}}])
def test_plugins_are_downloaded_only_on_request(tmp_path: Path, settings: dict[str, Any]) -> None:
    found = tmp_path / "plugins.json"
    write = {"content": "{{ __minio_grafana_ini.plugins | to_json }}", "dest": str(found)}
    variables = {"minio_grafana_install": False, "minio_grafana_settings": settings}
    play(tmp_path, "check", variables, {"ansible.builtin.copy": write})
    assert json.loads(found.read_text()) == {
        "preinstall_auto_update": False,
        "preinstall_disabled": not settings,
    }
