# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step compare in a drill: does the test cluster have what the backup serves?"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._engine.progress import Lines
from .._operations.reading import WINDOW, Sample, faults
from .._operations.versions import Bucket, Tally, Version, served, side_by_side
from .expiry import Expiry
from .replicas import copies_of, failure, is_key, paths_of, replicated
from .sites import Manifest


def _selected(bucket: Bucket, path: str) -> Iterator[Version]:
    for history in bucket.histories(path):
        if history[0].key == path or not is_key(path):
            yield from (version for version in history if not version.marker)


def compare(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    """Both clusters go on writing. So test data, and keys after the last restored one, pass."""
    buckets = [copies_of(client, *target, params) for target in replicated(client, manifest)]
    names = sorted({copies.primary.name for copies in buckets})
    paths = paths_of("minio_recovery_read", params["read"], names)
    lines = Lines(params["progress_path"])
    lacking, unreadable, restored, read = Tally(), Tally(), 0, 0
    # The time of the newest version that is back, and the oldest one that is not.
    newest, oldest = "", ("~", "")
    for copies in buckets:
        name, expiry, sample = copies.primary.name, Expiry(copies.primary), Sample()
        for ours, theirs in side_by_side(copies.primary, copies.standby):
            sample.offer(ours)
            lines.tell(f"{restored} keys compared, now in {name}")
            if any(version.id == served(theirs) for version in ours):
                restored, newest = restored + 1, max(newest, theirs[0].modified)
            elif served(theirs) and not expiry.hides(theirs[0], copies.standby):
                lacking.add(f"{name}/{theirs[0].key}")
                oldest = min(oldest, (theirs[0].modified, f"{name}/{theirs[0].key}"))
        due = _selected(copies.primary, paths[name]) if name in paths else sample.versions
        for version, fault in faults(copies.primary, due, 0 if name in paths else WINDOW):
            read += not fault
            if fault and fault.text:
                unreadable.add(f"{name}/{version.key}: {fault.text}")
    if lacking and (not restored or oldest[0] <= newest):
        raise failure(
            f"the test cluster lacks {lacking.count} keys as the backup serves them: {lacking}. "
            f"The oldest is {oldest[1]}. Run retrieve.yml",
            False,
        )
    if unreadable:
        raise failure(
            f"the test cluster cannot read {unreadable.count} versions: {unreadable}", False
        )
    report = [f"The test cluster has {restored} keys as the backup serves them; {read} read."]
    if lacking:
        report.append(f"{lacking.count} keys are newer than all restored ones: {lacking}.")
    return {"buckets": names, "versions": restored, "changes": [], "report": report}
