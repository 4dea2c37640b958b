# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No other spelling reaches a bucket, a key or an ID, and no request reaches the server's own files."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import random
import re
import tarfile
import uuid
import zipfile
from collections.abc import Iterator
from urllib.parse import quote

import pytest
import requests

from tests.server.regression.names import (
    ONE_SERVER,
    Field,
    accepted,
    admin,
    assert_none,
    reached,
    spellings,
)
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, Response, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
MARK = "only-in-the-original"
UNPACK = {"x-amz-meta-snowball-auto-extract": "true"}


def archive(name: str) -> bytes:
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w") as tar:
        tar.addfile(tarfile.TarInfo(name), io.BytesIO())
    return packed.getvalue()


def copy_fields(nodes: Nodes, source: str) -> dict[str, Field]:
    """The name takes the place of {} in the source."""
    target = f"{nodes.bucket()}/copy"
    part = {"uploadId": nodes.begin_upload(1, target), "partNumber": "1"}

    def copy(name: str, query: dict[str, str]) -> Response:
        header = {"x-amz-copy-source": quote(source.format(name))}
        return nodes.request(1, "PUT", target, query, header)

    return {
        "copy source": lambda name: copy(name, {}),
        "part source": lambda name: copy(name, part),
    }


def key_fields(nodes: Nodes, bucket: str) -> dict[str, Field]:
    source = f"{nodes.bucket()}/source"
    must(nodes.put(1, source, b"other"))
    client = nodes.endpoint().boto3(signature_version="s3v4")

    def url(method: str, what: str = "", body: bytes = b"", **headers: str) -> Field:
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        query = {what: ""} if what else {}
        return lambda key: nodes.request(1, method, f"{bucket}/{key}", query, named, body)

    def form(key: str) -> Response:
        signed = client.generate_presigned_post(bucket[1:], key)
        with requests.Session() as session:
            session.trust_env = False
            answer = session.post(signed["url"], signed["fields"], files={"file": b"other"})
        return Response(answer.status_code, {}, answer.content)

    def multipart(key: str) -> Response:
        path = f"{bucket}/{key}"
        upload = nodes.request(1, "POST", path, {"uploads": ""}).one("UploadId")
        etag = nodes.upload_part(1, path, upload, 1, b"other").etag
        return nodes.complete_upload(1, path, upload, etag)

    return {
        "GET": url("GET"),
        "HEAD": url("HEAD"),
        "attributes": url("GET", "attributes", x_amz_object_attributes="ETag"),
        "get tags": url("GET", "tagging"),
        **copy_fields(nodes, bucket + "/{}"),
        "put tags": url("PUT", "tagging", TAGS % b"other"),
        "delete tags": url("DELETE", "tagging"),
        "legal hold": url("PUT", "legal-hold", LEGAL_HOLD),
        "PUT": url("PUT", body=b"other"),
        "copy target": url("PUT", x_amz_copy_source=source),
        "multipart": multipart,
        "form": form,
        "DELETE": url("DELETE"),
        "bulk delete": lambda key: nodes.delete_all(1, bucket, [(key, "")]),
    }


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_no_other_spelling_reaches_a_key(nodes: Nodes) -> None:
    faults: list[str] = []
    for key, stored in (("dir/key", "dir/key"), ("dir/folder/", "dir/folder__XLDIR__")):
        bucket = nodes.bucket(locked=True)
        put = must(nodes.put(1, f"{bucket}/{key}", MARK.encode(), x_amz_tagging=f"tag={MARK}"))
        # Without a dot segment, a leading slash is a documented way to write a key.
        names = [name for name in spellings(key) if name[0] != "/" or "./" in name]
        files = [nodes.file(1, f"{bucket}/{stored}/xl.meta")]
        faults += reached(key_fields(nodes, bucket), names, files, (MARK, put.etag.strip('"')))
    too_long = "/".join(["long" * 50] * 6)
    writes = ("PUT", "copy target", "multipart", "form")
    fields = key_fields(nodes, bucket)
    assert_none([*faults, *accepted({title: fields[title] for title in writes}, [too_long])])


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_an_archive_stays_below_its_prefix(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for key in ("key", "below/folder/"):
        must(nodes.put(1, f"{bucket}/{key}", b"original"))

    def unpack(member: str, prefix: str = "below", **headers: str) -> Response:
        headers |= UNPACK | {"x-amz-meta-minio-snowball-prefix": prefix}
        return nodes.put(1, f"{bucket}/archive.tar", archive(member), **headers)

    fields: dict[str, Field] = {
        "member": unpack,
        "tolerant member": lambda name: unpack(
            name, x_amz_meta_minio_snowball_ignore_errors="true"
        ),
        "prefix": lambda name: unpack("key", f"below/{name.removesuffix('key')}"),
    }
    names = [name for name in spellings("key") if name.isprintable() and name == name.strip()]
    files = list(nodes.file(1, bucket).rglob("xl.meta"))
    assert_none(reached(fields, [*names, "x/../../key", "folder__XLDIR__"], files))
    for member, key in (("./a", "a"), ("b//c", "b/c"), ("d..e/..f", "d..e/..f")):
        assert unpack(member).status == nodes.get(1, f"{bucket}/below/{key}").status == 200


def bucket_fields(nodes: Nodes, key: str) -> dict[str, Field]:
    account = dict(zip(("accessKey", "secretKey"), ROOT_USER))
    remote = {"type": "minio", "endpoint": nodes.url(1), "credentials": account}
    remote["bucket"] = nodes.bucket()[1:]

    def job(kind: str, **definition: object) -> Response:
        return admin(nodes, "POST", "start-job", {kind: {"apiVersion": "v1", **definition}})

    def imported(bucket: str) -> Response:
        with zipfile.ZipFile(packed := io.BytesIO(), "w") as members:
            members.writestr(f"{bucket}/tagging.xml", TAGS % b"imported")
        answer = admin(nodes, "PUT", "import-bucket-metadata", packed.getvalue())
        return Response(400, {}, b"") if b'"error":"' in answer.body else answer

    def parameter(method: str, route: str, body: object = None, **query: str) -> Field:
        # mc passes on one trailing slash.
        return lambda bucket: admin(nodes, method, route, body, bucket=f"{bucket}/", **query)

    rules = [{"type": "object", "olderThan": "10000h"}]
    return {
        "GET": lambda bucket: nodes.get(1, f"/{bucket}/{key}"),
        "listing": lambda bucket: nodes.list(1, f"/{bucket}"),
        **copy_fields(nodes, "/{}/" + key),
        "expiry job": lambda bucket: job("expire", bucket=bucket, rules=rules),
        "rotation job": lambda bucket: job(
            "keyrotate", bucket=bucket, encryption={"type": "sse-s3"}
        ),
        "push job": lambda bucket: job(
            "replicate", source={"type": "minio", "bucket": bucket, "prefix": "none"}, target=remote
        ),
        "pull job": lambda bucket: job(
            "replicate", source=remote, target={"type": "minio", "bucket": bucket}
        ),
        "import": imported,
        "export": parameter("GET", "export-bucket-metadata"),
        "get quota": parameter("GET", "get-bucket-quota"),
        "set quota": parameter("PUT", "set-bucket-quota", {"quota": 0}),
        "targets": parameter("GET", "list-remote-targets", type=""),
        "backlog": parameter("GET", "replication/mrf"),
        "users": parameter("GET", "list-users"),
        "site's bucket": parameter(
            "PUT", "site-replication/peer/bucket-ops", operation="purge-deleted-bucket"
        ),
    }


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_no_field_takes_a_path_or_a_system_volume_for_a_bucket(nodes: Nodes) -> None:
    key, bucket = "config/config.json", nodes.bucket()[1:]
    must(nodes.put(1, f"/{bucket}/{key}", b"content"))
    fields = bucket_fields(nodes, key)
    system = [".minio.sys", ".minio.sys/config", ".minio.sys/buckets", ".minio.sysx"]
    faults = list(accepted(fields, [*system, *spellings(".minio.sys"), f"{bucket}/../.minio.sys"]))
    # In a URL, these are a bucket and the start of a key.
    in_url = ("GET", "listing", "copy source", "part source")
    others = {title: field for title, field in fields.items() if title not in in_url}
    paths = [name for name in spellings(bucket) if "/" in name]
    assert_none([*faults, *accepted(others, [*paths, f"{bucket}/config"])])
    usual = ("GET", "copy source", "expiry job", "push job", "import", "export", "set quota")
    assert [title for title in usual if fields[title](bucket).status != 200] == []


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_inspection_stays_on_the_drive(nodes: Nodes) -> None:
    (nodes.directory / "outside" / "folder").mkdir(parents=True)

    def size(file: str) -> int:
        return len(must(admin(nodes, "GET", "inspect-data", volume=".minio.sys", file=file)).body)

    # The archive is encrypted, so its size tells whether it has further members.
    assert size("**../**../outside/folder") <= size("**../**../outside/absent") + 20
    assert size("config/**") > size("absent/**") + 200


def encoded(text: str) -> str:
    return base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")


def upload_faults(nodes: Nodes) -> Iterator[str]:
    path, own = f"{nodes.bucket()}/key", f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, path)
    etag = must(nodes.upload_part(1, path, upload, 1, b"part")).etag
    cluster, _, folder = base64.urlsafe_b64decode(upload + "==").decode().partition(".")
    hashed = hashlib.sha256(path[1:].encode()).hexdigest()
    files = [f for f in nodes.file(1, f".minio.sys/multipart/{hashed}").rglob("*") if f.is_file()]
    aliases = [encoded(f"{cluster}.{name}") for name in ("", "/", *spellings(folder))]
    aliases += [encoded(f"other.{folder}"), folder, f"{upload}\n"]
    foreign = [upload, *(encoded(f"{cluster}.../{hashed}{end}") for end in ("", f"/{folder}"))]
    for key, ids in ((path, aliases), (own, foreign)):
        fields: dict[str, Field] = {
            "list parts": lambda name, key=key: nodes.get(1, key, uploadId=name),
            "part": lambda name, key=key: nodes.upload_part(1, key, name, 1, b"other"),
            "abort": lambda name, key=key: nodes.delete(1, key, uploadId=name),
        }
        yield from reached(fields, ids, files, [etag.strip('"')])
    if nodes.complete_upload(1, path, upload, etag).status != 200:
        yield "the upload cannot be completed"


