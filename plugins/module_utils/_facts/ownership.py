# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whose the programs on a host are that others may have, too: ours, or somebody else's.

One is ours as soon as `keep` has put aside what was there. Releases that did not do that left a
file by which it is known. Standard library only.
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
# Where the distribution's Prometheus keeps them.
SAMPLES = "/var/lib/prometheus/metrics2"
# Ours, and where packages put theirs.
CLIENTS = ("/usr/local/bin/mc", "/usr/bin/mc")
# What was there before, by program. It may hold secrets.
BEFORE = "/var/lib/oracle1-minio/before"


class Program(NamedTuple):
    """What is known of a program, each a path or a pattern of paths."""

    # The file by which one is known as ours, and a text in it if others may have such a file.
    mark: str
    sign: str
    # What is there if somebody uses it.
    traces: tuple[str, ...]
    # What our roles write over or remove.
    replaced: tuple[str, ...]
    # What is too large to be put aside. If it is there already, it stays there.
    shared: tuple[str, ...] = ()


def _monitoring(name: str, traces: tuple[str, ...] = (), shared: tuple[str, ...] = ()) -> Program:
    return Program(
        f"{UNITS}/{name}.service.d/oracle1_minio.conf",
        "",
        (f"{UNITS}/{name}.service", *traces),
        (f"{UNITS}/{name}.service", f"{UNITS}/{name}.service.d", "/etc/prometheus"),
        shared,
    )


# By the name of the unit.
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
# They start as soon as their package is installed, which our role prevents.
USED_IF_RUNNING = ("prometheus", "prometheus-alertmanager", "prometheus-node-exporter")


def state() -> dict[str, dict[str, Any]]:
    """By program: `ours`, `before` (it was there before, and stays), and `used`, the signs that
    somebody else uses it.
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
    """Another program that is called mc, as Midnight Commander is, before ours comes first."""
    link, other = CLIENTS
    return other if os.path.exists(other) and not os.path.lexists(link) else ""


def is_ours(name: str) -> bool:
    program = PROGRAMS[name]
    return os.path.isdir(f"{BEFORE}/{name}") or (
        os.path.lexists(program.mark) and program.sign in read_text(program.mark)
    )


def used(name: str) -> list[str]:
    """By what one sees that somebody uses a program that is not ours, some of it."""
    found = [path for pattern in PROGRAMS[name].traces for path in sorted(glob.glob(pattern))]
    if name == "nginx":
        # Every package brings a first page.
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
    """Configuration files of packages that somebody has changed."""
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
    """Configuration files with another content, of what dpkg or rpm says when it verifies."""
    lines = (line.split(maxsplit=2) for line in verified.splitlines())
    return [words[2] for words in lines if len(words) == 3 and words[1] == "c" and "5" in words[0]]


def foreign(names: Iterable[str]) -> list[str]:
    return [name for name in names if not is_ours(name)]


def kept(names: Iterable[str]) -> list[str]:
    return [name for name in names if os.path.isdir(f"{BEFORE}/{name}")]


def keep(name: str) -> None:
    """Put aside what our roles will replace."""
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
    """Put back what `keep` has put aside."""
    # Not the folder itself, whose mode would become that of the root directory.
    files = glob.glob(f"{BEFORE}/{name}/files/*")
    if files:
        subprocess.run(["cp", "--archive", *files, "/"], check=True)
    shutil.rmtree(f"{BEFORE}/{name}")
    with contextlib.suppress(OSError):
        # Nothing stays of the last one.
        os.removedirs(BEFORE)
