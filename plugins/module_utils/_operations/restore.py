# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Decrypt and verify a backup made by the minio_backup role, and restore it into a cluster."""

from __future__ import annotations

import contextlib
import hashlib
import io
import json
import os
import re
import subprocess
import tarfile
import zipfile
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Callable
from xml.etree import ElementTree

from .._api import builds
from .._api.client import Client
from .._api.crypto import decrypt
from .._api.errors import NotPossible, Problem
from .._engine.action import Step
from .._manifest.drill import sends
from .._manifest.snapshot import unpack
from .._resources.bucket import cors, lifecycle, rebuilt
from .._resources.bucket.facets import FACETS
from .._resources.bucket.rules import elements
from . import iam_import

SPEC: dict[str, dict[str, Any]] = {
    "archive": {"type": "path", "required": True},
    "key": {"type": "str", "no_log": True},
    "key_path": {"type": "path"},
    "key_passphrase": {"type": "str", "no_log": True},
    "cluster": {"type": "str", "required": True},
    "overwrite": {"type": "bool", "default": False},
    "replication": {"type": "bool", "default": True},
}
FORMAT = 1
# Name of the header in MinIO's response to a configuration change. It is "true" if the change took
# effect without a restart.
APPLIED = "x-minio-config-applied"
RESTART = "saved, but takes effect only after the servers are restarted"
ANY = Callable[[str], Any]
# The fields of a bucket replication target, as (XML element in the backup, JSON key in MinIO's
# admin API, function that converts the value).
TARGET: tuple[tuple[str, str, ANY], ...] = (
    ("SourceBucket", "sourcebucket", str),
    ("Endpoint", "endpoint", str),
    ("TargetBucket", "targetbucket", str),
    ("Path", "path", str),
    ("API", "api", str),
    ("Type", "type", str),
    ("Region", "region", str),
    ("BandwidthLimit", "bandwidthlimit", int),
    ("HealthCheckDuration", "healthCheckDuration", int),
    ("Secure", "secure", lambda text: text == "true"),
    ("ReplicationSync", "replicationSync", lambda text: text == "true"),
    ("DisableProxy", "disableProxy", lambda text: text == "true"),
)


@dataclass(frozen=True)
class Archive:
    """A decrypted backup: its metadata from manifest.json (`about`), and its files by name."""

    about: Mapping[str, Any]
    files: Mapping[str, bytes]
    warnings: tuple[str, ...] = ()

    @property
    def buckets(self) -> dict[str, dict[str, bytes]]:
        """The bucket metadata, as {bucket: {file name: content}}."""
        found: dict[str, dict[str, bytes]] = {}
        for path, content in unpack(self.files["buckets.zip"]).items():
            bucket, _slash, name = path.partition("/")
            found.setdefault(bucket, {})[name] = content
        return found

    @property
    def identities(self) -> dict[str, Any]:
        """The IAM export, as {file name: parsed JSON}. Contains plaintext secret keys."""
        return {
            path.rpartition("/")[2]: json.loads(content or b"null") or {}
            for path, content in unpack(self.files["iam.zip"]).items()
        }


def opened(path: str, key: str, passphrase: str | None) -> Archive:
    """Decrypt a backup in memory with the private key (PEM), and verify its checksums.

    Raises NotPossible.
    """
    if not os.path.isfile(path):
        raise NotPossible(f"there is no file {path}", subject="archive")
    plain, warnings = _decrypted(path, key, passphrase)
    try:
        with tarfile.open(fileobj=io.BytesIO(plain)) as packed:
            members = [(item.name, packed.extractfile(item)) for item in packed if item.isfile()]
            files = {name: content.read() for name, content in members if content}
        about = json.loads(files.pop("manifest.json"))
        wrong = [
            item["name"]
            for item in about["contents"]
            if hashlib.sha256(files.get(item["name"], b"")).hexdigest() != item["sha256"]
        ]
    except (tarfile.TarError, ValueError, KeyError) as error:
        raise NotPossible(
            f"the file is not a backup made by this collection ({type(error).__name__})",
            subject=f"archive {path}",
        ) from None
    if about.get("format") != FORMAT:
        raise NotPossible(
            f"the backup has format {about.get('format')}, but this version of the collection "
            f"reads only format {FORMAT}",
            subject=f"archive {path}",
        )
    if wrong:
        raise NotPossible(
            f"these files in the backup are damaged: {', '.join(wrong)}", subject=f"archive {path}"
        )
    if "iam.zip" not in files:
        raise NotPossible(
            f"the backup {about['name']} contains no cluster data", subject=f"archive {path}"
        )
    return Archive(about, files, warnings)


