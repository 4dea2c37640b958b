"""playbooks/awx.yml creates its AWX objects idempotently, and reports settings that cannot work."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._server import releases
from tests.support import ROOT
from tests.support.collection.awx import TOKEN, Awx

pytestmark = pytest.mark.nightly

SECRETS = {
    "minio_master_secret": "the-master-secret-that-nobody-may-see-0815",
    "vault_slack_token": "the-token-of-the-chat-0815",
    "vault_smtp_password": "the-password-of-the-mail-0815",
}
NAME = "staging MinIO"
HOSTS = {"staging1", "staging2", "staging3"}
PROBE = """
- hosts: staging1
  gather_facts: false
  tasks:
    - ansible.builtin.assert:
        that: item
        quiet: true
      loop:
        - "{{ minio_configure_manifest_temp is undefined }}"
        - "{{ groups.minio_server == ['staging1', 'staging2', 'staging3'] }}"
        - "{{ lookup('file', inventory_dir ~ '/group_vars/all/staging1.key', errors='ignore') == 'a TLS key' }}"
"""


@pytest.fixture(scope="module", autouse=True)
def awx_collection(tmp_path_factory):
    """Install awx.awx from the last version of the package `ansible` that has it, so that a package index is enough."""
    package, folder = tmp_path_factory.mktemp("package"), tmp_path_factory.mktemp("collections")
    install = [Path(sys.executable).with_name("uv"), "pip", "install", "-q", "--no-deps"]
    subprocess.run([*install, "--target", package, "ansible==13.8.0"], check=True)
    shutil.move(package / "ansible_collections/awx", folder / "ansible_collections/awx")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ANSIBLE_COLLECTIONS_PATH", f"collections:{folder}")
        yield


@pytest.fixture
def awx(tmp_path: Path) -> Awx:
    """A fake AWX. Its Git repository has an extra inventory, `staging`, with the settings from docs/awx.md."""
    awx = Awx(tmp_path)
    awx.repository = tmp_path / "repository"
    listed = subprocess.run(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=ROOT,
        check=True,
        capture_output=True,
        text=True,
    )
    for path in filter(None, listed.stdout.split("\0")):
        if os.path.lexists(ROOT / path):
            (awx.repository / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / path, awx.repository / path, follow_symlinks=False)
    staging = awx.repository / "inventories/staging"
    shutil.copytree(awx.repository / "inventories/prod", staging)
    (staging / "hosts.yml").write_text(
        (staging / "hosts.yml")
        .read_text()
        .replace("minio1:", "staging1:")
        .replace("minio2:", "staging2:")
        .replace("minio3:", "staging3:")
    )
    (staging / "group_vars/all/vault.yml").unlink()
    (staging / "group_vars/all/name.yml").write_text("minio_cluster_name: staging\n")
    guide = re.findall(
        r"^( *)```yaml\n(.*?)^ *```", (ROOT / "docs/awx.md").read_text(), re.M | re.S
    )
    (staging / "group_vars/all/awx.yml").write_text(
        "".join(re.sub(f"^{indent}", "", block, flags=re.M) for indent, block in guide)
    )
    return awx


def run(
    awx: Awx,
    *options: str,
    inventory: str = "inventories/staging",
    environment: dict[str, str] | None = None,
    **variables: object,
) -> subprocess.CompletedProcess[str]:
    key = awx.ca.with_name("key")
    key.write_text("PRIVATE\n")
    given = {**SECRETS, "minio_awx_ssh_key_file": str(key), **variables}
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "playbooks/awx.yml",
            "-i",
            inventory,
            "-vvv",
            "--diff",
            "-e",
            json.dumps(given),
            *options,
        ],
        cwd=awx.ca.with_name("repository"),
        text=True,
        capture_output=True,
        check=False,
        env={
            **{name: value for name, value in os.environ.items() if name != "PYTHONPATH"},
            "SSL_CERT_FILE": str(awx.ca),
            "CONTROLLER_HOST": awx.url,
            "CONTROLLER_OAUTH_TOKEN": TOKEN,
            "no_proxy": "127.0.0.1",
            **(environment or {}),
        },
    )
    for secret in (*(given[name] for name in SECRETS), "PRIVATE"):
        assert secret not in done.stdout.partition("PLAY [")[2]
    return done


def encrypt(awx: Awx, path: Path, content: str) -> tuple[str, str]:
    """Encrypt a file with ansible-vault, and return the command-line options that decrypt it."""
    password = awx.ca.with_name("password")
    password.write_text("of the vault")
    path.write_text(content)
    options = "--vault-password-file", str(password)
    vault = Path(sys.executable).with_name("ansible-vault")
    subprocess.run([vault, "encrypt", *options, path], check=True)
    return options


def default(awx: Awx) -> int:
    return awx.named("organizations")["Default"]["id"]


def credential(awx: Awx, name: str) -> dict[str, Any]:
    return awx.named("credentials")[f"{NAME} {name}"]["inputs"]


def test_rerunning_the_awx_playbook_does_not_overwrite_credentials_that_a_user_entered_in_awx(awx):
    repository, awx.repository = awx.repository, None
    away = run(awx)
    assert away.returncode != 0 and "could not read Username" in away.stdout
    awx.repository = repository

    only = {"minio_master_secret": SECRETS["minio_master_secret"]}
    first = run(awx, minio_awx_secrets=only)
    assert first.returncode == 0, first.stdout[-3000:]
    # AWX must have the hosts of the inventory that was passed with -i, and that inventory's master secret.
    assert set(awx.named("hosts")) == HOSTS
    assert credential(awx, "minio_master_secret") == only
    templates = awx.named("job_templates")
    guide = (ROOT / "docs/awx.md").read_text()
    rows = re.findall(r"^\| (?:to|after) [^|]+\| (.+) \|$", guide, re.MULTILINE)
    listed = re.findall(r"(?:^|[,;] )([A-Z][\w ]+)", ", ".join(rows))
    assert set(templates) == {f"{NAME} - {name}" for name in listed}
    assert templates[f"{NAME} - Drift"]["job_type"] == "check"
    upgrade = templates[f"{NAME} - Upgrade"]["survey"]["spec"][0]
    catalogue = yaml.safe_load((ROOT / "roles/minio_cluster/files/releases.yml").read_text())[
        "catalogue"
    ]
    for release in upgrade["choices"].splitlines():
        assert not releases.upgrade(
            {"staging1": upgrade["default"]}, release, catalogue, [], allow_downgrade=True
        )["problems"]
    # In the upgrade workflow, the failure of any step must trigger the diagnose job.
    assert {
        step: awx.linked("workflow_job_template_nodes", step, "failure_nodes")
        for step in ("preflight", "backup", "upgrade", "verify")
    } == {step: {"diagnose"} for step in ("preflight", "backup", "upgrade", "verify")}
    assert awx.linked("workflow_job_template_nodes", "approve", "success_nodes") == {"upgrade"}
    assert awx.linked(
        "workflow_job_templates",
        f"{NAME} - Upgrade with approval",
        "notification_templates_approvals",
    ) == {NAME}
    # AWX must run only one server-changing job at a time: all such jobs share an instance group with a limit of 1.
    assert awx.named("instance_groups")[NAME]["max_concurrent_jobs"] == 1
    for playbook in ("Site", "Restart", "Upgrade"):
        assert awx.linked("job_templates", f"{NAME} - {playbook}", "instance_groups") == {NAME}

    credential(awx, "SSH")["become_password"] = "entered in AWX"
    awx.requests.clear()
    for options in ([], ["--check"]):
        again = run(awx, *options, minio_awx_secrets=only)
        assert again.returncode == 0 and "changed=0 " in again.stdout, again.stdout[-3000:]
    assert awx.requests == []

    more = run(awx, minio_awx_update_secrets=True)
    assert more.returncode == 0, more.stdout[-3000:]
    assert awx.linked("job_templates", f"{NAME} - Site", "credentials") == {
        f"{NAME} {name}" for name in ("minio_master_secret", "vault_smtp_password", "SSH")
    }
    assert credential(awx, "SSH") == {
        "username": "ansible",
        "ssh_key_data": "PRIVATE\n",
        "become_password": "entered in AWX",
    }


def test_invalid_awx_settings_are_reported_before_anything_is_created(awx):
    assert "minio_awx_project_url" in run(awx, minio_awx_project_url="").stdout
    awx.add(
        "projects",
        {"name": NAME, "organization": awx.add("organizations", {"name": "Storage"})["id"]},
    )
    outside = awx.ca.with_name("outside")
    shutil.copytree(awx.ca.with_name("repository") / "inventories/staging", outside)
    done = run(
        awx,
        inventory=str(outside),
        environment={"ANSIBLE_INVENTORY_ENABLED": "script,yaml"},
        minio_master_secret="12345678901234567890123456789012",
        minio_awx_image="",
        minio_awx_ssh_key_file="",
        minio_awx_vault_credential="Unknown",
    )
    assert done.returncode != 0 and awx.requests == []
    for said in (
        "minio_master_secret looks like a number",
        "outside is not in this repository",
        "minio_awx_image is empty",
        "minio_awx_ssh_key_file is empty",
        "AWX has no credential 'Unknown'",
        "enable_plugins = oracle1.minio.awx_project, script, yaml",
        "minio_awx_organization: Storage",
    ):
        assert said in " ".join(done.stdout.split()), done.stdout


def test_error_explains_the_fix_when_awx_cannot_reach_ansible_galaxy(awx):
    awx.galaxy = False
    done = run(awx)
    assert (
        done.returncode != 0
        and "remove the credential Ansible Galaxy from the organisation"
        in " ".join(done.stdout.split())
    )
    # Run check mode while AWX has only the project and none of the other objects yet.
    checked = run(awx, "--check")
    assert checked.returncode == 0 and "Missing in AWX: the inventory" in checked.stdout, (
        checked.stdout
    )


def test_playbook_fails_if_awx_cannot_read_the_inventory(awx):
    """AWX imports an inventory without the vault password, so the import fails if group_vars has an encrypted file."""
    vault = awx.repository / "inventories/staging/group_vars/all/vault.yml"
    done = run(awx, *encrypt(awx, vault, "vault_smtp_password: a-long-password\n"))
    said = " ".join(done.stdout.split())
    assert done.returncode != 0 and "no vault secrets found" in said
    assert "Move encrypted files out of group_vars" in said


def test_awx_setup_rejects_a_second_cluster_with_the_same_name(awx):
    inventory = awx.add("inventories", {"name": NAME, "organization": default(awx)})["id"]
    awx.add("projects", {"name": NAME, "organization": default(awx), "scm_url": "elsewhere"})
    awx.add("inventory_sources", {"name": NAME, "source_path": "inventories/prod/hosts.yml"})
    awx.add("hosts", {"name": "minio1", "inventory": inventory, "variables": ""})
    # Split the nodes over two inventory files, and pass each file with its own -i.
    more = awx.repository / "inventories/staging/more.yml"
    more.write_text("minio_server: {hosts: {staging4: }}\n")
    done = run(awx, "-i", str(more), inventory="inventories/staging/hosts.yml")
    assert done.returncode != 0 and awx.requests == []
    assert "belongs to the inventory inventories/prod/hosts.yml, not to inventories/staging." in (
        " ".join(done.stdout.split())
    )


def test_automation_platform_job_sees_the_same_inventory_as_the_command_line(awx):
    """AWX's imported copy of the inventory keeps deleted variables, reorders hosts and lacks files, so jobs must not
    rely on it.
    """
    awx.api = "/api/controller/v2/"
    prefix = "CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX"
    assert f"{prefix}=/api/controller/" in run(awx).stdout

    variables = awx.repository / "inventories/staging/group_vars/all"
    (variables / "temp.yml").write_text("minio_configure_manifest_temp: {users: [{name: temp}]}\n")
    encrypt(awx, variables / "staging1.key", "a TLS key")
    awx.add(
        "credentials",
        {
            "name": "Keys",
            "credential_type": awx.named("credential_types")["Vault"]["id"],
            "inputs": {"vault_password": "of the vault"},
        },
    )
    done = run(awx, environment={prefix: "/api/controller/"}, minio_awx_vault_credential="Keys")
    assert done.returncode == 0, done.stdout[-3000:]

    (variables / "temp.yml").unlink()
    (awx.repository / "probe.yml").write_text(PROBE)
    job = awx.launch(f"{NAME} - Site", "probe.yml")
    assert job.returncode == 0 and "ok=1" in job.stdout, job
    # Prove that the test can fail: with AWX's imported copy of the inventory, all three assertions of the test playbook probe.yml
    # must fail.
    awx.items["groups"].clear()
    assert awx.launch(f"{NAME} - Site", "probe.yml").stdout.count("failed: [staging1]") == 3


def test_execution_environment_contains_the_binaries_and_python_requirements():
    subprocess.run(["make", "execution-environment"], cwd=ROOT, check=True, capture_output=True)
    context = ROOT / "build/execution-environment"
    binaries = context.glob("_build/minio/server/*/*/minio")
    assert {binary.parent.name for binary in binaries} == {"amd64", "arm64"}
    assert (context / "_build/requirements.txt").read_text() == (
        ROOT / "requirements.txt"
    ).read_text()
    assert "/usr/share/oracle1.minio/artifacts" in (context / "Dockerfile").read_text()
