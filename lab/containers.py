# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create a lab (a set of test hosts) from systemd containers. This file also has the helpers that all scripts in lab/ share.

lab.py documents the JSON file that defines a lab.
"""

from __future__ import annotations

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

from lookalikes import LOOKALIKES, USER, Stage

ROOT = Path(__file__).resolve().parent.parent
STATE = ROOT / "build" / "lab"
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "oracle1.minio" / "lab"
# The names that `lab.py image` accepts.
IMAGES = ("bookworm", "trixie", *LOOKALIKES)
PACKAGES = "systemd,systemd-sysv,dbus,python3,ca-certificates,iproute2,curl,openssh-server,sudo"
BOOT = 'CMD ["/lib/systemd/systemd"]'
# `docker run` options that grant only what systemd and mount need. A fully privileged container could damage any device of the machine.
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
    # Use the cgroup namespace of the Docker host, where each container's systemd gets its own subtree. With private namespaces on cgroup v1, all
    # containers would share the root cgroup, and journald would not start on Debian 13.
    "--cgroupns",
    "host",
    "-v",
    "/sys/fs/cgroup:/sys/fs/cgroup:rw",
    "--ulimit",
    "nofile=20000:20000",
    # Pass in the TUN device, which userspace WireGuard needs if the machine's kernel lacks the WireGuard module.
    *(["--device", "/dev/net/tun"] if Path("/dev/net/tun").exists() else []),
]


class LabError(Exception):
    """An error whose message tells the user the cause and the remedy."""


def run(*argv: str, ok: tuple[int, ...] = (0,), **kwargs: Any) -> str:
    """Run a command and return its stdout. On failure, raise LabError with its last lines."""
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
    """Print a step's name when it starts and its duration when it ends."""
    start = time.monotonic()
    print(f"  - {text} ...", flush=True)
    yield
    print(f"    done in {time.monotonic() - start:.1f} s", flush=True)


