# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Identity provider resources: the LDAP configuration and the OpenID configurations.

The server validates and stores a new configuration, but only uses it after a restart. Pending
changes are read from the configuration history. A run before the restart therefore compares against
the stored state, and reports restart_needed.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine import canonical
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from .config import history
from .config.notation import understood
from .config.resource import CONFIGURATION
from .config.secrets import compare
from .iam import new_names

# The name that MinIO gives to its default (unnamed) LDAP or OpenID configuration.
DEFAULT_NAME = "_"
ENABLE = "enable"


@dataclass(frozen=True)
class Setting:
    """A server configuration key, exposed as a module option with the same name.

    separator: the item separator if the setting is a list.
    """

    key: str
    spec: Mapping[str, Any]
    default: str = ""
    separator: str = ""

    def translate(self, written: Any) -> Any:
        """Split a string that lists LDAP DNs at semicolons. Commas are part of a DN."""
        if self.separator == ";" and isinstance(written, str):
            return [item.strip() for item in written.split(";") if item.strip()]
        return written

    def canonical(self, value: Any) -> Any:
        """Normalize the option's value for comparison."""
        if self.spec["type"] == "bool":
            return bool(value)
        if not self.separator:
            written = canonical.text(value).strip() or self.default
            if canonical.has_password(written):
                raise NotPossible(
                    "the URL must not contain a password before an @, because the URL is not "
                    "treated as a secret"
                )
            return written
        names = canonical.names(value)
        for name in names:
            if self.separator in name or not name.strip():
                raise NotPossible(
                    f"the list entry {name!r} is empty or contains the list separator "
                    f"{self.separator!r}"
                )
        return names

    def encode(self, value: Any) -> str:
        """Convert a canonical value to the server's string format."""
        if self.spec["type"] == "bool":
            return "on" if value else "off"
        return self.separator.join(value) if self.separator else value

    def decode(self, text: str) -> Any:
        """Convert a string from the server to a canonical value."""
        if self.spec["type"] == "bool":
            return _switch(text) is True
        if not self.separator:
            return text
        return canonical.names(filter(None, map(str.strip, text.split(self.separator))))


def _text(key: str, default: str = "", **more: Any) -> Setting:
    return Setting(key, {"type": "str", **more}, default)


def _flag(key: str) -> Setting:
    return Setting(key, {"type": "bool"}, "off")


def _list(key: str, separator: str) -> Setting:
    return Setting(key, {"type": "list", "elements": "str"}, "", separator)


def _switch(text: str) -> bool | None:
    """Parse an on/off string as the server does. Return None for an empty string."""
    return text.lower() in ("on", "true", "1", "t", "enabled") if text else None


def encode(values: Mapping[str, str]) -> str:
    """Format settings as key="value" pairs for the API."""
    return " ".join(f'{key}="{value}"' for key, value in values.items())


@dataclass(frozen=True)
class Stored:
    """The LDAP or OpenID settings that MinIO will use after its next restart.

    environment: the keys that are set by environment variables.
    differs: whether the running configuration is different.
    """

    values: Mapping[str, str]
    environment: frozenset[str]
    differs: bool


