# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make those checks of preflight and of the manifest that need only the inventory's files."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible.inventory.manager import InventoryManager
from ansible.playbook.play import Play
from ansible.template import Templar
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import manifest
from ansible_collections.oracle1.minio.plugins.module_utils._resources import vocabulary

from .._manifest import parts as manifest_parts
from .._manifest.as_written import as_written
from .._model.model import Model
from .._preflight import names, variables
from .._preflight.credentials import MASTER
from .._preflight.options import collect
from .._preflight.specs import MANIFEST
from .._preflight.written import duplicates
from .places import Places
from .sealed import STAND_IN, Loader

HOSTS = "minio_server:minio_lb:minio_monitoring"
ALWAYS_UNCHECKED = (
    "the hosts, their drives and certificate files (preflight.yml)",
    "what exists on the cluster, and what would change (configure.yml --check --diff)",
)


@dataclass
class Validation:
    """Each problem is a pair of FILE:LINE, which can be empty, and a message."""

    sources: list[str]
    playbooks: str
    problems: list[tuple[str, str]] = field(default_factory=list)
    unchecked: list[str] = field(default_factory=list)
    _loader: Loader = field(default_factory=Loader)
    # The keys of the manifest's values that come from the vault, by the name of their entry.
    _secret_keys: dict[str, set[str]] = field(default_factory=dict)

    def run(self) -> None:
        self._loader.set_basedir(self.playbooks)
        if not self._hosts:
            self.problems.append(("", "the inventory has no hosts in the group minio_server"))
            return
        found = [*self._of_names(), *self._of_variables()]
        parts = self._parts(found)
        found += self._of_manifest(parts)
        ours = os.path.join(os.path.dirname(self.playbooks), "roles", "")
        files = [path for path in self._loader.plain if not os.path.realpath(path).startswith(ours)]
        places = Places(self._loader, files if found else (), parts)
        self.problems += [(places.of(one), one) for one in dict.fromkeys(found)]
        self.unchecked += [f"what is encrypted in {path}" for path in sorted(self._loader.sealed)]
        self.unchecked += ALWAYS_UNCHECKED

    @cached_property
    def _hosts(self) -> dict[str, Model]:
        """Each host as preflight sees it, the nodes first."""
        inventory = InventoryManager(self._loader, self.sources)
        if not inventory.get_groups_dict().get("minio_server"):
            return {}
        manager = VariableManager(self._loader, inventory)
        HostVars(inventory, manager, self._loader)
        roles = [f"oracle1.minio.minio_{role}" for role in ("preflight", "configure")]
        play = Play.load({"hosts": HOSTS, "roles": roles}, manager, self._loader)
        found = {}
        for host in inventory.get_hosts(HOSTS):
            given = manager.get_vars(play=play, host=host)
            given["ansible_inventory_sources"] = self.sources
            model = Model(given, Templar(self._loader, given))
            if self._loader.sealed and model.var.optional(MASTER, STAND_IN) == STAND_IN:
                given = {**given, MASTER: STAND_IN}
            found[host.name] = Model(given, Templar(self._loader, given))
        return found

    @property
    def _first(self) -> Model:
        return next(iter(self._hosts.values()))

    def _of_names(self) -> list[str]:
        seen = {host: set(model.var) for host, model in self._hosts.items()}
        lists = (model.var.get(names.ACCEPTED) for model in self._hosts.values())
        accepted = {name for one in lists if isinstance(one, list) for name in one}
        found = names.problems((), {host: own - accepted for host, own in seen.items()})
        return found + duplicates(self._loader, self._first.var.written)["problems"]

    def _of_variables(self) -> list[str]:
        collected, first = [], self._first
        for host, model in self._hosts.items():
            options = collect(model.var, model.var.written)
            for name, missing in options["unresolved"].items():
                if self._loader.sealed or not missing:
                    self.unchecked += [f"{name}, which needs {missing or 'facts'}"]
                    options["unresolved"][name] = ""
            collected.append({"host": host, "options": options})
        return variables.check_all(
            [model.preflight.inputs for model in self._hosts.values()],
            collected,
            first.groups,
            first.var.flag("minio_preflight_allow_node_loss_unsafe"),
        )["problems"]

    def _parts(self, problems: list[str]) -> dict[str, Any]:
        """Read the manifest's variables and file, as far as that is possible."""
        var = self._first.var
        parts: dict[str, Any] = {}
        for name in (name for name in var if name.startswith(MANIFEST)):
            try:
                if name == f"{MANIFEST}_file":
                    parts |= manifest_parts.read(var["__minio_manifest_file"])
                elif (part := self._rendered(var.written[name], name, name)) != STAND_IN:
                    parts |= manifest_parts.read(as_written({name: part}))
            except AnsibleError as error:
                problems.append(f"{name}: {error}")
        return parts

    def _rendered(self, value: Any, key: str, entry: str) -> Any:
        """Template a part of the manifest. A value that needs the vault becomes STAND_IN."""
        if isinstance(value, Mapping):
            if entry.startswith(MANIFEST) and key in manifest.MANIFEST:
                entry = manifest.subject(key, value)
            return {name: self._rendered(item, name, entry) for name, item in value.items()}
        if isinstance(value, list):
            return [self._rendered(item, key, entry) for item in value]
        try:
            value = self._first.var.templar.template(value)
        except AnsibleUndefinedVariable as error:
            if not self._loader.sealed:
                raise
            missing = re.search(r"'(\w+)' is undefined", str(error))
            self.unchecked.append(f"{key} of {entry}, which needs {missing[1] if missing else '?'}")
            value = STAND_IN
        if isinstance(value, str) and STAND_IN in value:
            self._secret_keys.setdefault(entry, set()).add(key)
        return value

    def _of_manifest(self, parts: dict[str, Any]) -> list[str]:
        is_minio = vocabulary.holds_for(str(self._first.var["minio_release"]).partition(".")[2])
        if not is_minio:
            self.unchecked.append("the actions and condition keys that this release knows")

        def is_about_a_secret(problem: str) -> bool:
            # A key is wrong whatever its value is, and the advice lists the valid keys.
            if ": unknown key " in problem:
                return False
            keys = (
                key
                for entry in (problem.partition(": ")[0], *parts)
                for key in self._secret_keys.get(entry, ())
            )
            return STAND_IN in problem or any(
                re.search(rf"\b{re.escape(key)}\b", problem) for key in keys
            )

        found = manifest.problems_of(parts, with_vocabulary=is_minio)
        return [problem for problem in found if not is_about_a_secret(problem)]
