# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection options shared by all modules. See the doc fragment oracle1.minio.connection."""

from __future__ import annotations

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule, env_fallback


def _from(variable: str) -> tuple[Any, list[str]]:
    return (env_fallback, [f"ORACLE1_MINIO_{variable}"])


CONNECTION: dict[str, dict[str, Any]] = {
    "endpoint": {
        "type": "list",
        "elements": "str",
        "required": True,
        "fallback": _from("ENDPOINT"),
    },
    "access_key": {
        "type": "str",
        "required": True,
        "no_log": False,
        "fallback": _from("ACCESS_KEY"),
    },
    "secret_key": {
        "type": "str",
        "required": True,
        "no_log": True,
        "fallback": _from("SECRET_KEY"),
    },
    "session_token": {"type": "str", "no_log": True, "fallback": _from("SESSION_TOKEN")},
    "ca_path": {"type": "path", "fallback": _from("CA_PATH")},
    "ca_content": {"type": "str"},
    "proxy_command": {"type": "str", "fallback": _from("PROXY_COMMAND")},
    "validate_certs": {"type": "bool", "default": True},
    "timeout": {"type": "float", "default": 30},
    "retries": {"type": "int", "default": 4},
    "drill": {"type": "bool", "default": False},
}


def arguments(module: AnsibleModule) -> dict[str, Any]:
    """Convert the module's connection options to keyword arguments for the Connection class.

    The certificates in ca_content are written to a temporary file, which becomes ca_path.
    """
    found = {name: module.params[name] for name in CONNECTION if name != "ca_content"}
    if module.params["ca_content"]:
        found["ca_path"] = in_file(module, module.params["ca_content"])
    return found


def in_file(module: AnsibleModule, certificates: str) -> str:
    """Write CA certificates to a temporary file, deleted at module exit. Return its path."""
    path = os.path.join(module.tmpdir, "ca.crt")
    with open(path, "w", encoding="utf-8") as file:
        file.write(certificates)
    return path
