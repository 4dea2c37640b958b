# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the role tasks that build or download MinIO, and the manual's examples of releases, with ansible-playbook."""

from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.unit.release.release_support import (
    FOREIGN,
    NATIVE,
    RELEASE,
    ROOT,
    VERSION,
    archive,
    executable,
)

BODY = executable()
SHA256 = hashlib.sha256(BODY).hexdigest()
SERVER = {
    "component": "server",
    "release": RELEASE,
    "version": VERSION,
    "advisories": ["CVE-2026-1", "SN-2026-015"],
    "fixed_faults": [f"DATA-{number}" for number in range(2, 1000)],
}
CLIENT = "RELEASE.2025-03-13T08-02-18Z"
INVENTORY = {
    "all": {
        "children": {
            "minio_server": {
                "hosts": {
                    "minio1": {"ansible_host": "192.0.2.11"},
                    "minio2": {"ansible_host": "192.0.2.12"},
                }
            },
            "minio_lb": {"hosts": {"lb1": {"ansible_host": "192.0.2.13"}}},
        }
    }
}


@pytest.fixture
def play(tmp_path):
    """Run the role tasks that build or download MinIO, for made-up hosts that are never contacted."""

    def run(
        variables: dict, role: str = "minio_server", *arguments: str, machines: dict | None = None
    ) -> tuple[int, str, dict]:
        (tmp_path / "inventory.yml").write_text(yaml.safe_dump(INVENTORY))
        (tmp_path / "play.yml").write_text(
            yaml.safe_dump(
                [
                    {
                        "hosts": "all",
                        "gather_facts": False,
                        "vars": {"machines": machines or {}},
                        "tasks": [
                            {
                                "ansible.builtin.set_fact": {
                                    "architecture": "{{ machines[inventory_hostname] }}",
                                    "cacheable": True,
                                },
                                "when": "inventory_hostname in machines",
                            },
                            {
                                "ansible.builtin.include_role": {
                                    "name": f"oracle1.minio.{role}",
                                    "tasks_from": "release",
                                }
                            },
                            {
                                "ansible.builtin.copy": {
                                    "content": (
                                        "{{ (__minio_release_found | default({})).artifacts "
                                        "| default({}) }}"
                                    ),
                                    "dest": f"{tmp_path}/{{{{ inventory_hostname }}}}.json",
                                    "mode": "0644",
                                },
                                "delegate_to": "localhost",
                                "check_mode": False,
                            },
                        ],
                    }
                ]
            )
        )
        (tmp_path / "vars.yml").write_text(
            yaml.safe_dump({"minio_release_cache_dir": str(tmp_path / "cache"), **variables})
        )
        done = subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible-playbook")),
                "-i",
                str(tmp_path / "inventory.yml"),
                "-e",
                f"@{tmp_path}/vars.yml",
                str(tmp_path / "play.yml"),
                *arguments,
            ],
            cwd=ROOT,
            env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_STDOUT_CALLBACK": "default"},
            text=True,
            capture_output=True,
            check=False,
        )
        facts = {path.stem: json.loads(path.read_text()) for path in tmp_path.glob("*[12].json")}
        return done.returncode, done.stdout + done.stderr, facts

    return run


@pytest.fixture
def given(tmp_path):
    path = tmp_path / "minio"
    path.write_bytes(BODY)
    client = executable(f"client version {CLIENT}")
    (tmp_path / "mc").write_bytes(client)
    return {
        "minio_release": RELEASE,
        "minio_release_extra": [SERVER],
        "minio_release_files": {
            "server": {NATIVE: {"path": str(path), "sha256": SHA256}},
            "client": {
                NATIVE: {"path": str(tmp_path / "mc"), "sha256": hashlib.sha256(client).hexdigest()}
            },
        },
    }


@pytest.mark.nightly
def test_every_host_gets_the_path_of_the_cached_minio_binary_as_a_fact(play, given, tmp_path):
    code, output, facts = play(given)
    assert code == 0, output
    expected = {
        "path": f"{tmp_path}/cache/artifacts/server/{RELEASE}/{NATIVE}/minio",
        "sha256": SHA256,
        "release": RELEASE,
        "version": VERSION,
        "distribution": "minio",
        "source": "file",
        "present": True,
    }
    assert {host: found["server"] for host, found in facts.items()} == dict.fromkeys(
        ("minio1", "minio2", "lb1"), {NATIVE: expected}
    )
    assert Path(expected["path"]).read_bytes() == BODY
    code, output, _facts = play(given)
    assert code == 0, output
    assert re.search(r"^ok: \[minio1 -> localhost\]", output, re.MULTILINE)


