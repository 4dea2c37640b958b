"""The check `services` of verify.yml, from systemd's output to the message."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._converge import services
from ansible_collections.oracle1.minio.plugins.module_utils._facts import membership
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify_services

RUNS = "ActiveState=active\nSubState=running\nUnitFileState=enabled"
ABSENT = "ActiveState=inactive\nSubState=dead\nUnitFileState="
RESTARTS = "ActiveState=activating\nSubState=auto-restart\nUnitFileState=enabled\nResult="


@pytest.fixture
def probe(tmp_path, monkeypatch):
    monkeypatch.setattr(membership, "BACKUP_HOST", str(tmp_path / "host"))

    def probe(watchdog=RUNS, timer=ABSENT, recorded=""):
        (tmp_path / "host").write_text(f"{recorded}\n")
        shown = f"{watchdog}\n\n{timer}\n\n{ABSENT}\n"
        return {"services": services.state(lambda _argv: shown, ["minio-watchdog.service"])}

    return probe


@pytest.mark.parametrize(
    ("shown", "fault"),
    [
        (RUNS, ""),
        (f"{RESTARTS}success", ""),
        (f"{RESTARTS}exit-code", "not running"),
        (RUNS.replace("=active", "=failed"), "not running"),
        (RUNS.replace("enabled", "disabled"), "disabled"),
        (ABSENT, "not installed"),
    ],
)
def test_unit_must_run_and_be_enabled(probe, shown, fault):
    (found,) = verify_services.check_services({"a": probe(), "b": probe(shown), "c": None})
    failure = f"minio-watchdog.service is {fault} on b; run site.yml"
    success = "those besides MinIO run on a, b"
    assert (found["ok"], found["detail"]) == (not fault, failure if fault else success)


@pytest.mark.parametrize(
    ("first", "second", "ok", "detail"),
    [
        ({"timer": RUNS, "recorded": "a"}, {"recorded": "a"}, True, "scheduled on a"),
        ({"timer": RUNS}, {}, True, "scheduled on a"),
        ({}, {"recorded": "a"}, False, "the backup timer is not installed on a"),
        ({"recorded": "c"}, {"recorded": "c"}, True, "scheduled on c"),
    ],
    ids=["scheduled", "earlier release", "reinstalled", "excluded by --limit"],
)
def test_recorded_backup_host_must_have_the_timer(probe, first, second, ok, detail):
    (found,) = verify_services.check_services({"a": probe(**first), "b": probe(**second)})
    assert found["ok"] is ok and detail in found["detail"]
