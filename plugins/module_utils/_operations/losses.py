# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the versions that too few drives have, with the commands that bring them back."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

SHOWN = 10
MARKER = "which is served again without its delete marker"
# mc first reads the metadata, which fails if the drives have different null versions.
WITHOUT_MC = "; if mc cannot read it, use `aws s3api delete-object --version-id null`"
DELETE_AGAIN = "if the key is served now, delete it again"
# A problem of the module heal, for a version without read quorum.
UNREADABLE = re.compile(
    r"([^.].*?)(?: \(version (\S+)\))?: Storage resources are insufficient for the read"
)


def retrieve(path: str) -> str:
    """Return the playbook and its arguments, quoted for a shell. The version may be an old one."""
    command = "retrieve.yml -e minio_retrieve_history=true -e"
    if re.fullmatch(r"[\w./-]+", path, re.ASCII):
        return f"{command} minio_retrieve_path={path}"
    # Ansible splits NAME=VALUE at spaces, and renders braces as a template.
    value = {"__ansible_unsafe": path} if "{" in path else path
    return f"{command} {shlex.quote(json.dumps({'minio_retrieve_path': value}))}"


def unreadable(path: str, version: str) -> str:
    """Advise on a version that is still listed."""
    option = f"--version-id {version} " if version else ""
    return (
        f"{path} (too few drives have it: bring it back from its replica with {retrieve(path)}, "
        "or delete it on a node "
        f"with `sudo /usr/local/bin/mc rm {option}{shlex.quote(f'oracle1/{path}')}`"
        + (WITHOUT_MC if version == "null" else "")
        + ")"
    )


def advice(problems: Sequence[str]) -> str:
    """Say what to do about the objects that a heal could not repair."""
    found = [UNREADABLE.match(problem) for problem in problems]
    lost = [unreadable(match[1], match[2] or "null") for match in found if match]
    steps = [f"If all drives are online, these are lost: {'; '.join(lost[:SHOWN])}."] * bool(lost)
    if not all(found):
        steps.append(
            "Write errors do not lose an object; verify.yml names the drive. If it is full, move "
            "objects to a pool with room with rebalance.yml."
        )
    return " ".join(steps)


def not_rebuilt(host: str, drives: Sequence[Mapping[str, Any]] | None) -> list[str]:
    """Describe what the heal of a node's new drives has lost. `drives` is from redundancy_info."""
    problems = []
    for drive in drives or ():
        if error := drive.get("error"):
            problems.append(
                f"{host}: the list of lost versions cannot be read ({error}). Check the drive, "
                "and that the user of MinIO owns the file"
            )
            continue
        shown = drive["versions"][:SHOWN]
        names = "; ".join(
            f"{path}, {MARKER if item.get('marker') else 'version'} {item['version']} "
            f"({DELETE_AGAIN if item.get('marker') else retrieve(path)})"
            for item in shown
            for path in [f"{item['bucket']}/{item['object']}"]
        )
        more = f" and {drive['count'] - len(shown)} more" * (drive["count"] > len(shown))
        problems.append(
            f"{host}: {drive['count']} versions could not be rebuilt for a new drive, and are LOST "
            f"unless the old drive or a replica has them: {names}{more}. An upload that a crash "
            f"has interrupted looks the same. To accept the loss, run `sudo rm "
            f"{shlex.quote(drive['file'])}` on {host}; that file lists them all"
        )
    return problems
