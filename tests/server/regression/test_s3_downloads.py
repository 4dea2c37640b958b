# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A download is the whole object that it began with, or fails visibly."""

from __future__ import annotations

import itertools
import os
import random
import select

import pytest

from tests.server.regression.test_s3_data_clients import ENCRYPTING, upload_parts
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly
MIB = 1 << 20
ONE = {"count": 1, "drives": 3, "fails_on": "1.4.0", "environment": NO_SCANNER}


@fixed_by("kept-downloads", own=True)
def test_copies_onto_each_other_both_end(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    bodies = {f"{bucket}/{name}": os.urandom(60 * MIB) for name in "ab"}
    for key, body in bodies.items():
        must(nodes.put(1, key, body))
    copies = [
        nodes.send(node, "PUT", target, None, {"x-amz-copy-source": source})
        for node, (source, target) in enumerate(itertools.permutations(bodies), 1)
    ]
    assert all(select.select([copy], [], [], 30)[0] for copy in copies)
    assert [receive(copy, "PUT").status for copy in copies] == [200, 200]
    assert all(nodes.get(1, key).body in bodies.values() for key in bodies)


@fixed_by("whole-downloads", **ONE)
def test_range_applies_only_if_its_if_range_names_the_object(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"

    def resumed(validator: str) -> tuple[int, bytes]:
        got = nodes.request(1, "GET", key, None, {"Range": "bytes=4-", "If-Range": validator})
        return got.status, got.body

    old = must(nodes.put(1, key, b"the old one")).etag
    must(nodes.put(1, key, b"the new one"))
    head = must(nodes.request(1, "HEAD", key))
    for validator in (old, f"W/{head.etag}", "Mon, 01 Jan 2001 00:00:00 GMT"):
        assert resumed(validator) == (200, b"the new one")
    for validator in (head.etag, head.headers["last-modified"]):
        assert resumed(validator) == (206, b"new one")
    for body in (b"x", b""):
        must(nodes.put(1, key, body))
        assert resumed(old) == (200, body)
    etag = must(nodes.put(1, key, b"x")).etag
    assert resumed(etag)[0] == 416
    assert (
        nodes.request(1, "GET", key, None, {"Range": "bytes=4-", "If-Range": old}, keys=None).status
        == 403
    )


@fixed_by("whole-downloads", **ONE)
def test_read_error_aborts_a_compressed_response(nodes: Nodes) -> None:
    nodes.mc(1, "admin", "config", "set", "s3", "api", "gzip_objects=on")
    key = f"{nodes.bucket()}/log.txt"
    upload_parts(nodes, key, b"line\n" * (2 * MIB), b"end")
    gzip = {"Accept-Encoding": "gzip"}
    if must(nodes.request(1, "GET", key, None, gzip)).headers.get("content-encoding") != "gzip":
        raise SetupError("the response is not compressed")
    for part in nodes.directory.glob(f"pool1-*{key}/*/part.2"):
        part.unlink()
    assert nodes.request(1, "GET", key, None, gzip).status == 0


def content(chance: random.Random, size: int) -> bytes:
    """Zeros, and then stretches of zeros and noise. So blocks begin both early and late in the stored data."""
    pieces = [bytes(3 * MIB)]
    while sum(map(len, pieces)) < size:
        pieces.append(chance.choice((bytes, chance.randbytes))(chance.randrange(2 * MIB)))
    return b"".join(pieces)[:size]


@fixed_by("whole-downloads", **ONE | {"environment": ENCRYPTING})
def test_any_range_has_the_bytes_of_its_object(nodes: Nodes) -> None:
    chance, objects, bucket = random.Random(1), {}, nodes.bucket()
    for encrypted in ("on", "off"):
        nodes.environment["MINIO_KMS_AUTO_ENCRYPTION"] = encrypted
        nodes.restart()
        settings = "compression enable=on extensions=.log mime_types=none allow_encryption=on"
        nodes.mc(1, "admin", "config", "set", "s3", *settings.split())
        for suffix in ("log", "raw"):
            whole = objects[f"{bucket}/{encrypted}-whole.{suffix}"] = content(chance, 12 * MIB + 5)
            must(nodes.put(1, f"{bucket}/{encrypted}-whole.{suffix}", whole))
            parts = [content(chance, size) for size in (9 * MIB + 1, 10 * MIB, 70_000)]
            upload_parts(nodes, f"{bucket}/{encrypted}-parts.{suffix}", *parts)
            objects[f"{bucket}/{encrypted}-parts.{suffix}"] = b"".join(parts)
    wrong = []
    for key, body in objects.items():
        borders = [*range(0, len(body), MIB), *range(9 * MIB + 1, len(body), MIB), len(body)]
        starts = [
            *borders,
            *(border - 1 for border in borders),
            *chance.sample(range(len(body)), 20),
        ]
        for first in (start for start in starts if 0 <= start < len(body)):
            last = first + chance.choice((0, 65_535, chance.randrange(2 * MIB)))
            got = nodes.request(1, "GET", key, None, {"Range": f"bytes={first}-{last}"})
            if (got.status, got.body) != (206, body[first : last + 1]):
                wrong.append((key, first, last, got.status))
    assert wrong == []
