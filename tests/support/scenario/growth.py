# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locked and tagged versions in the bucket `grown`, which must outlast changes of the pools."""

from __future__ import annotations

import itertools
from datetime import datetime, timedelta, timezone


def versions(s3) -> dict:
    found = {}
    for item in s3.list_object_versions(Bucket="grown")["Versions"]:
        got = s3.get_object(Bucket="grown", Key=item["Key"], VersionId=item["VersionId"])
        found[item["VersionId"]] = (
            got["Body"].read(),
            got["TagCount"],
            got["ObjectLockRetainUntilDate"],
        )
    return found


def fill(s3, prefix: str) -> dict:
    lock = {
        "ObjectLockMode": "COMPLIANCE",
        "ObjectLockRetainUntilDate": datetime.now(timezone.utc) + timedelta(1),
    }
    for number, size in itertools.product(range(8), (10, 400_000)):
        s3.put_object(
            Bucket="grown",
            Key=f"{prefix}{number}",
            Body=bytes([number]) * size,
            Tagging="a=b",
            **lock,
        )
    return versions(s3)
