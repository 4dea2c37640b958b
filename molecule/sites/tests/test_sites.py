"""Replication between two clusters and the loss of one, as docs/replication.md describes. These tests must run in file order."""

from __future__ import annotations

import base64
import io
import json
import re
import time
from datetime import datetime, timezone
from pathlib import Path

import pytest
import yaml
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.support import ROOT
from tests.support.collection.credentials import MASTER
from tests.support.load import Load
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import LAB, ssh
from tests.support.scenario.playbooks import Run, play

GUIDE = (ROOT / "docs/replication.md").read_text()
REPLICA, OFFSITE, TRUST, LINK, STANDBY = re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL)
COMPARE, FAILOVER, REBUILD, FAILBACK = re.findall(
    r"^ +ansible-playbook playbooks/(\w+).yml -i inventories/prod$", GUIDE, re.MULTILINE
)
ADDRESSES = {site: LAB[f"{site}1"]["ansible_host"] for site in ("berlin", "paris")}
OTHER = {"berlin": "paris", "paris": "berlin"}


def root(site: str) -> str:
    return derive.secret(MASTER, site, "root", 1)


def as_documented(text: str, site: str) -> dict:
    """Return a YAML example from the guide, adapted to the given site and to the test hosts' addresses."""
    networks = {
        "192.0.2.0/24": "198.18.17.0/24",
        "198.51.100.0/24": f"{ADDRESSES[OTHER[site]]}/32",
        "192.0.2.10": ADDRESSES["berlin"],
        "198.51.100.10": ADDRESSES["paris"],
        "/group_vars/all/paris.crt": f"/{OTHER[site]}.crt",
        "minio.offsite.example.com": ADDRESSES["paris"],
    }
    for old, new in networks.items():
        text = text.replace(old, new)
    return yaml.safe_load(text)


class Site:
    """One of the two clusters, with its own inventory in `folder`."""

    def __init__(self, name: str, folder: Path) -> None:
        self.name, self.host, self.inventory = name, f"{name}1", folder / f"{name}.json"
        self.endpoint, self.secret_key = f"https://{ADDRESSES[name]}:9000", root(name)
        self.ca = str(folder / f"{name}.crt")
        Path(self.ca).write_text(private_ca.derived(MASTER, name, 1).certificate)
        self.variables = {
            "minio_master_secret": MASTER,
            "minio_cluster_name": name,
            "minio_server_encryption": "all",
            "minio_preflight_resources": "warn",
            "minio_server_manage_hosts_file": True,
            "minio_server_drives": [
                {"path": f"/mnt/minio/drive{number}", "device": f"/dev/vd{letter}", "format": True}
                for number, letter in enumerate("bcde", 1)
            ],
            **as_documented(TRUST, name),
        }

    def play(self, playbook: str, *arguments: str, **more: object) -> Run:
        self.variables.update(more)
        groups = dict.fromkeys(("minio_server", "minio_lb"), {"hosts": {self.host: LAB[self.host]}})
        self.inventory.write_text(json.dumps({"all": {"vars": self.variables, "children": groups}}))
        done = play(playbook, *arguments, inventories=[self.inventory])
        assert done.status == 0, done.text[-4000:]
        return done

    def load(self) -> Load:
        return Load(self.endpoint, f"{self.name}-root", self.secret_key, ca=self.ca)

    def s3(self):
        return self.load().patient

    def as_user(self, name: str):
        """A client with the keys that Berlin has given to this user."""
        return Load(
            self.endpoint, name, derive.secret(MASTER, "berlin", f"user:{name}", 1), ca=self.ca
        ).patient

    def lose(self) -> None:
        self.play(
            "destroy",
            "-e",
            f"minio_destroy_confirm={self.name}",
            "-e",
            "minio_server_destroy_data=true",
        )


@pytest.fixture(scope="module")
def sites(tmp_path_factory) -> dict[str, Site]:
    folder = tmp_path_factory.mktemp("sites")
    return {name: Site(name, folder) for name in ADDRESSES}


def apart(site: Site) -> dict:
    return site.play("status").result("Read the state of the cluster")["info"]["replication"]


def read(site: Site, key: str) -> bytes:
    """Return an object of the bucket `reports`, or empty bytes if it does not exist yet."""
    client = site.s3()
    found = client.list_objects_v2(Bucket="reports", Prefix=key).get("KeyCount")
    return client.get_object(Bucket="reports", Key=key)["Body"].read() if found else b""


