# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the folder of S3 client configuration files that credentials.yml writes."""

from __future__ import annotations

import json
import os
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .parts import merged, read

# Name of the mc alias and of the rclone remote.
ALIAS = "minio"
# The first line of the generated shell file `env`. It marks the folder as written by
# credentials.yml, so that a later run may overwrite it.
MARK = "# Written by credentials.yml of oracle1.minio."
_ENDPOINT = re.compile(r"https?://(?:[A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(?::\d{1,5})?/?")
# Matches characters that a value in an INI file, such as an AWS profile, must not contain. INI has
# no escaping, and parsers strip or expand these characters differently.
_NOT_INI = re.compile(r"""[\x00-\x1f\x7f]|^[\s"'`#;]|\s$|\s[#;]|%\(""")
_NOT_INI_WORDS = (
    "characters that are special in INI files (a control character, a leading or trailing space, "
    "a leading quote, '#' or ';' before a word, or '%(')"
)
# Environment variables that the generated shell file `env` unsets, because values left in the
# user's shell would override the generated settings. AWS_CA_BUNDLE also breaks clients that use the
# AWS SDK for Go v1 (rclone, the Docker registry), so the generated AWS profile names the CA file.
_UNSET = "AWS_CA_BUNDLE AWS_ENDPOINT_URL_S3 AWS_PROFILE AWS_DEFAULT_PROFILE AWS_SESSION_TOKEN"
_ABSENT = {"state": "absent"}
_CA_VARIABLES = (
    "SSL_CERT_FILE",
    "CURL_CA_BUNDLE",
    "NODE_EXTRA_CA_CERTS",
    "RCLONE_CA_CERT",
    "RESTIC_CACERT",
)


@dataclass(frozen=True)
class Connection:
    """The settings that an S3 client needs to connect to the cluster.

    `ca`: the CA bundle in PEM, or empty. `home`: the path of the generated folder on the client.
    `encrypted`: whether the cluster encrypts every new object.
    """

    endpoint: str
    region: str
    access_key: str
    secret_key: str
    ca: str
    home: str
    encrypted: bool = False

    def variables(self) -> dict[str, str]:
        """The AWS_* environment variables for this connection's keys, endpoint and region."""
        return {
            "AWS_ACCESS_KEY_ID": self.access_key,
            "AWS_SECRET_ACCESS_KEY": self.secret_key,
            "AWS_ENDPOINT_URL": self.endpoint,
            "AWS_REGION": self.region,
            "AWS_DEFAULT_REGION": self.region,
            **({"AWS_ALLOW_HTTP": "true"} if self.endpoint.startswith("http:") else {}),
        }


def folder(
    credential: Any,
    name: str,
    path: Any,
    endpoint: Any,
    region: str,
    ca: str,
    install_dir: Any,
    encrypted: bool = False,
) -> dict[str, Any]:
    """Plan the folder of S3 client configuration files for one account.

    Returns `files` for the module oracle1.minio.host, and `problems`.
    Messages never contain a secret.
    credential: the credential that credentials.yml shows for `name`.
    path: the folder on the controller.
    """
    if not isinstance(credential, Mapping) or "secret_key" not in credential:
        problem = (
            f"minio_credentials_dir needs an S3 account, but minio_credentials is {name}, which "
            "is not one: use user:NAME, service_account:NAME or root"
        )
        return {"problems": [problem], "files": []}
    place = Path(os.path.realpath(os.path.expanduser(str(path))))
    keys = str(credential["access_key"]), str(credential["secret_key"])
    home = str(install_dir or "").rstrip("/") or str(place)
    connection = Connection(str(endpoint).removesuffix("/"), region, *keys, ca, home, encrypted)
    problems = _problems(connection, name) + _occupied(place)
    if problems:
        return {"problems": problems, "files": []}
    files: list[dict[str, str]] = [
        {"path": str(place / inner), "state": "directory", "mode": "0700"}
        for inner in ("", "mc", "mc/certs", "mc/certs/CAs")
    ]
    files += [
        {"path": str(place / file), **({"secret": text, "mode": "0600"} if text else _ABSENT)}
        for file, text in contents(connection).items()
    ]
    return {"problems": [], "files": files}


def site_region(settings: Mapping[str, Any], parts: Mapping[str, Any]) -> str:
    """The cluster's S3 region, from MinIO's environment variables or else from the manifest."""
    site = [entry for entry in merged(read(parts)).get("config", []) if entry.get("name") == "site"]
    named = [
        *(settings.get(f"MINIO_{name}") for name in ("SITE_REGION", "REGION", "REGION_NAME")),
        *((entry.get("settings") or {}).get("region") for entry in site),
    ]
    return str(next(filter(None, named), "us-east-1"))


