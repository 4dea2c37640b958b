# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Find the MinIO servers running on a host: under systemd, in containers, or started manually.

Servers are found through /proc, so this works with any container engine. Read-only, standard
library only.
"""

from __future__ import annotations

import grp
import itertools
import os
import pwd
import re
import socket
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Callable

from .._common.envfile import parse_systemd
from .drives import mounts, read_format
from .encryption import STATIC, STATIC_FILE
from .system import read_text

# Directory in which a container finds its secrets. MinIO's container image sets variables such as
# MINIO_ROOT_USER_FILE to file names relative to this directory.
_SECRETS = "/run/secrets"
_SWITCHES = frozenset("json quiet anonymous no-compat strict-s3-compat".split())
_ENDPOINT = re.compile(r"^https?://(?P<host>\[[^]]+\]|[^/:]+)(?::(?P<port>\d+))?(?P<path>/.*)$")
_RANGE = re.compile(r"\{([0-9a-fA-F]+)\.\.\.([0-9a-fA-F]+)\}")
# Patterns that tell from a process's cgroup path what started it: a container engine or systemd. If
# several match, the one furthest right in the path wins.
_SUPERVISORS = (
    ("podman", re.compile(r"libpod-([0-9a-f]{64})")),
    ("docker", re.compile(r"docker[-/]([0-9a-f]{64})")),
    ("kubernetes", re.compile(r"(kubepods)")),
    ("systemd", re.compile(r"/([^/\s]+\.service)(?=/|$)", re.MULTILINE)),
)


def find(proc: str = "/proc") -> list[dict[str, Any]]:
    """Describe each running MinIO server process, in the format of running_servers_info."""
    found = []
    for pid in sorted(map(int, filter(str.isdigit, os.listdir(proc)))):
        directory = os.path.join(proc, str(pid))
        arguments = read_text(os.path.join(directory, "cmdline")).split("\0")[:-1]
        if _is_server(arguments):
            found.append(_describe(directory, pid, arguments, mounts()))
    return found


def _is_server(arguments: Sequence[str]) -> bool:
    # The binary's name may include the release, such as minio.RELEASE.2024-01-01T00-00-00Z.
    return bool(
        re.match(r"(.*/)?(minio|silo)\b[^/]*$", "".join(arguments[:1]))
        and "server" in arguments[1:]
    )


def _describe(
    directory: str, pid: int, arguments: Sequence[str], host: Mapping[str, Mapping[str, Any]]
) -> dict[str, Any]:
    root = os.path.join(directory, "root")
    environment = _environment(directory, root)
    status = read_text(os.path.join(directory, "status"))
    flags, volumes = parse_arguments(arguments[arguments.index("server") + 1 :])
    volumes = volumes or environment.get("MINIO_VOLUMES", "").split()
    # Global flags can stand before the command. Only the names are safe to show.
    given = sorted({*flags, *parse_arguments(arguments[1 : arguments.index("server")])[0]})
    flags.setdefault("address", environment.get("MINIO_ADDRESS", ""))
    flags.setdefault("console-address", environment.get("MINIO_CONSOLE_ADDRESS", ""))
    port = int(flags.get("address", "").rpartition(":")[2] or 9000)
    inside = mounts(read_text(os.path.join(directory, "mountinfo")))
    drives = []
    for path in own_paths(volumes, port):
        content, error = read_format(root + path)
        if content or error:
            drives.append(
                {
                    "path": path,
                    "directory": outer_path(path, inside, host),
                    "mounted": outer_path(path, inside, host) in host,
                    "format_json": content,
                    "format_error": error,
                }
            )
    kept_by = supervisor(read_text(os.path.join(directory, "cgroup")))
    # format.json does not say which of several pools a drive is in.
    pooled = kept_by["kind"] == "systemd" and sum(bool(_RANGE.search(v)) for v in volumes) > 1
    return {
        "pid": pid,
        "kept_by": kept_by,
        "node": next(filter(_is_local, hosts_of(volumes)), "") if pooled else "",
        "volumes": volumes,
        "port": port,
        "console_port": int(flags.get("console-address", "").rpartition(":")[2] or 0),
        "flags": given,
        "tls": any(volume.startswith("https:") for volume in volumes),
        "user": _owner(status, "Uid", pwd.getpwuid),
        "group": _owner(status, "Gid", grp.getgrgid),
        "root_user": _credential(environment, root, "ROOT_USER", "ACCESS_KEY"),
        "root_password": _credential(environment, root, "ROOT_PASSWORD", "SECRET_KEY"),
        "environment": {
            key: value for key, value in environment.items() if key.startswith("MINIO_")
        },
        "drives": drives,
    }


def _is_local(host: str) -> bool:
    """Whether a name resolves to this machine. Connecting a UDP socket sends nothing."""
    try:
        family, kind, _protocol, _name, address = socket.getaddrinfo(
            host.strip("[]"), 9, type=socket.SOCK_DGRAM
        )[0]
        with socket.socket(family, kind) as probe:
            probe.connect(address)
            return probe.getsockname()[0] in (address[0], "127.0.0.1")
    except OSError:
        return False


def _owner(status: str, kind: str, entry: Callable[[int], Any]) -> str:
    """Return the name of a process's effective user or group, or "" if the id has no name here.

    `status` is the text of /proc/PID/status.
    """
    effective = re.search(rf"^{kind}:\s+\d+\s+(\d+)", status, re.MULTILINE)
    try:
        return entry(int(effective[1]))[0] if effective else ""
    except KeyError:
        return ""


def _environment(directory: str, root: str) -> dict[str, str]:
    """Return the server's environment, merged with its MINIO_CONFIG_ENV_FILE."""
    text = read_text(os.path.join(directory, "environ"))
    found = dict(item.split("=", 1) for item in text.split("\0") if "=" in item)
    file = found.get("MINIO_CONFIG_ENV_FILE")
    if file:
        found.update(parse_systemd(read_text(_inside(root, file))))
    if STATIC_FILE in found:
        # Replace MINIO_KMS_SECRET_KEY_FILE with the encryption key that it points to. The cluster's
        # data is unreadable without the key, and other hosts do not have the file.
        key = read_text(_inside(root, found.pop(STATIC_FILE))).strip()
        found.update({STATIC: key} if key else {})
    return found


