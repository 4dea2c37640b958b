# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Listings read ahead in threads, which must have ended when a module reports an error."""

from __future__ import annotations

import threading

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._operations import versions

PAGE = (
    b"<ListVersionsResult><IsTruncated>true</IsTruncated><NextKeyMarker>b</NextKeyMarker>"
    b"<Version><Key>a</Key><Size>1</Size></Version><Version><Key>b</Key><Size>1</Size></Version>"
    b"<Version><Key>c</Key><Size>1</Size></Version></ListVersionsResult>"
)


@pytest.mark.parametrize("names", [("there", "missing"), ("missing", "there")])
def test_failed_listing_leaves_no_request_of_the_other_in_flight(serve, names):
    answered = threading.Event()

    def answer(line):
        if "/missing" in line:
            return 404, b"<Error><Code>NoSuchBucket</Code></Error>"
        if "key-marker" in line:
            answered.wait(0.3)
            answered.set()
        return 200, PAGE

    client = Client(Connection([serve(answer)[0]], "access", "the-secret-key", retries=0))
    with pytest.raises(Rejected) as caught:
        list(versions.side_by_side(*(versions.Bucket(client, name) for name in names)))
    assert caught.value.code == "NoSuchBucket" and answered.is_set()
