# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load a manifest file as plain YAML data, without templating.

This is five times as fast as loading it as an Ansible variables file.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from typing import Any

import yaml
from ansible.errors import AnsibleError
from ansible.parsing.vault import EncryptedString

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine.documents import (
    MAX_BYTES,
    MAX_DEPTH,
    MAX_VALUES,
    decoded,
)
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MAX_OBJECTS,
    TOO_MANY,
)

from .as_written import NOT_DECIMAL

# The size limits apply after YAML aliases are expanded.
MAX_ALIASED = 1_000_000
TOO_LARGE = (
    f"a manifest file may have at most {MAX_BYTES // 2**20} MiB: split it, and apply each part"
)


class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """YAML loader that rejects duplicate keys and reads all keys as strings.

    With two `buckets` keys, the default loader would silently drop the first list.
    """

    def __init__(self, stream: str) -> None:
        super().__init__(stream)
        self._checked: set[int] = set()

    def flatten_mapping(self, node: yaml.MappingNode) -> None:
        """Resolve YAML merge keys (<<). Check for duplicate keys only once, before the merge."""
        if id(node) not in self._checked:
            self._checked.add(id(node))
            keys = [key for key, _value in node.value if isinstance(key, yaml.ScalarNode)]
            written = [key.value for key in keys if key.tag != _MERGE]
            if len(set(written)) < len(written):
                twice = Counter(written).most_common(1)[0][0]
                raise _error(f"duplicate key {twice}", node)
        super().flatten_mapping(node)

    def construct_mapping(self, node: yaml.MappingNode, deep: bool = False) -> dict[str, Any]:
        self.flatten_mapping(node)
        if not all(isinstance(key, yaml.ScalarNode) for key, _value in node.value):
            raise _error("a key must be a string, not a list or dictionary", node)
        return {key.value: self.construct_object(value, deep=deep) for key, value in node.value}


_MERGE, _UNSAFE = "tag:yaml.org,2002:merge", "!unsafe"


def _error(problem: str, node: yaml.Node | yaml.Event) -> yaml.MarkedYAMLError:
    return yaml.constructor.ConstructorError(None, None, problem, node.start_mark)


def _integer(loader: Loader, node: yaml.Node) -> Any:
    """Keep the text of a number such as 0365, which YAML would read as 245."""
    written = loader.construct_scalar(node)
    return written if re.fullmatch(NOT_DECIMAL, written) else loader.construct_yaml_int(node)


def _unsafe(loader: Loader, node: yaml.Node) -> Any:
    if isinstance(node, yaml.MappingNode):
        return loader.construct_mapping(node, deep=True)
    if isinstance(node, yaml.SequenceNode):
        return loader.construct_sequence(node, deep=True)
    return node.value


def _vault(loader: Loader, node: yaml.Node) -> str:
    try:
        return str(EncryptedString(ciphertext=loader.construct_scalar(node)))
    except AnsibleError:
        raise _error(
            "cannot decrypt the !vault value: give its vault password, or paste it again from "
            "`ansible-vault encrypt_string`",
            node,
        ) from None


def _unknown(loader: Loader, node: yaml.Node) -> None:
    # The tag is not shown: it can be a secret that begins with an exclamation mark.
    raise _error("the only tags are !unsafe and !vault: put any other value in quotes", node)


Loader.add_constructor("tag:yaml.org,2002:int", _integer)
Loader.add_constructor(_UNSAFE, _unsafe)
Loader.add_constructor("!vault", _vault)
Loader.add_constructor(None, _unknown)
# Load YAML timestamps as strings. The manifest options that take a date parse it themselves.
Loader.add_constructor("tag:yaml.org,2002:timestamp", Loader.construct_yaml_str)
# Reject YAML types that have no JSON equivalent. No manifest needs them.
for _tag in ("binary", "omap", "pairs", "set"):
    Loader.add_constructor(f"tag:yaml.org,2002:{_tag}", _unknown)


_INDENTED = re.compile("^ *\u00a0", re.MULTILINE)


def _line(text: str, position: int) -> int:
    return text.count("\n", 0, position) + 1


