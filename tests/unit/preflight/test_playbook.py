# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""preflight.yml with unreachable hosts: invalid variables fail before any SSH connection."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

from tests.unit.preflight.cluster import MASTER, PASSWORD

ROOT = Path(__file__).parents[3]
PLAYBOOK = Path(sys.executable).parent / "ansible-playbook"
GOOD = {
    "minio_master_secret": MASTER,
    "minio_server_root_user": "oracle1-root",
    "minio_server_root_password": PASSWORD,
    "minio_server_drives": [{"path": "/mnt/minio/drive1", "label": "MINIO1"}],
}


@pytest.fixture(name="preflight")
def fixture_preflight(tmp_path):
    """Run preflight.yml. Return its output, its exit status, and whether it called ssh."""
    calls = tmp_path / "calls"
    ssh = tmp_path / "ssh"
    ssh.write_text(f'#!/bin/sh\necho "$@" >> {calls}\nexit 255\n')
    ssh.chmod(0o755)

    def run(variables, inventory=None, *arguments, playbook="preflight"):
        if inventory is None:
            hosts = {
                "minio_server": {
                    f"minio{number}": {"ansible_host": f"192.0.2.{number + 10}"}
                    for number in (1, 2, 3)
                },
                "minio_lb": {"lb1": {"ansible_host": "192.0.2.21"}},
                "minio_monitoring": {"mon1": {"ansible_host": "192.0.2.31"}},
            }
            inventory = tmp_path / "hosts.json"
            inventory.write_text(
                json.dumps(
                    {
                        "all": {
                            "children": {
                                group: {"hosts": members} for group, members in hosts.items()
                            }
                        }
                    }
                )
            )
        (tmp_path / "variables.json").write_text(json.dumps(variables))
        done = subprocess.run(
            [
                PLAYBOOK,
                f"playbooks/{playbook}.yml",
                "-i",
                inventory,
                "-e",
                f"@{tmp_path / 'variables.json'}",
                *arguments,
            ],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
            env={
                **os.environ,
                "ANSIBLE_SSH_EXECUTABLE": str(ssh),
                "ANSIBLE_NOCOLOR": "1",
                "HOME": str(tmp_path),
            },
        )
        return done.stdout + done.stderr, done.returncode, calls.exists()

    return run


@pytest.mark.nightly
def test_invalid_server_variables_fail_before_any_ssh_connection(preflight, tmp_path):
    manifest = tmp_path / "manifest.yml"
    manifest.write_text("buckets: [{name: reports, quoota: 1GiB}]")
    output, status, connected = preflight(
        {
            "minio_configure_manifest_file": str(manifest),
            **GOOD,
            "minio_server_parity": 2,
            "minio_server_root_password": "minioadmin",
            "minio_server_settings": {"MINIO_CACHE_DRIVES": "/x"},
        }
    )
    assert status != 0
    assert not connected
    for message in (
        "Nothing was changed",
        "minio_server_parity: 1",
        "minio_server_root_password is a well-known default",
        "MINIO_CACHE_DRIVES",
        "bucket reports: unknown key quoota: did you mean quota?",
    ):
        assert message in output


@pytest.mark.nightly
def test_invalid_monitoring_variables_fail_before_any_connection(preflight):
    output, status, connected = preflight(
        {
            **GOOD,
            "minio_prometheus_port": 99999,
            "minio_lb_tls_profile": "mine",
            "minio_report_hours": "{{ vault_of_nobody }}",
            "minio_diagnose_hours": "{{ ansible_facts.processor_vcpus }}",
            "minio_prometheus_receivers": [
                {
                    "name": "a",
                    "slack": {"url": "https://example.com/" + PASSWORD},
                    "webhook": {
                        "url": "http://{{ hostvars[groups['minio_lb'][0]].ansible_host }}:19093/"
                    },
                }
            ],
        }
    )
    assert (status != 0, connected, PASSWORD in output) == (True, False, False)
    for message in (
        "minio_prometheus_port is 99999; use a number from 1 to 65535",
        "minio_lb_tls_profile is 'mine'; use one of",
        "minio_report_hours refers to vault_of_nobody, which is not defined",
        "minio_prometheus_receivers[1].slack lacks the required key channel",
    ):
        assert message in output
    assert "minio_diagnose_hours is" not in output


