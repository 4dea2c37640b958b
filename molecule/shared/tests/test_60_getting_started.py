"""Run the client examples of docs/getting_started.md against this cluster."""

from __future__ import annotations

import re
import subprocess
import sys

import pytest

from tests.support import ROOT
from tests.support.collection.credentials import secret
from tests.support.scenario.hosts import IS_LOOKALIKE, NODES, ssh

GUIDE = (ROOT / "docs/getting_started.md").read_text()
PYTHON = re.findall(r"```python\n(.*?)```", GUIDE, re.S)
CURL = re.findall(r"^curl .*$", GUIDE, re.M)
MC = re.findall(r"^sudo \S*mc (?:ls|admin) .*$", GUIDE, re.M)
assert PYTHON and CURL and MC, "docs/getting_started.md lacks a Python, curl or mc example"


def of_this_cluster(cluster, text: str) -> str:
    """Replace the example's address, CA file and secret key with those of this cluster."""
    return (
        text.replace("192.0.2.10", cluster.address)
        .replace("oracle1-ca.crt", cluster.ca)
        .replace("the secret of that account", secret("user:ocr"))
    )


@pytest.mark.parametrize("number", range(len(PYTHON)))
def test_python_example_from_the_getting_started_guide_runs(cluster, number):
    done = subprocess.run(
        [sys.executable, "-c", of_this_cluster(cluster, PYTHON[number])],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert done.stdout.startswith("b'{")


@pytest.mark.parametrize("number", range(len(CURL)))
def test_curl_example_from_the_getting_started_guide_runs(cluster, number):
    done = subprocess.run(
        [*of_this_cluster(cluster, CURL[number]).split(), "--fail", "-sS"],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr


def test_mc_examples_from_the_getting_started_guide_run():
    for line in MC:
        # Public images may have no working sudo.
        user = ("runuser", "-u", "ansible", "--", "sudo") if IS_LOOKALIKE else ()
        done = ssh(NODES[0], *user, *line.split()[1:])
        assert done.returncode == 0, (line, done.stderr)
