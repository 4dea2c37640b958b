# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the folders of reports on the controller, and keep the collection's own out of Git."""

from __future__ import annotations

import contextlib
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action.normal import ActionModule as Normal

# The collection's own folder in the inventory's directory.
REPORTS = ".reports"
MODE = 0o750


def ignored_folder(folder: Path) -> Path:
    """Create a folder that Git ignores, and return it. Raises OSError.

    Only for a folder that holds no file of the user. An existing .gitignore stays, and a symbolic
    link gets none, because the user has chosen its target.
    """
    folder.mkdir(MODE, parents=True, exist_ok=True)
    if not folder.is_symlink():
        with (
            contextlib.suppress(FileExistsError),
            (folder / ".gitignore").open("x", encoding="utf-8") as file,
        ):
            file.write("# This folder holds reports of oracle1.minio.\n*\n")
    return folder


class WritesReport(Normal):
    """Base class for action plugins whose module writes the file `path` on the controller."""

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        if not self._task.check_mode and (path := self._task.args.get("path")):
            folder = Path(path).expanduser().resolve().parent
            inventory = (task_vars or {}).get("inventory_dir")
            try:
                if inventory and folder.is_relative_to(own := Path(inventory).resolve() / REPORTS):
                    ignored_folder(own)
                folder.mkdir(MODE, parents=True, exist_ok=True)
            except OSError as error:
                raise AnsibleActionFail(
                    f"Cannot create {error.filename} for {path}: {error.strerror}. Choose another "
                    "path, or correct the permissions."
                ) from None
        return super().run(tmp, task_vars)
