# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab of virtual machines, for tests that need a host's own kernel, clock or reboot.

The VMs are emulated, because many machines lack a working KVM. That is five to ten times slower. Set LAB_ACCELERATOR=kvm to use KVM.
Ansible logs in as the user `ops` with sudo. cloud-init sets up each VM, and rewrites /etc/hosts at each boot.
`"selinux": true` makes a host enforce SELinux. Debian's policy prevents cloud-init from starting on such a host.
`"nvme": true` attaches its drives as NVMe devices with the serial numbers drive1, drive2, ... `"bond": true` puts its address on the bond bond0.
Each VM's disk, console log, PID file and QEMU monitor socket are in build/lab/NAME/machines.
Uses only the standard library. Requires qemu-system, mmdebstrap and e2fsprogs.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from containers import CACHE, Lab, LabError, mmdebstrap, run, step
from lookalikes import LOOKALIKES

# Debian packages to preinstall in the VM image. nginx and the other packages that the roles need are included, because installing them in an emulated
# VM takes 15 minutes. The container tests cover their installation by the roles.
PACKAGES = (
    "systemd-sysv,dbus,udev,python3,ca-certificates,iproute2,curl,openssh-server,sudo,cloud-init,cloud-initramfs-growroot,dmsetup,"
    "linux-image-cloud-{arch},netbase,selinux-policy-default,policycoreutils-python-utils,python3-apt,"
    "keepalived,nftables,nginx,python3-cryptography,xfsprogs,lvm2,e2fsprogs"
)
EMULATOR = {"amd64": ["qemu-system-x86_64"], "arm64": ["qemu-system-aarch64", "-machine", "virt"]}
# QEMU's CPU model per architecture. With the newest x86 model, programs would use vector instructions that are slow to emulate.
PROCESSOR = {"amd64": "Westmere", "arm64": "max"}
CONSOLE = {"amd64": "ttyS0", "arm64": "ttyAMA0"}
MEMORY = "1400"
# The systemd-networkd configuration with a VM's static address. cloud-init does not configure the network.
NETWORK = """[Match]
{match}
[Network]
Address={address}/24
Gateway={gateway}
"""
BOND = {
    "bond.netdev": "[NetDev]\nName=bond0\nKind=bond\nMACAddress={hardware}\n[Bond]\nMode=active-backup\nMIIMonitorSec=100ms\n",
    "port.network": "[Match]\nType=ether\n[Network]\nBond=bond0\n",
}
CLOUD_INIT = """#cloud-config
manage_etc_hosts: true
"""
# The cloud-init configuration. It runs only the hostname modules, because others would add seconds to every boot.
CLOUD_INIT_SYSTEM = """network: {config: disabled}
datasource_list: [NoCloud]
cloud_init_modules: [set_hostname, update_hostname, update_etc_hosts]
"""


