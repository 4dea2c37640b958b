# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module site_replication, with three real clusters."""

from __future__ import annotations

import contextlib
import json
import re
import urllib.request

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify
from ansible_collections.oracle1.minio.plugins.module_utils._resources import site_replication
from tests.modules.checks import as_documented, round_trip
from tests.support import ROOT
from tests.support.builds import unpatched
from tests.support.collection.modules import account, converger, execute, module, runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.replicas import default_retention
from tests.support.s3 import DEFAULT_RETENTION, must
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly

NAMES = ("berlin", "paris", "rome")

# The start of a task that names some sites, and leaves the others alone.
BERLIN_SHARED = {"name": "berlin", "sites_authoritative": False}


@pytest.fixture(scope="module")
def clusters(tmp_path_factory):
    with contextlib.ExitStack() as stack:
        yield {
            name: stack.enter_context(
                running(tmp_path_factory.mktemp(name), MINIO_PROMETHEUS_AUTH_TYPE="public")
            )
            for name in NAMES
        }


@pytest.fixture
def sites(clusters):
    """The clusters, reset to have no site replication and no buckets."""

    def reset():
        for server in clusters.values():
            server.text("admin", "replicate", "rm", "--all", "--force", "s3", check=False)
        for server in clusters.values():
            for bucket in server.boto3().list_buckets()["Buckets"]:
                # Remove leftover bucket replication rules, which MinIO sometimes recreates while site replication is being
                # removed.
                server.text(
                    "replicate", "rm", "--all", "--force", f"s3/{bucket['Name']}", check=False
                )
                server.text("rb", "--force", "--dangerous", f"s3/{bucket['Name']}", check=False)
        return not any(
            told(server) or server.boto3().list_buckets()["Buckets"] for server in clusters.values()
        )

    assert eventually(reset, 60)
    return clusters


def site(sites, name, **more):
    """An option that is None is left out."""
    options = {
        "name": name,
        "endpoint": sites[name].url,
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
        **more,
    }
    return {key: value for key, value in options.items() if value is not None}


def desired(sites, *names, **more):
    return {"name": "berlin", "sites": [site(sites, name) for name in names], **more}


def told(server):
    """Return the endpoint of each site as mc reports it, or {} without site replication."""
    info = server.mc("admin", "replicate", "info", "s3")
    return (
        {item["name"]: item["endpoint"] for item in info.get("sites") or []}
        if info["enabled"]
        else {}
    )


@pytest.mark.gate
def test_site_replication_module_adds_and_removes_sites(sites):
    converge = converger(runner(sites["berlin"]))
    sites["berlin"].boto3().create_bucket(Bucket="before")
    linked = converge("site_replication", desired(sites, "berlin", "paris"))
    assert linked["changed"] is True and SECRET_KEY not in json.dumps(linked)
    both = {name: sites[name].url for name in ("berlin", "paris")}
    assert told(sites["berlin"]) == told(sites["paris"]) == both
    assert linked["site_replication"]["sites"] == [
        {"name": name, "endpoint": endpoint} for name, endpoint in sorted(both.items())
    ]

    sites["paris"].boto3().create_bucket(Bucket="after")
    sites["paris"].boto3().put_object(Bucket="after", Key="key", Body=b"content")
    names = [
        {bucket["Name"] for bucket in sites[name].boto3().list_buckets()["Buckets"]}
        for name in both
    ]
    assert names == [{"before", "after"}, {"before", "after"}]
    assert eventually(
        lambda: sites["berlin"].boto3().list_objects_v2(Bucket="after").get("KeyCount") == 1
    )
    assert (
        sites["berlin"].boto3().get_object(Bucket="after", Key="key")["Body"].read() == b"content"
    )

    sites["berlin"].boto3().put_object(Bucket="before", Key="key", Body=b"content")

    def behind():
        return runner(sites["berlin"])("cluster_info", {"gather": ["replication"]}, check=True)[
            "info"
        ]["replication"]

    assert eventually(
        lambda: [item["replicated"]["objects"] for item in behind()["sites"]] == [0, 1]
    )
    as_documented({"replication": behind()})
    assert behind()["linked"] is True and behind()["differences"] == {
        "buckets": 0,
        "policies": 0,
        "users": 0,
        "groups": 0,
    }
    assert [(item["name"], item["self"], item["online"]) for item in behind()["sites"]] == [
        ("berlin", True, True),
        ("paris", False, True),
    ]
    assert [(item["bucket"], item["replicated"]["objects"]) for item in behind()["buckets"]] == [
        ("before", 1)
    ]

    extended = converge("site_replication", desired(sites, *NAMES, replicate_ilm_expiry=True))
    assert (
        set(told(sites["rome"])) == set(NAMES)
        and extended["site_replication"]["replicate_ilm_expiry"] is True
    )
    assert {bucket["Name"] for bucket in sites["rome"].boto3().list_buckets()["Buckets"]} == {
        "before",
        "after",
    }

    reduced = converge(
        "site_replication", {**BERLIN_SHARED, "sites": [{"name": "rome", "state": "absent"}]}
    )
    assert (
        reduced["changed"] is True
        and told(sites["rome"]) == {}
        and set(told(sites["berlin"])) == set(both)
    )
    ended = converge("site_replication", {"name": "berlin", "state": "absent"})
    assert ended["changed"] is True and told(sites["berlin"]) == told(sites["paris"]) == {}
    assert {bucket["Name"] for bucket in sites["paris"].boto3().list_buckets()["Buckets"]} == {
        "before",
        "after",
    }


