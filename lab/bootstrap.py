#!/usr/bin/env python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Install the missing dependencies of the demo and the tests on a Debian or Ubuntu machine.

bootstrap.py venv              create .venv from .config/requirements.lock, and add promtool and amtool
bootstrap.py host [PACKAGE..]  install the lab's distribution packages, and start Docker if it is not running
"""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from containers import CACHE, ROOT, STATE, LabError, run, step

OS_RELEASE, LOOP_CONTROL = Path("/etc/os-release"), Path("/dev/loop-control")
SYSTEMS = {"debian": ("12", "13"), "ubuntu": ("22.04", "24.04", "26.04")}
LAB_PACKAGES = [
    "iproute2",
    "iptables",
    "mmdebstrap",
    "debian-archive-keyring",
    "openssh-client",
    "util-linux",
    "xfsprogs",
]
# Monitoring tools that the tests need, each with the Debian packages that may contain it (only Debian 13 has a promtool package). The packages are
# unpacked instead of installed, because installing them would start services.
TOOLS = {"promtool": ("promtool", "prometheus"), "amtool": ("prometheus-alertmanager",)}
# Matches the errors that apt prints if the package mirror is unreachable. "Unable to locate" is one of them, because `apt-get update` only warns, and
# `apt-get install` then cannot find the package.
UNREACHABLE = re.compile(r"Unable to (?:locate|fetch)|Failed to fetch|no installation candidate")
INSTALLER = "uv==0.14.1"
# The Python that the controller needs. This script itself also runs on the distribution's.
PYTHON = (3, 15)
# The lock file that `make lock` generates from requirements-dev.txt. It pins every Python dependency with its hashes.
LOCK = ROOT / ".config" / "requirements.lock"


def check_machine() -> None:
    """Require root, a supported distribution and CPU, and loop devices, or raise LabError."""
    if os.geteuid() != 0:
        raise LabError(
            "The demo and the tests need root for packages, containers and loop devices: run the command with sudo."
        )
    release = dict(
        line.rstrip().replace('"', "").split("=", 1)
        for line in OS_RELEASE.read_text(encoding="utf-8").splitlines()
        if "=" in line
    )
    system, version = release.get("ID", ""), release.get("VERSION_ID", "")
    if version not in SYSTEMS.get(system, ()):
        known = "; ".join(f"{name} {', '.join(versions)}" for name, versions in SYSTEMS.items())
        raise LabError(
            f"{release.get('PRETTY_NAME', 'This system')} is not supported here. Known: {known}. "
            "This limit applies only to the machine that runs the demo or the tests. For cluster hosts, see docs/hosts.md."
        )
    if os.uname().machine not in ("x86_64", "aarch64"):
        raise LabError(
            f"The CPU architecture {os.uname().machine} is not supported: x86_64 or aarch64 is needed."
        )
    if not LOOP_CONTROL.exists():
        raise LabError(
            "No loop device: /dev/loop-control is missing. Run `modprobe loop`, or use another machine."
        )


def install(packages: list[str]) -> None:
    """Install the distribution packages that are missing."""
    listed = run(
        "dpkg-query", "-W", "-f", "${Package} ${db:Status-Status}\n", *packages, ok=(0, 1)
    ).splitlines()
    missing = [name for name in packages if f"{name} installed" not in listed]
    if not missing:
        return
    with step(f"Install the packages {' '.join(missing)}"):
        environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
        try:
            # Finish any interrupted installation, or apt-get refuses to run.
            run("dpkg", "--configure", "-a", env=environment)
            run("apt-get", "update", "-q", env=environment)
            run("apt-get", "install", "-qy", "--no-install-recommends", *missing, env=environment)
        except LabError as error:
            if not UNREACHABLE.search(str(error)):
                raise
            raise LabError(
                f"{error}\nThe distribution's package mirror must be reachable for the first run."
            ) from error


def engine() -> None:
    """Ensure that Docker is running. Install and start the distribution's package if needed."""
    if shutil.which("docker") and answers():
        return
    if not shutil.which("dockerd"):
        install(["docker.io"])
    with step("Start the Docker engine"):
        started = None
        if Path("/run/systemd/system").is_dir():
            run("systemctl", "start", "docker")
        else:
            STATE.mkdir(parents=True, exist_ok=True)
            with open(STATE / "dockerd.log", "ab") as log:
                started = subprocess.Popen(
                    ["dockerd"],
                    stdout=log,
                    stderr=log,
                    stdin=subprocess.DEVNULL,  # noqa: S607
                    start_new_session=True,
                )
            (STATE / "dockerd.pid").write_text(f"{started.pid}\n")
        deadline = time.monotonic() + 60
        while not answers():
            if time.monotonic() > deadline or (started and started.poll() is not None):
                raise LabError(
                    f"The Docker engine does not respond. See {STATE / 'dockerd.log'} "
                    "or `journalctl -u docker`."
                )
            time.sleep(0.5)


