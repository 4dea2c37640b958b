# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate bucket lifecycle rules, and convert them between module options and S3 XML.

A canonical rule is a dictionary of the module options that are set, and always has id and enabled.
The XML of unmanaged rules is preserved. The validation follows the server's
internal/bucket/lifecycle.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime, timezone
from typing import Any
from xml.etree import ElementTree

from ..._api import limits
from ..._api.errors import NotPossible
from ..._engine.canonical import located, only_keys, text, words
from ..._engine.documents import from_json
from ..._engine.validation import FILLED, VALUE, unwrapped
from . import rules as shared
from .rules import inner, tag

SPEC: dict[str, dict[str, Any]] = {
    "id": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "enabled": {"type": "bool", "default": True},
    "prefix": {"type": "str", **FILLED},
    "tags": {"type": "dict", **FILLED},
    "size_greater_than": {"type": "int"},
    "size_less_than": {"type": "int"},
    "expire_days": {"type": "int"},
    "expire_date": {"type": VALUE, **FILLED},
    "expire_all_versions": {"type": "bool"},
    "expire_delete_marker": {"type": "bool"},
    "delete_marker_expire_days": {"type": "int"},
    "noncurrent_expire_days": {"type": "int"},
    "noncurrent_expire_newer_versions": {"type": "int"},
    "transition_days": {"type": "int"},
    "transition_date": {"type": VALUE, **FILLED},
    "transition_tier": {"type": "str", **FILLED},
    "noncurrent_transition_days": {"type": "int"},
    "noncurrent_transition_tier": {"type": "str", **FILLED},
    "abort_incomplete_multipart_days": {"type": "int"},
}
_ACTIONS = (
    "expire_days",
    "expire_date",
    "expire_delete_marker",
    "delete_marker_expire_days",
    "noncurrent_expire_days",
    "noncurrent_expire_newer_versions",
    "transition_tier",
    "noncurrent_transition_tier",
)
_FILTER = ("prefix", "tags", "size_greater_than", "size_less_than")
_POSITIVE = (
    "size_greater_than",
    "size_less_than",
    "expire_days",
    "delete_marker_expire_days",
    "noncurrent_expire_days",
    "noncurrent_expire_newer_versions",
)


def canonical(rule: Mapping[str, Any]) -> dict[str, Any]:
    """Validate a rule from the module options and return its canonical form.

    Rejects anything that the server would reject or silently drop.
    """
    return located(f"lifecycle rule {text(rule['id'])!r}", _canonical, rule)


def _canonical(rule: Mapping[str, Any]) -> dict[str, Any]:
    result: dict[str, Any] = {"id": rule["id"], "enabled": bool(rule.get("enabled", True))}
    for name in SPEC:
        value: Any = rule.get(name)
        is_set = value is not None and value is not False and value not in ("", {})
        if name in ("id", "enabled", "state") or not is_set:
            continue
        if name == "tags":
            value = shared.tags_of(value)
        elif name.endswith("_date"):
            value = located(name, _date, value)
        result[name] = value
    _add_days(result)
    problem = _problem(result)
    if problem:
        raise NotPossible(problem)
    return result


def _problem(rule: Mapping[str, Any]) -> str | None:
    if not rule["id"]:
        return "the id is empty: give one, or leave the option out"
    problem = shared.problem(rule) or overflow(rule)
    if problem:
        return problem
    if "abort_incomplete_multipart_days" in rule:
        return (
            "the server silently drops the action that aborts incomplete multipart uploads. Set "
            "MINIO_API_STALE_UPLOADS_EXPIRY on the server instead"
        )
    for name in _POSITIVE:
        if rule.get(name, 1) < 1:
            return f"{name} must be at least 1, not {rule[name]}"
    if "expire_days" in rule and "expire_date" in rule:
        return "expire_days and expire_date are mutually exclusive"
    if "expire_delete_marker" in rule and ("expire_days" in rule or "expire_date" in rule):
        return (
            "expire_delete_marker cannot be combined with expire_days or expire_date: use a "
            "separate rule"
        )
    if "expire_all_versions" in rule and "expire_days" not in rule:
        return "expire_all_versions needs expire_days"
    if "delete_marker_expire_days" in rule and rule.get("tags"):
        return (
            "delete_marker_expire_days cannot be combined with tags, because delete markers have "
            "no tags"
        )
    for kind in ("transition", "noncurrent_transition"):
        if rule.get(f"{kind}_days", 0) < 0:
            return f"{kind}_days must be at least 0, not {rule[kind + '_days']}"
        if f"{kind}_tier" not in rule and (f"{kind}_days" in rule or f"{kind}_date" in rule):
            return f"{kind}_days and {kind}_date need {kind}_tier"
    if "transition_days" in rule and "transition_date" in rule:
        return "transition_days and transition_date are mutually exclusive"
    if not any(name in rule for name in _ACTIONS):
        return ("the lifecycle rule has no action: set at least one of ") + ", ".join(_ACTIONS)
    return None


