# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for truncated and corrupt archives from MinIO's IAM and bucket metadata exports.

The tests build the archives. tests/modules/test_backup.py fails the export of a real server.
"""

from __future__ import annotations

import io
import zipfile
from types import SimpleNamespace

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Answer
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import (
    Incomplete,
    unpack,
)
from ansible_collections.oracle1.minio.plugins.module_utils._operations.initial_sync import (
    InitialSync,
)

FILES = {
    f"bucket-{number}/versioning.xml": f"<Versioning>{number}</Versioning>".encode() * 9
    for number in range(20)
}


class Broken(io.BytesIO):
    """An output stream that inserts an XML error message after a number of bytes, as MinIO does when a zip download fails midway."""

    def __init__(self, after: int) -> None:
        super().__init__()
        self.after, self.counted = after, 0

    def write(self, data) -> int:
        self.counted += len(data)
        if self.after and self.counted > self.after:
            self.after = 0
            super().write(b"<Error><Code>InternalError</Code></Error>")
        return super().write(data)

    def seekable(self) -> bool:
        return False

    def tell(self) -> int:
        # Report the position without the inserted error text. MinIO's zip writer does not count that text in its offsets either.
        return self.counted


def archive(stream: io.BytesIO, compression: int = zipfile.ZIP_DEFLATED) -> bytes:
    with zipfile.ZipFile(stream, "w", compression) as table:
        for name, content in FILES.items():
            table.writestr(name, content)
    return stream.getvalue()


@pytest.mark.parametrize("compression", [zipfile.ZIP_DEFLATED, zipfile.ZIP_STORED])
def test_all_files_of_a_valid_metadata_export_zip_are_unpacked(compression):
    assert unpack(archive(io.BytesIO(), compression)) == FILES


@pytest.mark.parametrize("after", [1, 500, 900])
def test_metadata_export_zip_with_a_server_error_in_mid_stream_is_rejected(after):
    with pytest.raises(Incomplete):
        unpack(archive(Broken(after)))


def test_truncated_or_invalid_metadata_export_zip_is_rejected():
    whole = archive(io.BytesIO())
    for data in (b"", b"<Error/>", whole[:-30], whole[: len(whole) // 2], b"x" + whole):
        with pytest.raises(Incomplete):
            unpack(data)


def test_error_quotes_the_response_if_a_metadata_export_is_not_a_zip():
    with pytest.raises(Incomplete, match="zip archive, got 'Please sign in'"):
        unpack(b"Please\nsign in")


@pytest.mark.parametrize(("right", "wrong"), [(b">3<", b">4<"), (b"PK\x03\x04", b"PK\x03\x05")])
def test_metadata_export_zip_with_a_wrong_checksum_or_file_header_is_rejected(right, wrong):
    with pytest.raises(Incomplete, match="is damaged"):
        unpack(archive(io.BytesIO(), zipfile.ZIP_STORED).replace(right, wrong, 1))


def test_export_without_the_file_of_users_does_not_complete_an_initial_sync():
    site = SimpleNamespace(
        admin=lambda *_request, **_options: Answer(200, {}, archive(io.BytesIO()))
    )
    with pytest.raises(Incomplete, match=r"lacks 'iam-assets/users\.json'"):
        InitialSync(site, site, ("source", "target")).complete(1, print)