class Provider(Resource):
    """Base class for the LDAP and OpenID resources, which differ mainly in their settings."""

    key_spec = {"required": False, "default": DEFAULT_NAME}
    # Name of the provider's subsystem in MinIO's configuration, such as "identity_ldap".
    subsystem: str
    # The subsystem's configuration keys, except `enable` and the secret.
    settings: Sequence[Setting]
    # Configuration keys that an enabled LDAP or OpenID provider requires. If `enable` is unset, the
    # provider counts as enabled when the first key in this list has a value.
    needed: Sequence[str]
    secret: str
    unlocked = True

    def __init__(self) -> None:
        self.fields = [
            Field("enabled", {"type": "bool"}, bool),
            *(
                Field(item.key, dict(item.spec), item.canonical, translate=item.translate)
                for item in self.settings
            ),
        ]
        self._by_key = {item.key: item for item in self.settings}
        # MinIO's default value for each configuration key of this identity provider.
        self.defaults = {
            ENABLE: "",
            **{item.key: item.default for item in self.settings},
            self.secret: "",
        }

    def record(self, name: str) -> str:
        return CONFIGURATION

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        stored = _stored(source, self, wanted.name)
        changed = [
            key
            for key, default in self.defaults.items()
            if key != self.secret and stored.values[key] not in ("", default)
        ]
        if not changed:
            return None
        given = {self.secret: wanted.secret} if wanted.compares_secret else {}
        secrets = compare(source, self.section(wanted.name), given, self.defaults)
        facts = {
            "environment": stored.environment,
            "differs": stored.differs or secrets.pending,
            "secret_differs": secrets.differs,
        }
        return Observed(self.decoded(stored.values), facts)

    def section(self, name: str) -> str:
        """Return the provider's name in MinIO's configuration, such as identity_openid:staff."""
        return self.subsystem if name == DEFAULT_NAME else f"{self.subsystem}:{name}"

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        return bool(observed.facts.get("secret_differs"))

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        fixed = observed.facts["environment"] if observed else frozenset()
        there = self._encoded(observed.values) if observed else {}
        changed = {key for key, value in self._encoded(after).items() if value != there.get(key)}
        kept = sorted(fixed & changed if after else fixed)
        if kept:
            return (
                f"{', '.join(kept)} is set in the server's environment, which overrides the "
                "stored configuration: change it there"
            )
        if not after:
            return None
        values = self._whole(observed, after)
        missing = [key for key in self.needed if not values[key]]
        if values["enabled"] and missing:
            return f"{', '.join(missing)} is required when the provider is enabled"
        if observed is None and wanted.secret is None:
            return (
                f"{self.secret} is required: it comes from the identity provider and cannot be "
                "generated"
            )
        misread = self._misread({**self._encoded(values), self.secret: wanted.secret or ""})
        if misread:
            return (
                f"the server would misread the value of {', '.join(misread)}, because its "
                "key=value syntax has no escaping"
            )
        return self.problem(values)

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        changed = {key: value for key, value in plan.after.items() if plan.changes(key)}
        # Always send the `enable` key: without it, the server turns on a disabled provider.
        changed["enabled"] = self._whole(observed, plan.after)["enabled"]
        settings = self._encoded(changed)
        if secret is not None:
            settings[self.secret] = secret
        self._store(client, wanted.name, settings, "store it")

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        # Write the default settings before deleting the provider. MinIO records a write in its
        # configuration history, but not a deletion. Until MinIO restarts, that history is the only
        # way for a later run to see the removal.
        self._store(client, wanted.name, self.defaults, "remove it")
        if wanted.name == DEFAULT_NAME:
            return
        try:
            client.admin("DELETE", self._path(wanted.name), attempt="remove it")
        except Rejected as error:
            # Ignore "no such target": MinIO returns that error for a provider that was added after
            # its last restart and was never loaded.
            if error.code != "XMinioAdminNoSuchConfigTarget":
                raise

    def notes(
        self, source: Source, wanted: Wanted, observed: Observed | None, plan: Plan
    ) -> Mapping[str, Any]:
        if plan.changed:
            return {"restart_needed": True}
        if observed:
            return {"restart_needed": observed.facts["differs"]}
        return {"restart_needed": _stored(source, self, wanted.name).differs}

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        """Export the stored non-default settings, without those set by environment variables."""
        environment, defaults = observed.facts["environment"], self.decoded(self.defaults)
        chosen = {
            key: observed.values[key]
            for key in self._by_key
            if key not in environment and observed.values[key] != defaults[key]
        }
        if not chosen:
            return None
        if ENABLE in environment:
            return chosen
        return {"enabled": observed.values["enabled"], **chosen}

    def withheld(self, observed: Observed) -> Sequence[str]:
        return [self.secret] if self.describe("", observed) else []

    # -- format conversion -------------------------------------------------------------------------

    def decoded(self, values: Mapping[str, str]) -> dict[str, Any]:
        """Convert all of a provider's settings from MinIO's strings to module option values."""
        settings = {
            item.key: item.decode(values[item.key] or item.default) for item in self.settings
        }
        enabled = _switch(values[ENABLE])
        if enabled is None:
            enabled = bool(values[self.needed[0]])
        return {"enabled": enabled, **settings}

    def _encoded(self, values: Mapping[str, Any]) -> dict[str, str]:
        """Convert module option values to MinIO's configuration keys and strings."""
        result = {}
        if "enabled" in values:
            result[ENABLE] = "on" if values["enabled"] else "off"
        for key, value in values.items():
            if key in self._by_key:
                result[key] = self._by_key[key].encode(value)
        return result

    def _whole(self, observed: Observed | None, after: Mapping[str, Any]) -> dict[str, Any]:
        """Return all of the provider's settings after the change, including unchanged ones."""
        there = observed.values if observed else {**self.decoded(self.defaults), "enabled": True}
        return {**there, **{name: value for name, value in after.items() if name in there}}

    def _misread(self, values: Mapping[str, str]) -> list[str]:
        """List the keys whose values the server would misparse, such as values with newlines."""
        return [
            key
            for key, value in values.items()
            if len(value.splitlines()) > 1
            or understood(encode({key: value}), self.defaults) != {key: value}
        ]

    # -- API requests ------------------------------------------------------------------------------

    def _path(self, name: str) -> str:
        return f"idp-config/{self.kind}/{name}"

    def _store(self, client: Client, name: str, values: Mapping[str, str], attempt: str) -> None:
        path, body = self._path(name), encode(values).encode()
        try:
            client.admin("PUT", path, body=body, encrypted=True, attempt=attempt)
        except Rejected as error:
            if error.code != "XMinioAdminConfigIDPCfgNameAlreadyExists":
                raise
            client.admin("POST", path, body=body, encrypted=True, attempt=attempt)