def test_verify_playbook_leaves_no_test_bucket_behind_on_replicated_sites(sites):
    """Site replication makes every bucket versioned, so verify.yml's test bucket is not empty until all sites have deleted its object versions."""
    runner(sites["berlin"])("site_replication", desired(sites, "berlin", "paris"))
    for name in ("berlin", "paris"):
        checked = verify.round_trip(
            Client(Connection([sites[name].url], ACCESS_KEY, SECRET_KEY)), "made-by-verify"
        )
        assert checked["ok"], checked
        assert eventually(
            lambda: (
                not any(
                    sites[other].boto3().list_buckets()["Buckets"] for other in ("berlin", "paris")
                )
            )
        )


def test_replication_metrics_used_by_alerts_and_panels_exist_with_site_replication(sites):
    """With site replication, MinIO reports its replication metrics per site instead of per bucket."""
    runner(sites["berlin"])("site_replication", desired(sites, "berlin", "paris"))
    for name in ("berlin", "paris"):
        sites[name].boto3().create_bucket(Bucket=f"from-{name}")
    sites["berlin"].boto3().put_object(Bucket="from-berlin", Key="key", Body=b"content")
    assert eventually(
        lambda: sites["paris"].boto3().list_objects_v2(Bucket="from-berlin").get("KeyCount") == 1
    )
    files = (
        "roles/minio_prometheus/templates/rules.yml.j2",
        "plugins/module_utils/_report/panels.py",
    )
    asked = {
        name
        for file in files
        for name in re.findall(r"minio_(?:cluster|node)_replication_\w+", (ROOT / file).read_text())
    }

    def exposed():
        text = "".join(
            urllib.request.urlopen(f"{sites['berlin'].url}/minio/v2/metrics/{part}").read().decode()
            for part in ("cluster", "node")
        )
        return {
            name: float(value)
            for name, value in re.findall(r"(?m)^(\w+)\{.*\} (\S+)$", text)
            if name in asked
        }

    # Poll, because MinIO updates its replication metrics only once a minute.
    assert eventually(lambda: exposed().get("minio_cluster_replication_sent_bytes", 0) >= 7, 90), (
        exposed()
    )
    assert asked == exposed().keys() and "minio_node_replication_link_online" in asked


def test_module_takes_over_site_replication_that_the_mc_client_set_up(sites, monkeypatch):
    for name in ("berlin", "paris"):
        monkeypatch.setitem(sites["berlin"].aliases, name, sites[name].url)
    sites["berlin"].mc("admin", "replicate", "add", "berlin", "paris", "--replicate-ilm-expiry")
    converge = converger(runner(sites["berlin"]))
    assert (
        converge("site_replication", desired(sites, "berlin", "paris", replicate_ilm_expiry=True))[
            "changed"
        ]
        is False
    )
    # A site that is already replicated can be listed by name alone, because its credentials are needed only to add it.
    assert (
        converge("site_replication", {**BERLIN_SHARED, "sites": [{"name": "paris"}]})["changed"]
        is False
    )

    assert (
        converge("site_replication", {"name": "berlin", "replicate_ilm_expiry": False})["changed"]
        is True
    )
    moved = sites["paris"].url.replace("127.0.0.1", "localhost")
    assert (
        converge(
            "site_replication", {**BERLIN_SHARED, "sites": [{"name": "paris", "endpoint": moved}]}
        )["changed"]
        is True
    )
    assert told(sites["berlin"])["paris"] == moved


