# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service minio-healer on a node."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from .cluster import Cluster
from .files import Unit
from .variables import Data

MODULE_UTILS = Path(__file__).parents[2] / "module_utils"
PACKAGE = "/usr/local/lib/minio_healer/module_utils"
# The files of plugins/module_utils that are copied to each node. A change restarts the service.
SOURCES = (
    "_api/errors.py",
    "_api/heals.py",
    "_api/signature.py",
    "_node/bucket_settings.py",
    "_node/healer.py",
    "_node/health.py",
    "_node/inspection.py",
    "_node/outages.py",
    "_node/redundancy.py",
    "_node/xl_meta.py",
)


@dataclass
class Healer:
    cluster: Cluster

    @property
    def _scrub_days(self) -> int:
        """The first node scrubs for the whole cluster."""
        is_first = self.cluster.host == self.cluster.nodes[0]
        return self.cluster.var.number("minio_server_scrub_days") if is_first else 0

    @property
    def is_wanted(self) -> bool:
        """Never with a single drive, which has no redundancy to heal from."""
        has_work = self.cluster.var.flag("minio_server_auto_heal") or self._scrub_days > 0
        return self.cluster.topology["drives"] > 1 and has_work

    @property
    def settings(self) -> Data:
        cluster, var = self.cluster, self.cluster.var
        admin = [var["minio_api_access_key"], var["minio_api_secret_key"]]
        root = [var["minio_server_root_user"], var["minio_server_root_password"]]
        return {
            "endpoint": cluster.node_url(cluster.host),
            "peers": cluster.peer_urls,
            "ca_path": cluster.ca_file if cluster.tls else None,
            # Tried in turn: the admin account might not exist yet, and root might be disabled.
            "accounts": [admin] if admin == root else [admin, root],
            "repair": var.flag("minio_server_auto_heal"),
            "scrub_days": self._scrub_days,
            "scrub_mib_per_second": max(var.number("minio_server_scrub_mib_per_second"), 1),
        }

    @property
    def code(self) -> list[Data]:
        return [
            {"path": f"{PACKAGE}/{name}", "content": (MODULE_UTILS / name).read_text("utf-8")}
            for name in SOURCES
        ]

    @property
    def units(self) -> list[Unit]:
        name = "minio-healer.service"
        if not self.is_wanted:
            return [{"name": name, "state": "stopped", "reads": []}]
        files = ["/etc/minio/healer.json", f"/etc/systemd/system/{name}"]
        files += [f"{PACKAGE}/{source}" for source in SOURCES]
        return [{"name": name, "state": "started", "reads": [{"files": files}]}]
