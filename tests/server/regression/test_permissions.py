# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logins, revocations and batch jobs follow the account's permissions."""

from __future__ import annotations

import pytest

from tests.server.regression.test_integrity_accounts import ADMIN, SECRET, add_user, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.integrity import fixed_by
from tests.support.ldap import GROUPS, LONG_NAME, PEOPLE, Directory
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
JOBS = {
    "expire": "expire: {apiVersion: v1, bucket: %s, rules: [{type: object, olderThan: 1h}]}",
    "keyrotate": "keyrotate: {apiVersion: v1, bucket: %s, encryption: {type: sse-s3}}",
}


def use_ldap(nodes: Nodes, directory: Directory) -> None:
    for name, value in directory.settings.items():
        text = "on" if value is True else "".join(value)
        nodes.environment[f"MINIO_IDENTITY_LDAP_{name.upper()}"] = text
    nodes.restart()
    for node in nodes.all:
        until(
            "the accounts",
            lambda n=node: nodes.get(n, f"{ADMIN}/list-canned-policies").status == 200,
        )


def log_in(nodes: Nodes, name: str) -> Response:
    form = {
        "Action": "AssumeRoleWithLDAPIdentity",
        "Version": "2011-06-15",
        "LDAPUsername": name,
        "LDAPPassword": Directory.password,
    }
    headers = {"Content-Type": "application/x-www-form-urlencoded"}
    return nodes.request(1, "POST", "/", form, headers, keys=None)


def lists(nodes: Nodes, login: Response) -> set[int]:
    keys = login.one("AccessKeyId"), login.one("SecretAccessKey")
    token = {"X-Amz-Security-Token": login.one("SessionToken")}
    return {
        nodes.request(node, "GET", "/probe", None, token, keys=keys).status for node in nodes.all
    }


@fixed_by("unreadable-accounts", fails_on="1.3.0", own=True)
def test_user_whose_dn_is_too_long_for_a_file_can_log_in(
    nodes: Nodes, directory: Directory
) -> None:
    use_ldap(nodes, directory)
    attach(nodes, "readwrite", f"cn=accounting,{GROUPS}", group=True)
    attach(nodes, "readwrite", f"uid=alice,{PEOPLE}")
    login = log_in(nodes, LONG_NAME)
    assert login.status == 200 and lists(nodes, login) == {200}
    own = {"userOrGroup": f"uid={LONG_NAME},{PEOPLE}", "isGroup": "false", "policyName": "readonly"}
    refused = nodes.request(1, "PUT", f"{ADMIN}/set-user-or-group-policy", own)
    assert refused.status == 400 and b"250 bytes" in refused.body


@fixed_by("revoke-on-every-node", fails_on="1.3.0", own=True)
def test_restarted_node_revokes_tokens_on_all_nodes(nodes: Nodes, directory: Directory) -> None:
    use_ldap(nodes, directory)
    attach(nodes, "readwrite", f"cn=writers,{GROUPS}", group=True)
    revoked, other = must(log_in(nodes, "alice")), must(log_in(nodes, "bob"))
    until("the token", lambda: lists(nodes, revoked) == {200})
    nodes.stop(2)
    nodes.start(2)
    until("the accounts", lambda: lists(nodes, other) == {200})
    must(
        nodes.request(
            2, "POST", f"{ADMIN}/revoke-tokens/ldap", {"user": "alice", "fullRevoke": "true"}
        )
    )
    assert (lists(nodes, revoked), lists(nodes, other)) == ({403}, {200})


@pytest.mark.parametrize("job", JOBS)
@fixed_by(
    "batch-needs-permissions",
    fails_on="1.3.0",
    environment={"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="},
)
def test_batch_job_needs_permissions_on_its_bucket(nodes: Nodes, job: str) -> None:
    def start() -> int:
        return nodes.request(
            1, "POST", f"{ADMIN}/start-job", body=text, keys=("operator", SECRET)
        ).status

    text = (JOBS[job] % nodes.bucket()[1:]).encode()
    add_user(nodes, "operator")
    must(add_policy(nodes, "jobs", document({"Effect": "Allow", "Action": "admin:StartBatchJob"})))
    attach(nodes, "jobs,readonly", "operator")
    assert start() == 403
    attach(nodes, "jobs,readwrite", "operator")
    assert start() == 200


@fixed_by("SN-2026-010", fails_on="1.4.0")
def test_not_action_withholds_the_deletion_of_versions_with_any_header(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    path, where = f"{bucket}/key", {"Effect": "Allow", "Resource": f"{ARN}{bucket[1:]}/*"}
    must(add_policy(nodes, "most", document(where | {"NotAction": "s3:DeleteObjectVersion"})))
    must(add_policy(nodes, "replicate", document(where | {"Action": "s3:ReplicateObject"})))
    add_user(nodes, "most")
    attach(nodes, "most", "most")
    version, keys = must(nodes.put(1, path, b"x")).version, ("most", SECRET)
    bulk = f"<Delete><Object><Key>key</Key><VersionId>{version}</VersionId></Object></Delete>"
    replicated = {"x-minio-source-replication-request": "true"}
    for headers in ({}, replicated, {"x-amz-replication-status": "REPLICA"}):
        nodes.request(1, "DELETE", path, {"versionId": version}, headers, keys=keys)
        nodes.request(1, "POST", bucket, {"delete": ""}, headers, bulk.encode(), keys=keys)
        assert nodes.get(1, bucket, versions="").all("VersionId") == [version]
    attach(nodes, "most,replicate", "most")
    assert (
        nodes.request(1, "DELETE", path, {"versionId": version}, replicated, keys=keys).status
        == 204
    )
