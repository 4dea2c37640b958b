# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/emergencies.md."""

from __future__ import annotations

import re
import shlex

from tests.support import ROOT


def section(heading: str, page: str = "emergencies") -> str:
    text = (ROOT / f"docs/{page}.md").read_text().replace("\\\n", "")
    return text.split(f" {heading}\n", 1)[1].partition("\n## ")[0]


def lines(text: str) -> list[str]:
    """Return the commands of a section."""
    return re.findall(r"^ {4}(\S.*)", text, re.MULTILINE)


def commands(
    heading: str, names: dict[str, str] | None = None, page: str = "emergencies"
) -> list[list[str]]:
    """Return the words of each command below a heading, with `names` in place of the examples."""
    text = section(heading, page)
    for example, name in (names or {}).items():
        text = text.replace(example, name)
    return [shlex.split(line) for line in lines(text)]
