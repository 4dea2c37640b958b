# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A batch job acts on the objects that meet all conditions of its filter, and on no others."""

from __future__ import annotations

import json
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest

from tests.server.regression.ways import ADMIN
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ENVIRONMENT = {
    "MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}=",
    "MINIO_COMPRESSION_ENABLE": "on",
    "MINIO_COMPRESSION_EXTENSIONS": ".log",
}
ONE = {"count": 1, "drives": 3, "fails_on": "1.5.0", "environment": ENVIRONMENT}
OBJECTS = {
    "all": {"x_amz_tagging": "a=1&b=2", "x_amz_meta_m": "one"},
    "tags": {"x_amz_tagging": "a=1&b=2"},
    "tag": {"x_amz_tagging": "a=1", "content_type": "image/png"},
    "meta": {"x_amz_meta_m": "one", "content_type": "image/png"},
    "reduced": {"x_amz_storage_class": "REDUCED_REDUNDANCY"},
}
A, B = {"key": "a", "value": "1"}, {"key": "B", "value": "*"}
M, IMAGE = {"key": "x-amz-meta-m", "value": "o?e"}, {"key": "content-type", "value": "image/*"}
STANDARD = {"key": "x-amz-storage-class", "value": "STANDARD"}
PAST = "2020-01-01T00:00:00Z"
FILTERS = [
    ({"tags": [A]}, {"all", "tags", "tag"}),
    ({"tags": [A, B]}, {"all", "tags"}),
    ({"metadata": [M]}, {"all", "meta"}),
    ({"metadata": [M, IMAGE]}, {"meta"}),
    ({"tags": [A], "metadata": [M]}, {"all"}),
    ({"metadata": [STANDARD]}, set(OBJECTS) - {"reduced"}),
    ({"tags": [A], "olderThan": "1h"}, set()),
    ({"createdBefore": PAST}, set()),
]
REPLICATE = [({"createdAfter": PAST, "newerThan": "1h"}, set(OBJECTS))]


def start(nodes: Nodes, kind: str, **job: Any) -> Response:
    text = json.dumps({kind: {"apiVersion": "v1", **job}})
    return nodes.request(1, "POST", f"{ADMIN}/start-job", body=text.encode())


def finish(nodes: Nodes, kind: str, **job: Any) -> dict[str, Any]:
    name = json.loads(must(start(nodes, kind, **job)).body)["id"]

    def status() -> dict[str, Any]:
        answer = nodes.get(1, f"{ADMIN}/status-job", jobId=name)
        return json.loads(answer.body).get("LastMetric", {})

    until("the job", lambda: any(map(status().get, ("complete", "failed"))), 60)
    return status()


def filled(nodes: Nodes, **headers: str) -> str:
    bucket = nodes.bucket()
    for key, own in OBJECTS.items():
        must(nodes.put(1, f"{bucket}/{key}", b"x", **own, **headers))
    return bucket


def keys(nodes: Nodes, bucket: str) -> set[str]:
    return set(must(nodes.list(1, bucket)).all("Key"))


def replicate(nodes: Nodes, source: str, remote: str, wanted: Any, **place: Any) -> tuple[str, Any]:
    """Copy a bucket to a new one, with `remote` as the side that is reached through the S3 API."""
    target = nodes.bucket()
    job = {
        "source": {"type": "minio", "bucket": source[1:]},
        "target": {"type": "minio", "bucket": target[1:], "prefix": place.pop("prefix", "")},
        "flags": {"filter": wanted, "retry": {"attempts": 1, "delay": "1ms"}},
    }
    login = dict(zip(("accessKey", "secretKey"), ROOT_USER))
    job[remote] |= {"endpoint": nodes.url(1), "credentials": login, **place}
    return target, finish(nodes, "replicate", **job)


@pytest.mark.parametrize("remote", ["source", "target"])
@fixed_by("batch-filters", **ONE)
def test_job_copies_what_meets_all_conditions(nodes: Nodes, remote: str) -> None:
    source = filled(nodes)
    for kind in ("minio", "s3"):
        for wanted, meant in FILTERS + REPLICATE:
            target, status = replicate(nodes, source, remote, wanted, type=kind)
            assert (keys(nodes, target), status["complete"]) == (meant, True), (kind, wanted)


@fixed_by("batch-filters", **ONE)
def test_push_to_s3_with_a_tag_copies_no_old_version(nodes: Nodes) -> None:
    source = nodes.bucket(versioned=True)
    must(nodes.put(1, f"{source}/deleted", b"x", x_amz_tagging="a=1"))
    must(nodes.delete(1, f"{source}/deleted"))
    target, _status = replicate(nodes, source, "target", {"tags": [A]}, type="s3")
    assert keys(nodes, target) == set()


