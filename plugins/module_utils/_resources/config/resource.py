# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write one section of MinIO's configuration, such as `api` or `notify_webhook:app`.

get-config-kv returns the running configuration, but most subsystems only load stored changes on
restart. So the stored configuration is also read, from the health report. Values that the report
redacts come from the configuration history.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ..._api.client import Client
from ..._api.errors import NotPossible, Rejected
from ..._engine import canonical
from ..._engine.model import Field, Observed, Plan, Wanted
from ..._engine.resource import Resource
from ..._engine.source import Source
from . import durable, history
from .keys import DEFAULTS, DYNAMIC, OTHER_KINDS, REVEALING, SECRET, USERINFO, Help
from .notation import command, printed, texts, unwritable
from .secrets import compare

# Name of the file lock for all configuration writes. One lock is shared because MinIO stores its
# whole configuration as one document.
CONFIGURATION = "configuration"
# Placeholder for a value that is set but not shown by the server.
HIDDEN = "(hidden)"
_REDACTED = "*redacted*"
# The server takes an empty value for the default, which grants or deletes more than most values.
_WIDER_BY_DEFAULT = ("cors_allow_origin", "enable", "root_access", "stale_uploads_expiry")

Values = Mapping[str, str]


def _settings(values: Mapping[str, Any]) -> dict[str, str | None]:
    """Normalize the settings option. Reject passwords, because settings appear in diffs."""
    result = texts(values)
    revealing = [key for key, value in result.items() if canonical.has_password(value or "")]
    if revealing:
        raise NotPossible(
            f"{', '.join(revealing)} contains a credential: move it from settings to secrets"
        )
    for key, value in result.items():
        if key in _WIDER_BY_DEFAULT and value == "":
            raise NotPossible(f"{key} is empty: give a value, or write null for the default")
        if key == "stale_uploads_expiry" and value:
            canonical.located(key, canonical.nanoseconds, value)
    return result


def _secrets(given: Mapping[str, Any] | None) -> dict[str, str | None]:
    """Normalize the secrets option. An empty secret becomes None, which resets its key."""
    return {key: value or None for key, value in texts(given or {}).items()}


