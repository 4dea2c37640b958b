"""Shared fixtures of the scenarios: commands on the hosts, and S3 clients that use the load balancer."""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

import boto3
import minio
import pytest
import testinfra
import urllib3
import yaml
from botocore.config import Config
from botocore.exceptions import ClientError

ROOT = Path(__file__).resolve().parents[1]
SCENARIO = os.environ.get("MOLECULE_SCENARIO_NAME", "default")
STATE = Path(
    os.environ.get(
        "MOLECULE_EPHEMERAL_DIRECTORY", Path.home() / f".ansible/tmp/molecule.{SCENARIO}"
    )
)
# The default scenario gets its hosts from Molecule's Docker driver. All others get theirs from lab/lab.py, with SSH.
DOCKER = SCENARIO == "default"
if DOCKER:
    INVENTORIES = (ROOT / "molecule/inventory", STATE / "inventory")
    PLAN, LAB, GROUPS = {}, {}, {}
    for entry in yaml.safe_load((ROOT / "molecule/default/molecule.yml").read_text())["platforms"]:
        LAB[entry["name"]] = {"ansible_host": entry["networks"][0]["ipv4_address"]}
        for name in entry["groups"]:
            GROUPS.setdefault(name, []).append(entry["name"])
else:
    INVENTORIES = (ROOT / "molecule/inventory", ROOT / f"build/lab/molecule-{SCENARIO}/hosts.json")
    PLAN = json.loads((ROOT / "molecule" / SCENARIO / "lab.json").read_text())
    INVENTORY = json.loads(INVENTORIES[1].read_text())["all"]
    LAB = INVENTORY["hosts"]
    GROUPS = {name: list(group["hosts"]) for name, group in INVENTORY["children"].items()}
# The host names of the first load balancer and of the monitoring host. Either can also be a MinIO node.
BALANCER, MONITOR = (
    next(iter(GROUPS.get(name, [])), "") for name in ("minio_lb", "minio_monitoring")
)
RESULTS = ROOT / f"build/reports/molecule-{SCENARIO}.log"
# Multiplier for the tests' timeouts. It is above 1 on slow, emulated hosts.
PATIENCE = PLAN.get("patience", 1)
NODES = GROUPS.get("minio_server", [])
# MinIO's S3 and console ports on each node. The load balancers listen on 9000 and 9010.
API, CONSOLE = 9001, 9011
# SSH options that reuse one connection per host, because connecting takes longer than most commands.
SHARED = f"-o ControlMaster=auto -o ControlPath={tempfile.gettempdir()}/oracle1-%C -o ServerAliveInterval=5"
DOMAIN = "s3.oracle1.test"
VARIABLES = (ROOT / "molecule" / SCENARIO / "vars.yml").read_text()
# The default scenario's image, and whether it is a look-alike of another distribution (lab/lookalikes/README.md).
IMAGE = os.environ.get("MOLECULE_IMAGE", "") if DOCKER else ""
IS_LOOKALIKE = IMAGE.startswith(("oracle1-lab:rocky", "oracle1-lab:ubuntu"))
# Maps a test file in molecule/shared/tests to whether it runs in the current Molecule scenario. Unlisted files always run.
APPLIES = {
    # test_01_first_steps.py installs the cluster by following the README. Scenarios other than
    # `full` install it in Molecule's converge step instead.
    "test_01_first_steps.py": SCENARIO == "full",
    "test_04_rules.py": SCENARIO == "full",
    "test_37_awx.py": SCENARIO == "full",
    "test_25_address.py": "minio_lb_address" in VARIABLES,
    "test_75_changes.py": SCENARIO == "full",
    "test_26_vpn.py": "minio_vpn" in VARIABLES,
    "test_36_ansible_versions.py": SCENARIO in ("full", "debian13"),
    # Skip the next two files in the scenario `debian13` to save time: their results depend on neither the distribution nor the network.
    "test_35_operations.py": SCENARIO != "debian13",
    "test_82_power.py": SCENARIO != "debian13",
    "test_70_monitoring.py": bool(MONITOR),
    "test_71_grafana.py": bool(MONITOR),
    "test_72_console.py": bool(MONITOR),
    "test_86_os_updates.py": IS_LOOKALIKE,
    "test_95_life.py": IS_LOOKALIKE,
}
collect_ignore = [
    str(path)
    for path in (ROOT / "molecule/shared/tests").glob("test_*.py")
    if not APPLIES.get(path.name, True)
]

