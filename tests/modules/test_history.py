# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""History does not matter: after any manifests, the cluster is what the last one says."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.support.collection.histories import BUCKETS, History, Rights, Step
from tests.support.collection.manifests import TODAY
from tests.support.collection.modules import Run, runner
from tests.support.s3 import must
from tests.support.server import Server, equipped

KINDS = ["buckets", "policies", "users", "groups", "service_accounts"]
REQUESTS = {
    "read": ("GET", "/stored"),
    "list": ("GET", ""),
    "write": ("PUT", "/written"),
    "delete": ("DELETE", "/deleted"),
}


@pytest.fixture(scope="module")
def replica(second: Server) -> dict[str, str]:
    buckets = [{"name": name, "versioning": "enabled"} for name in BUCKETS]
    assert not runner(second)("apply", {"manifest": {"buckets": buckets}}).get("failed")
    return {
        "endpoint": second.url,
        "access_key": second.access_key,
        "secret_key": second.secret_key,
    }


def tried(server: Server, keys: tuple[str, str] | None) -> Rights:
    """Return the requests that the server allows with these keys."""
    rights = set()
    for bucket in BUCKETS:
        for action, (method, key) in REQUESTS.items():
            answer = server.nodes.request(1, method, f"/{bucket}{key}", keys=keys)
            if must(answer, 200, 204, 403).status != 403:
                rights.add((bucket, action))
    return rights


def wrong_access(server: Server, step: Step, issued: list[tuple[str, str]]) -> Iterator[str]:
    for bucket in BUCKETS:
        must(server.nodes.put(1, f"/{bucket}/stored", b"content"))
    current = [one.get("secret_key") for entries in step.entries().values() for one in entries]
    for keys in (None, *issued):
        expected = step.rights(*keys) if keys else step.anonymous_rights()
        found, who = tried(server, keys), "anybody"
        if keys:
            is_listed = keys[0] in (*step.objects["users"], *step.objects["service_accounts"])
            state = "current" if keys[1] in current else "replaced" if is_listed else "removed"
            who = f"the {state} secret of {keys[0]}"
        if found - expected:
            yield f"{who} may still {sorted(found - expected)}"
        if expected - found:
            yield f"{who} may not {sorted(expected - found)}"


def applied(run: Run, options: dict[str, Any]) -> Iterator[str]:
    predicted, real = run("apply", options, check=True), run("apply", options)
    if real.get("failed"):
        yield f"the run fails: {real['msg']}"
    elif predicted.get("results") != real["results"]:
        yield f"check mode says {[one for one in predicted['results'] if one not in real['results']]}"


def exported(server: Server) -> dict[str, dict[str, Any]]:
    manifest = runner(server)("manifest_info", {"kinds": KINDS})["manifest"]
    return {
        f"{kind} {entry.get('access_key') or entry['name']}": entry
        for kind, entries in manifest.items()
        for entry in entries
    }


def differences(used: Server, fresh: Server) -> Iterator[str]:
    found, expected = exported(used), exported(fresh)
    for name in sorted(found.keys() ^ expected.keys()):
        yield f"{name} exists only on the {'used' if name in found else 'fresh'} cluster"
    for name in sorted(found.keys() & expected.keys()):
        for option in sorted({*found[name], *expected[name]}):
            if (there := found[name].get(option)) != (new := expected[name].get(option)):
                yield f"{name} has the {option} {there}, and on a fresh cluster {new}"


@pytest.mark.parametrize(
    ("seed", "count"),
    [
        # This seed shortens lists, replaces a secret, and prunes a user who has an access key.
        (244, 3),
        *(pytest.param(seed, 8, marks=pytest.mark.nightly) for seed in (2, 3, 4)),
        pytest.param(TODAY, 100, marks=[pytest.mark.nightly, pytest.mark.extended]),
    ],
)
def test_cluster_depends_only_on_the_last_manifest(
    tmp_path: Path, replica: dict[str, str], seed: int, count: int
) -> None:
    faults: list[str] = []
    issued: dict[tuple[str, str], None] = {}
    with equipped(tmp_path / "used") as used, equipped(tmp_path / "fresh") as fresh:
        for number, step in enumerate(History(seed, replica).steps(count), start=1):
            for kind in ("users", "service_accounts"):
                accounts = step.objects[kind].items()
                issued.update({(name, entry["secret_key"]): None for name, entry in accounts})
            found = [*applied(runner(used), step.options), *wrong_access(used, step, list(issued))]
            faults += [f"step {number}: {fault}" for fault in found]
        result = runner(fresh)("apply", {"manifest": step.entries()})
        assert not result.get("failed"), result["msg"]
        faults += differences(used, fresh)
        if runner(used)("apply", step.options, check=True)["changed"]:
            faults.append("the last manifest would change the cluster again")
    assert not faults, "\n".join(faults)