def _inside(root: str, name: str) -> str:
    """Return the host's path of a file that a MinIO process sees as `name`, even in a container.

    `root` is /proc/PID/root. A relative name refers to the container's /run/secrets.
    """
    return root + (name if name.startswith("/") else f"{_SECRETS}/{name}")


def _credential(environment: Mapping[str, str], root: str, *names: str) -> str:
    """Return the first credential that is set in MINIO_<name>_FILE or MINIO_<name>.

    Returns MinIO's default if none of the `names` is set.
    """
    for name in names:
        file = environment.get(f"MINIO_{name}_FILE")
        value = read_text(_inside(root, file)).strip() if file else ""
        value = value or environment.get(f"MINIO_{name}", "")
        if value:
            return value
    return "minioadmin"


def parse_arguments(arguments: Sequence[str]) -> tuple[dict[str, str], list[str]]:
    """Split the arguments after `minio server` into options and volumes."""
    flags: dict[str, str] = {}
    volumes = []
    words = iter(arguments)
    for word in words:
        if not word.startswith("-"):
            volumes.append(word)
            continue
        name, given, value = word.lstrip("-").partition("=")
        flags[name] = value if given or name in _SWITCHES else next(words, "")
    return flags, volumes


def expand(pattern: str) -> Iterator[str]:
    """Expand ranges such as {1...4} in a volume argument the way MinIO does."""
    parts = _RANGE.split(pattern)
    choices = [[text] for text in parts[::3]]
    ranges = [_numbers(first, last) for first, last in zip(parts[1::3], parts[2::3])]
    columns = [
        column for pair in itertools.zip_longest(choices, ranges) for column in pair if column
    ]
    return ("".join(words) for words in itertools.product(*columns))


def _numbers(first: str, last: str) -> list[str]:
    base = 10 if (first + last).isdigit() else 16
    width = len(last) if "0" in (first[0], last[0]) and len(last) > 1 else 0
    form = "d" if base == 10 else "x"
    return [
        format(number, f"0{width}{form}") for number in range(int(first, base), int(last, base) + 1)
    ]


def own_paths(volumes: Sequence[str], port: int) -> list[str]:
    """Return the drive paths in MINIO_VOLUMES, except those in URLs with a different port."""
    found = []
    for volume in itertools.chain.from_iterable(map(expand, volumes)):
        endpoint = _ENDPOINT.match(volume)
        if not endpoint:
            found.append(volume)
        elif int(endpoint["port"] or 9000) == port:
            found.append(endpoint["path"])
    return [path.rstrip("/") or "/" for path in dict.fromkeys(found)]


def hosts_of(volumes: Sequence[str]) -> list[str]:
    """Return the node names in MinIO's volume arguments (MINIO_VOLUMES), in order."""
    found = map(_ENDPOINT.match, itertools.chain.from_iterable(map(expand, volumes)))
    return list(dict.fromkeys(endpoint["host"] for endpoint in found if endpoint))


def outer_path(
    path: str, inside: Mapping[str, Mapping[str, Any]], host: Mapping[str, Mapping[str, Any]]
) -> str:
    """Translate a path inside the server's container to the host's path, or "" if there is none.

    `inside` and `host` are the mounts of the server and of the host, as from drives.mounts.
    """
    mount = _holding(path, {point: mount["point"] for point, mount in inside.items()})
    if mount is None or inside[mount]["fstype"] == "overlay":
        return ""
    below = _join(inside[mount]["subtree"], os.path.relpath(path, mount))
    same = {
        point: other["subtree"]
        for point, other in host.items()
        if other["number"] == inside[mount]["number"]
    }
    outer = _holding(below, same)
    return "" if outer is None else _join(outer, os.path.relpath(below, same[outer]))


def _holding(path: str, places: Mapping[str, str]) -> str | None:
    """Return the key of the deepest directory in the dict `places` that contains `path`."""
    above = {
        key: place
        for key, place in places.items()
        if place == "/" or path == place or path.startswith(place + "/")
    }
    return max(above, key=lambda key: len(above[key]), default=None)


def _join(directory: str, below: str) -> str:
    return os.path.normpath(os.path.join(directory, below))


def supervisor(cgroup: str) -> dict[str, str]:
    """Tell from a process's cgroup whether systemd, Docker, Podman or Kubernetes started it.

    Returns that `kind`, and the `name` of the unit or container.
    """
    found = [
        (match.start(), kind, match.group(1))
        for line in cgroup.splitlines()[-1:]
        for kind, pattern in _SUPERVISORS
        for match in pattern.finditer(line)
    ]
    if not found:
        return {"kind": "", "name": ""}
    _start, kind, name = max(found)
    return {"kind": kind, "name": _container(kind, name) if kind in ("docker", "podman") else name}


def _container(engine: str, identifier: str) -> str:
    """Ask Docker or Podman for a container's name. Return the container's id if that fails."""
    try:
        done = subprocess.run(
            [engine, "inspect", "--format", "{{.Name}}", identifier],
            capture_output=True,
            text=True,
            timeout=20,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired):
        return identifier
    return done.stdout.strip().lstrip("/") or identifier
