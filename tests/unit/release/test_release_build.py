# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import dataclasses
import subprocess
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._release import go as golang
from ansible_collections.oracle1.minio.plugins.module_utils._release.artifacts import ensure
from ansible_collections.oracle1.minio.plugins.module_utils._release.cache import remove
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import (
    Download,
    ReleaseError,
    parse_entry,
)
from tests.unit.release.release_support import (
    FOREIGN,
    LIBRARY,
    NATIVE,
    RELEASE,
    TINY_MODULE,
    TINY_VERSION,
    VERSION,
    publish,
)


def run(ensured: tuple) -> list[str]:
    """Run the built binary and return its output as words."""
    path = ensured[0]["path"]
    return subprocess.run([path], capture_output=True, text=True, check=True).stderr.split()


def test_built_binary_reports_its_release_version_commit_and_year(tiny, options):
    artifact, changed, _notes = ensure(tiny, NATIVE, options)
    assert changed and artifact["source"] == "build"
    assert run((artifact, changed)) == [
        "minio",
        "version",
        RELEASE,
        VERSION,
        "0123456789ab",
        "2026",
        "v1.1.0",
    ]
    assert ensure(tiny, NATIVE, options) == (artifact, False, [])


def test_cross_build_produces_a_binary_for_the_target_architecture(tiny, options):
    artifact = ensure(tiny, FOREIGN, options)[0]
    head = Path(artifact["path"]).read_bytes()[:20]
    assert int.from_bytes(head[18:20], "little") == {"amd64": 62, "arm64": 183}[FOREIGN]


def test_building_the_same_release_twice_gives_identical_binaries(tiny, options, tmp_path):
    first = ensure(tiny, NATIVE, options)[0]
    options.cache = tmp_path / "elsewhere"
    assert ensure(tiny, NATIVE, options)[0]["sha256"] == first["sha256"]


def test_changed_go_version_triggers_a_rebuild(tiny, options, monkeypatch):
    first = ensure(tiny, NATIVE, options)[0]
    options.dry_run = True
    assert ensure(tiny, NATIVE, options) == (first, False, [])
    other = dataclasses.replace(tiny, build=dataclasses.replace(tiny.build, go="1.99.1"))
    assert ensure(other, NATIVE, options)[1]


def test_go_dependency_can_be_overridden_with_a_newer_version(tiny, options):
    assert run(ensure(tiny, NATIVE, options))[-1] == "v1.1.0"
    build = dataclasses.replace(tiny.build, libraries={LIBRARY: "v1.2.0"})
    assert run(ensure(dataclasses.replace(tiny, build=build), NATIVE, options))[-1] == "v1.2.0"


def test_go_module_with_replace_directives_is_rejected(tiny, options, tmp_path):
    replacing = "v0.0.0-20260102030406-0123456789ab"
    sources = {
        "go.mod": f"module {TINY_MODULE}\n\ngo 1.21\n\nreplace {LIBRARY} => example.com/x v1.0.0\n",
        "main.go": "package main\n\nfunc main() {}\n",
    }
    publish(tmp_path / "proxy", TINY_MODULE, replacing, sources)
    build = dataclasses.replace(tiny.build, version=replacing)
    with pytest.raises(ReleaseError, match="has replace lines"):
        ensure(dataclasses.replace(tiny, build=build), NATIVE, options)


def test_go_environment_variables_of_the_user_do_not_affect_the_build(
    tiny, options, monkeypatch, tmp_path
):
    other = tmp_path / "bin"
    (tmp_path / "goenv").write_text(f"GOBIN={other}\nGOFLAGS=-mod=vendor\nGOOS=windows\n")
    for key, value in {
        "GOENV": str(tmp_path / "goenv"),
        "GOBIN": str(other),
        "GOFLAGS": "-mod=vendor",
        "GOOS": "plan9",
        "CGO_ENABLED": "1",
        "GOWORK": "/nonexistent/go.work",
    }.items():
        monkeypatch.setenv(key, value)
    assert ensure(tiny, NATIVE, options)[1] and not other.exists()