def test_manifest_sets_up_site_replication(sites):
    sites["paris"].play("site")
    sites["berlin"].play(
        "site",
        minio_configure_manifest={
            "buckets": [{"name": "reports"}],
            "users": [{"name": "ocr", "policies": ["readwrite"]}],
        },
    )
    sites["berlin"].s3().put_object(Bucket="reports", Key="before", Body=b"before")

    linked = {**as_documented(LINK, "berlin"), "vault_paris_root_password": root("paris")}
    assert sites["berlin"].play("configure", **linked).changed()
    assert sites["berlin"].play("configure").changed() == []
    wait_until(
        "the existing object is replicated to Paris",
        lambda: read(sites["paris"], "before") == b"before",
    )


def versions(site: Site, bucket: str = "reports") -> list[tuple]:
    """Every version in the bucket, with its tags."""
    client, listed = site.s3(), site.s3().list_object_versions(Bucket=bucket)
    return sorted(
        [
            (
                item["Key"],
                item["VersionId"],
                item["ETag"],
                str(
                    client.get_object_tagging(
                        Bucket=bucket, Key=item["Key"], VersionId=item["VersionId"]
                    )["TagSet"]
                ),
            )
            for item in listed.get("Versions", [])
        ]
        + [(item["Key"], item["VersionId"]) for item in listed.get("DeleteMarkers", [])]
    )


def test_changes_replicate_between_two_sites_in_both_directions(sites):
    for name, site in sites.items():
        client = site.s3()
        client.put_object(Bucket="reports", Key=f"from-{name}", Body=name.encode())
        client.upload_fileobj(io.BytesIO(bytes(12 << 20)), "reports", f"parts-{name}")
        first = client.put_object(Bucket="reports", Key=f"twice-{name}", Body=b"1")["VersionId"]
        client.put_object(Bucket="reports", Key=f"twice-{name}", Body=b"2")
        client.put_object_tagging(
            Bucket="reports",
            Key=f"twice-{name}",
            Tagging={"TagSet": [{"Key": "page", "Value": "2"}]},
        )
        client.delete_object(Bucket="reports", Key=f"twice-{name}", VersionId=first)
        client.put_object(Bucket="reports", Key=f"gone-{name}", Body=b"")
        client.delete_object(Bucket="reports", Key=f"gone-{name}")
    for name, site in sites.items():
        wait_until(
            f"the other site's object is in {name}",
            lambda: read(site, f"from-{OTHER[name]}") == OTHER[name].encode(),
        )
    wait_until(
        "every version, tag and deletion is on both sites",
        lambda: versions(sites["berlin"]) == versions(sites["paris"]),
    )
    assert len(versions(sites["paris"])) == 11
    state = apart(sites["paris"])
    assert {item["name"]: item["online"] for item in state["sites"]} == {
        "berlin": True,
        "paris": True,
    }
    assert set(state["differences"].values()) == {0}


def test_clients_keep_working_while_the_other_site_is_down(sites):
    with sites["berlin"].load() as load:
        ssh("paris1", "systemctl", "stop", "minio-lb.socket", "nginx", "minio")
        sites["berlin"].s3().put_object(Bucket="reports", Key="alone", Body=b"alone")
        state = apart(sites["berlin"])
        assert {item["name"]: item["online"] for item in state["sites"]} == {
            "berlin": True,
            "paris": False,
        }
    assert load.report().problems() == []
    ssh("paris1", "systemctl", "start", "minio", "minio-lb.socket", "nginx")
    wait_until(
        "Paris has the object written during its outage",
        lambda: read(sites["paris"], "alone") == b"alone",
        300,
    )


def test_lost_site_is_rebuilt_from_its_peer(sites):
    berlin, paris = sites.values()
    berlin.lose()
    berlin.play(FAILOVER)
    paris.as_user("ocr").put_object(Bucket="reports", Key="during", Body=b"during")
    expected = versions(paris)
    berlin.play(REBUILD)
    berlin.play(FAILBACK)
    berlin.play(COMPARE)
    assert versions(berlin) == expected and len(expected) == 13
    berlin.as_user("ocr").put_object(Bucket="reports", Key="after", Body=b"after")
    wait_until("Paris has the new object", lambda: read(paris, "after") == b"after")


BACKUPS = {"Bucket": "oracle1-backups"}


