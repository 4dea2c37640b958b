# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start three nodes of an S3 server on loopback, with the bucket `bench`, for objects.py."""

from __future__ import annotations

import base64
import io
import json
import os
import subprocess
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import urllib3
from minio import Minio
from minio.error import MinioException

from benchmarks.listing import pids
from tests.support.endpoint import ROOT_USER
from tests.support.network import free_port, listens
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until

# None unsets a variable, so that MinIO's default applies: small objects are stored inside their metadata file.
# The scanner is off, because it would run at different times in each cluster.
# As in a default cluster, a key encrypts accounts and settings, but no object.
DEFAULTS = {
    "MINIO_STORAGE_CLASS_INLINE_BLOCK": None,
    "_MINIO_SCANNER": "off",
    "MINIO_KMS_SECRET_KEY": f"minio:{base64.b64encode(os.urandom(32)).decode()}",
}
GARAGE = """
metadata_dir = "meta"
data_dir = "data"
replication_factor = 3
metadata_fsync = true
data_fsync = true
compression_level = "none"
rpc_bind_addr = "{rpc}"
rpc_public_addr = "{rpc}"
rpc_secret = "{secret}"
[s3_api]
s3_region = "us-east-1"
api_bind_addr = "{api}"
"""


@dataclass
class Store:
    """A running cluster. Only MinIO has `nodes`."""

    name: str
    guarantee: str
    addresses: list[str] = field(
        default_factory=lambda: [f"127.0.0.1:{free_port()}" for _node in range(3)]
    )
    account: tuple[str, str] = ROOT_USER
    pids: list[int] = field(default_factory=list)
    nodes: Nodes | None = None

    def client(self, worker: int) -> Minio:
        return Minio(
            endpoint=self.addresses[worker % len(self.addresses)],
            access_key=self.account[0],
            secret_key=self.account[1],
            secure=False,
            region="us-east-1",
        )

    def put(self, worker: int, key: str, size: int, bucket: str = "bench") -> None:
        self.client(worker).put_object(bucket, key, io.BytesIO(os.urandom(size)), size)

    def spawn(self, stack: ExitStack, folder: Path, *command: str) -> None:
        environment = {"HOME": str(folder), "RUST_LOG": "warn", "AWS_EC2_METADATA_DISABLED": "true"}
        with (folder / "log").open("wb") as log:
            process = subprocess.Popen(command, cwd=folder, env=environment, stdout=log, stderr=log)
        stack.enter_context(process)
        stack.callback(process.kill)
        self.pids.append(process.pid)

    def serves(self) -> bool:
        try:
            if not self.client(0).bucket_exists("bench"):
                self.client(0).make_bucket("bench")
            for node in range(3):
                self.put(node, "probe", 1 << 20)
        except (MinioException, urllib3.exceptions.HTTPError):
            return False
        return True


def minio(stack: ExitStack, folder: Path, binary: str) -> Store:
    """An empty `binary` is our default build."""
    nodes = stack.enter_context(Nodes(folder, executable=binary, environment=DEFAULTS))
    must(nodes.put(1, "/bench", b""))
    synced = "files" if binary else "files, directories and the repair journal"
    return Store(
        "MinIO" if binary else "ours",
        f"EC:1, 1.5 times the size; reads have a quorum; syncs {synced}",
        [nodes.address(node) for node in nodes.all],
        pids=pids(nodes),
        nodes=nodes,
    )


def seaweedfs(stack: ExitStack, folder: Path, binary: str) -> Store:
    store = Store(
        "SeaweedFS",
        "two copies, one master; each node reads its own metadata, which can lag; no sync",
    )
    keys = dict(zip(("accessKey", "secretKey"), store.account))
    identities = {"identities": [{"name": "bench", "credentials": [keys], "actions": ["Admin"]}]}
    master = free_port()
    for node, address in enumerate(store.addresses):
        (home := folder / str(node)).mkdir(parents=True)
        (home / "s3.json").write_text(json.dumps(identities))
        options = {
            "dir": home,
            "ip": "127.0.0.1",
            "master.port": master,
            "master": node == 0,
            "master.peers": f"127.0.0.1:{master}",
            "master.defaultReplication": "001",
            "master.telemetry": "false",
            "volume.port": free_port(),
            "volume.max": 100,
            "filer.port": free_port(),
            "s3": "true",
            "s3.port": address.partition(":")[2],
            "s3.port.iceberg": 0,
            "s3.config": home / "s3.json",
        }
        store.spawn(stack, home, binary, "server", *(f"-{k}={v}" for k, v in options.items()))
        # A filer exits if it starts together with its peers.
        until("SeaweedFS", partial(listens, address))
    until("SeaweedFS", store.serves)
    return store


def garage(stack: ExitStack, folder: Path, binary: str) -> Store:
    guarantee = "three copies, of which a write awaits two; reads have a quorum, without locks; syncs data and metadata"
    store = Store("Garage", guarantee, account=("GK" + "0" * 24, "0" * 64))
    command, secret = (binary, "--config", "garage.toml"), os.urandom(32).hex()

    def run(words: str, node: int = 0) -> str:
        done = subprocess.run(
            [*command, *words.split()],
            cwd=folder / str(node),
            capture_output=True,
            text=True,
            check=True,
        )
        return done.stdout.strip()

    for node, address in enumerate(store.addresses):
        (home := folder / str(node)).mkdir(parents=True)
        (home / "garage.toml").write_text(
            GARAGE.format(rpc=f"127.0.0.1:{free_port()}", api=address, secret=secret)
        )
        store.spawn(stack, home, *command, "server")
        until("Garage", partial(listens, address))
        name = run("node id --quiet", node)
        if node:
            run(f"node connect {name}")
        run(f"layout assign --zone {node} --capacity 100G {name.partition('@')[0]}")
    run("layout apply --version 1")
    run(f"key import --yes {' '.join(store.account)}")
    run(f"key allow --create-bucket {store.account[0]}")
    until("Garage", store.serves)
    return store


def start(stack: ExitStack, folder: Path, binary: str) -> Store:
    """Start the server that the binary's name stands for."""
    kind = {"weed": seaweedfs, "garage": garage}.get(Path(binary).name, minio)
    return kind(stack, folder, binary and os.path.abspath(binary))
