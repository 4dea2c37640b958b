# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A misspelt variable stops every playbook and role before it contacts a host. The user's own variables pass."""

from __future__ import annotations

import json
import os
import random
import string
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest

from ansible_collections.oracle1.minio.plugins.action import variable_names
from ansible_collections.oracle1.minio.plugins.plugin_utils._controller import awx
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import names, specs
from tests.unit.preflight.cluster import MASTER

ROOT = Path(__file__).parents[3]
OURS = sorted(name for name in specs.known() if "." not in name)
PLAYBOOKS = sorted(path.stem for path in ROOT.glob("playbooks/[!_]*.yml"))
ROLES = sorted(path.name for path in ROOT.glob("roles/*"))
TYPO = "minio_rewind_kye (given with -e, or by AWX) is unknown; did you mean minio_rewind_key?"


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("minio_rewind_kye", "minio_rewind_key"),
        ("minio_rewnid_kye", "minio_rewind_key"),
        ("mino_rewind_key", "minio_rewind_key"),
        ("MINIO_REWIND_KEY", "minio_rewind_key"),
        ("minio-rewind-key", "minio_rewind_key"),
        ("minio_rewindkey", "minio_rewind_key"),
        ("minio_admin_nets", "minio_admin_networks"),
        ("minio_networks_admin", "minio_admin_networks"),
        ("minio_lb_admin_networks", "minio_admin_networks"),
        ("minio_server_cluster_name", "minio_cluster_name"),
        ("minio_care_accounts", "minio_accounts"),
        ("minio_config_manifest", "minio_configure_manifest"),
        ("minio_configure_manifets_ocr", "minio_configure_manifest"),
        ("minio_tsl_source", "minio_tls_source"),
        ("minio_dril", "minio_drill"),
        ("minio_configure_secret_key", "minio_api_secret_key"),
        ("minio_prometheus_heal_hours", "the key heal_hours of minio_prometheus_limits"),
    ],
)
def test_misspelt_variable_is_refused_with_the_nearest_name(name, meant):
    assert names.problems([], {"minio1": [name]}) == [f"{name} is unknown; did you mean {meant}?"]


@pytest.mark.parametrize(
    "name",
    """
    minio_server_make_datadirs minio_server_datadirs minio_server_opts minio_server_envfile minio_server_env_extra minio_admin_cidrs
    minio_server_destroy_dat minio_destroy_confrim minio_configure_prun minio_server_alow_outage
    """.split(),
)
def test_advice_names_no_distant_and_no_dangerous_variable(name):
    assert names.problems([], {"minio1": [name]}) == [f"{name} is unknown"]


@pytest.mark.parametrize("seed", range(3))
def test_one_slip_in_any_variable_is_refused(seed):
    chance = random.Random(seed)
    for name in OURS:
        at, letter = chance.randrange(len(name) - 1), chance.choice(string.ascii_lowercase)
        slips = {
            name[:at] + name[at + 1 :],
            name[:at] + letter + name[at:],
            name[:at] + letter + name[at + 1 :],
            name[:at] + name[at + 1] + name[at] + name[at + 2 :],
        }
        for slip in slips - {*OURS}:
            is_valid = slip.startswith((specs.MANIFEST, "minio_app_", "minio_db_", "minio_vpc"))
            assert names.is_refused(slip) or is_valid, slip


@pytest.mark.parametrize(
    "name",
    """
    minio_endpoint minio_url minio_host minio_port minio_bucket minio_region minio_server minio_user minio_password
    minio_access_key minio_secret_key minio_admin_user minio_admin_password minio_use_ssl minio_client_url
    minio_app_endpoint minio_app_access_key minio_s3_endpoint minio_s3_access_key minio_ocr_secret_key minio_db_port
    minio_backups_bucket minio_reports_bucket minio_move_step
    """.split(),
)
def test_own_variable_is_allowed_in_the_inventory_but_not_with_e(name):
    assert not names.is_refused(name)
    assert names.is_refused(name, extra=True)