def test_replica_of_the_guide_survives_a_purge_of_the_source(sites):
    berlin, paris = sites.values()
    berlin.play(
        "configure",
        minio_configure_manifest_sites={
            "site_replication": [{"name": "berlin", "state": "absent"}]
        },
    )
    paris.play(
        "configure",
        **as_documented(REPLICA, "paris"),
        minio_configure_manifest={"buckets": [{"name": "cold"}]},
    )
    tier = {
        "name": "COLD",
        "type": "minio",
        "endpoint": paris.endpoint,
        "bucket": "cold",
        "access_key": "paris-root",
        "secret_key": root("paris"),
    }
    rule = {"id": "cold", "prefix": "old", "transition_days": 0, "transition_tier": "COLD"}
    berlin.play(
        "configure",
        **as_documented(OFFSITE, "berlin"),
        **as_documented(STANDBY, "berlin"),
        vault_offsite_secret_key=derive.secret(MASTER, "paris", "user:replicator", 1),
        vault_offsite_root_password=root("paris"),
        minio_configure_manifest={
            "tiers": [tier],
            "users": [{"name": "nightly", "buckets": {"oracle1-backups": "read-write"}}],
            "buckets": [{"name": "oracle1-backups", "lifecycle": [rule]}],
        },
    )
    berlin.s3().put_object(**BACKUPS, Key="purged", Body=b"purged")
    wait_until("the replica has the object", lambda: versions(paris, "oracle1-backups"))
    for key, version, *_ in versions(berlin, "oracle1-backups"):
        berlin.s3().delete_object(**BACKUPS, Key=key, VersionId=version)
    assert versions(berlin, "oracle1-backups") == []
    wait_until(
        "nothing waits", lambda: [item["versions"] for item in apart(berlin)["backlog"]] == [0]
    )
    assert paris.s3().get_object(**BACKUPS, Key="purged")["Body"].read() == b"purged"


def test_bucket_is_restored_to_an_earlier_time(sites):
    berlin = sites["berlin"]
    berlin.s3().put_object(**BACKUPS, Key="old", Body=b"old")
    wait_until(
        "the object is in the tier",
        lambda: berlin.s3().head_object(**BACKUPS, Key="old").get("StorageClass") == "COLD",
    )
    time.sleep(1)
    then = datetime.now(timezone.utc).isoformat()
    time.sleep(1)
    berlin.s3().put_object(**BACKUPS, Key="old", Body=b"evil")
    commands = re.findall(
        "rewind.yml -i inventories/prod (.*)", (ROOT / "docs/restore.md").read_text()
    )
    for arguments, body in zip(commands, (b"evil", b"old"), strict=True):
        berlin.play("rewind", *re.sub(r"(?<=time=)\S+", then, arguments).split())
        assert berlin.s3().get_object(**BACKUPS, Key="old")["Body"].read() == body


def test_lost_site_is_rebuilt_from_its_replica(sites):
    berlin, paris = sites.values()
    wait_until("the replica is complete", lambda: len(versions(paris, "oracle1-backups")) == 4)
    berlin.play(COMPARE)
    berlin.play(FAILOVER, "--check")
    berlin.lose()
    berlin.play(FAILOVER)
    paris.as_user("nightly").put_object(**BACKUPS, Key="during", Body=b"during")
    berlin.play(REBUILD)
    paris.as_user("nightly").put_object(**BACKUPS, Key="late", Body=b"late")
    expected = versions(paris, "oracle1-backups")
    berlin.play(FAILBACK)
    assert versions(berlin, "oracle1-backups") == expected and len(expected) == 6
    for key in ("purged", "old", "during", "late"):
        assert (
            berlin.as_user("nightly").get_object(**BACKUPS, Key=key)["Body"].read() == key.encode()
        )
    with pytest.raises(ClientError, match="InvalidAccessKeyId"):
        paris.as_user("nightly").put_object(**BACKUPS, Key="stranded", Body=b"")


def test_backup_of_a_cluster_with_a_tier_is_restored(sites, tmp_path):
    berlin, archive = sites["berlin"], tmp_path / "cluster.tar.cms"
    berlin.play("backup")
    archive.write_bytes(
        base64.b64decode(
            ssh("berlin1", "sh", "-c", "base64 /var/backups/minio/cluster-*.cms").stdout
        )
    )
    berlin.lose()
    berlin.play("deploy")
    berlin.play(
        "restore",
        "-eminio_takeover_confirm=berlin",  # The replica has objects, and no record.
        minio_backup_restore_archive=str(archive),
        minio_backup_restore_confirm="berlin",
    )
    assert berlin.play("configure").changed() == []