sys.path.insert(0, str(ROOT))
from tests.support.collection.credentials import MASTER as MASTER  # noqa: E402
from tests.support.collection.credentials import USER, authority_file, secret  # noqa: E402


def pytest_sessionstart(session: pytest.Session) -> None:
    if DOCKER and not session.config.option.collectonly:
        if ssh(NODES[0], "test", "-e", "/etc/default/minio").returncode:
            pytest.exit(f"{NODES[0]} has no MinIO. Run `molecule converge` first.", 2)
    RESULTS.parent.mkdir(parents=True, exist_ok=True)
    RESULTS.write_text("")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    # This file uninstalls the cluster, so it must follow the scenario's own tests, too.
    items.sort(key=lambda item: item.path.name == "test_95_life.py")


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


def node_url(node: str) -> str:
    """Return the node's own URL, which bypasses the load balancer."""
    return f"https://{LAB[node]['ansible_host']}:{API}"


class Cluster:
    """Addresses, credentials and clients of the scenario's cluster."""

    def __init__(self) -> None:
        self.address = LAB[BALANCER]["ansible_host"]
        self.endpoint = f"https://{self.address}:9000"
        self.access_key, self.secret_key, self.ca = USER, secret("root"), authority_file()

    def boto3(self, endpoint: str = "", account: tuple[str, str] = ("", ""), **config):
        # Disable retries, so that the client cannot hide failures of the load balancer or the cluster.
        settings = {
            "retries": {"max_attempts": 0},
            "signature_version": "s3v4",
            "s3": {"addressing_style": "path"},
            "read_timeout": 60 * PATIENCE,
            **config,
        }
        return boto3.client(
            "s3",
            endpoint_url=endpoint or self.endpoint,
            verify=self.ca,
            region_name="us-east-1",
            aws_access_key_id=account[0] or self.access_key,
            aws_secret_access_key=account[1] or self.secret_key,
            config=Config(**settings),
        )

    def refusals(self, access_key: str, secret_key: str) -> set[str]:
        """Call ListBuckets with these keys at the load balancer and at each node, and return the set of S3 error codes.

        An empty string means success.
        """
        said = set()
        for endpoint in [self.endpoint, *(node_url(name) for name in NODES)]:
            try:
                self.boto3(endpoint, (access_key, secret_key)).list_buckets()
                said.add("")
            except ClientError as error:
                said.add(error.response["Error"]["Code"])
        return said

    def minio(self) -> minio.Minio:
        pool = urllib3.PoolManager(ca_certs=self.ca, cert_reqs="CERT_REQUIRED", retries=False)
        return minio.Minio(
            f"{self.address}:9000", self.access_key, self.secret_key, secure=True, http_client=pool
        )

    def mc(self, *argv: str, ok: bool = True) -> subprocess.CompletedProcess[str]:
        """Run mc on the first node, where the role has configured the alias `oracle1`."""
        done = ssh(NODES[0], "mc", "--json", *argv)
        assert not ok or done.returncode == 0, done.stdout + done.stderr
        return done


def container(host: str) -> str:
    """Return the name of a host's container."""
    return host if DOCKER else f"molecule-{SCENARIO}-{host}"


