# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare pytest's own process for the unit and meta tests. Their conftest.py files import this module."""

from __future__ import annotations

import os
from pathlib import Path

# Disable SSH: the tests' inventories have sample addresses, and no playbook must ever connect to them.
os.environ.setdefault("ANSIBLE_SSH_EXECUTABLE", "false")

from ansible.plugins.loader import init_plugin_loader  # noqa: E402

# Ansible finds no plugins in a collection that Python imported before Ansible's loader started.
init_plugin_loader([str(Path(__file__).resolve().parents[1] / "collections")])
