# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lost site: the module behind failover.yml, rebuild.yml and failback.yml. The scenario `sites` runs the playbooks."""

from __future__ import annotations

import json
import re
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.releases import installed
from tests.support.collection import relay
from tests.support.collection.modules import account, execute, module
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, version_ids
from tests.support.s3 import must
from tests.support.server import Server
from tests.support.waiting import eventually, until

APP = ("app", "the-secret-of-the-app")
KEY = ("APPKEY", "the-secret-of-its-key")
LOCK = {"x_amz_object_lock_legal_hold": "ON", "x_amz_tagging": "tag=kept"}


class Drill:
    """Berlin encrypts and tiers a locked bucket. Paris has another encryption key."""

    def __init__(self, berlin: Nodes, paris: Nodes, cold: Server) -> None:
        self.berlin, self.paris, tier = berlin, paris, cold.new("cold")
        cold.mc("mb", f"s3/{tier}")
        login = {"endpoint": cold.url, "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        rule = {
            "id": "old",
            "prefix": "cold/",
            "transition_days": 0,
            "transition_tier": "COLD",
            "expire_days": 365,
        }
        self.manifest: dict[str, Any] = {
            "tiers": [{"name": "COLD", "type": "minio", "bucket": tier, **login}],
            "users": [{"name": APP[0], "secret_key": APP[1], "buckets": {"data": "read-write"}}],
            "service_accounts": [{"access_key": KEY[0], "secret_key": KEY[1], "user": APP[0]}],
            "buckets": [
                {"name": "data", "object_lock": True, "versioning": "enabled", "lifecycle": [rule]},
                {"name": "cache"},
            ],
        }

    def link(self, kind: str) -> None:
        if kind == "site":
            module(self.paris, "bucket", name="probe", state="absent", force=True)
            sites = [
                {"name": "berlin", "endpoint": account(self.berlin)["endpoint"]},
                {"name": "paris", **account(self.paris)},
            ]
            self.manifest["site_replication"] = [{"name": "berlin", "sites": sites}]
        else:
            module(self.paris, "bucket", name="data", object_lock=True)
            target = {**account(self.paris), "bucket": "data", "proxy": False}
            self.manifest["buckets"][0]["replication"] = [
                {"id": "offsite", "deletes": False, "target": target}
            ]
        module(self.berlin, "apply", manifest=self.manifest)

    def step(self, action: str, check: bool = False, **more: Any) -> dict[str, Any]:
        given = {
            "action": action,
            "cluster": "berlin",
            "manifest": json.dumps(self.manifest),
            "standby": account(self.paris),
        }
        return execute("standby", {**account(self.berlin), **given, **more}, check)

    def done(self, action: str) -> dict[str, Any]:
        result = self.step(action)
        assert not result.get("failed"), result["msg"]
        return result["standby"]


def replace(site: Nodes) -> None:
    """Start a stopped site with empty drives."""
    for drive in site.directory.glob("pool*-drive*"):
        shutil.rmtree(drive)
    site.start(1, wait=False)
    until("an empty bucket", lambda: site.put(1, "/cache", b"").status == 200)


@pytest.fixture
def drill(tmp_path: Path, second: Server) -> Iterator[Drill]:
    settings = {"MINIO_KMS_SECRET_KEY": f"berlin:{'A' * 43}=", "MINIO_KMS_AUTO_ENCRYPTION": "on"}
    with (
        Nodes(tmp_path, 1, 2, environment=settings) as berlin,
        other_site(berlin, MINIO_KMS_SECRET_KEY=f"paris:{'B' * 42}A=") as paris,
    ):
        yield Drill(berlin, paris, second)


def tiered(site: Nodes) -> bool:
    return site.get(1, "/data/cold/old").headers.get("x-amz-storage-class") == "COLD"


