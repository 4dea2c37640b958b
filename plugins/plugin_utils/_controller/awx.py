# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for awx.yml: build AWX survey and credential definitions, and validate settings."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import PurePosixPath
from typing import Any

import yaml

from .._preflight import names
from .._secrets.derive import MASTER

# AWX returns this placeholder instead of a secret. Sending it back keeps the stored secret.
ENCRYPTED = "$encrypted$"
INVENTORY_PLUGIN = "oracle1.minio.awx_project"
# Fixes for a failed AWX project or inventory sync, keyed by a phrase in the sync's error log. The
# first match is shown to the user.
_SYNC_FIXES = {
    "galaxy": (
        "AWX installs requirements.yml from Ansible Galaxy whenever it fetches the project. If it "
        "cannot reach Galaxy, remove the credential Ansible Galaxy from the organisation in AWX. "
        "Your execution environment already contains these collections."
    ),
    "vault secret": (
        "AWX imports the inventory without a vault password. Move encrypted files out of "
        "group_vars and host_vars (docs/awx.md)."
    ),
}


def survey(questions: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Build an AWX survey specification. A question without a default is required."""
    return {
        "name": "",
        "description": "",
        "spec": [
            {
                "variable": question["variable"],
                "question_name": question["question"],
                "question_description": "",
                "type": "multiplechoice" if question.get("choices") else "text",
                "choices": "\n".join(map(str, question.get("choices") or [])),
                "default": str(question.get("default", "")),
                "required": "default" not in question,
                "min": 0,
                "max": 1024,
                "new_question": True,
            }
            for question in questions
        ],
    }


def credential_type(names: Iterable[str]) -> dict[str, Any]:
    """Build an AWX credential type that passes each named secret to jobs as an extra variable."""
    names = list(names)
    return {
        "inputs": {
            "fields": [
                {"id": name, "label": name, "type": "string", "secret": True} for name in names
            ],
            "required": names,
        },
        "injectors": {"extra_vars": {name: "{{ " + name + " }}" for name in names}},
    }


def inputs(
    wanted: Mapping[str, Any], known: Mapping[str, Any], update_secrets: bool = False
) -> dict[str, Any]:
    """Merge the `wanted` input fields of an AWX credential over the `known` ones in AWX.

    Secrets that AWX already stores are kept, unless `update_secrets` is true.
    """
    return {
        **known,
        **{
            name: value
            for name, value in wanted.items()
            if update_secrets or known.get(name) != ENCRYPTED
        },
    }


def problems(
    secrets: Mapping[str, Any],
    inventory: str,
    organization: str,
    found: Iterable[Mapping[str, Any]],
) -> list[str]:
    """Check that AWX can use the secrets, inventory path and organisation given to awx.yml.

    Each returned message has the fix, and none contains a secret.
    """
    said = [
        f"the secret {name} looks like a number, date or boolean. AWX would convert it, and jobs "
        "would get a different secret. Choose a value that YAML reads as a string"
        for name, value in secrets.items()
        if not _survives_yaml(name, str(value))
    ]
    said += [
        f"every job would refuse {name} of minio_awx_secrets as an unknown variable. "
        f"If the variable is your own, rename it, for example to vault_{name}"
        for name in secrets
        if names.is_refused(name, extra=True)
    ]
    if inventory.startswith(("/", "..")):
        said.append(
            f"the inventory {inventory} is not in this repository, so AWX cannot read it. Pass an "
            "inventory from this repository with -i, or set minio_awx_inventory to its path there"
        )
    for item in found:
        home = item.get("summary_fields", {}).get("organization", {}).get("name")
        if home != organization:
            said.append(
                f"AWX has {item['name']!r} in the organisation {home!r}, not in {organization!r}. "
                f"Set minio_awx_organization: {home}"
                if home
                else f"AWX has {item['name']!r} in no organisation. Assign that object in AWX to "
                f"the organisation {organization!r}"
            )
    return list(dict.fromkeys(said))


def job_problems(found: Mapping[str, Any], name: str, given: Mapping[str, Any]) -> list[str]:
    """Find settings that would make AWX jobs fail or run against the wrong cluster.

    `found`: the objects in AWX, by kind. `name`: the name of this cluster's objects in AWX.
    `given`: image, inventory, project_url, ssh_key_file and vault_credential from the minio_awx_*
    variables, the enabled inventory `plugins`, and `hosts` with the ansible_host of each node.
    """
    said = _check_other_cluster(found, name, given)
    credentials = {item["name"] for item in found["credentials"]}
    if not given["image"] and not _has_environment(found):
        said.append(
            "minio_awx_image is empty, and AWX's default execution environment cannot run these "
            "playbooks. Set it to an image built with `make execution-environment` (docs/awx.md)"
        )
    if not given["ssh_key_file"] and f"{name} SSH" not in credentials:
        said.append(
            "minio_awx_ssh_key_file is empty, so jobs cannot log in to the hosts. Set it, or "
            f"create the Machine credential '{name} SSH' in AWX"
        )
    if given["vault_credential"] and not found["vaults"]:
        said.append(
            f"minio_awx_vault_credential: AWX has no credential {given['vault_credential']!r}. "
            "Create it there, with the type Vault"
        )
    plugins = [plugin.removeprefix("ansible.builtin.") for plugin in given["plugins"]]
    if next((item for item in plugins if item in (INVENTORY_PLUGIN, "script")), "") != (
        INVENTORY_PLUGIN
    ):
        others = [plugin for plugin in plugins if plugin != INVENTORY_PLUGIN]
        said.append(
            "AWX jobs would use AWX's copy of the inventory, which keeps deleted variables and "
            "reorders hosts. Commit this line in the section [inventory] of ansible.cfg, and run "
            "awx.yml from the folder of that file: "
            f"enable_plugins = {', '.join([INVENTORY_PLUGIN, *others])}"
        )
    return said


def missing(
    found: Mapping[str, Any],
    name: str,
    credentials: Iterable[str],
    templates: Iterable[str],
    image: bool,
    notification: bool,
) -> list[str]:
    """List the objects (project, inventory, credentials and so on) that AWX does not have yet.

    `found`: the objects in AWX, by kind. `name`: the name of this cluster's objects in AWX.
    `credentials`: full names. `templates`: names without the cluster's prefix.
    `image`, `notification`: whether an execution environment and a notification are configured.
    """

    def names(kind: str) -> set[str]:
        return {item["name"] for item in found[kind]}

    present = {
        "the project": found["projects"],
        "the inventory": found["inventories"],
        "the execution environment": found["environments"] or not image,
        "the notification": found["notifications"] or not notification,
        "the instance group": name in names("groups"),
    }
    full_names = [f"{name} - {template}" for template in templates]
    return [
        *(label for label, exists in present.items() if not exists),
        *(credential for credential in credentials if credential not in names("credentials")),
        *(template for template in full_names if template not in names("templates")),
    ]


def sync_errors(log: str) -> list[str]:
    """Extract the error lines from the log of a failed AWX sync, and add a fix if one is known."""
    lines = re.sub(r"\x1b\[[0-9;]*m", "", log).splitlines()
    errors = [line for line in lines if re.search("(?i)error|fatal|fail|decrypt", line)]
    for pattern, fix in _SYNC_FIXES.items():
        if any(re.search(pattern, line, re.IGNORECASE) for line in errors):
            return [*errors, fix]
    return errors


def _has_environment(found: Mapping[str, Any]) -> bool:
    """Whether an execution environment that applies to this cluster's jobs is set in AWX."""
    return bool(
        any(item.get("default_environment") for item in found["projects"] + found["organizations"])
        or found["settings"].get("DEFAULT_EXECUTION_ENVIRONMENT")
        or any(item.get("execution_environment") for item in found["templates"])
    )


def _check_other_cluster(
    found: Mapping[str, Any], name: str, given: Mapping[str, Any]
) -> list[str]:
    """Report a problem if the AWX project and inventory called `name` are another cluster's."""
    # If AWX has no hosts for this cluster yet, no inventory sync has succeeded. Report nothing
    # then, so that the user can still correct a wrong inventory path.
    if not (found["sources"] and found["projects"] and found["hosts"]):
        return []
    path, url = found["sources"][0]["source_path"], found["projects"][0]["scm_url"]
    old, new = PurePosixPath(path), PurePosixPath(given["inventory"])
    same_path = old in (new, new.parent) or old.parent == new
    # AWX's project counts as this Git repository if the URLs match. Because a URL can change, it
    # also counts if any host has the same ansible_host in AWX and in this inventory.
    same_repository = url == given["project_url"] or any(
        (yaml.safe_load(str(host["variables"])) or {}).get("ansible_host", "")
        == given["hosts"][host["name"]]
        for host in found["hosts"]
        if host["name"] in given["hosts"]
    )
    if same_path and same_repository:
        return []
    return [
        f"{name!r} in AWX belongs to the inventory {old}"
        + (" of another repository" if same_path else f", not to {new}")
        + ". Give each cluster its own minio_cluster_name. If you only moved the inventory "
        f"of this cluster, delete the source of the inventory {name!r} in AWX first"
    ]


def _survives_yaml(name: str, secret: str) -> bool:
    """Whether a secret is still usable after AWX has passed it to a job as unquoted YAML.

    A secret that consists of digits is usable, unless it is the master secret.
    """
    tag = yaml.SafeLoader("").resolve(yaml.ScalarNode, secret, (True, False))
    digits = secret.isdecimal() and not secret.startswith("0")
    return tag == "tag:yaml.org,2002:str" or (digits and name != MASTER)
