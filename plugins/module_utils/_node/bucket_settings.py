# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repair bucket settings (policy, tags etc.) that a drive missed while it was offline.

This is needed for MinIO releases without our patches, whose heal skips bucket settings.

MinIO stores all settings of a bucket in one object, and rewrites the whole object when one setting
changes. So the repair writes one setting again with its current value. MinIO does not lock the
object during that write, so only buckets whose copies differ are touched. The write also makes
each node load the settings again. Standard library only.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from xml.etree import ElementTree

from .._api.errors import Problem
from . import redundancy, xl_meta
from .health import Node

FILES = "buckets/*/.metadata.bin/xl.meta"
COPY = re.compile(r"/\.minio\.sys/buckets/([^/]+)/\.metadata\.bin/xl\.meta$")
# To update a bucket's settings on all drives, the repair rewrites one of these with its current
# value. They are suitable because the GET response is a valid PUT body, and DELETE succeeds even if
# the setting is unset.
SETTINGS = ("tagging", "policy", "encryption")


def outdated(files: Mapping[str, bytes], set_size: int) -> list[str]:
    """Return the buckets whose settings are missing or outdated on at least one drive.

    `files` maps names to contents, as returned by inspection.files.
    """
    times: dict[str, list[int | None]] = defaultdict(list)
    for name, content in files.items():
        found = COPY.search(name)
        if found:
            times[found[1]].append(_written(content))
    return sorted(
        bucket for bucket, copies in times.items() if len(copies) < set_size or len(set(copies)) > 1
    )


def _written(content: bytes) -> int | None:
    try:
        return max(xl_meta.versions(content))
    except ValueError:
        return None


def _without_settings(node: Node, account: tuple[str, str]) -> set[str]:
    """Return the buckets that this node serves with default settings, and so without versioning.

    A node that starts before it reaches all drives can find no quorum for a bucket's settings. It
    keeps the defaults in memory, also after the drives agree. Their creation date is year 1.
    """
    answer = node.s3("GET", "", {}, account)
    if answer.status != 200:
        raise Problem(answer.text, attempt="compare the bucket settings")
    return {
        bucket.findtext("{*}Name", "")
        for bucket in ElementTree.fromstring(answer.body).iterfind(".//{*}Bucket")
        if bucket.findtext("{*}CreationDate", "").startswith("0001")
    }


def _may_have_defaults(node: Node) -> bool:
    """Whether a node that is not ready may have loaded default settings.

    A patched node never does. A node that waits for its peers, as in a rolling update, has loaded
    nothing yet.
    """
    live = node.live()
    return not redundancy.of_server(live) and live.headers.get("x-minio-server-status") != "offline"


def _repair(
    nodes: Sequence[Node], account: tuple[str, str], act: bool = True
) -> tuple[list[str], list[str]]:
    """Repair outdated bucket settings. Return the repaired buckets, and the error messages.

    Raises Problem if the drives cannot be compared.
    """
    serving = [node for node in nodes if node.cluster().status == 200]
    if not serving:
        raise Problem("no node is healthy", attempt="compare the bucket settings")
    info, error = serving[0].info(*account)
    files, answer = serving[0].inspect(*account, FILES)
    if error or answer.status != 200:
        raise Problem(error or answer.text, attempt="compare the bucket settings")
    drives = len(serving[0].used(*account)[0])
    sizes, sets = (info["backend"][name] for name in ("totalDrivesPerSet", "totalSets"))
    if drives < sum(size * count for size, count in zip(sizes, sets)):
        raise Problem("a drive is offline", attempt="compare the bucket settings")
    members = {server["endpoint"] for server in info["servers"]}
    repaired = []
    failed = [
        f"cannot compare the bucket settings: {node.netloc} is not ready; retry when it has started"
        for node in nodes
        if node not in serving and node.netloc in members and _may_have_defaults(node)
    ]
    blank = [_without_settings(node, account) for node in serving]
    on_some_nodes = {bucket for buckets in blank for bucket in buckets ^ blank[0]}
    for bucket in sorted({*outdated(files, min(sizes)), *on_some_nodes}):
        # Skip a deleted bucket whose settings are still on a drive.
        if serving[0].s3("HEAD", bucket, {}, account).status == 404:
            continue
        informed = [node for node, buckets in zip(serving, blank) if bucket not in buckets]
        reason = _save_again(informed or serving, account, bucket) if act else ""
        if reason:
            failed.append(f"bucket {bucket}: {reason}")
        else:
            repaired.append(bucket)
    return repaired, failed


def repair(
    nodes: Sequence[Node], account: tuple[str, str], act: bool = True
) -> tuple[list[str], list[str]]:
    """Rewrite the settings of each bucket whose copies differ between drives or nodes.

    Returns the repaired buckets and the error messages. If `act` is false, nothing is written.
    """
    try:
        return _repair(nodes, account, act)
    except Problem as problem:
        return [], [str(problem)]


def _save_again(nodes: Sequence[Node], account: tuple[str, str], bucket: str) -> str:
    """Write one bucket setting back unchanged, so that MinIO updates the copies on all drives.

    Uses a value that most nodes agree on. Returns an error message, or "".

    Nodes respond from memory, so a node that missed a change may report no settings at all.
    """
    votes: Counter[tuple[str, bytes]] = Counter()
    for setting in SETTINGS:
        for node in nodes:
            answer = node.s3("GET", bucket, {setting: ""}, account)
            if answer.status in (200, 404):
                votes[setting, answer.body if answer.status == 200 else b""] += 1
    for (setting, value), count in votes.most_common(1):
        if 2 * count > len(nodes):
            answer = nodes[0].s3(
                "PUT" if value else "DELETE", bucket, {setting: ""}, account, value
            )
            return "" if answer.status in (200, 204) else f"saving its settings: {answer.text}"
    return "the nodes disagree about the bucket's settings; run configure.yml to set them again"
