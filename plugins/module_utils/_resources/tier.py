# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remote tiers: the storage that lifecycle rules transition objects to."""

from __future__ import annotations

import base64
import json
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine import canonical
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from . import tier_secret

RESERVED = ("STANDARD", "REDUCED_REDUNDANCY")
# Maps each tier type to the key that holds the tier's settings in MinIO's admin API JSON.
SECTION = {"minio": "MinIO", "s3": "S3", "azure": "Azure", "gcs": "GCS"}
_PLACE = ("type", "endpoint", "bucket", "prefix", "region")
# The module options that each tier type allows.
OPTIONS: dict[str, tuple[str, ...]] = {
    "minio": (*_PLACE, "access_key"),
    "s3": (*_PLACE, "storage_class", "access_key"),
    "azure": (*_PLACE, "storage_class", "account_name", "tenant_id", "client_id"),
    "gcs": ("type", "bucket", "prefix", "region", "storage_class"),
}
# The type-specific options that each tier type requires.
NEEDED: dict[str, tuple[str, ...]] = {
    "minio": ("endpoint", "access_key"),
    "s3": ("access_key",),
    "azure": ("account_name",),
    "gcs": (),
}
# Valid Azure access tiers. The server silently drops any other value.
AZURE_CLASSES = frozenset(
    "archive cold cool hot premium p4 p6 p10 p15 p20 p30 p40 p50 p60 p70 p80".split()
)
# Maps each option of a remote tier to its JSON key in MinIO's admin API.
_KEYS = {
    "endpoint": "Endpoint",
    "bucket": "Bucket",
    "prefix": "Prefix",
    "region": "Region",
    "storage_class": "StorageClass",
    "access_key": "AccessKey",
    "account_name": "AccountName",
}
_PRINCIPAL = {"tenant_id": "TenantID", "client_id": "ClientID"}


def _endpoint(value: str) -> str:
    if canonical.has_password(value):
        raise NotPossible(
            "the URL must not contain a password before an @: use the tier's secret key option "
            "instead"
        )
    return value.rstrip("/")


def _prefix(kind: str, value: str) -> str:
    """Strip a trailing slash from a tier's prefix, as MinIO does for all tier types except gcs."""
    return value if kind == "gcs" else value.removesuffix("/")


def _kind(wanted: Wanted, observed: Observed | None) -> str:
    return wanted.values.get("type") or (observed.values["type"] if observed else "")


def _fixed(name: str, **more: Any) -> Field:
    return Field(name, {"type": "str"}, fixed=True, **more)


class Tier(Resource):
    """A remote tier: the bucket that lifecycle rules move objects to, with its credentials."""

    kind = "tier"
    fields = (
        Field("type", {"type": "str", "choices": list(SECTION)}, fixed=True, needed=True),
        _fixed("endpoint", canonical=_endpoint),
        _fixed("bucket", needed=True),
        _fixed("prefix"),
        _fixed("region"),
        _fixed("storage_class"),
        _fixed("account_name"),
        Field("access_key", {"type": "str", "no_log": False}),
        Field("tenant_id", {"type": "str"}),
        Field("client_id", {"type": "str"}),
    )
    options = {"force": {"type": "bool", "default": False}}
    secret = "secret_key"
    # Argument spec of the tier's secret. Its type is jsonarg, not str, because Ansible turns the
    # content of a Google Cloud credentials.json into a dictionary.
    secret_spec = {"type": "jsonarg", "aliases": ["account_key", "client_secret", "credentials"]}
    renamed = {
        "endpoint": "tier_endpoint",
        "region": "tier_region",
        "access_key": "tier_access_key",
        "secret_key": "tier_secret_key",
    }
    unlocked = True

    def record(self, name: str) -> str:
        return "tiers"

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        if "prefix" not in wanted.values:
            return wanted.values
        prefix = _prefix(_kind(wanted, observed), wanted.values["prefix"])
        return {**wanted.values, "prefix": prefix}

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        for tier in _tiers(source):
            if tier["Name"] == wanted.name:
                known = not wanted.compares_secret or tier_secret.is_recorded(
                    source, wanted.name, wanted.secret
                )
                return Observed(_values(tier), {"secret_differs": not known})
        return None

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        changing = _changing(observed, wanted.values)
        return wanted.compares_secret and bool(changing or observed.facts.get("secret_differs"))

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after:
            return None
        name, kind = wanted.name, _kind(wanted, observed)
        if observed is None and (name != name.upper() or name in RESERVED or not name.strip()):
            return f"a tier name must be uppercase, and must not be {' or '.join(RESERVED)}"
        foreign = sorted(set(wanted.values) - set(OPTIONS[kind]))
        if foreign:
            return f"a tier of type {kind} does not support {', '.join(foreign)}"
        missing = [option for option in NEEDED[kind] if not after.get(option)]
        if observed is None and missing:
            return f"a tier of type {kind} needs {', '.join(missing)}"
        if after.get("endpoint") and not _is_address(kind, after["endpoint"]):
            return (
                "endpoint must be http://host:port or https://host:port, without a path, which "
                "the server would drop"
            )
        storage_class = after.get("storage_class") or ""
        if kind == "azure" and storage_class and storage_class.lower() not in AZURE_CLASSES:
            return f"Azure has no access tier {storage_class}: the server would silently drop it"
        return _refuse_credential(kind, wanted, observed, after)

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        with tier_secret.recording(client, wanted.name, secret):
            self._write(client, wanted, observed, plan, secret or "")

    def _write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: str
    ) -> None:
        if observed is not None:
            client.admin(
                "POST",
                f"tier/{wanted.name}",
                body=_credential({**observed.values, **plan.after}, secret),
                encrypted=True,
                attempt="set its credentials",
            )
            return
        document = _document(wanted.name, plan.after, secret)
        try:
            client.admin(
                "PUT", "tier", _force(wanted), document, encrypted=True, attempt="create it"
            )
        except Rejected as error:
            if error.code == "XMinioAdminTierBackendInUse":
                error.reason += (
                    ": choose an empty prefix, or set force: true. This cluster then neither "
                    "reads nor deletes the objects that are there"
                )
            raise

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        with tier_secret.recording(client, wanted.name, None):
            client.admin("DELETE", f"tier/{wanted.name}", _force(wanted), attempt="remove it")

    def names(self, source: Source) -> list[str]:
        return sorted(tier["Name"] for tier in _tiers(source))

    def withheld(self, observed: Observed) -> Sequence[str]:
        return ["secret_key"]


