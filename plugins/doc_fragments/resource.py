# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations


class ModuleDocFragment:
    """Check mode and diff mode attributes shared by all resource modules."""

    DOCUMENTATION = r"""
attributes:
  check_mode:
    support: full
    description: Predicts exactly what a run would change. Sends no write requests.
  diff_mode:
    support: full
    description:
      - Shows the managed fields before and after. An empty dictionary means that the object does
        not exist.
"""
