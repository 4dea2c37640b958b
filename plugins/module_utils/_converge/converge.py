# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `host` module: apply packages, users, sysctls, files and units in dependency order.

Standard library and AnsibleModule only.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from ansible.module_utils.basic import AnsibleModule

from . import accounts, files, packages, sysctl, units

UNIT_FILES = "/etc/systemd/"


def arguments() -> dict[str, Any]:
    """Return the module's argument spec."""

    def items(**options: Any) -> dict[str, Any]:
        return {"type": "list", "elements": "dict", "default": [], "options": options}

    text, path, required = {"type": "str"}, {"type": "path"}, {"required": True}
    names = {"type": "list", "elements": "str", "default": []}
    states = ["file", "json", "block", "link", "directory", "absent"]
    read = items(
        files={"type": "list", "elements": "path", **required},
        stamp=path,
        unit=text,
        state={**text, "choices": ["reloaded", "restarted"], "default": "restarted"},
    )
    unit_state = {**text, "choices": ["started", "stopped"], "default": "started"}
    file = items(
        path={**path, **required},
        state={**text, "choices": states, "default": "file"},
        content=text,
        secret={**text, "no_log": True},
        target=text,
        marker=text,
        owner=text,
        group=text,
        mode=text,
        validate=text,
    )
    file["mutually_exclusive"] = [("content", "secret")]
    file["required_if"] = [
        ("state", "file", ["content", "secret"], True),
        ("state", "json", ["content", "secret"], True),
        ("state", "block", ["content", "marker"]),
        ("state", "link", ["target"]),
    ]
    return {
        "packages": {**names, "aliases": ["name"]},
        "groups": names,
        "users": items(name={**text, **required}, group=text, groups=names, home=path),
        "sysctl": {"type": "dict"},
        "kernel_files": {"type": "dict"},
        "sysctl_file": {**path, "default": "/etc/sysctl.d/90-minio.conf"},
        "tmpfiles_file": {**path, "default": "/etc/tmpfiles.d/minio.conf"},
        "files": file,
        "owner": text,
        "group": text,
        "units": items(name={**text, **required}, state=unit_state, reads=read),
    }


