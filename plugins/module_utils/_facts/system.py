# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Read host facts: clock, CPU and memory, distribution, listening ports, name resolution.

Read-only, standard library only.
"""

from __future__ import annotations

import contextlib
import ctypes
import glob
import grp
import hashlib
import importlib.util
import ipaddress
import os
import platform
import pwd
import re
import shutil
import socket
import stat
import struct
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Collection, Container, Iterable, Sequence
from typing import Any, Callable

from .._common.envfile import parse_systemd

GO_ARCHITECTURES = {
    "x86_64": "amd64",
    "aarch64": "arm64",
    "arm64": "arm64",
    "armv7l": "arm",
    "armv6l": "arm",
    "ppc64le": "ppc64le",
    "s390x": "s390x",
    "riscv64": "riscv64",
    "loongarch64": "loong64",
    "i686": "386",
    "i386": "386",
}
_TCP_LISTEN = "0A"
_STA_UNSYNC = 0x40
# Matches the path of cloud-init's template for /etc/hosts. The header of /etc/hosts names this path
# if cloud-init regenerates the file at each boot.
HOSTS_TEMPLATE = re.compile(r"/etc/cloud/templates/hosts\.\w+\.tmpl")
_OUR_BLOCK = re.compile(
    r"^# BEGIN MinIO nodes of .*?^# END MinIO nodes of [^\n]*", re.DOTALL | re.MULTILINE
)


# The certificate and key paths to inspect, relative to MinIO's certificate directory.
CERTIFICATES = ("CAs", "CAs/ca.crt", "node.crt", "node.key", "private.key", "public.crt")


def read_text(path: str) -> str:
    """Return the content of a small file, or "" if it cannot be read."""
    try:
        with open(path, encoding="utf-8", errors="replace") as handle:
            return handle.read()
    except OSError:
        return ""


def runs(unit: str) -> bool:
    """Return whether the systemd unit is active."""
    return _systemd_confirms("is-active", unit)


def is_enabled(unit: str) -> bool:
    """Return whether the systemd unit starts at boot."""
    return _systemd_confirms("is-enabled", unit)


def _systemd_confirms(query: str, unit: str) -> bool:
    try:
        command = ["systemctl", "--quiet", query, unit]
        return subprocess.run(command, capture_output=True, check=False).returncode == 0
    except OSError:
        return False


def pools(environment: str, configuration: str) -> list[list[str]]:
    """Return the node's configured server pools, each as a list of volume arguments.

    Returns [] if MinIO is not installed. `environment` is the text of the environment file.
    `configuration` is the text of config.yml, which lists the pools if the host names fit no
    {1...n} pattern. Both must be in the format that the minio_server role writes.
    """
    found: list[list[str]] = []
    for line in configuration.splitlines():
        if line.strip() == "- args:":
            found.append([])
        elif found and line.startswith(("  - ", "    - ")):
            found[-1].append(line.strip()[2:].strip("'\""))
    # The pools are listed either in MINIO_VOLUMES or in MinIO's config.yml. If both exist, one is
    # left over from an earlier pool layout, and MINIO_VOLUMES wins.
    volumes = parse_systemd(environment).get("MINIO_VOLUMES", "")
    return [[argument] for argument in volumes.split()] or found


def cluster(unit: str) -> str:
    """Parse the cluster name from the text of minio.service.

    Returns "" if the unit is missing or was not written by the minio_server role.
    """
    found = re.search(r"^Description=MinIO object storage server of (\S+)$", unit, re.MULTILINE)
    return found[1] if found else ""


def is_former(unit: str) -> bool:
    """Return whether version 0.1.0 of this collection wrote the given text of minio.service."""
    return bool(cluster(unit)) and "\nAssertPathIsMountPoint=" in unit


def synchronized() -> bool | None:
    """Return whether NTP synchronizes the kernel's clock, or None if that is unknown."""
    if sys.maxsize <= 2**32:
        return None
    # Allocate a zeroed `struct timex` for adjtimex(2). With `modes` = 0 the call only reads the
    # clock's state. On 64-bit systems, the `status` field is at byte 40.
    timex = ctypes.create_string_buffer(512)
    try:
        state = ctypes.CDLL(None, use_errno=True).adjtimex(timex)
    except (AttributeError, OSError):
        return None
    if state < 0:
        return None
    return not struct.unpack_from("i", timex, 40)[0] & _STA_UNSYNC


