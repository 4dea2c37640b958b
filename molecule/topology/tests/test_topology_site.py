"""The cluster that test_topology_growth.py leaves gets a public certificate, and the site's own Prometheus."""

from __future__ import annotations

import json
import re
import socket
import ssl
import subprocess

import pytest
import requests
from test_topology import green
from test_topology_growth import MORE, WIDE, run  # noqa: F401

from tests.support import ROOT
from tests.support.network import free_port
from tests.support.packages import from_suite
from tests.support.scenario.hosts import PLAN, container, ssh
from tests.support.waiting import eventually

NAME, BALANCERS = "s3.public.test", ("lb1", "minio1", "minio2")
ADDRESS = {name: host["address"] for name, host in PLAN["hosts"].items()}
PEBBLE = {
    "listenAddress": ":14000",
    "managementListenAddress": ":15000",
    "certificate": "/etc/minio/certs/public.crt",
    "privateKey": "/etc/minio/certs/private.key",
    "httpPort": 80,
    # Debian 12's certbot renews below 30 days, so each of its runs gets a new certificate.
    "certificateValidityPeriod": 10 * 86400,
}
GUIDE = (ROOT / "docs/monitoring.md").read_text()


def sh(host: str, script: str, stdin: str = "") -> None:
    done = ssh(host, "sh", "-ec", script, stdin=stdin)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.fixture
def site(run, tmp_path):  # noqa: F811
    shared = {
        "minio_lb_acme_names": [NAME],
        "minio_lb_acme_email": "ops@example.com",
        "minio_lb_acme_url": f"https://{ADDRESS['lb1']}:14000/dir",
    }
    (file := tmp_path / "site.json").write_text(
        json.dumps({"all": {"vars": shared}, "minio_lb": {"hosts": dict.fromkeys(BALANCERS)}})
    )
    return lambda playbook, *more: run([MORE, WIDE], playbook, "-i", str(file), *more)


def test_public_certificate_is_renewed_while_a_host_is_down(cluster, site, tmp_path):
    def serial(host: str, port: int = 9000) -> str:
        try:
            with public.wrap_socket(
                socket.create_connection((ADDRESS[host], port), 20), server_hostname=NAME
            ) as link:
                link.sendall(f"GET /health HTTP/1.0\r\nHost: {NAME}\r\n\r\n".encode())
                return link.getpeercert()["serialNumber"] if b" 200 " in link.recv(20) else ""
        except OSError:
            return ""

    def order(host: str) -> None:
        before = serial(host)
        sh(host, "systemctl start minio-lb-acme || ! journalctl -n 30 -u minio-lb-acme")
        assert eventually(lambda: serial(host) not in ("", before), 90)

    def private_ca_serves() -> bool:
        return all(
            requests.get(f"https://{ADDRESS[host]}:9000/health", verify=cluster.ca, timeout=30).ok
            for host in BALANCERS
        )

    # The CA does not run yet.
    assert f"got no certificate for {NAME}" in green(site("deploy")).text
    assert private_ca_serves()
    unverified = site("verify")
    assert (
        unverified.status != 0
        and f"lb1 has no valid public certificate for {NAME}" in unverified.text
    )

    start = "systemd-run -u pebble -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 -E PEBBLE_AUTHZREUSE=0 pebble -config /run/pebble.json"
    sh(
        "lb1",
        f"cat > /run/pebble.json; apt-get install -qy pebble; echo {ADDRESS['lb1']} {NAME} >> /etc/hosts; {start}",
        json.dumps({"pebble": PEBBLE}),
    )
    assert eventually(lambda: ssh("lb1", "ss", "-Hltn", "sport = 15000").stdout, 90)
    public = ssl.create_default_context(
        cadata=requests.get(
            f"https://{ADDRESS['lb1']}:15000/roots/0", verify=cluster.ca, timeout=30
        ).text
    )
    for host in BALANCERS:
        sh(
            host,
            "cat /etc/minio/certs/CAs/ca.crt >> /etc/ssl/certs/ca-certificates.crt; systemctl is-active minio-lb-acme.timer",
        )
    # No file has changed, but the certificate is missing.
    green(site("deploy", "--tags", "lb"))
    assert eventually(lambda: all(map(serial, BALANCERS)), 90)
    assert green(site("deploy", "--tags", "lb")).changed() == []
    assert private_ca_serves() and serial("lb1", 9010) == serial("lb1")

    subprocess.run(["docker", "pause", container("minio1")], check=True)
    try:
        assert eventually(lambda: serial("minio2"), 90)
        order("minio2")
    finally:
        subprocess.run(["docker", "unpause", container("minio1")], check=True)

    sh(
        "lb1",
        "systemctl stop pebble; if systemctl start minio-lb-acme; then exit 1; fi; systemctl restart nginx",
    )
    assert eventually(lambda: serial("lb1"), 90)


def test_own_prometheus_loads_the_exported_files_and_ignores_its_other_targets(site, tmp_path):
    def query(text: str) -> list:
        try:
            return requests.get(f"{api}/query", {"query": text}, timeout=30).json()["data"][
                "result"
            ]
        except requests.RequestException:
            return []

    (group := tmp_path / "group.yml").write_text(
        re.search(r"(?s)yaml\n(minio_exporters:.*?)```", GUIDE)[1]
    )
    told = {
        "minio_prometheus_export_dir": str(tmp_path),
        "minio_server_networks": [PLAN["subnet"].replace("0/24", "1")],
    }
    green(site("monitoring", "-i", str(group), "-e", json.dumps(told)))
    (config := tmp_path / "prometheus.yml").write_text(
        re.search(r"(?s)yaml\n(scrape_config_files:.*?)```", GUIDE)[1]
        + "global: {evaluation_interval: 5s, scrape_interval: 5s}\n"
        + f"scrape_configs: [{{job_name: node, static_configs: [{{targets: ['127.0.0.1:{free_port()}']}}]}}]\n"
    )
    address = f"127.0.0.1:{free_port()}"
    api = f"http://{address}/api/v1"
    binary = from_suite("prometheus", "forky") / "usr/bin/prometheus"
    with subprocess.Popen(
        [
            binary,
            f"--config.file={config}",
            f"--storage.tsdb.path={tmp_path}/data",
            f"--web.listen-address={address}",
        ]
    ) as process:
        try:
            # Six jobs on four nodes, and five node exporters.
            assert eventually(lambda: query("sum(up) == 29"), 180), query("up == 0")
            lifetimes = 'oracle1_minio_certificate_lifetime_seconds{endpoint="public"}'
            assert eventually(lambda: len(query(lifetimes)) == 3, 120)
            assert query('ALERTS{endpoint="public"}') == []
            assert query("minio:erasure_set:write_margin") and query("up == 0")
            assert query('ALERTS{alertname="MinioTargetDown"}') == []
            groups = requests.get(f"{api}/rules", timeout=30).json()["data"]["groups"]
            assert {rule["health"] for group in groups for rule in group["rules"]} == {"ok"}
            assert (
                requests.get(f"{api}/status/buildinfo", timeout=30)
                .json()["data"]["version"]
                .startswith("3.")
            )
        finally:
            process.terminate()
