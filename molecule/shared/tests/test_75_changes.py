"""Playbook runs with one dead host, and with a host removed from its inventory group. The `changes` scenario covers
other inventory changes.
"""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.changes import (
    MACHINES,
    clients,
    footprint,
    holders,
    inventory,
    switched_off,
)
from tests.support.scenario.hosts import GROUPS, ssh
from tests.support.scenario.playbooks import play, succeeds


@pytest.mark.nightly
def test_site_playbook_creates_buckets_but_postpones_restarts_while_a_host_is_down(s3):
    MACHINES.wait_whole()
    wanted = {
        "minio_configure_manifest_more": {"buckets": [{"name": "made-without-minio2"}]},
        "minio_server_settings": {"MINIO_SITE_NAME": "elsewhere"},
    }
    before = ssh("minio1", "systemctl", "show", "minio", "-p", "MainPID").stdout
    with switched_off("minio2"):
        run = play("site", "--skip-tags", "monitoring", "-e", json.dumps(wanted))
        assert run.status != 0 and "health: minio2: not reached" in run.text, run.text[-3000:]
        assert "Pending: minio2 is down" in run.text
        assert "Pending: minio1 gets /etc/default/minio" in run.text
        s3.head_bucket(Bucket="made-without-minio2")
        assert ssh("minio1", "systemctl", "show", "minio", "-p", "MainPID").stdout == before
        assert "elsewhere" not in ssh("minio1", "cat", "/etc/default/minio").stdout
    MACHINES.wait_whole()
    s3.delete_bucket(Bucket="made-without-minio2")


@pytest.mark.nightly
def test_host_removed_from_the_load_balancer_group_releases_the_vip(tmp_path):
    (holder,) = holders()
    others = [host for host in GROUPS["minio_lb"] if host != holder]
    with clients():
        succeeds("deploy", "--tags", "lb", inventories=inventory(tmp_path, minio_lb=others))
    assert len(holders()) == 1 and holder not in holders()
    assert [item for item in footprint(holder) if "nginx" in item or "minio-lb" in item] == []


@pytest.mark.nightly
def test_removed_host_can_be_added_to_the_load_balancer_group_again():
    with clients():
        succeeds("site")
    assert len(holders()) == 1
