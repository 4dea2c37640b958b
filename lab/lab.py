#!/usr/bin/env python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts on one machine: systemd containers with real XFS-capable drives, reached by SSH like any other host.

`make demo` and every Molecule scenario take their hosts from here. A lab is a JSON file:

    {"subnet": "198.18.1.0/24", "suite": "bookworm", "arch": "amd64", "patience": 1,
     "hosts": {"minio1": {"address": "198.18.1.11", "drives": ["2G"], "publish": {"9001": 9000}, "groups": []}}}

The n-th drive of a host is a sparse file behind a loop device and appears inside as /dev/vdb, /dev/vdc, ...
"groups" are further inventory groups of a host, for those that not every lab has.
"patience" multiplies every limit of time, for hosts that are emulated.
"internal": true gives them no way out.
"dns": false keeps containers from finding each other by name, as on a network without a DNS of its own.
"machines": true makes virtual machines instead of containers (machines.py).
Everything a lab makes is under build/lab/NAME or carries the label oracle1.lab=NAME; `down` removes exactly that.
Needs root, a Docker engine and mmdebstrap (see bootstrap.py). Standard library only.
"""

from __future__ import annotations

import argparse
import contextlib
import fcntl
import hashlib
import json
import os
import shutil
import socket
import stat
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
STATE = ROOT / "build" / "lab"
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "oracle1.minio" / "lab"
PACKAGES = "systemd,systemd-sysv,dbus,python3,ca-certificates,iproute2,curl,openssh-server,sudo"
# A privileged container sees and may break every device of the machine: these are all that systemd and mount need.
SYSTEMD = [
    "--cap-add",
    "SYS_ADMIN",
    "--cap-add",
    "NET_ADMIN",
    "--cap-add",
    "SYS_PTRACE",
    "--security-opt",
    "seccomp=unconfined",
    "--security-opt",
    "apparmor=unconfined",
    "--tmpfs",
    "/run",
    "--tmpfs",
    "/run/lock",
    "--tmpfs",
    "/tmp",
    # In the host's namespace systemd finds its own subtree. In one of its own with cgroup v1 all hosts would share the
    # machine's root, and the journal of systemd 257 (Debian 13) does not start.
    "--cgroupns",
    "host",
    "-v",
    "/sys/fs/cgroup:/sys/fs/cgroup:rw",
    "--ulimit",
    "nofile=20000:20000",
    # For a VPN where the machine's kernel has no WireGuard.
    *(["--device", "/dev/net/tun"] if Path("/dev/net/tun").exists() else []),
]


class LabError(Exception):
    """What went wrong and what to do about it, in one text for a person."""


def run(*argv: str, ok: tuple[int, ...] = (0,), **kwargs: Any) -> str:
    """Run a command and return its standard output; LabError with its last lines when it fails."""
    done = subprocess.run(
        argv,
        text=True,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        check=False,
        **kwargs,
    )
    if done.returncode not in ok:
        tail = "\n".join((done.stderr or done.stdout).strip().splitlines()[-8:])
        raise LabError(f"{' '.join(argv[:4])} failed with status {done.returncode}:\n{tail}")
    return done.stdout.strip()


@contextlib.contextmanager
def step(text: str) -> Iterator[None]:
    """Print a step's name at once and its time when it is done."""
    start = time.monotonic()
    print(f"  - {text} ...", flush=True)
    yield
    print(f"    done in {time.monotonic() - start:.1f} s", flush=True)


