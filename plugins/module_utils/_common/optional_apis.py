# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The APIs that the default build has switched off, and the requests that clients send to them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Mapping

# The choices of minio_server_optional_apis.
TITLES = {"select": "S3 Select", "fanout": "fan-out uploads", "zip": "ZIP browsing"}
# Their labels in the metrics. Other builds count fan-out uploads as forms and ZIP browsing as
# reads, so their metrics show only S3 Select.
_LABELS = {"selectobjectcontent": "select", "fanout": "fanout", "zip": "zip"}
_SAMPLE = re.compile(r'^minio_s3_requests_total.api="(\w+)".* (\S+)$', re.MULTILINE)


def count(metrics: str) -> dict[str, int]:
    """Return the requests since the servers' start, for each optional API that has any."""
    found: Counter[str] = Counter()
    for label, value in _SAMPLE.findall(metrics):
        if label in _LABELS:
            found[_LABELS[label]] += int(float(value))
    return dict(found)


def notices(counts: Mapping[str, int], enabled: Collection[str] = ()) -> list[str]:
    """Name each API that clients use and that is off, with the line that switches it on."""
    wanted = ", ".join(api for api in TITLES if api in counts or api in enabled)
    return [
        f"clients of {title} (requests since MinIO's start: {counts[api]}): the default build "
        f"answers them with 501; to serve them, set minio_server_optional_apis: [{wanted}]"
        for api, title in TITLES.items()
        if api in counts and api not in enabled
    ]
