"""Playbook runs on a live cluster: idempotence, certificate renewal without a restart, and rejection of unsafe
changes.
"""

from __future__ import annotations

import contextlib
import json
import socket
import ssl
import time
import warnings
from unittest import mock

import pytest
import requests
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca, schedule
from tests.support.collection.credentials import CLUSTER, MASTER, secret
from tests.support.load import Load, repeating
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import API, BALANCER, LAB, MONITOR, NODES, PATIENCE, ssh
from tests.support.scenario.playbooks import play


def process(node: str) -> str:
    return ssh(node, "systemctl", "show", "minio", "-p", "InvocationID", "--value").stdout.strip()


def served_certificate(cluster, host: str, port: int) -> bytes:
    context = ssl.create_default_context(cafile=cluster.ca)
    with socket.create_connection((LAB[host]["ansible_host"], port), timeout=10 * PATIENCE) as link:
        with context.wrap_socket(link, server_hostname=LAB[host]["ansible_host"]) as secured:
            return secured.getpeercert(binary_form=True)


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


@pytest.mark.nightly
def test_check_mode_on_a_converged_cluster_reports_no_changes():
    """Covers --check only. Molecule's idempotence step verifies that a real run reports no changes."""
    run = play("site", "--check", "--diff")
    assert run.status == 0, run.text[-3000:]
    assert run.changed() == []


@contextlib.contextmanager
def renewal(cluster):
    """Afterwards, MinIO and nginx must serve new certificates, and MinIO must not have restarted."""
    services = [*((node, API) for node in NODES), (BALANCER, 9000)]
    before = {service: served_certificate(cluster, *service) for service in services}
    processes = [process(node) for node in NODES]
    yield
    wait_until(
        "every host serves a new certificate",
        lambda: all(
            served_certificate(cluster, *service) != before[service] for service in services
        ),
    )
    assert [process(node) for node in NODES] == processes


@pytest.mark.nightly
def test_certificates_are_renewed_without_a_restart(cluster):
    with renewal(cluster):
        run = play(
            "deploy",
            "--tags",
            "tls,lb",
            "-e",
            "minio_tls_validity_days=400",
            "-e",
            "minio_tls_renew_before_days=390",
        )
        assert run.status == 0, run.text[-3000:]
    # Return to the inventory's settings, and let Grafana load the certificate.
    assert play("site").status == 0


def renew_from_the_schedule(start: float, end: float) -> None:
    """Stand in for the passing time: give each host a successor with these dates, and run the timer's service."""
    ca = private_ca.derived(MASTER, CLUSTER, 1)
    settings = {"years": 5, "days": 1, "renew_before": 0}
    for host in LAB:
        current = ssh(host, "cat", "/etc/minio/certs/node.crt").stdout
        with mock.patch.object(schedule, "_periods", return_value=[(int(start), int(end))]):
            text = schedule.signed(
                current, {"certificate": ca.certificate, "key": ca.key}, settings, 0
            )
        assert ssh(host, "systemctl", "is-active", "minio-renew.timer").returncode == 0
        ssh(host, "tee", "/etc/minio/certs/schedule.json", stdin=text)
        assert ssh(host, "systemctl", "start", "minio-renew.service").returncode == 0


@pytest.mark.nightly
def test_hosts_renew_by_themselves_and_expired_certificates_alert_and_recover(cluster):
    with (
        Load(
            cluster.endpoint, cluster.access_key, cluster.secret_key, ca=cluster.ca, rate=5
        ) as load,
        renewal(cluster),
    ):
        renew_from_the_schedule(time.time(), time.time() + 365 * 86400)
    assert load.report().problems() == []
    load.remove()

    renew_from_the_schedule(time.time() - 600, time.time() - 60)
    # New connections, as after a reboot.
    for node in NODES:
        ssh(node, "systemctl", "restart", "--no-block", "minio")
    with pytest.raises(ssl.SSLCertVerificationError, match="expired"):
        wait_until(
            "nginx serves the expired certificate",
            lambda: not served_certificate(cluster, BALANCER, 9000),
        )
    if MONITOR:
        ssh(MONITOR, "systemctl", "restart", "prometheus-alertmanager")
        url = f"https://{LAB[MONITOR]['ansible_host']}:9093/api/v2/alerts"

        def alerted() -> bool:
            with (
                contextlib.suppress(requests.ConnectionError),
                warnings.catch_warnings(action="ignore"),
            ):
                return (
                    "MinioNodeDown"
                    in requests.get(
                        url, auth=("oracle1", secret("prometheus")), verify=False, timeout=10
                    ).text
                )
            return False

        wait_until("Alertmanager has the alert", alerted, 180)
    run = play("site")
    assert run.status == 0, run.text[-3000:]