def overflow(rule: Mapping[str, Any]) -> str | None:
    """Return an error if the rule has so many days that some builds apply it immediately."""
    for name in _PLACES:
        if name.endswith("_days") and rule.get(name, 0) > limits.LIFECYCLE_DAYS:
            return (
                f"{name} is {rule[name]}, which MinIO's own builds and ours up to 2.0.0 can take "
                f"for a day in the past, and so act on all objects at once. Use at most "
                f'{limits.LIFECYCLE_DAYS}. For "never", leave the rule out, or remove a stored '
                "rule with state: absent"
            )
    return None


def _date(value: Any) -> str:
    written = text(value).strip()
    try:
        parsed = datetime.fromisoformat(re.sub("[zZ]$", "+00:00", re.sub(r"\.0+", "", written)))
        parsed = parsed.replace(tzinfo=parsed.tzinfo or timezone.utc).astimezone(timezone.utc)
    except (ValueError, OverflowError):
        raise NotPossible(f"{written!r} is not a date: use the format 2030-01-31") from None
    if parsed.time() != datetime.min.time():
        raise NotPossible(
            f"{written!r} is not midnight UTC, which the server requires: use the format 2030-01-31"
        )
    if parsed.year < 1970:
        # Reject dates before 1970 as mistakes. MinIO would silently drop a date in the year 1,
        # which it reads as "no date".
        raise NotPossible(f"{written!r} is before 1970")
    return parsed.date().isoformat()


def translated(written: Any) -> Any:
    """Convert rules exported by mc or the AWS CLI to module options."""
    export = from_json(written)
    listed = unwrapped(export, "Rules", [_MINIMUM])
    if not isinstance(listed, list):
        return listed
    rules = [
        located(f"rule {rule.get('ID', number)}", _translated, rule)
        if isinstance(rule, Mapping) and rule.keys() & {"Status", "Filter", "Expiration"}
        else rule
        for number, rule in enumerate(listed, start=1)
    ]
    options = {option for rule in rules if isinstance(rule, Mapping) for option in rule}
    moves = options & {"transition_tier", "noncurrent_transition_tier"}
    if moves and isinstance(export, Mapping) and _MINIMUM in export:
        raise NotPossible(
            f"the server does not support {_MINIMUM}, and transitions objects of any size: remove "
            "the key. To exclude small objects, add ObjectSizeGreaterThan: 131072 to each "
            "transition's Filter"
        )
    return _with_ids(rules)


def _with_ids(rules: list[Any]) -> list[Any]:
    """Name each rule that has no id, because the server would give it a random one.

    The id has the filter and the kinds of action, so that it stays when the days change.
    """
    seen: Counter[str] = Counter()
    named = []
    for rule in rules:
        if isinstance(rule, Mapping) and "id" not in rule:
            scope = [rule.get(name) or None for name in _FILTER]
            actions = [name for name in _ACTIONS if rule.get(name)]
            key = json.dumps([scope, actions], default=str)
            seen[key] += 1
            digest = hashlib.sha256(f"{key}{seen[key]}".encode()).hexdigest()
            rule = {**rule, "id": "" if rule.get("state") == "absent" else f"rule-{digest[:12]}"}
        named.append(rule)
    return named


def _translated(rule: Mapping[str, Any]) -> dict[str, Any]:
    if rule.get("Status") not in ("Enabled", "Disabled"):
        raise NotPossible(f"Status must be Enabled or Disabled, not {rule.get('Status')!r}")
    if "AllVersionsExpiration" in rule:
        raise NotPossible(
            "the server does not support AllVersionsExpiration: use Expiration with Days and "
            "ExpiredObjectAllVersions"
        )
    element = _element("Rule", rule)
    try:
        _check_filter(element)
        found = _decode_rule(element)
    except ValueError:
        raise NotPossible("days, version counts and sizes must be integers") from None
    for option, path in _PLACES.items():
        if option.endswith("_date") and inner(element, *path):
            found[option] = inner(element, *path)
    if "ID" not in rule:
        del found["id"]
    if found.pop("unsupported", None):
        found["abort_incomplete_multipart_days"] = 1
    return found