def answers() -> bool:
    return (
        subprocess.run(
            ["docker", "info"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False
        ).returncode
        == 0
    )


def venv() -> Path:
    """Create .venv, or recreate it if requirements.lock has changed. Return its bin directory."""
    home, wanted = ROOT / ".venv", hashlib.sha256(LOCK.read_bytes()).hexdigest()
    stamp = home / "requirements.sha256"
    if stamp.exists() and stamp.read_text() == wanted and (home / "bin" / "pip").exists():
        return home / "bin"
    if Path(sys.executable).resolve().parent == Path("/usr/bin"):
        install(["python3-venv"])
    activate = home / "bin" / "activate"
    # Keep the `export ANSIBLE_...` lines that the user added to the activate script, such as the vault password file from README.md.
    settings = (
        re.findall(r"^export ANSIBLE_.*\n", activate.read_text(), re.MULTILINE)
        if activate.exists()
        else []
    )
    with step("Create the virtual environment .venv (once)"):
        shutil.rmtree(home, ignore_errors=True)
        run(sys.executable, "-m", "venv", str(home))
        fetch(str(home / "bin" / "pip"), "install", "-q", "--disable-pip-version-check", INSTALLER)
        if sys.version_info < PYTHON:
            newer_python(home)
        # Install with uv, which takes a fifth of pip's time.
        fetch(
            str(home / "bin" / "uv"),
            "pip",
            "install",
            "-q",
            "--python",
            str(home / "bin" / "python"),
            "--require-hashes",
            "-r",
            str(LOCK),
        )
    with activate.open("a") as script:
        script.writelines(settings)
    stamp.write_text(wanted)
    return home / "bin"


def fetch(*argv: str) -> None:
    """Run a pip or uv command. If it fails, raise LabError with a hint that the Python package index must be reachable."""
    # uv ignores pip's environment variables, so pass the index URL and the CA bundle under uv's names.
    given = {
        new: os.environ[old]
        for old, new in (("PIP_INDEX_URL", "UV_DEFAULT_INDEX"), ("PIP_CERT", "SSL_CERT_FILE"))
        if old in os.environ
    }
    try:
        run(*argv, env={**os.environ, **given})
    except LabError as error:
        raise LabError(
            f"{error}\nThe Python package registry must be reachable for the first run (a mirror: set PIP_INDEX_URL)."
        ) from error


def newer_python(home: Path) -> None:
    """Recreate the virtual environment with a newer Python, which uv finds or downloads."""
    needed = ".".join(map(str, PYTHON))
    with tempfile.TemporaryDirectory() as folder:
        uv = shutil.copy(home / "bin" / "uv", folder)
        try:
            run(uv, "venv", "-q", "--clear", "--python", f">={needed}", str(home))
        except LabError as error:
            raise LabError(
                f"{error}\nThe collection needs Python {needed} or later. This machine has {sys.version.split()[0]}, and a newer one cannot be "
                f"downloaded. Install Python {needed}, then repeat the `make` command with "
                f"PYTHON3=python{needed}."
            ) from error
        # uv adds no pip by itself. `make bundle` needs it, and so does a build on a machine without Go.
        run(str(home / "bin" / "python"), "-m", "ensurepip", "--default-pip")
        fetch(uv, "pip", "install", "-q", "--python", str(home / "bin" / "python"), INSTALLER)


def tools(programs: Path) -> None:
    """Link promtool and amtool into .venv/bin, unless they are already on PATH."""
    for tool, packages in TOOLS.items():
        place = CACHE.parent / "tools" / tool
        if shutil.which(tool, path=f"{programs}:{os.environ['PATH']}"):
            continue
        if not (place / "usr/bin" / tool).exists():
            with step(f"Extract {tool} from the distribution's packages (once)"):
                place.mkdir(parents=True, exist_ok=True)
                try:
                    if not run("apt-cache", "madison", *packages) and os.geteuid() == 0:
                        run("apt-get", "update", "-q")
                    package = next(
                        (name for name in packages if run("apt-cache", "madison", name)),
                        packages[-1],
                    )
                    run("apt-get", "download", "-q", package, cwd=place)
                    run("dpkg", "-x", str(max(place.glob("*.deb"))), str(place))
                except LabError as error:
                    raise LabError(
                        f"{error}\nThe distribution's package mirror must be reachable for the first run, "
                        "and `apt-get update` must have been run."
                    ) from error
        (programs / tool).unlink(missing_ok=True)
        (programs / tool).symlink_to(place / "usr/bin" / tool)


def host(extra: list[str]) -> None:
    """Install the packages and start the Docker daemon that lab.py needs to create test hosts."""
    check_machine()
    install(LAB_PACKAGES + extra)
    engine()


def main(arguments: list[str]) -> int:
    try:
        if arguments[:1] == ["venv"]:
            tools(venv())
        elif arguments[:1] == ["host"]:
            host(arguments[1:])
        else:
            print(__doc__, file=sys.stderr)
            return 2
    except LabError as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