def _pipe(text: str) -> int:
    """Return the read end of a pipe that contains the text.

    This passes a secret without exposing it in a file, on the command line or in the environment.
    """
    reading, writing = os.pipe()
    os.write(writing, text.encode() + b"\n")
    os.close(writing)
    return reading


def _is_fips(environment: Mapping[str, str]) -> bool:
    """Whether openssl loads its FIPS provider in this environment."""
    try:
        listed = subprocess.run(
            ["openssl", "list", "-providers"], env=environment, capture_output=True, check=False
        )
    except OSError:
        return False
    return b"fips" in listed.stdout.split()


def _decrypted(path: str, keys: str, passphrase: str | None) -> tuple[bytes, tuple[str, ...]]:
    """Decrypt the backup, outside FIPS mode if necessary. Return the plaintext and warnings."""
    try:
        return _decrypted_with_any(path, keys, passphrase, os.environ), ()
    except NotPossible:
        if not _is_fips(os.environ):
            raise
    # Without a configuration file, openssl uses its default provider, unless its build forces FIPS.
    unconfigured = {**os.environ, "OPENSSL_CONF": os.devnull}
    if _is_fips(unconfigured):
        raise NotPossible(
            "openssl enforces FIPS mode, and cannot decrypt the backup. If the key is right, and "
            "version 1.3.0 or earlier made the backup or the key has a passphrase, run the restore "
            "from a controller without FIPS mode, and then make a new backup",
            subject=f"archive {path}",
            attempt="decrypt it",
        )
    warning = (
        f"{path} was decrypted outside FIPS mode, which rejects an algorithm of the backup or of "
        "the key file. Make a new backup after the restore."
    )
    return _decrypted_with_any(path, keys, passphrase, unconfigured), (warning,)


def _decrypted_with_any(
    path: str, keys: str, passphrase: str | None, environment: Mapping[str, str]
) -> bytes:
    """Decrypt the backup with the first of the PEM keys that works."""
    each = re.findall(r"-----BEGIN .*?-----END [^\n]*", keys, re.DOTALL) or [keys]
    for key in each[:-1]:
        with contextlib.suppress(NotPossible):
            return _decrypted_with(path, key, passphrase, environment)
    return _decrypted_with(path, each[-1], passphrase, environment)


def _decrypted_with(
    path: str, key: str, passphrase: str | None, environment: Mapping[str, str]
) -> bytes:
    secrets = (_pipe(key), _pipe(passphrase or ""))
    try:
        done = subprocess.run(
            [
                "openssl",
                "cms",
                "-decrypt",
                "-binary",
                "-inform",
                "DER",
                "-in",
                path,
                "-inkey",
                f"/dev/fd/{secrets[0]}",
                "-passin",
                f"fd:{secrets[1]}",
            ],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            pass_fds=secrets,
            env=environment,
            check=False,
        )
    except OSError as error:
        raise NotPossible(f"openssl cannot be run: {error}", attempt="open the archive") from None
    finally:
        for end in secrets:
            os.close(end)
    if done.returncode != 0:
        last = (done.stderr.decode("utf-8", "replace").strip().splitlines() or ["no reason"])[-1]
        raise NotPossible(
            "the key is wrong, or the archive was altered, so openssl cannot decrypt the backup: "
            f"{last}",
            subject=f"archive {path}",
            attempt="decrypt it",
        )
    return done.stdout


