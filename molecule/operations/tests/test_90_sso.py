"""One run of configure.yml enables LDAP login, and does the rolling restart that MinIO needs for it.

Must run last in its scenario, because LDAP stays enabled.
"""

from __future__ import annotations

import json

import pytest
import requests

from tests.support.collection.credentials import secret
from tests.support.ldap import GROUPS, Directory
from tests.support.scenario.hosts import NODES
from tests.support.scenario.playbooks import play


@pytest.fixture
def directory(cluster, tmp_path):
    gateway = cluster.address.rsplit(".", 1)[0] + ".1"
    with Directory(tmp_path, 1389, 1636, gateway) as started:
        yield started


def test_one_configure_run_enables_ldap_login_without_breaking_application_keys(cluster, directory):
    part = {
        "ldap": [directory.settings],
        "policy_attachments": [
            {"entity": f"ldap_group:cn=readers,{GROUPS}", "policies": ["readonly"]}
        ],
    }
    inventory = {"minio_configure_manifest_sign_on": part, **cluster.inventory()}
    variables = ["-e", json.dumps(inventory)]
    # Remove the account that an earlier test created outside the manifest, because enabling LDAP would lock it out.
    cluster.mc("admin", "user", "svcacct", "rm", "oracle1", "device-2", ok=False)
    run = play("configure", *variables)
    assert run.status == 0, run.text[-3000:]
    assert directory.password not in run.text
    # Collect the hosts that each restart task changed, to check that the nodes restarted one at a time.
    restarts = [
        {host for host, result in task["hosts"].items() if result.get("changed")}
        for task in run.tasks
        if task["task"]["name"].endswith("Restart MinIO once the node is safe to stop")
    ]
    assert [names for names in restarts if names] == [{node} for node in NODES]
    assert cluster.refusals(
        "edge", secret("user:edge", master=inventory["minio_master_secret"])
    ) == {""}
    for name, status in (("alice", 200), ("carol", 400)):
        answer = requests.post(
            cluster.endpoint,
            data={
                "Action": "AssumeRoleWithLDAPIdentity",
                "Version": "2011-06-15",
                "LDAPUsername": name,
                "LDAPPassword": directory.password,
            },
            verify=cluster.ca,
            timeout=30,
        )
        assert answer.status_code == status, answer.text
    again = play("configure", *variables)
    assert again.status == 0 and not again.changed(), again.text[-3000:]
