# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With a key, no drive has a readable secret. Without that key, the objects still open."""

from __future__ import annotations

import base64
import contextlib
import hmac
import http.server
import json
import random
import re
import shutil
import string
import threading
from collections.abc import Iterator

import pytest

from tests.support.builds import released
from tests.support.emergencies import commands
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.ldap import PEOPLE, READER, Directory
from tests.support.network import free_port
from tests.support.nodes import Nodes, takes_writes
from tests.support.oidc import Discovery
from tests.support.replicas import link_sites, other_site, replicate
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

KEY = {"MINIO_KMS_SECRET_KEY": f"minio:{'A' * 43}="}
ADMIN = "/minio/admin/v3"
CHOSEN = (
    "user",
    "former user",
    "access key",
    "tier",
    "target",
    "job",
    "webhook",
    "former webhook",
    "OIDC",
)
SECRETS = {
    kind: "".join(random.Random(kind).choices(string.ascii_letters, k=40)) for kind in CHOSEN
}
# A shard has only a part of a file, so a part of a secret counts.
PART = 12


class Receiver(Discovery):
    """An OIDC provider that also accepts events."""

    def do_HEAD(self) -> None:
        self.send_response(200)
        self.end_headers()

    do_POST = do_HEAD  # noqa: N815


@contextlib.contextmanager
def services(nodes: Nodes) -> Iterator[tuple[Nodes, Directory, str]]:
    """Yield another site, an LDAP server, and the URL of a Receiver."""
    (nodes.directory / "ldap").mkdir()
    with (
        other_site(nodes) as site,
        Directory(nodes.directory / "ldap", free_port(), free_port()) as ldap,
        http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver) as web,
    ):
        threading.Thread(target=web.serve_forever, daemon=True).start()
        try:
            yield site, ldap, f"http://127.0.0.1:{web.server_port}"
        finally:
            web.shutdown()


def add_user(nodes: Nodes, name: str, secret: str) -> None:
    nodes.mc(1, "admin", "user", "add", "s3", name, secret)
    nodes.mc(1, "admin", "policy", "attach", "s3", "readwrite", "--user", name)


def store_secrets(nodes: Nodes, site: Nodes, ldap: Directory, web: str) -> dict[str, str]:
    """Give the cluster one secret of each kind, and return them by kind."""
    add_user(nodes, "user", SECRETS["user"])
    add_user(nodes, "former", SECRETS["former user"])
    nodes.mc(1, "admin", "user", "rm", "s3", "former")
    key = "--access-key=device", f"--secret-key={SECRETS['access key']}"
    nodes.mc(1, "admin", "user", "svcacct", "add", "s3", "user", *key)
    sts = nodes.endpoint().boto3("user", SECRETS["user"], service="sts")
    session = sts.assume_role(RoleArn="arn:x:x:x:x:role/any", RoleSessionName="any")["Credentials"]

    for kind in ("tier", "target", "job"):
        add_user(site, kind, SECRETS[kind])
    must(site.put(1, "/cold", b""))
    tier = f"--endpoint={site.url(1)}", "--bucket=cold", "--access-key=tier"
    nodes.mc(
        1, "ilm", "tier", "add", "minio", "s3", "COLD", *tier, f"--secret-key={SECRETS['tier']}"
    )
    replicate(nodes, site, keys=("target", SECRETS["target"]))
    login = {"accessKey": "job", "secretKey": SECRETS["job"]}
    job = {
        "apiVersion": "v1",
        "source": {"type": "minio", "bucket": "probe"},
        "target": {
            "type": "minio",
            "bucket": "cold",
            "endpoint": site.url(1),
            "credentials": login,
        },
    }
    must(
        nodes.request(1, "POST", f"{ADMIN}/start-job", body=json.dumps({"replicate": job}).encode())
    )

    for settings in (
        ("notify_webhook:a", f"endpoint={web}", f"auth_token={SECRETS['former webhook']}"),
        ("notify_webhook:a", f"endpoint={web}", f"auth_token={SECRETS['webhook']}"),
        (
            "identity_openid",
            f"config_url={web}/.well-known/openid-configuration",
            "client_id=minio",
            f"client_secret={SECRETS['OIDC']}",
        ),
        (
            "identity_ldap",
            "enable=off",  # With LDAP, the local users could not log in.
            f"server_addr={ldap.settings['server_addr']}",
            "server_insecure=on",
            f"lookup_bind_dn={READER}",
            f'lookup_bind_password="{ldap.password}"',
            f"user_dn_search_base_dn={PEOPLE}",
            "user_dn_search_filter=(uid=%s)",
        ),
    ):
        nodes.mc(1, "admin", "config", "set", "s3", *settings)
    return {
        **SECRETS,
        "STS": session["SecretAccessKey"],
        "LDAP": ldap.password,
        "root": ROOT_USER[1],
    }


