"""Air-gapped installation from the archive that `make bundle` writes."""

from __future__ import annotations

import json
import subprocess
import sys
import tarfile

import bundle

from tests.releases import GOTOOLCHAIN
from tests.support import ROOT
from tests.support.collection.credentials import MASTER
from tests.support.scenario.hosts import GROUPS, LAB, NODES, SCENARIO

FILE = ROOT / "build/oracle1-minio.tar"
CONTROLLER = f"molecule-{SCENARIO}-controller"
FOLDER = "/root/oracle1.minio"


def inside(*argv: str, ok: bool = True) -> str:
    """Run a command in the container that acts as the air-gapped Ansible controller."""
    done = subprocess.run(
        [
            "docker",
            "exec",
            "--workdir",
            FOLDER if ok else "/",
            "--env",
            "HOME=/root",
            "--env",
            "LC_ALL=C.UTF-8",
            "--env",
            f"GOTOOLCHAIN={GOTOOLCHAIN}",
            CONTROLLER,
            *argv,
        ],
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        check=False,
        timeout=1800,
    )
    assert not ok or done.returncode == 0, done.stdout[-4000:]
    return done.stdout if ok else str(done.returncode)


def test_offline_bundle_has_packages_for_each_requested_architecture(tmp_path):
    bundle.packages(tmp_path, ["amd64", "arm64"])
    with tarfile.open(tmp_path / "packages.tar") as archive:
        names = [name.rpartition("_") for name in archive.getnames() if name.startswith("nginx_")]
    assert sorted(name[2] for name in names) == ["amd64.deb", "arm64.deb"]


def test_air_gapped_cluster_installs_from_the_bundle(tmp_path):
    subprocess.run([sys.executable, str(ROOT / "lab/bundle.py"), "make", str(FILE)], check=True)
    # Prove that the controller has no internet access: `apt-get update` must fail.
    assert inside("apt-get", "update", "--error-on=any", ok=False) != "0"

    inventory = {
        "all": {
            "vars": {
                "ansible_user": "root",
                "ansible_ssh_private_key_file": "/root/key",
                "ansible_ssh_common_args": "-o StrictHostKeyChecking=accept-new",
            },
            "children": {
                group: {
                    "hosts": {host: {"ansible_host": LAB[host]["ansible_host"]} for host in hosts}
                }
                for group, hosts in GROUPS.items()
            },
        }
    }
    (tmp_path / "hosts.json").write_text(json.dumps(inventory))
    (tmp_path / "vars.json").write_text(
        json.dumps(
            {
                "minio_master_secret": MASTER,
                "minio_packages": f"{FOLDER}/bundle/packages.tar",
                "minio_preflight_resources": "warn",
                "minio_server_manage_hosts_file": True,
                "minio_grafana_required": False,
                "minio_server_drives": [
                    {"path": "/mnt/minio/drive1", "device": "/dev/vdb", "format": True}
                ],
            }
        )
    )
    for source, target in (
        (LAB[NODES[0]]["ansible_ssh_private_key_file"], "key"),
        (tmp_path / "hosts.json", "hosts.json"),
        (tmp_path / "vars.json", "vars.json"),
        (FILE, "bundle.tar"),
    ):
        with open(source, "rb") as file:
            subprocess.run(
                [
                    "docker",
                    "exec",
                    "--interactive",
                    CONTROLLER,
                    "sh",
                    "-c",
                    f"umask 077; cat > /root/{target}",
                ],
                stdin=file,
                check=True,
            )
    assert inside("tar", "-C", "/root", "-xf", "/root/bundle.tar", ok=False) == "0"

    # The hosts' image has an older Python than a controller needs.
    assert inside("python3", f"{FOLDER}/lab/bundle.py", "install", ok=False) == "1"
    copy = ["docker", "cp", "--quiet", "--follow-link", sys.base_prefix]
    subprocess.run([*copy, f"{CONTROLLER}:/opt/python"], check=True)
    inside("/opt/python/bin/python3", "lab/bundle.py", "install")
    site = [
        ".venv/bin/ansible-playbook",
        "site.yml",
        "-i",
        "/root/hosts.json",
        "-e",
        "@/root/vars.json",
    ]
    inside(*site)
    assert inside(*site).rpartition("PLAY RECAP")[2].count("changed=0 ") == len(NODES) + 1