def shell(host: str) -> list[str]:
    """Return the command that runs its next argument in a root shell on the host."""
    if DOCKER:
        return ["docker", "exec", "-i", container(host), "sh", "-c"]
    spec = LAB[host]
    options = f"{spec['ansible_ssh_common_args']} {SHARED}".split()
    key = spec["ansible_ssh_private_key_file"]
    return ["ssh", "-i", key, *options, f"root@{spec['ansible_host']}", "--"]


def ssh(host: str, *argv: str, stdin: str = "") -> subprocess.CompletedProcess[str]:
    """Run a command on a host and return the result, whatever the exit status."""
    return subprocess.run(
        [*shell(host), shlex.join(map(str, argv))],
        text=True,
        capture_output=True,
        input=stdin,
        check=False,
        timeout=120 * PATIENCE,
    )


def drained() -> set[str]:
    """Return the nodes that are marked as drained on any load balancer."""
    folders = [
        ssh(balancer, "ls", "/etc/nginx/minio_lb_drained") for balancer in GROUPS["minio_lb"]
    ]
    assert not any(folder.returncode for folder in folders), folders
    return {name for folder in folders for name in folder.stdout.split()}


def journal(node: str) -> int | None:
    """Return how many repairs of missed writes the node has queued. Return None if it is down, or if its MinIO build keeps no repair journal."""
    url = f"https://{node}:{API}/minio/health/live"
    head = ssh(node, "curl", "-si", "--cacert", "/etc/minio/certs/CAs/ca.crt", url).stdout
    found = re.search(r"(?im)^x-minio-repair-pending: (\d+)", head)
    return int(found[1]) if found else None


def repaired() -> bool:
    """Return whether all nodes have finished their repairs.

    If a node's MinIO does not report pending repairs, read the status of its service minio-healer.
    """
    status = "/var/lib/minio-healer/status.json"
    return not any(
        json.loads(ssh(node, "cat", status).stdout)["since"] if pending is None else pending
        for node, pending in zip(NODES, map(journal, NODES))
    )


def settled(node: str) -> bool:
    """Return whether MinIO on the node has been ready for long enough to have connected to the other nodes' drives."""
    seconds = 17 if journal(node) is None else 2
    shown = ssh(
        node,
        "systemctl",
        "show",
        "minio",
        "-p",
        "ActiveState",
        "-p",
        "ActiveEnterTimestampMonotonic",
        "--value",
    ).stdout.split()
    uptime = float(ssh(node, "cat", "/proc/uptime").stdout.split()[0])
    return (
        "active" in shown
        and uptime - int(next(word for word in shown if word.isdigit())) / 1e6 >= seconds
    )


def healthy(node: str) -> bool:
    done = ssh(
        node,
        "curl",
        "-sS",
        "-o",
        "/dev/null",
        "-w",
        "%{http_code}",
        "--cacert",
        "/etc/minio/certs/CAs/ca.crt",
        f"https://{node}:{API}/minio/health/cluster",
    )
    return done.stdout == "200"


def whole() -> bool:
    """Return whether every node is healthy and uses all drives.

    MinIO's health check alone is not enough: it passes before a node has reconnected to its peers' drives.
    """
    return all(healthy(node) and settled(node) for node in NODES)


def wait_until(what: str, condition: Callable[[], bool], seconds: float = 90 * PATIENCE) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"timed out after {seconds} s waiting until {what}"
        time.sleep(1)


@dataclass
class Run:
    """One ansible-playbook run: exit status, output, and results by task and host."""

    status: int
    text: str
    tasks: list[dict]

    def changed(self) -> list[str]:
        """Return the names of the tasks that reported a change on any host."""
        return [
            task["task"]["name"]
            for task in self.tasks
            if any(result.get("changed") for result in task["hosts"].values())
        ]

    def result(self, name: str) -> dict:
        """Return the result of the task whose name ends with `name`, on the first host that ran it."""
        return next(
            iter(
                next(
                    task["hosts"] for task in self.tasks if task["task"]["name"].endswith(name)
                ).values()
            )
        )