def version_faults(nodes: Nodes) -> Iterator[str]:
    bucket = nodes.bucket(locked=True)
    path, other = f"{bucket}/key", f"{bucket}/other"
    put = must(nodes.put(1, path, MARK.encode(), x_amz_tagging=f"tag={MARK}"))
    version, target = put.version, f"{nodes.bucket()}/copy"
    must(nodes.put(1, other, b"other"))

    def fields(key: str) -> dict[str, Field]:
        return {
            "GET": lambda name: nodes.get(1, key, versionId=name),
            "get tags": lambda name: nodes.get(1, key, tagging="", versionId=name),
            "put tags": lambda name: nodes.set(1, key, "tagging", TAGS % b"x", versionId=name),
            "hold": lambda name: nodes.set(1, key, "legal-hold", LEGAL_HOLD, versionId=name),
            "copy": lambda name: nodes.put(
                1, target, b"", x_amz_copy_source=f"{key}?versionId={quote(name)}"
            ),
            "DELETE": lambda name: nodes.delete(1, key, versionId=name),
            "bulk": lambda name: nodes.delete_all(1, bucket, [(key.rpartition("/")[2], name)]),
        }

    forms = [f"{{{version}}}", f"urn:uuid:{version}", version.replace("-", "")]
    watched = [nodes.file(1, f"{path}/xl.meta")], (MARK, put.etag.strip('"'))
    names = [name for name in spellings(version) if name == name.strip()]
    yield from reached(fields(path), [*names, *forms], *watched)
    yield from reached(fields(other), [version], *watched)
    padded = {title: field for title, field in fields(path).items() if title != "copy"}
    yield from reached(padded, [f" {version}", f"{version}\t"], *watched)
    plain = f"{nodes.bucket()}/key"
    must(nodes.put(1, plain, b"null version"))
    yield from accepted({"GET": fields(plain)["GET"]}, [str(uuid.UUID(int=0))])


