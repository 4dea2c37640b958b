#!/usr/bin/env python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pack everything that site.yml needs into one file, for air-gapped networks.

    bundle.py make FILE [ARCH..]   run on a machine with internet access and the same distribution as the hosts
    bundle.py install              run in the unpacked directory, to create .venv and install the binaries

FILE contains this checkout and a directory bundle/. That directory holds the distribution packages with their dependencies, the
Python packages, the server and client binaries for each architecture (amd64, arm64), and checksums.
"""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import venv
import zipfile
from pathlib import Path

from bootstrap import INSTALLER, LOCK, PYTHON
from containers import CACHE, ROOT, LabError, native_arch, run, step

INSIDE = ROOT / "bundle"
SUMS = "SHA256SUMS"
LOCAL_GO = "local-go"
IS_LOCAL = "from plugins.module_utils._release import toolchain; print(toolchain.is_local())"
# Packages that the roles install on Debian and Ubuntu, and that Ansible needs on the hosts.
PACKAGES = (
    "python3-cryptography nftables iproute2 xfsprogs openssl nginx keepalived prometheus prometheus-alertmanager "
    "prometheus-node-exporter python3-apt python3-debian rsync wireguard-tools"
).split()
# Matches the lines of requirements-dev.txt that pin ansible and ansible-core. The bundle leaves out the other lines, which are test tools.
PLAYBOOKS = re.compile(r"^(ansible|ansible-core)==.*$", re.MULTILINE)


def packages(to: Path, architectures: list[str]) -> None:
    """Download the distribution packages and their dependencies as an archived apt repository."""
    with step("Fetch the distribution's packages"), tempfile.TemporaryDirectory() as folder:
        place = Path(folder)
        # An empty dpkg status makes apt download every dependency, even for a minimal host.
        (place / "status").touch()
        (place / "partial").mkdir()
        for architecture in architectures:
            lists = place / architecture / "lists"
            lists.mkdir(parents=True)
            settings = {
                "APT::Architecture": architecture,
                "APT::Architectures": architecture,
                "APT::Sandbox::User": "root",
                "Dir::State::status": place / "status",
                "Dir::State::lists": lists,
                "Dir::Cache::archives": place,
                "Dir::Cache::pkgcache": "",
                "Dir::Cache::srcpkgcache": "",
            }
            apt = ["apt-get", "-qy", *(f"-o{name}={value}" for name, value in settings.items())]
            run(*apt, "update")
            run(*apt, "install", "--download-only", "--no-install-recommends", *PACKAGES)
        index = []
        for path in sorted(place.glob("*.deb")):
            index.append(
                f"{run('dpkg-deb', '--field', str(path))}\nFilename: ./{path.name}\nSize: {path.stat().st_size}\nSHA256: {digest(path)}\n"
            )
        (place / "Packages").write_text("\n".join(index))
        with tarfile.open(to / "packages.tar", "w") as archive:
            for path in [place / "Packages", *sorted(place.glob("*.deb"))]:
                archive.add(path, path.name)


def wheels(to: Path) -> None:
    """Download Ansible, its collections and the modules' libraries in the locked versions."""
    with step("Fetch the Python packages"), tempfile.TemporaryDirectory() as folder:
        locked = Path(folder) / "constraints.txt"
        locked.write_text(
            "\n".join(re.findall(r"^([\w.\[\]-]+==[^\s;\\]+)", LOCK.read_text(), re.MULTILINE))
        )
        wanted = [
            match.group()
            for match in PLAYBOOKS.finditer((ROOT / "requirements-dev.txt").read_text())
        ]
        run(
            str(ROOT / ".venv/bin/pip"),
            "download",
            "-q",
            "--disable-pip-version-check",
            "--only-binary",
            ":all:",
            "--dest",
            str(to / "wheels"),
            "--constraint",
            str(locked),
            "--requirement",
            str(ROOT / "requirements.txt"),
            INSTALLER,
            *wanted,
        )


