"""CA rotation: it rejects invalid input, completes after an interruption, and does not disturb clients."""

from __future__ import annotations

import os
import re
import signal
import socket
import ssl
import subprocess
import time
from pathlib import Path

import pytest

from tests.support import ROOT
from tests.support.collection.credentials import ca_certificate
from tests.support.load import Load
from tests.support.scenario.health import healthy, invocation, wait_until
from tests.support.scenario.hosts import API, BALANCER, LAB, MONITOR, NODES, ssh
from tests.support.scenario.playbooks import command, environment, play

SERVICES = [*((node, API) for node in NODES), (BALANCER, 9000), (MONITOR, 9090), (MONITOR, 9093)]
OLD, NEW, NEWEST = (ca_certificate(generation) for generation in (1, 2, 3))
# The command-line arguments of the two rotate_ca.yml runs that docs/tls.md shows.
DOCUMENTED = [
    line.split()
    for line in re.findall(
        r"^    ansible-playbook playbooks/rotate_ca\.yml -i inventories/prod(.*)$",
        (ROOT / "docs/tls.md").read_text(),
        re.M,
    )
]
SECOND = ["-e", "minio_tls_ca_generation=2"]
# Playbook arguments that skip the waits between nodes, for tests that run no clients.
QUICK = [
    "-e",
    "__minio_server_settle_seconds=0",
    "-e",
    "minio_server_heal_timeout=0",
    "-e",
    "minio_lb_drain_timeout=0",
]


def verified(certificates: str) -> set[tuple[str, int]]:
    """Return the services whose certificate is accepted by a client that trusts only these CAs."""
    context, found = ssl.create_default_context(cadata=certificates), set()
    for host, port in SERVICES:
        address = LAB[host]["ansible_host"]
        try:
            with (
                socket.create_connection((address, port), timeout=20) as link,
                context.wrap_socket(link, server_hostname=address),
            ):
                found.add((host, port))
        except ssl.SSLCertVerificationError:
            pass
    return found


def trusted(host: str) -> str:
    return ssh(host, "cat", "/etc/minio/certs/CAs/ca.crt").stdout


def clients(cluster, tmp_path: Path, certificates: str) -> Load:
    bundle = tmp_path / "given.crt"
    bundle.write_text(certificates)
    return Load(cluster.endpoint, cluster.access_key, cluster.secret_key, ca=str(bundle), rate=15)


def noticed(load: Load) -> list[str]:
    """Return the errors that the S3 clients saw, except for the idle connections that the nginx reloads closed."""
    report = load.report()
    print(report, report.failures)
    closed = sum(
        failure.kind in ("SSLError", "ConnectionClosedError") for failure in report.failures
    )
    return report.problems(failed=min(closed, 2 * len(load.workers)))


WRONG = {
    "only some hosts": (["--limit", f"!{NODES[2]}"], f"{NODES[2]} missing"),
    "user-supplied certificates": (["-e", "minio_tls_source=files"], "must be private_ca"),
    "unknown phase": (
        ["-e", "minio_tls_rotation_until=done"],
        "use one of trusted, dropped",
    ),
}


@pytest.mark.parametrize("name", WRONG)
def test_invalid_ca_rotation_is_rejected_before_any_change(name):
    arguments, words = WRONG[name]
    run = play("rotate_ca", *SECOND, *arguments)
    assert run.status != 0 and words in run.text, run.text[-2000:]
    assert run.changed() == []


def test_deploy_playbook_does_not_rotate_the_ca():
    run = play("deploy", *SECOND)
    assert (run.status, run.changed()) == (0, []), run.text[-3000:]
    assert {trusted(host) for host in LAB} == {OLD}


def test_first_run_of_a_ca_rotation_does_not_break_clients_of_the_old_ca(cluster, tmp_path):
    before = {node: invocation(node) for node in NODES}
    with clients(cluster, tmp_path, OLD) as load:
        run = play("rotate_ca", *SECOND, *DOCUMENTED[0])
    assert run.status == 0, run.text[-3000:]
    assert noticed(load) == []
    assert {trusted(host) for host in LAB} == {OLD + NEW}
    # The playbook takes the cluster's run lock at its start, and checks the lock again before each
    # node restarts.
    locks = [
        task
        for task in run.tasks
        if task["task"]["name"].endswith("Take the run lock")
        and not all(result.get("skipped") for result in task["hosts"].values())
    ]
    assert len(locks) > len(NODES)
    assert (
        verified(OLD) == set(SERVICES)
        and verified(NEW) == set()
        and all(invocation(node) != before[node] for node in NODES)
    )


def test_second_run_of_a_ca_rotation_removes_the_old_ca_without_failed_requests(cluster, tmp_path):
    with clients(cluster, tmp_path, OLD + NEW) as load:
        run = play("rotate_ca", *SECOND, *DOCUMENTED[1])
    assert run.status == 0, run.text[-3000:]
    assert noticed(load) == []
    assert (
        {trusted(host) for host in LAB} == {NEW}
        and verified(NEW) == set(SERVICES)
        and verified(OLD) == set()
    )
    run = play("site", *SECOND)
    assert (run.status, run.changed()) == (0, []), run.text[-3000:]


def test_inventory_that_still_selects_the_old_ca_is_rejected_after_a_rotation():
    run = play("deploy")
    assert run.status != 0 and "set minio_tls_ca_generation: 2" in run.text and run.changed() == []


def run_until(task: str, *arguments: str) -> None:
    """Start a complete CA rotation, and kill the playbook shortly after the given task starts."""
    process = subprocess.Popen(
        command("rotate_ca", *arguments, *QUICK),
        cwd=ROOT,
        env=environment(ANSIBLE_STDOUT_CALLBACK="default"),
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    lines = []
    for line in process.stdout:
        lines.append(line)
        if task in line:
            time.sleep(0.5)
            os.killpg(process.pid, signal.SIGKILL)
            break
    process.stdout.close()
    process.wait()
    assert task in lines[-1], f"the run never reached task {task!r}: {''.join(lines)[-3000:]}"


def test_ca_rotation_completes_after_repeated_interruptions():
    third = ["-e", "minio_tls_ca_generation=3", "-e", "minio_tls_rotation_until=dropped"]
    trust = "publish | Install the CA bundle and the symlinks for MinIO"
    for task in (
        trust,
        "private_ca | Install the certificate",
        "service | Compare the running servers with the inventory",
        trust,
    ):
        run_until(task, *third)
        # Wherever the rotation was interrupted, a client that trusts both CAs can connect, and the nodes trust each other.
        assert verified(NEW + NEWEST) == set(SERVICES), task
        wait_until(
            f"all nodes are healthy after {task!r}",
            lambda: all(healthy(node) for node in NODES),
            30,
        )
    before = {node: invocation(node) for node in NODES}
    run = play("rotate_ca", *third, *QUICK)
    assert run.status == 0, run.text[-3000:]
    assert {trusted(host) for host in LAB} == {NEWEST} and verified(NEWEST) == set(SERVICES)
    assert all(invocation(node) != before[node] for node in NODES), (
        "a server still trusts the old CA"
    )
