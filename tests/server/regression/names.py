# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd spellings of a name, and a crossing of them with the fields that carry names."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import encrypt
from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import Response

ONE_SERVER: dict[str, Any] = {"count": 1, "standalone": ["drive"]}
Field = Callable[[str], Response]


def spellings(name: str) -> list[str]:
    """Return other names that careless code takes for this one, or stores in its directory."""
    before = ("/", "//", "./", "x/../", "/x/../", "/./", "../", "\\", "x\\..\\", " ", "%2F")
    after = ("/", "//", "/.", "/x/..", "\\", " ", "\t", "\0", "%2F", "%00", ".", "__XLDIR__")
    files = ("xl.meta", "identity.json", "policy.json", "members.json")
    found = [
        *(start + name for start in before),
        *(name + end for end in after),
        *(f"{name}/{file}" for file in files),
        *(name.replace("/", slash) for slash in ("//", "/./", "/x/../", "\\", "%2F")),
        name.swapcase(),
        f"%{ord(name[0]):02X}{name[1:]}",
        name.removesuffix("/") + "__XLDIR__",
    ]
    return [spelling for spelling in dict.fromkeys(found) if spelling != name]


def admin(
    nodes: Nodes,
    method: str,
    route: str,
    body: Any = None,
    *,
    sealed: bool = False,
    keys: tuple[str, str] = ROOT_USER,
    **query: str,
) -> Response:
    """Call the admin API. A body that is not bytes is sent as JSON."""
    data = body or b"" if isinstance(body, bytes | None) else json.dumps(body).encode()
    data = encrypt(data, keys[1]) if sealed else data
    return nodes.request(1, method, f"/minio/admin/v3/{route}", query, body=data, keys=keys)


def contents(files: Iterable[Path]) -> dict[Path, bytes | None]:
    return {file: file.read_bytes() if file.is_file() else None for file in files}


def reached(
    fields: Mapping[str, Field],
    names: Iterable[str],
    files: Iterable[Path] = (),
    marks: Iterable[str] = (),
) -> Iterator[str]:
    """Send each name in each field. Yield the cells that change one of the files, show a mark, or get no answer."""
    original = contents(files)
    for name in names:
        for title, field in fields.items():
            response = field(name)
            shown = f"{response.headers} {response.body!r}"
            if contents(original) != original:
                yield f"{title} {name!r} changes the original"
                for file, content in original.items():
                    file.parent.mkdir(parents=True, exist_ok=True)
                    file.write_bytes(content or b"")
            elif response.status < 300 and any(mark in shown for mark in marks):
                yield f"{title} {name!r} shows the original"
            elif response.status == 0:
                yield f"{title} {name!r} gets no answer"


def accepted(fields: Mapping[str, Field], names: Iterable[str]) -> Iterator[str]:
    """Send each name in each field. Yield the cells that get no error."""
    for name in names:
        for title, field in fields.items():
            if (response := field(name)).status < 400:
                yield f"{title} {name!r} gets {response}"


def assert_none(faults: Iterable[str]) -> None:
    """Report all failing cells at once."""
    found = list(faults)
    assert not found, "\n".join(["", *found])