@pytest.mark.parametrize("kind", ["bucket", pytest.param("site", marks=pytest.mark.nightly)])
def test_lost_site_comes_back_with_versions_accounts_tiers_and_encryption(
    drill: Drill, kind: str
) -> None:
    berlin, paris, written = drill.berlin, drill.paris, {}
    drill.link(kind)
    for key in ("twice", "twice", "cold/old", "deleted"):
        written[must(berlin.put(1, f"/data/{key}", key.encode(), **LOCK)).version] = key
    marker = must(berlin.delete(1, "/data/deleted")).version
    until(
        "the replica and the tier", lambda: len(version_ids(paris, "/data")) == 5 and tiered(berlin)
    )
    berlin.kill(1)

    assert drill.done("failover")["missing"] == (["cache"] if kind == "bucket" else [])
    assert drill.done("failover")["changes"] == []
    written[must(paris.request(1, "PUT", "/data/during", body=b"during", keys=APP)).version] = (
        "during"
    )
    replace(drill.berlin)
    assert drill.done("rebuild")["versions"] >= 6
    assert b"<Expiration>" not in must(berlin.get(1, "/data", lifecycle="")).body
    written[must(paris.request(1, "PUT", "/data/late", body=b"late", keys=KEY)).version] = "late"
    drill.done("failback")

    assert set(version_ids(berlin, "/data")) == {*written, marker}
    for login in (APP, KEY):
        assert paris.request(1, "GET", "/data/late", keys=login).status == (
            403 if kind == "bucket" else 200
        )
    assert drill.done("failback")["changes"] == []
    module(berlin, "apply", manifest=drill.manifest)
    after = must(berlin.request(1, "PUT", "/data/after", body=b"x", keys=KEY)).version
    assert eventually(lambda: after in version_ids(paris, "/data") and tiered(berlin))
    paris.kill(1)
    for version, key in written.items():
        got = berlin.request(1, "GET", f"/data/{key}", {"versionId": version}, keys=APP)
        assert (got.body, got.headers["x-amz-server-side-encryption"]) == (key.encode(), "aws:kms")
        assert ("x-amz-object-lock-legal-hold" in got.headers) == (key not in ("during", "late"))


@pytest.mark.nightly
def test_failback_without_a_rebuild_leaves_the_applications_on_the_standby(
    drill: Drill, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "ansible_collections.oracle1.minio.plugins.module_utils._recovery.sites.PATIENCE", 10
    )
    drill.link("bucket")
    must(drill.berlin.put(1, "/data/before", b"x"))
    until("its copy", lambda: version_ids(drill.paris, "/data"))
    for key in ("first", "second"):
        drill.done("failover")
        must(drill.paris.request(1, "PUT", f"/data/{key}", body=b"x", keys=APP))
        assert f"data/{key} (missing" in drill.step("failback")["msg"]
        assert drill.paris.request(1, "GET", f"/data/{key}", keys=KEY).status == 200
        for action in ("rebuild", "rebuild", "failback"):
            drill.done(action)
        assert drill.berlin.get(1, f"/data/{key}").body == b"x"


@pytest.mark.nightly
def test_only_the_expiry_waits_for_the_failback_or_for_the_printed_command(drill: Drill) -> None:
    drill.link("bucket")
    must(drill.berlin.put(1, "/data/before", b"x"))
    until("its copy", lambda: version_ids(drill.paris, "/data"))
    drill.done("failover")
    drill.done("rebuild")
    berlin, bucket, new = drill.berlin, drill.manifest["buckets"][0], (APP[0], "after-the-leak")
    drill.manifest["users"][0]["secret_key"] = new[1]
    bucket["tags"] = {"by": "apply"}
    given = {
        "apply": {"manifest": drill.manifest},
        "bucket": {"name": "data", "lifecycle": bucket["lifecycle"], "tags": {"by": "bucket"}},
    }
    for name, params in given.items():
        for check in (True, False):
            said = execute(name, {**account(berlin), **params}, check)["msg"]
            assert re.search("bucket data: the rebuild .* Run failback.yml", said)
        assert f">{name}<".encode() in must(berlin.get(1, "/data", tagging="")).body
        rules = must(berlin.get(1, "/data", lifecycle="")).body
        assert b"<Transition>" in rules and b"<Expiration>" not in rules
    reads = [berlin.request(1, "GET", "/data/before", keys=login).status for login in (APP, new)]
    assert reads == [403, 200]

    record = re.search(r"mc admin policy rm ALIAS ([\w-]+)", said)[1]
    must(berlin.delete(1, "/minio/admin/v3/remove-canned-policy", name=record))
    module(berlin, "apply", manifest=drill.manifest)
    assert b"<Expiration>" in must(berlin.get(1, "/data", lifecycle="")).body


@pytest.mark.nightly
def test_failover_keeps_an_account_of_the_standby_with_the_same_name(drill: Drill) -> None:
    drill.link("bucket")
    module(
        drill.paris,
        "apply",
        manifest={
            "users": [{"name": "app", "secret_key": "its-own-secret", "policies": ["readwrite"]}]
        },
    )
    assert "the standby has its own user app" in drill.step("failover")["msg"]
    assert drill.paris.request(1, "GET", "/data", keys=("app", "its-own-secret")).status == 200


@pytest.mark.nightly
def test_rebuild_keeps_objects_that_were_written_to_the_new_site(drill: Drill) -> None:
    drill.link("site")
    drill.berlin.kill(1)
    replace(drill.berlin)
    must(drill.berlin.put(1, "/cache/new", b"x"))
    assert "has objects in cache" in drill.step("rebuild")["msg"]
    assert drill.berlin.get(1, "/cache/new").body == b"x"