def system(root: str = "/") -> dict[str, Any]:
    """Return the CPU cores, memory in bytes, architecture (Go's name) and distribution."""
    machine = platform.machine()
    release = {}
    for line in read_text(os.path.join(root, "etc/os-release")).splitlines():
        key, found, value = line.partition("=")
        if found:
            release[key] = value.strip().strip("\"'")
    memory = 0
    for line in read_text(os.path.join(root, "proc/meminfo")).splitlines():
        if line.startswith("MemTotal:"):
            memory = int(line.split()[1]) * 1024
    return {
        "hostname": socket.gethostname(),
        "cores": len(os.sched_getaffinity(0)),
        "memory": memory,
        "machine": machine,
        "architecture": GO_ARCHITECTURES.get(machine, machine),
        "distribution": {
            "id": release.get("ID", ""),
            "version": release.get("VERSION_ID", ""),
            "name": release.get("PRETTY_NAME", ""),
        },
    }


def other_python(distribution: str = "/usr/bin/python3") -> str:
    """Return this interpreter's path if it is not the system Python and lacks `cryptography`.

    The community.crypto modules need that library, and distribution packages install it only for
    the system Python.
    """
    own = sys.prefix == "/usr" and os.path.realpath(sys.executable) == os.path.realpath(
        distribution
    )
    return "" if own or importlib.util.find_spec("cryptography") else sys.executable


def system_python(path: str = "/usr/bin/python3") -> list[int]:
    """Return the major and minor version of the Python that our units run, or [] if it fails."""
    try:
        done = subprocess.run([path, "--version"], capture_output=True, text=True, check=False)
    except OSError:
        return []
    return [int(number) for number in re.findall(r"\d+", done.stdout)[:2]]


def unavailable(packages: Sequence[str]) -> list[str]:
    """Return the RPM packages that are not installed, and that no repository of dnf has.

    If dnf fails, the answer is unknown, and the installation shows dnf's own error.
    """

    def ask(*command: str) -> subprocess.CompletedProcess[bytes]:
        return subprocess.run(command, capture_output=True, timeout=120, check=False)

    try:
        absent = [name for name in packages if ask("rpm", "--query", name).returncode]
        offers = {name: ask("dnf", "--quiet", "repoquery", name) for name in absent}
    except (OSError, subprocess.TimeoutExpired):
        return []
    return [name for name, done in offers.items() if not done.returncode and not done.stdout]


def environment_of_services() -> str:
    """Return the environment that systemd passes to every service, one variable per line."""
    try:
        return subprocess.run(
            ["systemctl", "show-environment"], capture_output=True, text=True, check=False
        ).stdout
    except OSError:
        return ""


def proxied(names: Sequence[str], environment: str) -> list[str]:
    """Return the host names that a service with this environment would reach via an HTTP proxy."""
    lines = (line.partition("=") for line in environment.splitlines())
    given = {name.lower(): value for name, _equals, value in lines}
    if not (given.get("http_proxy") or given.get("https_proxy")):
        return []
    without = {"no": given.get("no_proxy", "")}
    # proxy_bypass_environment is undocumented, but urllib itself uses it to evaluate no_proxy.
    passes = urllib.request.proxy_bypass_environment  # type: ignore[attr-defined]
    return [name for name in names if not passes(name, without)]


def _address(text: str) -> str:
    """Decode an address from /proc/net/tcp or tcp6: 32-bit words in native byte order."""
    words = [text[at : at + 8] for at in range(0, len(text), 8)]
    packed = b"".join(struct.pack("=I", int(word, 16)) for word in words)
    return socket.inet_ntop(socket.AF_INET if len(packed) == 4 else socket.AF_INET6, packed)


def _listeners(ports: Container[int]) -> list[dict[str, Any]]:
    found = []
    for name in ("tcp", "tcp6"):
        for line in read_text(f"/proc/net/{name}").splitlines()[1:]:
            fields = line.split()
            address, _colon, port = fields[1].partition(":")
            if fields[3] == _TCP_LISTEN and int(port, 16) in ports:
                found.append(
                    {"port": int(port, 16), "address": _address(address), "inode": fields[9]}
                )
    return found


def _owners(inodes: set[str]) -> dict[str, int]:
    """Map socket inodes to the PIDs that own them. Only root sees other users' sockets.

    systemd holds sockets for services, so PID 1 is reported only if no other process has the
    socket.
    """
    owners: dict[str, int] = {}
    for pid in sorted(filter(str.isdigit, os.listdir("/proc")), key=lambda pid: pid == "1"):
        try:
            handles = os.listdir(f"/proc/{pid}/fd")
        except OSError:
            continue
        for handle in handles:
            try:
                target = os.readlink(f"/proc/{pid}/fd/{handle}")
            except OSError:
                continue
            if target.startswith("socket:[") and target[8:-1] in inodes:
                owners.setdefault(target[8:-1], int(pid))
        if len(owners) == len(inodes):
            break
    return owners


