# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Detect whether MinIO, nginx, Prometheus etc. were installed by this collection.

A service counts as ours once `keep` has backed up its previous files. Earlier versions of the
collection made no backup, so their installations are recognized by a marker file. Standard library
only.
"""

from __future__ import annotations

import contextlib
import glob
import os
import shutil
import subprocess
from collections.abc import Iterable
from typing import Any, NamedTuple

from .system import read_text, runs

UNITS = "/etc/systemd/system"
PACKAGED = "/lib/systemd/system"
# Data directory of the distribution's Prometheus package.
SAMPLES = "/var/lib/prometheus/metrics2"
# Paths of the `mc` command: where this collection installs the MinIO client, and where distribution
# packages install an `mc`, usually Midnight Commander.
CLIENTS = ("/usr/local/bin/mc", "/usr/bin/mc")
# Directory for backups of the files that existed before our roles replaced them, with one
# subdirectory per service. The backups can contain secrets.
BEFORE = "/var/lib/oracle1-minio/before"


class Program(NamedTuple):
    """The paths that show who installed a service such as nginx, and the paths to back up."""

    # Path of a marker file which shows that this collection installed the service.
    mark: str
    # Text that the marker file must contain. Needed if other installers create the same path.
    sign: str
    # Glob patterns of files which show that another tool has set up the service.
    traces: tuple[str, ...]
    # Paths that our roles overwrite or remove. They are backed up before the first installation.
    replaced: tuple[str, ...]
    # Paths of data that is too large to back up. Uninstalling keeps this data if it existed before
    # this collection installed the service.
    shared: tuple[str, ...] = ()


def _monitoring(name: str, traces: tuple[str, ...] = (), shared: tuple[str, ...] = ()) -> Program:
    return Program(
        f"{UNITS}/{name}.service.d/oracle1_minio.conf",
        "",
        (f"{UNITS}/{name}.service", *traces),
        (f"{UNITS}/{name}.service", f"{UNITS}/{name}.service.d", "/etc/prometheus"),
        shared,
    )


# The files of each service that this collection installs, keyed by systemd unit name.
PROGRAMS = {
    "minio": Program(
        f"{UNITS}/minio.service",
        "github.com/oracle1/oracle1.minio",
        (f"{UNITS}/minio.service", f"{PACKAGED}/minio.service"),
        (
            f"{UNITS}/minio.service",
            f"{UNITS}/minio.service.d",
            "/etc/default/minio",
            "/etc/minio",
            "/usr/local/bin/minio",
            "/usr/local/bin/mc",
        ),
        ("/opt/minio",),
    ),
    "nginx": Program(
        f"{UNITS}/nginx.service.d/minio_lb.conf",
        "",
        ("/etc/nginx/conf.d/*.conf", "/etc/nginx/sites-enabled/*"),
        ("/etc/nginx", f"{UNITS}/nginx.service.d"),
    ),
    "prometheus": _monitoring("prometheus", (f"{SAMPLES}/*/meta.json",), (SAMPLES,)),
    "prometheus-alertmanager": _monitoring("prometheus-alertmanager"),
    "prometheus-node-exporter": _monitoring("prometheus-node-exporter"),
    "grafana-server": Program("/etc/grafana/minio_admin_password", "", ("/usr/sbin/grafana",), ()),
}
# If one of these services is running before our role has set it up, assume that another tool uses
# it. Their Debian packages start them on installation, but our role suppresses that start.
USED_IF_RUNNING = ("prometheus", "prometheus-alertmanager", "prometheus-node-exporter")


def state() -> dict[str, dict[str, Any]]:
    """Return, for MinIO, nginx and each monitoring service, who installed it and who uses it.

    ours: whether this collection manages the service.
    before: whether its package or data existed before our first run. Uninstalling then keeps them.
    used: files or units which show that another application uses the service.
    """
    return {
        name: {
            "ours": is_ours(name),
            "before": os.path.exists(f"{BEFORE}/{name}/stays"),
            "used": [] if is_ours(name) else used(name),
        }
        for name in PROGRAMS
    }


def hidden_client() -> str:
    """Return the path of another `mc`, such as Midnight Commander, that ours would shadow."""
    link, other = CLIENTS
    return other if os.path.exists(other) and not os.path.lexists(link) else ""


def is_ours(name: str) -> bool:
    program = PROGRAMS[name]
    return os.path.isdir(f"{BEFORE}/{name}") or (
        os.path.lexists(program.mark) and program.sign in read_text(program.mark)
    )


def used(name: str) -> list[str]:
    """Return up to three files or units which show that another tool has set up this service."""
    found = [path for pattern in PROGRAMS[name].traces for path in sorted(glob.glob(pattern))]
    if name == "nginx":
        # Ignore the default site, which every nginx package ships.
        first_page = ("default", "default.conf")
        found = [path for path in found if os.path.basename(path) not in first_page]
    if not found and is_packaged(name):
        if name == "nginx":
            found = changed_settings("nginx", "nginx-common", "nginx-core")
        elif name in USED_IF_RUNNING and runs(f"{name}.service"):
            found = [f"{name}.service"]
    return found[:3]


def is_packaged(name: str) -> bool:
    return os.path.exists(f"{PACKAGED}/{name}.service")


def changed_settings(*packages: str) -> list[str]:
    """Return the configuration files of these packages that were modified locally."""
    found: list[str] = []
    for tool in ("dpkg", "rpm"):
        if shutil.which(tool):
            said = subprocess.run(
                [tool, "--verify", *packages],
                stdout=subprocess.PIPE,
                stderr=subprocess.DEVNULL,
                check=False,
            ).stdout.decode()
            found += changed(said)
    return found


def changed(verified: str) -> list[str]:
    """Parse the modified configuration files from the output of `dpkg` or `rpm --verify`."""
    lines = (line.split(maxsplit=2) for line in verified.splitlines())
    return [words[2] for words in lines if len(words) == 3 and words[1] == "c" and "5" in words[0]]


def foreign(names: Iterable[str]) -> list[str]:
    return [name for name in names if not is_ours(name)]


def kept(names: Iterable[str]) -> list[str]:
    return [name for name in names if os.path.isdir(f"{BEFORE}/{name}")]


def keep(name: str) -> None:
    """Back up the files that our roles will replace."""
    part = f"{BEFORE}/{name}.part"
    shutil.rmtree(part, ignore_errors=True)
    os.makedirs(f"{part}/files")
    there = [path.lstrip("/") for path in PROGRAMS[name].replaced if os.path.lexists(path)]
    if there:
        command = ["cp", "--archive", "--parents", *there, f"{part}/files"]
        subprocess.run(command, cwd="/", check=True)
    if is_packaged(name) or any(map(os.path.exists, PROGRAMS[name].shared)):
        os.close(os.open(f"{part}/stays", os.O_CREAT))
    os.rename(part, f"{BEFORE}/{name}")


def put_back(name: str) -> None:
    """Restore the files that were backed up before our roles replaced them."""
    # Copy the directory's entries, not the directory itself: cp would apply its mode to /.
    files = glob.glob(f"{BEFORE}/{name}/files/*")
    if files:
        subprocess.run(["cp", "--archive", *files, "/"], check=True)
    shutil.rmtree(f"{BEFORE}/{name}")
    with contextlib.suppress(OSError):
        # After the last service is restored, remove the empty backup directory.
        os.removedirs(BEFORE)
