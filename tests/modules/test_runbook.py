# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An alert's runbook link opens, on a real Prometheus with the role's command line, rules and password."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import requests

from tests.support import ROOT
from tests.support.network import free_port
from tests.support.packages import program
from tests.support.waiting import eventually

LOGIN = ("operator", "a password of this test")
PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: oracle1.minio.minio_prometheus, tasks_from: check, public: true}
    - ansible.builtin.copy:
        dest: "{{ __minio_prometheus_dir }}/role.json"
        content: "{{ {'files': files | flatten, 'arguments': __minio_prometheus_service.arguments} | to_json }}"
      vars:
        files: "{{ __minio_prometheus_secret_files + __minio_prometheus_monitor_files }}"
"""


def install(directory: Path, variables: dict[str, Any]) -> list[str]:
    """Write the role's files for /etc/prometheus into `directory`, and return its arguments for Prometheus."""
    for name in ("files", "templates"):
        (directory / name).symlink_to(ROOT / "roles/minio_prometheus" / name)
    (directory / "play.yml").write_text(PLAY)
    (directory / "hosts").write_text("[minio_server]\n127.0.0.1\n[minio_monitoring]\n127.0.0.1\n")
    extra = variables | {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_facts": {
            "os_family": "Debian",
            "distribution": "Debian",
            "architecture": "x86_64",
        },
        "minio_master_secret": "the master secret of the runbook test",
        "minio_tls_source": "none",
        "minio_prometheus_listen_address": "127.0.0.1",
        "minio_prometheus_pace": 0.1,
        "minio_prometheus_web_user": LOGIN[0],
        "minio_prometheus_web_password": LOGIN[1],
        # Nothing listens on these ports, so MinioNodeDown becomes active.
        "minio_server_api_port": free_port(),
        "minio_prometheus_node_port": free_port(),
        "minio_prometheus_alertmanager_port": free_port(),
        "__minio_prometheus_dir": str(directory),
    }
    command = ["ansible-playbook", f"{directory}/play.yml", f"--inventory={directory}/hosts"]
    subprocess.run([*command, "-e", json.dumps(extra)], cwd=ROOT, check=True)
    role = json.loads((directory / "role.json").read_text())
    for file in role["files"]:
        path = Path(file["path"])
        if not path.is_relative_to(directory):
            continue
        if file.get("state") == "directory":
            path.mkdir()
        else:
            path.write_text(file.get("content") or file["secret"])
    return [one.replace("/var/lib/prometheus", str(directory)) for one in role["arguments"]]


@pytest.mark.parametrize("prefix", ["", pytest.param("/prometheus", marks=pytest.mark.nightly)])
def test_runbook_link_of_each_alert_opens_at_its_section(tmp_path: Path, prefix: str) -> None:
    port = free_port()
    url = f"http://127.0.0.1:{port}{prefix}"
    proxied = {"minio_prometheus_external_url": f"{url}/"} if prefix else {}
    arguments = install(tmp_path, {"minio_prometheus_port": port, **proxied})
    browser = requests.Session()
    browser.auth, browser.trust_env = LOGIN, False

    def active() -> dict[str, str]:
        try:
            alerts = browser.get(f"{url}/api/v1/alerts", timeout=10).json()["data"]["alerts"]
        except requests.RequestException:
            return {}
        return {one["labels"]["alertname"]: one["annotations"]["runbook_url"] for one in alerts}

    with subprocess.Popen([program("prometheus", "prometheus"), *arguments]) as process:
        try:
            assert eventually(lambda: "MinioNodeDown" in active())
            link = active()["MinioNodeDown"].removesuffix("#minionodedown")
            assert link.startswith(url)
            page = browser.get(link, timeout=10)
            groups = browser.get(f"{url}/api/v1/rules?type=alert", timeout=10).json()["data"][
                "groups"
            ]
        finally:
            process.kill()

    assert page.status_code == 200 and page.headers["Content-Type"].startswith("text/html")
    sections = {name: f"#{anchor}" for anchor, name in re.findall(r'id="(\w+)">(\w+)', page.text)}
    links = {
        rule["name"]: rule["annotations"]["runbook_url"] for one in groups for rule in one["rules"]
    }
    assert links == {name: link + anchor for name, anchor in sections.items()}
    assert set(re.findall(r'href="(?!https:)([^"]+)"', page.text)) <= set(sections.values())
