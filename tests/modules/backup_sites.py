# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster and the backup site of inventories/backup and docs/backup.md, on loopback."""

from __future__ import annotations

import contextlib
import json
import re
import shutil
from collections.abc import Iterator, Mapping
from pathlib import Path

import yaml

from tests.support import ROOT
from tests.support.collection.modules import account, execute, module
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import until

GUIDE, SECRET, NAME = (
    (ROOT / "docs/backup.md").read_text(),
    "the-replicators-secret",
    "oracle1-backups",
)
SSE_C = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32}
SAMPLE = ROOT / "inventories/backup/group_vars/all"


KEPT = {"id": "old-versions", "noncurrent_expire_days": 90, "noncurrent_expire_newer_versions": 3}


class Backup:
    """The bucket has a written rule, as in 2.0.0. With `setting`, minio_backup_site gives it one."""

    def __init__(self, cluster: Nodes, site: Nodes, setting: bool = False) -> None:
        self.cluster, self.site = cluster, site
        theirs = yaml.safe_load((SAMPLE / "manifest.yml").read_text())["minio_configure_manifest"]
        theirs["users"][0]["secret_key"] = SECRET
        self.bucket: dict = {"name": NAME, "versioning": "enabled"}
        self.manifest: dict = {"buckets": [self.bucket]}
        self.setting: dict = {}
        login = {"endpoint": site.url(1), "secret_key": SECRET}
        if setting:
            self.setting["backup_site"] = login
        else:
            theirs["buckets"].insert(0, {"name": NAME, "object_lock": True, "lifecycle": [KEPT]})
            target = {**login, "bucket": NAME, "access_key": "replicator"}
            self.bucket["replication"] = [{"id": "backup", "deletes": False, "target": target}]
        module(site, "apply", manifest=theirs)

    def configure(self, **more) -> dict:
        self.bucket |= more
        if self.setting:
            assert not (claimed := self.result("claim")).get("failed"), claimed["msg"]
        return module(self.cluster, "apply", manifest=self.manifest, **self.setting)

    def result(self, action: str, check: bool = False, **more) -> dict:
        given = {
            "action": action,
            "cluster": "oracle1",
            "manifest": json.dumps(self.manifest),
            **self.setting,
            **more,
        }
        return execute("standby", account(self.cluster) | given, check)

    def step(self, action: str, check: bool = False, **more) -> str:
        """Return the error, or the report."""
        result = self.result(action, check, **more)
        return result.get("msg") or " ".join(result["standby"]["report"])

    def undo(self, path: str) -> str:
        """Pass on the undos of a path, and accept their list."""
        said = self.step("repair", undone=path)
        code = re.search(r"minio_resync_confirm=(\S+)", said)
        return self.step("repair", undone=path, confirm=code[1]) if code else said

    def put(self, key: str, body: bytes = b"good", **headers: str) -> str:
        version = must(self.cluster.put(1, f"/{NAME}/{key}", body, **headers)).version
        until("its copy", lambda: version in version_ids(self.site, f"/{NAME}"))
        return version

    def state(self) -> list:
        s3 = self.cluster.s3()
        listed = s3.list_object_versions(Bucket=NAME)
        for item in listed["Versions"]:
            where = {"Bucket": NAME, "Key": item["Key"], "VersionId": item["VersionId"]}
            key = SSE_C if item["Key"].startswith("sse-c/") else {}
            got = s3.get_object(**where, **key, ChecksumMode="ENABLED")
            item |= {
                name: got[name]
                for name in got
                if re.match("Checksum|Content|Meta|ObjectLock|ServerSide|Expires", name)
            }
            item |= {
                "body": hash(got["Body"].read()),
                "tags": s3.get_object_tagging(**where)["TagSet"],
            }
        return listed["Versions"] + listed.get("DeleteMarkers", [])

    def lose_cluster(self) -> None:
        """Start the cluster again with empty drives."""
        self.cluster.kill(*self.cluster.processes)
        shutil.rmtree(self.cluster.directory)
        self.cluster.__enter__()

    def resync(self) -> str:
        """Return the error, if any."""
        target = self.bucket["replication"][0]["target"]
        login = {name: target[name] for name in ("endpoint", "access_key", "secret_key")}
        given = {"buckets": [NAME], "targets": [login], "wait_timeout": 60}
        return execute("replication_resync", account(self.cluster) | given, False).get("msg", "")


def kms(name: str, everything: bool = False) -> dict[str, str]:
    """Return the settings of a site with its own key."""
    automatic = {"MINIO_KMS_AUTO_ENCRYPTION": "on"} if everything else {}
    return {"MINIO_KMS_SECRET_KEY": f"{name}:{name * 42}A=", **automatic}


def rot(nodes: Nodes, key: str) -> None:
    """Change some bytes in every shard of a key's versions."""
    for part in nodes.directory.glob(f"*/{NAME}/{key}/*/part.*"):
        with part.open("r+b") as file:
            file.seek(part.stat().st_size // 2)
            file.write(b"bit rot")


@contextlib.contextmanager
def sites(
    folder: Path,
    ours: Mapping[str, str],
    theirs: Mapping[str, str],
    tls: bool = False,
    setting: bool = False,
    **layout,
) -> Iterator[Backup]:
    """layout: arguments of the cluster's Nodes."""
    settings = yaml.safe_load((SAMPLE / "main.yml").read_text())["minio_server_settings"]
    certs = self_signed(folder / "certs") if tls else None
    layout = {"count": 1, "drives": 3, **layout}
    with (
        Nodes(folder / "a", environment=ours, certs=certs, **layout) as cluster,
        Nodes(
            folder / "b",
            1,
            1,
            standalone=["drive"],
            environment={**theirs, **settings},
            certs=certs,
        ) as site,
    ):
        yield Backup(cluster, site, setting)