def _excess(text: str) -> str | None:
    """Return an error message if the YAML text exceeds a size limit, without loading it."""
    values = size = aliased = objects = 0
    # `anchors` maps each YAML anchor to the number of values and bytes that it stands for. `opened`
    # is the stack of unfinished lists and dicts, each with its anchor and the totals so far.
    anchors: dict[str, tuple[int, int]] = {}
    opened: list[tuple[str | None, int, int]] = []
    for event in iter(Loader(text).get_event, None):
        if isinstance(event, yaml.ScalarEvent):
            values += 1
            size += len(event.value)
            if event.anchor:
                anchors[event.anchor] = 1, len(event.value)
        elif isinstance(event, yaml.CollectionStartEvent):
            # Count manifest objects (buckets, users and so on): the entries of the top-level lists.
            objects += len(opened) == 2
            opened.append((event.anchor, values, size))
            values += 1
            if objects > MAX_OBJECTS:
                return TOO_MANY
            if len(opened) > MAX_DEPTH:
                return f"the file is nested more than {MAX_DEPTH} levels deep: check its brackets"
        elif isinstance(event, yaml.CollectionEndEvent):
            anchor, values_before, size_before = opened.pop()
            if anchor:
                anchors[anchor] = values - values_before, size - size_before
        elif isinstance(event, yaml.AliasEvent):
            # Count an undefined or recursive YAML alias as one value. Loading the file reports it.
            count, length = anchors.get(event.anchor or "", (1, 0))
            values, aliased, size = values + count, aliased + count, size + length
            if aliased > MAX_ALIASED or size > MAX_BYTES:
                return (
                    f"YAML aliases expand to more than {MAX_ALIASED:,} values or "
                    f"{MAX_BYTES // 2**20} MiB: use fewer aliases inside anchors"
                )
        if values > MAX_VALUES:
            return (
                f"a manifest file may have at most {MAX_VALUES:,} values: split it, and apply "
                "each part"
            )
    return None


def _reject_templates(text: str) -> None:
    """Raise an error at the first {{ that is not inside a value with the tag !unsafe."""
    unsafe = [False]
    for event in iter(Loader(text).get_event, None):
        if isinstance(event, yaml.CollectionStartEvent):
            unsafe.append(unsafe[-1] or event.tag == _UNSAFE)
        elif isinstance(event, yaml.CollectionEndEvent):
            unsafe.pop()
        elif "{{" in getattr(event, "value", "") and not unsafe[-1] and event.tag != _UNSAFE:
            raise _error(
                "the value contains {{, but the file is not templated. Define the object in a "
                "variable instead, or write !unsafe before a literal value",
                event,
            )


def parse(text: str, path: str) -> Any:
    """Parse the content of a manifest file.

    Raises AnsibleError. Parse errors do not quote values, because they may be secrets.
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
            f"{path}, line {_line(text, strange.start())}: the line is indented with no-break "
            "spaces, perhaps copied from a web page or word processor: replace them with normal "
            "spaces"
        )
    try:
        excess = _excess(text)
        if excess:
            raise AnsibleError(f"{path}: {excess}")
        found = yaml.load(text, Loader=Loader)
        if "{{" in text:
            _reject_templates(text)
        if "&" in text:
            # This raises an error for a recursive YAML alias.
            json.dumps(found, default=str)
    except yaml.MarkedYAMLError as error:
        number = error.problem_mark.line + 1 if error.problem_mark else 1
        what = error.problem.removeprefix("but ")
        there = "".join(text.splitlines()[number - 2 : number])
        if re.search("\t|\u00a0", there):
            what += " (found a tab or a no-break space: YAML requires normal spaces)"
        raise AnsibleError(f"{path}, line {number}: {what}") from None
    except yaml.reader.ReaderError as error:
        place = f"{path}, line {_line(text, error.position)}"
        raise AnsibleError(
            f"{place}: found a control character, which YAML does not allow"
        ) from None
    except (RecursionError, ValueError):
        raise AnsibleError(
            f"{path}: the file has a recursive alias, or a number that cannot be parsed"
        ) from None
    if found is None:
        raise AnsibleError(f"{path}: the file is empty: restore it, or write {{}} for no objects")
    return found
