# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Deny binds every account on every way, and only a trusted proxy can name the client."""

from __future__ import annotations

import http.client
import http.server
import io
import json
import threading
import zipfile
from urllib.parse import urlsplit

import pytest
import requests

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.server.regression.ways import ADMIN, WAYS, Write
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import OPTIONAL_APIS
from tests.support.replicas import link_sites, other_site
from tests.support.s3 import TAGS, VERSIONING, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "drives": 2, "fails_on": "1.5.0", "environment": OPTIONAL_APIS}
USER = ("app", SECRET)
FORCE = {"x-minio-force-delete": "true"}
ADMINISTRATION = {"x-oracle1-administration": "true"}


def denial(bucket, action, *keys, **condition):
    resources = [ARN + bucket[1:] + key for key in keys or ("", "/*")]
    statement = {"Effect": "Deny", "Principal": "*", "Action": action, "Resource": resources}
    return statement | ({"Condition": condition} if condition else {})


def deny(nodes, bucket, *arguments, **condition):
    must(nodes.set(1, bucket, "policy", document(denial(bucket, *arguments, **condition))), 204)


def post(nodes, bucket, key, fields=None, headers=None):
    client = nodes.endpoint().boto3(*USER, signature_version="s3v4")
    fields = fields or {}
    conditions = [{name: value} for name, value in fields.items() if name.startswith("x-amz-")]
    form = client.generate_presigned_post(bucket[1:], key, fields, conditions)
    with requests.Session() as session:
        session.trust_env = False
        sent = session.post(form["url"], form["fields"], files={"file": b"x"}, headers=headers)
    return sent.status_code


@fixed_by("deny-binds-everybody", **ONE)
def test_deny_binds_every_way_to_write(nodes):
    bucket, sources = nodes.bucket(versioned=True), nodes.bucket(versioned=True)
    add_user(nodes, "app")
    attach(nodes, "consoleAdmin", "app")
    for name in WAYS:
        must(nodes.put(1, f"{bucket}/{name}.bin", b"old"))
    writes = {name: Write(nodes, bucket, f"{name}.bin", b"new", sources) for name in WAYS}
    deny(nodes, bucket, "s3:PutObject", "/*.bin")
    for keys in (ROOT_USER, USER):
        for name, write in writes.items():
            write.keys = keys
            if name != "batch_job_in_parts" or keys == USER:
                assert WAYS[name](write) == 403, name
            assert nodes.get(1, write.path).body == b"old", name


@fixed_by("deny-binds-everybody", consoles=True, **ONE)
def test_deny_binds_every_account_on_every_way_to_read_and_delete(nodes):
    bucket, other = nodes.bucket(versioned=True), nodes.bucket()
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr("member", "secret")
    key = f"{bucket}/kept/a.zip"
    version = {"versionId": must(nodes.put(1, key, packed.getvalue())).version}
    add_user(nodes, "app")
    for parent in ("app", ROOT_USER[0]):
        keys = ("--access-key", f"of-{parent}"[:20], "--secret-key", SECRET)
        nodes.mc(1, "admin", "user", "svcacct", "add", "s3", parent, *keys)
    role = {"RoleArn": "arn:aws:iam:::role/any", "RoleSessionName": "any"}
    session = nodes.endpoint().boto3(*USER, service="sts").assume_role(**role)["Credentials"]
    token = {"x-amz-security-token": session["SessionToken"]}
    accounts = [(ROOT_USER, {}), (USER, {}), (("of-app", SECRET), {})]
    accounts += [((f"of-{ROOT_USER[0]}"[:20], SECRET), {})]
    accounts += [((session["AccessKeyId"], session["SecretAccessKey"]), token)]
    part = {"uploadId": nodes.begin_upload(1, f"{other}/copy"), "partNumber": "1"}
    ways = [
        ("GET", key, {}, {}),
        ("HEAD", key, {}, {}),
        ("GET", key, version, {}),
        ("GET", key, {"attributes": ""}, {"x-amz-object-attributes": "ETag"}),
        ("GET", f"{key}/member", {}, {"x-minio-extract": "true"}),
        ("PUT", f"{other}/copy", {}, {"x-amz-copy-source": key}),
        ("PUT", f"{other}/copy", part, {"x-amz-copy-source": key}),
        ("DELETE", key, {}, {}),
        ("DELETE", key, version, {}),
        ("DELETE", f"{bucket}/kept", {}, FORCE),
        ("DELETE", bucket, {}, FORCE),
    ]
    console = Console(nodes)
    deny(nodes, bucket, ["s3:GetObject", "s3:DeleteObject"], "/kept/*")
    for keys, own in accounts:
        must(nodes.request(1, "PUT", f"{bucket}/free", None, own, b"x", keys=keys))
        for method, path, query, headers in ways:
            response = nodes.request(1, method, path, query, headers | own, keys=keys)
            assert response.status == 403, (keys[0], method, path, query)
    assert nodes.delete_all(1, bucket, [("kept/a.zip", "")]).all("Code") == ["AccessDenied"]
    for method, path in (("GET", "objects/download"), ("DELETE", "objects")):
        assert not console.call(method, f"buckets{bucket}/{path}?prefix=kept/a.zip").ok
    must(nodes.delete(1, bucket, policy=""), 204)
    assert nodes.get(1, key).body == packed.getvalue()


