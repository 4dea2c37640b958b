# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files in which an inventory defines its variables."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ansible import constants


def hosts_file(variables: Mapping[str, Any]) -> list[str]:
    """Return the host's inventory file, if that is YAML."""
    path = str(variables.get("inventory_file"))
    return [path] if path.endswith(tuple(constants.YAML_FILENAME_EXTENSIONS)) else []


def vars_files(
    loader: Any, variables: Mapping[str, Any], kind: str, names: Collection[str]
) -> Iterator[list[str]]:
    """Yield lists of files between which Ansible has no precedence but their names.

    kind: group_vars or host_vars. names: the groups or hosts.
    """
    endings = constants.YAML_FILENAME_EXTENSIONS
    sources = [*variables.get("ansible_inventory_sources", ()), variables.get("playbook_dir", "")]
    folders = {one if os.path.isdir(one) else os.path.dirname(one) for one in sources}
    places = (os.path.join(folder, kind) for folder in sorted(filter(None, folders)))
    for place in filter(os.path.isdir, places):
        for name in names:
            # Beside the folder `all`, Ansible does not even read all.yml.
            beside = [os.path.join(place, name + ending) for ending in endings]
            yield sorted({*loader.find_vars_files(place, name), *filter(os.path.isfile, beside)})
