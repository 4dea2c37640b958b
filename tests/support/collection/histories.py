# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate sequences of manifests, and say what each one grants, without the collection's code.

All manifests draw from the same few names, so that objects shrink, leave and return.
"""

from __future__ import annotations

import random
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from tests.support.webhook import NOTIFICATION_TARGET

Entry = dict[str, Any]
# The pairs of a bucket and an action that a credential is allowed.
Rights = set[tuple[str, str]]

BUCKETS = ("logs", "reports")
ACTIONS = ("read", "list", "write", "delete")
LEVELS = {"read-only": ("read", "list"), "write-only": ("write",), "read-write": ACTIONS}
BUILT_IN = {"readonly": ("read",), "writeonly": ("write",), "consoleAdmin": ACTIONS}
ANONYMOUS = {"private": (), "public-objects": ("read",), "public-read": ("read", "list")}
NAMES = {
    "policies": ("audit", "ingest"),
    "users": ("ann", "ben", "cem"),
    "groups": ("staff", "guests"),
    "service_accounts": ("key-ann", "key-ben", "key-cem"),
}


def _allowed(grants: Mapping[str, str]) -> Rights:
    return {(bucket, action) for bucket, level in grants.items() for action in LEVELS[level]}


@dataclass
class Step:
    """One run of the module apply: the objects that are to exist, by kind and name, and its options."""

    objects: dict[str, dict[str, Entry]]
    options: dict[str, Any] = field(default_factory=dict)

    def entries(self) -> dict[str, list[Entry]]:
        return {kind: list(entries.values()) for kind, entries in self.objects.items()}

    def _attached(self, kind: str, entry: Entry) -> Rights:
        attachment = self.objects["policy_attachments"].get(f"{kind}:{entry['name']}", {})
        rights = _allowed(entry.get("buckets", {}))
        for name in (*entry.get("policies", ()), *attachment.get("policies", ())):
            if name in BUILT_IN:
                rights |= {(bucket, action) for bucket in BUCKETS for action in BUILT_IN[name]}
            else:
                rights |= _allowed(self.objects["policies"][name]["buckets"])
        return rights

    def rights(self, access_key: str, secret_key: str) -> Rights:
        """Return what the manifest grants to a user or access key with this secret."""
        if key := self.objects["service_accounts"].get(access_key):
            if key["secret_key"] != secret_key or key["status"] == "disabled":
                return set()
            owner = self.objects["users"][key["user"]]
            rights = self.rights(owner["name"], owner["secret_key"])
            return rights & _allowed(key["buckets"]) if "buckets" in key else rights
        user = self.objects["users"].get(access_key)
        groups = [one for one in self.objects["groups"].values() if access_key in one["members"]]
        # A disabled group takes all permissions from its members, as the module group documents.
        if not user or any(one["status"] == "disabled" for one in (user, *groups)):
            return set()
        rights = self._attached("user", user).union(
            *(self._attached("group", one) for one in groups)
        )
        return rights if user["secret_key"] == secret_key else set()

    def anonymous_rights(self) -> Rights:
        levels = {name: self.objects["buckets"][name]["access"] for name in BUCKETS}
        return {(name, action) for name, level in levels.items() for action in ANONYMOUS[level]}


class History:
    """The steps of one seed. `replica` has the endpoint and keys of a server with the same buckets."""

    def __init__(self, seed: int, replica: Mapping[str, str]) -> None:
        self._chance, self._replica = random.Random(seed), replica
        self._last = Step({kind: {} for kind in NAMES})

    def steps(self, count: int) -> Iterator[Step]:
        for _number in range(count):
            step = Step(self._objects())
            step.options = self._options(step)
            self._last = step
            yield step

    def _some(self, names: Sequence[Any], share: float = 0.5) -> list[Any]:
        return [name for name in names if self._chance.random() < share]

    def _status(self) -> str:
        return "disabled" if self._chance.random() < 0.2 else "enabled"

    def _grants(self) -> dict[str, str]:
        return {bucket: self._chance.choice(list(LEVELS)) for bucket in self._some(BUCKETS)}

    def _secret(self, kind: str, name: str) -> str:
        last = self._last.objects[kind].get(name)
        keeps = last and self._chance.random() < 0.6
        return last["secret_key"] if last and keeps else f"{self._chance.getrandbits(96):024x}"

    def _permissions(self, policies: Sequence[str]) -> Entry:
        forms = self._chance.choice((["policies"], ["buckets"], ["policies", "buckets"]))
        given = {"policies": self._some(policies, 0.3), "buckets": self._grants()}
        return {"status": self._status(), **{form: given[form] for form in forms}}

    def _bucket(self, name: str) -> Entry:
        target = {**self._replica, "bucket": name}
        return {
            "name": name,
            "versioning": "enabled",
            "access": self._chance.choice(list(ANONYMOUS)),
            "quota": self._chance.choice(("0", "1GiB")),
            "tags": {tag: self._chance.choice("ab") for tag in self._some(("team", "stage"))},
            "lifecycle": [
                {"id": f"days-{days}", "expire_days": days} for days in self._some((7, 365))
            ],
            "notification": [
                {
                    "id": folder,
                    "arn": NOTIFICATION_TARGET,
                    "events": ["s3:ObjectCreated:*"],
                    "prefix": f"{folder}/",
                }
                for folder in self._some(("in", "out"))
            ],
            "replication": [
                {"id": f"rule-{rank}", "priority": rank, "prefix": f"{rank}/", "target": target}
                for rank in self._some((1, 2))
            ],
        }

    def _objects(self) -> dict[str, dict[str, Entry]]:
        named = {kind: self._some(names, 0.7) for kind, names in NAMES.items()}
        policies = [*BUILT_IN, *named["policies"]]
        users = {
            name: {"name": name, "secret_key": self._secret("users", name)}
            | self._permissions(policies)
            for name in named["users"]
        }
        groups = {
            name: {"name": name, "members": self._some(named["users"])}
            | self._permissions(policies)
            for name in named["groups"]
        }
        keys = {
            name: {
                "access_key": name,
                "user": owner,
                "secret_key": self._secret("service_accounts", name),
                "status": self._status(),
            }
            | self._chance.choice(({"buckets": self._grants()}, {"policy": {}}))
            for name in named["service_accounts"]
            # The server makes no key for a disabled user, so a fresh cluster could not have it.
            if users.get(owner := name.removeprefix("key-"), {}).get("status") == "enabled"
        }
        entities = [*(f"user:{name}" for name in users), *(f"group:{name}" for name in groups)]
        return {
            "buckets": {name: self._bucket(name) for name in BUCKETS},
            "policies": {
                name: {"name": name, "buckets": self._grants()} for name in named["policies"]
            },
            "users": users,
            "groups": groups,
            "service_accounts": keys,
            "policy_attachments": {
                entity: {"entity": entity, "policies": self._some(policies, 0.3)}
                for entity in self._some(entities, 0.2)
            },
        }

    def _options(self, step: Step) -> dict[str, Any]:
        """Remove what has left the manifest, each kind either by prune or with `state: absent`."""
        manifest, pruned = step.entries(), self._some(list(NAMES))
        for kind in (kind for kind in NAMES if kind not in pruned):
            key = "access_key" if kind == "service_accounts" else "name"
            manifest[kind] += [
                {key: name, "state": "absent", **({"force": True} if kind == "groups" else {})}
                for name, entry in self._last.objects[kind].items()
                if name not in step.objects[kind]
                # An access key needs no entry if its user goes.
                and (kind != "service_accounts" or entry["user"] in step.objects["users"])
            ]
        return {"manifest": manifest, "prune": pruned, "prune_empty": pruned}