@fixed_by("deny-binds-everybody", **ONE)
def test_root_repairs_the_policy_and_administration_reaches_only_settings(nodes):
    bucket = nodes.bucket()
    add_user(nodes, "app")
    must(nodes.put(1, f"{bucket}/key", b"x"))
    deny(nodes, bucket, "s3:*")

    def statuses(keys, headers):
        return [
            nodes.request(1, method, path, query, headers, body, keys=keys).status
            for method, path, query, body in (
                ("GET", bucket, {"policy": ""}, b""),
                ("PUT", bucket, {"versioning": ""}, VERSIONING % b"Enabled"),
                ("GET", bucket, {}, b""),
                ("GET", f"{bucket}/key", {}, b""),
            )
        ]

    assert statuses(ROOT_USER, {}) == [200, 403, 403, 403]
    assert statuses(ROOT_USER, ADMINISTRATION) == [200, 200, 403, 403]
    assert statuses(USER, ADMINISTRATION) == [403] * 4
    assert any(item.get("object") == "key" for item in nodes.heal(bucket))
    deny(nodes, bucket, "s3:*", StringEquals={"aws:principaltype": "Anonymous"})
    assert statuses(USER, {}) == [200] * 4


@fixed_by("deny-binds-everybody", **ONE)
def test_actions_and_conditions_mean_what_they_mean_on_aws(nodes):
    bucket = nodes.bucket(locked=True)
    key = f"{bucket}/key"
    add_user(nodes, "app")
    version = must(nodes.put(1, key, b"x")).version
    named = {"versionId": version}

    def status(method, path, query=None, body=b"", **headers):
        sent = {name.replace("_", "-"): value for name, value in headers.items()}
        return nodes.request(1, method, path, query, sent, body, keys=USER).status

    deny(nodes, bucket, "s3:GetObjectVersion", "/*")
    assert (status("GET", key), status("GET", key, named)) == (200, 403)
    deny(nodes, bucket, "s3:PutObjectVersionTagging", "/*")
    tagging = [status("PUT", key, {"tagging": ""} | query, TAGS % b"a") for query in ({}, named)]
    assert tagging == [200, 403]
    deny(nodes, bucket, "s3:PutObjectTagging", "/*")
    assert (status("PUT", key), status("PUT", key, x_amz_tagging="a=b")) == (200, 403)
    deny(nodes, bucket, "s3:ListBucketVersions", "")
    assert (status("GET", bucket), status("GET", bucket, {"versions": ""})) == (200, 403)
    deny(nodes, bucket, "s3:ListBucket", "")
    assert status("HEAD", bucket) == 403
    deny(nodes, bucket, "s3:GetObject", "/*", Null={"aws:Referer": "true"})
    assert (status("GET", key, Referer="https://example.com"), status("GET", key)) == (200, 403)
    deny(nodes, bucket, "s3:GetObject", "/*", StringNotEquals={"aws:username": "app"})
    assert (status("GET", key), nodes.get(1, key).status) == (200, 403)
    deny(nodes, bucket, "s3:DeleteObject", "/*", StringEquals={"s3:versionid": version})
    assert nodes.delete_all(1, bucket, [("key", version)]).all("Code") == ["AccessDenied"]
    days = {"s3:object-lock-remaining-retention-days": "10"}
    deny(nodes, bucket, "s3:PutObjectRetention", "/*", NumericGreaterThan=days)
    lock = {"x_amz_object_lock_retain_until_date": "2090-01-01T00:00:00Z"}
    assert status("PUT", key, body=b"x", x_amz_object_lock_mode="GOVERNANCE", **lock) == 403

    # A header that the policy demands: parts do not repeat it, and a form has it as a field.
    deny(nodes, bucket, "s3:PutObject", "/*", Null={"s3:x-amz-storage-class": "true"})
    demanded = {"x-amz-storage-class": "STANDARD"}
    assert status("POST", key, {"uploads": ""}) == 403
    upload = must(nodes.request(1, "POST", key, {"uploads": ""}, demanded)).one("UploadId")
    part = nodes.upload_part(1, key, upload, 1, b"x")
    assert (part.status, nodes.complete_upload(1, key, upload, part.etag).status) == (200, 200)
    # A form's HTTP headers are not signed, so one cannot stand in for a field.
    assert post(nodes, bucket, "a", {}, demanded) == 400
    assert (post(nodes, bucket, "a", demanded), post(nodes, bucket, "a", {})) == (204, 403)

    deny(nodes, bucket, "s3:PutObject", "/kept/*")
    for folder, expected in (("free", 200), ("kept", 403)):
        entries = {"x-minio-fanout-list": json.dumps({"key": f"{folder}/a"})}
        assert post(nodes, bucket, "${filename}", entries) == expected