def marker_faults(nodes: Nodes) -> Iterator[str]:
    bucket = nodes.bucket()
    keys = [f"{folder}/{number}" for folder in "ab" for number in range(4)]
    for key in keys:
        must(nodes.put(1, f"{bucket}/{key}", b""))

    def page(marker: str, **query: str) -> Response:
        token = {"continuation-token": base64.b64encode(marker.encode()).decode()}
        return nodes.list(1, bucket, **token, **query)

    # The second page of a listing starts its cache.
    cached = page("a/0[minio_cache:v2,return:]", prefix="a/", **{"max-keys": "1"})
    known = base64.b64decode(cached.one("NextContinuationToken")).decode().partition("[")[2]
    ids = [*spellings("planted"), "../../../planted", "x/../../../../config/planted"]
    tags = [f"minio_cache:v2,return:,id:{name}]" for name in ids]
    tags += [known, *(re.sub(f",{field}:0", f",{field}:-1", known) for field in "ps")]
    tags += ["minio_cache:v2", "minio_cache:v2]["]
    for tag in tags:
        for after, prefix in (("a/0", "a/"), ("b/0", "b/"), ("a/0", "")):
            expected = [key for key in keys if key > after and key.startswith(prefix)]
            if (listed := page(f"{after}[{tag}", prefix=prefix)).all("Key") != expected:
                yield f"the marker {after}[{tag!r} lists {listed} {listed.all('Key')}"
    for planted in nodes.file(1, ".minio.sys").rglob("*planted*"):
        yield f"a marker has created {planted.relative_to(nodes.drive(1))}"