def _problems(connection: Connection, name: str) -> list[str]:
    problems = []
    if not _ENDPOINT.fullmatch(connection.endpoint):
        shown = re.sub("[^/]*@", "...@", connection.endpoint)
        problems.append(
            f"minio_credentials_endpoint is {shown!r}: write a URL without a path or a password, "
            "such as https://s3.example.com:9000"
        )
    if not connection.home.startswith("/"):
        problems.append(
            f"minio_credentials_install_dir is {connection.home!r}: write an absolute path"
        )
    elif _NOT_INI.search(connection.home):
        problems.append(
            f"the path {connection.home!r} has {_NOT_INI_WORDS}, which an AWS profile cannot hold: "
            "change minio_credentials_dir or minio_credentials_install_dir"
        )
    if _NOT_INI.search(connection.access_key) or _NOT_INI.search(connection.secret_key):
        problems.append(
            f"the access key or secret key of {name} has {_NOT_INI_WORDS}, which an AWS profile "
            "cannot hold: choose another key, or use minio_credentials_file"
        )
    return problems


def _occupied(place: Path) -> list[str]:
    """Report a problem if the output folder has files that credentials.yml did not write."""
    try:
        if not place.exists() or not any(place.iterdir()):
            return []
        # Accept a folder that has nothing but empty directories below mc/. An interrupted run of
        # credentials.yml leaves it in that state.
        if {found.name for found in place.iterdir()} == {"mc"} and not any(
            found.is_file() for found in place.rglob("*")
        ):
            return []
        env = place / "env"
        if env.is_file() and env.read_bytes().startswith(MARK.encode()):
            return []
        reason = "the folder has files that credentials.yml did not write"
    except OSError as error:
        reason = str(error.strerror).lower()
    return [f"minio_credentials_dir is {place}: {reason}. Name a new or empty folder"]


def contents(connection: Connection) -> dict[str, str]:
    """Map each client configuration file to its text. "" means that the file must not exist."""
    return {
        "env": _env(connection),
        ".gitignore": "# This folder holds a secret key.\n*\n",
        "ca.crt": connection.ca,
        "aws-config": _aws_config(connection),
        "rclone.conf": _rclone(connection),
        "mc/config.json": _mc(connection),
        "mc/certs/CAs/ca.crt": connection.ca,
        "kubernetes-secret.json": _kubernetes(connection),
    }


def _env(connection: Connection) -> str:
    paths = {"AWS_CONFIG_FILE": "aws-config", "RCLONE_CONFIG": "rclone.conf", "MC_CONFIG_DIR": "mc"}
    if connection.ca:
        paths |= dict.fromkeys(_CA_VARIABLES, "ca.crt")
    variables = connection.variables()
    variables |= {name: f"{connection.home}/{file}" for name, file in paths.items()}
    exports = "".join(f"export {name}={shlex.quote(value)}\n" for name, value in variables.items())
    return f"{MARK}\nunset {_UNSET}\n{exports}"


def _ini(section: str, values: Mapping[str, str]) -> str:
    return f"[{section}]\n" + "".join(f"{name} = {value}\n" for name, value in values.items())


def _aws_config(connection: Connection) -> str:
    values = {
        "aws_access_key_id": connection.access_key,
        "aws_secret_access_key": connection.secret_key,
        "endpoint_url": connection.endpoint,
        "region": connection.region,
        **({"ca_bundle": f"{connection.home}/ca.crt"} if connection.ca else {}),
    }
    return _ini("default", values) + "s3 =\n    addressing_style = path\n"


def _rclone(connection: Connection) -> str:
    values = {
        "type": "s3",
        "provider": "Minio",
        "access_key_id": connection.access_key,
        "secret_access_key": connection.secret_key,
        "endpoint": connection.endpoint,
        "region": connection.region,
        # Without no_check_bucket, rclone tries to create the bucket before each upload.
        "no_check_bucket": "true",
        # Without this, rclone takes ETags for MD5 sums, and deletes each upload as corrupted.
        **({"server_side_encryption": "aws:kms"} if connection.encrypted else {}),
    }
    return _ini(ALIAS, values)


def _mc(connection: Connection) -> str:
    alias = {
        "url": connection.endpoint,
        "accessKey": connection.access_key,
        "secretKey": connection.secret_key,
        "api": "s3v4",
        "path": "on",
    }
    return json.dumps({"version": "10", "aliases": {ALIAS: alias}}, indent=2) + "\n"


def _kubernetes(connection: Connection) -> str:
    # The name of a Kubernetes Secret must be a valid DNS label.
    name = re.sub("[^a-z0-9]+", "-", f"{ALIAS}-{connection.access_key}".lower())[:63].rstrip("-")
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": name},
        "type": "Opaque",
        "stringData": connection.variables() | ({"ca.crt": connection.ca} if connection.ca else {}),
    }
    return json.dumps(secret, indent=2) + "\n"