def occupants(client: Client) -> list[str]:
    """Count the cluster's existing buckets, users and groups, as texts such as "3 buckets"."""
    listed = elements(client.s3("GET", attempt="list the buckets").body)
    counts = {
        "buckets": len(listed.findall("Buckets/Bucket")),
        "users": len(
            client.admin("GET", "list-users", decrypted=True, attempt="list the users").json() or {}
        ),
        "groups": len(client.admin("GET", "groups", attempt="list the groups").json() or []),
    }
    return [f"{count} {name}" for name, count in counts.items() if count]


def _keys(params: Mapping[str, Any]) -> str:
    if not params["key_path"]:
        return str(params["key"])
    try:
        with open(params["key_path"], encoding="utf-8") as file:
            return file.read()
    except (OSError, UnicodeDecodeError) as error:
        raise NotPossible(
            f"{params['key_path']} cannot be read: {error}", subject="key_path"
        ) from None


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    archive = opened(params["archive"], _keys(params), params["key_passphrase"])
    if archive.about["cluster"] != params["cluster"]:
        raise NotPossible(
            f"the backup is from the cluster {archive.about['cluster']}, but the option cluster is "
            f"{params['cluster']}",
            subject=f"archive {params['archive']}",
        )
    there = occupants(client)
    if there and not params["overwrite"]:
        raise NotPossible(
            f"the cluster is not empty, it has {', '.join(there)}. Restore before site.yml or "
            "configure.yml. To restore over the existing content, set "
            "minio_backup_restore_overwrite=true, which is the module's option overwrite",
            attempt="restore the backup",
        )
    identities, buckets = archive.identities, archive.buckets
    if there:
        rebuilt.refuse_import(client, buckets)
    overflows = _overflows(buckets)
    for server in builds.servers(client) if overflows else ():
        if builds.is_older(server, builds.UP_TO_2_0_0):
            raise NotPossible(
                f"{server['endpoint']} runs a build that needs an update first ({builds.UPDATE}). "
                f"In the backup, {overflows[0]}",
                attempt="restore the backup",
            )
    replicating = sorted(
        name
        for name, files in buckets.items()
        if params["replication"] and not client.connection.drill
        if b"<Destination>" in files.get("replication.xml", b"")
    )
    value = {
        "created": archive.about["created"],
        "buckets": sorted(buckets),
        "replication": replicating,
        "identities": {
            kind: len(identities.get(f"{file}.json", {}))
            for kind, file in (
                ("policies", "policies"),
                ("users", "users"),
                ("groups", "groups"),
                ("service_accounts", "svcaccts"),
            )
        },
        "problems": [],
        "restart_needed": False,
    }

    def act() -> tuple[bool, Mapping[str, Any]]:
        problems = [
            *_configuration(client, archive),
            *iam_import.load(client, archive.files["iam.zip"]),
            *iam_import.set_statuses(client, identities),
            *_buckets(client, archive),
        ]
        for name, files in buckets.items():
            problems += _cors(client, name, files)
        for name in replicating:
            problems += _replication(client, name, buckets[name])
        # After an interrupted run, only its rules show that a saved target is not loaded.
        waits = any(one.endswith(RESTART) or " notification: " in one for one in problems)
        return True, {**value, "problems": problems, "restart_needed": waits}

    return Step(True, value, act, warnings=(*archive.warnings, *overflows))


def _overflows(buckets: Mapping[str, Mapping[str, bytes]]) -> list[str]:
    """Name the backup's lifecycle rules that are safe only on the default build."""
    return [
        f"bucket {name}, lifecycle rule {rule['id']!r}: {problem}"
        for name, files in buckets.items()
        for rule in lifecycle.decode(files.get("lifecycle.xml"))
        if (problem := lifecycle.overflow(rule))
    ]


