# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run those examples from the guides that need only a MinIO server and no SSH hosts, exactly as written."""

from __future__ import annotations

import re

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import merged
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.support import ROOT
from tests.support.collection.playbooks import MASTER, play

# The mc commands from the guides. Omits `mc admin trace`, which never exits, `mc cp`, whose
# example needs a server with encryption, and `mc batch start`, which test_emergencies.py runs with its file.
MC = sorted(
    {
        command
        for guide in [*ROOT.glob("docs/*.md"), *ROOT.glob("docs/reference/*.md")]
        for command in re.findall(r"(?:`|^ *|/usr/local/bin/)mc ([^`\n]+)", guide.read_text(), re.M)
        if "oracle1" in command
        and "<" not in command
        and not re.match("admin trace|cp |batch start", command)
    }
)


@pytest.mark.parametrize("command", MC)
def test_minio_client_commands_in_the_documentation_succeed(server, command):
    server.aliases["oracle1"] = server.url
    if "oracle1-backups" in command:
        server.text("mb", "--ignore-existing", "oracle1/oracle1-backups")
        server.boto3().put_object(Bucket="oracle1-backups", Key="report.pdf", Body=b"x")
    if "helpdesk" in command:
        server.text("admin", "user", "add", "oracle1", "helpdesk", "a-secret-key")
    server.text(*command.split())


@pytest.mark.nightly
def test_examples_in_the_configuration_guide_run(server, tmp_path):
    pages = ("docs/configuration.md", "docs/reference/own_playbooks.md")
    guide = "".join((ROOT / page).read_text() for page in pages)
    blocks = re.findall(r"^```yaml\n(.*?)^```", guide, re.M | re.S)
    loaded = list(map(yaml.safe_load, blocks))
    examples = [block for block in loaded if isinstance(block, list)]
    parts = {
        name: part for block in loaded if block not in examples for name, part in block.items()
    }
    # Apply the manifest as the role minio_configure does.
    apply = {"manifest": merged(parts), "derive_secrets": True}
    tasks = [{"oracle1.minio.apply": apply}, *(task for tasks in examples for task in tasks)]
    assert len(tasks) > 6
    output = play(
        tmp_path,
        tasks,
        server,
        minio_master_secret=MASTER,
    )
    assert "failed=0" in output
    assert re.search(r"3\s+fullest\s+drives:.*bytes_left.*Not\s+well:\s+none", output, re.S)
    assert "reports" in (tmp_path / "manifest.yml").read_text()
    secret = derive.secret(MASTER, "oracle1", "user:reporting")
    assert secret not in output and server.signs("reporting", secret)
