# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificates that are signed in advance, and the script that installs them on a host."""

from __future__ import annotations

import json
import runpy
import subprocess
import time
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca, schedule

RENEW = runpy.run_path(str(Path(__file__).parents[3] / "roles/minio_tls/files/minio_renew.py"))[
    "renew"
]
SETTINGS = {"years": 5, "days": 365, "renew_before": 60}


def ca(generation: int = 1) -> dict[str, str]:
    made = private_ca.derived("a master secret of these tests alone", "oracle1", generation)
    return {"certificate": made.certificate, "key": made.key}


def openssl(folder: Path, arguments: str) -> int:
    return subprocess.run(
        ["openssl", *arguments.split()], cwd=folder, capture_output=True, check=False
    ).returncode


@pytest.fixture
def host(tmp_path: Path) -> Path:
    (tmp_path / "ca.pem").write_text("\n".join(ca().values()))
    request = "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=minio1 -addext subjectAltName=DNS:s3.example.com"
    assert openssl(tmp_path, f"{request} -days 365 -CA ca.pem -keyout node.key -out node.crt") == 0
    (tmp_path / "schedule.json").write_text(
        schedule.signed((tmp_path / "node.crt").read_text(), ca(), SETTINGS, time.time())
    )
    return tmp_path


def test_certificate_has_59_days_left_at_the_end_of_each_period_for_five_years(host: Path) -> None:
    starts = [
        entry["start"] for entry in json.loads((host / "schedule.json").read_text())["certificates"]
    ]
    assert starts[-1] > time.time() + 5 * 365 * 86400
    # The last one stands for a clock that was far ahead, and is corrected.
    for now in [
        *(start + offset for start in starts[1:] for offset in (-1, 0)),
        int(time.time()) + 600,
    ]:
        RENEW(host, [], now)
        for client in (now - 300, now + 59 * 86400):
            assert (
                openssl(
                    host,
                    f"verify -CAfile ca.pem -attime {client} -verify_hostname s3.example.com node.crt",
                )
                == 0
            )


def test_schedule_is_kept_until_it_is_short_or_the_settings_change(host: Path) -> None:
    text, later = (host / "schedule.json").read_text(), time.time() + 330 * 86400
    RENEW(host, [], later)
    installed = (host / "node.crt").read_text()
    assert schedule.is_current(text, installed, SETTINGS, later)
    assert not schedule.is_current(text, installed, SETTINGS, later + schedule.YEAR)
    assert not schedule.is_current(text, installed, {**SETTINGS, "days": 90}, later)
    assert not schedule.is_current(text[:-9], installed, SETTINGS, later)


def test_certificate_that_the_schedule_lacks_is_not_replaced(host: Path) -> None:
    (host / "node.crt").write_text("from a new CA")
    RENEW(host, [], time.time() + schedule.YEAR)
    assert (host / "node.crt").read_text() == "from a new CA"


def test_certificate_of_another_ca_gets_no_successors(host: Path) -> None:
    with pytest.raises(ValueError, match="issuer"):
        schedule.signed((host / "node.crt").read_text(), ca(2), SETTINGS, time.time())
