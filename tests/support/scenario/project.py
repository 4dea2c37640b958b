# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The existing project of docs/getting_started.md, on the scenario's hosts."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import yaml

from tests.support import ROOT
from tests.support.scenario.hosts import INVENTORIES, LAB, SCENARIO
from tests.support.scenario.playbooks import Run, environment, run_in

GUIDE = (ROOT / "docs/getting_started.md").read_text()
SECTION = GUIDE.partition("## Use an existing project")[2].partition("\n## ")[0]
# Each example begins with the name of its file.
FILES = dict(re.findall(r"```\w+\n# (\S+)\n(.*?)```", SECTION, re.DOTALL))
VIP = "198.18.23.130"
OURS = {
    "example.com": "lab.test",
    "203.0.113.10": VIP,
    "192.0.2.0/24": "198.18.23.0/26",
    "203.0.113.5": "198.18.23.129",
    "/dev/sdb": "/dev/vdb",
}
NODES = ".nodes.lab.test"


class Project:
    """A controller without a clone. Only it knows the hosts' names in the management network."""

    def __init__(self, folder: Path, login: dict[str, object]) -> None:
        self.folder = folder
        shutil.copytree(INVENTORIES[0] / "group_vars", folder / "inventory/group_vars")
        for name, text in FILES.items():
            for old, new in OURS.items():
                text = text.replace(old, new)
            (folder / name).write_text(text)
        ssh = {key: value for key, value in LAB["minio1"].items() if key.startswith("ansible_ssh")}
        (folder / "inventory/group_vars/all/ssh.yml").write_text(json.dumps({**ssh, **login}))
        (folder / "ansible.cfg").write_text(re.findall(r"(\[defaults.*?)```", GUIDE, re.S)[0])
        names = [f"{spec['ansible_host']} {host}.mgmt.lab.test\n" for host, spec in LAB.items()]
        (folder / "hosts").write_text(Path("/etc/hosts").read_text() + "".join(names))
        self.variables = {
            "ANSIBLE_COLLECTIONS_PATH": f"{folder}/installed:{sysconfig.get_path('purelib')}",
            "PYTHONPATH": "",
        }
        (wanted,) = yaml.safe_load(FILES["requirements.yml"])["collections"]
        (archive := folder / wanted["name"]).parent.mkdir(exist_ok=True)
        self.galaxy("build", str(ROOT))
        next(folder.glob("*.tar.gz")).rename(archive)
        self.galaxy("install", "--offline", "-r", "requirements.yml")

    def galaxy(self, *arguments: str) -> None:
        command = [Path(sys.executable).with_name("ansible-galaxy"), "collection", *arguments]
        env = environment(self.folder, **self.variables)
        subprocess.run(command, cwd=self.folder, env=env, stdin=subprocess.DEVNULL, check=True)

    def run(self, playbook: str, *arguments: str) -> Run:
        """Run the project's own playbook, or else that of the collection. The output has short host names."""
        own = f"{playbook}.yml"
        argv = [
            *("unshare", "--mount", "sh", "-c", 'mount --bind hosts /etc/hosts && exec "$@"', "-"),
            str(Path(sys.executable).with_name("ansible-playbook")),
            own if (self.folder / own).exists() else f"oracle1.minio.{playbook}",
            *("-i", "inventory", "-e", f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}"),
            *arguments,
        ]
        done = run_in(self.folder, argv, **self.variables)
        tasks = json.loads(json.dumps(done.tasks).replace(NODES, ""))
        return Run(done.status, done.text.replace(NODES, ""), tasks)
