# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A playbook run shows how far the build of MinIO has come."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.action.release import progress

AT = "2026-01-01T00:00:00Z"
EARLIER = f"{AT} building mc\nfmt\n{AT} ready /cache/mc\n"
BUILDING = f"{EARLIER}{AT} building minio\ngo: downloading example.com/a v1.0.0\nnet/url\n"


@pytest.mark.parametrize(
    ("log", "step", "done"),
    [
        ("", "", "in progress"),
        (EARLIER, "", "in progress"),
        (f"{AT} downloading minio\n", "downloading minio", "in progress"),
        (BUILDING, "building minio", "modules downloaded: 1, packages compiled: 1"),
        (
            f"{BUILDING}{AT} waiting: another run\nos\n",
            "building minio",
            "modules downloaded: 1, packages compiled: 2",
        ),
    ],
)
def test_progress_counts_the_output_of_the_current_step(log: str, step: str, done: str) -> None:
    assert progress(log) == (step, done)
