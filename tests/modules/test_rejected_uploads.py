# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A large upload that a node rejects before the end of its body gets that error, through the load balancer and directly."""

from __future__ import annotations

import contextlib
import http.client
import io
import re
import shutil
import ssl
import time
import urllib.parse
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
import requests
from botocore.exceptions import BotoCoreError, ClientError

from tests.releases import installed
from tests.server.regression.test_quotas import limit
from tests.server.regression.test_write_policies import document, statement
from tests.support.collection.nginx import nginx, rendered
from tests.support.endpoint import NO_RETRIES, ROOT_USER, Endpoint
from tests.support.ldap import certificates
from tests.support.mc import mc
from tests.support.network import free_port, listens
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
# nginx buffers the first size for a retry, and streams the second, which exceeds all socket buffers.
BODIES = bytes(1_000_000), bytes(40_000_000)
QUOTA = "XMinioAdminBucketQuotaExceeded"


@dataclass
class Site:
    """The S3 API and the console, of the load balancer or of one node. `errors` is nginx's error log."""

    s3: Endpoint
    console: str
    errors: Path

    def web(self) -> requests.Session:
        web = requests.Session()
        web.trust_env, web.verify = False, self.s3.ca or True
        return web

    def log_in(self) -> requests.Session:
        web, login = self.web(), {"accessKey": ROOT_USER[0], "secretKey": ROOT_USER[1]}
        web.post(f"{self.console}/api/v1/login", json=login, timeout=60).raise_for_status()
        return web


@pytest.fixture(scope="module", params=["plain", "TLS"])
def sites(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[str, Site]]:
    folder, port, console = tmp_path_factory.mktemp("rejected"), free_port(), free_port()
    variables: dict[str, Any] = {"minio_lb_console_port": console}
    certs = folder / "certs" if request.param == "TLS" else None
    if certs:
        (certs / "CAs").mkdir(parents=True)
        certificates(folder)
        names = {"ca.crt": "CAs/ca.crt", "server.crt": "public.crt", "server.key": "private.key"}
        for name, target in names.items():
            shutil.copy(folder / name, certs / target)
        variables |= {
            "minio_tls_source": "private_ca",
            "minio_tls_dir": str(certs),
            "minio_tls_shared_name": "localhost",
        }
    with Nodes(folder / "nodes", consoles=True, certs=certs) as nodes:
        for bucket in ("/open", "/full", "/denied"):
            must(nodes.put(1, bucket, b""))
        must(nodes.put(1, "/open/taken", b"x"))
        limit(nodes, "/full", 100_000)
        denial = statement("Deny", "s3:PutObject", "/denied/*") | {"Principal": "*"}
        must(nodes.set(1, "/denied", "policy", document(denial)))
        text = rendered(
            folder, [f"127.0.0.{node}:1" for node in nodes.all], port, installed(), **variables
        )
        for node in nodes.all:
            text = text.replace(f"server 127.0.0.{node}:1 ", f"server {nodes.address(node)} ")
            text = text.replace(f"server 127.0.0.{node}:9011 ", f"server {nodes.consoles[node]} ")
        until("the consoles", lambda: all(map(listens, nodes.consoles.values())))
        direct, scheme = nodes.endpoint(), "https" if certs else "http"
        with nginx(folder, text, port) as balancer:
            errors = folder / "errors"
            yield {
                "nginx": Site(
                    replace(direct, url=balancer.url), f"{scheme}://127.0.0.1:{console}", errors
                ),
                "node": Site(direct, f"{scheme}://{nodes.consoles[1]}", errors),
            }


@pytest.fixture(params=["nginx", "node"])
def site(request: pytest.FixtureRequest, sites: dict[str, Site]) -> Iterator[Site]:
    """The test fails if nginx has logged a failure of a node meanwhile."""
    chosen = sites[request.param]
    chosen.errors.write_text("")
    yield chosen
    assert not re.findall(r".*\[(?:error|crit)\].*upstream.*", chosen.errors.read_text())


def code(text: str) -> str:
    return found[1] if (found := re.search(r"<Code>(\w+)", text)) else text[:80]


def repeated(upload: Callable[[bytes], str]) -> set[str]:
    """Return the distinct results of concurrent uploads of each size."""

    def attempt(body: bytes) -> str:
        try:
            return upload(body)
        except ClientError as error:
            return str(error.response["Error"]["Code"])
        except (OSError, BotoCoreError, http.client.HTTPException) as error:
            return type(error).__name__

    with ThreadPoolExecutor(4) as pool:
        return set(pool.map(attempt, BODIES * 3))


def send(site: Site, url: str, body: Any, **headers: str) -> str:
    """PUT the whole body, and only then read the response, as most HTTP libraries do."""
    target = urllib.parse.urlsplit(url)
    client = (
        http.client.HTTPSConnection(
            target.netloc, timeout=60, context=ssl.create_default_context(cafile=site.s3.ca)
        )
        if site.s3.ca
        else http.client.HTTPConnection(target.netloc, timeout=60)
    )
    with contextlib.closing(client):
        client.request("PUT", f"{target.path}?{target.query}", body, headers)
        return code(client.getresponse().read().decode())


