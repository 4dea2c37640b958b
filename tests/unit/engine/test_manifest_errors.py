# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One mistake in a valid manifest gives one message, the same in preflight and in the module apply."""

from __future__ import annotations

import contextlib
import io
import json
from collections.abc import Iterator
from typing import Any

import pytest
from ansible.module_utils.testing import patch_module_args
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import apply
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MANIFEST,
    arguments,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import problems
from tests.support.collection.manifests import OBJECTS, PYTHON, SECRET, SETTINGS, VALUES

# A path from the top of VALID: manifest, section, entry, and the keys inside the entry.
Place = tuple[Any, ...]
# This user is valid only while the bucket abe is versioned.
APPENDER = {"name": "logger", "secret_key": SECRET, "buckets": {"abe": "append-only"}}
# Two manifests, because LDAP excludes built-in groups.
VALID = [{**OBJECTS, "users": [*OBJECTS["users"], APPENDER]}, SETTINGS]


def at(value: Any, place: Place) -> Any:
    return at(value[place[0]], place[1:]) if place else value


def changed(place: Place, value: Any, without: str = "") -> dict[str, Any]:
    # Unlike deepcopy, JSON separates the policies that several entries share.
    copy = json.loads(json.dumps(VALID))
    at(copy, place[:-1])[place[-1]] = value
    if without:
        del at(copy, place[:-1])[without]
    return copy[place[0]]


def places(value: Any, above: Place = ()) -> Iterator[Place]:
    if isinstance(value, (dict, list)):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield (*above, key)
            yield from places(value[key], (*above, key))


def options(spec: dict[str, Any], above: Place) -> Iterator[tuple[Place, dict[str, Any]]]:
    """Every option that the entries of VALID could have, set or not."""
    entry = at(VALID, above)
    if isinstance(entry, list):
        for number in range(len(entry)):
            yield from options(spec, (*above, number))
    elif "ID" not in entry:  # A rule in the notation of AWS has other keys.
        for name, option in spec.items():
            yield (*above, name), option
            if name in entry and "options" in option:
                yield from options(option["options"], (*above, name))


OPTIONS = {
    place: option for n in (0, 1) for place, option in options(arguments(), (n,)) if len(place) > 3
}
TYPED = [
    place
    for place, one in OPTIONS.items()
    if "choices" in one or one.get("type") in ("bool", "int")
]


def message(manifest: dict[str, Any]) -> str:
    """The only error of a manifest."""
    found = problems({"manifest": manifest})
    assert len(found) == 1, found
    assert SECRET not in found[0] and not PYTHON.search(found[0])
    login = {"endpoint": "http://127.0.0.1:1", "access_key": "the-login", "secret_key": SECRET}
    with (
        patch_module_args({**login, "manifest": json.dumps(manifest)}),
        contextlib.redirect_stdout(io.StringIO()) as output,
        pytest.raises(SystemExit),
    ):
        apply.run()
    assert json.loads(output.getvalue())["msg"] == found[0]
    return found[0]


def subject(place: Place) -> str:
    resource = MANIFEST[place[1]]
    name = "" if place[3] == resource.key else at(VALID, place[:3]).get(resource.key, "")
    return f"{resource.kind} {name}"


def test_unchanged_manifests_are_valid() -> None:
    assert [problems({"manifest": manifest}) for manifest in VALID] == [[], []]


@settings(max_examples=60, deadline=None, derandomize=True)
@given(st.sampled_from(TYPED), st.text("jqxz", min_size=3, max_size=9))
def test_wrong_value_is_reported_with_object_key_value_and_fix(place: Place, wrong: str) -> None:
    option = OPTIONS[place]
    fix = {"bool": "true or false", "int": "an integer"}.get(option["type"])
    fix = fix or f"one of {', '.join(option['choices'])}"
    path = ": ".join(key if isinstance(key, str) else f"entry {key + 1}" for key in place[3:])
    name, _colon, rest = message(changed(place, wrong)).partition(": ")
    assert name.startswith(subject(place))
    assert rest == f"{path}: {wrong!r} is not valid: use {fix}"


def test_each_misspelt_key_is_reported_with_its_right_spelling() -> None:
    for place in sorted(OPTIONS.keys() & set(places(VALID)), key=str):
        key = place[-1]
        found = message(changed((*place[:-1], key + "x"), at(VALID, place), without=key))
        assert found.startswith(subject(place))
        assert found.endswith(f"unknown key {key}x: did you mean {key}?")


@pytest.mark.nightly
@pytest.mark.parametrize("value", VALUES, ids=lambda value: ascii(value)[:20])
def test_any_value_at_any_place_gives_at_most_one_message(value: Any) -> None:
    for place in places(VALID):
        found = problems({"manifest": changed(place, value)}) if len(place) > 1 else []
        assert len(found) <= 1, (place, found)


@pytest.mark.parametrize(
    ("place", "value", "expected"),
    [
        (
            ("buckets", 0, "versioning"),
            "enabeld",
            "bucket abc: versioning: 'enabeld' is not valid: did you mean enabled?",
        ),
        (("buckets", 0, "versioning"), "disabled", "use one of enabled, suspended"),
        (("buckets", 0, "quota"), "much", "bucket abc: cannot parse quota: 'much' is not a size"),
        (
            ("buckets", 1, "lifecycle", 0, "expire_days"),
            -7,
            "expire_days must be at least 1, not -7",
        ),
        (
            ("buckets", 1, "lifecycle", 0, "expire_date"),
            "soon",
            "expire_date: 'soon' is not a date",
        ),
        (("users", 1), APPENDER, "user logger: listed 2 times in the manifest: merge the entries"),
        (
            ("users", 1, f"secret_key:{SECRET}"),
            None,
            "user otto: unknown key secret_key:...: did you mean secret_key?",
        ),
    ],
)
def test_common_mistake_gives_one_message(place: Place, value: Any, expected: str) -> None:
    assert expected in message(changed((0, *place), value))
