# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the callback oracle1.minio.drift even if Ansible's configuration does not enable it.

AWX sets ANSIBLE_CALLBACKS_ENABLED, which overrides ansible.cfg. Ansible always finds the callbacks
beside a playbook, but those of a collection only if they are enabled.
"""

from __future__ import annotations

from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import callback_loader

DRIFT = "oracle1.minio.drift"


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    # Stay off if Ansible loads the drift callback itself.
    CALLBACK_NEEDS_ENABLED = DRIFT in constants.CALLBACKS_ENABLED

    def __new__(cls) -> Any:
        return callback_loader.get(DRIFT)