@contextlib.contextmanager
def build_lock(name: str) -> Iterator[None]:
    """Lock an image's name, because another lab process may be building that image right now."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / f"{name}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


class Lab:
    """One set of test hosts: its JSON definition, its state directory and its containers."""

    def __init__(self, name: str, definition: dict[str, Any] | None = None) -> None:
        self.name = name
        self.definition = definition or {}
        self.dir = STATE / name
        self.label = f"oracle1.lab={name}"
        self.network = f"oracle1-{name}"
        # Extra options for `docker network create`.
        self.wiring: list[str] = []
        # The SSH user.
        self.user = USER if self.suite in LOOKALIKES else "root"

    @property
    def suite(self) -> str:
        return self.definition.get("suite", "bookworm")

    @property
    def arch(self) -> str:
        return self.definition.get("arch") or native_arch()

    @property
    def remove(self) -> str:
        """The command that removes this lab, for error messages."""
        return "make demo-down" if self.name == "demo" else f"python lab/lab.py down {self.name}"

    def container(self, host: str) -> str:
        return f"{self.name}-{host}"

    def image(self) -> str:
        """Return the tag of the Docker image for the test hosts. Build the image if it is missing (about 40 s, or minutes for a look-alike)."""
        suite, arch = self.suite, self.arch
        if suite in LOOKALIKES:
            tag = Lab("", {"suite": LOOKALIKES[suite].suite, "arch": arch}).image()
            for stage in LOOKALIKES[suite].stages():
                tag = self.layer(tag, stage)
            return tag
        recipe = hashlib.sha256(f"{suite} {arch} {PACKAGES}".encode()).hexdigest()[:12]
        tag = f"oracle1-lab:{suite}-{arch}-{recipe}"
        if arch != native_arch():
            emulate(arch)
        with build_lock(f"{suite}-{arch}"):
            if not run("docker", "images", "-q", tag):
                self.make_image(tag, CACHE / f"{suite}-{arch}-{recipe}.tar")
        return tag

    def layer(self, parent: str, stage: Stage) -> str:
        """Return the tag of the image that a look-alike's stage makes of `parent`. Build the image if it is missing."""
        name = f"{stage.name}-{self.arch}"
        tag, container = f"oracle1-lab:{name}-{stage.digest(parent)}", f"oracle1-build-{name}"
        with build_lock(name):
            if run("docker", "images", "-q", tag):
                return tag
            # A build that was killed leaves its container behind.
            run("docker", "rm", "-f", container, ok=(0, 1))
            try:
                with step(f"Build the image {tag} (first run only; takes a minute or two)"):
                    run("docker", "run", "--name", container, *stage.docker_arguments(parent))
                    # Only a finished stage gets its tag, so no lab can start from half an image.
                    run("docker", "commit", "--change", BOOT, container, tag)
            finally:
                run("docker", "rm", "-f", container, ok=(0, 1))
        return tag

    def tag_image(self) -> None:
        """Tag the image as oracle1-lab:SUITE. Its own tag has the architecture and a hash, but molecule.yml needs a fixed name."""
        alias = f"oracle1-lab:{self.suite}"
        try:
            run("docker", "tag", self.image(), alias)
        except BaseException:
            # Do not let the name stand for the image of an older recipe.
            run("docker", "rmi", alias, ok=(0, 1))
            raise

    def make_image(self, tag: str, tar: Path) -> None:
        suite, arch = self.suite, self.arch
        if not tar.exists():
            if os.geteuid() != 0 or not shutil.which("mmdebstrap"):
                raise LabError(
                    "Building the host image needs root and mmdebstrap. Run once: sudo make lab && sudo python3 lab/lab.py image"
                )
            part = tar.with_suffix(".part.tar")
            with step(
                f"Build the {suite} {arch} host image from distribution packages (first run only; takes 40 s, or 3 min for an emulated CPU)"
            ):
                mmdebstrap(f"--include={PACKAGES}", f"--architectures={arch}", suite, str(part))
                part.rename(tar)
        with step(f"Import the image {tag}"):
            platform = ["--platform", f"linux/{arch}"] if arch != native_arch() else []
            run("docker", "import", *platform, "--change", BOOT, str(tar), tag)

    def key(self) -> Path:
        """Return the private SSH key for this lab's hosts, and generate it if needed."""
        key = self.dir / "id_ed25519"
        if not key.with_suffix(".pub").exists():
            # An interrupted run may have left a private key without its public key.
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
        """Return the sparse files that back a test host's drives. Create the missing files, and keep the content of the others."""
        images = []
        for number, size in enumerate(spec.get("drives", []), start=1):
            image = self.dir / "drives" / f"{host}-{number}.img"
            image.parent.mkdir(exist_ok=True)
            if not image.exists():
                run("truncate", "-s", size, str(image))
                if self.arch != native_arch():
                    # Format the drive now, because mkfs.xfs fails inside a container of another CPU architecture: QEMU lacks an ioctl that it needs.
                    run("mkfs.xfs", "-q", str(image))
            images.append(image)
        return images

    def drives(self, host: str, spec: dict[str, Any]) -> list[str]:
        """Attach a host's drive images, and return their loop devices."""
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

    def up(self) -> None:
        """Create the lab or its missing parts. Hosts that match their definition are kept."""
        hosts = self.definition["hosts"]
        self.check_files()
        self.dir.mkdir(parents=True, exist_ok=True, mode=0o700)
        self.check_room(hosts)
        image, key = self.image(), self.key()
        wiring = [*self.wiring, *(["--internal"] if self.definition.get("internal") else [])]
        self.create_network(self.network, self.definition["subnet"], *wiring)
        for name, subnet in self.definition.get("networks", {}).items():
            self.create_network(f"{self.network}-{name}", subnet)
        with step(f"Start the hosts {', '.join(hosts)}"):
            for host, spec in hosts.items():
                self.start(host, spec, image, key)
            for host in hosts:
                self.wait(host)
        self.write_inventory(hosts, key)

    def create_network(self, name: str, subnet: str, *options: str) -> None:
        if not run("docker", "network", "ls", "-q", "-f", f"name=^{name}$"):
            run(
                "docker",
                "network",
                "create",
                f"--label={self.label}",
                f"--subnet={subnet}",
                *options,
                name,
            )

    def inspect(self, template: str) -> list[str]:
        """Run `docker inspect` with a template on this lab's containers, and split the output."""
        containers = run("docker", "ps", "-aq", "-f", f"label={self.label}").split()
        return run("docker", "inspect", "-f", template, *containers).split() if containers else []

    def check_files(self) -> None:
        """Fail if the SSH key for the lab's existing containers is missing, or if another checkout created the containers."""
        for path in map(
            Path,
            self.inspect(
                '{{range .Mounts}}{{if eq .Destination "/root/.ssh/authorized_keys"}}{{.Source}}{{end}}{{end}}'
            ),
        ):
            if path.exists() and path.parent != self.dir:
                raise LabError(
                    f"The containers of the lab {self.name} belong to another checkout: {path.parents[3]}. "
                    f"Run the command in that checkout, or remove the containers first: {self.remove}"
                )
            if not path.exists():
                raise LabError(
                    f"The containers of the lab {self.name} exist, but their SSH key {path} is missing, so they are unreachable. "
                    f"Remove them and start over: {self.remove}"
                )

    def check_room(self, hosts: dict[str, Any]) -> None:
        """Fail early if a port is in use or the disk is nearly full."""
        if shutil.disk_usage(self.dir).free < 8 * 2**30:
            raise LabError(f"Less than 8 GiB free under {self.dir}. Free some space and run again.")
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
                            f"Port {port} on 127.0.0.1 is in use, but {host} needs it. Find the process with "
                            f"`ss -ltnp 'sport = :{port}'`, stop it and run again."
                        ) from None

    def start(self, host: str, spec: dict[str, Any], image: str, key: Path) -> None:
        devices = self.drives(host, spec)
        # Bind-mount a file as /etc/hosts, so that changes survive a restart as on a real host. Docker rewrites its own /etc/hosts at each start.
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
            # Simulate a network without DNS. Docker always resolves container names, so make the resolver append an invalid domain to them.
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
        for name, address in spec.get("addresses", {}).items():
            options = f"--ip={address}", f"--alias={host}.{name}.lab.test"
            network = f"{self.network}-{name}"
            run("docker", "network", "connect", *options, network, self.container(host))

    def wait(self, host: str) -> None:
        """Wait until systemd has booted and sshd listens (3 s, or 60 s if emulated)."""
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
                # No output means that the container is not running. Docker stops a container shortly after an interrupted start, so start it again.
                run("docker", "start", self.container(host))
            time.sleep(0.5)
        raise LabError(
            f"Host {host} did not boot within {seconds} s. See `docker logs {self.container(host)}`. "
            "With about 25 or more systemd containers on one machine, raise fs.inotify.max_user_instances."
        )

    def write_inventory(self, hosts: dict[str, Any], key: Path) -> None:
        """Write the hosts' connection variables to the inventory build/lab/NAME/hosts.json."""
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

    def save_logs(self, directory: Path) -> None:
        """Save the journals of the running containers."""
        running = self.inspect('{{if eq .State.Status "running"}}{{slice .Name 1}}{{end}}')
        save_journals(directory, running)

    def down(self) -> None:
        """Remove the lab's containers, network, loop devices and files."""
        containers = self.inspect("{{.Id}}")
        if containers:
            run("docker", "rm", "-f", "-v", *containers)
        for network in run("docker", "network", "ls", "-q", "-f", f"label={self.label}").split():
            run("docker", "network", "rm", network)
        # Search all loop devices, to include those whose backing file was deleted.
        for line in run("losetup", "-l", "-n", "-O", "NAME,BACK-FILE").splitlines():
            device, _, file = line.partition(" ")
            if file.strip().startswith(f"{self.dir}/drives/"):
                detach(device)
        shutil.rmtree(self.dir, ignore_errors=True)


