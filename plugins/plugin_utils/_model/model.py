# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role variable `__minio`: the cluster, with each role's decisions as an attribute."""

from __future__ import annotations

from functools import cached_property

from .cluster import Cluster
lazy from .balancer import Balancer
lazy from .healer import Healer
lazy from .monitoring import Monitoring
lazy from .operations import Operations
lazy from .preflight import Preflight
lazy from .release import Release
lazy from .report import Report
lazy from .restart import Restart
lazy from .server import Server
lazy from .start import Start
lazy from .system import System


class Model(Cluster):
    @cached_property
    def start(self) -> Start:
        return Start(self)

    @cached_property
    def release(self) -> Release:
        return Release(self)

    @cached_property
    def preflight(self) -> Preflight:
        return Preflight(self, self.release)

    @cached_property
    def system(self) -> System:
        return System(self)

    @cached_property
    def server(self) -> Server:
        return Server(self, self.release)

    @cached_property
    def healer(self) -> Healer:
        return Healer(self)

    @cached_property
    def restart(self) -> Restart:
        return Restart(self)

    @cached_property
    def lb(self) -> Balancer:
        return Balancer(self, self.release)

    @cached_property
    def monitoring(self) -> Monitoring:
        return Monitoring(self)

    @cached_property
    def report(self) -> Report:
        return Report(self)

    @cached_property
    def operations(self) -> Operations:
        return Operations(self, self.release)
