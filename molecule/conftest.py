"""The scenarios' fixtures, and the choice of their shared tests. The helpers are in tests/support/scenario."""

from __future__ import annotations

import hashlib
import socket
import time

import pytest
import testinfra

from tests.support import ROOT
from tests.support.scenario.cluster import Cluster, new_bucket
from tests.support.scenario.hosts import (
    DOCKER,
    DOMAIN,
    IS_LOOKALIKE,
    LAB,
    MONITOR,
    NODES,
    SCENARIO,
    SHARED,
    VARIABLES,
    container,
    ssh,
)

RESULTS = ROOT / f"build/reports/molecule-{SCENARIO}.log"
# Maps a test file in molecule/shared/tests to whether it runs in the current Molecule scenario. Unlisted files always run.
APPLIES = {
    "test_25_address.py": "minio_lb_address" in VARIABLES,
    "test_26_vpn.py": "minio_vpn" in VARIABLES,
    "test_36_verbose_run.py": SCENARIO in ("full", "debian13"),
    "test_70_monitoring.py": bool(MONITOR),
    "test_71_grafana.py": bool(MONITOR),
    "test_72_console.py": bool(MONITOR),
    "test_86_os_updates.py": IS_LOOKALIKE,
    "test_95_life.py": IS_LOOKALIKE,
}
# The scenario `debian13` runs the nightly tests of these files only. The others depend on neither the distribution nor the network.
NIGHTLY_ON_DEBIAN_13 = {
    "test_10_hosts.py",
    "test_21_rules.py",
    "test_22_firewall.py",
    "test_36_verbose_run.py",
    "test_70_monitoring.py",
    "test_90_destroy.py",
}
collect_ignore = [
    str(path)
    for path in (ROOT / "molecule/shared/tests").glob("test_*.py")
    if not APPLIES.get(path.name, True)
]


def pytest_sessionstart(session: pytest.Session) -> None:
    if DOCKER and not session.config.option.collectonly:
        if ssh(NODES[0], "test", "-e", "/etc/default/minio").returncode:
            pytest.exit(f"{NODES[0]} has no MinIO. Run `molecule converge` first.", 2)
    RESULTS.parent.mkdir(parents=True, exist_ok=True)
    RESULTS.write_text("")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    if SCENARIO == "debian13":
        items[:] = [
            item
            for item in items
            if item.path.name in NIGHTLY_ON_DEBIAN_13 or not item.get_closest_marker("nightly")
        ]
    # The numbers in the files' names give one order to the shared tests and the scenario's own.
    items.sort(key=lambda item: item.path.name)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Log each result immediately, because Molecule shows pytest's output only after the last test."""
    if report.when == "call" or report.outcome != "passed":
        with RESULTS.open("a") as log:
            print(
                f"{time.strftime('%H:%M:%S')} {report.outcome} in {report.duration:.0f} s: {report.nodeid}",
                *([report.longreprtext] if report.failed else []),
                sep="\n",
                file=log,
            )


@pytest.fixture(scope="session")
def cluster() -> Cluster:
    return Cluster()


@pytest.fixture(scope="session")
def s3(cluster):
    return cluster.boto3()


@pytest.fixture
def bucket(cluster, request):
    """A bucket for one test."""
    with new_bucket(
        cluster, "t-" + hashlib.sha256(request.node.nodeid.encode()).hexdigest()[:24]
    ) as name:
        yield name


@pytest.fixture(scope="session")
def hosts():
    """The scenario's hosts as testinfra objects, by host name."""
    if DOCKER:
        return {name: testinfra.get_host(f"docker://{container(name)}") for name in LAB}
    return {
        name: testinfra.get_host(
            f"ssh://root@{spec['ansible_host']}",
            ssh_identity_file=spec["ansible_ssh_private_key_file"],
            ssh_extra_args=f"{spec['ansible_ssh_common_args']} {SHARED}",
        )
        for name, spec in LAB.items()
    }


@pytest.fixture
def names_resolve_to_the_balancer(cluster, monkeypatch):
    """Make the cluster's S3 domain and its subdomains resolve to the load balancer, as a wildcard DNS record would."""
    real = socket.getaddrinfo
    monkeypatch.setattr(
        socket,
        "getaddrinfo",
        lambda host, *rest, **more: real(
            cluster.address if str(host).endswith(DOMAIN) else host, *rest, **more
        ),
    )
