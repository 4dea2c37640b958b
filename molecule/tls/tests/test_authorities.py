"""The change of the CA: refused in a wrong state, finished when it was interrupted, and noticed by no client."""

from __future__ import annotations

import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path

import pytest
from conftest import (
    API,
    BALANCER,
    LAB,
    MONITOR,
    NODES,
    ROOT,
    command,
    environment,
    healthy,
    play,
    ssh,
    wait_until,
)

sys.path.insert(0, str(ROOT / "tests/resilience"))
from load import Load  # noqa: E402

from tests.credentials import authority  # noqa: E402

SERVICES = [*((node, API) for node in NODES), (BALANCER, 9000), (MONITOR, 9090), (MONITOR, 9093)]
OLD, NEW, NEWEST = (authority(generation) for generation in (1, 2, 3))
# The arguments that docs/tls.md gives for the two runs.
DOCUMENTED = [
    line.split()
    for line in re.findall(
        r"^    ansible-playbook playbooks/rotate_ca\.yml -i inventories/prod(.*)$",
        (ROOT / "docs/tls.md").read_text(),
        re.M,
    )
]
SECOND = ["-e", "minio_tls_ca_generation=2"]
# Where no client is watched nothing is waited for between two nodes.
QUICK = [
    "-e",
    "__minio_server_settle_seconds=0",
    "-e",
    "minio_server_heal_timeout=0",
    "-e",
    "minio_lb_drain_timeout=0",
]


def verified(certificates: str) -> set[tuple[str, int]]:
    """The services whose certificate somebody accepts who trusts these authorities and nothing else."""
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


def started(node: str) -> str:
    return ssh(node, "systemctl", "show", "minio", "-p", "InvocationID", "--value").stdout.strip()


def trusted(host: str) -> str:
    return ssh(host, "cat", "/etc/minio/certs/CAs/ca.crt").stdout


def clients(cluster, tmp_path: Path, certificates: str) -> Load:
    bundle = tmp_path / "given.crt"
    bundle.write_text(certificates)
    return Load(cluster.endpoint, cluster.access_key, cluster.secret_key, ca=str(bundle))


def noticed(load: Load) -> list[str]:
    """What clients noticed, beside an idle connection that the balancer closed when it was reloaded: of those one for each client and reload."""
    report = load.report()
    print(report, report.failures)
    closed = sum(
        failure.kind in ("SSLError", "ConnectionClosedError") for failure in report.failures
    )
    return report.problems(failed=min(closed, 2 * len(load.workers)))


WRONG = {
    "only some hosts": (["--limit", f"!{NODES[2]}"], f"{NODES[2]} missing"),
    "certificates of the operator's own": (["-e", "minio_tls_source=files"], "must be private_ca"),
    "a phase that there is not": (
        ["-e", "minio_tls_rotation_until=done"],
        "use one of trusted, dropped",
    ),
}


@pytest.mark.parametrize("name", WRONG)
def test_what_cannot_work_is_refused_before_anything_is_changed(name):
    arguments, words = WRONG[name]
    run = play("rotate_ca", *SECOND, *arguments)
    assert run.status != 0 and words in run.text, run.text[-2000:]
    assert run.changed() == []


def test_another_playbook_does_not_change_the_ca():
    run = play("deploy", *SECOND)
    assert (run.status, run.changed()) == (0, []), run.text[-3000:]
    assert {trusted(host) for host in LAB} == {OLD}


def test_everybody_trusts_both_and_clients_of_the_old_one_notice_nothing(cluster, tmp_path):
    before = {node: started(node) for node in NODES}
    with clients(cluster, tmp_path, OLD) as load:
        run = play("rotate_ca", *SECOND, *DOCUMENTED[0])
    assert run.status == 0, run.text[-3000:]
    assert noticed(load) == []
    assert {trusted(host) for host in LAB} == {OLD + NEW}
    assert (
        verified(OLD) == set(SERVICES)
        and verified(NEW) == set()
        and all(started(node) != before[node] for node in NODES)
    )


def test_the_rest_is_noticed_by_no_client_of_both(cluster, tmp_path):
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


def test_an_inventory_from_before_is_refused():
    run = play("deploy")
    assert run.status != 0 and "set minio_tls_ca_generation: 2" in run.text and run.changed() == []


def run_until(task: str, *arguments: str) -> None:
    """Start the whole change and kill it, with all its children, a moment after this task begins."""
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
    assert task in lines[-1], f"never came to {task!r}: {''.join(lines)[-3000:]}"


def test_a_change_that_is_killed_again_and_again_ends_all_the_same():
    third = ["-e", "minio_tls_ca_generation=3", "-e", "minio_tls_rotation_until=dropped"]
    trust = "publish | Install the certificates of the authorities, and link the names that the server reads"
    for task in (
        trust,
        "private_ca | Install the certificate",
        "service | Compare the running servers with the inventory",
        trust,
    ):
        run_until(task, *third)
        # Somebody who trusts both is served all the time, and the nodes accept each other.
        assert verified(NEW + NEWEST) == set(SERVICES), task
        wait_until(
            f"all nodes are healthy after {task!r}",
            lambda: all(healthy(node) for node in NODES),
            30,
        )
    before = {node: started(node) for node in NODES}
    run = play("rotate_ca", *third, *QUICK)
    assert run.status == 0, run.text[-3000:]
    assert {trusted(host) for host in LAB} == {NEWEST} and verified(NEWEST) == set(SERVICES)
    assert all(started(node) != before[node] for node in NODES), "a server still trusts the old CA"