def listening(ports: Collection[int]) -> list[dict[str, Any]]:
    """Return the listeners on these TCP ports: port, address, pid, process name, systemd unit.

    The last three are None if they cannot be determined.
    """
    listeners = _listeners(set(ports))
    owners = _owners({entry["inode"] for entry in listeners}) if listeners else {}
    sockets = _sockets() if 1 in owners.values() else {}
    result = []
    for entry in sorted(listeners, key=lambda entry: (entry["port"], entry["address"])):
        pid = owners.get(entry["inode"])
        process = read_text(f"/proc/{pid}/comm").strip() if pid else ""
        unit = sockets.get(entry["port"]) if pid == 1 else unit_of(read_text(f"/proc/{pid}/cgroup"))
        result.append(
            {
                "port": entry["port"],
                "address": entry["address"],
                "pid": pid,
                "process": process or None,
                "unit": unit,
            }
        )
    return result


def unit_of(groups: str) -> str | None:
    """Return the innermost systemd unit in the text of /proc/PID/cgroup."""
    found = re.findall(r"[^/\n]+\.(?:service|scope)(?=/|$)", groups, re.MULTILINE)
    return found[-1] if found else None


def _sockets() -> dict[int, str]:
    """Map each port on which systemd itself listens to the name of the socket unit."""
    command = ["systemctl", "list-sockets", "--no-legend", "--no-pager", "--full"]
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False)
    words = [line.split() for line in done.stdout.decode().splitlines()]
    return {
        int(address.rpartition(":")[2]): unit
        for address, unit, *_activated in words
        if re.search(r":\d+$", address)
    }


def addresses() -> list[str]:
    """Return this host's IPv4 and IPv6 addresses, without the loopback addresses."""
    found = set()
    lines = read_text("/proc/net/fib_trie").splitlines()
    for previous, line in zip(lines, lines[1:]):
        if "host LOCAL" in line:
            found.add(previous.split("--")[-1].strip())
    for line in read_text("/proc/net/if_inet6").splitlines():
        found.add(socket.inet_ntop(socket.AF_INET6, bytes.fromhex(line.split()[0])))
    return sorted(
        address for address in found if not address.startswith("127.") and address != "::1"
    )


def ssh_client(process: str = "self") -> str:
    """Return the IP address of the SSH client, also under sudo, or "" without SSH."""
    while process not in ("", "0", "1"):
        for variable in read_text(f"/proc/{process}/environ").split("\0"):
            if variable.startswith("SSH_CONNECTION="):
                return variable.partition("=")[2].split()[0]
        process = read_text(f"/proc/{process}/stat").rpartition(")")[2].split()[1:2][0]
    return ""


def outside(address: str, networks: Sequence[str]) -> str:
    """Return the address if it is in none of the networks, otherwise ""."""
    known = [ipaddress.ip_network(network, strict=False) for network in networks]
    return (
        "" if not address or any(ipaddress.ip_address(address) in one for one in known) else address
    )


def silent(places: Sequence[str], timeout: float) -> list[str]:
    """Return the "ADDRESS PORT" targets to which a TCP connection times out or has no route.

    Targets are probed in parallel. A name that does not resolve yet is not reported.
    """
    found: dict[str, bool] = {}

    def ask(place: str) -> None:
        address, port = place.split()
        try:
            socket.create_connection((address, int(port)), timeout).close()
        except (socket.gaierror, ConnectionError):
            pass
        except OSError:
            found[place] = True

    threads = [threading.Thread(target=ask, args=(place,), daemon=True) for place in places]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return [place for place in places if place in found]


def resolve(names: Sequence[str], timeout: float) -> list[dict[str, Any]]:
    """Resolve the names in parallel. Return the addresses or the error for each name."""
    answers: dict[str, dict[str, Any]] = {}

    def ask(name: str) -> None:
        try:
            infos = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)
        except (OSError, UnicodeError) as error:
            answers[name] = {
                "name": name,
                "addresses": [],
                "error": getattr(error, "strerror", None) or str(error),
            }
        else:
            answers[name] = {
                "name": name,
                "addresses": sorted({str(info[4][0]) for info in infos}),
                "error": None,
            }

    # Use daemon threads, so that a hanging resolver does not keep the module from exiting.
    threads = [
        threading.Thread(target=ask, args=(name,), daemon=True) for name in dict.fromkeys(names)
    ]
    for thread in threads:
        thread.start()
    deadline = time.monotonic() + timeout
    for thread in threads:
        thread.join(max(0.0, deadline - time.monotonic()))
    silent = f"no answer within {timeout:g} s"
    return [
        answers.get(name, {"name": name, "addresses": [], "error": silent})
        for name in dict.fromkeys(names)
    ]


