# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render the load balancer's configuration, and run nginx with it."""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from tests.support import ROOT
from tests.support.endpoint import Endpoint
from tests.support.network import free_port
from tests.support.nodes import takes_writes
from tests.support.packages import program
from tests.support.server import Server
from tests.support.waiting import eventually


@contextlib.contextmanager
def nginx(directory: Path, text: str, port: int) -> Iterator[Server]:
    """Run nginx with this configuration, and yield it as a Server.

    nginx need not be installed, and writes only inside `directory`.
    """
    paths = "".join(
        f"{kind}_temp_path {directory}/{kind};"
        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    (directory / "nginx.conf").write_text(
        f"pid {directory}/pid; error_log {directory}/errors;"
        + text.replace("http {", f"http {{ {paths}", 1)
    )
    process = subprocess.Popen(
        [
            program("nginx", "nginx"),
            "-e",
            f"{directory}/errors",
            "-c",
            f"{directory}/nginx.conf",
            "-g",
            "daemon off; user root;",
        ],
        stdin=subprocess.DEVNULL,
    )
    url = f"{'https' if 'ssl_certificate ' in text else 'http'}://127.0.0.1:{port}"
    try:
        assert eventually(lambda: takes_writes(url)), (directory / "errors").read_text()
        yield Server(Endpoint(url), directory)
    finally:
        process.terminate()
        process.wait()


ROLE = ROOT / "roles/minio_lb"
# Source addresses of a trusted reverse proxy, and of a client behind it.
PROXY, CLIENT = "127.0.0.8", "127.0.0.7"


def rendered(
    directory: Path, addresses: list[str], port: int, release: str = "", **variables: Any
) -> str:
    """Render the role's nginx.conf for these nodes and this port.

    It has the blocking rules that `release` needs, or all rules if `release` is empty.
    """
    hosts = {
        f"minio{number}": {
            "minio_address": address.partition(":")[0],
            "__minio_server_state": {"release": release},
        }
        for number, address in enumerate(addresses, 1)
    }
    (directory / "hosts.yml").write_text(
        yaml.safe_dump(
            {
                "all": {
                    "vars": {
                        "ansible_connection": "local",
                        "ansible_python_interpreter": sys.executable,
                    },
                    "children": {
                        "minio_server": {"hosts": hosts},
                        "minio_lb": {"hosts": {"minio1": {}}},
                    },
                }
            }
        )
    )
    (directory / "play.yml").write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "minio_lb",
                    "gather_subset": ["!all", "min", "network"],
                    "tasks": [
                        {
                            "ansible.builtin.include_role": {
                                "name": "oracle1.minio.minio_lb",
                                "tasks_from": "check",
                                "public": True,
                            }
                        },
                        {
                            "ansible.builtin.template": {
                                "src": str(ROLE / "templates/nginx.conf.j2"),
                                "dest": str(directory / "nginx.conf"),
                                "mode": "0600",
                            },
                            "vars": {"role_path": str(ROLE)},
                        },
                    ],
                }
            ]
        )
    )
    settings = {
        "minio_tls_source": "none",
        "minio_master_secret": "a master secret of these tests alone",
        "minio_lb_port": port,
        "minio_lb_console_port": free_port(),
        "minio_lb_access_log": f"{directory}/access",
        "minio_lb_listen_addresses": ["127.0.0.1"],
        "minio_server_api_port": 1,
        "__minio_lb_status_port": 0,
        "__minio_lb_stopped_mark": f"{directory}/stopped",
        "minio_lb_trusted_proxies": [PROXY],
        "__minio_lb_worker_processes": 1,
        **variables,
    }
    done = subprocess.run(
        [
            Path(sys.executable).with_name("ansible-playbook"),
            "-i",
            directory / "hosts.yml",
            directory / "play.yml",
            "-e",
            json.dumps(settings),
        ],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    text = (directory / "nginx.conf").read_text()
    for address in addresses:
        text = text.replace(f"server {address.partition(':')[0]}:1 ", f"server {address} ")
    # Drop the directives that need an installed nginx: its user, PID file and error log.
    return re.sub(r"(?m)^(user|pid|error_log) .*;$", "", text)
