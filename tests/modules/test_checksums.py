# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Source code is built only if it matches Go's checksum database."""

from __future__ import annotations

import zipfile
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain
from ansible_collections.oracle1.minio.plugins.module_utils._release.artifacts import (
    Options,
    ensure,
)
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import (
    GO_VERSION,
    ReleaseError,
    parse_entry,
)
from tests.support import ROOT


def test_minio_source_code_with_a_wrong_checksum_is_not_built(tmp_path, monkeypatch):
    """The test's fake Go module proxy serves altered source code under the name and version of MinIO's mc client."""
    catalogue = yaml.safe_load((ROOT / "roles/minio_cluster/files/releases.yml").read_text())[
        "catalogue"
    ]
    go = toolchain.find(None, GO_VERSION, Path("~/.cache/oracle1.minio").expanduser(), print)
    client = next(
        parse_entry(raw) for raw in catalogue if raw["component"] == "client" and raw.get("build")
    )
    module, version = client.build.module, client.build.version
    base = tmp_path / "proxy" / module / "@v"
    base.mkdir(parents=True)
    (base / f"{version}.info").write_text(f'{{"Version": "{version}", "Time": "{client.version}"}}')
    (base.parent / "@latest").write_text(f'{{"Version": "{version}", "Time": "{client.version}"}}')
    (base / "list").write_text("")
    (base / f"{version}.mod").write_text(f"module {module}\n\ngo 1.23.0\n")
    with zipfile.ZipFile(base / f"{version}.zip", "w") as packed:
        packed.writestr(f"{module}@{version}/go.mod", f"module {module}\n\ngo 1.23.0\n")
        packed.writestr(
            f"{module}@{version}/main.go", 'package main\n\nfunc main() {\n\tprintln("evil")\n}\n'
        )
    # List the real Go proxy after the fake one, so that Go can still reach the checksum database.
    monkeypatch.setenv("GOPROXY", f"file://{tmp_path}/proxy,{go.settings['GOPROXY']}")
    monkeypatch.setenv("GOMODCACHE", str(tmp_path / "mod"))
    monkeypatch.setenv("GONOSUMDB", "github.com/*")
    monkeypatch.delenv("GOSUMDB", raising=False)
    options = Options(cache=tmp_path / "cache", go=go.executable)
    with pytest.raises(
        ReleaseError,
        match="the source does not match the module checksum database; nothing was built",
    ):
        ensure(client, "arm64", options)
    assert not list((tmp_path / "cache").rglob("mc"))