def test_unlisted_sites_are_removed_from_replication(sites):
    converge = converger(runner(sites["berlin"]))
    converge("site_replication", desired(sites, "berlin", "paris"))
    converge("site_replication", desired(sites, "berlin", "rome"))
    assert set(told(sites["berlin"])) == {"berlin", "rome"} and told(sites["paris"]) == {}


def test_invalid_or_unsafe_site_replication_options_are_rejected_before_any_write(sites):
    berlin, before = runner(sites["berlin"]), len(sites["berlin"].wire.writes)
    sites["rome"].boto3().create_bucket(Bucket="occupied")
    table = [
        (desired(sites, "berlin", "rome"), "site rome has 1 buckets"),
        (desired(sites, "berlin"), "at least two sites are required"),
        (desired(sites, "paris"), "sites must include this cluster, berlin"),
        (
            {
                "name": "berlin",
                "sites": [site(sites, "berlin"), site(sites, "paris", secret_key="a-wrong-secret")],
            },
            "does not accept the credentials",
        ),
        (
            {
                "name": "berlin",
                "sites": [site(sites, "berlin"), site(sites, "paris", secret_key=None)],
            },
            "they are missing for paris",
        ),
        (
            {
                "name": "berlin",
                "sites": [site(sites, "berlin"), site(sites, "paris", endpoint=None)],
            },
            "site paris needs an endpoint",
        ),
        (
            {
                "name": "berlin",
                "sites": [site(sites, "berlin"), {**site(sites, "berlin"), "name": "twin"}],
            },
            "is the same cluster",
        ),
        (
            {"name": "berlin", "sites": [site(sites, "berlin"), site(sites, "berlin")]},
            "two sites have the name berlin",
        ),
        ({"name": "berlin"}, "sites is required"),
    ]
    for params, message in table:
        for check in (True, False):
            result = berlin("site_replication", params, check=check)
            assert result.get("failed") and message in result["msg"], (params, result)
    assert len(sites["berlin"].wire.writes) == before and told(sites["berlin"]) == {}


@pytest.mark.parametrize("answer", ["", "Replication configuration exists"])
def test_removing_site_replication_also_removes_its_bucket_replication_rules(
    sites, monkeypatch, answer
):
    """MinIO's background heal can recreate a bucket's replication rules while site replication is being removed. The test simulates that."""
    berlin, paris = runner(sites["berlin"]), runner(sites["paris"])
    berlin("site_replication", desired(sites, "berlin", "paris"))
    sites["berlin"].boto3().create_bucket(Bucket="kept")

    def put_back(name, to):
        rules = [
            {
                "id": rule,
                "priority": priority,
                "target": {
                    "endpoint": sites[place].url,
                    "bucket": "kept",
                    "access_key": ACCESS_KEY,
                    "secret_key": SECRET_KEY,
                },
            }
            for priority, (rule, place) in enumerate(
                {"site-repl-5fba84": to, "mine": "rome"}.items()
            )
        ]
        result = execute(
            "bucket",
            {
                **sites[name].connection,
                "endpoint": sites[name].url,
                "name": "kept",
                "replication": rules,
            },
            False,
        )
        assert not result.get("failed"), result["msg"]

    sites["rome"].boto3().create_bucket(Bucket="kept")
    sites["rome"].boto3().put_bucket_versioning(
        Bucket="kept", VersioningConfiguration={"Status": "Enabled"}
    )
    send = site_replication._send

    def healed(client, command, body, attempt, query=None, **how):
        send(client, command, body, attempt, query, **how)
        if command == "remove":
            put_back("berlin", "paris")
            if answer:
                raise Problem(answer, attempt=attempt)

    monkeypatch.setattr(site_replication, "_send", healed)
    ended = berlin("site_replication", {"name": "berlin", "state": "absent"})
    assert "end it there too" in ended["msg"] if answer else ended["changed"]
    # Simulate leftover bucket replication rules on the site "paris" too, although site replication has already ended there.
    put_back("paris", "berlin")
    for run, name, changed in (
        (berlin, "berlin", False),
        (paris, "paris", True),
        (paris, "paris", False),
    ):
        assert run("site_replication", {"name": name, "state": "absent"})["changed"] is changed
        left = (
            sites[name]
            .boto3()
            .get_bucket_replication(Bucket="kept")["ReplicationConfiguration"]["Rules"]
        )
        assert [rule["ID"] for rule in left] == ["mine"]


