"""Certificates are renewed without a restart, by a playbook and by the hosts themselves."""

from __future__ import annotations

import contextlib
import socket
import ssl
import time
import warnings
from unittest import mock

import pytest
import requests

from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca, schedule
from tests.support.collection.credentials import CLUSTER, MASTER, secret
from tests.support.load import Load
from tests.support.scenario.health import invocation, wait_until
from tests.support.scenario.hosts import API, BALANCER, LAB, MONITOR, NODES, PATIENCE, ssh
from tests.support.scenario.playbooks import play


def served_certificate(cluster, host: str, port: int) -> bytes:
    context = ssl.create_default_context(cafile=cluster.ca)
    with socket.create_connection((LAB[host]["ansible_host"], port), timeout=10 * PATIENCE) as link:
        with context.wrap_socket(link, server_hostname=LAB[host]["ansible_host"]) as secured:
            return secured.getpeercert(binary_form=True)


@contextlib.contextmanager
def renewal(cluster):
    """Afterwards, MinIO and nginx must serve new certificates, and MinIO must not have restarted."""
    services = [*((node, API) for node in NODES), (BALANCER, 9000)]
    before = {service: served_certificate(cluster, *service) for service in services}
    processes = [invocation(node) for node in NODES]
    yield
    wait_until(
        "every host serves a new certificate",
        lambda: all(
            served_certificate(cluster, *service) != before[service] for service in services
        ),
    )
    assert [invocation(node) for node in NODES] == processes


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
