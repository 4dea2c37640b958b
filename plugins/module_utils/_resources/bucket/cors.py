# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bucket CORS rules: which origins may access the bucket from a browser.

The first matching rule wins, so the order is preserved and the list is replaced as a whole. A
canonical rule contains only the options that are set, with sorted lists.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any
from xml.etree import ElementTree

from ..._api.errors import NotPossible
from ..._engine.canonical import located, names
from ..._engine.documents import from_json
from ..._engine.model import filled
from ..._engine.validation import unwrapped
from . import rules as shared
from .rules import inner, tag

METHODS = ["GET", "HEAD", "PUT", "POST", "DELETE"]
_TEXTS = {"type": "list", "elements": "str"}
SPEC: dict[str, dict[str, Any]] = {
    "id": {"type": "str"},
    "allowed_origins": {**_TEXTS, "required": True},
    "allowed_methods": {**_TEXTS, "required": True, "choices": METHODS},
    "allowed_headers": _TEXTS,
    "expose_headers": _TEXTS,
    "max_age_seconds": {"type": "int"},
}
UNSUPPORTED = (
    "this server does not support per-bucket CORS rules. Upgrade to the patched build "
    "(minio_release_corrections: [all]), or remove cors and set cluster-wide origins with "
    "MINIO_API_CORS_ALLOW_ORIGIN"
)
# Maps each list option of a CORS rule to its XML element. The AWS CLI's JSON uses the plural of the
# element name, such as AllowedOrigins.
_LISTS = {
    "allowed_origins": "AllowedOrigin",
    "allowed_methods": "AllowedMethod",
    "allowed_headers": "AllowedHeader",
    "expose_headers": "ExposeHeader",
}
_FROM_AWS = {
    "ID": "id",
    "MaxAgeSeconds": "max_age_seconds",
    **{f"{element}s": option for option, element in _LISTS.items()},
}
_HEADER = r"[\w!#$%&'+.^`|~-]"
# Validation of a CORS rule's list options: option -> (regex for a valid entry, hint for the error
# message).
_FORMS = {
    "allowed_origins": (
        r"(?!.*\*.*\*)([^\s/]+://[^\s/]+|[^\s/]*\*[^\s/]*|null)",
        "use a scheme and host without a path as the origin, such as https://app.example.com, with "
        "at most one *",
    ),
    "allowed_headers": (
        rf"(?=.){_HEADER}*\*?{_HEADER}*",
        "use a header name with at most one * wildcard",
    ),
    "expose_headers": (rf"{_HEADER}+", "use a header name without *, such as ETag"),
}


def translated(written: Any) -> Any:
    """Convert rules in the AWS CLI's format to module options."""
    written = unwrapped(from_json(written), "CORSRules")
    if not isinstance(written, list):
        return written
    return [_translated(rule) if isinstance(rule, Mapping) else rule for rule in written]


def _translated(rule: shared.Rule) -> shared.Rule:
    for key, option in _FROM_AWS.items():
        if key in rule and option in rule:
            raise NotPossible(f"a rule has both {key} and {option}: remove one")
    return {_FROM_AWS.get(key, key): value for key, value in rule.items()}


def canonical(entries: Sequence[shared.Rule]) -> list[shared.Rule]:
    """Validate the cors option and return its rules in canonical form. Raises NotPossible."""
    return [located(f"rule {number}", _rule, entry) for number, entry in enumerate(entries, 1)]


def _rule(entry: shared.Rule) -> shared.Rule:
    rule = _filled(entry)
    for option in ("allowed_origins", "allowed_methods"):
        if option not in rule:
            raise NotPossible(f"{option} is empty; add at least one entry, or remove the rule")
    for option, (form, fix) in _FORMS.items():
        for value in rule.get(option, ()):
            if not re.fullmatch(form, value, re.ASCII):
                raise NotPossible(f"{option} has {value!r}; {fix}")
    if not 0 <= rule.get("max_age_seconds", 0) < 2**31:
        raise NotPossible(f"max_age_seconds is {rule['max_age_seconds']}; use 0 to {2**31 - 1}")
    problem = shared.problem({"id": "", **rule}, rule["allowed_origins"])
    if problem:
        raise NotPossible(problem)
    return rule


def _filled(rule: shared.Rule) -> dict[str, Any]:
    """Drop the unset options of a CORS rule, and max_age_seconds: 0, which MinIO does not store."""
    return filled(
        {name: names(rule.get(name)) if name in _LISTS else rule.get(name) for name in SPEC}
    )


def decode(document: bytes | None) -> list[shared.Rule]:
    """Parse a CORS configuration in XML into canonical rules."""
    found = shared.elements(document).findall("CORSRule") if document else []
    return [_decode_rule(element) for element in found]


def _decode_rule(element: ElementTree.Element) -> shared.Rule:
    lists = {
        option: [item.text or "" for item in element.findall(name)]
        for option, name in _LISTS.items()
    }
    age = int(inner(element, "MaxAgeSeconds") or 0)
    return _filled({"id": inner(element, "ID"), **lists, "max_age_seconds": age})


def encode(rules: Sequence[shared.Rule], there: bytes | None = None) -> bytes:
    """Serialize the rules as a CORS configuration in XML."""
    return f"<CORSConfiguration>{''.join(map(_encode_rule, rules))}</CORSConfiguration>".encode()


def _encode_rule(rule: shared.Rule) -> str:
    parts = [tag("ID", rule["id"])] if "id" in rule else []
    parts += [tag(name, value) for option, name in _LISTS.items() for value in rule.get(option, ())]
    if "max_age_seconds" in rule:
        parts.append(tag("MaxAgeSeconds", rule["max_age_seconds"]))
    return f"<CORSRule>{''.join(parts)}</CORSRule>"
