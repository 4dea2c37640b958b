# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the role minio_grafana: installation state, URLs and dashboard files."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._network.addresses import peer_address, url

Data = Mapping[str, Any]


def state(install: bool, binary: Data, repository: Data, check_mode: bool) -> dict[str, bool]:
    """Determine whether Grafana can be downloaded, and whether it will exist on this host.

    `binary`, `repository`: results of the modules stat and uri. Empty if the task did not run.

    download: the package repository is reachable.
    available: Grafana is installed, can be installed, or is managed by the operator.
    present: Grafana exists after the install step. Check mode installs nothing.
    """
    missing = install and not binary.get("stat", {}).get("exists")
    download = repository.get("status") == 200
    available = download or not missing
    return {
        "download": download,
        "available": available,
        "present": available and not (check_mode and missing),
    }


def prometheus_url(
    host: Data, tls_source: str, listen_address: str | None, port: int, external_url: str | None
) -> str:
    """The URL at which Grafana reaches the Prometheus server on the same host.

    `host`: the variables of that host.
    Prometheus serves below the path of its external URL.
    """
    if tls_source == "files":
        # Use the host's address, because a user-supplied certificate might not cover 127.0.0.1.
        address = peer_address(host)
    else:
        address = _local(str(listen_address or "").strip("[]"))
    path = re.sub(r"^[a-z]+://[^/]*|[?#].*", "", str(external_url or ""))
    return url(address, "http" if tls_source == "none" else "https", port) + path.rstrip("/")


def api_url(server: Data) -> str:
    """The URL of Grafana's API on its own host, from the section [server] of grafana.ini."""
    return url(_local(server["http_addr"]), server["protocol"], server["http_port"]) + "/api"


def _local(listen_address: str) -> str:
    return "127.0.0.1" if listen_address in ("", "0.0.0.0", "::") else listen_address


def dashboards(folder: str) -> dict[str, str]:
    """The JSON text of each dashboard in a folder on the controller, by file name."""
    paths = sorted(Path(folder).glob("*.json"))
    return {path.name: path.read_text(encoding="utf-8") for path in paths}
