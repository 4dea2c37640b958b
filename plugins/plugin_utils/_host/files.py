# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build options for the module oracle1.minio.host."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping


def files_in(
    texts: Mapping[str, object], folder: str, kind: str, mode: str
) -> list[dict[str, str]]:
    """Turn {file name: text} into entries for the option `files` of oracle1.minio.host.

    `kind` is "content", or "secret" to hide the text from diffs.
    """
    return [
        {"path": posixpath.join(folder, name), kind: str(text), "mode": mode}
        for name, text in texts.items()
    ]