def binaries(to: Path, architectures: list[str]) -> None:
    with step(
        f"Fetch or build the MinIO server and client binaries for {', '.join(architectures)}"
    ):
        run(
            str(ROOT / ".venv/bin/python"),
            str(ROOT / "tests/binaries.py"),
            *architectures,
            env={
                **os.environ,
                "PATH": f"{ROOT}/.venv/bin:{os.environ['PATH']}",
                "PYTHONPATH": str(ROOT / "collections"),
            },
        )
        # Do not bundle dotfiles from the binary cache: they are locks and temporary files of running or interrupted builds.
        hidden = shutil.ignore_patterns(".*")
        shutil.copytree(CACHE.parent / "artifacts", to / "artifacts", ignore=hidden)
    if run(str(ROOT / ".venv/bin/python"), "-c", IS_LOCAL, cwd=ROOT) == "True":
        (to / LOCAL_GO).touch()
        print(
            "GOTOOLCHAIN=local: the binaries can differ from the released ones (docs/other_builds.md)"
        )


def make(file: Path, architectures: list[str]) -> None:
    (ROOT / "build").mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=ROOT / "build") as folder:
        place = Path(folder)
        packages(place, architectures)
        wheels(place)
        binaries(place, architectures)
        members = sorted(path for path in place.rglob("*") if path.is_file())
        (place / SUMS).write_text(
            "".join(f"{digest(path)}  {path.relative_to(place)}\n" for path in members)
        )
        with step(f"Write {file}"), tarfile.open(file, "w") as archive:
            for name in filter(
                None,
                run(
                    "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", cwd=ROOT
                ).split("\0"),
            ):
                if os.path.lexists(ROOT / name):
                    archive.add(ROOT / name, f"oracle1.minio/{name}")
            archive.add(place, "oracle1.minio/bundle")
    print(
        f"Wrote the bundle {file} ({file.stat().st_size >> 20} MiB). Unpack it in the air-gapped network and run: python3 lab/bundle.py install"
    )


def install() -> None:
    """Create .venv from the bundle, and copy the binaries into the artifact cache."""
    if not (INSIDE / SUMS).exists():
        raise LabError(
            f"The bundle's folder {INSIDE} is missing. Run `python3 lab/bundle.py install` in the folder that the bundle was unpacked to."
        )
    if sys.version_info < PYTHON:
        needed = ".".join(map(str, PYTHON))
        raise LabError(
            f"The controller needs Python {needed}, and this is {sys.version.split()[0]}. Run `python{needed} lab/bundle.py install`."
        )
    with step("Verify the checksums"):
        run("sha256sum", "--check", "--strict", "--quiet", SUMS, cwd=INSIDE)
    with step("Create the virtual environment .venv"):
        home = ROOT / ".venv"
        venv.create(home, clear=True, symlinks=True, with_pip=False)
        [wheel] = (INSIDE / "wheels").glob("uv-*.whl")
        with zipfile.ZipFile(wheel) as archive:
            program = next(name for name in archive.namelist() if name.endswith("/scripts/uv"))
            (home / "bin/uv").write_bytes(archive.read(program))
        (home / "bin/uv").chmod(0o755)
        wanted = [
            match.group()
            for match in PLAYBOOKS.finditer((ROOT / "requirements-dev.txt").read_text())
        ]
        run(
            str(home / "bin/uv"),
            "pip",
            "install",
            "-q",
            "--offline",
            "--no-index",
            "--no-cache",
            "--find-links",
            str(INSIDE / "wheels"),
            "--python",
            str(home / "bin/python"),
            "--requirement",
            str(ROOT / "requirements.txt"),
            *wanted,
        )
    with step("Copy the binaries into the artifact cache"):
        shutil.copytree(INSIDE / "artifacts", CACHE.parent / "artifacts", dirs_exist_ok=True)
    # The controller accepts a binary from another Go than the pinned one only with this setting.
    setting = "GOTOOLCHAIN=local " * (INSIDE / LOCAL_GO).exists()
    print(
        f"Next, install the cluster: {setting}.venv/bin/ansible-playbook site.yml -i inventories/prod -e minio_packages={INSIDE}/packages.tar"
    )


def digest(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def main(arguments: list[str]) -> int:
    try:
        if arguments[:1] == ["make"] and len(arguments) > 1:
            make(Path(arguments[1]), arguments[2:] or [native_arch()])
        elif arguments == ["install"]:
            install()
        else:
            print(__doc__, file=sys.stderr)
            return 2
    except (LabError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
