# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the damage that MinIO cannot repair without an operator. Standard library only.

Builds without our patches lack the admin APIs used here, and report only stray directories.
"""

from __future__ import annotations

import contextlib
import os
import re
import time
from collections.abc import Sequence
from typing import Any

from .health import Node

SET_ASIDE = "x-minio-set-aside"
COMMANDS = ("lost-settings", "repair-failures")
DENIED = "access denied; minio_api_access_key must name an account with admin:Heal"
BUCKET_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._:-]{1,61}[A-Za-z0-9]")
# Seconds for a request that reads the settings of every bucket.
CHECK_TIMEOUT = 120
# Seconds for a reset, which lists a bucket's versions to find out whether it had object lock.
RESET_TIMEOUT = 6 * 3600


def _directories(drives: Sequence[str]) -> set[str]:
    found: set[str] = set()
    for drive in drives:
        # Other checks report a drive that cannot be read.
        with contextlib.suppress(OSError), os.scandir(drive) as entries:
            found |= {e.path for e in entries if e.is_dir() and BUCKET_NAME.fullmatch(e.name)}
    return found


def stray_directories(node: Node, account: tuple[str, str], drives: Sequence[str]) -> list[str]:
    """Return the directories on these drives that are named like a bucket, but belong to none."""
    before = _directories(drives)
    answer = node.s3("GET", "", {}, account)
    if answer.status != 200:
        return []
    buckets = set(re.findall("<Name>(.*?)</Name>", answer.body.decode()))
    # Look twice, because a client may create or delete a bucket meanwhile.
    return sorted(p for p in before & _directories(drives) if os.path.basename(p) not in buckets)


def find(node: Node, account: tuple[str, str], drives: Sequence[str]) -> dict[str, Any]:
    """Return the `damage` result of redundancy_info. A list is None if the node did not tell."""
    live = node.live()
    if not live.status:
        return {"unanswered": [live.text]}
    patient = Node(node.endpoint, node.ca_path, CHECK_TIMEOUT)
    answers = {name: patient.admin("GET", name, account) for name in COMMANDS}
    parsed: list[Any] = [one.json() if one.status == 200 else {} for one in answers.values()]
    settings, repairs = parsed
    return {
        # A build without a command rejects it with another status below 500.
        "unanswered": [
            f"{name}: {DENIED if one.status == 403 else one.text}"
            for name, one in answers.items()
            if one.status in (0, 403, 429) or one.status >= 500
        ],
        "lost_settings": settings.get("lost"),
        "unreadable_accounts": settings.get("unreadable"),
        "failures": repairs.get("failures"),
        "lost_versions": repairs.get("lost"),
        "stray": stray_directories(node, account, drives),
        "set_aside": int(live.headers.get(SET_ASIDE, 0)),
    }


def offline_drives(node: Node, account: tuple[str, str]) -> list[str]:
    """Return the cluster's drives that no repair can reach."""
    return [
        drive["endpoint"]
        for server in node.info(*account)[0].get("servers") or []
        for drive in server.get("drives") or []
        if drive.get("state") != "ok"
    ]


def reset_settings(node: Node, account: tuple[str, str], act: bool = True) -> list[str]:
    """Reset the lost settings files, and describe each. Raises Problem."""
    patient = Node(node.endpoint, node.ca_path, RESET_TIMEOUT)
    files = patient.admin("POST" if act else "GET", "lost-settings", account).json()["lost"]
    if act:
        # A node that was waiting for its configuration tries again every few seconds.
        deadline = time.monotonic() + CHECK_TIMEOUT
        while node.cluster().status != 200 and time.monotonic() < deadline:
            time.sleep(1)
    state = {True: "on", False: "OFF"}
    return [
        f"bucket {lost['bucket']}: versioning is {state[lost['versioning']]}, "
        f"object lock is {state[lost['objectLock']]}"
        if act and lost["file"].endswith("/.metadata.bin")
        else lost["file"]
        for lost in files
    ]
