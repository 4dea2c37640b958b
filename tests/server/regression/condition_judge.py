# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that says whether a statement applies to a request, in each kind of policy."""

from __future__ import annotations

import base64
import contextlib
import hashlib
import http.server
import json
import re
import subprocess
import threading
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from botocore.auth import S3SigV4QueryAuth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.hashes import SHA256

from tests.releases import go
from tests.server.regression.condition_cases import KMS_KEY, Is, Request, equal
from tests.server.regression.exploits.logins import PROVIDERS_KEY, Provider
from tests.server.regression.exploits.site import encoded, token
from tests.server.regression.test_policies import ARN, Statement, add_policy, document
from tests.support import ROOT
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import until

SINGLE = {"count": 1, "drives": 2, "standalone": ("drive",)}
CLIENT = {"User-Agent": "client", "Referer": "https://example.com/"}
EVERYTHING = [
    {"Effect": "Allow", "Action": "s3:*", "Resource": f"{ARN}*"},
    {"Effect": "Allow", "Action": "admin:*"},
    {"Effect": "Allow", "Action": "kms:*"},
]


def library() -> tuple[list[str], list[str]]:
    """Return the actions and the condition keys of the policy library that the patches change."""
    patches = "".join(file.read_text() for file in ROOT.glob("patches/current/*/*.txt"))
    module = re.search(r"^file: (github.com/minio/pkg/v3@[^/]+)/", patches, re.MULTILINE)[1]
    command = [go().executable, "mod", "download", "-json", module]
    found = subprocess.run(command, cwd="/", check=True, capture_output=True)
    folder = Path(json.loads(found.stdout)["Dir"], "policy")
    source = "".join(
        f.read_text() for f in [*folder.glob("*action.go"), folder / "condition/keyname.go"]
    )
    constants = dict(re.findall(r'^\t(\w+) +(?:\w+ +)?= "(.+)"$', source, re.MULTILINE))

    def listed(table: str) -> list[str]:
        bodies = re.findall(rf"^var {table} = .*?\n(.*?)^}}", source, re.MULTILINE | re.DOTALL)
        return [constants[name] for name in re.findall(r"^\t(\w+)", "".join(bodies), re.MULTILINE)]

    actions = [
        action for action in listed(r"supported(?:Admin|KMS|STS)?Actions") if "*" not in action
    ]
    return actions, listed("AllSupportedKeys")


def condition(tests: Mapping[str, Is], failing: str = "") -> dict[str, dict[str, Any]]:
    """Return a Condition that holds, unless a key is named as `failing`."""
    operators: dict[str, dict[str, Any]] = {}
    for key, test in tests.items():
        operators.setdefault(test.operator, {})[key] = test.fails if key == failing else test.holds
    return operators


@dataclass
class Caller:
    keys: tuple[str, str] | None = None
    headers: dict[str, str] = field(default_factory=dict)


