# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's hosts, and commands on them."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import tempfile
from pathlib import Path

import yaml

from tests.support import ROOT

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
MONITORS = GROUPS.get("minio_monitoring", [])
# The host names of the first load balancer and of the last monitor. Either can also be a MinIO node.
BALANCER, MONITOR = next(iter(GROUPS.get("minio_lb", [])), ""), max(MONITORS, default="")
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


def node_url(node: str) -> str:
    """Return the node's own URL, which bypasses the load balancer."""
    return f"https://{LAB[node]['ansible_host']}:{API}"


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