def sources(targets: Iterable[str]) -> dict[str, str]:
    """Return the address from which this host connects to each IP address. Sends no packet."""
    found = {}
    for target in targets:
        family = socket.AF_INET6 if ":" in target else socket.AF_INET
        with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
            probe.connect((target, 9))
            found[target] = probe.getsockname()[0]
    return found


def lost_at_boot(
    names: Sequence[str], hosts: str, read: Callable[[str], str] = read_text
) -> list[str]:
    """Return the host names that cloud-init will remove from /etc/hosts at the next boot."""
    template = HOSTS_TEMPLATE.search(hosts)
    kept = _named(read(template.group())) if template else _named(hosts)
    return [name for name in dict.fromkeys(names) if name in _named(hosts) - kept]


def only_in_block(names: Sequence[str], hosts: str) -> list[str]:
    """Return the host names that resolve only through this collection's block in /etc/hosts."""
    rest = _OUR_BLOCK.sub("", hosts)
    return [name for name in names if name in _named(hosts) - _named(rest) and not _in_dns(name)]


def _in_dns(name: str) -> bool:
    try:
        command = ["getent", "--service=dns", "ahosts", name]
        return subprocess.run(command, capture_output=True, timeout=2, check=False).returncode == 0
    except (OSError, subprocess.TimeoutExpired):
        return False


def free_bytes() -> dict[str, int]:
    """Return the free bytes on /, and on /var if that is a separate file system."""
    places = ["/"] + (["/var"] if os.stat("/var").st_dev != os.stat("/").st_dev else [])
    return {place: shutil.disk_usage(place).free for place in places}


def _named(hosts: str) -> set[str]:
    """Parse the names with non-loopback addresses from the text of a hosts file."""
    lines = [line.partition("#")[0].split() for line in hosts.splitlines()]
    return {
        name
        for address, *names in filter(None, lines)
        if not address.startswith(("127.", "::1"))
        for name in names
    }


def certificates(directory: str) -> dict[str, Any]:
    """Return the certificates in MinIO's certificate directory, and the permissions of its files.

    `ca`, `extra` and `certificate` are PEM texts. `files` lists each file's mode, owner and group.
    """
    directory = directory or os.devnull
    key, certificate = (os.path.join(directory, name) for name in ("node.key", "node.crt"))
    return {
        "ca": read_text(os.path.join(directory, "CAs/ca.crt")),
        "extra": read_text(os.path.join(directory, "CAs/extra.crt")),
        "certificate": read_text(certificate),
        "schedule": read_text(os.path.join(directory, "schedule.json")),
        "renews": os.path.exists("/etc/systemd/system/timers.target.wants/minio-renew.timer"),
        "key_is_newer": _modified(key) > _modified(certificate),
        "authorities": [
            _checksum(path)
            for path in sorted(glob.glob(os.path.join(directory, "CAs/*")))
            if os.path.isfile(path)
        ],
        "files": [
            [name, *_described(os.path.join(directory, name))]
            for name in CERTIFICATES
            if os.path.lexists(os.path.join(directory, name))
        ],
    }


def _checksum(path: str) -> str:
    """Return a file's SHA-1, used only to detect changes."""
    with open(path, "rb") as stream:
        return hashlib.sha1(stream.read(), usedforsecurity=False).hexdigest()


def _modified(path: str) -> float:
    return os.stat(path).st_mtime if os.path.exists(path) else 0


def _described(path: str) -> list[str]:
    """Return a symlink's target, or the mode, owner and group of any other path."""
    found = os.lstat(path)
    if stat.S_ISLNK(found.st_mode):
        return [os.readlink(path)]
    return [
        f"{stat.S_IMODE(found.st_mode):04o}",
        _name(pwd.getpwuid, found.st_uid),
        _name(grp.getgrgid, found.st_gid),
    ]


def _name(look_up: Callable[[int], Any], number: int) -> str:
    try:
        return look_up(number)[0]
    except KeyError:
        return str(number)
