# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the standby module with the manifest and its derived secrets, and displays its progress."""

from __future__ import annotations

from ansible_collections.oracle1.minio.plugins.action import apply


class ActionModule(apply.ActionModule):
    verbosity = 0
    derives = True
    adapts = False
    guards = False