def save_journals(directory: Path, containers: list[str]) -> None:
    """Write each container's systemd journal to the file CONTAINER.journal."""
    directory.mkdir(parents=True, exist_ok=True)
    for name in containers:
        with open(directory / f"{name}.journal", "wb") as log:
            # A broken host must not prevent its removal.
            command = ["timeout", "30", "docker", "exec", name, "journalctl", "-oshort-precise"]
            subprocess.run(command, stdout=log, stderr=log, check=False)


def attach(image: Path) -> str:
    """Attach an image to a free loop device. Create the device node if udev has not."""
    with open("/dev/loop-control", "rb") as control:
        fcntl.flock(
            control, fcntl.LOCK_EX
        )  # Without the lock, two labs could get the same loop device.
        number = fcntl.ioctl(control, 0x4C82)  # LOOP_CTL_GET_FREE
        device = f"/dev/loop{number}"
        if not os.path.exists(device):
            os.mknod(device, 0o660 | stat.S_IFBLK, os.makedev(7, number))
        return run("losetup", "--show", device, str(image))


def detach(device: str) -> None:
    """Detach a loop device. Retry, because exiting mount namespaces hold it briefly."""
    for _attempt in range(20):
        with contextlib.suppress(LabError):
            run("losetup", "-d", device)
        if not run("losetup", "-O", "BACK-FILE", "-n", device, ok=(0, 1)):
            return
        time.sleep(0.25)
    print(
        f"    The loop device {device} is still busy. The kernel detaches it when it is no longer in use.",
        file=sys.stderr,
    )


def mmdebstrap(*arguments: str) -> None:
    """Bootstrap a minimal Debian. On failure, raise LabError with the remedy."""
    try:
        run("mmdebstrap", "--variant=minbase", *arguments)
    except LabError as error:
        remedy = "The Debian mirror must be reachable for the first run."
        if any(sign in str(error) for sign in ("NO_PUBKEY", "is not signed")):
            remedy = (
                "This machine lacks Debian's current signing keys, as on Ubuntu 22.04. Download the keyring package from "
                "https://packages.debian.org/bookworm/all/debian-archive-keyring/download, and install it with `dpkg -i`."
            )
        raise LabError(f"{error}\n{remedy}") from error


def native_arch() -> str:
    return {"x86_64": "amd64", "aarch64": "arm64"}.get(os.uname().machine, os.uname().machine)


def emulate(arch: str) -> None:
    """Enable running another architecture's binaries through qemu-user-static."""
    misc = Path("/proc/sys/fs/binfmt_misc")
    name = {"arm64": "qemu-aarch64", "amd64": "qemu-x86_64"}[arch]
    if not (misc / "register").exists():
        run("mount", "-t", "binfmt_misc", "binfmt_misc", str(misc))
    if not (misc / name).exists():
        try:
            run("update-binfmts", "--enable", name)
        except (LabError, FileNotFoundError) as error:
            raise LabError(
                f"{arch} binaries cannot run here: {error}\nInstall qemu-user-static, binfmt-support, arch-test and xfsprogs."
            ) from error
