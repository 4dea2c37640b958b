# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real faults, and the messages and tiles that the operator gets.

A fault is a generator in one of the files *_faults.py, named after its row in docs/reference/alert_messages.md.
It yields the words that its messages must have.
"""

from __future__ import annotations

import re

from tests.support import ROOT

_PAGE = (ROOT / "docs/reference/alert_messages.md").read_text()
_GUIDE = _PAGE.partition("| fault | messages | held back |\n")[2]
# For each fault, the alerts that send a message, and those that only fire.
TABLE = {
    re.sub(r"\W+", "_", fault): [re.findall(r"`(\w+)`", cell) for cell in cells]
    for fault, *cells in re.findall(r"\| (.+) \| (.+) \|(.*)\|", _GUIDE.partition("\n\n")[0])
}
# Seconds at pace 1, longer than an alert for a symptom takes: MinioSlowRequests waits ten minutes.
WATCH = 720