class Lab:
    """One lab: its definition, its state directory and its containers."""

    def __init__(self, name: str, definition: dict[str, Any] | None = None) -> None:
        self.name = name
        self.definition = definition or {}
        self.dir = STATE / name
        self.label = f"oracle1.lab={name}"
        self.network = f"oracle1-{name}"
        # Further options of the network, and who Ansible is on the hosts.
        self.wiring: list[str] = []
        self.user = "root"

    @property
    def arch(self) -> str:
        return self.definition.get("arch") or native_arch()

    @property
    def remove(self) -> str:
        """What removes this lab, for messages."""
        return "make demo-down" if self.name == "demo" else f"python lab/lab.py down {self.name}"

    def container(self, host: str) -> str:
        return f"{self.name}-{host}"

    # -- pieces ---------------------------------------------------------------------------------

    def image(self) -> str:
        """Tag of the host image; made from distribution packages when it is not there (about 40 s)."""
        suite, arch = self.definition.get("suite", "bookworm"), self.arch
        recipe = hashlib.sha256(f"{suite} {arch} {PACKAGES}".encode()).hexdigest()[:12]
        tag = f"oracle1-lab:{suite}-{arch}-{recipe}"
        if arch != native_arch():
            emulate(arch)
        CACHE.mkdir(parents=True, exist_ok=True)
        with open(CACHE / f"{suite}-{arch}.lock", "w") as lock:
            # Another lab may be making it.
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not run("docker", "images", "-q", tag):
                self.make_image(tag, CACHE / f"{suite}-{arch}-{recipe}.tar")
        return tag

    def make_image(self, tag: str, tar: Path) -> None:
        suite, arch = self.definition.get("suite", "bookworm"), self.arch
        if not tar.exists():
            part = tar.with_suffix(".part.tar")
            with step(
                f"Make the {suite} {arch} host image from distribution packages (40 s, emulated 3 min; once)"
            ):
                mmdebstrap(f"--include={PACKAGES}", f"--architectures={arch}", suite, str(part))
                part.rename(tar)
        with step(f"Import the image {tag}"):
            platform = ["--platform", f"linux/{arch}"] if arch != native_arch() else []
            run(
                "docker",
                "import",
                *platform,
                "--change",
                'CMD ["/lib/systemd/systemd"]',
                str(tar),
                tag,
            )
        # The name for whoever does not care about the recipe (molecule/images).
        run("docker", "tag", tag, f"oracle1-lab:{suite}")

    def key(self) -> Path:
        """Private key that opens every host of this lab."""
        key = self.dir / "id_ed25519"
        if not key.with_suffix(".pub").exists():
            # The half of a pair that an interrupted run has left.
            key.unlink(missing_ok=True)
            run(
                "ssh-keygen",
                "-q",
                "-t",
                "ed25519",
                "-N",
                "",
                "-C",
                f"lab {self.name}",
                "-f",
                str(key),
            )
        return key

    def images(self, host: str, spec: dict[str, Any]) -> list[Path]:
        """Files of a host's drives; they keep their content across labs going up again."""
        images = []
        for number, size in enumerate(spec.get("drives", []), start=1):
            image = self.dir / "drives" / f"{host}-{number}.img"
            image.parent.mkdir(exist_ok=True)
            if not image.exists():
                run("truncate", "-s", size, str(image))
                if self.arch != native_arch():
                    # The emulator lacks an ioctl that mkfs.xfs needs on a device, so it is done from here.
                    run("mkfs.xfs", "-q", str(image))
            images.append(image)
        return images

    def drives(self, host: str, spec: dict[str, Any]) -> list[str]:
        """Loop devices of a host's drives, attached."""
        devices = []
        for image in self.images(host, spec):
            attached = run("losetup", "-j", str(image), "-O", "NAME", "-n").split()
            if not attached:
                try:
                    attached = [attach(image)]
                except (LabError, OSError) as error:
                    raise LabError(
                        f"No free loop device for {image.name}: {error}\nFree one (`losetup -a` lists them, "
                        "`losetup -d /dev/loopN` detaches) or load the loop module."
                    ) from error
            devices.append(attached[0])
        return devices

    # -- the commands ---------------------------------------------------------------------------

    def up(self) -> None:
        """Make or complete the lab; hosts that fit their definition are left alone."""
        hosts = self.definition["hosts"]
        self.check_files()
        self.dir.mkdir(parents=True, exist_ok=True, mode=0o700)
        self.check_room(hosts)
        image, key = self.image(), self.key()
        if not run("docker", "network", "ls", "-q", "-f", f"name=^{self.network}$"):
            wiring = [*self.wiring, *(["--internal"] if self.definition.get("internal") else [])]
            run(
                "docker",
                "network",
                "create",
                "--label",
                self.label,
                "--subnet",
                self.definition["subnet"],
                *wiring,
                self.network,
            )
        with step(f"Start the hosts {', '.join(hosts)}"):
            for host, spec in hosts.items():
                self.start(host, spec, image, key)
            for host in hosts:
                self.wait(host)
        self.write_inventory(hosts, key)

    def inspect(self, template: str) -> list[str]:
        """What a template of `docker inspect` prints for this lab's containers, in words."""
        containers = run("docker", "ps", "-aq", "-f", f"label={self.label}").split()
        return run("docker", "inspect", "-f", template, *containers).split() if containers else []

    def check_files(self) -> None:
        """Refuse hosts whose key and drives are gone, or in another checkout."""
        for path in map(
            Path,
            self.inspect(
                '{{range .Mounts}}{{if eq .Destination "/root/.ssh/authorized_keys"}}{{.Source}}{{end}}{{end}}'
            ),
        ):
            if path.exists() and path.parent != self.dir:
                raise LabError(
                    f"The hosts of {self.name} belong to another checkout: {path.parents[3]}. "
                    f"Use them there, or remove them first: {self.remove}"
                )
            if not path.exists():
                raise LabError(
                    f"The hosts of {self.name} are there, but their key {path} is gone, so nobody can reach them any more. "
                    f"Remove them and begin again: {self.remove}"
                )

    def check_room(self, hosts: dict[str, Any]) -> None:
        """Refuse before anything is made when a port is taken or the disk is full."""
        if shutil.disk_usage(self.dir).free < 8 * 2**30:
            raise LabError(f"Less than 8 GiB free under {self.dir}. Free some room and run again.")
        mine = self.inspect(
            "{{range .NetworkSettings.Ports}}{{range .}}{{.HostPort}} {{end}}{{end}}"
        )
        for host, spec in hosts.items():
            for port in set(spec.get("publish", {})).difference(mine):
                with socket.socket() as probe:
                    probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                    try:
                        probe.bind(("127.0.0.1", int(port)))
                    except OSError:
                        raise LabError(
                            f"Port {port} on 127.0.0.1 is taken, {host} needs it. `ss -ltnp 'sport = "
                            f":{port}'` shows by whom; stop that and run again."
                        ) from None

    def start(self, host: str, spec: dict[str, Any], image: str, key: Path) -> None:
        devices = self.drives(host, spec)
        # Docker writes its own /etc/hosts at each start. A real host keeps what stands there.
        names = self.dir / f"{host}.hosts"
        argv = [
            "--hostname",
            host,
            "--network",
            self.network,
            "--network-alias",
            host,
            "--ip",
            spec["address"],
            "-v",
            f"{key}.pub:/root/.ssh/authorized_keys:ro",
            "-v",
            f"{names}:/etc/hosts",
            *SYSTEMD,
        ]
        if not self.definition.get("dns", True):
            # Docker always answers for the names of its containers, so they ask for other names.
            argv += ["--dns-search=invalid", "--dns-option=ndots:1", "--dns-option=no-tld-query"]
        for letter, device in zip("bcdefghijklmnop", devices):
            argv += ["--device", f"{device}:/dev/vd{letter}"]
        for outside, inside in spec.get("publish", {}).items():
            argv += ["-p", f"127.0.0.1:{outside}:{inside}"]
        want = hashlib.sha256(json.dumps([argv, image]).encode()).hexdigest()[:16]
        have = run(
            "docker",
            "ps",
            "-a",
            "-f",
            f"name=^{self.container(host)}$",
            "--format",
            '{{.Label "oracle1.config"}} {{.State}}',
        )
        if have == f"{want} running":
            return
        if have == f"{want} exited":
            run("docker", "start", self.container(host))
            return
        if have:
            run("docker", "rm", "-f", self.container(host))
        names.write_text(
            f"127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n{spec['address']} {host}\n"
        )
        run(
            "docker",
            "run",
            "-d",
            "--name",
            self.container(host),
            "--label",
            self.label,
            "--label",
            f"oracle1.config={want}",
            *argv,
            image,
        )

    def wait(self, host: str) -> None:
        """Until systemd has finished booting and sshd listens (3 s; emulated 60 s)."""
        seconds = 180 * self.definition.get("patience", 1)
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            state = run(
                "docker",
                "exec",
                self.container(host),
                "systemctl",
                "is-system-running",
                ok=tuple(range(256)),
            )
            if state in ("running", "degraded"):
                with (
                    contextlib.suppress(OSError),
                    socket.create_connection(
                        (self.definition["hosts"][host]["address"], 22), timeout=2
                    ),
                ):
                    return
            if not state:
                # Docker ends a container whose start was interrupted, a moment later. One that runs is left alone.
                run("docker", "start", self.container(host))
            time.sleep(0.5)
        raise LabError(
            f"Host {host} did not boot within {seconds} s. `docker logs {self.container(host)}` tells why; "
            "with some 25 systemd containers on one machine, raise fs.inotify.max_user_instances."
        )

    def write_inventory(self, hosts: dict[str, Any], key: Path) -> None:
        """build/lab/NAME/hosts.json: connection variables of every host, to be used beside an inventory with groups."""
        known = self.dir / "known_hosts"
        options = f"-o UserKnownHostsFile={known} -o StrictHostKeyChecking=accept-new -o ControlPersist=300s"
        known.unlink(missing_ok=True)
        groups = {group for spec in hosts.values() for group in spec.get("groups", [])}
        (self.dir / "hosts.json").write_text(
            json.dumps(
                {
                    "all": {
                        "hosts": {
                            host: {
                                "ansible_host": spec["address"],
                                "ansible_user": self.user,
                                "ansible_ssh_private_key_file": str(key),
                                "ansible_ssh_common_args": options,
                                "ansible_python_interpreter": "/usr/bin/python3",
                            }
                            for host, spec in hosts.items()
                        },
                        "children": {
                            group: {
                                "hosts": {
                                    host: {}
                                    for host, spec in hosts.items()
                                    if group in spec.get("groups", [])
                                }
                            }
                            for group in sorted(groups)
                        },
                    }
                },
                indent=2,
            )
            + "\n"
        )

    def down(self) -> None:
        """Remove the lab's containers, network, loop devices and files."""
        containers = self.inspect("{{.Id}}")
        if containers:
            run("docker", "rm", "-f", "-v", *containers)
        for network in run("docker", "network", "ls", "-q", "-f", f"label={self.label}").split():
            run("docker", "network", "rm", network)
        # Also those whose files somebody has deleted.
        for line in run("losetup", "-l", "-n", "-O", "NAME,BACK-FILE").splitlines():
            device, _, file = line.partition(" ")
            if file.strip().startswith(f"{self.dir}/drives/"):
                detach(device)
        shutil.rmtree(self.dir, ignore_errors=True)


