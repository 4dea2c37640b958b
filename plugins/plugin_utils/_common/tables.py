# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the YAML data files that ship with the collection, such as the known MinIO releases."""

from __future__ import annotations

import functools
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

FOLDER = Path(__file__).parents[3] / "roles/minio_cluster/files"


@functools.cache
def table(name: str) -> Mapping[str, Any]:
    """Load a data file of the role minio_cluster. The result is cached, so do not modify it."""
    found: Mapping[str, Any] = yaml_load((FOLDER / name).read_text(encoding="utf-8"))
    return found