@pytest.mark.nightly
def test_revocation_while_a_site_is_down_holds_after_its_return(drill: Drill) -> None:
    berlin, paris = drill.berlin, drill.paris
    drill.link("site")
    expected = {
        **account(berlin),
        "nodes": ["berlin"],
        "drives": 2,
        "write_quorum": 2,
        "release": installed(),
    }
    module(berlin, "verify", **expected)
    paris.kill(1)
    module(berlin, "apply", manifest={"users": [{"name": "app", "state": "absent"}]})
    assert berlin.request(1, "GET", "/data", keys=APP).status == 403
    assert "the site paris is offline" in execute("verify", expected, False)["msg"]

    paris.start(1)
    logins = [(site, keys) for site in (berlin, paris) for keys in (APP, KEY)]
    assert eventually(
        lambda: all(
            site.request(1, "GET", "/data", keys=keys).status == 403 for site, keys in logins
        ),
        70,
    )


@pytest.mark.nightly
def test_readiness_report_names_each_obstacle_and_none_stops_a_failover(drill: Drill) -> None:
    drill.link("bucket")
    bucket = drill.manifest["buckets"][0]
    bucket["replication"][0]["prefix"] = "db/"
    old = {
        "access_key": "OLDKEY",
        "secret_key": KEY[1],
        "user": "app",
        "expiration": "2020-01-01T00:00:00Z",
    }
    drill.manifest["service_accounts"].append(old)
    module(drill.berlin, "apply", manifest=drill.manifest)
    module(drill.berlin, "apply", manifest={"users": [{"name": "stranger", "secret_key": KEY[1]}]})
    must(drill.berlin.put(1, "/data/db/dump", b"x"))
    until("its copy", lambda: version_ids(drill.paris, "/data"))
    report = str(drill.step("failover", True)["standby"]["report"])
    for words in ("is ready", "cannot serve: cache, probe", "prefix db/", "OLDKEY", "stranger"):
        assert words in report

    tunnel = f"{sys.executable} {relay.__file__} inside.example.com %p ops@minio1"
    for hosts, words in ((["minio1"], "leads through minio1"), ([], "minio_api_proxy_command")):
        assert words in drill.step("failover", True, proxy_command=tunnel, hosts=hosts)["msg"]
    bucket["replication"][0]["enabled"] = False
    bucket |= {
        "default_retention": {"mode": "compliance", "days": 1},
        "access": "public-read",
        "encryption": {"algorithm": "sse-s3"},
    }
    drill.paris.environment["MINIO_KMS_AUTO_ENCRYPTION"] = None
    drill.paris.restart()
    error = drill.step("failover", True)["msg"]
    for words in (
        "is paused",
        "default_retention and access and encryption",
        "only the primary encrypts",
        "can use the primary",
    ):
        assert words in error

    drill.berlin.kill(1)
    assert "default_retention" in str(drill.step("failover", proxy_command="false")["warnings"])
    assert drill.paris.request(1, "GET", "/data/db/dump", keys=KEY).status == 200


@pytest.mark.nightly
@pytest.mark.parametrize("kind", ["bucket", "site"])
def test_lost_standby_is_never_taken_for_the_site_with_the_data(drill: Drill, kind: str) -> None:
    drill.link(kind)
    version = must(drill.berlin.put(1, "/data/only-copy", b"x")).version
    until("its copy", lambda: version_ids(drill.paris, "/data"))
    drill.paris.kill(1)
    replace(drill.paris)
    for action in ("failover", "failback", *["locate", "rebuild"] * (kind == "bucket")):
        error = drill.step(action)["msg"]
        assert "can use the primary" in error and "destroy" not in error
    if kind == "site":
        assert "was the lost one" in str(drill.done("rebuild")["report"])
        assert version_ids(drill.paris, "/data") == [version]
    assert version_ids(drill.berlin, "/data") == [version]


@pytest.mark.nightly
def test_one_stray_write_does_not_make_a_new_primary_the_site_with_the_data(drill: Drill) -> None:
    drill.link("bucket")
    must(drill.berlin.put(1, "/data/old", b"x"))
    until("its copy", lambda: version_ids(drill.paris, "/data"))
    drill.berlin.kill(1)
    drill.done("failover")
    replace(drill.berlin)
    module(drill.berlin, "apply", manifest=drill.manifest)
    must(drill.berlin.put(1, "/data/stray", b"x"))
    assert "can use the standby" in drill.step("failback", keep="standby")["msg"]
    assert not drill.step("rebuild", keep="both").get("msg")
    assert drill.berlin.list(1, "/data").all("Key") == ["old", "stray"]