def _configuration(client: Client, archive: Archive) -> list[str]:
    """Restore MinIO's server configuration from the backup. Return a message for each problem.

    The configuration is encrypted with the secret key of the account that made the backup. That key
    is in the backup's IAM export.
    """
    account = archive.about.get("account", "")
    known = (
        archive.identities["users.json"].get(account)
        or archive.identities["svcaccts.json"].get(account)
        or {}
    )
    if not known.get("secretKey"):
        return [
            f"configuration: not restored, because the backup lacks the secret key of {account}, "
            "the account that made the backup"
        ]
    now = (
        client.admin("GET", "config", decrypted=True, attempt="read the configuration")
        .body.decode()
        .splitlines()
    )
    problems = []
    # Restore MinIO's configuration one line at a time. Importing the whole file would take effect
    # only after a restart, and one invalid line would fail the whole import.
    for line in decrypt(archive.files["config.enc"], known["secretKey"]).decode().splitlines():
        if not line.strip() or line.startswith("#") or line in now:
            continue
        name = line.split()[0]
        if client.connection.drill and sends(name):
            continue
        try:
            answer = client.admin(
                "PUT", "set-config-kv", body=line.encode(), encrypted=True, attempt="restore it"
            )
        except Problem as problem:
            problems.append(f"configuration {name}: {problem}")
            continue
        if answer.headers.get(APPLIED) != "true":
            problems.append(f"configuration {name}: {RESTART}")
    return problems


def _without_events(packed: bytes) -> bytes:
    """Return the buckets' metadata without their notification rules."""
    result = io.BytesIO()
    with zipfile.ZipFile(result, "w") as kept:
        for path, content in unpack(packed).items():
            if not path.endswith("/notification.xml"):
                kept.writestr(path, content)
    return result.getvalue()


def _buckets(client: Client, archive: Archive) -> list[str]:
    packed = archive.files["buckets.zip"]
    answer = (
        client.admin(
            "PUT",
            "import-bucket-metadata",
            body=_without_events(packed) if client.connection.drill else packed,
            attempt="restore the buckets",
        ).json()
        or {}
    )
    problems = []
    for bucket, status in sorted((answer.get("buckets") or {}).items()):
        said = {
            "": status.get("error"),
            **{
                part: seen.get("error")
                for part, seen in status.items()
                if isinstance(seen, Mapping)
            },
        }
        problems += [
            f"bucket {bucket}{f' {part}' if part else ''}: {error}"
            for part, error in said.items()
            if error
        ]
    return problems


def _cors(client: Client, bucket: str, files: Mapping[str, bytes]) -> list[str]:
    """Restore a bucket's CORS rules with a request of their own, so that a failure is reported.

    A server without CORS support skips the rules silently when it imports bucket metadata.
    """
    facet = FACETS["cors"]
    try:
        if facet.file in files:
            facet.write(client, bucket, cors.decode(files[facet.file]), None)
    except Problem as problem:
        return [f"bucket {bucket} cors: {problem}"]
    return []


def _replication(client: Client, bucket: str, files: Mapping[str, bytes]) -> list[str]:
    """Restore a bucket's replication targets and rules, which MinIO's metadata import skips.

    A recreated target gets a new ARN, so the rules are updated to use it.
    """
    document = files["replication.xml"].decode()
    try:
        for target in ElementTree.fromstring(
            files.get("bucket-targets.json") or b"<none/>"
        ).findall("Targets"):
            body: dict[str, Any] = {
                name: kind(target.findtext(there) or "0")
                if kind is int
                else kind(target.findtext(there) or "")
                for there, name, kind in TARGET
            }
            # Copy the target's access key and secret key separately, because both the backup's XML
            # and the admin API nest them in a credentials element.
            body["credentials"] = {
                "accessKey": target.findtext("Credentials/AccessKeyId") or "",
                "secretKey": target.findtext("Credentials/SecretAccessKey") or "",
            }
            arn = client.admin(
                "PUT",
                "set-remote-target",
                {"bucket": bucket},
                body,
                encrypted=True,
                attempt="create the replication target",
            ).json()
            document = document.replace(target.findtext("Arn") or arn, arn)
        client.s3(
            "PUT", bucket, {"replication": ""}, document.encode(), attempt="set the replication"
        )
    except (Problem, ElementTree.ParseError) as problem:
        return [f"bucket {bucket} replication: {problem}"]
    return []
