# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Build MinIO or mc from source with Go, and embed the version as upstream's builds do."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Sequence
from pathlib import Path

from . import patches
from .cache import no_space
from .catalogue import Build, BuildError, Entry, ReleaseError
from .toolchain import TIMEOUT_SECONDS, Go, Log, caches, number, tail

_NETWORK = re.compile(
    r"dial tcp|no such host|i/o timeout|connection refused|network is unreachable|"
    r"proxyconnect|TLS handshake|x509:|connection reset|unexpected EOF",
    re.IGNORECASE,
)
_GONE = re.compile(r"\b(403 Forbidden|404 Not Found|410 Gone)\b|reading file://")


def _environment(**settings: str) -> dict[str, str]:
    """Return the current environment, with its Go build variables replaced by `settings`."""
    kept = {
        key: value
        for key, value in os.environ.items()
        if not key.startswith("GO") or key in ("GOMAXPROCS", "GOMEMLIMIT")
    }
    return {**kept, **settings}


def build_environment(
    go: Go, arch: str, cache: Path, gopath: Path, checksum_database: bool
) -> dict[str, str]:
    """Return the environment variables for a reproducible `go build`.

    It has no cgo, no user flags and a separate GOPATH. Every module is verified against the
    checksum database.
    """
    if go.settings["GOSUMDB"] == "off" and checksum_database:
        raise ReleaseError(
            "GOSUMDB is off in this environment, so Go would not verify what it downloads. Unset "
            "it (`go env -u GOSUMDB`), point it at a mirror of Go's checksum database, or accept "
            "unverified source with minio_release_checksum_database: false"
        )
    kept = {
        key: go.settings[key]
        for key in ("GOPROXY", "GOSUMDB", "GOAUTH", "GOTMPDIR")
        if go.settings[key]
    }
    kept.update(caches(go, cache))
    # GOENV=off ignores settings from `go env -w`. GOBIN, GOFLAGS, GONOSUMDB or GOPRIVATE could
    # otherwise change the build or disable verification.
    return _environment(
        **kept,
        GOENV="off",
        GOPATH=str(gopath),
        GOOS="linux",
        GOARCH=arch,
        CGO_ENABLED="0",
        GOTOOLCHAIN="local",
        GO111MODULE="on",
        GOWORK="off",
    )


def ldflags(entry: Entry, module: str) -> str:
    """Return the linker flags that embed the release name, date and commit in the binary.

    Without them, the binary reports its version as DEVELOPMENT.GOGET.
    """
    commit = entry.commit or ""
    stamps = {
        "Version": entry.version,
        "ReleaseTag": entry.release,
        "CommitID": commit,
        "ShortCommitID": commit[:12],
        "CopyrightYear": entry.version[:4],
    }
    written = [f"-X {module}/cmd.{name}={value}" for name, value in stamps.items()]
    return " ".join(["-s", "-w", *written])


def go_mod(go: Go, build: Build) -> str:
    """Return a go.mod that requires the MinIO or mc module, and the dependencies that we upgrade.

    Go selects the highest required version of each module, so the upgrades take effect.
    """
    needed = {build.module: build.version, **build.libraries}
    lines = [f"require {name} {version}" for name, version in needed.items()]
    version = build.go if go.version == f"go{build.go}" else number(go.version)
    return "\n".join(["module build", "", f"go {version}", "", *lines, ""])


def _failure(what: str, output: str, environment: dict[str, str], cache: Path) -> ReleaseError:
    proxy = re.sub(r"//[^/@,|]*@", "//", environment.get("GOPROXY", ""))
    if "no space left on device" in output.lower():
        return no_space(cache)
    if "SECURITY ERROR" in output or "checksum mismatch" in output:
        return ReleaseError(
            f"{what}: the source does not match the module checksum database; nothing was built. "
            f"{tail(output, 6)}"
        )
    if "/lookup/" in output and re.search(r"\b(404|410)\b", output):
        return BuildError(
            f"{what}: the module checksum database does not know this version, so it cannot be "
            f"verified: {tail(output, 3)}. Choose another release"
        )
    if _NETWORK.search(output) or _GONE.search(output):
        return BuildError(
            f"{what}: the modules cannot be fetched (GOPROXY={proxy}): {tail(output, 3)}. Set "
            "GOPROXY to a mirror that has them, or to your own copy "
            "(docs/other_builds.md#keep-the-sources)"
        )
    return BuildError(f"{what} failed: {tail(output, 12)}. Correct the cause")


def _ask(
    go: Go, words: Sequence[str], work: Path, environment: dict[str, str]
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [go.executable, *words],
        cwd=work,
        env=environment,
        capture_output=True,
        text=True,
        errors="replace",
        timeout=TIMEOUT_SECONDS,
        check=False,
    )


