"""Run the README's commands verbatim against fresh hosts.

Then manage the cluster from a second controller that has only the inventory and the vault password.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain
from tests.support import ROOT
from tests.support.collection.credentials import MASTER, secret
from tests.support.load import Load
from tests.support.scenario.hosts import LAB, NODES, SCENARIO, ssh
from tests.support.scenario.playbooks import published

GUIDE = (
    (ROOT / "README.md").read_text().partition("## Set up your cluster")[2].partition("\n## ")[0]
)
# The README's shell commands, and its sample output of preflight.yml and verify.yml.
STEPS = re.findall(r"^ {7}(\S.*)$", re.sub(r"```.*?```", "", GUIDE, flags=re.S), re.M)
PLAN, RESULT = re.findall(r"```text\n(.*?)```", GUIDE, re.S)
START = (ROOT / "docs/getting_started.md").read_text()
CONNECT, FETCH_CA = re.findall(r"^ {4}(ansible-playbook playbooks/credentials.*)$", START, re.M)
(ASK,) = re.findall(r"^curl .*/health$", START, re.M)
SCENARIO_VARIABLES = yaml.safe_load((ROOT / "molecule" / SCENARIO / "vars.yml").read_text())
ADDRESS = SCENARIO_VARIABLES["minio_lb_address"]
# A user's edits to the sample inventory, as {file: {sample text: replacement}}.
WRITTEN = {
    "hosts.yml": {
        f"192.0.2.{11 + number}": LAB[node]["ansible_host"] for number, node in enumerate(NODES)
    },
    "group_vars/all/main.yml": {
        "ansible_user: ansible": "ansible_user: root",
        "/dev/sdb": "/dev/vdb",
        "minio_preflight_resources: fail": "minio_preflight_resources: warn",
        "192.0.2.10": ADDRESS,
    },
    "group_vars/all/vault.yml": {"CHANGE_ME_master_secret": MASTER},
}
# Variables that the test adds to the README's sample inventory: settings that later tests expect, and SSH settings for the test
# hosts.
FURTHER = {
    **yaml.safe_load((ROOT / "molecule/inventory/group_vars/all/main.yml").read_text()),
    **SCENARIO_VARIABLES,
    **{key: value for key, value in LAB[NODES[0]].items() if key != "ansible_host"},
}


class Controller:
    """Simulates a user's Ansible controller: Python, git and an empty home directory."""

    def __init__(self, folder: Path) -> None:
        self.home, self.folder = folder, folder
        self.inventory = folder / "oracle1.minio/inventories/prod"

    def write_inventory(self, patched: bool) -> None:
        for name, replaced in WRITTEN.items():
            text = (self.inventory / name).read_text()
            for before, after in replaced.items():
                assert before in text, f"{name} has no {before!r} any more"
                text = text.replace(before, after)
            (self.inventory / name).write_text(text)
        further = {
            name: value
            for name, value in FURTHER.items()
            if name
            not in (
                "minio_master_secret",
                "minio_server_drives",
                "minio_lb_address",
                "__molecule_state",
            )
        }
        if not patched:
            further["minio_release_corrections"] = []
        # Put the test's extra variables into place.yml. Ansible loads it after main.yml (alphabetical order), so its values win.
        (self.inventory / "group_vars/all/place.yml").write_text(yaml.safe_dump(further))

    def type(self, line: str) -> str:
        """Run a command in a new shell with the virtualenv active. Assert success, return the output."""
        kept = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("ANSIBLE_", "MOLECULE_", "PYTHONPATH", "VIRTUAL_ENV"))
        }
        path = [
            part
            for part in os.environ["PATH"].split(":")
            if part != str(Path(sys.executable).parent)
        ]
        active = "if [ -e .venv ]; then . .venv/bin/activate; fi; "
        done = subprocess.run(
            active + line,
            shell=True,
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            check=False,
            start_new_session=True,
            # Disable pip's bytecode compilation: compiling the 15,000 files of `ansible` takes four fifths of the install time.
            env={
                **kept,
                "PATH": ":".join(path),
                "HOME": str(self.home),
                "ANSIBLE_NOCOLOR": "1",
                "PIP_COMPILE": "0",
                # A setting of `go env -w` is in the real home directory.
                **({"GOTOOLCHAIN": "local"} if toolchain.is_local() else {}),
            },
        )
        assert done.returncode == 0, f"{line}\n{done.stdout[-6000:]}"
        return done.stdout

    def get_collection(self, line: str) -> None:
        """Run the README's `git clone` step, and use the clone as the working directory."""
        self.type(line.replace("REPOSITORY", str(published(self.home / "published"))))
        self.folder = self.folder / "oracle1.minio"