@fixed_by("batch-filters", **ONE)
def test_job_expires_what_meets_all_conditions(nodes: Nodes) -> None:
    for wanted, meant in FILTERS:
        bucket = filled(nodes)
        finish(nodes, "expire", bucket=bucket[1:], rules=[{"type": "object", **wanted}])
        assert set(OBJECTS) - keys(nodes, bucket) == meant, wanted


@fixed_by("batch-filters", **ONE)
def test_expiry_compares_the_size_that_clients_see(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/large.log", b"x" * 100_000))
    must(nodes.put(1, f"{bucket}/small", b"x" * 1000, x_amz_server_side_encryption="AES256"))
    rules = [{"type": "object", "size": {"lessThan": "1001"}}]
    finish(nodes, "expire", bucket=bucket[1:], rules=rules)
    assert keys(nodes, bucket) == {"large.log"}


@fixed_by("batch-filters", **ONE)
def test_job_rotates_what_meets_all_conditions(nodes: Nodes) -> None:
    by_key = [
        ({"kmskey": "key", "tags": [A, B]}, {"all", "tags"}),
        ({"kmskey": "other"}, set()),
        ({"kmskeyid": "other"}, set()),
    ]
    for wanted, meant in FILTERS + REPLICATE + by_key:
        bucket = filled(nodes, x_amz_server_side_encryption="AES256")
        files = {key: nodes.file(1, f"{bucket}/{key}/xl.meta") for key in OBJECTS}
        before = {key: file.read_bytes() for key, file in files.items()}
        job = {"bucket": bucket[1:], "encryption": {"type": "sse-s3"}, "flags": {"filter": wanted}}
        finish(nodes, "keyrotate", **job)
        assert {key for key in files if files[key].read_bytes() != before[key]} == meant, wanted


@fixed_by("batch-filters", **ONE)
def test_job_with_a_field_that_it_would_ignore_is_rejected(nodes: Nodes) -> None:
    bucket = filled(nodes)
    for job, words in [
        ({"rules": [{"type": "object", "olderthan": "7d"}]}, "expire.rules.olderthan is not a"),
        ({"rules": [{"type": "object"}], "prefixes": ["tmp/"]}, "expire.prefixes is not a"),
        ({"rules": [{"type": "object", "olderThan": "-7d"}]}, "olderThan is -7d"),
        ({"rules": [{"type": "object", "tags": []}]}, "tags is empty"),
        ({"rules": [{"type": "object", "name": ""}]}, "name is empty"),
        ({"rules": [{"type": "object", "purge": {"retainVersions": None}}]}, "retainVersions is"),
        ({"rules": [{"type": "object"}], "prefix": None}, "prefix is empty"),
        ({"rules": [{"type": "object", "tags": {"a": "b"}}]}, "cannot unmarshal"),
    ]:
        refusal = start(nodes, "expire", bucket=bucket[1:], **job)
        assert refusal.status == 400 and words in refusal.body.decode()


class Foreign(BaseHTTPRequestHandler):
    """An S3 service with the key `/key`, which MinIO cannot have. It denies reading tags."""

    def do_GET(self) -> None:
        body = b"x"
        if "location" in self.path:
            body = b"<LocationConstraint/>"
        elif "versioning" in self.path:
            body = b"<VersioningConfiguration/>"
        elif "list-type" in self.path:
            item = b"<Contents><Key>%s</Key><ETag>11</ETag><Size>1</Size>"
            item += b"<LastModified>2020-01-01T00:00:00Z</LastModified></Contents>"
            body = b"<ListBucketResult>%s</ListBucketResult>" % (item % b"/key" + item % b"other")
        self.send_response(403 if "tagging" in self.path else 200)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Last-Modified", self.date_time_string(time.time()))
        self.send_header("ETag", '"11"')
        self.end_headers()
        self.wfile.write(body * (self.command == "GET"))

    do_HEAD = do_GET


@pytest.fixture
def foreign():
    with HTTPServer(("127.0.0.1", 0), Foreign) as service:
        threading.Thread(target=service.serve_forever).start()
        yield {"type": "s3", "endpoint": f"http://127.0.0.1:{service.server_port}"}
        service.shutdown()


@fixed_by("batch-filters", **ONE)
def test_pull_fails_if_it_may_not_read_the_tags_of_its_filter(nodes: Nodes, foreign) -> None:
    _target, status = replicate(nodes, "/foreign", "source", {"tags": [A]}, **foreign)
    assert status["failed"]


@fixed_by("slash-replaces-nothing", **ONE)
def test_pull_below_a_prefix_does_not_drop_a_leading_slash(nodes: Nodes, foreign) -> None:
    target, status = replicate(nodes, "/foreign", "source", {}, prefix="copy", **foreign)
    assert (keys(nodes, target), status["failed"]) == ({"copy/other"}, True)
