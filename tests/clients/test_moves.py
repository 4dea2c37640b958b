# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real clients share a few large keys while a decommission is interrupted and resumed."""

from __future__ import annotations

import contextlib
import hashlib
import io
import itertools
import json
import os
import random
import subprocess
import time
from collections import Counter

import pytest
from boto3.exceptions import Boto3Error
from botocore.exceptions import BotoCoreError, ClientError

from tests.clients.test_clients import installed, node_modules  # noqa: F401 a fixture
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.load import repeating
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.packages import program
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
SIZE, POOLS = 18 << 20, "/minio/admin/v3/pools"
UPLOAD = """
const [port, bucket, key, file] = process.argv.slice(1);
const {ACCESS: accessKey, SECRET: secretKey} = process.env;
const place = {endPoint: "127.0.0.1", port: Number(port), useSSL: false, partSize: 5 << 20};
new (require("minio").Client)({...place, accessKey, secretKey}).fPutObject(bucket, key, file);
"""


class Clients:
    """Each version is one random block, repeated. All have one size, so that a resumed download can mix them."""

    def __init__(self, nodes, modules):
        self.nodes, self.s3, self.numbers = nodes, nodes.endpoint(2).boto3(), itertools.count()
        self.buckets = [nodes.bucket()[1:], nodes.bucket(versioned=True)[1:]]
        self.places = list(itertools.product(self.buckets, "abc"))
        self.blocks, self.versions, self.wrong, self.done = set(), {}, [], Counter()
        self.programs = {name: program(name, name) for name in ("rclone", "wget")}
        remote = {
            "TYPE": "s3",
            "PROVIDER": "Minio",
            "ENDPOINT": nodes.url(3),
            "ACCESS_KEY_ID": ACCESS_KEY,
            "SECRET_ACCESS_KEY": SECRET_KEY,
        }
        self.environment = {
            **{f"RCLONE_CONFIG_S3_{name}": value for name, value in remote.items()},
            "HOME": str(nodes.directory),
            "NODE_PATH": str(modules),
            "ACCESS": ACCESS_KEY,
            "SECRET": SECRET_KEY,
            "AWS_EC2_METADATA_DISABLED": "true",
        }

    def body(self):
        self.blocks.add(block := os.urandom(1024))
        return block * (SIZE // 1024)

    def run(self, name, *arguments):
        command = [self.programs.get(name, name), *map(str, arguments)]
        return not subprocess.run(command, env=self.environment, capture_output=True).returncode

    def check(self, client, body):
        self.done[client] += 1
        if body[:1024] not in self.blocks or body != body[:1024] * (SIZE // 1024):
            self.wrong.append(f"{client} read {len(body)} bytes that nobody wrote")

    def boto3_upload(self, bucket, key, _file=None):
        self.s3.upload_fileobj(io.BytesIO(self.body()), bucket, key)
        self.done["boto3 upload"] += 1

    def minio_js_upload(self, bucket, key, file):
        file.write_bytes(self.body())
        port = self.nodes.address(2).partition(":")[2]
        self.done["minio-js"] += self.run(
            installed("node", "nodejs"), "-e", UPLOAD, port, bucket, key, file
        )

    def wget(self, bucket, key, file):
        url = self.s3.generate_presigned_url("get_object", {"Bucket": bucket, "Key": key})
        if self.run("wget", "--limit-rate=2m", "--waitretry=1", "-O", file, url):
            self.check("wget", file.read_bytes())

    def rclone(self, bucket, key, file):
        if self.run("rclone", "copyto", "--bwlimit=2M", f"s3:{bucket}/{key}", file):
            self.check("rclone", file.read_bytes())

    def boto3_download(self, bucket, key, _file=None, **version):
        got = self.s3.get_object(Bucket=bucket, Key=key, **version)
        self.check("boto3", body := got["Body"].read())
        digest = hashlib.sha256(body).digest()
        if "VersionId" in got and self.versions.setdefault(got["VersionId"], digest) != digest:
            self.wrong.append(f"the version {got['VersionId']} has changed its bytes")

    def read_all_versions(self):
        listed = self.s3.list_object_versions(Bucket=self.buckets[1])["Versions"]
        for one in listed:
            self.boto3_download(self.buckets[1], one["Key"], VersionId=one["VersionId"])
        return {one["VersionId"] for one in listed}

    def work(self, client):
        file = self.nodes.directory / f"file{next(self.numbers)}"
        with contextlib.suppress(Boto3Error, BotoCoreError, ClientError):
            client(*random.choice(self.places), file)
        file.unlink(missing_ok=True)


def test_each_read_is_one_written_version_while_a_move_is_interrupted(tmp_path, node_modules):  # noqa: F811
    with Nodes(tmp_path, pools=2, environment=NO_SCANNER) as nodes:
        clients = Clients(nodes, node_modules)
        for place in clients.places * 3:
            clients.boto3_upload(*place)
        before = clients.read_all_versions()
        # The pool with more of the data.
        index = max(
            (0, 1), key=lambda n: len(list(tmp_path.glob(f"pool{n + 1}-*/bucket-*/*/*/part.1")))
        )

        def pool():
            return json.loads(must(nodes.get(2, f"{POOLS}/list")).body)[index]

        def change(action):
            return nodes.request(1, "POST", f"{POOLS}/{action}", {"pool": pool()["cmdline"]})

        ways = "boto3_upload minio_js_upload wget rclone boto3_download".split()
        with repeating(clients.work, [getattr(clients, way) for way in ways], 2):
            must(change("decommission"))
            target = f"pool{2 - index}-node2-*/.minio.sys/multipart/*/*/*/part.1"
            until("an upload in the other pool", lambda: any(tmp_path.glob(target)), 120)
            must(change("cancel"))
            time.sleep(10)
            must(change("decommission"))
            time.sleep(1)
            nodes.kill(1)
            time.sleep(15)
            nodes.start(1)
            until("the end of the move", lambda: pool()["decommissionInfo"]["complete"], 400)
        assert before <= clients.read_all_versions()
        assert clients.wrong == []
        assert all(clients.done[name] for name in ("minio-js", "wget", "rclone")), clients.done