class Judge:
    """Its accounts come from an OIDC provider, so that they have claims. A bucket policy's Allow is for anonymous requests."""

    def __init__(self, nodes: Nodes, issuer: str, keys: list[str]) -> None:
        self.nodes, self.bucket = nodes, nodes.bucket(locked=True)
        self.claims = {key[4:]: f"a-{key[4:]}" for key in keys if key.startswith("jwt:")}
        self.claims |= {"iss": issuer, "sub": "somebody", "aud": "app", "groups": ["one", "two"]}
        for name in ("everything", "tested"):
            must(add_policy(nodes, name, document(*EVERYTHING)))
        until("a login", lambda: self.log_in("everything").status == 200)
        self.accounts = {name: self.session(name) for name in ("everything", "tested")}
        self._bucket_policy = False

    def log_in(self, policy: str, claims: Mapping[str, Any] | None = None, **form: str) -> Response:
        claims = self.claims | {"policy": policy, **(claims or {})}
        signed = token(
            "RS256",
            lambda text: PROVIDERS_KEY.sign(text, PKCS1v15(), SHA256()),
            "its-own",
            **claims,
        )
        form |= {
            "Action": "AssumeRoleWithWebIdentity",
            "Version": "2011-06-15",
            "WebIdentityToken": signed,
        }
        kind = {"Content-Type": "application/x-www-form-urlencoded"}
        return self.nodes.request(1, "POST", "/", None, kind, urlencode(form).encode(), keys=None)

    def session(self, policy: str, claims: Mapping[str, Any] | None = None, **form: str) -> Caller:
        # The server keeps one policy for each subject.
        claims = {"sub": policy, **(claims or {})}
        return self._caller(must(self.log_in(policy, claims, DurationSeconds="3600", **form)))

    @staticmethod
    def _caller(login: Response) -> Caller:
        keys = login.one("AccessKeyId"), login.one("SecretAccessKey")
        return Caller(keys, {"x-amz-security-token": login.one("SessionToken")})

    def _drop_bucket_policy(self) -> None:
        if self._bucket_policy:
            must(self.nodes.delete(1, self.bucket, policy=""))
        self._bucket_policy = False

    def save(self, kind: str, statements: list[Statement]) -> Caller | Response:
        """Return whom the statements bind, or the response that has refused them."""
        if kind != "bucket":
            self._drop_bucket_policy()
        self._bucket_policy = kind == "bucket"
        if kind == "session":
            form = {"DurationSeconds": "3600", "Policy": document(*statements).decode()}
            saved = self.log_in("everything", {"sub": "everything"}, **form)
            caller = self._caller(saved)
        elif kind == "IAM":
            saved, caller = (
                add_policy(self.nodes, "tested", document(*statements)),
                self.accounts["tested"],
            )
        else:
            resources = {
                "Principal": "*",
                "Resource": [ARN + self.bucket[1:] + end for end in ("", "/*")],
            }
            saved = self.nodes.set(
                1, self.bucket, "policy", document(*(one | resources for one in statements))
            )
            caller = self.accounts["everything"] if statements[-1]["Effect"] == "Deny" else Caller()
        return caller if saved.status in (200, 204) else saved

    def send(self, caller: Caller, request: Request) -> Response:
        query, headers, keys = request.query, CLIENT | request.headers | caller.headers, caller.keys
        if request.presigned and keys:
            link = AWSRequest(request.method, self.nodes.url(1) + request.path, params=query)
            credentials = Credentials(*keys, headers.pop("x-amz-security-token"))
            S3SigV4QueryAuth(credentials, "s3", "us-east-1").add_auth(link)
            query, keys = dict(parse_qsl(urlsplit(link.url).query)), None
        if request.body and not keys:
            headers["Content-MD5"] = base64.b64encode(hashlib.md5(request.body).digest()).decode()
        return self.nodes.request(
            1, request.method, request.path, query, headers, request.body, keys=keys
        )

    def applies(
        self, kind: str, effect: str, action: str, request: Request, when: Mapping[str, Any]
    ) -> bool | Response:
        """Return whether the statement decides the request, or the response that has refused its policy."""
        resource = {"Resource": f"{ARN}*"} if action.startswith("s3:") else {}
        tested = {"Effect": effect, "Action": action, **resource} | (
            {"Condition": when} if when else {}
        )
        others = [{"Effect": "Allow", "Action": f"s3:{need}", **resource} for need in request.needs]
        if effect == "Deny":
            granted = {"Effect": "Allow", "Action": action, **resource}
            others = [] if kind == "bucket" else [*others, granted]
        if request.before:
            self._drop_bucket_policy()
            request.before()
        caller = self.save(kind, [*others, tested])
        if isinstance(caller, Response):
            return caller
        return (self.send(caller, request).status != request.refused) == (effect == "Allow")

    def of_caller(self, kind: str, effect: str) -> dict[str, Is]:
        """Return what conditions must see of the caller and the connection."""
        now = int(time.time())
        dates = [
            time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now + step)) for step in (-600, 600)
        ]
        tests = {
            "aws:CurrentTime": Is("DateGreaterThan", *dates),
            "aws:EpochTime": Is("NumericGreaterThan", now - 600, now + 600),
            "aws:SourceIp": Is("IpAddress", "127.0.0.0/8", "192.0.2.0/24"),
            "aws:SecureTransport": Is("Bool", "true", "false"),
        }
        texts = {
            "aws:UserAgent": CLIENT["User-Agent"],
            "aws:Referer": CLIENT["Referer"],
            "aws:principaltype": "Anonymous",
        }
        if (kind, effect) != ("bucket", "Allow"):
            claims = self.claims | {
                "sub": "tested" if kind == "IAM" else "everything",
                "groups": "two",
            }
            user = encoded(
                hashlib.sha256(f"openid:{claims['sub']}:{claims['iss']}".encode()).digest()
            )
            texts |= {f"jwt:{name}": value for name, value in claims.items()}
            texts |= {"aws:principaltype": "AssumedRole", "aws:groups": "two", "ldap:groups": "two"}
            texts |= dict.fromkeys(("aws:username", "aws:userid", "ldap:username"), user)
        return tests | {key: equal(text) for key, text in texts.items()}

    @staticmethod
    def of_request(kind: str, effect: str, request: Request) -> dict[str, Is]:
        """Return what conditions must see of the request and its signature."""
        sees = dict(request.sees)
        if (kind, effect) != ("bucket", "Allow"):
            sees |= {"signatureversion": "AWS4-HMAC-SHA256", "authType": "REST-HEADER"}
            sees["x-amz-content-sha256"] = hashlib.sha256(request.body).hexdigest()
            if request.presigned:
                sees |= {
                    "authType": "REST-QUERY-STRING",
                    "x-amz-content-sha256": "UNSIGNED-PAYLOAD",
                }
                sees["signatureAge"] = Is("NumericGreaterThanEquals", 0, 600_000)
        return {
            f"s3:{key}": test if isinstance(test, Is) else equal(test) for key, test in sees.items()
        }


@contextlib.contextmanager
def judge_beside(nodes: Nodes, keys: list[str]) -> Iterator[Judge]:
    """Start another server of the same build, with TLS, a KMS key and an OIDC provider."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Provider) as provider:
        threading.Thread(target=provider.serve_forever, daemon=True).start()
        issuer = f"http://127.0.0.1:{provider.server_port}"
        environment = {
            "MINIO_IDENTITY_OPENID_CONFIG_URL": f"{issuer}/.well-known/openid-configuration",
            "MINIO_IDENTITY_OPENID_CLIENT_ID": "app",
            "MINIO_KMS_SECRET_KEY": f"{KMS_KEY}:{base64.b64encode(bytes(32)).decode()}",
        }
        folder = nodes.directory / "judge"
        layout = {"executable": nodes.executable, "certs": self_signed(folder / "certs")}
        try:
            with Nodes(folder, **SINGLE, environment=environment, **layout) as server:
                yield Judge(server, issuer, keys)
        finally:
            provider.shutdown()