def download(
    go: Go, target: str, work: Path, environment: dict[str, str], cache: Path
) -> dict[str, str]:
    """Download and verify a module. Return Go's JSON output, which has the source directory."""
    found = _ask(go, ["mod", "download", "-json", target], work, environment)
    answer = json.loads(found.stdout or "{}")
    if found.returncode != 0:
        raise _failure(
            f"go build {target}", answer.get("Error") or found.stderr, environment, cache
        )
    return answer


def _reject_replacements(
    go: Go, build: Build, work: Path, environment: dict[str, str], cache: Path
) -> None:
    """Reject a release whose go.mod has `replace` lines.

    Go applies those only in the main module, and we build the release as a dependency.
    """
    target = f"{build.module}@{build.version}"
    answer = download(go, target, work, environment, cache)
    if re.search(r"^replace\b", Path(answer["GoMod"]).read_text(), re.MULTILINE):
        raise BuildError(
            f"{target} has replace lines in its go.mod, which Go would ignore here, so the binary "
            "would differ from upstream's. Choose another release"
        )


def _apply_patches(
    go: Go, build: Build, work: Path, environment: dict[str, str], cache: Path
) -> None:
    """Patch copies of the Go modules, and add `replace` lines for the copies to go.mod.

    Fails if the build would use another version of a module than the patches were written for,
    unless that is an intended downgrade.
    """
    found = [patches.read(Path(path)) for path in build.patches]
    wanted = patches.modules(found)
    asked = ["list", "-mod=mod", "-m", "-f", "{{.Path}} {{.Version}}", *wanted]
    listed = _ask(go, asked, work, environment)
    if listed.returncode != 0:
        raise _failure(f"go list {' '.join(wanted)}", listed.stderr, environment, cache)
    for line in listed.stdout.splitlines():
        module, _space, version = line.partition(" ")
        if wanted[module] != version and (module, wanted[module]) not in patches.DOWNGRADES:
            raise ReleaseError(
                f"the patches are for {module} {wanted[module]}, but the build would use "
                f"{version}. Remove the module from the release's libraries, adapt the patches, or "
                "build without them (minio_release_corrections: [])"
            )
    sources = {
        module: Path(download(go, f"{module}@{version}", work, environment, cache)["Dir"])
        for module, version in wanted.items()
    }
    replaced = patches.apply(found, sources, work)
    with open(work / "go.mod", "a", encoding="utf-8") as stream:
        stream.write("\n".join(["", *replaced, ""]))


def prepare(go: Go, build: Build, work: Path, environment: dict[str, str], cache: Path) -> None:
    """Write the go.mod in `work` from which the release is built, and apply our patches."""
    (work / "go.mod").write_text(go_mod(go, build))
    _reject_replacements(go, build, work, environment, cache)
    if build.patches:
        _apply_patches(go, build, work, environment, cache)


def build(
    entry: Entry,
    arch: str,
    go: Go,
    work: Path,
    cache: Path,
    log_file: Path,
    checksum_database: bool,
    log: Log,
    flags: Sequence[str] = (),
) -> Path:
    """Run `go build` in `work`, append its output to `log_file`, and return the binary's path."""
    if not entry.build:
        raise ReleaseError(f"{entry.release} cannot be built from source")
    module, target = entry.build.module, f"{entry.build.module}@{entry.build.version}"
    environment = build_environment(go, arch, cache, work / "gopath", checksum_database)
    log(
        f"building {entry.release} for linux/{arch} with {go.version} ({go.executable}); this "
        "takes minutes if Go's caches are empty"
    )
    prepare(go, entry.build, work, environment, cache)
    command = [
        go.executable,
        "build",
        "-v",
        # Let Go complete go.mod and record the verified checksums in go.sum.
        "-mod=mod",
        "-trimpath",
        "-buildvcs=false",
        *flags,
        "-ldflags",
        ldflags(entry, module),
        "-o",
        f"{work}/bin/",
        module,
    ]
    with open(log_file, "a+", encoding="utf-8", errors="replace") as stream:
        stream.seek(0, os.SEEK_END)
        start = stream.tell()
        try:
            done = subprocess.run(
                command,
                cwd=work,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=stream,
                stderr=subprocess.STDOUT,
                timeout=TIMEOUT_SECONDS,
                check=False,
            )
        except subprocess.TimeoutExpired:
            raise ReleaseError(
                f"go build {target} did not finish within an hour; see {log_file}"
            ) from None
        stream.seek(start)
        output = stream.read()
    if done.returncode != 0:
        raise _failure(f"go build {target} for {arch}", output, environment, cache)
    made = work / "bin" / entry.binary
    if not made.is_file():
        raise ReleaseError(
            f"go build {target} produced no '{entry.binary}'; is the module a main package of that "
            "name?"
        )
    return made