_ABORT = "AbortIncompleteMultipartUpload"
# A top-level key in the AWS CLI's lifecycle JSON. MinIO does not support it, so we reject it if a
# rule transitions objects to a tier, and otherwise ignore it.
_MINIMUM = "TransitionDefaultMinimumObjectSize"
_PREDICATES = ("Prefix", "Tag", "Tags", "ObjectSizeGreaterThan", "ObjectSizeLessThan")
# Schema of a lifecycle rule in JSON from mc or the AWS CLI: dictionary name -> its allowed keys.
# Keys without an entry of their own, such as "ID", hold a single value.
_KEYS = {
    "Rule": (
        "ID",
        "Status",
        "Prefix",
        "Filter",
        "Expiration",
        "DelMarkerExpiration",
        "NoncurrentVersionExpiration",
        "Transition",
        "Transitions",
        "NoncurrentVersionTransition",
        "NoncurrentVersionTransitions",
        _ABORT,
    ),
    "Filter": (*_PREDICATES, "And"),
    "And": _PREDICATES,
    "Tag": ("Key", "Value"),
    "Expiration": (
        "Days",
        "Date",
        "ExpiredObjectDeleteMarker",
        "ExpiredObjectAllVersions",
        "DeleteMarker",
    ),
    "DelMarkerExpiration": ("Days",),
    "NoncurrentVersionExpiration": (
        "NoncurrentDays",
        "NewerNoncurrentVersions",
        "MaxNoncurrentVersions",
    ),
    "Transition": ("Days", "Date", "StorageClass"),
    "NoncurrentVersionTransition": ("NoncurrentDays", "StorageClass"),
    _ABORT: ("DaysAfterInitiation",),
}
# Maps JSON keys of a lifecycle rule to XML element names, where the two differ: plural keys of
# lists, and keys that older versions of mc export.
_ELEMENTS = {
    "Tags": "Tag",
    "Transitions": "Transition",
    "NoncurrentVersionTransitions": "NoncurrentVersionTransition",
    "DeleteMarker": "ExpiredObjectDeleteMarker",
    "MaxNoncurrentVersions": "NewerNoncurrentVersions",
}
# The date that older versions of mc export for a lifecycle rule without a date (Go's zero time).
_NO_DATE = "0001-01-01T00:00:00Z"


def _element(name: str, value: Any) -> ElementTree.Element:
    """Convert part of a JSON rule to XML. Reject keys that the server would silently drop."""
    element = ElementTree.Element(name)
    if name not in _KEYS:
        element.text = _leaf(name, value)
        return element
    if not isinstance(value, Mapping):
        raise NotPossible(f"expected a dictionary with the keys {', '.join(_KEYS[name])}")
    only_keys(value, _KEYS[name])
    for key, item in value.items():
        inside = _ELEMENTS.get(key) or key
        # Exports write "" for no prefix, and for a tag without a value.
        if item in (None, []) or (item == "" and key not in ("ID", "Prefix", "Value")):
            raise NotPossible(f"{key} is empty: give a value, or remove the key")
        for one in item if isinstance(item, list) else [item]:
            if one == {} and inside in _KEYS:
                continue
            if inside != "Tag" and element.find(inside) is not None:
                raise NotPossible(
                    f"the server accepts only one {inside} in this part of a lifecycle rule: use "
                    "separate rules"
                )
            element.append(located(key, _element, inside, one))
    return element


def _leaf(name: str, value: Any) -> str:
    if name == "Date":
        return "" if value == _NO_DATE else text(value)
    if not name.startswith("ExpiredObject"):
        return words(value)
    if text(value).strip().lower() not in ("true", "false"):
        raise NotPossible(f"{value!r} is neither true nor false")
    return text(value)


def _check_filter(rule: ElementTree.Element) -> None:
    """Reject a lifecycle filter with conflicting conditions, such as two different prefixes.

    One condition would be lost, and the rule would match more objects than intended.
    """
    scopes = shared.scopes(rule)
    for name in ("Prefix", *_SIZES.values()):
        if len({inner(scope, name) for scope in scopes} - {""}) > 1:
            raise NotPossible(f"the rule has {name} twice, with different values: remove one")
    if any(int(inner(scope, "ObjectSizeLessThan") or 1) < 1 for scope in scopes):
        raise NotPossible("ObjectSizeLessThan must be at least 1")
    tags = {(inner(item, "Key"), inner(item, "Value")) for item in rule.iter("Tag")}
    if len(dict(tags)) < len(tags):
        raise NotPossible("two tags have the same Key: use a separate rule for each Value")