class Config(Resource):
    """The settings of one MinIO configuration subsystem, such as `api`.

    See _facts() for the contents of Observed.facts.
    """

    kind = "config"
    fields = (Field("settings", {"type": "dict"}, _settings),)
    secret = "secrets"
    secret_spec = {"type": "dict"}
    secret_needed = False
    unlocked = True

    def record(self, name: str) -> str:
        return CONFIGURATION

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        subsystem, colon, target = wanted.name.partition(":")
        if colon and not re.fullmatch(r"[A-Za-z0-9][\w.-]*", target):
            raise NotPossible(
                "the name must be subsystem:target, where the target has only letters, digits, "
                "dots, hyphens and underscores"
            )
        help_ = _help(source, subsystem)
        if colon and not help_.targets:
            raise NotPossible(
                f"{subsystem} has no targets: use the name {subsystem} without a colon"
            )
        exists, facts = _facts(source, wanted, help_)
        if not wanted.present:
            in_environment = colon and facts["overridden"]
            return Observed({}, facts, gone=not facts["configured"] and not in_environment)
        if not exists and not facts["overridden"]:
            return Observed({}, facts, gone=True)
        if wanted.all_fields:
            chosen = _chosen(facts, bool(colon))
            hidden = [key for key, value in chosen.items() if _reveals(key, value, facts["known"])]
            told = {key: value for key, value in chosen.items() if key not in hidden}
            return Observed({"settings": told}, {**facts, "withheld": hidden})
        mentioned = {*wanted.values.get("settings", ())}
        if _enables(wanted.values, facts):
            mentioned.add("enable")
        settings = {key: _in_force(facts, key) for key in sorted(mentioned)}
        return Observed({"settings": settings}, facts)

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        if not wanted.present or "settings" not in wanted.values:
            return wanted.values
        desired = wanted.values["settings"]
        settings: dict[str, str] = {}
        if observed is None:
            # A new target, such as notify_webhook:app, has nothing to reset, so skip null values.
            # The target is enabled unless the user sets `enable`.
            given = {key: value for key, value in desired.items() if value is not None}
            settings = {"enable": "on", **durable.defaults(wanted), **given} if desired else {}
        else:
            help_ = observed.facts["help"]
            if _enables(wanted.values, observed.facts):
                settings["enable"] = "on"
                settings |= {} if observed.facts["overridden"] else durable.defaults(wanted)
            for key, value in desired.items():
                asked = help_.default(key) if value is None else value
                now = observed.values["settings"].get(key, "")
                settings[key] = now if help_.same(key, asked, now) else asked
        return {**wanted.values, "settings": dict(sorted(settings.items()))}

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not wanted.present:
            if observed is None or observed.facts["configured"]:
                return None
            variables = sorted(name for name, _value in observed.facts["overridden"].values())
            return (
                "this configuration is set in the server's environment: remove "
                f"{', '.join(variables)} there and restart the server"
            )
        settings, secrets = after.get("settings") or {}, _secrets(wanted.secret)
        if observed is None and not settings:
            return "settings is required"
        misplaced = sorted(SECRET & set(settings))
        if misplaced:
            return f"{', '.join(misplaced)} contains a credential: move it from settings to secrets"
        twice = sorted(set(settings) & set(secrets))
        if twice:
            return (
                f"{', '.join(twice)} is both in settings and in secrets: keep it in only one of "
                "the two options"
            )
        if observed is not None:
            overridden = _refuse_overridden(settings, observed.facts)
            if overridden:
                return overridden
        known = observed.facts["known"] if observed else [*settings, *secrets, "comment"]
        given = {key: value for key, value in secrets.items() if value is not None}
        return unwritable({**settings, **given}, known)

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        """Whether any secret must be added, changed or removed on the server."""
        there = observed.facts["values"]
        for key, value in _secrets(wanted.secret).items():
            # _facts() has compared the hidden secrets.
            if there[key] != (value or "") and (value is None or there[key] != HIDDEN):
                return True
        return bool(observed.facts.get("secret_differs"))

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        there = observed.facts["values"] if observed else {}
        changes = _changes(wanted, observed, plan, secret)
        setting = {key: value for key, value in changes.items() if value is not None}
        if setting:
            attempt = f"set {', '.join(sorted(setting))}"
            if "enable" not in changes and "enable" in there:
                # Resend the current value of `enable`: if a write omits that key, MinIO turns a
                # disabled subsystem on.
                setting["enable"] = there["enable"]
            _set(client, wanted, setting, attempt)
        if observed is None:
            return
        help_ = observed.facts["help"]
        resetting = [
            key for key in changes if key not in setting and there[key] != help_.default(key)
        ]
        if resetting:
            text = f"{wanted.name} {' '.join(resetting)}"
            _send(client, "DELETE", "del-config-kv", text, f"reset {', '.join(resetting)}")

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        _send(client, "DELETE", "del-config-kv", wanted.name, "reset it")

    def names(self, source: Source) -> list[str]:
        """List subsystems with non-default settings, and named targets like notify_webhook:app."""
        stored = _all_stored(source)
        result = []
        for subsystem in _subsystems(source):
            if subsystem in OTHER_KINDS:
                continue
            for target, pairs in stored.get(subsystem, {}).items():
                if target != "_":
                    result.append(f"{subsystem}:{target}")
                elif pairs and not _is_default(_help(source, subsystem), pairs):
                    result.append(subsystem)
        return sorted(result)

    def notes(
        self, source: Source, wanted: Wanted, observed: Observed | None, plan: Plan
    ) -> Mapping[str, Any]:
        nothing: Mapping[str, Any] = {"pending": False, "overridden": {}}
        facts = observed.facts if observed else nothing
        waits = wanted.name.partition(":")[0] not in DYNAMIC
        return {
            "restart_needed": waits and (plan.changed or facts["pending"]),
            "overridden": {key: name for key, (name, _value) in facts["overridden"].items()},
        }

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        settings = observed.values["settings"]
        return {"settings": settings} if settings else None

    def withheld(self, observed: Observed) -> Sequence[str]:
        return observed.facts["withheld"]


# -- reading ---------------------------------------------------------------------------------------


def _ask_help(source: Source, subsystem: str) -> dict[str, Any]:
    query = {"subSys": subsystem, "key": ""}
    attempt = "read the configuration help"
    return source.admin("GET", "help-config-kv", query, attempt=attempt).json()


def _subsystems(source: Source) -> list[str]:
    return sorted(item["key"] for item in _ask_help(source, "")["keysHelp"])


def _help(source: Source, subsystem: str) -> Help:
    try:
        answer = _ask_help(source, subsystem)
    except Rejected as error:
        if error.code != "XMinioConfigError":
            raise
        known = ", ".join(_subsystems(source))
        raise NotPossible(f"unknown subsystem {subsystem}; the server supports {known}") from None
    types, defaults = {}, dict(DEFAULTS.get(subsystem, {}))
    for item in answer["keysHelp"]:
        types[item["key"]] = item["type"]
        told = re.search(r"\(default: '(.*)'\)", item["description"])
        if told:
            defaults[item["key"]] = told[1]
    return Help(types, defaults, answer["multipleTargets"])


