# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Linked sites agree on the latest settings, and a site that has left has no access."""

from __future__ import annotations

import base64
import contextlib
import datetime
import io
import json
import shutil
import zipfile
from collections.abc import Iterator
from xml.etree import ElementTree

import pytest

from tests.server.regression.names import admin, contents
from tests.server.regression.test_admin_scope import QUOTA, account, allow, imported
from tests.server.regression.test_integrity_accounts import ADMIN, SECRET, add_user
from tests.server.regression.test_policies import ARN, document
from tests.server.regression.test_revocations import logins, token, wrong
from tests.support.builds import released, updates_from
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import empty, link_sites, other_site, replicate
from tests.support.s3 import TAGS, Response, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE = {"fails_on": "2.0.0", "count": 1, "drives": 2}
LINK = "site-replicator-0"
KMS = {"MINIO_KMS_SECRET_KEY": "key:" + "A" * 43 + "="}
ENCRYPTION = (
    b"<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
    b"</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"
)


@contextlib.contextmanager
def linked(nodes: Nodes) -> Iterator[Nodes]:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        yield site


def sites(nodes: Nodes, method: str, route: str, body=None, **options) -> Response:
    return admin(nodes, method, f"site-replication/{route}", body, **options)


def info(nodes: Nodes) -> dict:
    return json.loads(must(sites(nodes, "GET", "info")).body)


def link_keys(site: Nodes) -> tuple[str, str]:
    export = zipfile.ZipFile(io.BytesIO(must(admin(site, "GET", "export-bucket-metadata")).body))
    targets = ElementTree.fromstring(export.read("probe/bucket-targets.json"))
    return LINK, targets.findtext("Targets/Credentials/SecretAccessKey") or ""


def accepts(site: Nodes, keys: tuple[str, str]) -> set[bool]:
    return {site.request(n, "GET", "/probe", keys=keys).status == 200 for n in site.all}


def remove(site: Nodes, *names: str) -> Response:
    return sites(site, "PUT", "remove", {"sites": names, "all": not names})


def public(prefix: str) -> bytes:
    read = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject"}
    return document(read | {"Resource": f"{ARN}probe/{prefix}/*"})


def later(seconds: float) -> str:
    now = datetime.datetime.now(datetime.timezone.utc)
    return (now + datetime.timedelta(seconds=seconds)).isoformat()


@fixed_by("removed-site-loses-access", fails_on="2.0.0", own=True)
def test_sites_that_stay_get_a_new_secret(nodes: Nodes) -> None:
    with other_site(nodes) as second, other_site(nodes) as third:
        empty(second), empty(third)
        aliases = {"second": second.url(1), "third": third.url(1)}
        nodes.mc(1, "admin", "replicate", "add", "s3", *aliases, **aliases)
        add_user(nodes, "user")
        old = link_keys(third)
        until("the first token", lambda: not wrong([nodes], {"": token(nodes, "user")}, {}))
        second.stop(1)
        assert remove(nodes, "third").status != 200 and len(info(nodes)["sites"]) == 3
        second.start(1)
        until("the removal", lambda: remove(third, "third").status == 200)
        assert accepts(nodes, old) | accepts(second, old) | accepts(third, old) == {False}
        assert not info(third)["enabled"]
        tokens = {str(site): token(site, "user") for site in (nodes, second)}
        assert eventually(lambda: not wrong([nodes, second], tokens, {}), 60)
        for source, node, target in ((nodes, 3, second), (second, 1, nodes)):
            must(source.put(node, path := f"/probe/from-{node}", b"x"))
            assert eventually(lambda t=target, p=path: p[7:] in t.list(1, "/probe").all("Key"), 60)


@fixed_by("removed-site-loses-access", **ONE)
@pytest.mark.parametrize("names", [(), ("s3",), ("new",)], ids=["all", "itself", "other"])
def test_end_of_a_link_ends_its_account(nodes: Nodes, names: tuple[str, ...]) -> None:
    with linked(nodes) as site:
        old = link_keys(site)
        must(remove(nodes, *names))
        assert accepts(nodes, old) | accepts(site, old) == {False}
        assert not info(nodes)["enabled"] and not info(site)["enabled"]
        link_sites(nodes, site)
        add_user(site, "user")
        assert wrong([nodes, site], {"token": token(site, "user")}, {}) == []


