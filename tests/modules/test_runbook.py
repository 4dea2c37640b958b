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


def install(directory: Path, variables: dict[str, Any]) -> list[str]:
    """Write the role's files for /etc/prometheus into `directory`, and return its arguments for Prometheus."""
    given = variables | {
        "groups": {"minio_server": ["minio1"], "minio_monitoring": ["minio1"]},
        "ansible_play_hosts": ["minio1"],
        "ansible_play_hosts_all": ["minio1"],
        "ansible_host": "127.0.0.1",
        "minio_address": "127.0.0.1",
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
    }
    # A process of its own: the dry run starts Ansible's loader, which must come before any import of the collection.
    command = [sys.executable, "-m", "tests.meta.prometheus_files", directory, json.dumps(given)]
    return json.loads(subprocess.check_output(command, cwd=ROOT))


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