def _facts(source: Source, wanted: Wanted, help_: Help) -> tuple[bool, dict[str, Any]]:
    """Read the state of a configuration subsystem or target. Return (exists, facts).

    help: the server's help for the subsystem.
    known: the subsystem's keys.
    values: the stored values, with HIDDEN for secrets.
    configured: whether it is a stored target or has non-default values.
    overridden: key -> (environment variable, value) for each override.
    pending: whether stored changes are waiting for a restart.
    secret_differs: whether a hidden secret differs from the desired one.
    """
    name, is_target = wanted.name, ":" in wanted.name
    running, overridden = _running(source, name, help_)
    dynamic = name.partition(":")[0] in DYNAMIC
    stored = running if dynamic else _stored(source, name)
    known = sorted({*help_.types, *help_.defaults, *(running or {}), *(stored or {}), "comment"})
    mentioned = _mentioned(wanted, known)
    values = {key: (stored or {}).get(key, "") for key in known}
    if not dynamic:
        values = _unredacted(source, name, values, running or {}, mentioned)
    changed = [
        key
        for key, value in values.items()
        if value == _REDACTED or not help_.same(key, value, help_.default(key))
    ]
    given = _secrets(wanted.secret) if wanted.compares_secret else {}
    hidden = {
        key: text for key, text in given.items() if text is not None and values[key] == HIDDEN
    }
    secrets = compare(source, name, hidden, known)
    waiting = secrets.pending or _differ(None if stored is None else values, running)
    return stored is not None, {
        "help": help_,
        "known": known,
        "values": values,
        "configured": stored is not None and (is_target or bool(changed)),
        "overridden": overridden,
        "pending": not dynamic and waiting,
        "secret_differs": secrets.differs,
    }


def _mentioned(wanted: Wanted, known: Sequence[str]) -> set[str]:
    """Return the configuration keys that the user set. Raises NotPossible for an unknown key."""
    if not wanted.present:
        return set()
    if wanted.all_fields:
        return set(known) - SECRET
    mentioned = {*wanted.values.get("settings", ()), *_secrets(wanted.secret)}
    unknown = sorted(mentioned - set(known))
    if unknown:
        subsystem = wanted.name.partition(":")[0]
        raise NotPossible(
            f"{subsystem} has no key {', '.join(unknown)}; valid keys are {', '.join(known)}",
            attempt="configure it",
        )
    return mentioned


def _running(
    source: Source, name: str, help_: Help
) -> tuple[dict[str, str] | None, dict[str, tuple[str, str]]]:
    """Return a subsystem's running settings, and the environment variables that override them.

    The values are None if the target does not exist. Overrides map key -> (variable, value).
    """
    subsystem, _colon, target = name.partition(":")
    query = {"key": subsystem}
    answer = source.admin("GET", "get-config-kv", query, decrypted=True, attempt="read it")
    every, overriding = printed(answer.body.decode())
    overridden = {}
    for variable, value in overriding.get(name, {}).items():
        key = variable.removeprefix(f"{subsystem.upper()}_")
        if target:
            key = key.removesuffix(f"_{target}")
        overridden[key.lower()] = (f"MINIO_{variable}", value)
    values = every.get(name)
    if not values:
        return None, overridden
    # Fill in the keys that MinIO leaves out of its response: `enable` when it is on, keys with
    # empty values, and secrets.
    for key in (*help_.types, *help_.defaults):
        unseen = HIDDEN if key in SECRET else ""
        values.setdefault(key, "on" if key == "enable" else unseen)
    return values, overridden


def _stored(source: Source, name: str) -> dict[str, str] | None:
    """Return MinIO's saved settings for a subsystem or target, or None if it has none."""
    subsystem, _colon, target = name.partition(":")
    pairs = _all_stored(source).get(subsystem, {}).get(target or "_")
    return None if pairs is None else {pair["key"]: pair["value"] for pair in pairs}


def _all_stored(source: Source) -> dict[str, dict[str, list[dict[str, str]] | None]]:
    """Return MinIO's whole saved configuration: subsystem -> target -> key/value pairs."""
    attempt = "read the stored configuration"
    answer = source.admin("GET", "healthinfo", {"minioconfig": "true"}, attempt=attempt)
    report = json.loads(answer.body.decode().strip().splitlines()[-1])["minio"]["config"]
    if "config" not in report:
        reason = f"the server cannot read its configuration: {report.get('error')}"
        raise NotPossible(reason, attempt=attempt)
    return report["config"]


def _set_last(source: Source, name: str, keys: Sequence[str]) -> dict[str, str]:
    """Return the most recent value of each key from MinIO's history of configuration changes."""
    past = history.changes(source, name, keys)
    return {key: value for _moment, values in past for key, value in values.items()}


