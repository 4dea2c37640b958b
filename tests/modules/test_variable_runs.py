# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables whose effect needs a real server. tests/meta/effects.yml has all variables."""

from __future__ import annotations

import json
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from tests.modules.test_playbooks import ROOT
from tests.modules.test_silences import START
from tests.support.collection.playbooks import MASTER
from tests.support.network import free_port
from tests.support.packages import program
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly


def run(folder: Path, playbook: Path, variables: dict[str, Any], status: int = 0) -> None:
    """Run a playbook on an inventory whose only host is this machine."""
    local = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "minio_master_secret": MASTER,
        "minio_tls_source": "none",
    }
    group = {"hosts": {"minio1": {"minio_address": "127.0.0.2", **local, **variables}}}
    inventory = folder / "hosts.json"
    inventory.write_text(json.dumps({"minio_server": group, "minio_monitoring": group}))
    command = [Path(sys.executable).with_name("ansible-playbook"), "-i", inventory, playbook]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stdout + done.stderr


def test_configure_without_the_lock_prunes_only_empty_unlisted_buckets(tmp_path: Path) -> None:
    with running(tmp_path) as server:
        s3 = server.boto3()
        for name in ("empty", "filled"):
            s3.create_bucket(Bucket=name)
        s3.put_object(Bucket="filled", Key="a", Body=b"a")
        variables = {
            "minio_lock": False,
            "minio_api_endpoint": [server.url],
            "minio_api_access_key": server.connection["access_key"],
            "minio_api_secret_key": server.connection["secret_key"],
            "minio_configure_manifest": {"buckets": [{"name": "listed"}]},
        }
        # A bucket that cannot be pruned fails the run.
        for prune, status, left in (
            ([], 0, "empty filled listed"),
            (["buckets"], 2, "filled listed"),
        ):
            run(
                tmp_path,
                ROOT / "playbooks/configure.yml",
                {**variables, "minio_configure_prune": prune},
                status,
            )
            assert [bucket["Name"] for bucket in s3.list_buckets()["Buckets"]] == left.split()


@pytest.fixture
def processes() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


def test_alerts_and_silences_work_on_loopback_below_a_path(
    tmp_path: Path, processes: ExitStack
) -> None:
    ports = {"prometheus": free_port(), "alertmanager": free_port()}
    variables = {
        "minio_prometheus_listen_address": "127.0.0.3",
        "minio_prometheus_port": ports["prometheus"],
        "minio_prometheus_alertmanager_port": ports["alertmanager"],
        "minio_prometheus_external_url": "https://example.com/prometheus/",
        "minio_prometheus_alertmanager_external_url": "https://example.com/alertmanager/",
        "minio_prometheus_interval": 2,
    }

    def play(task: dict[str, Any], **more: Any) -> None:
        book = [{"hosts": "all", "gather_facts": False, "tasks": [task], **more}]
        (tmp_path / "play.json").write_text(json.dumps(book))
        run(tmp_path, tmp_path / "play.json", variables)

    def start(name: str, config: Any, *command: Any) -> None:
        (tmp_path / f"{name}.yml").write_text(json.dumps(config))
        options = [
            f"--config.file={name}.yml",
            f"--web.listen-address=127.0.0.3:{ports[name]}",
            f"--web.external-url=https://example.com/{name}/",
        ]
        process = processes.enter_context(subprocess.Popen([*command, *options], cwd=tmp_path))
        processes.callback(process.kill)

    def listed(kind: str) -> list[Any]:
        url = f"http://127.0.0.3:{ports['alertmanager']}/alertmanager/api/v2/{kind}"
        try:
            with urllib.request.urlopen(url, timeout=10) as response:
                return json.load(response)
        except OSError:
            return []

    content = "{{ __minio.monitoring.config | to_json }}"
    play(
        {
            "copy": {"content": content, "dest": str(tmp_path / "rendered")},
            "vars": {"__minio_prometheus_web_password_file": "/dev/null"},
        },
        roles=[{"role": "oracle1.minio.minio_prometheus", "when": False}],
    )
    config = json.loads((tmp_path / "rendered").read_text())
    jobs = [job for job in config["scrape_configs"] if job["job_name"] in ports]
    rules = {"groups": [{"name": "a", "rules": [{"alert": "Scraped", "expr": "up == 1"}]}]}
    (tmp_path / "rules.yml").write_text(json.dumps(rules))
    alertmanager = Path(program("prometheus-alertmanager", "prometheus-alertmanager"))
    start(
        "alertmanager",
        {"route": {"receiver": "a"}, "receivers": [{"name": "a"}]},
        *("unshare", "--mount", "sh", "-ec", START, alertmanager.parents[1] / "share/prometheus"),
        *(alertmanager, "--storage.path=alerts", "--cluster.listen-address="),
    )
    start(
        "prometheus",
        {**config, "scrape_configs": jobs, "rule_files": ["rules.yml"]},
        *(program("prometheus", "prometheus"), "--storage.tsdb.path=metrics"),
    )
    assert eventually(lambda: {alert["labels"]["job"] for alert in listed("alerts")} == set(ports))

    role = {"name": "oracle1.minio.minio_operations", "tasks_from": "power/silences"}
    play(
        {"import_role": role},
        vars={"__minio_power_round": ["minio1"], "__minio_power_silent_hours": "48"},
    )
    assert [silence["status"]["state"] for silence in listed("silences")] == ["active"]
