# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run MinIO with the environment of the role minio_server, behind the nginx.conf of minio_lb."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._common.envfile import parse_systemd
from tests.support import ROOT
from tests.support.collection.nginx import nginx, rendered
from tests.support.collection.playbooks import play
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.server import Server, running

# The variables that the test servers take from the environment file of the role minio_server. The others depend on real hosts or
# drives.
TAKEN = ("MINIO_DOMAIN", "MINIO_IDLE_TIMEOUT")


def role_variables() -> dict[str, Any]:
    """Return the defaults and internal variables of the roles minio_cluster and minio_server."""
    return {
        name: value
        for role in ("minio_cluster", "minio_server")
        for part in ("defaults", "vars")
        for path in ROOT.glob(f"roles/{role}/{part}/**/*.yml")
        for name, value in yaml.safe_load(path.read_text(encoding="utf-8")).items()
    }


def environment(directory: Path, **variables: Any) -> dict[str, str]:
    """Render MinIO's environment file with the role minio_server's template, and return the entries that the test servers use."""
    template = {
        "src": str(ROOT / "roles/minio_server/templates/environment.j2"),
        "dest": str(directory / "environment"),
    }
    inventory = {
        "minio_master_secret": "a master secret of these tests alone",
        "minio_server_hosts": ["localhost"],
        "minio_server_drives": [{"path": "/mnt/minio/drive1"}],
        "minio_tls_source": "none",
    }
    tasks = [{"ansible.builtin.template": template}]
    play(directory, tasks, None, environment={}, **{**role_variables(), **inventory, **variables})
    written = parse_systemd((directory / "environment").read_text(encoding="utf-8"))
    return {name: written[name] for name in TAKEN if name in written}


@contextlib.contextmanager
def deployed(
    directory: Path, nodes: int = 1, release: str = "", **variables: Any
) -> Iterator[Server]:
    """Run `nodes` servers behind the load balancer, all configured by these inventory variables."""
    told, port = environment(directory, **variables), free_port()
    with contextlib.ExitStack() as stack:
        if nodes == 1:
            server = stack.enter_context(running(directory / "node", **told))
            addresses = [f"127.0.0.1:{server.port}"]
        else:
            cluster = Nodes(directory, nodes, 2, environment=told, own_addresses=True)
            addresses = list(map(stack.enter_context(cluster).address, cluster.all))
        text = rendered(directory, addresses, port, release, **variables)
        yield stack.enter_context(nginx(directory, text, port))
