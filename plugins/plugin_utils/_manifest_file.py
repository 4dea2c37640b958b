# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manifest from a file: plain data.

It is read five times as fast as Ansible reads a file of variables.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from typing import Any

import yaml
from ansible.errors import AnsibleError

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine.validation import decoded
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MAX_OBJECTS,
    TOO_MANY,
)

# Limits of a file. Size and values count with its aliases expanded; a key is a value, too.
MAX_BYTES = 20 * 2**20
MAX_VALUES = 2_000_000
MAX_ALIASED = 1_000_000
MAX_DEPTH = 100
TOO_LARGE = f"a manifest file has at most {MAX_BYTES // 2**20} MiB: split it, and apply each part"


class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """Refuses a key that stands twice in one place, and takes every key for text.

    Of two lists of buckets the first would be lost.
    """

    def __init__(self, stream: str) -> None:
        super().__init__(stream)
        self._judged: set[int] = set()

    def flatten_mapping(self, node: yaml.MappingNode) -> None:
        """Bring in what merge keys name. A node comes here several times, and is then longer."""
        if id(node) not in self._judged:
            self._judged.add(id(node))
            keys = [key for key, _value in node.value if isinstance(key, yaml.ScalarNode)]
            written = [key.value for key in keys if key.tag != _MERGE]
            if len(set(written)) < len(written):
                twice = Counter(written).most_common(1)[0][0]
                raise _error(f"the key {twice} stands here twice", node)
        super().flatten_mapping(node)

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[str, Any]:
        self.flatten_mapping(node)
        if not all(isinstance(key, yaml.ScalarNode) for key, _value in node.value):
            raise _error("a key is text, and no list or dictionary", node)
        return {key.value: self.construct_object(value, deep=deep) for key, value in node.value}


_MERGE = "tag:yaml.org,2002:merge"


def _error(problem: str, node: yaml.Node) -> yaml.MarkedYAMLError:
    return yaml.constructor.ConstructorError(None, None, problem, node.start_mark)


# A time stays as it is written: what it is for decides what is read from it.
Loader.add_constructor("tag:yaml.org,2002:timestamp", Loader.construct_yaml_str)
# Nobody needs these in a manifest, and JSON has none of them.
for _tag in ("binary", "omap", "pairs", "set"):
    Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", Loader.construct_undefined)


_INDENTED = re.compile("^ *\u00a0", re.MULTILINE)


def _line(text: str, position: int) -> int:
    return text.count("\n", 0, position) + 1


def _excess(text: str) -> str | None:
    """The first limit that the YAML exceeds. It is streamed: no alias is expanded, nothing kept."""
    values = size = aliased = objects = 0
    # The values and size that each anchor stands for; for each open collection, those before it.
    anchors: dict[str, tuple[int, int]] = {}
    opened: list[tuple[str | None, int, int]] = []
    scalar = yaml.ScalarEvent
    for event in iter(Loader(text).get_event, None):
        if type(event) is scalar:
            values += 1
            size += len(event.value)
            if event.anchor:
                anchors[event.anchor] = 1, len(event.value)
        elif isinstance(event, yaml.CollectionStartEvent):
            # An object is an entry of a list in the top dictionary.
            objects += len(opened) == 2
            opened.append((event.anchor, values, size))
            values += 1
            if objects > MAX_OBJECTS:
                return TOO_MANY
            if len(opened) > MAX_DEPTH:
                return f"it is nested more than {MAX_DEPTH} levels deep: check its brackets"
        elif isinstance(event, yaml.CollectionEndEvent):
            anchor, values_before, size_before = opened.pop()
            if anchor:
                anchors[anchor] = values - values_before, size - size_before
        elif isinstance(event, yaml.AliasEvent):
            # Loading reports an alias that is undefined or inside of its own anchor.
            count, length = anchors.get(event.anchor or "", (1, 0))
            values, aliased, size = values + count, aliased + count, size + length
            if aliased > MAX_ALIASED or size > MAX_BYTES:
                return (
                    f"its aliases stand for more than {MAX_ALIASED:,} values or "
                    f"{MAX_BYTES // 2**20} MiB: use fewer aliases inside of anchors"
                )
        if values > MAX_VALUES:
            return (
                f"a manifest file has at most {MAX_VALUES:,} values: split it, and apply each part"
            )
    return None


def parse(text: str, path: str) -> Any:
    """What the text of this file holds.

    Raises AnsibleError, which repeats no value: it may be a secret.
    """
    if len(text) > MAX_BYTES:
        raise AnsibleError(f"{path}: {TOO_LARGE}")
    try:
        text = decoded(text)
    except NotPossible as problem:
        raise AnsibleError(f"{path}, {problem}") from None
    strange = _INDENTED.search(text)
    if strange:
        raise AnsibleError(
            f"{path}, line {_line(text, strange.start())}: it is indented with no-break spaces, as "
            "web pages and word processors have them: replace them by spaces"
        )
    try:
        excess = _excess(text)
        if excess:
            raise AnsibleError(f"{path}: {excess}")
        found = yaml.load(text, Loader=Loader) or {}
        # What refers to itself cannot be written as JSON.
        written = json.dumps(found, default=str) if "{{" in text or "&" in text else ""
    except yaml.MarkedYAMLError as error:
        number = error.problem_mark.line + 1 if error.problem_mark else 1
        what = error.problem.removeprefix("but ")
        there = "".join(text.splitlines()[number - 2 : number])
        if re.search("\t|\u00a0", there):
            what += " (there is a tab or a no-break space: YAML wants ordinary spaces)"
        raise AnsibleError(f"{path}, line {number}: {what}") from None
    except yaml.reader.ReaderError as error:
        place = f"{path}, line {_line(text, error.position)}"
        raise AnsibleError(f"{place}: a control character, which YAML does not allow") from None
    except (RecursionError, ValueError):
        raise AnsibleError(f"{path}: it refers to itself, or has a number without an end") from None
    template = re.search(r"\{\{.{0,60}", written)
    if template:
        raise AnsibleError(
            f"{path} is plain data, and this would not be replaced: {template[0]}. Write the "
            "object in a variable, or {\\{ for the literal text {{"
        )
    return found