def cluster(first, *others, **variables):
    """An inventory with these nodes and a dedicated load balancer."""
    nodes = {name: {"ansible_host": address} for name, address in [first, *others]}
    return {
        "minio_server": {"hosts": nodes, "vars": variables},
        "minio_lb": {"hosts": {"lb1": {"ansible_host": "192.0.2.21"}}},
        "all": {
            "vars": {
                "minio_master_secret": MASTER,
                "minio_server_drives": [{"path": "/mnt/minio/drive1", "label": "MINIO1"}],
            }
        },
    }


@pytest.mark.parametrize(
    ("inventory", "messages"),
    [
        (
            cluster(
                ("minio1", "192.0.2.11"),
                ("minio2", "192.0.2.12"),
                ("minio3", "192.0.2.13"),
                minio_server_drives=["/mnt/minio/drive1"],
            ),
            ["minio1: minio_server_drives[1] is '/mnt/minio/drive1'"],
        ),
        (
            cluster(
                ("minio_1", "127.0.0.1"),
                ("minio2", "127.0.0.1"),
                ("minio3", "192.0.2.13"),
                minio_tls_source="none",
                minio_lb_address="192.0.2.21",
            ),
            [
                "minio-1",
                "Ansible reaches minio_1, minio2 at 127.0.0.1",
                "minio_lb_address is 192.0.2.21, the host address of lb1",
                '("none" on minio_1, minio2, minio3; "private_ca" on lb1)',
            ],
        ),
    ],
    ids=["a list of paths", "addresses, names and groups"],
)
def test_common_inventory_mistakes_fail_before_any_connection(
    preflight, tmp_path, inventory, messages
):
    hosts = tmp_path / "inventory.json"
    hosts.write_text(json.dumps(inventory))
    output, status, connected = preflight({}, hosts)
    assert (status != 0, connected) == (True, False)
    for message in messages:
        assert message in output


@pytest.mark.nightly
def test_preflight_connects_to_the_hosts_if_all_variables_are_valid(preflight):
    output, status, connected = preflight(GOOD)
    assert (status != 0, connected) == (True, True)
    assert "minio1 cannot be used" in output and "ansible_user" in output


def test_root_password_is_not_printed_even_with_vvv(preflight):
    output, _status, _connected = preflight({**GOOD, "minio_server_parity": 2}, None, "-vvv")
    assert "Nothing was changed" in output
    assert PASSWORD not in output


def test_sample_prod_inventory_fails_only_on_its_placeholder_secret(preflight):
    output, status, connected = preflight({}, "inventories/prod")
    assert (status != 0, connected) == (True, False)
    problems = [
        line
        for line in output.split("The run failed")[1].splitlines()
        if line.strip().startswith("- ")
    ]
    assert len(problems) == 1
    assert "minio_master_secret is a placeholder" in problems[0]


@pytest.mark.nightly
def test_reference_to_an_undefined_variable_is_reported(preflight):
    output, status, connected = preflight(
        {**GOOD, "minio_server_root_password": "{{ vault_of_nobody }}"}
    )
    assert (status != 0, connected) == (True, False)
    assert "minio_server_root_password refers to vault_of_nobody, which is not defined" in output
    assert "is not set" not in output


# awx.yml runs on the controller.
PUBLIC = sorted({path.stem for path in ROOT.glob("playbooks/[a-z]*.yml")} - {"awx"})


@pytest.mark.parametrize(
    "playbook",
    [
        pytest.param(name, marks=[] if name in ("preflight", "verify") else pytest.mark.nightly)
        for name in PUBLIC
    ],
)
def test_mistyped_inventory_is_rejected(preflight, playbook, tmp_path):
    output, status, _connected = preflight(
        {}, tmp_path / "prd", "--check", "--diff", playbook=playbook
    )
    assert status != 0 and "The inventory has no hosts" in output, output


PLACES = {
    "report": "{{ minio_report_path }}",
    "diagnosis": "{{ minio_diagnose_path }}",
    "backup": "{{ __minio_backup_fetched }}",
    "password": "{{ minio_server_root_password }}",
    "ca": "{{ __minio_ca }}",
}