def readable(nodes: Nodes, secrets: dict[str, str], trash: bool = True) -> set[str]:
    """Return the kinds of secret on any drive: as text, in JSON, or in up to two layers of base64."""
    found = b""
    for path in nodes.directory.glob("pool*-drive*/.minio.sys/**/*"):
        with contextlib.suppress(FileNotFoundError, IsADirectoryError):
            if trash or ".trash" not in path.parts:
                found += path.read_bytes().rstrip(b"\0")
    layer = found
    for _depth in range(2):
        layer = b"\0".join(
            base64.b64decode(text[skip : skip + (len(text) - skip) // 4 * 4])
            for text in re.findall(rb"[A-Za-z0-9+/]{24,}", layer.replace(b"\\/", b"/"))
            for skip in range(4)
        )
        found += layer
    return {
        kind
        for kind, secret in secrets.items()
        for form in (secret, json.dumps(secret)[1:-1])
        if any(form[at : at + PART].encode() in found for at in range(max(1, len(form) - PART + 1)))
    }


def enable_key(nodes: Nodes, secrets: dict[str, str]) -> None:
    nodes.environment.update(KEY)
    nodes.restart()
    assert eventually(lambda: not readable(nodes, secrets, trash=False)), readable(
        nodes, secrets, trash=False
    )
    nodes.restart()  # Empties the trash, as the server does every five minutes.
    assert eventually(lambda: not readable(nodes, secrets)), readable(nodes, secrets)


def check_secrets_work(nodes: Nodes) -> None:
    for keys in (("user", SECRETS["user"]), ("device", SECRETS["access key"])):
        assert eventually(
            lambda keys=keys: nodes.request(2, "GET", "/probe", keys=keys).status == 200
        )
    assert eventually(lambda: "COLD" in nodes.mc(2, "ilm", "tier", "ls", "s3"))
    nodes.mc(2, "ilm", "tier", "check", "s3", "COLD")
    assert "client_id=minio" in nodes.mc(2, "admin", "config", "get", "s3", "identity_openid")
    assert "notify_webhook:a" in nodes.mc(2, "admin", "config", "history", "s3")
    (job,) = json.loads(must(nodes.get(2, f"{ADMIN}/list-jobs", jobType="replicate")).body)["jobs"]
    assert b"bucket: cold" in nodes.get(2, f"{ADMIN}/describe-job", jobId=job["id"]).body


@fixed_by("encrypted-secrets", fails_on="1.5.0", environment=KEY)
def test_no_drive_of_a_cluster_with_a_key_has_a_secret(nodes: Nodes) -> None:
    with services(nodes) as others:
        secrets = store_secrets(nodes, *others)
        assert readable(nodes, secrets) == set()
        nodes.restart(released("1.5.0"))
        check_secrets_work(nodes)


@fixed_by("encrypted-secrets", fails_on="1.5.0", own=True)
def test_secrets_from_before_the_key_get_encrypted(nodes: Nodes) -> None:
    with services(nodes) as others:
        secrets = store_secrets(nodes, *others)
        # The search finds each kind that is stored. The trash may be empty already.
        missed = set(secrets) - readable(nodes, secrets) - {"root", "former user"}
        until(f"the search to find {missed}", lambda: not missed, 0)
        enable_key(nodes, secrets)
        check_secrets_work(nodes)
        nodes.restart(released("1.5.0"))
        check_secrets_work(nodes)


@fixed_by("encrypted-secrets", fails_on="1.5.0", own=True)
def test_secret_of_linked_sites_gets_encrypted_on_one_site_alone(nodes: Nodes) -> None:
    record = ".minio.sys/config/iam/service-accounts/site-replicator-0/identity.json/xl.meta"
    with other_site(nodes) as site:
        link_sites(nodes, site)
        stored = b"".join((nodes.drive(node) / record).read_bytes() for node in nodes.all)
        secrets = {"site": re.findall(rb'"secretKey":"([^"]{40})"', stored)[0].decode()}
        enable_key(nodes, secrets)
        for number, (source, target) in enumerate(((nodes, site), (site, nodes))):
            path = f"/probe/linked{number}"
            must(source.put(1, path, b"sent"))
            assert eventually(lambda at=target, path=path: at.file(1, path).exists(), 90)


def use_keys(nodes: Nodes, *keys: str) -> None:
    (file := nodes.directory / "keys").write_text("".join(f"{key}\n" for key in keys))
    nodes.environment |= {"MINIO_KMS_SECRET_KEY": None, "MINIO_KMS_SECRET_KEY_FILE": str(file)}


def sealed_keys(nodes: Nodes) -> dict[str, str]:
    """Return the data key of each encrypted settings file, as the drives have it."""
    pattern = rb'(?:kmskey|Kms-Sealed-Key)(?:":"|[\xc4\xd9].)([A-Za-z0-9+/]{40})'
    found = {}
    for path in nodes.directory.glob("pool*-drive*/.minio.sys/[bc]*/**/xl.meta"):
        with contextlib.suppress(FileNotFoundError):
            for key in re.findall(pattern, path.read_bytes(), re.DOTALL):
                found[str(path).partition(".minio.sys/")[2]] = key.decode()
    return found


def encrypt_settings(nodes: Nodes, key: str) -> dict[str, bool]:
    check = hmac.new(base64.b64decode(key.partition(":")[2]), b"encrypt-settings", "sha256")
    query = {"key": check.hexdigest()}
    return json.loads(must(nodes.request(2, "POST", f"{ADMIN}/encrypt-settings", query)).body)


@fixed_by("encrypted-secrets", fails_on="2.0.0", environment=KEY)
def test_replaced_key_opens_objects_but_no_secret(nodes: Nodes) -> None:
    (old,), new = KEY.values(), f"minio:{'B' * 42}A="
    bucket, sse = nodes.bucket(versioned=True), "x-amz-server-side-encryption"
    kinds = {"sse-s3": "AES256", "sse-kms": "aws:kms"}
    versions = [
        (f"{bucket}/{name}", must(nodes.put(1, f"{bucket}/{name}", b"kept", **{sse: kind})).version)
        for name, kind in [*kinds.items()] * 2
    ]

    def objects_open() -> bool:
        return all(nodes.get(3, key, versionId=one).body == b"kept" for key, one in versions)

    with services(nodes) as others:
        store_secrets(nodes, *others)
        history, before = nodes.mc(1, "admin", "config", "history", "s3"), sealed_keys(nodes)
        for kind in (
            "users/",
            "sts/",
            "policydb/",
            "history/",
            "tier-",
            "batch-jobs/",
            ".metadata",
        ):
            assert any(kind in name for name in before), kind
        (replicated,) = (name.split("/")[1] for name in before if ".metadata" in name)
        use_keys(nodes, new, old)
        nodes.stop(*nodes.all)
        nodes.start(*nodes.all, wait=False)
        assert eventually(lambda: takes_writes(nodes.url(1)), 20)
        # A crash during the first node's pass loses nothing.
        nodes.kill(*nodes.all)
        nodes.start(*nodes.all)
        assert encrypt_settings(nodes, old) == {"hasKey": False, "done": False}
        assert eventually(lambda: encrypt_settings(nodes, new)["done"])
        assert readable(nodes, before, trash=False) == set()
        assert objects_open()
        assert nodes.mc(1, "admin", "config", "history", "s3") == history

        (written, _start) = commands("Replace the key", {"<bucket>": bucket[1:]}, "encryption")
        job = must(nodes.request(1, "POST", f"{ADMIN}/start-job", body=written[1].encode()))
        nodes.mc(1, "batch", "status", "--json", "s3", json.loads(job.body)["id"])
        use_keys(nodes, new)
        nodes.restart(released("2.0.0"))
        assert objects_open()
        check_secrets_work(nodes)
        assert (
            b'"target"'
            in nodes.get(2, f"{ADMIN}/list-remote-targets", bucket=replicated, type="").body
        )


@fixed_by("encrypted-secrets", fails_on="1.5.0", environment=KEY)
def test_objects_outlive_the_key(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        must(nodes.put(1, f"{bucket}/key", b"kept"))
        add_user(nodes, "user", SECRETS["former user"])
        nodes.stop(*nodes.all)
        for node in nodes.all:
            settings = nodes.drive(node) / ".minio.sys/config"
            shutil.move(settings, nodes.directory / f"config{node}")
        nodes.environment["MINIO_KMS_SECRET_KEY"] = f"minio:{'B' * 42}A="
        nodes.start(*nodes.all)
        add_user(nodes, "user", SECRETS["user"])
        login = "user", SECRETS["user"]
        assert eventually(
            lambda: nodes.request(1, "GET", f"{bucket}/key", keys=login).body == b"kept"
        )
        assert nodes.get(1, bucket, versioning="").one("Status") == "Enabled"
