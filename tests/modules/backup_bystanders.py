# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What goes on beside a restore in the backup model: the link, clients, and an index that follows events."""

from __future__ import annotations

import contextlib
import re
import socket
import threading
from collections import Counter
from collections.abc import Callable, Iterator
from urllib.parse import unquote

from tests.modules.backup_history import KEYS, SINGLES, History, Stored
from tests.modules.backup_sites import NAME
from tests.support.s3 import must
from tests.support.webhook import NOTIFICATION_TARGET, Receiver

DOWNLOAD = re.compile(rf"GET /{NAME}/([^ ?]+)\?\S*versionId=([\w-]+)".encode())


class Link:
    """A relay to the backup site. A download waits until `delay(key, version)` returns."""

    def __init__(self, address: str) -> None:
        host, _colon, port = address.partition(":")
        self._site, self._listener = (host, int(port)), socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        self.delay: Callable[[str, str], None] = lambda _key, _version: None
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                near = self._listener.accept()[0]
                threading.Thread(target=self._relay, args=[near], daemon=True).start()

    def _relay(self, near: socket.socket) -> None:
        with near, contextlib.suppress(OSError), socket.create_connection(self._site) as far:
            (back := threading.Thread(target=self._pump, args=[far, near], daemon=True)).start()
            self._pump(near, far)
            back.join()

    def _pump(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 18):
                if asked := DOWNLOAD.match(data):
                    self.delay(unquote(asked[1].decode()), asked[2].decode())
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


class Clients:
    """`changed` has what each key must serve after an acknowledged change. `removed` has version IDs."""

    def __init__(self, history: History) -> None:
        self._history, self._cluster = history, history.cluster
        self.changed: dict[str, Stored | None] = {}
        self.removed: set[str] = set()

    def rounds(self, served: list[str]) -> Iterator[None]:
        """Each of two rounds makes every kind of change, on keys of its own."""
        keys = [key for key in KEYS if key in served]
        self._history.random.shuffle(keys)
        for number in (0, 1):
            for key, change in zip(keys[number::2], (self._delete, self._put, self._bulk)):
                change(key)
            self._delete(key := SINGLES[number], self._history.keys[key][0].id)
            self._bulk(key := SINGLES[number + 2], self._history.keys[key][0].id)
            yield

    def _put(self, key: str) -> None:
        self._history.put(key, 900)
        self.changed[key] = self._history.current(key)

    def _delete(self, key: str, version: str = "") -> None:
        must(self._cluster.delete(1, f"/{NAME}/{key}", **{"versionId": version} if version else {}))
        self._note(key, version)

    def _bulk(self, key: str, version: str = "") -> None:
        assert not must(self._cluster.delete_all(1, f"/{NAME}", [(key, version)])).all("Error")
        self._note(key, version)

    def _note(self, key: str, version: str) -> None:
        self.changed[key] = None
        self.removed.add(version)


class Listener(Receiver):
    RULE = {
        "id": "index",
        "arn": NOTIFICATION_TARGET,
        "events": ["s3:ObjectCreated:*", "s3:ObjectRemoved:*"],
    }

    def _records(self) -> Iterator[tuple[str, str, str]]:
        """The server sends events concurrently, so they are sorted by their time."""
        for event in sorted(self.events, key=lambda one: one["Records"][0]["eventTime"]):
            version = event["Records"][0]["s3"]["object"].get("versionId", "")
            yield event["EventName"], event["Key"].partition("/")[2], version

    def index(self, before: dict[str, str]) -> dict[str, str]:
        """Apply the events to the served version of each key."""
        index = dict(before)
        for name, key, version in self._records():
            if "ObjectCreated" in name:
                index[key] = version
            elif "DeleteMarkerCreated" in name or version in ("", index.get(key)):
                index.pop(key, None)
        return index

    def created(self, without: set[str]) -> Counter[str]:
        """Count each key's announced versions, except those with these IDs."""
        records = self._records()
        return Counter(
            key for name, key, one in records if "ObjectCreated" in name and one not in without
        )