def job_faults(nodes: Nodes) -> Iterator[str]:
    rules = [{"type": "object", "olderThan": "10000h"}]
    definition = {"expire": {"apiVersion": "v1", "bucket": nodes.bucket()[1:], "rules": rules}}
    job = json.loads(must(admin(nodes, "POST", "start-job", definition)).body)["id"]
    until(
        "the job", lambda: b'"complete":true' in admin(nodes, "GET", "status-job", jobId=job).body
    )
    fields: dict[str, Field] = {
        "job status": lambda name: admin(nodes, "GET", "status-job", jobId=name),
        "describe job": lambda name: admin(nodes, "GET", "describe-job", jobId=name),
        "cancel job": lambda name: admin(nodes, "DELETE", "cancel-job", id=name),
    }
    files = list(nodes.file(1, f".minio.sys/batch-jobs/reports/{job}").rglob("xl.meta"))
    names = [*spellings(job), "reports", f"reports/{job}", f"reports/{job}/batch-expire.bin"]
    yield from reached(fields, names, files, ['"complete":true'])


def target_faults(nodes: Nodes) -> Iterator[str]:
    owner, other, copies = (nodes.bucket(versioned=True) for _ in range(3))
    remote = nodes.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + copies
    nodes.mc(1, "replicate", "add", f"s3{owner}", f"--remote-bucket={remote}")
    rules = must(nodes.get(1, owner, replication=""))
    if nodes.set(1, other, "replication", rules.body).status == 200:
        yield "a rule takes the target of another bucket"
    if nodes.set(1, owner, "replication", rules.body).status != 200:
        yield "a rule cannot take the target of its bucket"
    removal = {"bucket": other[1:], "arn": rules.one("Bucket")}
    if admin(nodes, "DELETE", "remove-remote-target", **removal).status < 400:
        yield "the target of another bucket is removed"


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_an_id_has_one_spelling_and_one_owner(nodes: Nodes) -> None:
    kinds = (upload_faults, version_faults, marker_faults, job_faults, target_faults)
    assert_none(fault for kind in kinds for fault in kind(nodes))


