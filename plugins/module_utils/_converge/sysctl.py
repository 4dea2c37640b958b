# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Set kernel parameters, and persist them in sysctl.d and tmpfiles.d files.

The files also record each parameter's original value, so that it can be restored.

Standard library and AnsibleModule only.
"""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._common.basics import read_file

HEADER = (
    "# Written by Ansible (oracle1.minio.host). A line with 'was' is the value to go back to.\n"
)
_WAS = re.compile(r"^# was (\S+) = (.*)$", re.MULTILINE)


def path_of(key: str) -> str:
    """Return the /proc/sys path of a sysctl. An absolute path is returned unchanged."""
    return key if key.startswith("/") else "/proc/sys/" + key.replace(".", "/")


def current(key: str) -> str | None:
    """Return the current value, or None if the kernel does not have this setting.

    For a list of choices such as "always [madvise] never", return the selected one.
    """
    try:
        with open(path_of(key), encoding="utf-8") as stream:
            text = " ".join(stream.read().split())
    except OSError:
        return None
    chosen = re.search(r"\[(\S+)\]", text)
    return chosen.group(1) if chosen else text


def writable(key: str) -> bool:
    """Return whether the setting is writable. In a container, /proc/sys may be read-only."""
    return os.access(path_of(key), os.W_OK)


def apply(key: str, value: str) -> str:
    """Set the value in the running kernel. Return the error text, or "" on success."""
    try:
        with open(path_of(key), "w", encoding="utf-8") as stream:
            stream.write(value)
    except OSError as error:
        return error.strerror or str(error)
    return ""


def remembered(text: str) -> dict[str, str]:
    """Parse each sysctl's original value from the "# was KEY = VALUE" lines of our sysctl file."""
    return dict(_WAS.findall(text))


def render(values: Mapping[str, str], was: Mapping[str, str]) -> str:
    """Render a sysctl.d or tmpfiles.d file, with the original values (`was`) as comments.

    Returns "" if there are no values.
    """
    if not values:
        return ""
    lines = []
    for key, value in values.items():
        if key in was:
            lines.append(f"# was {key} = {was[key]}")
        lines.append(f"w- {key} - - - - {value}" if key.startswith("/") else f"{key} = {value}")
    return HEADER + "\n".join(lines) + "\n"


def plan(values: Mapping[str, str], text: str) -> tuple[str, dict[str, str], list[str], list[str]]:
    """Compare the requested sysctls with the running kernel, and work out the changes.

    `text` is the current sysctl file. Returns the new file content, the values to set in the
    kernel, and the names of the unknown and of the read-only sysctls.

    A setting that is no longer requested is reset to its original value.
    """
    was = remembered(text)
    live = {key: current(key) for key in {**values, **was}}
    known = {key: value for key, value in values.items() if live[key] is not None}
    remember = {key: was.get(key, live[key] or "") for key in known}
    goal = {**{key: value for key, value in was.items() if key not in values}, **known}
    due = {
        key: value for key, value in goal.items() if live[key] is not None and live[key] != value
    }
    refused = [key for key in due if not writable(key)]
    return (
        render(known, remember),
        {key: value for key, value in due.items() if key not in refused},
        [key for key in values if key not in known],
        refused,
    )


def ensure(
    module: AnsibleModule, path: str, values: Mapping[str, Any]
) -> tuple[dict[str, list[str]], list[dict[str, Any]]]:
    """Write the sysctls to the file `path` and set them in the kernel, except in check mode.

    Returns the names of the applied, unknown and refused settings, and the diffs.
    """
    wanted = {key: " ".join(str(value).split()) for key, value in values.items()}
    text = read_file(path)
    content, due, unknown, refused = plan(wanted, text)
    diff = []
    if content != text:
        diff.append({"before": text, "after": content, "before_header": path, "after_header": path})
        if not module.check_mode:
            _write(module, path, content)
    applied: list[str] = []
    for key, value in due.items():
        fault = "" if module.check_mode else apply(key, value)
        (refused if fault else applied).append(key)
    if applied and not diff:
        diff.append({"before": "", "after": "", "prepared": f"live values: {', '.join(applied)}"})
    return {"applied": applied, "unknown": unknown, "refused": refused}, diff


def _write(module: AnsibleModule, path: str, text: str) -> None:
    """Replace the file, or remove it if the text is empty."""
    if not text:
        os.unlink(path)
        return
    source = os.path.join(module.tmpdir, os.path.basename(path))
    with open(source, "w", encoding="utf-8") as stream:
        stream.write(text)
    os.chmod(source, 0o644)
    module.atomic_move(source, path)
