# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make one encrypted backup of a MinIO cluster's settings, delete old backups, and write Prometheus metrics.

Usage: backup.py SETTINGS.json, or - for standard input.

Required settings: name, cluster, directory, recipient (a certificate), keep, keep_days.
Optional: endpoints, access_key, secret_key and ca_file (to export the cluster from the first healthy node), paths
(files and directories to include), metrics (a textfile), offsite ({endpoint, access_key, secret_key, ca_file, bucket,
prefix}), site (the backup site: {endpoint, access_key, secret_key, ca}).

A backup is two files. NAME.tar.cms is a tar archive, encrypted with AES-256-GCM to the recipient. NAME.json has its
checksum and table of contents. Plaintext is never written to disk. The script runs on nodes, so it needs only Python
3.9 and openssl.
"""

from __future__ import annotations

import argparse
import glob
import hashlib
import http.client
import io
import json
import os
import re
import ssl
import subprocess
import sys
import tarfile
import time
import typing as t
import zipfile
from urllib.parse import urlsplit

import signature

FORMAT = 1
# The data that a backup exports from MinIO, as {file name in the archive: admin API call}. MinIO encrypts config.enc with the backup account's secret key.
# iam.zip contains that key, so a restore needs nothing but the archive.
CLUSTER = {"iam.zip": "export-iam", "buckets.zip": "export-bucket-metadata", "config.enc": "config"}
ADMIN = "/minio/admin/v3/"
TIMEOUT = 120
SUFFIX = ".tar.cms"
# The backup site's bucket. Each installation overwrites one key there, so its older backups expire, and its last one never does.
ARCHIVES = "oracle1-settings"
# Options of `openssl cms` by the recipient's key type. FIPS mode rejects the defaults: a SHA-1 KDF for EC, and PKCS #1 v1.5 padding for RSA.
# Keep -md, although nothing is signed: it loads the digest. Without it, older OpenSSL 3 releases in FIPS mode fall back to SHA-1 for EC,
# and for RSA write a header that names the wrong digest, so that the backup cannot be decrypted.
KEY_OPTIONS = {
    b"id-ecPublicKey": "-md sha384 -keyopt ecdh_kdf_md:sha384",
    b"rsaEncryption": "-md sha256 -keyopt rsa_padding_mode:oaep -keyopt rsa_oaep_md:sha256",
}


class Failed(Exception):
    """The backup failed. The message is one line and contains no secrets."""


def request(
    where: t.Mapping[str, str],
    method: str,
    path: str,
    body: bytes = b"",
    seconds: float = TIMEOUT,
    region: str = "us-east-1",
) -> bytes:
    """Send a signed request and return the response body. Retries if the server names another region.

    `where`: endpoint, access_key, secret_key and optionally ca_file or ca.
    """
    parts = urlsplit(where["endpoint"])
    context = None
    if parts.scheme == "https":
        context = ssl.create_default_context(
            cafile=where.get("ca_file") or None, cadata=where.get("ca") or None
        )
        # Python 3.13 and later reject a CA without a key usage, which MinIO and its clients accept.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    link = (
        http.client.HTTPSConnection(parts.netloc, timeout=seconds, context=context)
        if context
        else http.client.HTTPConnection(parts.netloc, timeout=seconds)
    )
    sent = signature.target(path)
    headers = signature.sign(
        method,
        parts.netloc,
        sent,
        where["access_key"],
        where["secret_key"],
        time.gmtime(),
        body,
        region=region,
    )
    try:
        link.request(method, sent, body or None, headers)
        answer = link.getresponse()
        content = answer.read()
    except (OSError, http.client.HTTPException) as error:
        raise Failed(
            f"the server {where['endpoint']} does not answer the request {method} {path}: {error}"
        ) from None
    finally:
        link.close()
    wanted = signature.expected_region(answer.status, answer.headers, content)
    if wanted not in ("", region):
        return request(where, method, path, body, seconds, wanted)
    if answer.status >= 300:
        raise Failed(
            f"the server {where['endpoint']} answers {method} {path} with HTTP status {answer.status}: {content[:300].decode('utf-8', 'replace')}"
        )
    return content


def serving(settings: t.Mapping[str, t.Any]) -> str:
    """The first endpoint that reports a healthy cluster. During an upgrade the local node may not be ready."""
    errors = []
    for endpoint in settings["endpoints"]:
        try:
            request({**settings, "endpoint": endpoint}, "GET", "/minio/health/cluster", seconds=10)
        except Failed as error:
            errors.append(str(error))
        else:
            return endpoint
    raise Failed("; ".join(errors))


def whole(name: str, content: bytes) -> bytes:
    """Return a file that MinIO exported, or raise Failed if it is empty or damaged. MinIO can send status 200 and then write an error into the ZIP file."""
    if not content:
        raise Failed(f"MinIO's export {name} is empty")
    if not name.endswith(".zip"):
        return content
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            damaged = archive.testzip()
    except (zipfile.BadZipFile, ValueError) as error:
        raise Failed(f"MinIO's export {name} is damaged: {error}") from None
    if damaged or not content.startswith(b"PK"):
        raise Failed(f"MinIO's export {name} is damaged: {damaged or 'it is not a ZIP file'}")
    return content


def collect(settings: t.Mapping[str, t.Any]) -> dict[str, bytes]:
    """Gather the data to back up, as {name in the archive: content}: MinIO's IAM data, bucket settings and configuration, and the listed local files."""
    found = {}
    if settings.get("endpoints"):
        where = {**settings, "endpoint": serving(settings)}
        found = {
            name: whole(name, request(where, "GET", ADMIN + command))
            for name, command in CLUSTER.items()
        }
    for path in settings.get("paths", []):
        for source in [
            path,
            *sorted(glob.glob(os.path.join(glob.escape(path), "**"), recursive=True)),
        ]:
            if os.path.isfile(source):
                with open(source, "rb") as stream:
                    found[f"files/{os.path.abspath(source).lstrip('/')}"] = stream.read()
    if not found:
        raise Failed("there is nothing to save: none of the paths to back up exists on this host")
    return found