def _stored(source: Source, provider: Provider, name: str) -> Stored:
    """Return the LDAP or OpenID settings that MinIO will use after its next restart.

    They are the running settings, plus the changes saved since MinIO started.
    """
    shown = _shown(source, provider, name)
    live = {
        **provider.defaults,
        **{item["key"]: item["value"] for item in shown if item.get("isCfg")},
    }
    environment = frozenset(item["key"] for item in shown if item.get("isEnv"))
    values, secret_waits = dict(live), False
    entries = history.changes(source, provider.section(name), provider.defaults)
    started = history.started(source) if entries else datetime.now(timezone.utc)
    # MinIO's start time is only known to the second, so also apply the changes from the second
    # before it. Applying a setting that is already loaded is harmless; missing a pending one is
    # not.
    for moment, written in entries:
        if moment < started - history.SECOND:
            continue
        settings = {key: value for key, value in written.items() if key != provider.secret}
        values.update({ENABLE: "on", **settings})
        if provider.secret in written and moment >= started + history.SECOND:
            secret_waits = True
    # Environment variables override stored values.
    values.update({key: live[key] for key in environment})
    differs = secret_waits or provider.decoded(values) != provider.decoded(live)
    return Stored(values, environment, differs)


def _shown(source: Source, provider: Provider, name: str) -> list[dict[str, Any]]:
    """Return the LDAP or OpenID settings that the running MinIO has loaded."""
    path = f"idp-config/{provider.kind}/{name}"
    try:
        answer = source.admin("GET", path, decrypted=True, attempt="read it")
    except Rejected as error:
        if error.code != "XMinioAdminNoSuchConfigTarget":
            raise
        return []
    return answer.json().get("info") or []


# -- LDAP ------------------------------------------------------------------------------------------


