# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The typed model of the cluster, from which the roles get every derived value.

`model.Model` is the role variable `__minio`. It is built anew for each use, because tasks override
variables, and results change during a run. This package needs Python 3.15.
"""

from __future__ import annotations
