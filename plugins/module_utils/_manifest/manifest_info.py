# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Export a cluster's buckets, users, policies and settings as a manifest for the `apply` module.

Applying the export to the same cluster changes nothing.
"""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

from .._api.errors import Problem
from .._engine.model import everything_of, existing
from .._engine.resource import Resource
from .._engine.run import connect, start
from .._engine.source import Source
from .._engine.write import observe
from .._resources.iam import IDENTITIES
from .apply import observation
from .escapes import escaped
from .manifest import MANIFEST
from .snapshot import Snapshot


def describe(
    resource: Resource, source: Source, name: str
) -> tuple[dict[str, Any] | None, list[str]]:
    """Export one resource. Return its manifest entry and the secret options left out of it.

    The entry is None if the object no longer exists or needs no entry.
    """
    observed = existing(observe(source, everything_of(resource, name)))
    if observed is None:
        return None, []
    described = resource.describe(name, observed)
    entry = None if described is None else {resource.key: name, **described}
    return entry, list(resource.withheld(observed))


def run() -> None:
    every = list(MANIFEST)
    kinds = {"type": "list", "elements": "str", "choices": every, "default": every}
    module = start({"kinds": kinds})
    chosen = [key for key in every if key in module.params["kinds"]]
    manifest: dict[str, list[dict[str, Any]]] = {}
    withheld: list[dict[str, Any]] = []
    try:
        client = connect(module)
        source = Snapshot(client)
        if "buckets" in chosen:
            source.take_buckets()
        if any(MANIFEST[key].kind in IDENTITIES for key in chosen):
            source.take_identities()
        with ThreadPoolExecutor(max_workers=8) as threads:
            for key in chosen:
                resource = MANIFEST[key]
                names = resource.names(source)
                described = list(threads.map(partial(describe, resource, source), names))
                manifest[key] = [entry for entry, _options in described if entry is not None]
                withheld += [
                    {"kind": resource.kind, "name": name, "options": options}
                    for name, (_entry, options) in zip(names, described)
                    if options
                ]
    except Problem as problem:
        module.fail_json(msg=str(problem))
    module.exit_json(
        changed=False,
        manifest=escaped(manifest),
        withheld=escaped(withheld),
        observation=observation(source),
        requests=client.requests,
    )