@fixed_by("removed-site-loses-access", **ONE)
@pytest.mark.parametrize("other", ["unlinked", "half-linked"])
def test_new_link_does_not_reuse_a_leftover_secret(nodes: Nodes, other: str) -> None:
    """An older build leaves the account when a link ends, and any build when linking fails halfway."""
    empty(nodes)
    with linked(nodes) as site:
        must(nodes.put(1, "/probe", b""))
        old = link_keys(site)
        must(nodes.delete(1, "/probe"))
        for side in (nodes, site) if other == "unlinked" else (nodes,):
            side.stop(1)
            for drive in (1, 2):
                shutil.rmtree(
                    side.drive(1, drive) / ".minio.sys/config/site-replication/state.json"
                )
            side.start(1, wait=False)
            until("the leftover", lambda s=side: s.request(1, "GET", "/", keys=old).status == 200)
        nodes.mc(1, "admin", "replicate", "add", "s3", "new", new=site.url(1))
        for source, target, bucket in ((nodes, site, "/probe"), (site, nodes, "/back")):
            assert source.request(1, "GET", "/", keys=old).status == 403
            must(source.put(1, bucket, b""))
            assert target.request(1, "HEAD", bucket).status == 200
        add_user(site, "user")
        tokens = {str(side): token(side, "user") for side in (nodes, site)}
        assert eventually(lambda: not wrong([nodes, site], tokens, {}), 30)


@fixed_by("removed-site-loses-access", **ONE)
def test_removal_of_no_site_renews_the_secret(nodes: Nodes) -> None:
    with linked(nodes) as site:
        old = link_keys(site)
        must(sites(nodes, "PUT", "remove", {}))
        assert accepts(nodes, old) | accepts(site, old) == {False}
        for source, target, key in ((nodes, site, "there"), (site, nodes, "back")):
            must(source.put(1, f"/probe/{key}", b"x"))
            assert eventually(lambda t=target, k=key: k in t.list(1, "/probe").all("Key"), 60)


@fixed_by("removed-site-loses-access", **ONE)
def test_site_that_leaves_keeps_its_own_replication(nodes: Nodes) -> None:
    with other_site(nodes) as backup:
        bucket = replicate(nodes, backup)
        with linked(nodes) as site:
            must(remove(site, "s3"))
        assert len(nodes.get(1, bucket, replication="").all("Rule")) == 1
        must(nodes.put(1, f"{bucket}/key", b"x"))
        assert eventually(lambda: backup.list(1, bucket).all("Key") == ["key"])


@fixed_by("removed-site-loses-access", **ONE)
def test_join_makes_no_key_for_another_account(nodes: Nodes) -> None:
    keys = account(nodes, allow("admin:SiteReplicationAdd"))
    site = json.loads(must(admin(nodes, "GET", "info")).body)["deploymentID"]
    peers = {site: {"name": "own", "endpoint": nodes.url(1), "deploymentID": site}}
    for name in ("chosen", LINK):
        key = {"svcAcctAccessKey": name, "svcAcctSecretKey": SECRET, "svcAcctParent": ROOT_USER[0]}
        sites(nodes, "PUT", "peer/join", key | {"peers": peers}, sealed=True, keys=keys)
        assert accepts(nodes, (name, SECRET)) == {False}


@fixed_by("revocations-stay", **ONE)
def test_linking_copies_no_key_of_root(nodes: Nodes) -> None:
    given = ("--access-key=of-root", f"--secret-key={SECRET}")
    nodes.mc(1, "admin", "user", "svcacct", "add", "s3", ROOT_USER[0], *given)
    with linked(nodes) as site:
        nodes.mc(1, "admin", "user", "svcacct", "rm", "s3", "of-root")
        assert wrong([nodes, site], {}, logins("of-root")) == []


@fixed_by("revocations-stay", count=1, drives=2)
def test_linking_stores_no_built_in_policy(nodes: Nodes) -> None:
    with linked(nodes) as site:
        assert not site.file(1, ".minio.sys/config/iam/policies/readwrite").exists()


@fixed_by("revocations-stay", **ONE)
def test_no_other_site_changes_the_keys_of_root(nodes: Nodes) -> None:
    def key(**change: dict) -> dict:
        return {"type": "service-account", "serviceAccountChange": change}

    def user(name: str, **change) -> dict:
        return {"type": "iam-user", "iamUser": {"accessKey": name, **change}}

    with linked(nodes) as site:
        given = ("--access-key=of-root", f"--secret-key={SECRET}")
        nodes.mc(1, "admin", "user", "svcacct", "add", "s3", ROOT_USER[0], *given)
        link, other = link_keys(site), {"secretKey": "another-secret-key"}
        forged = key(
            crSvcAccCreate={"accessKey": "new", "secretKey": SECRET, "parent": ROOT_USER[0]}
        )
        for item in (
            forged,
            user("harmless") | forged,
            key(crSvcAccUpdate={"accessKey": "of-root"} | other),
            key(crSvcAccUpdate={"accessKey": LINK} | other),
            key(crSvcAccDelete={"accessKey": "of-root"}),
            user("of-root", userReq=other | {"status": "enabled"}),
            user(ROOT_USER[0], isDeleteReq=True),
        ):
            sites(nodes, "PUT", "peer/iam-item", item | {"updatedAt": later(0)}, keys=link)
            assert wrong([nodes], logins("of-root") | {LINK: link}, logins("new")) == [], item
        add_user(site, "bearer")
        names = ("accessKey", "secretKey", "sessionToken")
        session = dict(zip(names, ("as-root", *token(site, "bearer")[1:]), strict=True))
        item = {"type": "sts-account", "stsCredential": session | {"parentUser": ROOT_USER[0]}}
        must(sites(nodes, "PUT", "peer/iam-item", item, keys=link))
        assert not nodes.file(1, ".minio.sys/config/iam/sts/as-root").exists()
        add_user(site, "of-root")
        site.mc(1, "admin", "user", "disable", "s3", "of-root")
        assert wrong([nodes], logins("of-root"), {}) == []


