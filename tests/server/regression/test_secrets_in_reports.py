# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets are planted wherever the server takes one. None comes back, except from the calls that export them."""

from __future__ import annotations

import base64
import contextlib
import gzip
import io
import json
import os
import random
import re
import string
import subprocess
import zipfile
from collections.abc import Iterator
from urllib.parse import unquote_to_bytes, urlencode

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.crypto import decrypt
from tests.server.regression.routes import routes
from tests.server.regression.signed_requests import SIGNERS, Request
from tests.server.regression.test_secrets_at_rest import ADMIN, add_user, services, store_secrets
from tests.support.builds import mc_binary
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.network import reserve_port
from tests.support.nodes import Nodes
from tests.support.replicas import link_sites, other_site
from tests.support.s3 import must
from tests.support.waiting import until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly

# Backups and modules need the secrets in these responses. The permission for each also allows an export.
EXPORTS = {"ExportIAM", "ExportBucketMetadata", "GetConfig", "ListConfigHistoryKV", "InspectData"}
# The module `config` compares URLs and DSNs with this response, so only the other secrets are missing there.
WITH_ADDRESSES = "GetConfigKV"
# These never end. The trace and the log are searched separately.
STREAMS = {"Trace", "ConsoleLog", "ReplicationMRF", "ListenNotification"}
SWITCHES = ("buckets", "groups", "metrics", "minioconfig", "minioinfo", "peer-state", "policies")
SWITCHES += ("replication", "sysconfig", "sysprocess", "users", "all")
OPTIONS = dict.fromkeys(SWITCHES, "true") | {"n": "1", "deadline": "20s"}
SUBSYSTEMS = ("audit_webhook", "identity_ldap", "identity_openid", "notify_mysql", "notify_webhook")


