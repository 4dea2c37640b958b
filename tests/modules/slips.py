# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the examples of the manual and of the public modules, and make one slip at each place."""

from __future__ import annotations

import copy
import json
import re
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.support import ROOT

Place = tuple[Any, ...]
SECRET = "value-from-the-vault"
# The options that take the text of a JSON file.
DOCUMENTS = ("policy", "lifecycle", "cors")
_SLIP = "SLIP"
_MODULES = {path.stem: path.read_text() for path in sorted(ROOT.glob("plugins/modules/*.py"))}
PUBLIC = [name for name, text in _MODULES.items() if "short_description: Internal" not in text]


@dataclass(frozen=True)
class Example:
    """The options of a module. With `file`, the option `manifest` is written to a manifest file."""

    source: str
    module: str
    options: dict[str, Any]
    file: bool = False


@dataclass(frozen=True)
class Slip:
    """An example as YAML text, with `typed` at one place."""

    place: Place
    typed: str
    text: str


def _texts() -> Iterator[tuple[str, str]]:
    for path in [
        ROOT / "README.md",
        *sorted(ROOT.glob("docs/*.md")),
        ROOT / "docs/reference/own_playbooks.md",
    ]:
        for block in re.findall(r"^ *```yaml\n(.*?)^ *```", path.read_text(), re.M | re.S):
            yield path.name, textwrap.dedent(block)
    for name in PUBLIC:
        yield name, _MODULES[name].partition('EXAMPLES = r"""')[2].partition('"""')[0]
    yield "slips.yml", Path(__file__).with_suffix(".yml").read_text()


def _templated(value: Any) -> Any:
    """Give each Jinja expression a value."""
    if isinstance(value, dict):
        return {key: _templated(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_templated(item) for item in value]
    if not isinstance(value, str) or "{{" not in value:
        return value
    values = {"endpoint": "https://127.0.0.1:1", "manifest": {}, "access_key": "far"}
    return next((item for word, item in values.items() if word in value), SECRET)


def examples() -> Iterator[Example]:
    for source, text in _texts():
        found = yaml.safe_load(text)
        for entry in found if isinstance(found, list) else [found]:
            for name, value in entry.items() if isinstance(entry, dict) else ():
                module = name.removeprefix("oracle1.minio.")
                if module != name and module in PUBLIC and value:
                    yield Example(source, module, _templated(value))
                elif name.startswith("minio_configure_manifest") and isinstance(value, dict):
                    options = {"manifest": _templated(value), "derive_secrets": True}
                    yield from (Example(source, "apply", options, file) for file in (False, True))


def _places(value: Any, place: Place = ()) -> Iterator[tuple[Place, Any]]:
    if isinstance(value, (dict, list)):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield (*place, key), item
            yield from _places(item, (*place, key))


def _typed(value: Any) -> Iterator[str]:
    """Yield the YAML that a slip leaves in place of the value."""
    yield from ("", '""', "[]")
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        yield from (json.dumps(text) for text in (",", f"{','.join(value)},"))
        if len(value) > 1:
            yield json.dumps([" ".join(value)])
    elif number := re.fullmatch(r"(\d+)([A-Za-z]*)", str(value)):
        digits, unit = number.groups()
        grouped = [f"{int(digits):,}".replace(",", mark) for mark in ".," if len(digits) > 3]
        for text in (f"-{digits}", f"0{digits}", f"{digits}.000", f"{digits},5", *grouped):
            yield from (text + unit, json.dumps(text + unit))
    elif isinstance(value, str):
        yield json.dumps(f"{value},")


def _json_slips(value: Any) -> Iterator[str]:
    """Yield the text of a JSON file with each comma left out, and of files without content."""
    text = json.dumps(value, indent=1)
    for comma in re.finditer(",\n", text):
        yield json.dumps(text[: comma.start()] + text[comma.start() + 1 :])
    yield from map(json.dumps, ("\n", "\ufeff", "null"))


def written(options: Any) -> str:
    return yaml.dump(options, Dumper=yaml.CSafeDumper, sort_keys=False)


def slips(example: Example) -> Iterator[Slip]:
    """Yield each slip. For a manifest file, its text is that of the file."""
    whole = example.options["manifest"] if example.file else example.options
    if example.file:
        yield Slip(("file",), "", "")
    for place, value in _places(whole):
        changed = inner = copy.deepcopy(whole)
        for key in place[:-1]:
            inner = inner[key]
        inner[place[-1]] = _SLIP
        text = written(changed)
        for typed in (*_typed(value), *(_json_slips(value) if place[-1] in DOCUMENTS else ())):
            yield Slip(place, typed, text.replace(_SLIP, typed))