@pytest.mark.nightly
def test_two_clusters_with_the_same_host_names_share_no_controller_files_or_secrets(
    preflight, tmp_path, monkeypatch
):
    """Creates the second inventory with the commands from docs/getting_started.md."""
    (tmp_path / "password").write_text("of the vaults")
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", str(tmp_path / "password"))
    monkeypatch.setenv("PATH", f"{PLAYBOOK.parent}:{os.environ['PATH']}")
    shutil.copytree(ROOT / "inventories", tmp_path / "inventories")
    (tmp_path / "inventories/prod/group_vars/all/vault.yml").write_text(
        f"minio_master_secret: {MASTER}\n"
    )
    guide = (ROOT / "docs/getting_started.md").read_text().partition("## Manage several")[2]
    typed = re.findall(r"^    (.*inventories/paris/?.*)$", guide, re.MULTILINE)[:3]
    subprocess.run(["sh", "-ec", "\n".join(typed)], cwd=tmp_path, check=True, capture_output=True)
    main = tmp_path / "inventories/paris/group_vars/all/main.yml"
    main.write_text(main.read_text().replace("_name: oracle1", "_name: paris", 1))
    (tmp_path / "play.yml").write_text(
        json.dumps(
            [
                {
                    "hosts": "minio1",
                    "gather_facts": False,
                    "roles": ["oracle1.minio.minio_cluster"],
                    "vars_files": [
                        f"{ROOT}/roles/{path}/main.yml"
                        for path in (
                            "minio_report/defaults",
                            "minio_backup/defaults",
                            "minio_backup/vars",
                        )
                    ],
                    "post_tasks": [{"ansible.builtin.debug": {"msg": PLACES}}],
                }
            ]
        )
    )
    found, connections = {}, {}
    for name in ("prod", "paris"):
        inventory = tmp_path / "inventories" / name
        (tmp_path / "calls").unlink(missing_ok=True)
        output, _status, connected = preflight({}, inventory)
        assert connected, output
        connections[name] = set(
            re.findall(r'ControlPath="?([^ "]+)', (tmp_path / "calls").read_text())
        )
        done = subprocess.run(
            [PLAYBOOK, tmp_path / "play.yml", "-i", inventory],
            cwd=ROOT,
            capture_output=True,
            text=True,
            check=True,
            env={**os.environ, "ANSIBLE_STDOUT_CALLBACK": "ansible.posix.json"},
        )
        results = json.loads(done.stdout)["plays"][0]["tasks"][-1]["hosts"]
        found[name] = results["minio1"]["msg"]
    assert connections["prod"] and not connections["prod"] & connections["paris"]
    assert {key for key in PLACES if found["prod"][key] == found["paris"][key]} == set()


@pytest.mark.nightly
@pytest.mark.parametrize("version", ["2.15.13", "2.19.14"])
def test_outdated_ansible_core_is_rejected_by_the_first_task(tmp_path, version):
    uvx = [
        PLAYBOOK.with_name("uvx"),
        "-q",
        "--python",
        "3.11",
        "--from",
        f"ansible-core=={version}",
    ]
    collections = f"{ROOT / 'collections'}:{sysconfig.get_path('purelib')}"
    done = subprocess.run(
        [*uvx, "ansible-playbook", "site.yml", "-i", "inventories/prod"],
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        env={
            **os.environ,
            "PYTHONPATH": "",
            "ANSIBLE_COLLECTIONS_PATH": collections,
            "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
        },
    )
    said = " ".join(done.stdout.split())
    assert f"ansible-core {version}" in said and "python3.15 -m venv" in said, (
        done.stdout + done.stderr
    )
    assert done.returncode != 0 and said.count("PLAY [") == 1


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("variables", "message"),
    [
        (
            {"minio_configure_manifest_file": "/missing.yml"},
            "the manifest file /missing.yml does not exist",
        ),
        (
            {
                "minio_configure_manifest": {
                    "users": [{"name": "app", "secret_key": "{{ vault_ap }}"}]
                }
            },
            "'vault_ap' is undefined",
        ),
    ],
    ids=["file", "variable"],
)
def test_missing_source_of_a_manifest_is_named(preflight, variables, message):
    output, status, connected = preflight({**GOOD, **variables})
    assert status != 0 and not connected
    assert message in " ".join(output.split()) and "Marker" not in output, output


def test_api_playbooks_need_no_ssh_without_the_lock(preflight):
    variables = {**GOOD, "minio_lock": False, "__minio_needs": "api"}
    output, status, connected = preflight(variables, playbook="_begin")
    assert (status, connected) == (0, False), output


def test_mistakes_of_an_existing_project_are_named_before_any_connection(preflight, tmp_path):
    (inventory := tmp_path / "hosts.ini").write_text(
        "[minio_server]\nminio[1:3]\n[all:vars]\n"
        'minio_server_drives=[{"path": "/mnt/minio/drive1", "format": true}]\n'
        "minio_address={{ ansible_facts.eth0.ipv4.address }}\n"
    )
    output, status, connected = preflight({}, inventory)
    assert status and not connected
    for words in (
        "minio_server_drives is not a list; an INI file",
        "minio_address depends on host facts",
        "do not reach an imported playbook",
    ):
        assert words in " ".join(output.split()), output