def _tiers(source: Source) -> list[dict[str, Any]]:
    return source.admin("GET", "tier", attempt="list the tiers").json() or []


def _values(tier: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a tier from MinIO's admin API format to module option values."""
    kind = tier["Type"]
    section = tier[SECTION[kind]]
    principal = section.get("SPAuth") or {}
    values = {name: section.get(key) or "" for name, key in _KEYS.items()}
    return {
        **values,
        **{name: principal.get(key) or "" for name, key in _PRINCIPAL.items()},
        "type": kind,
        "endpoint": _endpoint(values["endpoint"]),
        "prefix": _prefix(kind, values["prefix"]),
    }


def _refuse_credential(
    kind: str, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
) -> str | None:
    if kind == "gcs" and wanted.secret is not None and not _is_object(wanted.secret):
        return "the credentials of a gcs tier must be the JSON content of its credentials.json"
    if observed is None:
        if kind == "azure" and bool(after.get("tenant_id")) != bool(after.get("client_id")):
            return "tenant_id and client_id must be set together"
        return None
    changing = _changing(observed, after)
    if changing and not wanted.compares_secret:
        return (
            f"{', '.join(changing)} can only be changed together with the secret of the tier: give "
            "the secret, without update_secret: on_create"
        )
    return None


def _changing(observed: Observed, after: Mapping[str, Any]) -> list[str]:
    """List the changed settings that belong to the tier's credentials."""
    names = ("access_key", *_PRINCIPAL)
    return [name for name in names if name in after and after[name] != observed.values[name]]


def _is_address(kind: str, endpoint: str) -> bool:
    parts = urlsplit(endpoint)
    is_web = parts.scheme in ("http", "https") and bool(parts.hostname)
    return is_web and (kind == "azure" or not parts.path)


def _is_object(text: str) -> bool:
    try:
        return isinstance(json.loads(text), dict)
    except ValueError:
        return False


def _force(wanted: Wanted) -> dict[str, str]:
    return {"force": "true" if wanted.options.get("force") else "false"}


def _document(name: str, after: Mapping[str, Any], secret: str) -> dict[str, Any]:
    """Build the request body that creates a tier."""
    kind = after["type"]
    section: dict[str, Any] = {
        _KEYS[option]: value for option, value in after.items() if option in _KEYS and value
    }
    if kind == "azure" and after.get("client_id"):
        principal = {key: after[option] for option, key in _PRINCIPAL.items()}
        section["SPAuth"] = {**principal, "ClientSecret": secret}
    elif kind == "azure":
        section["AccountKey"] = secret
    elif kind == "gcs":
        section["Creds"] = base64.urlsafe_b64encode(secret.encode()).decode()
        section["Endpoint"] = "https://storage.googleapis.com/"
    else:
        section["SecretKey"] = secret
        section.setdefault("Endpoint", "https://s3.amazonaws.com")
    return {"Version": "v1", "Type": kind, "Name": name, SECTION[kind]: section}


def _credential(values: Mapping[str, Any], secret: str) -> dict[str, Any]:
    """Build the request body that updates a tier's credentials."""
    if values["type"] == "gcs":
        return {"creds": base64.b64encode(secret.encode()).decode()}
    if values["type"] == "azure" and values["client_id"]:
        principal = {key: values[name] for name, key in _PRINCIPAL.items()}
        return {"azSP": {**principal, "ClientSecret": secret}}
    return {"access": values["access_key"], "secret": secret}


TIER = Tier()
