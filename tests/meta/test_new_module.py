"""`make module` generates a working skeleton for a new module."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.meta import repository
from tests.meta.repository import ROOT


@pytest.fixture(name="checkout")
def fixture_checkout(tmp_path) -> Path:
    to = tmp_path / "ansible_collections/oracle1/minio"
    for path in repository.under(
        "plugins/", "meta/", "docs/contributing/", "galaxy.yml", ".config/ruff.toml"
    ):
        (to / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / path, to / path)
    return to


def run(checkout: Path, *command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command,
        cwd=checkout,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        check=False,
        env={
            "PATH": f"{Path(sys.executable).parent}:/usr/bin:/bin",
            "HOME": str(checkout),
            "PYTHONPATH": str(checkout.parents[2]),
            "ANSIBLE_COLLECTIONS_PATH": str(checkout.parents[2]),
        },
    )


def test_module_generator_creates_a_documented_module_that_passes_ruff(checkout) -> None:
    made = run(checkout, "python", "docs/contributing/new_module.py", "bucket_label")
    assert made.returncode == 0 and "make reference" in made.stdout, made.stdout
    use = (
        "from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import arguments; "
        "print(sorted(arguments()['bucket_labels']['options']))"
    )
    assert run(checkout, "python", "-c", use).stdout == "['comment', 'name', 'state']\n"
    assert (
        "Creates, updates and removes one"
        in run(checkout, "ansible-doc", "oracle1.minio.bucket_label").stdout
    )
    for check in (["check"], ["format", "--check"]):
        done = run(checkout, "ruff", *check, "--config", ".config/ruff.toml", "plugins")
        assert done.returncode == 0, done.stdout
    assert (
        "    - bucket_label\n    - bucket_rewind\n" in (checkout / "meta/runtime.yml").read_text()
    )


@pytest.mark.parametrize("name", ["", "Quota", "policy", "a-b"])
def test_module_generator_rejects_an_invalid_or_existing_module_name(checkout, name) -> None:
    done = run(checkout, "python", "docs/contributing/new_module.py", name)
    assert done.returncode != 0 and "make module NAME=quota" in done.stdout