@fixed_by("revocations-stay", **ONE)
def test_no_other_site_changes_a_key_of_root_that_a_node_has_missed(nodes: Nodes) -> None:
    with linked(nodes) as site:
        add_user(nodes, "app")
        for change in ("crSvcAccUpdate", "crSvcAccDelete"):
            key = {"accessKey": change, "secretKey": SECRET}
            must(admin(nodes, "PUT", "add-service-account", key, sealed=True))
            files = nodes.directory.glob(f"**/service-accounts/{change}/identity.json/xl.meta")
            of_root = {file: file.read_bytes() for file in files}
            assert len(of_root) == 2
            must(admin(nodes, "DELETE", "delete-service-account", accessKey=change), 204)
            must(admin(nodes, "PUT", "add-service-account", key | {"targetUser": "app"}, sealed=True))  # fmt: skip
            for file, content in of_root.items():
                file.write_bytes(content)
            item = {"serviceAccountChange": {change: key | {"secretKey": "another-secret-key"}}}
            item |= {"type": "service-account", "updatedAt": later(0)}
            sites(nodes, "PUT", "peer/iam-item", item, keys=link_keys(site))
            assert contents(of_root) == of_root, change


@fixed_by("guarded-speed-tests", **ONE)
def test_only_sites_may_test_the_network_between_them(nodes: Nodes) -> None:
    with linked(nodes):
        for route in ("devnull", "netperf"):
            path = f"{ADMIN}/site-replication/{route}"
            assert nodes.request(1, "POST", path, body=b"x", keys=None).status == 403
        results = json.loads(
            must(nodes.request(1, "POST", f"{ADMIN}/speedtest/site", timeout=90)).body
        )
        assert [one["tx"] > 50 << 20 for one in results["nodeResults"]] == [True, True]


@fixed_by("sites-order-settings", **ONE)
def test_setting_keeps_the_time_of_its_change(nodes: Nodes) -> None:
    def send(at: str, **item) -> None:
        must(sites(nodes, "PUT", "peer/bucket-meta", item | {"bucket": "probe", "updatedAt": at}))

    def tags(value: bytes) -> str:
        return base64.b64encode(TAGS % value).decode()

    with linked(nodes) as site:
        first, second, third = later(0), later(0.001), later(0.002)
        send(first, type="tags", tags=tags(b"first"))
        send(third, type="tags", tags=tags(b"third"))
        send(second, tags=tags(b"imported"))
        assert nodes.get(1, "/probe", tagging="").one("Value") == "third"
        send(third, type="policy")
        send(second, type="policy", policy=json.loads(public("late")))
        assert nodes.get(1, "/probe", policy="").status == 404
        # From a site whose clock is ahead.
        item = {"bucket": "probe", "updatedAt": later(3600), "type": "tags", "tags": tags(b"ahead")}
        for side in (nodes, site):
            must(sites(side, "PUT", "peer/bucket-meta", item))
        must(nodes.set(1, "/probe", "tagging", TAGS % b"last"))
        assert site.get(1, "/probe", tagging="").one("Value") == "last"