def command(
    playbook: str, *arguments: str, checkout: Path = ROOT, inventories: Sequence[Path] = INVENTORIES
) -> list[str]:
    """Return the command line that runs a playbook on the scenario's hosts."""
    return [
        str(Path(sys.executable).with_name("ansible-playbook")),
        str(checkout / "playbooks" / f"{playbook}.yml"),
        *(word for inventory in inventories for word in ("-i", str(inventory))),
        "-e",
        f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",
        *arguments,
    ]


def environment(checkout: Path = ROOT, **more: str) -> dict[str, str]:
    kept = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    return {
        **kept,
        "ANSIBLE_CONFIG": str(checkout / "ansible.cfg"),
        "MOLECULE_EPHEMERAL_DIRECTORY": str(STATE),
        **more,
    }


def play(
    playbook: str,
    *arguments: str,
    checkout: Path = ROOT,
    inventories: Sequence[Path] = INVENTORIES,
    **variables: str,
) -> Run:
    """Run a playbook of the collection on the scenario's hosts. `variables` are extra environment variables."""
    done = subprocess.run(
        command(playbook, *arguments, checkout=checkout, inventories=inventories),
        cwd=checkout,
        text=True,
        capture_output=True,
        check=False,
        timeout=900 * PATIENCE,
        env=environment(checkout, ANSIBLE_STDOUT_CALLBACK="ansible.posix.json", **variables),
    )
    document = (
        json.JSONDecoder().raw_decode(done.stdout, done.stdout.index("{"))[0]
        if "{" in done.stdout
        else {"plays": []}
    )
    tasks = [task for play in document["plays"] for task in play["tasks"]]
    # Append the failures, because assertions show only the end of the output.
    wrong = [
        f"FAILED {host} | {task['task']['name']} | {result.get('msg', result)}"
        for task in tasks
        for host, result in task["hosts"].items()
        if result.get("failed") or result.get("unreachable")
    ]
    return Run(done.returncode, "\n".join([done.stdout + done.stderr, *wrong]), tasks)


def drift(folder: Path) -> tuple[int, dict, str]:
    """Run drift.yml with its reports in the folder. Return the exit status, the report and the output."""
    done = subprocess.run(
        command("drift", "--check", "--diff"),
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
        env=environment(
            ORACLE1_MINIO_DRIFT_DIR=str(folder), ORACLE1_MINIO_DRIFT_METRICS_DIR=str(folder)
        ),
    )
    return done.returncode, json.loads((folder / "drift.json").read_text()), done.stdout


def interrupt(playbook: str, due: Callable[[list[str]], bool], *arguments: str) -> None:
    """Run a playbook and kill it midway: as soon as `due`, called with the task titles printed so far, returns true."""
    process = subprocess.Popen(
        command(playbook, *arguments),
        cwd=ROOT,
        env=environment(ANSIBLE_STDOUT_CALLBACK="default"),
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    titles: list[str] = []
    for line in process.stdout:
        if line.startswith(("TASK [", "RUNNING HANDLER [")):
            titles.append(line.partition("[")[2].rpartition("]")[0])
            if due(titles):
                time.sleep(0.4)
                os.killpg(process.pid, signal.SIGKILL)
                break
    else:
        pytest.fail(f"{playbook} finished before it could be interrupted; last task: {titles[-1:]}")
    process.stdout.close()
    process.wait()


@pytest.fixture(scope="session")
def cluster() -> Cluster:
    return Cluster()


@pytest.fixture(scope="session")
def s3(cluster):
    return cluster.boto3()


@contextlib.contextmanager
def new_bucket(cluster: Cluster, name: str) -> Iterator[str]:
    """Create a bucket, and remove it with its contents afterwards."""
    client = cluster.minio()
    client.make_bucket(name)
    yield name
    for item in client.list_objects(name, recursive=True, include_version=True):
        client.remove_object(name, item.object_name, version_id=item.version_id)
    client.remove_bucket(name)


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