class Part:
    """One run of the `host` module. Collects the changes, so that a failed run reports them too."""

    def __init__(self, module: AnsibleModule) -> None:
        self._module = module
        self._desired = dict(module.params)
        # Ansible echoes the module's parameters in the result. Reduce `files` to the paths, so that
        # the result does not repeat the content of every file.
        module.params["files"] = [item["path"] for item in self._desired["files"]]
        self._diff: list[dict[str, Any]] = []
        self._done: dict[str, Any] = {
            **dict.fromkeys(("missing", "accounts", "paths"), []),
            **dict.fromkeys(("enabled", "started", "stopped", "stale"), []),
            "apt": {},
            "kernel": {},
        }

    def converge(self) -> dict[str, Any]:
        """Converge the host and return the module's result.

        Stops early if packages are missing: the action plugin installs them.
        """
        self._check_packages()
        if not self._done["missing"] or self._module.check_mode:
            specs = self._desired["units"]
            self._make_accounts()
            self._apply_sysctls()
            self._stop([unit for unit in specs if unit["state"] == "stopped"])
            self._ensure_files()
            self._start([unit for unit in specs if unit["state"] == "started"])
        return self._result()

    def _result(self) -> dict[str, Any]:
        return {"changed": bool(self._diff), "diff": self._diff, **self._done}

    def _fail(self, message: str) -> NoReturn:
        self._module.fail_json(msg=message, **self._result())
        raise AssertionError("fail_json ends the process")

    def _run(self, command: Sequence[str]) -> str:
        code, said, complained = self._module.run_command(list(command))
        if code:
            self._fail(f"{' '.join(command)}: {(said + complained).strip()}")
        return str(said)

    def _note(self, what: str, before: Any, after: Any) -> None:
        if before != after:
            self._diff.append(
                {"before": before, "after": after, "before_header": what, "after_header": what}
            )

    def _check_packages(self) -> None:
        missing = packages.missing(
            lambda command: self._module.run_command(command)[1], self._desired["packages"]
        )
        if missing:
            self._done |= {"missing": missing, "apt": packages.for_apt()}
            self._note("packages", {"missing": missing}, {"missing": []})

    def _make_accounts(self) -> None:
        for name, command in accounts.commands(
            self._desired["groups"], self._desired["users"]
        ).items():
            if not self._module.check_mode:
                self._run(command)
            self._done["accounts"] = [*self._done["accounts"], name]
            self._note(name, {"state": "absent"}, {"state": "present"})

    def _apply_sysctls(self) -> None:
        wanted = {
            self._desired["sysctl_file"]: self._desired["sysctl"],
            self._desired["tmpfiles_file"]: self._desired["kernel_files"],
        }
        for path, values in wanted.items():
            if values is not None:
                found, differences = sysctl.ensure(self._module, path, values)
                self._diff += differences
                self._done["kernel"] = {
                    key: self._done["kernel"].get(key, []) + names for key, names in found.items()
                }

    def _ensure_files(self) -> None:
        shared = {key: self._desired[key] for key in ("owner", "group")}
        for item in self._desired["files"]:
            item = {**item, **{key: item[key] or shared[key] for key in shared}}
            try:
                found = files.ensure(self._module, item)
            except (files.CannotWrite, OSError) as error:
                self._fail(str(error))
            if found is not None:
                self._done["paths"] = [*self._done["paths"], item["path"]]
                self._diff += found

    def _stop(self, specs: Sequence[Mapping[str, Any]]) -> None:
        if not specs:
            return
        due = units.due(specs, units.show(self._run, [unit["name"] for unit in specs]))
        for verb in ("stop", "disable"):
            if due[verb] and not self._module.check_mode:
                self._run(["systemctl", verb, "--", *due[verb]])
        self._done["stopped"] = sorted({*due["stop"], *due["disable"]})
        self._note("units", {"not stopped": self._done["stopped"]}, {"not stopped": []})

    def _start(self, specs: Sequence[Mapping[str, Any]]) -> None:
        # An interrupted earlier run may have changed a unit file without a daemon-reload.
        changed = any(path.startswith(UNIT_FILES) for path in self._done["paths"])
        if not self._module.check_mode and (changed or (specs and units.needs_reload(self._run))):
            self._run(["systemctl", "daemon-reload"])
        if not specs:
            return
        names = [unit["name"] for unit in specs]
        found = units.show(self._run, names)
        due = units.due(specs, found)
        if not self._module.check_mode:
            found = self._start_now(names, due, units.sockets(specs, found))
        # Find the units that need a reload or restart because their files changed. A unit that was
        # just started needs neither. In check mode, skip the units that a real run would start.
        unstarted = due["start"] if self._module.check_mode else []
        stale = units.stale(
            [{**unit, "reads": []} if unit["name"] in unstarted else unit for unit in specs], found
        )
        self._done |= {"enabled": due["enable"], "started": due["start"], "stale": stale}
        left = [f"{item['unit']} must be {item['state']}" for item in stale]
        open_points = {"not enabled": due["enable"], "not running": due["start"]}
        if stale or any(open_points.values()):
            self._diff.append(
                {
                    "before": {**open_points, "stale": left},
                    "after": {**dict.fromkeys(open_points, []), "stale": left},
                    "before_header": "units",
                    "after_header": "units",
                }
            )

    def _start_now(
        self, names: Sequence[str], due: Mapping[str, list[str]], sockets: Sequence[str]
    ) -> list[dict[str, str]]:
        if due["enable"]:
            self._run(["systemctl", "enable", "--", *due["enable"]])
        # Before starting a socket-activated service, stop its socket unit. systemd does not hand
        # the service a socket that was opened before the unit file changed. Starting the service
        # reopens the socket.
        if sockets:
            self._run(["systemctl", "stop", "--", *sockets])
        # Ignore the exit status of `systemctl start`. A unit that cannot start is reported below,
        # together with its log.
        complaint = (
            self._module.run_command(["systemctl", "start", "--", *due["start"]])[2]
            if due["start"]
            else ""
        )
        found, ended = units.settle(self._run, names)
        if ended:
            logs = [
                f"systemd unit {name} does not stay running. Last lines of its "
                f"log:\n{units.log(self._run, name)}"
                for name in ended
            ]
            self._fail("\n".join([*logs, complaint.strip()]).strip())
        return found
