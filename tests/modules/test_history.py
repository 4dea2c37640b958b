# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""History does not matter: after any manifests, the cluster is what the last one says."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tests.support.collection.histories import BUCKETS, History, Rights, Step
from tests.support.collection.manifests import TODAY
from tests.support.collection.modules import Run, runner
from tests.support.s3 import must
from tests.support.server import Server, equipped

KINDS = ["buckets", "policies", "users", "groups", "service_accounts"]
# The start of the access keys that users make themselves.
OWN = "own-key-"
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


def tried(server: Server, keys: Any) -> Rights:
    """Return the requests that the server allows with these keys."""
    rights = set()
    for bucket in BUCKETS:
        for action, (method, key) in REQUESTS.items():
            answer = server.nodes.request(1, method, f"/{bucket}{key}", keys=keys)
            if must(answer, 200, 204, 403).status != 403:
                rights.add((bucket, action))
    return rights


@dataclass(frozen=True)
class Issued:
    """Credentials, and the secret of the manifest whose permissions they have."""

    kind: str
    keys: tuple[str, ...]
    origin: tuple[str, str]


def made_by_a_user(server: Server, step: Step, number: int) -> Iterator[Issued]:
    """Let a user make temporary credentials and an access key that no manifest lists."""
    logins = [(name, user["secret_key"]) for name, user in step.objects["users"].items()]
    able = [one for one in logins if step.rights(*one) and server.signs(*one)]
    for login in able[number % len(able) :][:1] if able else ():
        role = {"RoleArn": "arn:minio:iam:::role/any", "RoleSessionName": "history"}
        token = server.boto3(*login, service="sts").assume_role(**role)["Credentials"]
        keys = token["AccessKeyId"], token["SecretAccessKey"], token["SessionToken"]
        yield Issued("token", keys, login)
        name, secret = f"{OWN}{number}", f"secret-of-own-key-{number}"
        options = {"account_access_key": name, "account_secret_key": secret}
        account = {"access_key": login[0], "secret_key": login[1]}
        result = runner(server)("service_account", {**account, **options})
        assert not result.get("failed"), result["msg"]
        yield Issued("own key", (name, secret), login)


def wrong_access(
    server: Server, step: Step, issued: Iterable[Issued], pruned: set[Issued]
) -> Iterator[str]:
    for bucket in BUCKETS:
        must(server.nodes.put(1, f"/{bucket}/stored", b"content"))
    accounts = {**step.objects["users"], **step.objects["service_accounts"]}
    cases = [("anybody", tried(server, None), step.anonymous_rights())]
    for one in issued:
        name, secret = one.origin
        now = accounts.get(name, {}).get("secret_key")
        state = "current" if now == secret else "replaced" if now else "removed"
        expected = set() if one in pruned else step.rights(name, secret)
        cases.append((f"the {state} {one.kind} of {name}", tried(server, one.keys), expected))
    for who, found, expected in cases:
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
        if not entry.get("access_key", "").startswith(OWN)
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
    issued: dict[Issued, None] = {}
    pruned: set[Issued] = set()
    with equipped(tmp_path / "used") as used, equipped(tmp_path / "fresh") as fresh:
        for number, step in enumerate(History(seed, replica).steps(count), start=1):
            for kind in ("users", "service_accounts"):
                for name, entry in step.objects[kind].items():
                    login = name, entry["secret_key"]
                    issued[Issued("secret", login, login)] = None
            if "service_accounts" in step.options["prune"]:
                pruned.update(one for one in issued if one.kind == "own key")
            found = [
                *applied(runner(used), step.options),
                *wrong_access(used, step, issued, pruned),
            ]
            faults += [f"step {number}: {fault}" for fault in found]
            if number < count:
                issued.update(dict.fromkeys(made_by_a_user(used, step, number)))
        result = runner(fresh)("apply", {"manifest": step.entries()})
        assert not result.get("failed"), result["msg"]
        faults += differences(used, fresh)
        if runner(used)("apply", step.options, check=True)["changed"]:
            faults.append("the last manifest would change the cluster again")
    assert not faults, "\n".join(faults)