def _unredacted(
    source: Source, name: str, stored: Values, running: Values, mentioned: set[str]
) -> dict[str, str]:
    """Recover the settings that MinIO's health report shows as *redacted*.

    Their values come from the configuration history or the running configuration.
    """
    redacted = {key for key, value in stored.items() if value == _REDACTED}
    needed = redacted & mentioned - SECRET
    last = _set_last(source, name, list(stored)) if needed else {}
    result = dict(stored)
    for key in redacted:
        result[key] = HIDDEN if key in SECRET else last.get(key) or running.get(key) or _REDACTED
    return result


def _differ(stored: Values | None, running: Values | None) -> bool:
    """Whether MinIO's saved settings differ from its running settings, so a restart is pending."""
    if stored is None or running is None:
        return stored is not running
    return any(value != running.get(key, "") for key, value in stored.items())


def _is_default(help_: Help, pairs: Sequence[Mapping[str, str]]) -> bool:
    return all(help_.same(pair["key"], pair["value"], help_.default(pair["key"])) for pair in pairs)


def _in_force(facts: Mapping[str, Any], key: str) -> str:
    """Return a configuration key's value: from MinIO's environment if set there, else as saved.

    A value that contains a password is replaced with HIDDEN.
    """
    overridden = facts["overridden"]
    value = overridden[key][1] if key in overridden else facts["values"][key]
    return HIDDEN if canonical.has_password(value) else value


def _chosen(facts: Mapping[str, Any], is_target: bool) -> dict[str, str]:
    """Return the settings to export: not at their default, and not set by environment variables."""
    help_, values, overridden = facts["help"], facts["values"], facts["overridden"]
    chosen = {
        key: value
        for key, value in sorted(values.items())
        if key not in overridden and not help_.same(key, value, help_.default(key))
    }
    # Always export the `enable` key: without it, applying the export would turn on a disabled
    # subsystem.
    if values.get("enable") and "enable" not in overridden and (chosen or is_target):
        chosen["enable"] = values["enable"]
    return chosen


def _reveals(key: str, value: str, known: Sequence[str]) -> bool:
    """Whether to omit a setting from an export: it may be secret, or cannot be written back."""
    if key in SECRET or key in REVEALING or value in (HIDDEN, _REDACTED):
        return True
    return USERINFO.search(value) is not None or unwritable({key: value}, known) is not None


# -- planning and writing --------------------------------------------------------------------------


def _enables(values: Mapping[str, Any], facts: Mapping[str, Any]) -> bool:
    """Whether to add `enable=on`, without which the new settings would have no effect.

    Applies if the subsystem is being configured for the first time and the user omitted `enable`.
    """
    settings = values.get("settings")
    if not settings or "enable" in settings or "enable" in facts["overridden"]:
        return False
    return "enable" in facts["known"] and not facts["configured"]


def _refuse_overridden(settings: Values, facts: Mapping[str, Any]) -> str | None:
    for key, (variable, value) in facts["overridden"].items():
        if key in settings and not facts["help"].same(key, settings[key], value):
            return (
                f"{variable} in the server's environment overrides {key} with "
                f"{_in_force(facts, key)!r}: remove or change it there and restart the server"
            )
    return None


def _changes(
    wanted: Wanted, observed: Observed | None, plan: Plan, secret: Mapping[str, Any] | None
) -> dict[str, str | None]:
    """Return the keys and values to send. None means: reset the key to its default."""
    before, after = plan.before.get("settings") or {}, plan.after.get("settings") or {}
    changes: dict[str, str | None] = {}
    for key, value in after.items():
        if observed is None or value != before.get(key):
            reset = wanted.values["settings"].get(key, value) is None
            changes[key] = None if reset else value
    return {**changes, **_secrets(secret)}


def _set(client: Client, wanted: Wanted, values: Values, attempt: str) -> None:
    def send(settings: Values) -> None:
        _send(client, "PUT", "set-config-kv", command(wanted.name, settings), attempt)

    # A server that this collection has not installed may be unable to create the default queue.
    own = {key: value for key, value in values.items() if key not in durable.queue(wanted)}
    try:
        send(values)
    except Rejected as error:
        if "queue store" not in error.reason or own == values:
            raise
        send(own)
    # It then accepts a Kafka audit target all the same, and drops its entries.
    if own != values and wanted.name.startswith("audit_kafka") and _kafka_is_offline(client):
        send({**own, "queue_dir": ""})
        if _kafka_is_offline(client):
            send(values)


def _kafka_is_offline(client: Client) -> bool:
    services = client.admin("GET", "info", attempt="check the audit target").json()["services"]
    return {"kafka": {"status": "offline"}} in services.get("audit", ())


def _send(client: Client, method: str, path: str, text: str, attempt: str) -> None:
    client.admin(method, path, body=text.encode(), encrypted=True, attempt=attempt)


CONFIG = Config()