def test_build_fails_if_go_checksum_verification_is_off_without_explicit_permission(tiny, options):
    options.checksum_database = True
    with pytest.raises(ReleaseError) as error:
        ensure(tiny, NATIVE, options)
    assert "GOSUMDB is off" in str(error.value) and "minio_release_checksum_database: false" in str(
        error.value
    )
    assert not list(options.cache.rglob("minio"))


def test_goprivate_and_similar_variables_cannot_disable_the_checksum_database(
    go, tmp_path, monkeypatch
):
    for key in ("GONOSUMDB", "GOPRIVATE", "GONOSUMCHECK", "GOINSECURE", "GOFLAGS"):
        monkeypatch.setenv(key, "github.com/*")
    environment = golang.build_environment(go, NATIVE, tmp_path, tmp_path / "gopath", True)
    shown = subprocess.run(
        [
            go.executable,
            "env",
            "GONOSUMDB",
            "GOPRIVATE",
            "GOINSECURE",
            "GOFLAGS",
            "GOSUMDB",
            "GOARCH",
        ],
        env=environment,
        capture_output=True,
        text=True,
        check=True,
        cwd=tmp_path,
    ).stdout.split("\n")
    assert (
        shown[:4] == ["", "", "", ""] and shown[4] == go.settings["GOSUMDB"] and shown[5] == NATIVE
    )


def test_error_for_a_module_missing_from_the_go_proxy_suggests_alternatives(
    tiny, options, monkeypatch, tmp_path
):
    monkeypatch.setenv("GOPROXY", f"file://{tmp_path}/empty")
    with pytest.raises(ReleaseError) as error:
        ensure(tiny, NATIVE, options)
    assert f"go build {TINY_MODULE}@{TINY_VERSION}" in str(
        error.value
    ) and "minio_release_files" in str(error.value)
    assert not list(options.cache.rglob("*.partial"))


def test_unreachable_go_proxy_is_named_in_the_error(tiny, options, monkeypatch):
    monkeypatch.setenv("GOPROXY", "http://127.0.0.1:9/")
    with pytest.raises(
        ReleaseError, match=r"the modules cannot be fetched \(GOPROXY=http://127.0.0.1:9/\)"
    ):
        ensure(tiny, NATIVE, options)


def test_go_proxy_password_is_not_shown_in_errors(tmp_path):
    environment = {"GOPROXY": "https://user:secret@proxy.example.com/go,direct"}
    message = str(golang._failure("go build", "dial tcp: no such host", environment, tmp_path))
    assert "(GOPROXY=https://proxy.example.com/go,direct)" in message and "secret" not in message


@pytest.mark.parametrize(
    ("output", "message"),
    [
        ("write /x: no space left on device", "no space left in"),
        ("verifying m@v1: checksum mismatch\nSECURITY ERROR", "nothing was built"),
        (
            "reading https://sum.example.com/lookup/m@v1: 404 Not Found",
            "does not know this version",
        ),
        (
            'Get "https://proxy.example.com/m": dial tcp: lookup proxy.example.com: no such host',
            "the modules cannot be fetched",
        ),
        ("cmd/x.go:1:1: expected package", "failed: cmd/x.go:1:1"),
    ],
)
def test_go_build_errors_are_translated_into_actionable_messages(output, message, tmp_path):
    assert message in str(golang._failure("go build m@v1 for amd64", output, {}, tmp_path))


def test_build_fails_if_the_go_module_does_not_produce_the_expected_binary_name(options, tiny):
    wanted = parse_entry(
        {
            "component": "client",
            "release": RELEASE,
            "version": VERSION,
            "commit": tiny.commit,
            "build": vars(tiny.build),
        }
    )
    with pytest.raises(ReleaseError, match="produced no 'mc'"):
        ensure(wanted, NATIVE, options)


@pytest.mark.parametrize("has_download", [True, False])
def test_error_for_missing_sources_names_only_ways_that_exist(
    has_download, tiny, options, tmp_path
):
    remove(tmp_path / "proxy")
    options.source = "build"
    downloads = {NATIVE: Download(("http://127.0.0.1:9/minio",), "0" * 64)} if has_download else {}
    with pytest.raises(ReleaseError, match="#keep-the-sources.*minio_release_files") as error:
        ensure(dataclasses.replace(tiny, downloads=downloads), NATIVE, options)
    assert ("minio_release_source: download" in str(error.value)) is has_download
