"""A feature that is switched off leaves the hosts, and returns when it is switched on."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.changes import footprint, holders
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import ssh
from tests.support.scenario.playbooks import succeeds

pytestmark = pytest.mark.nightly


def test_disabling_features_removes_their_services_from_the_host():
    switches = {
        "minio_lb_address": "",
        "minio_watchdog_enabled": False,
        "minio_firewall": "none",
        "minio_server_auto_heal": False,
        "minio_server_scrub_days": 0,
    }
    gone = {
        *("minio-lb-address.service", "minio-lb-clients.service", "minio-lb-watch.service"),
        *("minio-watchdog.service", ":9146"),
        *("minio-firewall.service", "table inet oracle1_minio"),
        "minio-healer.service",
    }
    before = footprint("minio2")
    try:
        assert succeeds("deploy", "-e", json.dumps(switches)).changed()
        assert footprint("minio2") == before - gone and gone <= before
        assert holders() == []
        assert succeeds("deploy", "--tags", "lb", "-e", json.dumps(switches)).changed() == []
    finally:
        succeeds("deploy")
    assert footprint("minio2") == before
    wait_until("one host holds the VIP again", lambda: len(holders()) == 1, seconds=10)


def test_resetting_variables_to_their_defaults_restores_the_original_config_files():
    def files() -> set[str]:
        places = "/etc/default/minio /etc/minio* /etc/systemd/system /etc/sysctl.d /etc/tmpfiles.d"
        script = f"find {places} -type f ! -name '*.previous' -exec sha256sum {{}} +"
        return set(ssh("minio2", "sh", "-c", script).stdout.splitlines())

    switches = {
        "minio_watchdog_fence": True,
        "minio_server_tuning": False,
        "minio_server_inline_objects": False,
    }
    before = files()
    succeeds("deploy", "-e", json.dumps(switches))
    changed = " ".join(before - files())
    succeeds("deploy")
    assert files() == before
    for path in ("/etc/minio_watchdog.json", "/etc/sysctl.d/", "/etc/default/minio"):
        assert path in changed