class Secrets(dict[str, str]):
    """The planted secrets by kind. Looking one up plants it."""

    def __missing__(self, kind: str) -> str:
        self[kind] = "".join(random.Random(kind).choices(string.ascii_letters, k=32))
        return self[kind]

    def within(self, data: bytes) -> list[str]:
        """Return the kinds that are in the data: as text, URL-encoded, as a list of bytes, or in two layers of base64."""
        layer = data = unquote_to_bytes(data)
        for _depth in range(2):
            layer = b"\0".join(
                base64.b64decode(text[skip : skip + (len(text) - skip) // 4 * 4])
                for text in set(re.findall(rb"[A-Za-z0-9+/]{32,}", layer))
                for skip in range(4)
            )
            data += layer
        # Decoding loses the last bytes of a text in base64, so the start of a secret counts.
        starts = {kind: secret.encode()[:24] for kind, secret in self.items()}
        return [
            kind
            for kind, start in starts.items()
            if start in data or " ".join(map(str, start)).encode() in data
        ]


def planted_environment(secrets: Secrets, audit: str, events: str, closed: str) -> dict[str, str]:
    """Return settings with secrets. Nothing listens at the address `closed`, so those targets log errors."""

    def login(url: str, kind: str) -> str:
        return url.replace("://", f"://user:{secrets[f'address of {kind}']}@")

    targets = {
        "AUDIT_WEBHOOK": {"ENDPOINT": login(audit, "audit"), "AUTH_TOKEN": secrets["audit token"]},
        "LOGGER_WEBHOOK": {
            "ENDPOINT": f"http://{closed}/?token={secrets['address of logger']}",
            "AUTH_TOKEN": secrets["logger token"],
        },
        "NOTIFY_WEBHOOK": {"ENDPOINT": login(events, "events"), "AUTH_TOKEN": secrets["token"]},
        "NOTIFY_AMQP": {"URL": login(f"amqp://{closed}", "AMQP")},
        "NOTIFY_ELASTICSEARCH": {"URL": login(f"http://{closed}", "search"), "INDEX": "events"},
        "NOTIFY_MYSQL": {
            "DSN_STRING": f"user:{secrets['address of MySQL']}@tcp({closed})/events",
            "TABLE": "events",
        },
        "NOTIFY_POSTGRES": {
            "CONNECTION_STRING": "host={} port={} ".format(*closed.split(":"))
            + f"password={secrets['address of PostgreSQL']}",
            "TABLE": "events",
        },
        "NOTIFY_NATS": {"ADDRESS": closed, "SUBJECT": "events", "TOKEN": secrets["NATS"]},
        "NOTIFY_REDIS": {"ADDRESS": closed, "KEY": "events", "PASSWORD": secrets["Redis"]},
    }
    return {
        "MINIO_KMS_SECRET_KEY": f"minio:{base64.b64encode(secrets['KMS'].encode()).decode()}",
        "MINIO_PROMETHEUS_AUTH_TYPE": "public",
        "MINIO_PROMETHEUS_AUTH_TOKEN": secrets["Prometheus"],
    } | {
        f"MINIO_{target}_{name}_ENV": value
        for target, settings in targets.items()
        for name, value in {"ENABLE": "on", **settings}.items()
    }


def send_secrets(nodes: Nodes, secrets: Secrets, closed: str) -> list[bytes]:
    """Send each kind of request that carries a secret, and return the responses. It does not matter if it fails."""
    must(nodes.put(1, "/probe/object", b"content"))
    session = nodes.s3(service="sts").assume_role(
        RoleArn="arn:x:x:x:x:role/any", RoleSessionName="any"
    )["Credentials"]
    secrets["session key"] = session["SecretAccessKey"]
    secrets["session token"] = session["SessionToken"].rpartition(".")[2]
    temporary = session["AccessKeyId"], session["SecretAccessKey"]
    token = {"X-Amz-Security-Token": session["SessionToken"]}
    responses = [must(nodes.request(1, "GET", "/probe/object", None, token, keys=temporary))]

    for way, sign in SIGNERS.items():
        request = sign(Request("GET", "/probe/object"), nodes.address(1))
        sent = dict(request.query) | dict(request.headers)
        signature = sent.get("Authorization") or sent.get("Signature") or sent["X-Amz-Signature"]
        secrets[f"signature of a {way}"] = signature[-28:-2]
        responses.append(must(request.send(nodes.address(1))))
        referer = {"Referer": nodes.url(1) + request.target}
        responses.append(nodes.request(1, "GET", "/probe/object", None, referer))

    for source in ("", "Copy-Source-"):
        key = base64.b64encode(secrets[f"{source}SSE-C"].encode()).decode()
        header = {f"X-Amz-{source}Server-Side-Encryption-Customer-Key": key}
        responses.append(nodes.request(1, "PUT", "/probe/encrypted", None, header))

    form = {"Content-Type": "application/x-www-form-urlencoded"}
    for action, name in (
        ("WebIdentity", "WebIdentityToken"),
        ("WebIdentity", "WebIdentityAccessToken"),
        ("ClientGrants", "Token"),
        ("CustomToken", "Token"),
        ("LDAPIdentity", "LDAPPassword"),
    ):
        login = {"Action": f"AssumeRoleWith{action}", "Version": "2011-06-15", "LDAPUsername": "a"}
        login[name] = secrets[f"{name} of {action}"]
        responses.append(nodes.request(1, "POST", "/", login, keys=None))
        responses.append(
            nodes.request(1, "POST", "/", None, form, urlencode(login).encode(), keys=None)
        )

    notify = {
        "endpoint": f"http://user:{secrets['URL of a job']}@{closed}/",
        "token": secrets["token of a job"],
    }
    job = {"apiVersion": "v1", "bucket": "probe", "prefix": "none"}
    for kind, settings in {
        "expire": {"notify": notify, "rules": [{"type": "object"}]},
        "keyrotate": {"flags": {"notify": notify}, "encryption": {"type": "sse-s3"}},
    }.items():
        body = json.dumps({kind: job | settings}).encode()
        responses.append(must(nodes.request(1, "POST", f"{ADMIN}/start-job", body=body)))
    return [response.body for response in responses]


@contextlib.contextmanager
def tracing(nodes: Nodes, *flags: str) -> Iterator[None]:
    """Run `mc admin trace` into the file `trace`."""
    path = nodes.directory / "trace"
    alias = nodes.url(1).replace("://", "://{}:{}@".format(*ROOT_USER))

    def await_mark(mark: str) -> None:
        def traced() -> bool:
            for node in nodes.all:
                nodes.get(node, f"/probe/{mark}-{node}")
            return all(f"{mark}-{node}".encode() in path.read_bytes() for node in nodes.all)

        until("the trace", traced)

    with (
        path.open("wb") as file,
        subprocess.Popen(
            [mc_binary(), "admin", "trace", *flags, "s3"],
            env={"PATH": os.environ["PATH"], "HOME": str(nodes.directory), "MC_HOST_s3": alias},
            stdin=subprocess.DEVNULL,
            stdout=file,
        ) as process,
    ):
        try:
            await_mark("first-mark")
            yield
            await_mark("last-mark")
        finally:
            process.kill()


def opened(body: bytes) -> bytes:
    """Return a response without its compression or encryption."""
    if body.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(body)) as archive:
            return b"\0".join(opened(archive.read(name)) for name in archive.namelist())
    if body.startswith(b"\x1f\x8b"):
        return gzip.decompress(body)
    try:
        body.decode()
    except UnicodeDecodeError:
        with contextlib.suppress(ValueError):
            return decrypt(body, ROOT_USER[1])
    return body


def responses(nodes: Nodes, bucket: str) -> Iterator[tuple[str, bytes]]:
    """Yield the response of every route that reads, for each name that the test has created."""
    jobs = json.loads(must(nodes.get(1, f"{ADMIN}/list-jobs")).body)["jobs"] or ()
    names = {
        "accessKey": ("user", "device"),
        "bucket": (bucket[1:],),
        "jobId": [job["id"] for job in jobs],
        "key": SUBSYSTEMS,
        "name": ("_",),
        "tier": ("COLD",),
        "type": ("openid", "ldap"),
    }
    for route in routes()[0]:
        if route.method != "GET" or route.handler in EXPORTS | STREAMS or "{drive}" in route.path:
            continue
        query = dict(route.query) | ({"jobId": "{jobId}"} if "-job" in route.path else {})
        target = json.dumps([route.path, query])
        places = re.findall(r"\{(\w+)[^{}]*\}", target)
        for number in range(max((len(names.get(place, "")) for place in places), default=0) or 1):

            def fill(found: re.Match[str], number: int = number) -> str:
                values = names.get(found[1]) or ("",)
                return values[number % len(values)]

            path, filled = json.loads(re.sub(r"\{(\w+)[^{}]*\}", fill, target))
            options = OPTIONS if path.startswith(ADMIN) else {}
            yield route.handler or path, nodes.request(1, "GET", path, options | filled).body
    profile = {"profilerType": "goroutines,mem,threads", "duration": "1ms"}
    yield "Profile", must(nodes.request(1, "POST", f"{ADMIN}/profile", profile)).body


def leaks(nodes: Nodes, secrets: Secrets, found: list[tuple[str, bytes]]) -> list[str]:
    found = [*found, ("trace", (nodes.directory / "trace").read_bytes())]
    found += [("log", nodes.log(node).encode()) for node in nodes.all]
    return sorted(
        {
            f"{place}: {kind}"
            for place, data in found
            for kind in secrets.within(opened(data))
            if not (place == WITH_ADDRESSES and kind.startswith("address of"))
        }
    )


@fixed_by("redact-secrets", fails_on="2.0.0", own=True)
def test_no_report_of_the_server_has_a_secret(nodes: Nodes) -> None:
    secrets, audit, events = Secrets(), Receiver(), Receiver()
    with reserve_port("127.0.0.1") as holder, services(nodes) as others:
        closed = "{}:{}".format(*holder.getsockname())
        nodes.environment |= planted_environment(secrets, audit.url, events.url, closed)
        nodes.restart()
        with tracing(nodes, "-a", "-v"):
            secrets |= store_secrets(nodes, *others)
            nodes.mc(1, "event", "add", "s3/probe", "arn:minio:sqs::ENV:webhook")
            found = [("response", body) for body in send_secrets(nodes, secrets, closed)]
            (target,) = json.loads(
                nodes.get(1, f"{ADMIN}/list-remote-targets", bucket="", type="").body
            )
            found += responses(nodes, f"/{target['sourcebucket']}")
        until("the audit log", lambda: "last-mark" in str(audit.events[-20:]))
        until("an event", lambda: events.events)
    found += [("audit", json.dumps(audit.events).encode())]
    found += [("event", json.dumps(events.events).encode())]
    assert not (leaked := leaks(nodes, secrets, found)), "\n".join(leaked)


@fixed_by("redact-secrets", fails_on="2.0.0", gate=True, count=1, drives=2)
def test_no_report_of_replicated_sites_has_a_secret(nodes: Nodes) -> None:
    secrets = Secrets(root=ROOT_USER[1])
    with other_site(nodes) as site, tracing(nodes, "-a", "-v"):
        link_sites(nodes, site)
        add_user(nodes, "user", secrets["user"])
        key = "--access-key=device", f"--secret-key={secrets['access key']}"
        nodes.mc(1, "admin", "user", "svcacct", "add", "s3", "user", *key)
        session = site.s3(service="sts").assume_role(
            RoleArn="arn:x:x:x:x:role/any", RoleSessionName="any"
        )
        secrets["session key"] = session["Credentials"]["SecretAccessKey"]
        export = opened(must(nodes.get(1, f"{ADMIN}/export-iam")).body)
        assert "user" in secrets.within(export), "backups need the secrets in an export"
        link = SIGNERS["v4 link"](Request("GET", "/probe"), nodes.address(1))
        secrets["signature"] = dict(link.query)["X-Amz-Signature"]
        must(link.send(nodes.address(1)))
        found = list(responses(nodes, "/probe"))
    assert not (leaked := leaks(nodes, secrets, found)), "\n".join(leaked)


@fixed_by("trace-names-operations", fails_on="2.0.0", count=1, drives=2)
def test_trace_names_the_s3_operation(nodes: Nodes) -> None:
    with tracing(nodes, "-a"):
        must(nodes.put(1, "/probe/traced", b"x"))
    assert "s3.PutObject " in (nodes.directory / "trace").read_text()


ODD_NAMES = dict.fromkeys(("MINIO_CERT_PASSWD", "MINIO_IAM_OPA_AUTHTOKEN"), "not-for-reports")


@fixed_by("redact-secrets", fails_on="2.0.0", count=1, standalone=["drive"], environment=ODD_NAMES)
def test_server_information_lacks_the_password_of_the_tls_key(nodes: Nodes) -> None:
    report = must(nodes.request(1, "GET", f"{ADMIN}/info")).body
    assert b"MINIO_CERT_PASSWD" in report and b"not-for-reports" not in report


# The targets are off, so nothing is sent.
HOOKS = {
    "MINIO_NOTIFY_WEBHOOK_ENDPOINT_CHAT": "http://127.0.0.1:9/services/not-for-reports",
    "MINIO_AUDIT_WEBHOOK_ENDPOINT": "http://user:not-for-reports@127.0.0.1:9?code=not-for-reports",
}


@fixed_by("redact-secrets", fails_on="2.0.0", count=1, standalone=["drive"], environment=HOOKS)
def test_server_information_lacks_the_path_of_a_webhook(nodes: Nodes) -> None:
    report = must(nodes.request(1, "GET", f"{ADMIN}/info")).body
    assert report.count(b"127.0.0.1:9") >= 2 and b"not-for-reports" not in report
