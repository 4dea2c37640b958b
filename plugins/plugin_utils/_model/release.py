# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The MinIO releases that the collection can install, and the one that the inventory has chosen."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property

from .._common.tables import table
from .._server import releases
from .cluster import Cluster
from .variables import Data


@dataclass
class Release:
    cluster: Cluster

    @property
    def known(self) -> Data:
        """The content of releases.yml: the catalogue, vulnerabilities and integrity faults."""
        return table("releases.yml")

    @property
    def catalogue(self) -> list[Data]:
        return [*self.known["catalogue"], *self.cluster.var["minio_release_extra"]]

    @cached_property
    def _builds(self) -> Data:
        var = self.cluster.var
        return releases.builds(
            self.catalogue,
            var["minio_release"],
            var["minio_release_corrections"],
            var.optional("minio_release_source", "auto"),
            var.optional("minio_release_files", {}),
        )

    @property
    def entries(self) -> list[Data]:
        """The catalogue, and the patched builds."""
        return self._builds["entries"]

    @property
    def name(self) -> str:
        """The build to install on the nodes."""
        return self._builds["release"]

    def names(self, component: str) -> list[str]:
        entries = self.entries if component == "server" else self.catalogue
        return [entry["release"] for entry in entries if entry["component"] == component]

    @property
    def is_patched(self) -> bool:
        return ".oracle1." in self.name

    def fixes(self, advisory: str) -> bool:
        """Whether the build has our patch for this advisory."""
        servers = {one["release"]: one for one in self.entries if one["component"] == "server"}
        return self.is_patched and advisory not in servers[self.name].get("advisories", ())

    @property
    def checks_denies(self) -> bool:
        """Whether to look for a Deny that the running server ignores, and this build enforces."""
        is_accepted = self.cluster.var.flag("minio_enforce_bucket_deny")
        return not is_accepted and self.fixes("ORACLE1-2026-030")