@fixed_by("canonical-names", fails_on="2.0.0", gate=True, **ONE_SERVER)
def test_each_stored_key_is_listed_in_order(nodes: Nodes) -> None:
    segments = ("a", "a0", "a_", "a__XLDIR__", "a__XLDIR__z", "b", "b__XLDIR__", "a-")
    paginator, faults = nodes.s3().get_paginator("list_objects_v2"), []
    for seed in range(4):
        chance, bucket = random.Random(seed), nodes.bucket()
        paths = ["/".join(chance.choices(segments, k=chance.randint(1, 3))) for _ in range(30)]
        wanted = {path + chance.choice(("", "", "/")) for path in paths}
        wanted |= {"a/", "a__XLDIR__/a", "b__XLDIR__/a"}
        keys = sorted(key for key in wanted if nodes.put(1, f"{bucket}/{key}", b"").status == 200)
        faults += [f"{key} is refused" for key in wanted - {*keys} if not key.endswith("XLDIR__")]
        for prefix in ("", "a", "a_", "a__XLDIR__/"):
            below = [key for key in keys if key.startswith(prefix)]
            folded = {prefix + "".join(key[len(prefix) :].partition("/")[:2]) for key in below}
            for delimiter, expected in (("", below), ("/", sorted(folded))):
                for size in (1, 4, 1000):
                    query = {"Bucket": bucket[1:], "Prefix": prefix, "Delimiter": delimiter}
                    listed = []
                    for page in paginator.paginate(**query, MaxKeys=size):
                        entries = page.get("Contents", []) + page.get("CommonPrefixes", [])
                        listed += sorted(entry.get("Key") or entry["Prefix"] for entry in entries)
                    if listed != expected:
                        faults.append(
                            f"seed {seed}, {query}, {size}: {set(listed) ^ set(expected)}"
                        )
        must(nodes.delete_all(1, bucket, [(key, "") for key in keys]))
        if nodes.delete(1, bucket).status != 204:
            faults.append(f"seed {seed}: the bucket cannot be emptied")
    assert_none(faults)


@fixed_by(
    "canonical-names",
    fails_on="2.0.0",
    environment={"MINIO_SCANNER_SPEED": "fastest"},
    **ONE_SERVER,
)
def test_usage_by_prefix_is_that_of_its_bucket(nodes: Nodes) -> None:
    buckets = [nodes.bucket()[1:] for _ in range(2)]
    for bucket in buckets:
        for number in range(2):
            must(nodes.put(1, f"/{bucket}/in-{bucket}/{number}", b"content"))
    until(
        "the scanner",
        lambda: json.loads(admin(nodes, "GET", "datausageinfo").body).get("objectsCount") == 4,
    )
    info = json.loads(must(admin(nodes, "GET", "accountinfo", **{"prefix-usage": "true"})).body)
    usage = {bucket["name"]: list(bucket["prefixUsage"]) for bucket in info["Buckets"]}
    assert usage == {bucket: [f"in-{bucket}"] for bucket in buckets}


@fixed_by("canonical-names", passes_unpatched=True, drives=4, **ONE_SERVER)
def test_a_heal_takes_only_its_bucket_and_its_token(nodes: Nodes) -> None:
    routes = [f"heal{nodes.bucket()}" for _ in range(2)]
    token, _ = (json.loads(must(admin(nodes, "POST", r, {})).body)["clientToken"] for r in routes)
    other = {"token": lambda name: admin(nodes, "POST", routes[1], clientToken=name)}
    same = {"token": lambda name: admin(nodes, "POST", routes[0], clientToken=name)}
    begin = {"bucket": lambda name: admin(nodes, "POST", f"heal/{name}", {"dryRun": True})}
    system = [".minio.sys", *spellings(".minio.sys")]
    assert_none(
        [*accepted(other, [token]), *accepted(same, spellings(token)), *accepted(begin, system)]
    )
