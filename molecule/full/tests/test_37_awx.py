"""Run job templates of playbooks/awx.yml the way AWX does.

ansible-runner runs as an unprivileged user in a throwaway container that has only the project, the inventory, the
credentials and the survey answers.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import sysconfig
from importlib import metadata
from pathlib import Path

import pytest
import yaml

from tests.releases import GOTOOLCHAIN
from tests.support import ROOT
from tests.support.collection.awx import JOB, write_script
from tests.support.collection.credentials import MASTER
from tests.support.scenario.hosts import LAB, NODES, SCENARIO, ssh
from tests.support.scenario.playbooks import command, environment, published

TEMPLATES = {
    template["name"]: template
    for template in yaml.safe_load((ROOT / "roles/minio_operations/vars/main/awx.yml").read_text())[
        "__minio_awx_templates"
    ]
}
# A job in check mode, one with a survey (the form shown at launch), and one that leaves a file.
ANSWERS = {
    "Drift": {},
    "Heal": {"minio_heal_scan": "normal", "minio_heal_buckets": "oracle1-documents oracle1-logs"},
    "Report": {},
}


@pytest.fixture(scope="module")
def runner(tmp_path_factory) -> Path:
    """Return an ansible-runner directory as AWX prepares it for a job. Each test adds its playbook and extra variables."""
    folder = tmp_path_factory.mktemp("awx")
    subprocess.run(
        [
            str(Path(sys.executable).with_name("uv")),
            "pip",
            "install",
            "--quiet",
            "--target",
            str(folder / "lib"),
            "--python",
            sys.executable,
            "--only-binary",
            ":all:",
            "ansible-runner",
            f"ansible-core=={metadata.version('ansible-core')}",
            "--requirement",
            str(ROOT / "requirements.txt"),
        ],
        check=True,
    )
    program = folder / "lib/bin/ansible-playbook"
    program.write_text('#!/bin/sh\nexec python3 -m ansible playbook "$@"\n')
    published(folder / "project")
    # Give the container the users that an AWX execution environment has: root and runner.
    (folder / "passwd").write_text(
        "root:x:0:0::/root:/bin/sh\nrunner:x:1000:0::/home/runner:/bin/sh\n"
    )
    (folder / "env").mkdir()
    shutil.copy(LAB[NODES[0]]["ansible_ssh_private_key_file"], folder / "env/ssh_key")
    # Get the scenario's ansible-playbook arguments. ansible-inventory needs them to export the inventory into the AWX project.
    _ansible, _playbook, *arguments = command("site")
    listed = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-inventory")),
            "--list",
            "--export",
            *arguments,
        ],
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=True,
        env=environment(),
    ).stdout
    known = json.loads(listed)
    variables = known["all"].setdefault("vars", {})
    # Add the scenario's vars.yml. It is normally passed with -e, so the output of ansible-inventory lacks it.
    variables.update(yaml.safe_load((ROOT / "molecule" / SCENARIO / "vars.yml").read_text()))
    variables.pop("minio_master_secret")
    for variables in known["_meta"]["hostvars"].values():
        variables.pop("ansible_ssh_private_key_file")
    hosts = known.pop("_meta")["hostvars"]
    groups = {
        name: {
            "vars": group.get("vars", {}),
            "hosts": {host: hosts.get(host, {}) for host in group.get("hosts", [])},
            "children": dict.fromkeys(group.get("children", [])),
        }
        for name, group in known.items()
    }
    (folder / "project/lab.json").write_text(json.dumps(groups))
    # Give the job an outdated AWX copy of the inventory, with another node order and a variable that is no longer in Git. The job
    # must ignore both.
    write_script(
        folder,
        {
            "all": {"vars": {"minio_server_parity": 99}},
            "minio_server": {"hosts": list(reversed(NODES))},
            "awx_project": {"vars": {"minio_awx_inventory": "lab.json"}},
        },
    )
    return folder


@pytest.mark.nightly
@pytest.mark.parametrize("name", ANSWERS)
def test_awx_job_template_runs_under_ansible_runner(runner, tmp_path, name):
    template = TEMPLATES[name]
    job = tmp_path / "job"
    shutil.copytree(
        runner,
        job,
        symlinks=True,
        ignore=lambda folder, _names: ["lib"] if folder == str(runner) else [],
    )
    # AWX marks each text that a user has entered (awx/main/utils/safe_yaml.py).
    answers = [f"!unsafe '{key}': !unsafe '{text}'\n" for key, text in ANSWERS[name].items()]
    own = yaml.safe_dump({"awx_job_id": 7, "minio_master_secret": MASTER})
    (job / "env/extravars").write_text("".join([own, *answers]))
    if template.get("type") == "check":
        (job / "env/cmdline").write_text("--check --diff")
    subprocess.run(["chown", "-R", "1000:0", str(job)], check=True)
    image = subprocess.run(
        ["docker", "inspect", "--format", "{{.Image}}", f"molecule-{SCENARIO}-{NODES[0]}"],
        text=True,
        capture_output=True,
        check=True,
    ).stdout.strip()
    collections = sysconfig.get_path("purelib")
    settings = {
        **JOB,
        "PYTHONPATH": str(runner / "lib"),
        "PATH": f"{runner}/lib/bin:/opt/python/bin:/usr/bin:/bin",
        "HOME": "/home/runner",
        "GOTOOLCHAIN": GOTOOLCHAIN,
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_COLLECTIONS_PATH": f"/runner/project/collections:{collections}",
    }
    done = subprocess.run(
        [
            "docker",
            "run",
            "--rm",
            "--user",
            "1000:0",
            "--network",
            f"oracle1-molecule-{SCENARIO}",
            "--tmpfs",
            "/home/runner:uid=1000",
            *(word for item in settings.items() for word in ("--env", "=".join(item))),
            "--volume",
            f"{job}:/runner",
            "--volume",
            f"{job}/passwd:/etc/passwd:ro",
            # The hosts' image has an older Python than a controller needs.
            "--volume",
            f"{sys.base_prefix}:/opt/python:ro",
            *(
                word
                for path in (runner / "lib", collections)
                for word in ("--volume", f"{path}:{path}:ro")
            ),
            image,
            "python3",
            "-m",
            "ansible_runner",
            "run",
            "/runner",
            "--playbook",
            f"playbooks/{template['playbook']}.yml",
        ],
        text=True,
        capture_output=True,
        check=False,
        timeout=1200,
    )
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-2000:]
    if name == "Report":
        # The directory on the hosts in which AWX jobs store their reports. Neither AWX nor destroy.yml deletes it.
        reports = "/var/lib/oracle1-minio/reports"
        assert ssh(NODES[0], "sh", "-c", f"test -s {reports}/*.html").returncode == 0
        for host in LAB:
            ssh(host, "rm", "-rf", reports)