def attach(image: Path) -> str:
    """Put an image behind a free loop device, whose node is made where nothing (no udev) has made it."""
    with open("/dev/loop-control", "rb") as control:
        fcntl.flock(control, fcntl.LOCK_EX)  # Two labs that start together would get the same one.
        number = fcntl.ioctl(control, 0x4C82)  # LOOP_CTL_GET_FREE
        device = f"/dev/loop{number}"
        if not os.path.exists(device):
            os.mknod(device, 0o660 | stat.S_IFBLK, os.makedev(7, number))
        return run("losetup", "--show", device, str(image))


def detach(device: str) -> None:
    """Detach a loop device; the kernel lets go of it a moment after the last mount namespace has gone."""
    for _attempt in range(20):
        with contextlib.suppress(LabError):
            run("losetup", "-d", device)
        if not run("losetup", "-O", "BACK-FILE", "-n", device, ok=(0, 1)):
            return
        time.sleep(0.25)
    print(f"    {device} is still busy; it goes when its last user goes", file=sys.stderr)


def mmdebstrap(*arguments: str) -> None:
    """Install a minimal Debian; LabError with the remedy."""
    try:
        run("mmdebstrap", "--variant=minbase", *arguments)
    except LabError as error:
        remedy = "The Debian mirror must be reachable for the first run."
        if any(sign in str(error) for sign in ("NO_PUBKEY", "is not signed")):
            remedy = (
                "This machine lacks the keys that Debian signs with today, as Ubuntu 22.04 does. Download the package from "
                "https://packages.debian.org/bookworm/all/debian-archive-keyring/download, and install it with `dpkg -i`."
            )
        raise LabError(f"{error}\n{remedy}") from error