@fixed_by("deny-binds-everybody", **ONE)
def test_policy_that_would_not_work_as_on_aws_is_rejected(nodes):
    bucket = nodes.bucket()
    for change in (
        {"Principal": {"AWS": "arn:aws:iam::123456789012:user/app"}},
        {"Principal": {"AWS": ["*", "app"]}},
        {"Principal": {"AWS": "*", "Service": "s3.amazonaws.com"}},
        {"Action": "s3:ReplicateTags"},
        {"NotPrincipal": {"AWS": "app"}},
        {"Condition": {"StringEquals": {"s3:ExistingObjectTag/keep": "yes"}}},
        {"Condition": {"StringEquals": {"aws:PrincipalArn": "app"}}},
        {"Condition": {"ForAnyValue:StringNotEquals": {"s3:RequestObjectTagKeys": "a"}}},
        {"Condition": {"NumericNotEquals": {"s3:max-keys": "1"}}},
    ):
        response = nodes.set(1, bucket, "policy", document(denial(bucket, "s3:*") | change))
        assert response.one("Code") == "MalformedPolicy", change


@fixed_by("deny-binds-everybody", **ONE)
def test_site_replication_passes_a_deny_that_binds_the_clients_of_both_sites(nodes):
    bucket = nodes.bucket(versioned=True)
    add_user(nodes, "app")
    with other_site(nodes) as site:
        link_sites(nodes, site)
        deny(nodes, bucket, "s3:*", StringNotEquals={"aws:username": "app"})
        until("the policy", lambda: site.get(1, bucket, policy="").status == 200)
        must(nodes.request(1, "PUT", f"{bucket}/key", body=b"x", keys=USER))
        assert eventually(lambda: site.request(1, "GET", bucket, keys=USER).all("Key") == ["key"])
        assert site.get(1, f"{bucket}/key").status == 403


@fixed_by("deny-binds-everybody", **ONE)
def test_iam_deny_of_an_action_on_versions_holds(nodes):
    bucket = nodes.bucket(versioned=True)
    named = {"versionId": must(nodes.put(1, f"{bucket}/key", b"x")).version}
    add_user(nodes, "app")
    actions = ["s3:ListBucketVersions", "s3:GetObjectVersionTagging"]
    denied = {"Effect": "Deny", "Action": actions, "Resource": f"{ARN}*"}
    must(add_policy(nodes, "own", document(denied)))
    attach(nodes, "own,readwrite", "app")
    found = [
        nodes.request(1, "GET", path, query, keys=USER).status
        for path, query in (
            (bucket, {}),
            (bucket, {"versions": ""}),
            (f"{bucket}/key", {"tagging": ""}),
            (f"{bucket}/key", {"tagging": ""} | named),
        )
    ]
    assert found == [200, 403, 200, 403]


class AllowsAll(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"result": true}')


@fixed_by("deny-binds-everybody", **ONE)
def test_deny_overrules_an_authorization_plugin(nodes):
    bucket = nodes.bucket()
    add_user(nodes, "app")
    deny(nodes, bucket, "s3:PutObject", "/kept")
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), AllowsAll) as plugin:
        threading.Thread(target=plugin.serve_forever, daemon=True).start()
        nodes.environment["MINIO_POLICY_PLUGIN_URL"] = f"http://127.0.0.1:{plugin.server_port}"
        nodes.restart()
        found = [nodes.request(1, "PUT", f"{bucket}/{k}", keys=USER).status for k in ("a", "kept")]
        plugin.shutdown()
    assert found == [200, 403]


