#!/usr/bin/env python3
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create and remove test hosts on this machine: systemd containers with block devices, reached over SSH.

`make demo` and all Molecule scenarios except `default` get their hosts from this script. A lab is defined by a JSON file:

    {"subnet": "198.18.1.0/24", "suite": "bookworm", "arch": "amd64", "patience": 1,
     "hosts": {"minio1": {"address": "198.18.1.11", "drives": ["2G"], "publish": {"9001": 9000}, "groups": []}}}

Each drive is a sparse file behind a loop device, and appears in the host as /dev/vdb, /dev/vdc, ...
"suite" is a Debian suite, or a look-alike such as rocky9 or ubuntu2404 (lookalikes/README.md). Ansible logs in to a look-alike as `ansible`.
"groups" lists additional inventory groups of a host.
"networks" has the subnets of further networks by name, and a host's "addresses" its address in each. DNS knows them as HOST.NAME.lab.test.
"patience" multiplies all timeouts, for emulated hosts.
"internal": true cuts the hosts off from the internet.
"dns": false stops containers from resolving each other's names, as on a network without DNS.
"machines": true creates virtual machines (machines.py) instead of containers (containers.py).
Everything that a lab creates is under build/lab/NAME or has the label oracle1.lab=NAME. `down` removes exactly that.
Requires root, Docker and mmdebstrap (see bootstrap.py). Uses only the standard library.
"""

from __future__ import annotations

import argparse
import json
import os
import sys
from pathlib import Path

from containers import IMAGES, STATE, Lab, LabError, save_journals
from machines import Machines


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    commands = parser.add_subparsers(dest="command", required=True)
    up = commands.add_parser(
        "up", help="create a lab (a set of test hosts), or add its missing parts"
    )
    up.add_argument("name")
    up.add_argument("definition", type=Path, help="the lab's JSON file")
    down = commands.add_parser("down", help="remove a lab and its drives")
    down.add_argument("name")
    down.add_argument(
        "--logs", type=Path, help="first save the containers' journals in this folder"
    )
    image = commands.add_parser(
        "image", help="build an image for the default Molecule scenario, as oracle1-lab:NAME"
    )
    image.add_argument("name", nargs="?", default="bookworm", choices=IMAGES)
    logs = commands.add_parser("logs", help="save the journals of containers")
    logs.add_argument("folder", type=Path)
    logs.add_argument("containers", nargs="+")
    arguments = parser.parse_args()
    try:
        if arguments.command in ("up", "down") and os.geteuid() != 0:
            raise LabError(
                "A lab needs root for containers and loop devices: run the command with sudo."
            )
        if arguments.command == "up":
            definition = json.loads(arguments.definition.read_text())
            lab_class = Machines if definition.get("machines") else Lab
            lab_class(arguments.name, definition).up()
        elif arguments.command == "image":
            Lab("", {"suite": arguments.name}).tag_image()
        elif arguments.command == "logs":
            save_journals(arguments.folder, arguments.containers)
        else:
            lab_class = Machines if (STATE / arguments.name / "machines").exists() else Lab
            lab = lab_class(arguments.name)
            if arguments.logs:
                lab.save_logs(arguments.logs)
            lab.down()
    except LabError as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