@pytest.mark.nightly
def test_check_mode_succeeds_when_no_binary_is_cached_yet(play, given, tmp_path):
    code, output, facts = play(given, "minio_server", "--check")
    assert code == 0, output
    assert re.search(r"^changed: \[minio1 -> localhost\]", output, re.MULTILINE)
    assert (
        facts["lb1"]["server"][NATIVE]["present"] is False
        and facts["lb1"]["server"][NATIVE]["sha256"] is None
    )
    assert not (tmp_path / "cache").exists()


@pytest.mark.nightly
def test_binaries_are_prepared_for_each_cpu_architecture_in_the_host_facts(play, given):
    for files in given["minio_release_files"].values():
        files[FOREIGN] = {"path": "/not/read/in/check/mode", "sha256": SHA256}
    code, output, facts = play(
        given, "minio_server", "--check", machines={"minio1": "x86_64", "minio2": "aarch64"}
    )
    assert code == 0, output
    assert list(facts["minio2"]["server"]) == ["amd64", "arm64"]


def test_misspelt_key_in_minio_release_extra_fails_before_any_download(play, given, tmp_path):
    given["minio_release_extra"] = [{**SERVER, "sha": "x"}]
    code, output, _facts = play(given)
    assert code != 0 and "sha. Supported parameters include" in " ".join(output.split())
    assert not (tmp_path / "cache").exists()


def test_preflight_rejects_an_unknown_release_and_lists_the_known_ones(play, given):
    code, output, _facts = play(
        {**given, "minio_release": "RELEASE.2030-01-01T00-00-00Z"}, "minio_preflight"
    )
    text = " ".join(output.split())
    assert code != 0
    assert "no server release 'RELEASE.2030-01-01T00-00-00Z'. Set minio_release to one of" in text
    assert RELEASE in text and "RELEASE.2026-02-12T20-18-48Z" in text


@pytest.mark.nightly
def test_preflight_prints_each_unfixed_security_advisory_once(play, given):
    code, output, _facts = play(given, "minio_preflight")
    assert code == 0, output
    assert output.count("SN-2026-015  high      the load balancer") == 1
    # Ansible wraps long lines.
    assert "CVE-2026-1 unrated nothing not described in the catalogue" in " ".join(output.split())
    assert len(re.findall("DATA-1 +critical +nginx's proxy_ignore_client_abort", output)) == 1


@pytest.mark.nightly
def test_preflight_does_not_print_security_advisories_that_the_user_accepted(play, given):
    code, output, _facts = play(
        {
            **given,
            "minio_preflight_accept_advisories": ["GHSA-67mv-7hc9-wj88", "CVE-2026-1", "DATA-1"],
        },
        "minio_preflight",
    )
    assert code == 0, output
    assert "SN-2026-015" not in output and "covered by" not in output


def examples() -> dict[str, dict]:
    """Return the first YAML block under each heading of the page on builds."""
    text = (ROOT / "docs/other_builds.md").read_text()
    parts = re.split(r"^##+ (.+)$", text, flags=re.MULTILINE)[1:]
    return {
        title: block.group(1)
        for title, body in zip(parts[::2], parts[1::2])
        if (block := re.search(r"```yaml\n(.*?)```", body, re.DOTALL))
    }


@pytest.mark.nightly
def test_documented_custom_release_example_works(play, server, given):
    content = archive(
        {
            "LICENSE": b"text",
            "minio": executable("minio version RELEASE.2026-11-01T00-00-00Z", "amd64"),
        }
    )
    server.give("/minio/minio_linux_amd64.tar.gz", content)
    text = examples()["Add a release"].replace("https://mirror.example.com", server.url(""))
    variables = yaml.safe_load(text)
    placeholder = variables["minio_release_extra"][0]["downloads"][0]["sha256"]
    variables = yaml.safe_load(text.replace(placeholder, hashlib.sha256(content).hexdigest()))
    files = {"client": {"amd64": given["minio_release_files"]["client"][NATIVE]}}
    code, output, facts = play(
        {**variables, "minio_release_files": files, "__minio_release_architectures": ["amd64"]}
    )
    assert code == 0, output
    assert facts["lb1"]["server"]["amd64"]["release"] == variables["minio_release"]
    assert server.seen == ["/minio/minio_linux_amd64.tar.gz"]


@pytest.mark.nightly
def test_documented_air_gapped_example_works(play, given, tmp_path):
    variables = yaml.safe_load(examples()["Use binaries that you have"])
    for component, files in variables["minio_release_files"].items():
        release = variables[
            {"server": "minio_release", "client": "minio_release_client"}[component]
        ]
        for arch, item in files.items():
            path = tmp_path / f"{component}-{arch}"
            path.write_bytes(executable(f"{component} version {release}", arch))
            item.update(path=str(path), sha256=hashlib.sha256(path.read_bytes()).hexdigest())
    code, output, facts = play({**variables, "__minio_release_architectures": ["amd64"]})
    assert code == 0, output
    assert {component: item["amd64"]["source"] for component, item in facts["minio1"].items()} == {
        "server": "file",
        "client": "file",
    }
