"""What an inventory for release 0.1.0 says goes on to count, or is refused with the way across."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import options

ROOT = Path(__file__).parents[3]
TABLE = options.former()


def judge(**values: Any) -> tuple[list[str], list[str]]:
    return options.judge({"minio1": options.collect(values)}, {"minio_server": ["minio1"]})


@pytest.mark.parametrize(("old", "new"), TABLE["renamed"].items())
def test_another_name_is_said(old: str, new: str) -> None:
    limit = options.known().get(f"{new}.{old.removeprefix('minio_prometheus_')}")
    value = limit["default"] if limit else "a value"
    ((), (warning,)) = map(tuple, judge(**{old: value}))
    assert f"{old} is called {new} today" in warning


def test_what_cannot_be_kept_is_refused_with_its_value_and_the_way_across() -> None:
    problems, warnings = judge(
        minio_lb_tls=False, minio_care_secret_key="s3cret", minio_lb_tries=5, minio_tls_ca_dir="/ca"
    )
    assert problems == [
        "minio_care_secret_key is set, which has no effect since release 1.0.0; remove it: "
        "all roles sign in with minio_api_access_key and minio_api_secret_key",
        "minio_lb_tls is False, which has no effect since release 1.0.0; remove it: "
        "minio_tls_source decides for clients, nodes and monitoring alike whether there is TLS",
    ]
    assert warnings == [
        "the collection decides what minio_lb_tries said in release 0.1.0; remove the line"
    ]


def test_playbooks_without_preflight_refuse_it_too(tmp_path: Path) -> None:
    inventory = {
        "minio_server": {
            "hosts": {"minio1": {"ansible_host": "192.0.2.11"}},
            "vars": {"minio_master_secret": "a master secret of the tests, long enough"},
        }
    }
    (tmp_path / "hosts.yml").write_text(json.dumps(inventory))
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "playbooks/status.yml",
            "-i",
            str(tmp_path / "hosts.yml"),
            "-e",
            "minio_care_endpoint=https://192.0.2.11:9000",
        ],
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
    )
    assert done.returncode != 0
    told = " ".join(done.stdout.split())
    assert "minio_care_endpoint has no effect since release 1.0.0" in told, done.stdout
    assert "minio_api_endpoint" in told
