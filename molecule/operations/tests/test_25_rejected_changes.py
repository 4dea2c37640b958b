"""Changes that would break a running cluster are rejected."""

from __future__ import annotations

import json

import pytest

from tests.support.load import repeating
from tests.support.scenario.health import invocation
from tests.support.scenario.hosts import NODES, ssh
from tests.support.scenario.playbooks import play


def test_wrong_master_secret_is_rejected_before_any_change():
    """The CA is derived from the master secret. With a wrong secret, nodes would get certificates that the other nodes do not trust."""
    run = play("deploy", "-e", "minio_master_secret=the-secret-of-another-cluster-entirely-0815")
    assert (
        run.status != 0
        and "trust another CA than this inventory's" in run.text
        and "minio_master_secret" in run.text
    )
    assert run.changed() == []


@pytest.fixture
def reading(s3, bucket):
    """Read an object in a loop through the load balancer. Any error fails the test."""
    s3.put_object(Bucket=bucket, Key="kept", Body=b"served")
    bodies = set()
    with repeating(
        lambda _: bodies.add(s3.get_object(Bucket=bucket, Key="kept")["Body"].read()), pause=0.2
    ):
        yield
    assert bodies == {b"served"}


def test_invalid_server_setting_fails_the_run_before_any_node_restarts(reading):
    processes = [invocation(node) for node in NODES]
    try:
        # Deploy an invalid setting for which MinIO logs an error but still starts. tests/modules/test_trial.py covers
        # settings that make it exit.
        run = play(
            "deploy",
            "--tags",
            "server",
            "-e",
            json.dumps({"minio_server_settings": {"MINIO_API_REQUESTS_MAX": "many"}}),
        )
        assert run.status != 0 and "Invalid api configuration" in run.text
        assert [invocation(node) for node in NODES] == processes
        # The brackets keep grep from matching its own command line.
        left = [
            ssh(
                node,
                "sh",
                "-c",
                "ls -d /tmp/oracle1-tria[l]-*; grep -la oracle1-tria[l]- /proc/[0-9]*/cmdline",
            ).stdout
            for node in NODES
        ]
        assert left == ["", "", ""]
    finally:
        back = play("deploy", "--tags", "server")
    assert back.status == 0, back.text[-3000:]
    assert [invocation(node) for node in NODES] == processes
