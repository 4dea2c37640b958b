# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the apply module with the manifest file and the derived secrets from the controller.

With -v, it also displays the module's progress.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.loader import lookup_loader
from ansible.utils.display import Display

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.backup_site import RECORDS
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.drill import isolated
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import merged, read
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.progress import Watched
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import accounts, derive


class ActionModule(Watched):
    """Displays the apply module's progress only with -v, because most runs are short."""

    verbosity = 1
    derives = False
    # Whether the manifest is adapted to a drill, a takeover and a backup site.
    adapts = True
    # Whether the module refuses retired secret keys.
    guards = True
    # Whether the module always needs the manifest as JSON. Of a dict, no_log masks each value.
    serializes = False
    _secrets: derive.Secrets

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        if refused := result.pop("refused", None):
            retired = set(refused["retired"])
            result["generations"] = usable = {
                name: accounts.usable_generation(self._secrets, name, current, retired)
                for name, current in sorted(refused["current"].items())
            }
            line = json.dumps({**self._secrets.generations, **usable}, ensure_ascii=False)
            result["msg"] += f". Write this line in the inventory: {derive.GENERATIONS}: {line}"
            # Ansible prints the error from its own copy of the message, if there is one.
            result.pop("exception", None)
        return result

    def arguments(self, task_vars: dict[str, Any]) -> dict[str, Any]:
        given = super().arguments(task_vars)
        # The module's reader does not get these options as they were written.
        for name in ("manifest", "manifest_file", "derive_secrets"):
            if given.get(name, True) in (None, "", []):
                raise AnsibleError(f"{name} is empty: give a value, or leave the option out")
        try:
            folder = given.pop("secrets_dir", None)
            derived = boolean(given.pop("derive_secrets", self.derives)) or bool(folder)
            path = given.pop("manifest_file", None)
            if boolean(self._variable("minio_drill", task_vars) or given.get("drill") or False):
                given["drill"] = True
            if not (derived or path or self.serializes) and given.get("drill") is not True:
                return given
            parts = {"manifest": given.get("manifest") or {}}
            if path:
                parts[path] = self._text(path, task_vars)
            parts = read(parts)
            manifest = merged(parts)
            if path and not any(parts[path].values()):
                Display().warning(f"The manifest file {path} has no objects.")
            if derived:
                told = {**task_vars, **({"minio_configure_secrets_dir": folder} if folder else {})}
                secrets = derive.from_variables(told, self._templar, self._loader)
                if self.guards:
                    self._secrets = secrets
                    given["derived"] = json.dumps(accounts.described(manifest, secrets))
                for name in accounts.overruled(manifest, secrets):
                    Display().warning(
                        f"{derive.GENERATIONS} does not rotate {name}, which has a secret_key in "
                        "the manifest: change that key, and remove the key version."
                    )
                update = self._templar.template(task_vars.get("minio_secret_update", False))
                manifest = accounts.with_secrets(manifest, secrets, update=boolean(update))
            if self.adapts:
                manifest = self._adapted(manifest, given.get("drill") is True, derived, task_vars)
            # Pass the manifest to the module as one JSON string. A dict would be slower, because
            # Ansible processes each of its values several times.
            return {**given, "manifest": json.dumps(manifest, default=str)}
        except (Problem, TypeError, ValueError) as error:
            raise AnsibleError(str(error)) from None

    def _variable(self, name: str, task_vars: dict[str, Any]) -> Any:
        return self._templar.template(task_vars.get(name))

    def _adapted(
        self, manifest: dict[str, Any], drill: bool, whole: bool, task_vars: dict[str, Any]
    ) -> dict[str, Any]:
        """whole: whether this is the inventory's manifest."""
        if drill:
            return isolated(manifest)
        confirmed = self._variable("minio_takeover_confirm", task_vars)
        if confirmed and confirmed == self._variable("minio_cluster_name", task_vars):
            manifest = with_lost_tiers(manifest)
        settings = self._variable("minio_server_settings", task_vars) if whole else None
        if boolean((settings or {}).get("MINIO_KEEP_VERSIONS"), strict=False):
            manifest = with_records(manifest)
        return manifest

    def _text(self, path: str, task_vars: dict[str, Any]) -> str:
        """Read the manifest file. It is searched like `src` of the copy module.

        A file encrypted with ansible-vault is decrypted.
        """
        file = lookup_loader.get(
            "oracle1.minio.manifest_file", loader=self._loader, templar=self._templar
        )
        return file.run([path], task_vars)[0]


def with_lost_tiers(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Accept the objects that the replaced cluster has left in its tiers."""
    tiers = [
        tier if tier.get("state") == "absent" else {**tier, "force": True}
        for tier in manifest.get("tiers") or ()
    ]
    return {**manifest, **({"tiers": tiers} if tiers else {})}


def with_records(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Give a backup site the bucket in which its sources are recorded."""
    buckets = list(manifest.get("buckets") or ())
    if all(bucket.get("name") != RECORDS for bucket in buckets):
        buckets.append({"name": RECORDS, "versioning": "enabled"})
    return {**manifest, "buckets": buckets}