def native_arch() -> str:
    return {"x86_64": "amd64", "aarch64": "arm64"}.get(os.uname().machine, os.uname().machine)


def emulate(arch: str) -> None:
    """Let the kernel run another architecture's programs through qemu-user-static."""
    misc = Path("/proc/sys/fs/binfmt_misc")
    name = {"arm64": "qemu-aarch64", "amd64": "qemu-x86_64"}[arch]
    if not (misc / "register").exists():
        run("mount", "-t", "binfmt_misc", "binfmt_misc", str(misc))
    if not (misc / name).exists():
        try:
            run("update-binfmts", "--enable", name)
        except (LabError, FileNotFoundError) as error:
            raise LabError(
                f"{arch} programs cannot be run here: {error}\nInstall qemu-user-static, binfmt-support, arch-test and xfsprogs."
            ) from error


def kind(machines: bool) -> type[Lab]:
    """The class of a lab."""
    if not machines:
        return Lab
    from machines import Machines

    return Machines


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    commands = parser.add_subparsers(dest="command", required=True)
    up = commands.add_parser("up", help="make or complete a lab")
    up.add_argument("name")
    up.add_argument("definition", type=Path, help="the lab's JSON file")
    down = commands.add_parser("down", help="remove a lab and its drives")
    down.add_argument("name")
    commands.add_parser("image", help="make the image of the hosts and nothing else")
    arguments = parser.parse_args()
    try:
        if os.geteuid() != 0:
            raise LabError("A lab needs root (containers, loop devices): run it with sudo.")
        if arguments.command == "up":
            definition = json.loads(arguments.definition.read_text())
            kind(definition.get("machines", False))(arguments.name, definition).up()
        elif arguments.command == "image":
            Lab("").image()
        else:
            kind((STATE / arguments.name / "machines").exists())(arguments.name).down()
    except LabError as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