@pytest.mark.parametrize(
    "name",
    """
    minio_configure_manifest_ocr vault_minio_master_secret my_minio_lb_port __minio.release.name domain release
    http_proxy ansible_host awx_inventory_id awx_project_revision
    """.split(),
)
def test_other_name_is_allowed_everywhere(name):
    assert names.problems([name], {"minio1": [name]}) == []


@pytest.mark.parametrize("name", ["rewind_key", "rewind_keys"])
def test_argument_without_its_prefix_is_refused_with_e(name):
    (problem,) = names.problems([name], {})
    assert problem.endswith("did you mean minio_rewind_key?")


def test_awx_setup_refuses_a_secret_that_every_job_would_refuse():
    (problem,) = awx.problems({"minio_ocr_key": "a secret"}, "inventories/prod", "Default", [])
    assert "rename it, for example to vault_minio_ocr_key" in problem


@pytest.fixture
def refusal(tmp_path):
    """Run a playbook that must fail without a connection to a host, and return its output."""
    ssh = tmp_path / "ssh"
    ssh.write_text(f"#!/bin/sh\ntouch {tmp_path}/connected\nexit 255\n")
    ssh.chmod(0o755)
    environment = {"ANSIBLE_SSH_EXECUTABLE": str(ssh), "ORACLE1_MINIO_DRIFT_DIR": str(tmp_path)}

    def run(playbook, *arguments, **hosts):
        nodes = {f"minio{number}": {"ansible_host": f"127.0.0.{number}"} for number in (1, 2, 3)}
        inventory = {
            "all": {"vars": {"minio_master_secret": MASTER, "minio_app_endpoint": "own"}},
            "minio_server": {"hosts": nodes},
            "minio_lb": {"hosts": {"lb1": {"ansible_host": "127.0.0.4", **hosts.get("lb1", {})}}},
            "apps": {"hosts": {"app1": {"minio_server_url": "own"}}},
        }
        (tmp_path / "hosts.json").write_text(json.dumps(inventory))
        command = [Path(sys.executable).with_name("ansible-playbook"), playbook, *arguments]
        done = subprocess.run(
            [*command, "-i", tmp_path / "hosts.json"],
            cwd=ROOT,
            env={**os.environ, **environment},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        output = " ".join((done.stdout + done.stderr).split())
        assert done.returncode != 0 and output.count("The run failed") == 1, output
        assert not (tmp_path / "connected").exists()
        assert "minio_app_endpoint" not in output and "minio_server_url" not in output
        return output

    return run


def mostly_nightly(cases, gate):
    return [pytest.param(one, marks=[] if one == gate else pytest.mark.nightly) for one in cases]


@pytest.mark.parametrize("playbook", mostly_nightly(PLAYBOOKS, "rewind"))
def test_playbook_refuses_a_typo(refusal, playbook):
    options = {"drift": ["--check", "--diff"], "adopt": ["--limit=minio1"]}.get(playbook, [])
    assert TYPO in refusal(f"playbooks/{playbook}.yml", "-e", "minio_rewind_kye=a.pdf", *options)


@pytest.mark.parametrize("role", mostly_nightly(ROLES, "minio_lb"))
def test_role_on_its_own_refuses_a_typo_in_its_parameters(refusal, tmp_path, role):
    call = {"role": f"oracle1.minio.{role}", "vars": {"minio_lb_prot": 443}}
    play = {"hosts": "minio_lb", "gather_facts": False, "become": True, "roles": [call]}
    (tmp_path / "play.json").write_text(json.dumps([play]))
    assert "minio_lb_prot is unknown; did you mean minio_lb_port?" in refusal(
        tmp_path / "play.json"
    )


@pytest.mark.nightly
def test_role_that_skips_the_first_host_refuses_a_typo(refusal, tmp_path):
    call = {"role": "oracle1.minio.minio_lb", "when": "inventory_hostname == 'lb1'"}
    play = {"hosts": "minio1,lb1", "gather_facts": False, "roles": [call]}
    (tmp_path / "play.json").write_text(json.dumps([play]))
    assert "minio_lb_prot (set for lb1)" in refusal(
        tmp_path / "play.json", lb1={"minio_lb_prot": 1}
    )


@pytest.mark.nightly
@pytest.mark.parametrize(
    "options",
    [
        "--limit=minio2",
        "--tags=configure",
        "--skip-tags=preflight",
        "--skip-tags=always",
        "--check",
    ],
)
def test_partial_run_refuses_a_typo_of_another_host(refusal, options):
    output = refusal("site.yml", options, lb1={"minio_admin_network": ["192.0.2.7/32"]})
    assert "minio_admin_network (set for lb1) is unknown" in output


def test_typo_in_a_survey_is_refused_without_its_value(refusal, tmp_path):
    (tmp_path / "extravars").write_text("minio_rewind_kye: !unsafe 'a-secret'\nawx_job_id: 7\n")
    output = refusal("playbooks/rewind.yml", "-e", f"@{tmp_path}/extravars")
    assert TYPO in output and "a-secret" not in output


def test_value_that_ansible_would_cut_at_a_space_is_refused(refusal):
    output = refusal("playbooks/rewind.yml", "-e", "minio_rewind_prefix=annual reports/")
    assert "-e has text that is no NAME=VALUE pair" in output


@pytest.mark.parametrize(
    ("command", "words"),
    [
        (
            "site.yml --tags=nginx",
            "No task of site.yml matches --tags 'nginx'. Use one of backup, client, configure, grafana, lb,",
        ),
        *(
            pytest.param(*case, marks=pytest.mark.nightly)
            for case in (
                ("oracle1.minio.deploy --tags=lb,configure", "matches --tags 'configure'. Use"),
                (
                    "playbooks/configure.yml --skip-tags=lb,nginx",
                    "matches --skip-tags 'nginx'. Use",
                ),
                ("playbooks/rewind.yml --tags=", "matches --tags ''. Leave the option out."),
                ("playbooks/restart.yml --tags=own -e minio_server_maintenance_tasks=a", "'own'"),
            )
        ),
    ],
)
def test_unknown_tag_is_refused_with_the_tags_of_the_playbook(refusal, command, words):
    assert words in refusal(*command.split())


@pytest.mark.nightly
@pytest.mark.parametrize(
    "command",
    [
        "playbooks/configure.yml --tags=configure,untagged, --skip-tags=",
        "playbooks/restart.yml --tags=restart,own --skip-tags=other -e minio_server_maintenance_tasks=a",
        "{own} --tags=own",
        "playbooks/configure.yml {own} --tags=own",
    ],
)
def test_tags_of_the_users_own_tasks_pass(refusal, tmp_path, command):
    """The misspelt variable ends the run after the check of the tags."""
    own = tmp_path / "site.yml"
    own.write_text("- import_playbook: oracle1.minio.configure\n")
    assert TYPO in refusal(*command.format(own=own).split(), "-e", "minio_rewind_kye=a")


@pytest.mark.parametrize(("minor", "python"), [(21, (3, 15)), (22, (3, 14))])
def test_old_ansible_or_python_is_refused_with_the_remedy(minor, python, monkeypatch):
    monkeypatch.setattr(variable_names, "sys", mock.Mock(version_info=python))
    task = mock.Mock(async_val=0, check_mode=False, args={})
    action = variable_names.ActionModule(task, mock.Mock(), None, None, None)
    version = {"major": 2, "minor": minor, "full": f"2.{minor}.1"}
    result = action.run(task_vars={"ansible_version": version})
    assert result["failed"] and "python3.15 -m venv" in result["msg"]
    assert f"ansible-core 2.{minor}.1 on Python 3.{python[1]}," in result["msg"]


def test_listed_variables_of_another_role_pass_and_others_do_not(refusal):
    other = {"minio_server_opts": "", "minio_lb_prot": 1}
    said = refusal("playbooks/status.yml", lb1={**other, names.ACCEPTED: ["minio_server_opts"]})
    assert "minio_lb_prot" in said and "minio_server_opts" not in said
    assert "must be a list" in refusal("playbooks/status.yml", lb1={names.ACCEPTED: "a, b"})
