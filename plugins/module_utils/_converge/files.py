# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage files, directories, symlinks and marked blocks within files.

Standard library and AnsibleModule only.
"""

from __future__ import annotations

import grp
import json
import os
import pwd
import re
import shlex
import shutil
import tempfile
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._facts.drives import mounts
from .._facts.system import HOSTS_TEMPLATE

MODES = {"file": "0644", "json": "0644", "directory": "0755"}
HOSTS = "/etc/hosts"


class CannotWrite(Exception):
    """A path cannot be put into the desired state. The message says why."""


def ensure(module: AnsibleModule, item: Mapping[str, Any]) -> list[dict[str, Any]] | None:
    """Put one path into its desired state. In check mode, only report the change.

    Returns the diffs, or None if nothing changed. `item` is one entry of the module's `files`
    option: path, state, content, secret, target, marker, owner, group, mode, validate.
    """
    path, state = item["path"], item["state"]
    if not os.path.isabs(path):
        raise CannotWrite(f"{path} is not an absolute path")
    if state == "absent":
        return _remove(module, path)
    if state == "link":
        return _link(module, path, item["target"]) or None
    if state == "block":
        return _write_block(module, item) or None
    existed = os.path.lexists(path)
    if state == "json" and not existed and not _adds(json.loads(_wanted(item))):
        return None
    made = (_make_directory if state == "directory" else _write)(module, item)
    changed = _set_attributes(module, item, path)
    # If the path was just created, report only its creation, not also its owner and mode.
    return (made + changed if existed else made) or None


def _remove(module: AnsibleModule, path: str) -> list[dict[str, Any]] | None:
    if not os.path.lexists(path):
        return None
    is_directory = os.path.isdir(path) and not os.path.islink(path)
    inside = [point for point in mounts() if f"{point}/".startswith(f"{path}/")]
    if is_directory and inside:
        raise CannotWrite(f"cannot remove {path}: a file system is mounted at {inside[0]}")
    if not module.check_mode:
        if is_directory:
            shutil.rmtree(path)
        else:
            os.unlink(path)
    return [_difference(path, {"state": "present"}, {"state": "absent"})]


def _make_directory(module: AnsibleModule, item: Mapping[str, Any]) -> list[dict[str, Any]]:
    path = item["path"]
    if os.path.isdir(path):
        return []
    if os.path.lexists(path):
        raise CannotWrite(f"{path} already exists and is not a directory")
    missing = []
    while not os.path.isdir(path):
        missing.append(path)
        path = os.path.dirname(path)
    for parent in [] if module.check_mode else reversed(missing):
        os.mkdir(parent)
        _set_attributes(module, item, parent)
    return [_difference(item["path"], {"state": "absent"}, {"state": "directory"})]


def _link(module: AnsibleModule, path: str, target: str) -> list[dict[str, Any]]:
    before = os.readlink(path) if os.path.islink(path) else ""
    if before == target:
        return []
    if os.path.isdir(path) and not before:
        raise CannotWrite(f"{path} already exists and is a directory")
    if not module.check_mode:
        draft = f"{path}.{os.getpid()}.part"
        os.symlink(target, draft)
        os.replace(draft, path)
    return [_difference(path, {"target": before}, {"target": target})]


def _write(module: AnsibleModule, item: Mapping[str, Any]) -> list[dict[str, Any]]:
    path = item["path"]
    if os.path.isdir(path):
        raise CannotWrite(f"{path} already exists and is a directory")
    before = ""
    if os.path.isfile(path) and not os.path.islink(path):
        before = _read(path)
    content = _wanted(item)
    if item["state"] == "json":
        content = _merged(path, before, content)
    if before == content and os.path.isfile(path) and not os.path.islink(path):
        return []
    _put(module, item, content)
    if item["secret"] is not None:
        return [_difference(path, {"content": "hidden"}, {"content": "hidden, changed"})]
    return [_difference(path, before, content)]


def _wanted(item: Mapping[str, Any]) -> str:
    return str(item["content"] if item["secret"] is None else item["secret"])


def _merged(path: str, before: str, patch: str) -> str:
    """Apply a JSON merge patch (RFC 7396) to the file's text. A null value removes a key.

    If the patch changes no value, the text is returned with its original formatting.
    """
    try:
        old = json.loads(before or "{}")
    except ValueError as error:
        raise CannotWrite(f"{path} is not valid JSON: {error}") from None
    new = _patched(old, json.loads(patch))
    return before if before and new == old else json.dumps(new, indent=1) + "\n"


def _patched(old: Any, patch: Any) -> Any:
    if not isinstance(patch, dict):
        return patch
    new = dict(old) if isinstance(old, dict) else {}
    for key, value in patch.items():
        if value is None:
            new.pop(key, None)
        else:
            new[key] = _patched(new.get(key), value)
    return new


def _adds(patch: Any) -> bool:
    """Return whether a merge patch sets any value, as opposed to only removing keys."""
    return any(map(_adds, patch.values())) if isinstance(patch, dict) else patch is not None


def _write_block(module: AnsibleModule, item: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Write the content between BEGIN and END markers. Empty content removes the block."""
    path = item["path"]
    before = _read(path) if os.path.isfile(path) else ""
    begin, end = (f"# {mark} {item['marker']}\n" for mark in ("BEGIN", "END"))
    # Build regexes for the block's BEGIN and END lines. They tolerate trailing whitespace and CRLF,
    # which an editor may have added.
    first, last = (re.escape(mark.strip()) + r"[^\S\n]*(?:\n|\Z)" for mark in (begin, end))
    found = re.search(f"^{first}(?:(?!^{first}).)*?^{last}", before, re.DOTALL | re.MULTILINE)
    text = item["content"] and item["content"].rstrip("\n") + "\n"
    block = f"{begin}{text}{end}" if text else ""
    if found:
        after = before[: found.start()] + block + before[found.end() :]
    else:
        after = before + ("\n" if before and not before.endswith("\n") and block else "") + block
    differences = [_difference(path, before, after)] if after != before else []
    if differences:
        # Allow a non-atomic write, because in a container a file such as /etc/hosts can be a bind
        # mount, which cannot be replaced by a rename.
        _put(module, item, after, unsafe_writes=True)
    if path == HOSTS:
        for template in sorted(set(HOSTS_TEMPLATE.findall(before))):
            differences += _write_block(module, {**item, "path": template})
    return differences