@fixed_by("sites-order-settings", **ONE, environment=KMS)
def test_site_that_was_down_brings_no_setting_back(nodes: Nodes) -> None:
    def settings(side: Nodes) -> list:
        return [
            *(side.get(1, "/probe", **{name: ""}).status for name in ("tagging", "encryption")),
            b"probe/Open/" in side.get(1, "/probe", policy="").body,
            json.loads(admin(side, "GET", "get-bucket-quota", bucket="probe").body)["size"],
        ]

    def set_size(size: int) -> None:
        quota = {"size": size, "quotatype": "hard"}
        must(admin(nodes, "PUT", "set-bucket-quota", quota, bucket="probe"))

    with linked(nodes) as site:
        for name, text in (
            ("tagging", TAGS % b"x"),
            ("encryption", ENCRYPTION),
            ("policy", public("open")),
        ):
            must(nodes.set(1, "/probe", name, text))
        set_size(1 << 30)
        until("the settings", lambda: settings(site) == [200, 200, False, 1 << 30])
        site.stop(1)
        must(nodes.delete(1, "/probe", tagging=""))
        must(nodes.delete(1, "/probe", encryption=""))
        must(nodes.set(1, "/probe", "policy", public("Open")))
        set_size(2 << 30)
        site.start(1)
        wanted = [404, 404, True, 2 << 30]
        eventually(lambda: settings(site) == wanted or settings(nodes) != wanted, 100)
        assert settings(nodes) == settings(site) == wanted


@fixed_by("settings-lock", **ONE)
def test_other_site_changes_only_the_settings_that_it_names(nodes: Nodes) -> None:
    with linked(nodes) as site:
        must(nodes.set(1, "/probe", "policy", public("open")))
        again = {"bucket": "probe", "operation": "make-with-versioning", "forceCreate": "true"}
        created = nodes.request(1, "GET", "/").one("CreationDate")
        must(sites(site, "PUT", "peer/bucket-ops", createdAt=created, **again))
        assert site.get(1, "/probe", policy="").status == 200
        closed = {"type": "policy", "bucket": "probe", "updatedAt": later(0)}
        must(sites(site, "PUT", "peer/bucket-meta", closed))
        must(imported(nodes, {"/probe/quota.json": json.dumps(QUOTA).encode()}))
        assert site.get(1, "/probe", policy="").status == 404
        assert b"hard" in admin(site, "GET", "get-bucket-quota", bucket="probe").body


@fixed_by("sites-order-settings", **ONE)
def test_status_tells_what_each_site_has(nodes: Nodes) -> None:
    with linked(nodes):
        for name in ("first", "second"):
            add_user(nodes, name)
        accounts = {"users": "true", "groups": "true", "policies": "true"}
        must(sites(nodes, "GET", "metainfo", entity="user", entityvalue="first", **accounts))
        assert b"second" in must(sites(nodes, "GET", "metainfo", **accounts)).body
        tags = base64.b64encode(TAGS % b"x").decode()
        must(
            sites(
                nodes, "PUT", "peer/bucket-meta", {"type": "tags", "bucket": "probe", "tags": tags}
            )
        )
        found = json.loads(must(sites(nodes, "GET", "status", buckets="true")).body)["StatsSummary"]
        assert sorted(one["TotalTagsCount"] for one in found.values()) == [0, 1]
        assert [one["TotalBucketPoliciesCount"] for one in found.values()] == [0, 0]


@fixed_by("site-replication-lock", **ONE)
def test_edit_of_a_site_works_on_a_copy(nodes: Nodes) -> None:
    """A refused edit shows whether the map that others read was written."""
    with linked(nodes):
        before = info(nodes)
        (other,) = (one for one in before["sites"] if one["name"] == "new")
        edit = {"deploymentID": other["deploymentID"], "sync": "enable"}
        refused = sites(nodes, "PUT", "edit", edit, sealed=True, disableILMExpiryReplication="true")
        assert b"already set" in refused.body and info(nodes) == before
        must(sites(nodes, "PUT", "edit", edit, sealed=True))
        assert "enable" in [one["sync"] for one in info(nodes)["sites"]]


@fixed_by("settings-lock", passes_unpatched=True, count=1, drives=2)
def test_expiry_rules_reach_the_other_site(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        empty(site)
        nodes.mc(
            1, "admin", "replicate", "add", "--replicate-ilm-expiry", "s3", "new", new=site.url(1)
        )
        nodes.mc(1, "ilm", "rule", "add", "--expire-days=7", "s3/probe")
        assert eventually(lambda: site.get(1, "/probe", lifecycle="").one("Days") == "7", 100)


@updates_from("2.0.0")
@fixed_by("removed-site-loses-access", passes_unpatched=True, count=1, drives=2)
def test_site_of_the_previous_release_stays_linked_after_a_removal(nodes: Nodes) -> None:
    with other_site(nodes) as older, other_site(nodes) as third:
        older.restart(released("2.0.0"))
        empty(older), empty(third)
        aliases = {"older": older.url(1), "third": third.url(1)}
        nodes.mc(1, "admin", "replicate", "add", "s3", *aliases, **aliases)
        assert b"keeps the secret key" in must(remove(nodes, "third")).body
        for source, target, value in ((nodes, older, b"new"), (older, nodes, b"old")):
            must(source.set(1, "/probe", "tagging", TAGS % value))
            assert target.get(1, "/probe", tagging="").one("Value") == value.decode()
