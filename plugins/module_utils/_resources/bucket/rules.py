# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared code for lifecycle, notification and replication rules.

A canonical rule is a dictionary of module options. It always has an id, which is empty if another
client wrote the rule without one.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Callable
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from ..._api import limits
from ..._api.errors import NotPossible
from ..._engine.canonical import tag_texts, text
from ..._engine.lists import is_whole

Rule = Mapping[str, Any]
_NOT_XML = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


@dataclass(frozen=True)
class DesiredRules:
    """The desired state of a rule list: the rules to ensure, and the ids of the rules to remove.

    secrets: the secret key of each replication target, by host. Never compared or shown.
    """

    rules: Sequence[Rule]
    removed: Sequence[str]
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)


def desired(entries: Sequence[Rule], canonical: Callable[[Rule], Rule]) -> DesiredRules:
    """Split a bucket's rule option into the rules to ensure and the ids of rules to remove.

    Raises NotPossible for a duplicate id.
    """
    ids = [entry["id"] for entry in entries if entry["id"]]
    doubled = sorted(name for name, count in Counter(ids).items() if count > 1)
    if doubled:
        raise NotPossible(f"two rules have the id {doubled[0]}")
    gone = [entry["id"] for entry in entries if entry.get("state") == "absent"]
    if "" in gone:
        raise NotPossible("state: absent needs the id of the rule to remove")
    return DesiredRules(
        [canonical(entry) for entry in entries if entry.get("state") != "absent"], gone
    )


def merging(option: str) -> Callable[[Any, DesiredRules, Mapping[str, Any]], list[Rule]]:
    """Build the function that merges the desired rules with a bucket's existing rules.

    option: the name of the module option that, if false, keeps unlisted rules.
    """

    def merge_desired(
        observed: Sequence[Rule] | None, wanted: DesiredRules, options: Mapping[str, Any]
    ) -> list[Rule]:
        return merge(observed or [], wanted.rules, wanted.removed, is_whole(options, option))

    return merge_desired


def merge(
    observed: Sequence[Rule], wanted: Sequence[Rule], removed: Sequence[str], authoritative: bool
) -> list[Rule]:
    """Return the desired rules, plus the other existing rules unless authoritative is true.

    Existing rules are matched by id, or by content if they have no id.
    """
    foreign = list(observed)
    result = []
    for rule in wanted:
        same_id = [item for item in foreign if item["id"] and item["id"] == rule["id"]]
        no_id = [item for item in foreign if not item["id"] and {**item, "id": rule["id"]} == rule]
        known = same_id or no_id
        if known:
            foreign.remove(known[0])
        result.append(known[0] if known and not known[0]["id"] else rule)
    if not authoritative:
        result += [rule for rule in foreign if rule["id"] not in removed]
    return in_order(result)


def in_order(rules: Sequence[Rule]) -> list[Rule]:
    """Sort the rules by id, so that their order does not affect comparison."""
    return sorted(rules, key=lambda rule: (rule["id"], json.dumps(rule, sort_keys=True)))


def elements(document: bytes) -> ElementTree.Element:
    """Parse an XML document and strip namespaces, which servers and clients use inconsistently."""
    root = ElementTree.fromstring(document)
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    return root


def inner(element: ElementTree.Element | None, *path: str) -> str:
    """Return the text of the element at this path, or "" if it does not exist."""
    for name in path:
        element = element.find(name) if element is not None else None
    return (element.text or "") if element is not None else ""


def tag(name: str, content: Any) -> str:
    """Serialize an XML element with escaped text content."""
    return f"<{name}>{quoted(content)}</{name}>"


def render(element: ElementTree.Element) -> str:
    """Serialize an XML element and its children."""
    if not len(element):
        return tag(element.tag, element.text or "")
    return f"<{element.tag}>{''.join(map(render, element))}</{element.tag}>"


def rewritten(
    there: Sequence[ElementTree.Element],
    rules: Sequence[Rule],
    decode: Callable[[ElementTree.Element], Rule],
    encode: Callable[[Rule], str],
) -> list[str]:
    """Serialize the rules as XML, and reuse the server's XML (`there`) for unchanged rules.

    This preserves XML elements that this collection does not know.
    """
    known = [(decode(element), element) for element in there]
    result = []
    for rule in rules:
        same = [element for value, element in known if value == rule]
        result.append(render(same[0]) if same else encode(rule))
    return result


def encode_filter(rule: Rule, further: Sequence[str] = ()) -> str:
    """Serialize a rule's prefix, tags and further conditions as a Filter element."""
    predicates = [tag("Prefix", rule["prefix"])] if rule.get("prefix") else []
    predicates += [
        f"<Tag>{tag('Key', key)}{tag('Value', value)}</Tag>"
        for key, value in rule.get("tags", {}).items()
    ]
    predicates += further
    if not predicates:
        return "<Filter><Prefix></Prefix></Filter>"
    joined = "".join(predicates)
    return f"<Filter>{joined if len(predicates) == 1 else f'<And>{joined}</And>'}</Filter>"


def scopes(rule: ElementTree.Element) -> list[ElementTree.Element]:
    """Return the XML elements that can hold a rule's filter conditions: Rule, Filter and And.

    The legacy S3 format puts the prefix directly in Rule.
    """
    outer = rule.find("Filter")
    return [rule] if outer is None else [rule, outer, *outer.findall("And")]


def decode_filter(rule: ElementTree.Element) -> dict[str, Any]:
    """Return the prefix and tags of a rule's filter, empty if unset."""
    prefix, tags = "", {}
    for scope in scopes(rule):
        prefix = inner(scope, "Prefix") or prefix
        tags.update({inner(item, "Key"): inner(item, "Value") for item in scope.findall("Tag")})
    return {"prefix": prefix, "tags": dict(sorted(tags.items()))}


def tags_of(value: Mapping[str, Any]) -> dict[str, str]:
    """Convert a rule's tags option to a sorted dictionary of strings."""
    return dict(sorted(tag_texts(value).items()))


def problem(rule: Rule, texts: Sequence[str] = ()) -> str | None:
    """Check a bucket rule's id, prefix and tags for invalid characters and excess length.

    texts: other strings of the rule to check for invalid characters. Returns an error or None.
    """
    tags = rule.get("tags", {})
    written = [rule["id"], rule.get("prefix", ""), *tags, *tags.values(), *texts]
    if any(map(_NOT_XML.search, written)):
        return "the rule contains control characters, which XML does not allow"
    measured = [limits.RULE_ID.problem(rule["id"]), *map(limits.TAG_KEY.problem, tags)]
    measured += map(limits.TAG_VALUE.problem, tags.values())
    return next(filter(None, measured), None)


def quoted(value: Any) -> str:
    """Escape a value for XML, including carriage returns, which parsers turn into line feeds."""
    return escape(text(value), {"\r": "&#13;"})