class Ldap(Provider):
    """The LDAP configuration. A server has only one."""

    kind = "ldap"
    subsystem = "identity_ldap"
    settings = (
        _text("server_addr"),
        _text("srv_record_name", choices=["", "ldap", "ldaps", "on"]),
        _text("lookup_bind_dn"),
        _list("user_dn_search_base_dn", ";"),
        _text("user_dn_search_filter"),
        _list("user_dn_attributes", ","),
        _list("group_search_base_dn", ";"),
        _text("group_search_filter"),
        _flag("tls_skip_verify"),
        _flag("server_insecure"),
        _flag("server_starttls"),
    )
    needed = ("server_addr", "lookup_bind_dn", "user_dn_search_base_dn", "user_dn_search_filter")
    secret = "lookup_bind_password"

    def canonical_name(self, name: str) -> str:
        if name != DEFAULT_NAME:
            raise NotPossible(
                f"the server has only one LDAP configuration, and its name is {DEFAULT_NAME}"
            )
        return name

    def problem(self, values: Mapping[str, Any]) -> str | None:
        address = values.get("server_addr", "")
        if "/" in address:
            return (
                f"server_addr is {address}: use only the host and port, such as "
                "ldap.example.com:636. TLS is on unless server_insecure is true"
            )
        found_by_name = values.get("srv_record_name") or re.search(r":\d+$", address)
        if values.get("server_starttls") and address and not found_by_name:
            return f"server_addr is {address}: server_starttls requires a port, usually :389"
        if not values.get("enabled", True):
            return None
        users, groups = values.get("user_dn_search_filter"), values.get("group_search_filter")
        if users is not None and ("%s" not in users or "%d" in users):
            return (
                f"user_dn_search_filter is {users}: it must contain %s (the login name) and no "
                "%d, as in (uid=%s)"
            )
        bases = values.get("group_search_base_dn")
        if groups is not None and bases is not None and bool(groups) != bool(bases):
            return "group_search_filter and group_search_base_dn must be set together"
        if groups and "%s" not in groups and "%d" not in groups:
            return (
                f"group_search_filter is {groups}: it must contain %d (the user's DN) or %s (the "
                "login name), as in (member=%d)"
            )
        return None

    def names(self, source: Source) -> list[str]:
        return [DEFAULT_NAME]


LDAP = Ldap()


# -- OpenID ----------------------------------------------------------------------------------------


class OpenID(Provider):
    """An OpenID Connect (OIDC) configuration. A server can have several."""

    kind = "openid"
    subsystem = "identity_openid"
    settings = (
        _text("config_url"),
        _text("client_id"),
        _text("display_name"),
        _list("scopes", ","),
        _list("role_policy", ","),
        _text("claim_name", "policy"),
        _text("claim_prefix"),
        _flag("claim_userinfo"),
        _text("user_readable_claim"),
        _text("user_id_claim"),
        _text("redirect_uri"),
        _flag("redirect_uri_dynamic"),
        _text("vendor", choices=["", "keycloak"]),
        # no_log=False tells Ansible that the keycloak_* options are not secrets, although their
        # names contain "key".
        _text("keycloak_realm", no_log=False),
        _text("keycloak_admin_url", no_log=False),
    )
    needed = ("config_url", "client_id")
    secret = "client_secret"
    after = ("policy",)

    def canonical_name(self, name: str) -> str:
        if not name or set(name) & set(":/ \t\n="):
            raise NotPossible(
                "a configuration name must not be empty or contain a colon, slash, space or ="
            )
        return name

    def problem(self, values: Mapping[str, Any]) -> str | None:
        address = values.get("config_url")
        if address and not re.match(r"https?://[^/]", address):
            return (
                f"config_url is {address}: use the full URL, such as "
                "https://login.example.com/.well-known/openid-configuration"
            )
        if values.get("role_policy") and values.get("claim_name", "") not in ("", "policy"):
            return (
                "role_policy and claim_name are mutually exclusive: use role_policy to give all "
                "users the same policies, or claim_name to read each user's policies from a claim"
            )
        return None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        return new_names("policy", "role_policy", before, after)

    def names(self, source: Source) -> list[str]:
        """List the OpenID configurations, including those that await a MinIO restart."""
        attempt = "list the OpenID configurations"
        answer = source.admin("GET", "idp-config/openid", decrypted=True, attempt=attempt)
        names = {item["name"] for item in answer.json() or []}
        written = re.compile(rf"^{self.subsystem}(?::(\S+))? ", re.MULTILINE)
        for entry in history.history(source):
            found = written.finditer(entry.get("data", ""))
            names.update(match[1] or DEFAULT_NAME for match in found)
        return sorted(names)


OPENID = OpenID()