@pytest.mark.nightly
def test_custom_admin_user_runs_all_playbooks_with_root_access_disabled(cluster, tmp_path):
    """The admin user is set up as docs/credentials.md describes."""

    def variables(root_access: bool, **more: str) -> str:
        manifest = {
            "users": [{"name": "alice", "policies": ["consoleAdmin"]}],
            "config": [{"name": "api", "settings": {"root_access": root_access}}],
        }
        path = tmp_path / f"{root_access}{len(more)}.json"
        path.write_text(json.dumps({"minio_configure_manifest_administrators": manifest, **more}))
        return f"@{path}"

    alice = {
        "minio_api_access_key": "alice",
        "minio_api_secret_key": "{{ lookup('oracle1.minio.secret', 'user:alice') }}",
    }
    run = play("configure", "-e", variables(True))
    assert run.status == 0, run.text[-3000:]
    run = play("site", "-e", variables(False, **alice))
    assert run.status == 0, run.text[-3000:]
    try:
        with pytest.raises(ClientError, match="AccessKeyDisabled|disabled"):
            cluster.boto3().list_buckets()
        for arguments in (["site"], ["site", "--check"], ["report"], ["backup"], ["restart"]):
            run = play(*arguments, "-e", variables(False, **alice))
            assert run.status == 0, run.text[-3000:]
            assert arguments[0] != "site" or run.changed() == []
    finally:
        run = play("configure", "-e", variables(True, **alice))
    assert run.status == 0, run.text[-3000:]
    assert cluster.boto3().list_buckets()["Buckets"]
    assert play("deploy", "--tags", "client").status == 0


@pytest.mark.nightly
def test_wrong_master_secret_is_rejected_before_any_change():
    """The CA is derived from the master secret. With a wrong secret, nodes would get certificates that the other nodes do not trust."""
    run = play("deploy", "-e", "minio_master_secret=the-secret-of-somebody-else-entirely-0815")
    assert (
        run.status != 0
        and "trust another CA than this inventory's" in run.text
        and "minio_master_secret" in run.text
    )
    assert run.changed() == []


@pytest.fixture
def reading(s3, bucket):
    """Read an object in a loop through the load balancer. Any error fails the test."""
    s3.put_object(Bucket=bucket, Key="kept", Body=b"served")
    bodies = set()
    with repeating(
        lambda _: bodies.add(s3.get_object(Bucket=bucket, Key="kept")["Body"].read()), pause=0.2
    ):
        yield
    assert bodies == {b"served"}


@pytest.mark.nightly
def test_invalid_server_setting_fails_the_run_before_any_node_restarts(reading):
    processes = [process(node) for node in NODES]
    try:
        # Deploy an invalid setting for which MinIO logs an error but still starts. tests/modules/test_trial.py covers
        # settings that make it exit.
        run = play(
            "deploy",
            "--tags",
            "server",
            "-e",
            json.dumps({"minio_server_settings": {"MINIO_API_REQUESTS_MAX": "many"}}),
        )
        assert run.status != 0 and "Invalid api configuration" in run.text
        assert [process(node) for node in NODES] == processes
        # The brackets keep grep from matching its own command line.
        left = [
            ssh(
                node,
                "sh",
                "-c",
                "ls -d /tmp/oracle1-tria[l]-*; grep -la oracle1-tria[l]- /proc/[0-9]*/cmdline",
            ).stdout
            for node in NODES
        ]
        assert left == ["", "", ""]
    finally:
        back = play("deploy", "--tags", "server")
    assert back.status == 0, back.text[-3000:]
    assert [process(node) for node in NODES] == processes