def _read(path: str) -> str:
    with open(path, encoding="utf-8", errors="surrogateescape", newline="") as stream:
        return stream.read()


def _put(
    module: AnsibleModule, item: Mapping[str, Any], content: str, unsafe_writes: bool = False
) -> None:
    """Run the `validate` command on the new content, then replace the file atomically."""
    if module.check_mode:
        return
    handle, source = tempfile.mkstemp(dir=module.tmpdir)
    with os.fdopen(handle, "w", encoding="utf-8", errors="surrogateescape", newline="") as stream:
        stream.write(content)
    if item["validate"]:
        command = item["validate"].replace("%s", shlex.quote(source))
        code, said, complained = module.run_command(command)
        if code:
            # With the temporary name, each host's message would differ.
            reason = (said + complained).strip().replace(source, item["path"])
            raise CannotWrite(
                f"{item['path']} was not written, because the new content failed its validation: "
                f"{reason or item['validate']}"
            )
    module.atomic_move(source, item["path"], unsafe_writes=unsafe_writes)


def _set_attributes(
    module: AnsibleModule, item: Mapping[str, Any], path: str
) -> list[dict[str, Any]]:
    wanted = {
        "owner": item["owner"],
        "group": item["group"],
        "mode": item["mode"] or MODES[item["state"]],
    }
    if module.check_mode:
        if not os.path.lexists(path):
            return []
        # In check mode, a user or group that an earlier task would create does not exist yet.
        # Report the ownership as a change.
        unknown = {
            key: wanted[key]
            for key in ("owner", "group")
            if wanted[key] and not _is_known(key, wanted[key])
        }
        if unknown:
            return [_difference(path, dict.fromkeys(unknown, ""), unknown)]
    before_and_after: dict[str, Any] = {}
    arguments = module.load_file_common_arguments(wanted, path=path)
    if not module.set_fs_attributes_if_different(arguments, False, diff=before_and_after):
        return []
    return [
        _difference(path, before_and_after.get("before", {}), before_and_after.get("after", {}))
    ]


def _is_known(key: str, name: str) -> bool:
    try:
        (pwd.getpwnam if key == "owner" else grp.getgrnam)(name)
    except KeyError:
        return name.isdigit()
    return True


def _difference(path: str, before: Any, after: Any) -> dict[str, Any]:
    if isinstance(before, str):
        # Replace bytes that are not valid UTF-8, because a module result cannot contain them.
        before, after = (text.encode("utf-8", "replace").decode() for text in (before, after))
    return {"before": before, "after": after, "before_header": path, "after_header": path}
