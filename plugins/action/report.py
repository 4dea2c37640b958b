# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the report module."""

from __future__ import annotations

from ansible_collections.oracle1.minio.plugins.plugin_utils._output.folders import WritesReport


class ActionModule(WritesReport):
    """First creates the folder of the report."""
