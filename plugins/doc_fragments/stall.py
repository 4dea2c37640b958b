# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations


class ModuleDocFragment:
    """The option of modules that wait as long as an operation makes progress."""

    DOCUMENTATION = r"""
options:
  stall_timeout:
    description:
      - If nonzero, the wait has no time limit, and fails after this many seconds without progress.
        O(wait_timeout) is then ignored.
    type: int
    default: 0
    version_added: 1.3.0
"""
