# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain
from ansible_collections.oracle1.minio.plugins.module_utils._release.artifacts import Options
from ansible_collections.oracle1.minio.plugins.module_utils._release.cache import remove
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import GO_VERSION
from tests.unit.release.release_support import (
    ROOT,
    TINY_MODULE,
    TINY_VERSION,
    Server,
    entry,
    tiny_proxy,
)


@pytest.fixture
def server():
    running = Server()
    yield running
    running.shutdown()
    running.server_close()


@pytest.fixture
def options(tmp_path):
    return Options(cache=tmp_path / "cache")


@pytest.fixture(scope="session")
def role():
    """Load releases.yml (the known MinIO releases) and the defaults of the role minio_cluster, as plain YAML."""
    files = {"releases": "files/releases.yml", "defaults": "defaults/main.yml"}
    return {
        name: yaml.safe_load((ROOT / "roles/minio_cluster" / path).read_text())
        for name, path in files.items()
    }


@pytest.fixture(scope="session")
def go():
    """The Go toolchain that a build on this machine would use."""
    return toolchain.find(None, GO_VERSION, Path("~/.cache/oracle1.minio").expanduser(), print)


@pytest.fixture(scope="session")
def frozen_go():
    """The Go toolchain of the first frozen sets."""
    return toolchain.find(None, "1.26.12", Path("~/.cache/oracle1.minio").expanduser(), print)


@pytest.fixture
def tiny(tmp_path, monkeypatch, options, go):
    """Return the definition of a fake MinIO release: a tiny Go program that builds in seconds from a local module proxy."""
    tiny_proxy(tmp_path / "proxy")
    for key, value in {
        "GOPROXY": f"file://{tmp_path}/proxy",
        "GOSUMDB": "off",
        "GOMODCACHE": str(tmp_path / "mod"),
    }.items():
        monkeypatch.setenv(key, value)
    options.checksum_database = False
    options.go = go.executable
    build = {"module": TINY_MODULE, "version": TINY_VERSION, "go": toolchain.number(go.version)}
    yield entry(commit="0123456789ab", build=build)
    remove(tmp_path / "mod")
