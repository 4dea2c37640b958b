# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a bucket's lists of rules share: lifecycle, notification and replication.

A canonical rule is a dictionary with the option names of the module; id is always there, and empty
where a client wrote none.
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

Rule = Mapping[str, Any]
_NOT_XML = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


@dataclass(frozen=True)
class Wish:
    """A wish for rules: those that should exist, and the ids of those that should not.

    secrets: credentials by whatever identifies them; they are sent, and never compared or shown.
    """

    rules: Sequence[Rule]
    removed: Sequence[str]
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)


def wish(entries: Sequence[Rule], canonical: Callable[[Rule], Rule]) -> Wish:
    """A wish from a module's list of rules. Raises NotPossible for a doubled id."""
    ids = [entry["id"] for entry in entries if entry["id"]]
    doubled = sorted(name for name, count in Counter(ids).items() if count > 1)
    if doubled:
        raise NotPossible(f"two rules have the id {doubled[0]}")
    gone = [entry["id"] for entry in entries if entry.get("state") == "absent"]
    if "" in gone:
        raise NotPossible("state: absent needs the id of the rule")
    return Wish([canonical(entry) for entry in entries if entry.get("state") != "absent"], gone)


def merging(option: str) -> Callable[[Any, Wish, Mapping[str, Any]], list[Rule]]:
    """The merge of a Field with rules. Where the option is true, other rules are removed."""

    def merge_wish(
        observed: Sequence[Rule] | None, wanted: Wish, options: Mapping[str, Any]
    ) -> list[Rule]:
        return merge(observed or [], wanted.rules, wanted.removed, bool(options.get(option)))

    return merge_wish


def merge(
    observed: Sequence[Rule], wanted: Sequence[Rule], removed: Sequence[str], authoritative: bool
) -> list[Rule]:
    """The rules that should exist: the wanted ones, and others unless authoritative is true.

    A rule is recognised by its id, and one that was written without an id by all that it says.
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
    """The rules by their ids, so that their order means nothing."""
    return sorted(rules, key=lambda rule: (rule["id"], json.dumps(rule, sort_keys=True)))


def elements(document: bytes) -> ElementTree.Element:
    """The root of an XML document, without namespaces: the server and its clients mix them."""
    root = ElementTree.fromstring(document)
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    return root


def inner(element: ElementTree.Element | None, *path: str) -> str:
    """The text at a path of elements; empty where there is none."""
    for name in path:
        element = element.find(name) if element is not None else None
    return (element.text or "") if element is not None else ""


def tag(name: str, content: Any) -> str:
    """An element with a text."""
    return f"<{name}>{quoted(content)}</{name}>"


def render(element: ElementTree.Element) -> str:
    """An element and all that is in it, as text."""
    if not len(element):
        return tag(element.tag, element.text or "")
    return f"<{element.tag}>{''.join(map(render, element))}</{element.tag}>"


def rewritten(
    there: Sequence[ElementTree.Element],
    rules: Sequence[Rule],
    decode: Callable[[ElementTree.Element], Rule],
    encode: Callable[[Rule], str],
) -> list[str]:
    """The rules as XML. there: the elements on the server.

    An element whose rule does not change is kept, with all in it that is unknown here.
    """
    known = [(decode(element), element) for element in there]
    result = []
    for rule in rules:
        same = [element for value, element in known if value == rule]
        result.append(render(same[0]) if same else encode(rule))
    return result


def encode_filter(rule: Rule, further: Sequence[str] = ()) -> str:
    """The Filter element of prefix, tags and further predicates."""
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
    """The elements that may hold a rule's predicates. In the older API that is the rule itself."""
    outer = rule.find("Filter")
    return [rule] if outer is None else [rule, outer, *outer.findall("And")]


def decode_filter(rule: ElementTree.Element) -> dict[str, Any]:
    """prefix and tags of a rule, empty where it has none."""
    prefix, tags = "", {}
    for scope in scopes(rule):
        prefix = inner(scope, "Prefix") or prefix
        tags.update({inner(item, "Key"): inner(item, "Value") for item in scope.findall("Tag")})
    return {"prefix": prefix, "tags": dict(sorted(tags.items()))}


def tags_of(value: Mapping[str, Any]) -> dict[str, str]:
    """Tags of a filter from a module's option."""
    return dict(sorted(tag_texts(value).items()))


def problem(rule: Rule, texts: Sequence[str] = ()) -> str | None:
    """What is wrong with the id, the filter or the further texts of a canonical rule."""
    tags = rule.get("tags", {})
    written = [rule["id"], rule.get("prefix", ""), *tags, *tags.values(), *texts]
    if any(map(_NOT_XML.search, written)):
        return "control characters cannot be written in XML"
    measured = [limits.RULE_ID.problem(rule["id"]), *map(limits.TAG_KEY.problem, tags)]
    measured += map(limits.TAG_VALUE.problem, tags.values())
    return next(filter(None, measured), None)


def quoted(value: Any) -> str:
    """The value as text within XML. A parser turns a bare carriage return into a line feed."""
    return escape(text(value), {"\r": "&#13;"})
