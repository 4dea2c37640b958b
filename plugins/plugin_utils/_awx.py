# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What AWX is told about questions and secrets, and why it cannot be."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import PurePosixPath
from typing import Any

import yaml

from ._derive import MASTER

# What AWX shows in place of a secret. Given back to it, the secret stays.
ENCRYPTED = "$encrypted$"
INVENTORY_PLUGIN = "oracle1.minio.awx_project"


def survey(questions: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """A question without a default must be answered."""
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
    """Secrets that a job gets as variables of the same names."""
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
    """What AWX knows with what is wanted over it. A secret that it has stays as it is."""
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
    """What would go wrong, each with its remedy. No message holds a secret."""
    said = [
        f"{name} looks like a number, a date or a switch, and AWX hands it to jobs as one; they "
        "would use another secret. Choose one with letters in it"
        for name, value in secrets.items()
        if not _arrives(name, str(value))
    ]
    if inventory.startswith(("/", "..")):
        said.append(
            f"the inventory {inventory} is not in this repository, where AWX looks for it. Give "
            "one of this repository with -i, or name its path there in minio_awx_inventory"
        )
    for item in found:
        home = item.get("summary_fields", {}).get("organization", {}).get("name")
        if home != organization:
            said.append(
                f"AWX has {item['name']!r} in the organisation {home!r}, not in {organization!r}. "
                f"Set minio_awx_organization: {home}"
                if home
                else f"AWX has {item['name']!r} in no organisation. Give it {organization!r} there"
            )
    return list(dict.fromkeys(said))


def job_problems(found: Mapping[str, Any], name: str, given: Mapping[str, Any]) -> list[str]:
    """Why jobs would fail, or reach another cluster than this one.

    `found`: the objects in AWX, by kind. `name`: what they are called there.
    `given`: image, inventory, project_url, ssh_key_file and vault_credential as the variables
    have them, the enabled inventory `plugins`, and `hosts`, each with its ansible_host.
    """
    said = _takeover(found, name, given)
    credentials = {item["name"] for item in found["credentials"]}
    if not given["image"] and not _has_environment(found):
        said.append(
            "minio_awx_image is empty, and AWX's default execution environment cannot run these "
            "playbooks. Build an image with `make execution-environment` and name it (docs/awx.md)"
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
            "jobs would use AWX's copy of the inventory, which keeps deleted variables and "
            "reorders hosts. Commit this line in the section [inventory] of ansible.cfg, and run "
            f"awx.yml from that folder: enable_plugins = {', '.join([INVENTORY_PLUGIN, *others])}"
        )
    return said


def _has_environment(found: Mapping[str, Any]) -> bool:
    """Whether somebody has chosen an execution environment in AWX that applies to our jobs."""
    return bool(
        any(item.get("default_environment") for item in found["projects"] + found["organizations"])
        or found["settings"].get("DEFAULT_EXECUTION_ENVIRONMENT")
        or any(item.get("execution_environment") for item in found["templates"])
    )


def _takeover(found: Mapping[str, Any], name: str, given: Mapping[str, Any]) -> list[str]:
    """Whether the objects of this name belong to another cluster."""
    # Without hosts, no import has succeeded: a wrong path may be corrected.
    if not (found["sources"] and found["projects"] and found["hosts"]):
        return []
    path, url = found["sources"][0]["source_path"], found["projects"][0]["scm_url"]
    old, new = PurePosixPath(path), PurePosixPath(given["inventory"])
    same_path = old in (new, new.parent) or old.parent == new
    # A repository may move to another server. Its hosts keep their addresses then.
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
        + ". Give each cluster its own minio_cluster_name. If it is the same cluster and its "
        f"inventory has moved, delete the source of the inventory {name!r} in AWX first"
    ]


def _arrives(name: str, secret: str) -> bool:
    """Whether a job gets the same. Digits do; but preflight wants a text as the master secret."""
    tag = yaml.SafeLoader("").resolve(yaml.ScalarNode, secret, (True, False))
    digits = secret.isdecimal() and not secret.startswith("0")
    return tag == "tag:yaml.org,2002:str" or (digits and name != MASTER)