def test_leftover_rule_is_removed_although_its_target_is_gone(sites):
    """Site healing can write a rule just before the removal deletes its target."""
    berlin, bucket = runner(sites["berlin"]), {"name": "kept", "versioning": "enabled"}
    assert runner(sites["paris"])("bucket", bucket)["changed"]
    target = {**site(sites, "paris"), "bucket": "kept"}
    del target["name"]
    # The server lets a test remove the target of a disabled rule.
    rule = {"id": "site-repl-5fba84", "enabled": False, "target": target}
    assert berlin("bucket", {**bucket, "replication": [rule]})["changed"]
    nodes = sites["berlin"].nodes
    arn = nodes.get(1, "/kept", replication="").one("Bucket")
    must(nodes.delete(1, "/minio/admin/v3/remove-remote-target", bucket="kept", arn=arn))

    for changed in (True, False):
        ended = berlin("site_replication", {"name": "berlin", "state": "absent"})
        assert ended["changed"] is changed
    assert nodes.get(1, "/kept", replication="").status == 404


def test_replicated_site_cannot_be_added_to_a_second_site_replication_setup(sites):
    runner(sites["berlin"])("site_replication", desired(sites, "berlin", "paris"))
    paris, rome = runner(sites["paris"]), runner(sites["rome"])
    assert (
        "is the site paris"
        in paris("site_replication", {"name": "berlin", "state": "absent"})["msg"]
    )
    both = {"name": "rome", "sites": [site(sites, "rome"), site(sites, "paris")]}
    assert "is already part of a site replication" in rome("site_replication", both)["msg"]
    without = {**BERLIN_SHARED, "sites": [{"name": "paris", "state": "absent"}]}
    assert "at least two sites" in runner(sites["berlin"])("site_replication", without)["msg"]


def test_unreachable_site_fails_the_task_without_leaking_its_secret_key(sites):
    away = {
        "name": "paris",
        "endpoint": f"http://127.0.0.1:{free_port()}",
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
    }
    result = runner(sites["berlin"])(
        "site_replication", {"name": "berlin", "sites": [site(sites, "berlin"), away]}
    )
    assert (
        result["failed"]
        and "cannot add the sites" in result["msg"]
        and SECRET_KEY not in json.dumps(result)
    )
    assert told(sites["berlin"]) == {}


def test_failure_to_add_a_site_names_the_sites_that_were_already_removed(sites):
    berlin = runner(sites["berlin"])
    assert not berlin("site_replication", desired(sites, "berlin", "paris")).get("failed")
    swapped = desired(sites, "berlin", sites_authoritative=True)
    swapped["sites"].append(site(sites, "rome", endpoint=f"http://127.0.0.1:{free_port()}"))
    result = berlin("site_replication", swapped)
    assert result["failed"] and "these sites were removed: paris" in result["msg"]


def test_site_replication_is_exported_without_credentials(sites):
    berlin = runner(sites["berlin"])
    assert round_trip(berlin, kinds=["site_replication"])["manifest"]["site_replication"] == []
    berlin("site_replication", desired(sites, "berlin", "paris", replicate_ilm_expiry=True))
    exported = round_trip(berlin, SECRET_KEY)
    assert exported["manifest"]["site_replication"] == [
        {
            "name": "berlin",
            "replicate_ilm_expiry": True,
            "sites": [{"name": name, "endpoint": sites[name].url} for name in ("berlin", "paris")],
        }
    ]
    assert {
        "kind": "site_replication",
        "name": "berlin",
        "options": ["sites.secret_key"],
    } in exported["withheld"]
    assert "site-replicator-0" not in str(exported["manifest"])


@pytest.mark.nightly
def test_module_restores_the_default_retention_that_an_unpatched_site_drops(tmp_path) -> None:
    (tmp_path / "new").mkdir()
    with (
        Nodes(tmp_path, 1, 2, executable=unpatched()) as nodes,
        # It never had a bucket. An unpatched server can recreate one that is deleted while it starts.
        Nodes(tmp_path / "new", 1, 2, executable=unpatched(), standalone=["drive"]) as site,
    ):
        bucket = nodes.bucket(locked=True)
        must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
        sites = [{"name": "old", **account(nodes)}, {"name": "new", **account(site)}]
        module(nodes, "site_replication", name="old", sites=sites)
        assert default_retention(nodes, bucket) == default_retention(site, bucket) == "COMPLIANCE"
