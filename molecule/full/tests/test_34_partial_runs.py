"""Runs with --limit, --tags or an SSH tunnel on an installed cluster."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.hosts import API, LAB, NODES, ssh
from tests.support.scenario.playbooks import play


@pytest.mark.nightly
def test_controller_can_reach_the_minio_api_through_an_ssh_tunnel():
    host = LAB[NODES[0]]
    ssh_alone = f"ssh -i {host['ansible_ssh_private_key_file']} {host['ansible_ssh_common_args']} -W %h:%p root@{host['ansible_host']}"
    # The controller cannot resolve the endpoint's host name, so the run succeeds only through the SSH tunnel.
    asked = {
        "minio_api_proxy_command": ssh_alone,
        "minio_api_endpoint": [f"https://{NODES[1]}:{API}"],
    }
    run = play("verify", "-e", json.dumps(asked))
    assert run.status == 0, run.text[-3000:]


@pytest.mark.nightly
def test_playbook_enables_the_minio_systemd_unit_again_if_it_was_disabled():
    ssh(NODES[0], "systemctl", "disable", "minio")
    run = play("deploy", "--tags", "minio_server_service")
    assert run.status == 0 and len(run.changed()) == 1, run.text[-3000:]
    assert ssh(NODES[0], "systemctl", "is-enabled", "minio").stdout.strip() == "enabled"


@pytest.mark.nightly
@pytest.mark.parametrize(
    "part",
    [
        ("--limit", NODES[0]),
        *(("--tags", tag) for tag in ("tls", "server", "client", "lb", "watchdog")),
        *(("--tags", tag) for tag in ("configure", "monitoring", "verify")),
    ],
    ids=" ".join,
)
def test_run_with_limit_or_tags_changes_nothing_on_an_installed_cluster(part):
    run = play("site", *part)
    assert run.status == 0 and run.changed() == [], run.text[-3000:]
