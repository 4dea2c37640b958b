"""Tests of the Grafana installation. The nightly ones need the stand-in of tests/grafana."""

from __future__ import annotations

import base64
import json
import ssl
import urllib.error
import urllib.request
from typing import Any

import pytest

from tests.support.collection.credentials import ca_file, secret
from tests.support.scenario.hosts import LAB, MONITOR, ssh
from tests.support.scenario.playbooks import play

ADDRESS = (LAB[MONITOR]["ansible_host"], 3001)
GRAFANA = ("--limit", MONITOR, "--tags", "grafana")
NEW = "another-password-123"
# The versions in the stand-in repository.
OLDER, NEWER = "12.0.0", "12.1.0"


def ask(path: str, password: str = "") -> Any:
    """Call Grafana's API as the admin user."""
    given = base64.b64encode(f"admin:{password or secret('grafana')}".encode()).decode()
    request = urllib.request.Request(
        "https://{}:{}/api/{}".format(*ADDRESS, path), headers={"Authorization": f"Basic {given}"}
    )
    context = ssl.create_default_context(cafile=ca_file())
    with urllib.request.urlopen(request, timeout=20, context=context) as answer:
        return json.load(answer)


def test_grafana_loads_the_dashboards_and_can_query_prometheus():
    boards = ask("search?type=dash-db")
    assert (len(boards), {board["folderTitle"] for board in boards}) == (7, {"MinIO"})
    assert ask("dashboards/home")["dashboard"]["uid"] == "minio-overview"
    assert ask("datasources/uid/minio-prometheus/health")["status"] == "OK"


@pytest.mark.nightly
def test_timestamp_in_the_ansible_managed_variable_does_not_restart_grafana(tmp_path):
    dated = tmp_path / "dated.yml"
    dated.write_text("all: {vars: {ansible_managed: 'Written at {{ now() }}'}}")
    # Grafana's role is skipped if nothing has touched its files.
    ssh(MONITOR, "touch", "/etc/grafana")
    run = play("monitoring", *GRAFANA, "-i", str(dated))
    assert (run.status, run.changed()) == (0, []), run.text[-3000:]


@pytest.mark.nightly
def test_configuration_drift_in_grafana_ini_is_reverted():
    ssh(MONITOR, "sh", "-c", "echo '; drift' >> /etc/grafana/grafana.ini")
    assert play("monitoring", *GRAFANA).status == 0
    assert "; drift" not in ssh(MONITOR, "cat", "/etc/grafana/grafana.ini").stdout


@pytest.mark.nightly
def test_broken_grafana_data_source_fails_the_run():
    wrong = {
        "minio_grafana_prometheus_url": "https://127.0.0.1:1",
        "__minio_grafana_source_retries": 1,
    }
    failed = play("monitoring", *GRAFANA, "-e", json.dumps(wrong))
    repaired = play("monitoring", *GRAFANA)
    assert failed.status != 0 and "cannot query Prometheus" in failed.text, failed.text[-3000:]
    assert repaired.status == 0, repaired.text[-3000:]


@pytest.mark.nightly
def test_grafana_that_the_role_did_not_install_is_left_alone():
    mark = "/etc/grafana/minio_admin_password"
    ssh(MONITOR, "mv", mark, "/root/")
    run = play("monitoring", *GRAFANA)
    ssh(MONITOR, "mv", "/root/minio_admin_password", mark)
    assert (
        run.status != 0
        and "has a Grafana that this role did not install" in run.text
        and run.changed() == []
    )


@pytest.mark.nightly
def test_existing_grafana_keeps_its_default_data_source():
    sources = "/etc/grafana/provisioning/datasources"
    ssh(MONITOR, "rm", f"{sources}/minio.yml")
    ssh(
        MONITOR,
        "tee",
        f"{sources}/own.yml",
        stdin=json.dumps({"datasources": [{"name": "Own", "uid": "own", "isDefault": True}]}),
    )
    run = play("monitoring", *GRAFANA, "-e", json.dumps({"minio_grafana_install": False}))
    ssh(MONITOR, "rm", f"{sources}/own.yml")
    # The run must succeed although Grafana already has a default data source. Adding a second default would keep Grafana from
    # starting.
    assert run.status == 0, run.text[-3000:]
    assert ask("datasources/uid/minio-prometheus/health")["status"] == "OK"


def installed() -> str:
    """The version of Grafana's package."""
    return str(ssh(MONITOR, "dpkg-query", "-Wf", "${Version}", "grafana").stdout)


def upgraded() -> str:
    """Run the package manager's upgrade, for Grafana only. Return the version afterwards."""
    # `apt-get install` would name the package, and so try to override the hold.
    apt = "apt-get -s upgrade | awk '/^Inst grafana /{print $2}' | xargs -r apt-get -y install"
    done = ssh(MONITOR, "sh", "-c", apt)
    assert done.returncode == 0, done.stdout + done.stderr
    return installed()


@pytest.mark.nightly
def test_grafana_version_downgrades_and_holds_the_package_until_it_is_removed() -> None:
    def changes(*arguments: str) -> list[str]:
        run = play("monitoring", *GRAFANA, *arguments)
        assert run.status == 0, run.text[-3000:]
        return list(run.changed())

    older, newer = ("-e", f"grafana_version={OLDER}"), ("-e", f"grafana_version={NEWER}")
    assert installed() == NEWER
    changes(*newer)
    assert any(name.endswith("Install Grafana") for name in changes(*older, "--check"))
    assert installed() == NEWER
    changes(*older)
    assert (installed(), upgraded()) == (OLDER, OLDER)
    assert changes(*older) == []

    assert changes("--check") != []
    assert upgraded() == OLDER
    changes()
    assert (installed(), upgraded()) == (OLDER, NEWER)
    # The upgrade resets the modes in /etc/grafana, which later tests would see as drift.
    changes()


@pytest.mark.nightly
def test_grafana_gets_its_new_password_and_certificate_even_if_the_previous_run_failed():
    new = (
        "-e",
        json.dumps(
            {"minio_grafana_admin_password": NEW, "minio_tls_extra_names": ["grafana.oracle1.test"]}
        ),
    )
    # Stop the package repository, to check that reconfiguring an installed Grafana does not need it.
    ssh(MONITOR, "systemctl", "stop", "stand-in-packages")
    ssh(MONITOR, "chmod", "0400", "/var/lib/grafana/password")
    failed = play("monitoring", *GRAFANA, *new)
    ssh(MONITOR, "chmod", "0600", "/var/lib/grafana/password")
    assert failed.status != 0 and failed.result("Reset the admin password")["failed"]

    done = play("monitoring", *GRAFANA, "--tags", "tls", *new)
    assert done.status == 0, done.text[-3000:]
    assert ask("search", NEW)
    with pytest.raises(urllib.error.HTTPError, match="401"):
        ask("search")
    assert (
        ssl.get_server_certificate(ADDRESS).strip()
        in ssh(MONITOR, "cat", "/etc/minio/certs/public.crt").stdout
    )
