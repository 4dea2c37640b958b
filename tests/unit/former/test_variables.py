"""Variables from version 0.1.0 of this collection still work, or are rejected with an error that names their replacement."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import former, options, specs

ROOT = Path(__file__).parents[3]
TABLE = former.former()


def check(**values: Any) -> tuple[list[str], list[str]]:
    return options.check({"minio1": options.collect(values)}, {"minio_server": ["minio1"]})


@pytest.mark.parametrize(("old", "new"), TABLE["renamed"].items())
def test_renamed_variable_gives_a_warning_with_its_new_name(old: str, new: str) -> None:
    limit = specs.known().get(f"{new}.{old.removeprefix('minio_prometheus_')}")
    value = limit["default"] if limit else "a value"
    ((), (warning,)) = map(tuple, check(**{old: value}))
    assert f"{old} was renamed to {new}" in warning


def test_error_for_an_obsolete_variable_names_its_replacement() -> None:
    problems, warnings = check(
        minio_lb_tls=False, minio_care_secret_key="s3cret", minio_lb_tries=5, minio_tls_ca_dir="/ca"
    )
    secret, tls = problems
    assert secret.startswith("minio_care_secret_key is set") and "minio_api_secret_key" in secret
    assert "s3cret" not in secret
    assert tls.startswith("minio_lb_tls is False") and "minio_tls_source" in tls
    (ignored,) = warnings
    assert ignored.startswith("minio_lb_tries") and "remove" in ignored


def test_playbooks_that_skip_preflight_also_reject_obsolete_variables(tmp_path: Path) -> None:
    inventory = {
        "minio_server": {
            "hosts": {"minio1": {"ansible_host": "127.0.0.1"}},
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
            "minio_care_endpoint=https://127.0.0.1:9000",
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