@pytest.mark.parametrize("expect", [True, False], ids=["Expect", "no Expect"])
def test_boto3_gets_the_error_of_a_put_and_of_a_part(site: Site, expect: bool) -> None:
    """With TLS, boto3 sends aws-chunked bodies without a Content-Length."""
    root, wrong = (site.s3.boto3("", secret, retries=NO_RETRIES) for secret in ("", "is-wrong"))
    for client in () if expect else (root, wrong):
        client.meta.events.register(
            "before-sign.s3", lambda request, **_: request.headers.__delitem__("Expect")
        )
    begun = root.create_multipart_upload(Bucket="full", Key="key")["UploadId"]
    cases = [
        (QUOTA, root.put_object, {"Bucket": "full"}),
        ("AccessDenied", root.put_object, {"Bucket": "denied"}),
        ("SignatureDoesNotMatch", wrong.put_object, {}),
        ("NoSuchBucket", root.put_object, {"Bucket": "missing"}),
        ("PreconditionFailed", root.put_object, {"Key": "taken", "IfNoneMatch": "*"}),
        (QUOTA, root.upload_part, {"Bucket": "full", "UploadId": begun, "PartNumber": 1}),
        ("NoSuchUpload", root.upload_part, {"UploadId": begun, "PartNumber": 1}),
    ]
    found = [
        repeated(
            lambda body, call=call, what=what: str(
                call(**{"Bucket": "open", "Key": "key", **what}, Body=io.BytesIO(body))
            )
        )
        for _error, call, what in cases
    ]
    assert found == [{error} for error, _call, _what in cases]


@pytest.mark.parametrize(
    "headers",
    [{}, {"Expect": "100-continue"}, {"Connection": "close"}],
    ids=["keep-alive", "Expect", "close"],
)
def test_client_that_reads_only_after_its_body_gets_the_error(
    site: Site, headers: dict[str, str]
) -> None:
    s3 = site.s3.boto3(signature_version="s3v4")
    full, expired = (
        s3.generate_presigned_url("put_object", {"Bucket": bucket, "Key": "key"}, seconds)
        for bucket, seconds in (("full", 600), ("open", 1))
    )
    found = [repeated(lambda body: send(site, full, body, **headers))]
    time.sleep(2)
    found.append(repeated(lambda body: send(site, expired, body, **headers)))
    found.append(repeated(lambda body: send(site, full, iter([body]), **headers)))
    assert found == [{QUOTA}, {"AccessDenied"}, {"MissingContentLength"}]


def test_mc_gets_the_error(site: Site, tmp_path: Path) -> None:
    """Without TLS, mc sends signed chunks."""
    if site.s3.ca:
        shutil.copytree(Path(site.s3.ca).parent, tmp_path / ".mc/certs/CAs")
    (tmp_path / "file").write_bytes(BODIES[-1])
    for bucket, message in (("full", "quota exceeded"), ("denied", "Insufficient permissions")):
        for options in ([], ["--disable-multipart"]):
            command = "cp", "--json", *options, str(tmp_path / "file"), f"s3/{bucket}/key"
            assert message in mc(tmp_path, {"s3": site.s3.url}, *command, timeout=120, check=False)


def test_form_upload_gets_the_error(site: Site) -> None:
    def post(bucket: str, secret: str = "", **options: Any) -> set[str]:
        s3 = site.s3.boto3("", secret, signature_version="s3v4")
        form = s3.generate_presigned_post(bucket, "key", **options)
        return repeated(
            lambda body: code(
                site.web().post(form["url"], form["fields"], files={"file": body}, timeout=60).text
            )
        )

    assert [
        post("full"),
        post("denied"),
        post("open", "is-wrong"),
        post("open", Conditions=[["content-length-range", 0, 1000]]),
    ] == [{QUOTA}, {"AccessDenied"}, {"SignatureDoesNotMatch"}, {"EntityTooLarge"}]


def test_console_reports_the_error_and_serves_other_requests_meanwhile(site: Site) -> None:
    cookies, others = site.log_in().cookies, Counter[int]()

    def upload(bucket: str) -> set[str]:
        def post(body: bytes) -> str:
            url, web = f"{site.console}/api/v1/buckets", site.web()
            answer = web.post(
                f"{url}/{bucket}/objects/upload?prefix=key",
                files={str(len(body)): ("key", body)},
                cookies=cookies,
                timeout=60,
            )
            others[web.get(url, cookies=cookies, timeout=60).status_code] += 1
            # The page shows this field.
            shown = re.search(r'"detailedMessage":"([^"]*)', answer.text)
            return f"{answer.status_code} {shown[1] if shown else answer.text[:80]}"

        return repeated(post)

    assert [upload(bucket) for bucket in ("full", "denied", "missing", "open")] == [
        {"400 Bucket quota exceeded"},
        {"403 Access Denied."},
        {"404 The specified bucket does not exist"},
        {"200 "},
    ]
    assert set(others) == {200}
    site.log_in()
