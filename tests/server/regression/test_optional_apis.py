# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""S3 Select, fan-out uploads and ZIP browsing are off, until each is switched on."""

from __future__ import annotations

import io
import json
import zipfile

import pytest
import requests

from tests.server.regression.test_select import query
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must

pytestmark = pytest.mark.nightly
EXTRACT = {"x-minio-extract": "true"}


def fan_out(nodes, bucket):
    client = nodes.endpoint().boto3(signature_version="s3v4")
    fields = {"x-minio-fanout-list": json.dumps({"key": "copies/a"})}
    allowed = [["starts-with", "$x-minio-fanout-list", ""]]
    form = client.generate_presigned_post(bucket[1:], "copies/${filename}", fields, allowed)
    with requests.Session() as session:
        session.trust_env = False
        sent = session.post(form["url"], form["fields"], files={"file": b"x"})
    return Response(sent.status_code, {}, sent.content)


def use_all(nodes, bucket):
    """Send each kind of request to each optional API."""
    listing = {"list-type": "2", "prefix": "a.zip/"}
    return {
        "select": [query(nodes, f"{bucket}/a.csv", "select * from s3object")],
        "fanout": [fan_out(nodes, bucket)],
        "zip": [
            nodes.request(1, "GET", f"{bucket}/a.zip/member", None, EXTRACT),
            nodes.request(1, "GET", bucket, listing, EXTRACT),
            nodes.request(1, "HEAD", f"{bucket}/a.zip/member", None, EXTRACT),
        ],
    }


def filled(nodes):
    bucket = nodes.bucket()
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr("member", "text")
    must(nodes.request(1, "PUT", f"{bucket}/a.zip", None, EXTRACT, packed.getvalue()))
    must(nodes.put(1, f"{bucket}/a.csv", b"1,2\n"))
    return bucket


@fixed_by("optional-apis", fails_on="2.0.0", gate=True, count=1, drives=2)
def test_each_api_gets_501_until_it_is_listed(nodes: Nodes) -> None:
    bucket = filled(nodes)
    for listed in ([], ["zip"], ["fanout", "select"]):
        if listed:
            nodes.environment["ORACLE1_OPTIONAL_APIS"] = ",".join(listed)
            nodes.restart()
        for name, responses in use_all(nodes, bucket).items():
            assert {one.status for one in responses} == {200 if name in listed else 501}, name
            advice = f"add {name} to minio_server_optional_apis"
            assert name in listed or advice in responses[0].one("Message")
        # The header alone asks for nothing.
        assert nodes.request(1, "GET", f"{bucket}/a.zip", None, EXTRACT).body.startswith(b"PK")
        assert ("copies/a" in nodes.list(1, bucket).all("Key")) == ("fanout" in listed)
