# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a restore that has begun. It is on the cluster, so every controller sees it."""

from __future__ import annotations

from .._api.client import Client
from .._resources import records


class Restore:
    """A restore of a path to a time. It keeps its first start, so a rerun buries no newer change.

    `began` is that start, or empty. A restore to another time replaces the record.
    """

    def __init__(self, client: Client, path: str, time: str) -> None:
        self._client, self._time = client, time
        self._name = records.own_name(client, "restore", path)
        self.began = dict(entry.split("/") for entry in self._read()).get(time, "")

    def _read(self) -> set[str]:
        return records.read(self._client, self._name).get(self._name, set())

    def begin(self, began: str) -> None:
        records.write(self._client, self._name, [f"{self._time}/{began}"])

    def end(self) -> None:
        if self._read():
            records.remove(self._client, self._name)