def pack(contents: t.Mapping[str, bytes], about: t.Mapping[str, t.Any]) -> bytes:
    """Build a tar archive whose first member, manifest.json, lists the others."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in {
            "manifest.json": json.dumps(about, indent=2).encode(),
            **contents,
        }.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode, entry.mtime = len(content), 0o600, int(about["created"])
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def key_options(recipient: str) -> list[str]:
    """The options of `openssl cms` for the certificate's key. Empty if it is unreadable, which `openssl cms` then reports."""
    shown = subprocess.run(
        ["openssl", "x509", "-noout", "-text", "-in", recipient], capture_output=True, check=False
    )
    algorithm = re.search(rb"^ +Public Key Algorithm: (\S+)", shown.stdout, re.MULTILINE)
    return KEY_OPTIONS.get(algorithm[1], "").split() if algorithm else []


def encrypt(plain: bytes, recipient: str) -> bytes:
    # AES-256-GCM is authenticated, so a modified backup fails to decrypt. openssl reads the plaintext from a pipe, so it never reaches the disk.
    command = ["openssl", "cms", "-encrypt", "-binary", "-aes-256-gcm", "-outform", "DER"]
    done = subprocess.run(
        [*command, "-recip", recipient, *key_options(recipient)],
        input=plain,
        capture_output=True,
        check=False,
    )
    if done.returncode != 0 or not done.stdout:
        raise Failed(
            f"cannot encrypt the backup with the certificate {recipient} (minio_backup_recipient): {done.stderr.decode('utf-8', 'replace').strip()[-300:]}"
        )
    return done.stdout


