# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of the scenario's cluster."""

from __future__ import annotations

import contextlib
import subprocess
from collections.abc import Iterator
from pathlib import Path

import minio
import urllib3
from botocore.exceptions import ClientError

from tests.support.collection.credentials import MASTER, USER, ca_certificate, ca_file, secret
from tests.support.endpoint import Endpoint
from tests.support.scenario.hosts import BALANCER, LAB, NODES, PATIENCE, node_url, ssh


class Cluster:
    """Addresses, credentials and clients of the scenario's cluster."""

    def __init__(self) -> None:
        self.address = LAB[BALANCER]["ansible_host"]
        self.endpoint = f"https://{self.address}:9000"
        self.access_key, self.secret_key, self.ca = USER, secret("root"), ca_file()
        self.vault = {"minio_master_secret": MASTER}

    def inventory(self) -> dict:
        """Return the variables that earlier tests have changed for good, and trust the hosts' CA."""
        trusted = ssh(NODES[0], "cat", "/etc/minio/certs/CAs/ca.crt").stdout
        master = self.vault["minio_master_secret"]
        (generation,) = (one for one in (1, 2, 3) if ca_certificate(one, master) == trusted)
        self.ca = str(Path(ca_file()).with_name("current.crt"))
        Path(self.ca).write_text(trusted)
        return {**self.vault, "minio_tls_ca_generation": generation}

    def boto3(self, endpoint: str = "", account: tuple[str, str] = ("", ""), **config):
        # Disable retries, so that the client cannot hide failures of the load balancer or the cluster.
        settings = {
            "retries": {"max_attempts": 0},
            "signature_version": "s3v4",
            "s3": {"addressing_style": "path"},
            "read_timeout": 60 * PATIENCE,
            **config,
        }
        at = Endpoint(endpoint or self.endpoint, self.access_key, self.secret_key, self.ca)
        return at.boto3(*account, **settings)

    def refusals(self, access_key: str, secret_key: str) -> set[str]:
        """Call ListBuckets with these keys at the load balancer and at each node, and return the set of S3 error codes.

        An empty string means success.
        """
        said = set()
        for endpoint in [self.endpoint, *(node_url(name) for name in NODES)]:
            try:
                self.boto3(endpoint, (access_key, secret_key)).list_buckets()
                said.add("")
            except ClientError as error:
                said.add(error.response["Error"]["Code"])
        return said

    def minio(self) -> minio.Minio:
        pool = urllib3.PoolManager(ca_certs=self.ca, cert_reqs="CERT_REQUIRED", retries=False)
        return minio.Minio(
            f"{self.address}:9000", self.access_key, self.secret_key, secure=True, http_client=pool
        )

    def mc(self, *argv: str, ok: bool = True) -> subprocess.CompletedProcess[str]:
        """Run mc on the first node, where the role has configured the alias `oracle1`."""
        done = ssh(NODES[0], "mc", "--json", *argv)
        assert not ok or done.returncode == 0, done.stdout + done.stderr
        return done


@contextlib.contextmanager
def new_bucket(cluster: Cluster, name: str) -> Iterator[str]:
    """Create a bucket, and remove it with its contents afterwards."""
    client = cluster.minio()
    client.make_bucket(name)
    yield name
    for item in client.list_objects(name, recursive=True, include_version=True):
        client.remove_object(name, item.object_name, version_id=item.version_id)
    client.remove_bucket(name)
