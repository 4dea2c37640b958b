# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the role minio_grafana: installation state, URLs and dashboard files."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._network.addresses import is_loopback, local_address, peer_address, route_prefix, url

Data = Mapping[str, Any]


def state(
    install: bool, binary: Data, repository: Data, check_mode: bool, sources: Data | None = None
) -> dict[str, Any]:
    """Determine whether Grafana can be downloaded, and whether it will exist on this host.

    `binary`, `repository`: like the results of the modules stat and uri, or empty.
    `sources`: the arguments of `source`, whose result is returned as names.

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
        "names": source(**sources) if sources else {},
    }


def prometheus_url(
    host: Data, tls_source: str, listen_address: str | None, port: int, external_url: str | None
) -> str:
    """The URL at which a host reaches its own Prometheus or Alertmanager.

    `host`: the variables of that host.
    """
    address = local_address(listen_address)
    if tls_source == "files" and not is_loopback(str(listen_address).strip("[]")):
        # Use the host's address, because a user-supplied certificate might not cover 127.0.0.1.
        address = peer_address(host)
    scheme = "http" if tls_source == "none" else "https"
    return url(address, scheme, port) + route_prefix(external_url)


def api_url(server: Data) -> str:
    """The URL of Grafana's API on its own host, from the section [server] of grafana.ini."""
    return url(local_address(server["http_addr"]), server["protocol"], server["http_port"]) + "/api"


def dashboards(folder: str) -> dict[str, str]:
    """The JSON text of each dashboard in a folder on the controller, by file name."""
    paths = sorted(Path(folder).glob("*.json"))
    return {path.name: path.read_text(encoding="utf-8") for path in paths}


def source(found: Sequence[str], cluster: str, prometheus: str) -> dict[str, Any]:
    """Name the cluster's data source. The first in a Grafana has the names that dashboards select.

    `found`: PATH:LINE for the cluster and the URL in each existing file. Old files name no cluster.

    Returns file, name, uid, and shared: whether another cluster has a data source there.
    """
    files: dict[str, dict[str, str]] = {}
    for file, key, value in re.findall(r'([^/]+\.yml):[# ]*(\w+): "?([^"\n]*)', "\n".join(found)):
        files.setdefault(file, {})[key] = value
    first = files.get("minio.yml", {"Cluster": cluster})
    is_own = first["Cluster"] == cluster if "Cluster" in first else first["url"] == prometheus
    names = {"file": "minio.yml", "name": "MinIO Prometheus", "uid": "minio-prometheus"}
    if not is_own or f"minio-{cluster}.yml" in files:
        # A uid has at most 40 characters.
        uid = f"minio-{hashlib.sha256(cluster.encode()).hexdigest()[:16]}"
        names = {"file": f"minio-{cluster}.yml", "name": f"MinIO Prometheus {cluster}", "uid": uid}
    return {**names, "shared": bool(files.keys() - {names["file"]})}
