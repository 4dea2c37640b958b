# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Credentials and CA of the lab clusters, derived from the master secret in molecule/inventory."""

from __future__ import annotations

import re
from collections.abc import Callable

import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.support import ROOT

MASTER = yaml.safe_load((ROOT / "molecule/inventory/group_vars/all/main.yml").read_text())[
    "minio_master_secret"
]
CLUSTER, USER = "oracle1", "oracle1-root"


def secret(name: str, generation: int = 1, master: str = MASTER) -> str:
    """Return the derived secret of an account, such as "root" or "user:ocr"."""
    return derive.secret(master, CLUSTER, name, generation)


def forget_retired(mc: Callable[..., str]) -> None:
    """Let a shared cluster take its first secrets again. `mc` returns a command's output."""
    for name in set(
        re.findall(
            r"oracle1-state-(?:retired|given|root|review)-[\w-]+",
            mc("admin", "policy", "ls", "oracle1"),
        )
    ):
        mc("admin", "policy", "rm", "oracle1", name)


def ca_certificate(generation: int = 1, master: str = MASTER) -> str:
    """The certificate of the private CA."""
    return private_ca.derived(master, CLUSTER, generation).certificate


def ca_file() -> str:
    """Return the path of a file with the CA certificate."""
    path = ROOT / "build/lab/ca.crt"
    path.parent.mkdir(parents=True, exist_ok=True)
    if not path.exists() or path.read_text() != ca_certificate():
        path.write_text(ca_certificate())
    return str(path)


def recipient_key() -> str:
    """Return the private key that decrypts the test clusters' backup archives."""
    return private_ca.key_pair(MASTER, CLUSTER, "backup", f"{CLUSTER} MinIO backups", 1).key