class Machines(Lab):
    """Test hosts as QEMU virtual machines. They are attached to the bridge of a Docker network, which gives them outbound access."""

    def __init__(self, name: str, definition: dict[str, Any] | None = None) -> None:
        super().__init__(name, definition)
        self.state = self.dir / "machines"
        self.bridge = "lab-" + hashlib.sha256(name.encode()).hexdigest()[:8]
        self.wiring = ["--opt", f"com.docker.network.bridge.name={self.bridge}"]
        self.user = "ops"

    def check_room(self, hosts: dict[str, Any]) -> None:
        super().check_room(hosts)
        if not shutil.which(EMULATOR[self.arch][0]):
            raise LabError(
                f"{EMULATOR[self.arch][0]} is missing. Install the package qemu-system-x86 or qemu-system-arm."
            )

    def image(self) -> str:
        """Return the directory with the VMs' base disk image, kernel and initrd. Build these files if they are missing (2 min)."""
        suite, packages = self.suite, PACKAGES.format(arch=self.arch)
        if suite in LOOKALIKES:
            raise LabError(
                f'{suite} exists only for containers. Remove "machines" from the lab, or name a Debian suite.'
            )
        made = (
            CACHE
            / f"machine-{suite}-{self.arch}-{hashlib.sha256(packages.encode()).hexdigest()[:12]}"
        )
        if made.exists():
            return str(made)
        part, root = made.with_suffix(".part"), made.with_suffix(".part") / "root"
        shutil.rmtree(part, ignore_errors=True)
        part.mkdir(parents=True)
        with step(
            f"Build the {suite} {self.arch} machine image from distribution packages (first run only; takes 2 min)"
        ):
            mmdebstrap(
                f"--include={packages}",
                f"--architectures={self.arch}",
                '--customize-hook=chroot "$1" useradd --create-home --shell /bin/bash ops',
                "--customize-hook=echo 'ops ALL=(ALL) NOPASSWD: ALL' > \"$1/etc/sudoers.d/ops\"",
                '--customize-hook=chroot "$1" systemctl enable systemd-networkd',
                suite,
                str(root),
            )
            for name, pattern in (("kernel", "vmlinuz-*"), ("initrd", "initrd.img-*")):
                shutil.copy(next((root / "boot").glob(pattern)), part / name)
            run("truncate", "-s", "6G", str(part / "disk"))
            run("mke2fs", "-q", "-t", "ext4", "-d", str(root), str(part / "disk"))
            shutil.rmtree(root)
            part.rename(made)
        return str(made)

    def start(self, host: str, spec: dict[str, Any], image: str, key: Path) -> None:
        self.state.mkdir(exist_ok=True)
        disk, first = (
            self.state / f"{host}.disk",
            self.definition["subnet"].rpartition(".")[0] + ".1",
        )
        if self.process(host):
            return
        if not disk.exists():
            run("cp", "--sparse=always", f"{image}/disk", str(disk))
            with mounted(disk) as root:
                match = "Name=bond0" if spec.get("bond") else "Type=ether"
                for name, text in {
                    "lab.network": NETWORK,
                    **(BOND if spec.get("bond") else {}),
                }.items():
                    write(
                        root / "etc/systemd/network" / name,
                        text.format(
                            match=match,
                            address=spec["address"],
                            gateway=first,
                            hardware=hardware(spec),
                        ),
                    )
                write(root / "etc/hostname", f"{host}\n")
                write(root / "etc/resolv.conf", Path("/etc/resolv.conf").read_text())
                write(
                    root / "var/lib/cloud/seed/nocloud/meta-data",
                    json.dumps({"instance-id": host, "local-hostname": host}),
                )
                write(root / "var/lib/cloud/seed/nocloud/user-data", CLOUD_INIT)
                write(root / "etc/cloud/cloud.cfg.d/lab.cfg", CLOUD_INIT_SYSTEM)
                for home, owner in (("root", 0), ("home/ops", 1000)):
                    write(root / home / ".ssh/authorized_keys", key.with_suffix(".pub").read_text())
                    run("chown", "-R", f"{owner}:{owner}", str(root / home / ".ssh"))
                if spec.get("selinux"):
                    run(
                        "chroot",
                        str(root),
                        "sh",
                        "-ec",
                        "mount -t proc proc /proc; setfiles -e /proc /etc/selinux/default/contexts/files/file_contexts /; umount /proc",
                    )
        self.power_on(host, spec, image)

    def power_on(self, host: str, spec: dict[str, Any], image: str) -> None:
        """Start the VM's QEMU process with its existing disk and drives."""
        tap = f"{self.bridge[4:]}-{spec['address'].rpartition('.')[2]}"
        run("ip", "tuntap", "add", "dev", tap, "mode", "tap", ok=(0, 1))
        run("ip", "link", "set", tap, "master", self.bridge, "up")
        disks = [
            word
            for number, path in enumerate((self.state / f"{host}.disk", *self.images(host, spec)))
            for word in (
                "-drive",
                f"file={path},if=none,id=file{number},format=raw,cache=unsafe",
                "-device",
                f"{'nvme' if number and spec.get('nvme') else 'virtio-blk-pci'},drive=file{number},id=drive{number},serial=drive{number}",
            )
        ]
        # Mask units that add minutes to a boot and are not needed here.
        masked = " ".join(
            f"systemd.mask={unit}.service"
            for unit in ("e2scrub_reap", "cloud-config", "cloud-final")
        )
        security = "security=selinux selinux=1 enforcing=1" if spec.get("selinux") else ""
        accelerator = os.environ.get("LAB_ACCELERATOR", "tcg,thread=multi")
        run(
            *EMULATOR[self.arch],
            "-name",
            self.container(host),
            "-accel",
            accelerator,
            "-cpu",
            PROCESSOR[self.arch] if accelerator.startswith("tcg") else "max",
            "-m",
            MEMORY,
            "-smp",
            "1",
            "-kernel",
            f"{image}/kernel",
            "-initrd",
            f"{image}/initrd",
            "-append",
            # tsc=reliable keeps the guest kernel on the TSC clock. Otherwise, under high load, it falls back to a clock source that is slow to
            # emulate.
            f"root=/dev/vda rw console={CONSOLE[self.arch]} mitigations=off tsc=reliable {masked} {security}",
            *disks,
            "-netdev",
            f"tap,id=lan,ifname={tap},script=no,downscript=no",
            "-device",
            f"virtio-net-pci,netdev=lan,mac={hardware(spec)}",
            "-device",
            "virtio-rng-pci",
            "-display",
            "none",
            "-serial",
            f"file:{self.state / host}.console",
            "-qmp",
            f"unix:{self.state / host}.qmp,server=on,wait=off",
            "-daemonize",
            "-pidfile",
            f"{self.state / host}.pid",
        )

    def process(self, host: str) -> int:
        """Return the VM's process ID, or 0 if it is not running."""
        with contextlib.suppress(OSError, ValueError):
            number = int((self.state / f"{host}.pid").read_text())
            os.kill(number, 0)
            return number
        return 0

    def power_off(self, host: str) -> None:
        """Kill the VM, to simulate a power failure."""
        while number := self.process(host):
            os.kill(number, signal.SIGKILL)
            time.sleep(0.1)

    def monitor(self, host: str, command: str, **arguments: Any) -> Any:
        """Send a QMP command to QEMU, such as `stop` to pause the VM or `cont` to resume it."""
        with socket.socket(socket.AF_UNIX) as link:
            link.connect(f"{self.state / host}.qmp")
            stream = link.makefile("rw", encoding="utf-8")
            stream.readline()
            for wanted in (
                {"execute": "qmp_capabilities"},
                {"execute": command, "arguments": arguments},
            ):
                stream.write(json.dumps(wanted) + "\n")
                stream.flush()
                answer: dict[str, Any] = {}
                while not {"return", "error"} & answer.keys():
                    answer = json.loads(stream.readline())
        if "error" in answer:
            raise LabError(f"{host}: {command}: {answer['error']['desc']}")
        return answer["return"]

    def wait(self, host: str) -> None:
        """Wait until systemd has booted and SSH login works (30 s for one VM, 2 min for four)."""
        seconds = 120 * self.definition.get("patience", 1)
        deadline, said = time.monotonic() + seconds, ""
        enter = [
            "ssh",
            "-i",
            str(self.key()),
            "-o",
            "StrictHostKeyChecking=no",
            "-o",
            "UserKnownHostsFile=/dev/null",
            "-o",
            "ConnectTimeout=10",
            f"ops@{self.definition['hosts'][host]['address']}",
            "systemctl is-system-running --wait",
        ]
        while time.monotonic() < deadline:
            done = subprocess.run(
                enter, text=True, capture_output=True, check=False, stdin=subprocess.DEVNULL
            )
            said = done.stdout.strip() or done.stderr.strip()
            if said in ("running", "degraded"):
                return
            time.sleep(2)
        raise LabError(
            f"Machine {host} did not boot within {seconds} s ({said[-200:]}). See {self.state / host}.console."
        )

    def down(self) -> None:
        for path in self.state.glob("*.pid"):
            self.power_off(path.stem)
        for name in os.listdir("/sys/class/net"):
            if name.startswith(f"{self.bridge[4:]}-"):
                run("ip", "link", "delete", name)
        super().down()


def hardware(spec: dict[str, Any]) -> str:
    """Return a VM's MAC address, which ends with its IP address."""
    return "52:54:00:" + ":".join(f"{int(part):02x}" for part in spec["address"].split(".")[1:])


@contextlib.contextmanager
def mounted(disk: Path) -> Iterator[Path]:
    """Mount the disk image of a stopped VM, and yield the mount point."""
    point = disk.with_suffix(".mount")
    point.mkdir(exist_ok=True)
    run("mount", "-o", "loop", str(disk), str(point))
    try:
        yield point
    finally:
        run("umount", str(point))
        point.rmdir()


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.unlink(missing_ok=True)
    path.write_text(text)
