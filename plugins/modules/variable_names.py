#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: variable_names
short_description: Internal. Fail if the name of a variable is misspelt
version_added: 2.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Checks the names of the extra variables, of the play's variables, and of the variables of all
    hosts of the cluster. It reads no value, and connects to no host.
  - Fails first if ansible-core or its Python is too old for the collection.
  - In the playbooks of this collection, it also checks C(--tags) and C(--skip-tags).
author: The oracle1.minio maintainers (@oracle1)
options: {}
attributes:
  check_mode:
    support: full
    description: Fails as a real run does.
  diff_mode:
    support: none
    description: Nothing is changed.
"""

EXAMPLES = r"""
- name: Check the names of the variables
  oracle1.minio.variable_names:
  run_once: true
"""

RETURN = r"""
msg:
  description: Each unknown name, with the nearest known one.
  returned: failure
  type: str
"""