def decode(document: bytes | None) -> list[shared.Rule]:
    """Parse a lifecycle configuration in XML into canonical rules, sorted by id."""
    return shared.in_order([_decode_rule(element) for element in _elements(document)])


def encode(rules: Sequence[Mapping[str, Any]], there: bytes | None = None) -> bytes:
    """Serialize the rules as a lifecycle configuration in XML.

    there: the bucket's current XML, from which unchanged rules are copied.
    """
    pieces = shared.rewritten(_elements(there), rules, _decode_rule, _encode_rule)
    return f"<LifecycleConfiguration>{''.join(pieces)}</LifecycleConfiguration>".encode()


def _elements(document: bytes | None) -> list[ElementTree.Element]:
    return shared.elements(document).findall("Rule") if document else []


# Maps each expiration and transition option to its XML path in a lifecycle rule. MinIO requires the
# elements in this order.
_PLACES = {
    "expire_days": ("Expiration", "Days"),
    "expire_date": ("Expiration", "Date"),
    "expire_delete_marker": ("Expiration", "ExpiredObjectDeleteMarker"),
    "expire_all_versions": ("Expiration", "ExpiredObjectAllVersions"),
    "transition_days": ("Transition", "Days"),
    "transition_date": ("Transition", "Date"),
    "transition_tier": ("Transition", "StorageClass"),
    "delete_marker_expire_days": ("DelMarkerExpiration", "Days"),
    "noncurrent_expire_days": ("NoncurrentVersionExpiration", "NoncurrentDays"),
    "noncurrent_expire_newer_versions": (
        "NoncurrentVersionExpiration",
        "NewerNoncurrentVersions",
    ),
    "noncurrent_transition_days": ("NoncurrentVersionTransition", "NoncurrentDays"),
    "noncurrent_transition_tier": ("NoncurrentVersionTransition", "StorageClass"),
}
_SIZES = {
    "size_greater_than": "ObjectSizeGreaterThan",
    "size_less_than": "ObjectSizeLessThan",
}
_KNOWN = {"ID", "Status", "Prefix", "Filter", *(action for action, _name in _PLACES.values())}


def _encode_rule(rule: Mapping[str, Any]) -> str:
    sizes = [tag(name, rule[option]) for option, name in _SIZES.items() if option in rule]
    actions: dict[str, str] = {}
    for option, (action, name) in _PLACES.items():
        value = rule.get(option)
        if value is not None:
            written = f"{value}T00:00:00Z" if option.endswith("_date") else value
            actions[action] = actions.get(action, "") + tag(name, written)
    return "".join(
        [
            "<Rule>",
            tag("ID", rule["id"]),
            tag("Status", "Enabled" if rule["enabled"] else "Disabled"),
            shared.encode_filter(rule, sizes),
            *(f"<{action}>{content}</{action}>" for action, content in actions.items()),
            "</Rule>",
        ]
    )


def _decode_rule(element: ElementTree.Element) -> dict[str, Any]:
    found = shared.decode_filter(element)
    for scope in shared.scopes(element):
        for option, name in _SIZES.items():
            found[option] = int(inner(scope, name) or 0) or found.get(option, 0)
    for option, path in _PLACES.items():
        found[option] = _decode_value(option, inner(element, *path))
    if not found["noncurrent_expire_newer_versions"]:
        # Older MinIO releases name this element MaxNoncurrentVersions instead of
        # NewerNoncurrentVersions.
        older = inner(element, "NoncurrentVersionExpiration", "MaxNoncurrentVersions")
        found["noncurrent_expire_newer_versions"] = int(older or 0)
    rule = {
        "id": inner(element, "ID"),
        "enabled": inner(element, "Status") == "Enabled",
        **{option: found[option] for option in SPEC if found.get(option)},
    }
    _add_days(rule)
    unknown = sorted(child.tag for child in element if child.tag not in _KNOWN)
    if unknown:
        rule["unsupported"] = unknown
    return rule


def _decode_value(option: str, written: str) -> Any:
    if option.endswith("_date"):
        return written.strip()[:10]
    kind = SPEC[option]["type"]
    if kind == "int":
        return int(written or 0)
    return written.strip().lower() == "true" if kind == "bool" else written


def _add_days(rule: dict[str, Any]) -> None:
    """Default a transition without days or date to 0 days, which means immediately."""
    for kind in ("transition", "noncurrent_transition"):
        if f"{kind}_tier" in rule and f"{kind}_date" not in rule:
            rule.setdefault(f"{kind}_days", 0)
