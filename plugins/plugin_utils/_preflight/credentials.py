# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reject a weak master secret and weak root credentials. No message contains a secret."""

from __future__ import annotations

import math
import re
import string
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common import envfile

from .values import WHERE

USER = "minio_server_root_user"
PASSWORD = "minio_server_root_password"
MASTER = "minio_master_secret"
MIN_MASTER = 32
MIN_MASTER_BITS = 128
MIN_USER = 3
MIN_PASSWORD = 16
MIN_BITS = 60
FIX = (
    "generate a random password, for example with `openssl rand -base64 30`, and keep it in the "
    "vault"
)

DEFAULT_USERS = frozenset(
    "admin administrator minio minioadmin minio-admin root user test accesskey".split()
)
# Passwords to reject: defaults from container images, tutorials and older setups. The comparison
# ignores case and trailing digits.
DEFAULT_PASSWORDS = frozenset(
    (
        "admin administrator minio minioadmin minio-secret-key minio-root-password password "
        "passw0rd secret secretkey changeme letmein welcome qwerty oracle root test storage "
        "supersecret"
    ).split()
)
_PLACEHOLDER = re.compile(
    r"change[_ -]?me|replace[_ -]?me|placeholder|todo|fixme|^<.*>$|^x+$|your[-_ ]|example",
    re.IGNORECASE,
)
_CLASSES = (string.ascii_lowercase, string.ascii_uppercase, string.digits)


def check_master(master: Any) -> list[str]:
    """Report a master secret that is missing, a placeholder, or too easy to guess."""
    fix = "store a random string in the vault, for example from `openssl rand -base64 36`"
    if not master:
        return [f"{MASTER} is not set; {fix}. {WHERE}"]
    if not isinstance(master, str):
        return [
            f"{MASTER} is not a string, so YAML may change its value, and with it the derived "
            "secrets and the CA; put it in quotes"
        ]
    if _PLACEHOLDER.search(master):
        return [f"{MASTER} is a placeholder; {fix}"]
    if len(master) < MIN_MASTER or bits(master) < MIN_MASTER_BITS:
        return [
            f"{MASTER} has {len(master)} characters and about {bits(master):.0f} bits of entropy, "
            f"but needs {MIN_MASTER} characters and {MIN_MASTER_BITS} bits; {fix}"
        ]
    return []


def check(user: Any, password: Any) -> list[str]:
    """Report a root user name or password that is missing, invalid or too easy to guess."""
    return [*_check_user(user), *_check_password(password, user)]


def _check_user(user: Any) -> list[str]:
    if user is None or user == "":
        return [
            f"{USER} is not set; set it in the vault, see inventories/prod/group_vars/all/vault.yml"
        ]
    if not isinstance(user, str):
        return [f"{USER} is not a string; put it in quotes"]
    problems = []
    if _PLACEHOLDER.search(user):
        problems.append(f"{USER} is the placeholder {user!r}; choose your own name")
    elif user.lower() in DEFAULT_USERS:
        problems.append(
            f"{USER} is the default name {user!r}, which attackers try first; choose another name"
        )
    if len(user) < MIN_USER:
        problems.append(f"{USER} is {user!r}; MinIO requires at least {MIN_USER} characters")
    if set(user) & set("=,") or not user.isprintable() or user != user.strip() or " " in user:
        problems.append(f"{USER} is {user!r}; remove spaces, '=' and ',', which MinIO reserves")
    elif fault := envfile.fault(USER, user):
        problems.append(fault)
    return problems


def _check_password(password: Any, user: Any) -> list[str]:
    if password is None or password == "":
        return [f"{PASSWORD} is not set; {FIX}"]
    if not isinstance(password, str):
        return [f"{PASSWORD} is not a string (YAML reads a number or a boolean); put it in quotes"]
    if (
        not password.isprintable()
        or password != password.strip()
        or envfile.fault(PASSWORD, password)
    ):
        return [
            f"{PASSWORD} cannot be stored in an environment file: it has leading or trailing "
            "spaces, control characters, or a single quote together with a double quote or a "
            f"backslash; {FIX}"
        ]
    if _PLACEHOLDER.search(password):
        return [f"{PASSWORD} is a placeholder; {FIX}"]
    if _is_default(password):
        return [f"{PASSWORD} is a well-known default; {FIX}"]
    if password == user:
        return [f"{PASSWORD} is the same as {USER}; {FIX}"]
    problems = []
    if len(password) < MIN_PASSWORD:
        problems.append(
            f"{PASSWORD} has {len(password)} characters, fewer than {MIN_PASSWORD}; {FIX}"
        )
    if isinstance(user, str) and len(user) >= MIN_USER and user.lower() in password.lower():
        problems.append(f"{PASSWORD} contains {USER}; {FIX}")
    if not problems and bits(password) < MIN_BITS:
        problems.append(
            f"{PASSWORD} is easy to guess (about {bits(password):.0f} bits of entropy, {MIN_BITS} "
            f"required); {FIX}"
        )
    return problems


def _is_default(password: str) -> bool:
    plain = password.lower()
    return plain in DEFAULT_PASSWORDS or plain.rstrip(string.digits + "!._-") in DEFAULT_PASSWORDS


def bits(password: str) -> float:
    """A conservative estimate of the password's entropy in bits.

    Repeated and sequential characters add almost nothing.
    """
    alphabet = sum(len(chars) for chars in _CLASSES if set(chars) & set(password))
    alphabet += 16 if any(not char.isalnum() for char in password) else 0
    fresh = sum(
        1
        for at, char in enumerate(password)
        if char not in password[:at][-3:]
        and (at == 0 or abs(ord(char) - ord(password[at - 1])) != 1)
    )
    fresh = min(fresh, 2 * len(set(password)))
    return fresh * math.log2(max(alphabet, 2))
