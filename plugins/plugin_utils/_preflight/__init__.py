# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the variables and the hosts before anything is changed. The checks do no I/O.

variables.py checks the inventory before any host is contacted. hosts.py checks the hosts' facts.
"""

from __future__ import annotations