@pytest.fixture(scope="module", name="first")
def fixture_first(tmp_path_factory) -> Controller:
    controller = Controller(tmp_path_factory.mktemp("first"))
    # Give the simulated controller this machine's build caches, so that it need not compile MinIO again.
    (controller.home / ".cache").mkdir()
    for name in (".cache/oracle1.minio", ".cache/go-build", "go"):
        (Path.home() / name).mkdir(parents=True, exist_ok=True)
        (controller.home / name).symlink_to(Path.home() / name)
    return controller


@pytest.fixture(scope="module", name="second")
def fixture_second(tmp_path_factory, first) -> Controller:
    """A second controller that has only a copy of the inventory and the vault password."""
    controller = Controller(tmp_path_factory.mktemp("second"))
    controller.get_collection(STEPS[0])
    (controller.folder / ".venv").symlink_to(first.folder / ".venv")
    shutil.copytree(first.inventory, controller.inventory, dirs_exist_ok=True)
    shutil.copy2(first.home / ".minio-vault", controller.home)
    return controller


@pytest.fixture(name="load")
def fixture_load(cluster):
    """Run S3 clients during the test, and assert afterwards that they saw no errors."""
    with Load(
        cluster.endpoint, cluster.access_key, cluster.secret_key, ca=cluster.ca, rate=5
    ) as load:
        yield load
    assert load.report().problems() == []
    load.remove()


def shows(output: str, expected: str) -> bool:
    """Return whether the output has each expected line. Ignores whitespace, as Ansible wraps lines."""
    said = " ".join(output.split())
    return all(" ".join(line.split()) in said for line in expected.splitlines())


def playbook(name: str, *arguments: str) -> str:
    return " ".join([f"ansible-playbook playbooks/{name}.yml -i inventories/prod", *arguments])


def changed(output: str) -> list[str]:
    """Return the PLAY RECAP lines of the hosts that have changed tasks."""
    recap = output.rpartition("PLAY RECAP")[2]
    assert " ok=" in recap, output[-3000:]
    return [line for line in recap.splitlines() if "changed=" in line and "changed=0 " not in line]


def test_following_the_readme_steps_produces_a_working_cluster(first, request):
    clone, environment, install, *lock, preflight, site, verify = STEPS
    # Confirm that the nodes cannot resolve each other's names, to prove that the README's steps work without DNS.
    assert ssh(NODES[0], "getent", "hosts", NODES[1]).returncode == 2
    first.get_collection(clone)
    first.type(environment)
    first.type(install)
    # If the upgrade is tested later, start without patches. test_04_rules.py then tests the exploit filter on that build.
    upgraded = any("test_upgrade_under_load" in test.name for test in request.session.items)
    first.write_inventory(patched=not upgraded)
    for line in lock:
        first.type(line)
    assert (first.inventory / "group_vars/all/vault.yml").read_text().startswith("$ANSIBLE_VAULT;")
    assert shows(first.type(preflight), PLAN)
    first.type(site)
    assert shows(first.type(verify), RESULT.replace("192.0.2.10", ADDRESS))


def test_credentials_playbook_provides_an_applications_secret_key_and_the_ca_certificate(first):
    assert secret("user:ocr") in first.type(CONNECT)
    first.type(FETCH_CA)
    assert '"status":"serving"' in first.type(ASK.replace("192.0.2.10", ADDRESS))


def test_site_playbook_changes_nothing_when_run_from_a_second_controller(second, load):
    assert changed(second.type(STEPS[-2])) == []


@pytest.mark.nightly
def test_backup_made_from_one_controller_can_be_restored_from_another(first, second, load):
    first.type(playbook("backup"))
    archive = (
        ssh(NODES[0], "sh", "-c", "ls -t /var/backups/minio/cluster-*.tar.cms | head -1")
        .stdout.strip()
        .rpartition("/")[2]
    )
    second.type(
        playbook(
            "restore",
            f"-e minio_backup_restore_archive={archive}",
            "-e minio_backup_restore_confirm=oracle1",
            "-e minio_backup_restore_overwrite=true",
        )
    )
    assert changed(second.type(playbook("configure"))) == []
