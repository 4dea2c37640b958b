# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options `files` and `units` of the module oracle1.minio.host."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from operator import attrgetter
from typing import Literal, NotRequired, TypedDict

from .cluster import Cluster
from .variables import Data


class Reads(TypedDict):
    files: list[str]
    stamp: NotRequired[str]
    state: NotRequired[Literal["reloaded", "restarted"]]
    unit: NotRequired[str]


class Unit(TypedDict):
    name: str
    state: NotRequired[Literal["started", "stopped"]]
    reads: NotRequired[list[Reads]]


def listed(entries: Iterable[Data], model: Cluster) -> Iterator[Data]:
    """Yield the files that this host gets.

    `only_with` and `unless` name a property of the model that decides about the entry. `each` names
    one that has a list of files. An entry with `files` is a group.
    """
    for entry in entries:
        rest = {key: value for key, value in entry.items() if key not in ("only_with", "unless")}
        if "only_with" in entry and not attrgetter(entry["only_with"])(model):
            continue
        if "unless" in entry and attrgetter(entry["unless"])(model):
            continue
        if "each" in rest:
            yield from attrgetter(rest["each"])(model)
        elif "files" in rest:
            yield from listed(rest["files"], model)
        else:
            yield rest


def filled(file: Data, model: Cluster) -> Data:
    """Replace `src`, `template` or `secret_template` with the text. `vars` are the template's."""
    result = dict(file)
    if "src" in file:
        result["content"] = model.role_file("files", result.pop("src"))
    for key, text in (("template", "content"), ("secret_template", "secret")):
        if key in file:
            result[text] = model.template(result.pop(key), **result.pop("vars", {}))
    return result