def write(path: str, content: bytes, mode: int = 0o600) -> None:
    """Write a file atomically, and sync it to disk."""
    draft = f"{path}.part"
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "wb") as stream:
        os.fchmod(stream.fileno(), mode)
        stream.write(content)
        stream.flush()
        os.fsync(stream.fileno())
    os.replace(draft, path)
    folder = os.open(os.path.dirname(path), os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def said(path: str) -> dict[str, t.Any]:
    """Read a backup's metadata file (NAME.json). Return {} if it is unreadable or incomplete."""
    try:
        with open(path, encoding="utf-8") as stream:
            about = json.load(stream)
    except (OSError, ValueError):
        return {}
    ours = isinstance(about, dict) and about.keys() >= {"archive", "name", "created", "size"}
    return about if ours else {}


def backups(directory: str) -> dict[str, list[dict[str, t.Any]]]:
    """Metadata of the backups by name, newest first. Includes copies from other hosts, and skips entries without an archive."""
    found: dict[str, list[dict[str, t.Any]]] = {}
    for path in glob.glob(os.path.join(glob.escape(directory), "*.json")):
        about = said(path)
        if about and os.path.exists(os.path.join(directory, about["archive"])):
            found.setdefault(about["name"], []).append(about)
    return {
        name: sorted(kept, key=lambda about: about["created"], reverse=True)
        for name, kept in found.items()
    }


def expired(
    kept: t.Sequence[t.Mapping[str, t.Any]], keep: int, keep_days: float, now: float
) -> list[str]:
    """The archives that are older than keep_days and not among the newest `keep`. `kept` is sorted newest first."""
    return [about["archive"] for about in kept[keep:] if about["created"] < now - keep_days * 86400]


def prune(settings: t.Mapping[str, t.Any], now: float) -> None:
    """Delete expired backups, and archives that an interrupted run left without a metadata file."""
    kept = {name for name in os.listdir(settings["directory"]) if name.endswith(SUFFIX)}
    gone = {
        archive
        for found in backups(settings["directory"]).values()
        for archive in expired(found, settings["keep"], settings["keep_days"], now)
    }
    for archive in sorted(kept):
        path = os.path.join(settings["directory"], archive)
        about = path.replace(SUFFIX, ".json")
        if archive in gone:
            os.unlink(about)
        # An archive without its metadata file (NAME.json) is deleted only after a day, because it might still be arriving from another host.
        if archive in gone or not os.path.exists(about) and os.path.getmtime(path) < now - 86400:
            os.unlink(path)


def make(settings: t.Mapping[str, t.Any], now: float) -> dict[str, t.Any]:
    """Make the backup and return its metadata."""
    contents = collect(settings)
    about: dict[str, t.Any] = {
        "format": FORMAT,
        "cluster": settings["cluster"],
        "name": settings["name"],
        "created": int(now),
        "account": settings.get("access_key", ""),
        "contents": [
            {"name": name, "size": len(content), "sha256": hashlib.sha256(content).hexdigest()}
            for name, content in contents.items()
        ],
    }
    sealed = encrypt(pack(contents, about), settings["recipient"])
    stem = f"{settings['name']}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime(now))}"
    about.update(
        archive=stem + SUFFIX,
        size=len(sealed),
        sha256=hashlib.sha256(sealed).hexdigest(),
        offsite="",
    )
    os.makedirs(settings["directory"], mode=0o700, exist_ok=True)
    here = os.path.join(settings["directory"], stem)
    write(here + SUFFIX, sealed)
    write(here + ".json", described(about))
    prune(settings, now)
    offsite, site = settings.get("offsite"), settings.get("site")
    try:
        if offsite:
            there = f"/{offsite['bucket']}/{offsite.get('prefix', '')}{stem}"
            request(offsite, "PUT", there + SUFFIX, sealed)
            about["offsite"] = offsite["endpoint"] + there + SUFFIX
            request(offsite, "PUT", there + ".json", described(about))
            write(here + ".json", described(about))
    finally:
        if site:
            info = request({**settings, "endpoint": serving(settings)}, "GET", ADMIN + "info")
            key = f"{settings['cluster']}/{json.loads(info)['deploymentID']}{SUFFIX}"
            request(site, "PUT", f"/{ARCHIVES}/{key}", sealed)
    return about


def described(about: t.Mapping[str, t.Any]) -> bytes:
    return json.dumps(about, indent=2).encode() + b"\n"


def metrics(settings: t.Mapping[str, t.Any], failed: bool) -> str:
    """Backup metrics for node_exporter. The time of the last success comes from the newest stored backup, so a failed run does not reset it."""
    newest = next(
        iter(backups(settings["directory"]).get(settings["name"], [])), {"created": 0, "size": 0}
    )
    label = f'{{cluster="{settings["cluster"]}",backup="{settings["name"]}"}}'
    rows = (
        (
            "last_success_timestamp_seconds",
            "Unix timestamp of the newest backup, or 0 if there is none.",
            newest["created"],
        ),
        ("size_bytes", "Size of the newest backup.", newest["size"]),
        ("failed", "Whether the last backup attempt failed.", int(failed)),
    )
    return "".join(
        f"# HELP oracle1_minio_backup_{name} {text}\n# TYPE oracle1_minio_backup_{name} gauge\noracle1_minio_backup_{name}{label} {value}\n"
        for name, text, value in rows
    )


def main() -> int:
    parser = argparse.ArgumentParser(description="Make one encrypted backup.")
    parser.add_argument("settings", type=argparse.FileType("r", encoding="utf-8"))
    settings = json.load(parser.parse_args().settings)
    os.umask(0o077)
    problem = ""
    try:
        print(json.dumps(make(settings, time.time())))
    except (Failed, OSError) as error:
        problem = str(error)
    if settings.get("metrics") and os.path.isdir(os.path.dirname(settings["metrics"])):
        write(settings["metrics"], metrics(settings, bool(problem)).encode(), 0o644)
    if problem:
        print(f"no complete backup: {problem}", file=sys.stderr)
    return 1 if problem else 0


if __name__ == "__main__":
    sys.exit(main())
