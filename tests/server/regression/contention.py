# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of operations that must not starve, and the clients that compete with them."""

from __future__ import annotations

import contextlib
import itertools
import json
import threading
import time
from collections.abc import Callable, Generator, Iterator
from typing import NamedTuple

from tests.server.regression.test_integrity_accounts import ADMIN, SECRET, sealed
from tests.server.regression.test_policies import ARN, document
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import DEFAULT_RETENTION, LEGAL_HOLD, TAGS, VERSIONING, Response, must
from tests.support.waiting import until

CLIENTS = 18
# The seconds after which an operation counts as starved.
LIMIT = 20
ENVIRONMENT = {"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="}
LOCKED = {"x-amz-bucket-object-lock-enabled": "true"}
FORCE = {"x-minio-force-delete": "true"}
BUCKET, KEY = "/busy", "/busy/key"
ENCRYPTION = (
    b"<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
    b"</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"
)
LIFECYCLE = (
    b"<LifecycleConfiguration><Rule><Status>Enabled</Status><Expiration><Days>9</Days></Expiration>"
    b"</Rule></LifecycleConfiguration>"
)
CORS = (
    b"<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>*</AllowedOrigin>"
    b"</CORSRule></CORSConfiguration>"
)
READ = {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": [f"{ARN}busy/*"]}


class Request(NamedTuple):
    method: str
    path: str
    query: dict[str, str] | None = None
    headers: dict[str, str] | None = None
    body: bytes = b""


def setting(path: str, what: str, body: bytes = b"") -> Request:
    return Request("PUT" if body else "DELETE", path, {what: ""}, None, body)


def admin(method: str, command: str, body: bytes = b"", **query: str) -> Request:
    return Request(method, f"{ADMIN}/{command}", query, None, body)


class Scene(NamedTuple):
    """`before` runs alone. Then each operation runs once, while the clients repeat their requests."""

    before: list[Request]
    clients: list[Request]
    operations: dict[str, Request]


def _uploads_to_missing(bucket: str, name: str, headers: dict[str, str] | None) -> Scene:
    upload = Request("PUT", f"{bucket}/key", body=b"x")
    return Scene([], [upload], {name: Request("PUT", bucket, None, headers)})


def scenes() -> dict[str, Scene]:
    """Return the scenes by what their clients do. Each builds on the ones before it."""
    user = sealed(json.dumps({"secretKey": SECRET, "status": "enabled"}))
    upload, reads = Request("PUT", KEY, body=PROBE), [Request("GET", KEY), Request("HEAD", KEY)]
    listing = Request("GET", BUCKET, {"list-type": "2"})
    changes_of_key = {
        "PutObject": upload,
        "PutObjectTagging": setting(KEY, "tagging", TAGS % b"a"),
        "PutObjectLegalHold": setting(KEY, "legal-hold", LEGAL_HOLD),
        "CopyObject": Request("PUT", KEY, None, {"x-amz-copy-source": f"{BUCKET}/source"}),
        "DeleteObjects": Request(
            "POST",
            BUCKET,
            {"delete": ""},
            None,
            b"<Delete><Object><Key>key</Key></Object></Delete>",
        ),
        "DeleteObject": Request("DELETE", KEY),
    }
    return {
        "upload to a missing bucket": _uploads_to_missing("/plain", "CreateBucket", None),
        "upload to a missing, locked bucket": _uploads_to_missing("/held", "CreateBucket", LOCKED),
        "ask for a missing bucket": Scene(
            [],
            [Request("HEAD", "/empty"), Request("GET", "/empty/key")],
            {
                "CreateBucket": Request("PUT", "/empty"),
                "DeleteBucket": Request("DELETE", "/empty"),
                "CreateBucket again": Request("PUT", "/empty"),
            },
        ),
        "use the bucket": Scene(
            [
                Request("PUT", BUCKET, None, LOCKED),
                upload,
                upload._replace(path=f"{BUCKET}/source"),
            ],
            [*reads, listing, Request("PUT", f"{BUCKET}/other", body=b"x")],
            {
                "PutBucketVersioning": setting(BUCKET, "versioning", VERSIONING % b"Enabled"),
                "PutObjectLockConfiguration": setting(BUCKET, "object-lock", DEFAULT_RETENTION),
                "PutBucketPolicy": setting(BUCKET, "policy", document(READ | {"Principal": "*"})),
                "PutBucketTagging": setting(BUCKET, "tagging", TAGS % b"a"),
                "PutBucketLifecycle": setting(BUCKET, "lifecycle", LIFECYCLE),
                "PutBucketEncryption": setting(BUCKET, "encryption", ENCRYPTION),
                "PutBucketCors": setting(BUCKET, "cors", CORS),
                "PutBucketNotification": setting(
                    BUCKET, "notification", b"<NotificationConfiguration/>"
                ),
                **{
                    f"DeleteBucket{what.title()}": setting(BUCKET, what)
                    for what in ("policy", "tagging", "lifecycle", "encryption", "cors")
                },
                "ListBuckets": Request("GET", "/"),
                "set a quota": admin("PUT", "set-bucket-quota", b'{"size": 0}', bucket="busy"),
                "export bucket settings": admin("GET", "export-bucket-metadata", bucket="busy"),
                "server info": admin("GET", "info"),
            },
        ),
        "read accounts and server settings": Scene(
            [admin("PUT", "add-user", user, accessKey="app")],
            [
                admin("GET", "user-info", accessKey="app"),
                admin("GET", "info-canned-policy", name="read"),
                admin("GET", "list-canned-policies"),
                admin("GET", "group", group="team"),
                admin("GET", "tier"),
                Request("GET", KEY),
            ],
            {
                "add a policy": admin("PUT", "add-canned-policy", document(READ), name="read"),
                "attach a policy": admin(
                    "PUT",
                    "set-user-or-group-policy",
                    userOrGroup="app",
                    isGroup="false",
                    policyName="read",
                ),
                "add a member": admin(
                    "PUT", "update-group-members", b'{"group": "team", "members": ["app"]}'
                ),
                "add an access key": admin(
                    "PUT", "add-service-account", sealed('{"targetUser": "app"}')
                ),
                "disable a user": admin(
                    "PUT", "set-user-status", accessKey="app", status="disabled"
                ),
                "export accounts": admin("GET", "export-iam"),
                "remove a user": admin("DELETE", "remove-user", accessKey="app"),
                "remove a policy": admin("DELETE", "remove-canned-policy", name="read"),
                "change a server setting": admin(
                    "PUT", "set-config-kv", sealed("scanner speed=slow")
                ),
            },
        ),
        "read the key": Scene([], reads, changes_of_key),
        "write the key": Scene(
            [Request("PUT", "/written"), Request("PUT", "/written/key", body=b"x")],
            [Request("PUT", "/written/key", body=b"x")],
            {
                "GetObject": Request("GET", "/written/key"),
                "PutObjectTagging": setting("/written/key", "tagging", TAGS % b"a"),
                "ListObjects": listing._replace(path="/written"),
                "DeleteObject": Request("DELETE", "/written/key"),
                "forced DeleteBucket": Request("DELETE", "/written", None, FORCE),
            },
        ),
    }


@contextlib.contextmanager
def clients(nodes: Nodes, requests: list[Request]) -> Iterator[Callable[[], None]]:
    """Repeat the requests without a pause, spread over all nodes.

    Yield a function that waits until most clients are at work: after a write, they pause at its lock.
    """
    stop, answered = threading.Event(), set()

    def repeat(number: int) -> None:
        node, first = nodes.all[number % len(nodes.all)], number // len(nodes.all)
        for request in itertools.islice(itertools.cycle(requests), first, None):
            if stop.is_set():
                return
            if nodes.request(node, *request).status:
                answered.add(number)

    def await_load() -> None:
        answered.clear()
        until("the clients", lambda: len(answered) > CLIENTS // 2)

    threads = [threading.Thread(target=repeat, args=(number,)) for number in range(CLIENTS)]
    for thread in threads:
        thread.start()
    try:
        yield await_load
    finally:
        stop.set()
        for thread in threads:
            thread.join()


class Outcome(NamedTuple):
    response: Response
    seconds: float

    @property
    def succeeded(self) -> bool:
        return self.response.status in (200, 204) and b"<Error>" not in self.response.body

    def __str__(self) -> str:
        if not self.response.status:
            return "**starved**"
        return f"{self.seconds:.1f}" if self.succeeded else f"HTTP {self.response.status}"


def measure(nodes: Nodes) -> Generator[tuple[str, str, Outcome], None, None]:
    """Yield what the clients do, the operation, and its outcome."""
    for load, scene in scenes().items():
        for request in scene.before:
            must(nodes.request(1, *request))
        with clients(nodes, scene.clients) as await_load:
            for name, request in scene.operations.items():
                await_load()
                began = time.monotonic()
                response = nodes.request(1, *request, timeout=LIMIT)
                yield load, name, Outcome(response, time.monotonic() - began)
