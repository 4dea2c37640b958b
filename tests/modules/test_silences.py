# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests on a real Alertmanager that a planned node stop silences that node's alerts."""

from __future__ import annotations

import json
import shutil
import subprocess
import urllib.request
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any, Callable

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import silences
from tests.support.network import free_port
from tests.support.waiting import eventually

# A shell script that starts Alertmanager from its unpacked package. It copies the templates to
# /usr/share in a private mount namespace, because Alertmanager expects them there.
START = 'mount -t tmpfs none /usr/share; cp -r "$0" /usr/share/; exec "$@"'


@pytest.fixture
def ask(tmp_path: Path) -> Iterator[Callable[..., Any]]:
    """Start Alertmanager, and yield ask(path, body) -> the JSON response of its API."""
    port, package = free_port(), Path(shutil.which("amtool") or "").resolve().parents[1]
    (tmp_path / "alertmanager.yml").write_text("route: {receiver: a}\nreceivers: [{name: a}]\n")
    process = subprocess.Popen(
        [
            *("unshare", "--mount", "sh", "-ec", START, package / "share/prometheus"),
            package / "bin/prometheus-alertmanager",
            f"--config.file={tmp_path}/alertmanager.yml",
            f"--storage.path={tmp_path}",
            f"--web.listen-address=127.0.0.1:{port}",
            "--cluster.listen-address=",
        ],
        stderr=subprocess.DEVNULL,
    )

    def call(path: str, body: Any = None) -> Any:
        request = urllib.request.Request(
            f"http://127.0.0.1:{port}/api/v2/{path}",
            None if body is None else json.dumps(body).encode(),
            {"Content-Type": "application/json"},
        )
        with urllib.request.urlopen(request, timeout=10) as answer:
            return json.loads(answer.read() or "null")

    def answers() -> bool:
        try:
            return bool(call("status"))
        except OSError:
            return False

    try:
        assert eventually(answers)
        yield call
    finally:
        process.kill()
        process.wait()


def test_alertmanager_silences_only_the_alerts_of_a_stopped_node(ask: Callable[..., Any]) -> None:
    def tell(hours: float) -> None:
        asked = [{"__minio_power_monitor": "minio3", "json": ask("silences")}]
        for sent in silences.due(asked, "oracle1", ["minio2"], False, hours):
            ask("silences", sent["silence"])

    tell(24)
    tell(48)
    kept = {silence["id"]: silence["status"]["state"] for silence in ask("silences")}
    assert list(kept.values()) == ["active"] * 3
    down = [
        {"labels": {"alertname": "MinioNodeDown", "cluster": "oracle1", "node": node}}
        for node in ("minio1", "minio2")
    ]
    ask("alerts", down)

    def sent() -> list[str]:
        return [alert["labels"]["node"] for alert in ask("alerts?silenced=false")]

    assert eventually(lambda: len(ask("alerts")) == 2 and sent() == ["minio1"])

    # Simulate that the node has started again. Its existing silences must be shortened to a few minutes, not replaced by new
    # ones.
    tell(0)
    ends = {one["id"]: datetime.fromisoformat(one["endsAt"]) for one in ask("silences")}
    assert ends.keys() == kept.keys()
    assert max(ends.values()) < datetime.now(timezone.utc) + timedelta(minutes=6)
