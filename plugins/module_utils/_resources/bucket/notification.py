# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bucket notification rules: which events are sent to which notification target.

A canonical rule has id, arn and events, plus prefix and suffix if set. Rules written by other
clients may have no id. The validation follows the server's internal/event.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any
from xml.etree import ElementTree

from ..._api.errors import NotPossible
from ..._engine.canonical import names
from ..._engine.validation import FILLED
from . import rules as shared
from .rules import inner, tag

SPEC: dict[str, dict[str, Any]] = {
    "id": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "arn": {"type": "str"},
    "events": {"type": "list", "elements": "str"},
    "prefix": {"type": "str", **FILLED},
    "suffix": {"type": "str", **FILLED},
}
_ARN = re.compile(r"arn:minio:sqs:[^:]*:([^:]+:[^:]+)")
_EVENTS = {
    "ObjectAccessed": ("*", "Get", "GetRetention", "GetLegalHold", "Head", "Attributes"),
    "ObjectCreated": (
        "*",
        "CompleteMultipartUpload",
        "Copy",
        "Post",
        "Put",
        "PutRetention",
        "PutLegalHold",
        "PutTagging",
        "DeleteTagging",
    ),
    "ObjectRemoved": ("*", "Delete", "DeleteMarkerCreated", "NoOP", "DeleteAllVersions"),
    "LifecycleDelMarkerExpiration": ("Delete",),
    "Replication": (
        "*",
        "OperationFailedReplication",
        "OperationCompletedReplication",
        "OperationMissedThreshold",
        "OperationReplicatedAfterThreshold",
        "OperationNotTracked",
    ),
    "ObjectRestore": ("*", "Post", "Completed"),
    "ObjectTransition": ("*", "Failed", "Complete"),
    "Scanner": ("ManyVersions", "LargeVersions", "BigPrefix"),
    "BucketCreated": ("*",),
    "BucketRemoved": ("*",),
}
EVENTS = frozenset(f"s3:{kind}:{name}" for kind, members in _EVENTS.items() for name in members)


def canonical(rule: Mapping[str, Any]) -> dict[str, Any]:
    """Validate a rule from the module options and return its canonical form."""
    result = {
        "id": rule["id"],
        "arn": without_region(rule.get("arn") or ""),
        "events": names(rule.get("events")),
    }
    result.update({name: rule[name] for name in ("prefix", "suffix") if rule.get(name)})
    unknown = sorted(set(result["events"]) - EVENTS)
    problem = shared.problem(result, [result.get("suffix", "")])
    if not _ARN.fullmatch(result["arn"]):
        problem = (
            "arn must be the ARN of a notification target, such as arn:minio:sqs::PRIMARY:webhook"
        )
    elif not result["events"]:
        problem = "events is empty: add at least one, such as s3:ObjectCreated:*"
    elif unknown:
        problem = (
            f"unknown event {', '.join(unknown)}; supported events are {', '.join(sorted(EVENTS))}"
        )
    if problem:
        raise NotPossible(f"notification {result['id']!r}: {problem}")
    return result


def without_region(arn: str) -> str:
    """Remove the region from a notification target's ARN, so that ARNs compare equal.

    MinIO adds its region to the ARN, but does not require it.
    """
    return _ARN.sub(r"arn:minio:sqs::\1", arn)


def target_arn(config: str) -> str:
    """Convert a notification target's config name, such as notify_webhook:app, to its ARN."""
    kind, _colon, name = config.removeprefix("notify_").partition(":")
    return f"arn:minio:sqs::{name or '_'}:{'postgresql' if kind == 'postgres' else kind}"


def decode(document: bytes | None) -> list[shared.Rule]:
    """Parse a notification configuration in XML into canonical rules."""
    return shared.in_order([_decode_rule(element) for element in _elements(document)])


def encode(rules: Sequence[Mapping[str, Any]], there: bytes | None = None) -> bytes:
    """Serialize the rules as a notification configuration in XML.

    there: the bucket's current XML, from which unchanged rules are copied.
    """
    pieces = shared.rewritten(_elements(there), rules, _decode_rule, _encode_rule)
    return f"<NotificationConfiguration>{''.join(pieces)}</NotificationConfiguration>".encode()


def _elements(document: bytes | None) -> list[ElementTree.Element]:
    return shared.elements(document).findall("QueueConfiguration") if document else []


def _decode_rule(element: ElementTree.Element) -> dict[str, Any]:
    filters = {
        inner(item, "Name").lower(): inner(item, "Value")
        for item in element.findall("Filter/S3Key/FilterRule")
    }
    return {
        "id": inner(element, "Id"),
        "arn": without_region(inner(element, "Queue")),
        "events": names([item.text for item in element.findall("Event")]),
        **{name: filters[name] for name in ("prefix", "suffix") if filters.get(name)},
    }


def _encode_rule(rule: Mapping[str, Any]) -> str:
    filters = "".join(
        f"<FilterRule>{tag('Name', name)}{tag('Value', rule[name])}</FilterRule>"
        for name in ("prefix", "suffix")
        if name in rule
    )
    parts = [
        tag("Id", rule["id"]),
        tag("Queue", rule["arn"]),
        *(tag("Event", event) for event in rule["events"]),
    ]
    if filters:
        parts.append(f"<Filter><S3Key>{filters}</S3Key></Filter>")
    return f"<QueueConfiguration>{''.join(parts)}</QueueConfiguration>"
