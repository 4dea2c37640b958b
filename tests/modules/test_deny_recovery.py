# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repair, rewind, restore and failover of a bucket that has the common Deny statements on both sites."""

from __future__ import annotations

import io
import os
from datetime import datetime, timezone
from pathlib import Path

import pytest

from tests.modules.backup_sites import NAME, kms, rot, sites
from tests.modules.test_recovery import Drill, replace
from tests.server.regression.test_deny_replication import RRS, RULES, state
from tests.support.collection.modules import module
from tests.support.nodes import Nodes
from tests.support.replicas import other_site
from tests.support.server import Server
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
DEMANDS = ("encrypted", "aes", "reduced", "tagged")
LIMITS = ("keep-versions", "most-days", "no-retention", "no-bypass")
OBEYS = {"ServerSideEncryption": "AES256", "StorageClass": RRS, "Tagging": "team=a"}


def settings(name: str, *more: dict) -> dict:
    rules = [RULES[rule] for rule in DEMANDS + LIMITS]
    own = [{"Action": rule.action, "Condition": rule.condition} for rule in rules]
    deny = {"Effect": "Deny", "Principal": "*", "Resource": f"arn:aws:s3:::{name}/*"}
    statements = [
        deny | {key: value for key, value in one.items() if value} for one in (*own, *more)
    ]
    return {
        "object_lock": True,
        "default_retention": {"mode": "governance", "days": 30},
        "encryption": {"algorithm": "sse-s3"},
        "policy": {"Version": "2012-10-17", "Statement": statements},
    }


def write(site: Nodes, name: str, folder: str) -> None:
    """Single and multipart objects, some without their first tags, and a deleted one."""
    s3 = site.s3()
    for key, size in {"small": 1 << 20, "large": 9 << 20, "parts": 9 << 20, "deleted": 1}.items():
        s3.upload_fileobj(io.BytesIO(os.urandom(size)), name, f"{folder}/{key}", OBEYS)
    s3.copy_object(Bucket=name, Key=f"{folder}/copy", CopySource=f"{name}/{folder}/small", **OBEYS)
    for key in ("small", "large"):
        s3.delete_object_tagging(Bucket=name, Key=f"{folder}/{key}")
    s3.delete_object(Bucket=name, Key=f"{folder}/deleted")


def test_backup_is_repaired_and_restored(tmp_path: Path) -> None:
    tls_only = {"Action": "s3:*", "Condition": {"Bool": {"aws:SecureTransport": "false"}}}
    bucket, wanted = f"/{NAME}", settings(NAME, tls_only)
    with sites(tmp_path, kms("A"), kms("B"), tls=True) as backup:
        module(backup.site, "bucket", name=NAME, **wanted)
        backup.configure(**wanted)
        write(backup.cluster, NAME, "a")
        before = state(backup.cluster, bucket)
        assert eventually(lambda: state(backup.site, bucket) == before)

        rot(backup.site, "a/small")
        rot(backup.site, "a/large")
        assert "2 repairs were made" in backup.step("repair", damaged="/")
        assert state(backup.site, bucket) == before

        backup.lose_cluster()
        backup.configure()
        assert "have failed" not in backup.step("retrieve", path="/", history=True)
        assert state(backup.cluster, bucket) == before

        when = datetime.now(timezone.utc).isoformat()
        for key in ("copy", "parts"):
            backup.cluster.s3().delete_object(Bucket=NAME, Key=f"a/{key}")
        module(backup.cluster, "bucket_rewind", bucket=NAME, time=when)
        assert {"a/copy", "a/parts"} <= set(backup.cluster.list(1, bucket).all("Key"))


def test_failover_and_failback(tmp_path: Path, second: Server) -> None:
    with (
        Nodes(tmp_path, 1, 2, environment=kms("A")) as berlin,
        other_site(berlin, **kms("B")) as paris,
    ):
        drill = Drill(berlin, paris, second)
        drill.manifest["buckets"][0] |= settings("data")
        module(paris, "bucket", name="data", **settings("data"))
        drill.link("bucket")
        write(berlin, "data", "before")
        assert eventually(lambda: state(paris, "/data") == state(berlin, "/data"))
        berlin.kill(1)
        drill.done("failover")
        write(paris, "data", "during")
        replace(berlin)
        drill.done("rebuild")
        write(paris, "data", "late")
        drill.done("failback")
        assert state(berlin, "/data") == state(paris, "/data")