@fixed_by("forced-delete-needs-permission", **ONE)
def test_forced_delete_and_batch_job_respect_iam_policies_below_their_prefix(nodes):
    bucket = nodes.bucket()
    add_user(nodes, "app")
    arn, everything = ARN + bucket[1:], {"Effect": "Allow", "Action": "s3:*", "Resource": ARN + "*"}
    jobs = {"Effect": "Allow", "Action": "admin:StartBatchJob"}

    def denied(**scope):
        return [everything, {"Effect": "Deny", "Action": "s3:DeleteObject", **scope}]

    for statements, allowed in (
        (denied(Resource=f"{arn}/docs/signed/*"), False),
        (denied(Resource=f"{ARN}*.pdf"), False),
        (denied(NotResource=[f"{arn}/docs", f"{arn}/docs/?"]), False),
        ([everything | {"Resource": [f"{arn}/docs", f"{arn}/docs/?"]}], False),
        (denied(Resource=f"{arn}/docs2/*"), True),
        (denied(NotResource=f"{arn}/docs*"), True),
        (denied(Resource=[f"{ARN}*/..", f"{ARN}*/../*"]), True),
    ):
        must(nodes.put(1, f"{bucket}/docs/signed/a.pdf", b"x"))
        must(add_policy(nodes, "own", document(jobs, *statements)))
        attach(nodes, "own", "app")
        rules = [{"type": "object", "name": "nothing"}]
        job = {"apiVersion": "v1", "bucket": bucket[1:], "prefix": "docs/", "rules": rules}
        text = json.dumps({"expire": job}).encode()
        found = (
            nodes.request(1, "POST", f"{ADMIN}/start-job", body=text, keys=USER).status,
            nodes.request(1, "DELETE", f"{bucket}/docs", None, FORCE, keys=USER).status,
            nodes.get(1, f"{bucket}/docs/signed/a.pdf").status,
        )
        assert found == ((200, 204, 404) if allowed else (403, 403, 200)), statements


def status_from(source, url, headers):
    parts = urlsplit(url)
    link = http.client.HTTPConnection(parts.netloc, timeout=20, source_address=(source, 0))
    link.request("GET", f"{parts.path}?{parts.query}", headers=headers)
    return link.getresponse().status


@fixed_by("SN-2026-018", consoles=True, **ONE)
def test_only_a_trusted_proxy_names_the_client(nodes):
    office, proxy, stranger = "127.0.0.7", "127.0.0.8", "127.0.0.9"
    proxies = nodes.directory / "proxies"
    nodes.environment["ORACLE1_TRUSTED_PROXIES_FILE"] = str(proxies)
    nodes.restart()
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", b"x"))
    add_user(nodes, "app")

    def allow(**condition):
        statement = {"Effect": "Allow", "Action": "s3:*", "Resource": f"{ARN}*"}
        must(add_policy(nodes, "own", document(statement | {"Condition": condition})))
        attach(nodes, "own", "app")

    allow(IpAddress={"aws:SourceIp": office})
    client = nodes.endpoint().boto3(*USER, signature_version="s3v4")
    signed = client.generate_presigned_url("get_object", {"Bucket": bucket[1:], "Key": "key"})
    console = Console(nodes)
    login = console.call("POST", "login", {"accessKey": "app", "secretKey": SECRET})
    login.raise_for_status()
    cookie = {"Cookie": f"token={console.web.cookies['token']}"}
    download = f"http://{console.address}/api/v1/buckets{bucket}/objects/download?prefix=key"

    def reads(source, headers):
        return [status_from(source, url, headers | cookie) == 200 for url in (signed, download)]

    claims = [{"X-Forwarded-For": office}, {"X-Real-IP": office}, {"Forwarded": f"for={office}"}]
    assert reads(office, {}) == [True, True]
    for claim in claims:
        assert reads(proxy, claim) == [False, False], claim
    assert f"{proxy} reports a client's address" in nodes.log(1)
    proxies.write_text(f"# A comment\nnonsense\n{proxy}\n192.0.2.0/24\n")
    assert eventually(lambda: reads(proxy, claims[0]) == [True, True])
    for claim in claims:
        assert reads(proxy, claim) + reads(stranger, claim) == [True, True, False, False], claim
    # A proxy that appends passes on what the client has written.
    for chain, expected in (
        (f"{office}, {stranger}", False),
        (f"{stranger},{office},192.0.2.1", True),
    ):
        assert reads(proxy, {"X-Forwarded-For": chain}) == [expected] * 2, chain
    allow(Bool={"aws:SecureTransport": "true"})
    secure = [status_from(one, signed, {"X-Forwarded-Proto": "https"}) for one in (proxy, stranger)]
    assert secure == [200, 403]
