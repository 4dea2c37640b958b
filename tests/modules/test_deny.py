# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules manage a bucket whose policy has a Deny, and an update finds the statements that will bind users."""

from __future__ import annotations

import http.client
import json
import re
import time

import pytest
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._api.signature import (
    ADMINISTRATION,
    sign,
    target,
)
from ansible_collections.oracle1.minio.plugins.module_utils._common.denies import lockouts
from ansible_collections.oracle1.minio.plugins.module_utils._node import bucket_settings
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import resource
from tests.support.builds import patched, released
from tests.support.collection.modules import execute, runner
from tests.support.collection.nginx import CLIENT, PROXY, nginx, rendered
from tests.support.collection.playbooks import play
from tests.support.endpoint import ROOT_USER
from tests.support.network import free_port
from tests.support.server import running

ELSEWHERE = {"NotIpAddress": {"aws:SourceIp": "192.0.2.0/24"}}
PLAIN = {"Bool": {"aws:SecureTransport": "false"}}


def denying(bucket, condition=None, **more):
    arn = f"arn:aws:s3:::{bucket}"
    statement = {
        "Effect": "Deny",
        "Principal": "*",
        "Action": "s3:*",
        "Resource": [arn, f"{arn}/*"],
    }
    return {"Statement": [statement | ({"Condition": condition} if condition else {}) | more]}


@pytest.mark.parametrize("condition", [ELSEWHERE, PLAIN])
def test_bucket_whose_policy_denies_everything_converges(converge, run, server, condition):
    name = server.new()
    bucket = {"name": name, "policy": denying(name, condition), "versioning": "enabled"}
    assert not converge("bucket", bucket | {"lifecycle": [{"id": "a", "expire_days": 1}]}).get(
        "warnings"
    )
    with pytest.raises(ClientError, match="AccessDenied"):
        server.boto3().list_objects_v2(Bucket=name)
    assert converge("bucket", bucket | {"tags": {"a": "b"}, "lifecycle": []})["changed"]
    assert not run("apply", {"manifest": {"buckets": [bucket]}})["changed"]
    assert not bucket_settings._save_again([Node(server.url)], ROOT_USER, name)
    assert converge("bucket", {"name": name, "access": "private"})["changed"]
    assert server.boto3().list_objects_v2(Bucket=name)["KeyCount"] == 0


@pytest.mark.parametrize(
    ("policy", "tls", "words"),
    [
        *((resource.canned(access, "data"), False, "") for access in resource.CANNED),
        (denying("data", PLAIN), True, ""),
        (denying("data", PLAIN), False, '"false"}, "StringEquals": {"aws:principaltype": "Anon'),
        (denying("data", {"StringEquals": {"aws:principaltype": "Anonymous"}}), False, ""),
        (denying("data", {"StringEquals": {"aws:principaltype": "User"}}), False, "remove it"),
        (denying("data", Principal={"AWS": ["app"]}), False, "remove it"),
    ],
)
def test_update_stops_only_for_a_deny_that_will_bind_accounts(policy, tls, words):
    found = lockouts({"data": policy}, tls)
    assert len(found) == bool(words) and words in "".join(found)


def check_before_update(server, **variables):
    """Run the role's check against this server, and return its message."""
    role = {"name": "oracle1.minio.minio_server", "tasks_from": "denies"}
    said = server.directory / "said"
    said.write_text("")
    note = {"content": "{{ ansible_failed_result.msg }}", "dest": str(said), "mode": "0600"}
    tasks = [
        {"ansible.builtin.include_role": {"name": "oracle1.minio.minio_cluster", "public": True}},
        {
            "block": [
                {"ansible.builtin.include_role": role, "when": "__minio.release.checks_denies"}
            ],
            "rescue": [{"ansible.builtin.copy": note}],
        },
    ]
    drives = [{"path": str(server.directory / "drive1")}]
    settings = {
        "minio_server_drives": drives,
        "minio_master_secret": "the master secret of this test",
    }
    play(server.directory, tasks, server, environment={}, **settings, **variables)
    return said.read_text()


@pytest.mark.nightly
@pytest.mark.extended
def test_printed_condition_keeps_the_meaning_through_the_update(tmp_path):
    with running(tmp_path, executable=released("1.5.0")) as server:
        run, drives = runner(server), {"drives": [str(tmp_path / "drive1")]}
        policy = denying("data", ELSEWHERE)
        said = run("bucket", {"name": "data", "policy": policy})["warnings"]
        assert "binds only anonymous requests" in str(said)
        assert execute("bucket_policy_info", {"drives": ["/other"]}, True)["policies"] == {}
        (line,) = lockouts(execute("bucket_policy_info", drives, True)["policies"], False)
        assert line.startswith("bucket data: ")
        assert line.partition("To keep")[2] in check_before_update(server)
        assert "No server" not in check_before_update(server, minio_enforce_bucket_deny=True)
        kept = denying("data", json.loads(re.search('give it "Condition": (.*)', line)[1]))
        assert not run("bucket", {"name": "data", "policy": kept}).get("warnings")
        assert lockouts(execute("bucket_policy_info", drives, True)["policies"], False) == []
        run("bucket", {"name": "bound", "policy": denying("bound")})

        server.nodes.restart(patched())
        server.boto3().put_object(Bucket="data", Key="a", Body=b"x")
        with pytest.raises(ClientError, match="AccessDenied"):
            server.boto3().put_object(Bucket="bound", Key="a", Body=b"x")
        found = execute("bucket_policy_info", drives, True)
        assert (found["policies"], found["error"]) == ({}, "")


@pytest.mark.nightly
def test_load_balancer_names_the_client_and_passes_administration_from_admin_networks(
    server, tmp_path
):
    port, name = free_port(), server.new()
    text = rendered(
        tmp_path, [server.url.partition("//")[2]], port, minio_admin_networks=["192.0.2.0/24"]
    )
    with nginx(tmp_path, text, port) as balancer:
        run, bucket = runner(balancer), {"name": name, "policy": denying(name, ELSEWHERE)}
        assert run("bucket", bucket)["changed"]
        assert run("bucket", bucket | {"tags": {"a": "b"}})["changed"]

        def status(source, query, **headers):
            sent = target(f"/{name}", query)
            signed = sign("GET", f"127.0.0.1:{port}", sent, *ROOT_USER, time.gmtime())
            link = http.client.HTTPConnection("127.0.0.1", port, 20, (source, 0))
            link.request("GET", sent, headers=signed | ADMINISTRATION | headers)
            return link.getresponse().status

        assert [status(one, {"tagging": ""}) for one in ("127.0.0.1", CLIENT)] == [200, 403]
        office = {"X-Forwarded-For": "192.0.2.7"}
        assert [status(one, {}, **office) for one in (PROXY, CLIENT)] == [200, 403]


def test_run_names_the_deny_that_access_removes(converge, server):
    name = server.new()
    converge("bucket", {"name": name, "policy": denying(name, ELSEWHERE)})
    [gone] = converge("bucket", {"name": name, "access": "public"})["removed_entries"]["policy"]
    assert "aws:SourceIp" in gone
    assert "removed_entries" not in converge("bucket", {"name": name, "access": "private"})


def test_policy_of_another_bucket_is_rejected_before_the_bucket_exists(run, server):
    name = server.new()
    result = run("bucket", {"name": name, "policy": denying("amzn-s3-demo-bucket")})
    assert "arn:aws:s3:::amzn-s3-demo-bucket, which is another bucket" in result["msg"]
    assert name not in [one["Name"] for one in server.boto3().list_buckets()["Buckets"]]
