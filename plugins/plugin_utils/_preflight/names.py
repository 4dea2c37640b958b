# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell a misspelt variable of this collection from a variable of the user's own."""

from __future__ import annotations

import functools
import re
from collections.abc import Collection, Iterable, Mapping
from difflib import SequenceMatcher

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .specs import MANIFEST, known, specs

PREFIX = "minio_"
# Some of our names begin with these words, but so do those of applications: minio_secret_key.
COMMON = {"http", "master", "no", "secret"}
# With one of these words, a name under minio_admin_ is a login, and no list of networks.
LOGIN = {"email", "key", "login", "name", "pass", "password", "secret", "token", "user", "username"}
# Without this prefix, minio_care_accounts would pass as the user's own, and rotate nothing.
RESERVED = {"care"}
# These words are one letter away from api, lb and vpn, but are no typos: minio_app_endpoint.
FOREIGN = {"app", "apps", "db", "vpc"}
# move.yml passes this variable to the user's tasks, which may call our roles.
PASSED_ON = "minio_move_step"
# Ansible's name for the part of `-e` that is no NAME=VALUE pair.
LEFT_OVER = "_raw_params"
# The variable that lists the names of other roles.
ACCEPTED = "minio_foreign_variables"
# Advice never names a variable that destroys data, gives access, or turns a check off.
DANGEROUS = re.compile(
    r".*_(accept|allow|confirm|delete|destroy|exceptions|forget|hide|overwrite|plain|prune|reboot"
    r"|reset|retire|skip|switch|trusted|unlink|update)(_|$)"
    r"|minio_(lock|firewall|enforce_bucket_deny|server_optional_apis|tls_extra_authorities)$"
)


def problems(extra: Collection[str], hosts: Mapping[str, Iterable[str]]) -> list[str]:
    """Describe each variable that must stop the run. No value is read, so no secret is shown.

    `extra`: the names from -e, which is also how AWX passes surveys and credentials.
    `hosts`: the names that each host sees.
    """
    found = [
        f"{name} (given with -e, or by AWX) is unknown{advice(name)}"
        for name in sorted(extra)
        if is_refused(name, extra=True)
    ]
    if LEFT_OVER in extra:
        found.append(
            "-e has text that is no NAME=VALUE pair; quote a value with spaces twice, as in "
            "-e \"NAME='two words'\", and give a file as -e @FILE"
        )
    places: dict[str, list[str]] = {}
    for host, names in hosts.items():
        for name in names:
            if name not in extra and is_refused(name):
                places.setdefault(name, []).append(host)
    for name, there in sorted(places.items()):
        where = "" if len(there) == len(hosts) else f" (set for {join(sorted(there))})"
        found.append(f"{name}{where} is unknown{advice(name)}")
    return found


@functools.cache
def is_refused(name: str, extra: bool = False) -> bool:
    """Whether no role reads the variable, although the user must have meant one of ours."""
    if name in _ours() or name.startswith(("__", MANIFEST)):
        return False
    if extra and (name.lower().startswith(PREFIX) or _lacks_prefix(name)):
        return True
    first, *words = _words(name) or [""]
    if name == PASSED_ON or not _is_slip(first[:5], "minio") or FOREIGN & {*words[:1]}:
        return False
    is_login = words[:1] == ["admin"] and not LOGIN.isdisjoint(words)
    is_under_prefix = first == "minio" and len(words) > 1 and words[0] in _subjects()
    is_under_prefix &= not is_login
    return is_under_prefix or any(_is_near(name, ours) for ours in _ours())


def advice(name: str) -> str:
    """Return "; did you mean NAME?", or nothing unless the nearest name is near and harmless."""

    def closeness(ours: str) -> tuple[bool, bool, bool, float]:
        # The last words say what a value is: a secret_key does not belong into a secrets_dir.
        same_end = _words(name)[-2:] == _words(ours)[-2:]
        return _has_one_slip(name, ours), same_end, _is_near(name, ours), _likeness(name, ours)

    nearest = max(sorted(known()), key=closeness)
    has_one_slip, same_end, _near, likeness = closeness(nearest)
    # A long common prefix makes names alike that mean something else: _server_opts, _server_hosts.
    meant = _words(nearest)[-1]
    has_last_word = any(word[:3] == meant[:3] or _is_slip(word, meant) for word in _words(name)[1:])
    is_near = has_one_slip or same_end or (has_last_word and likeness >= 0.68)
    if DANGEROUS.match(nearest) or not is_near:
        return ""
    variable, _dot, key = nearest.partition(".")
    return f"; did you mean {f'the key {key} of ' if key else ''}{variable}?"


@functools.cache
def _ours() -> frozenset[str]:
    return frozenset(name for name in known() if "." not in name)


@functools.cache
def _subjects() -> set[str]:
    """The words that make up our prefixes, such as `lb` of minio_lb_port."""
    return {words[1] for words in map(_words, _ours()) if len(words) > 2} - COMMON | RESERVED


def _lacks_prefix(name: str) -> bool:
    """Whether the name is a playbook's argument without `minio_`, such as rewind_key."""
    arguments = specs()["minio_operations"]
    return "_" in name and any(_has_one_slip(PREFIX + name, ours) for ours in arguments)


@functools.cache
def _words(name: str) -> list[str]:
    return re.findall(r"[a-z0-9]+", name.lower())


def _is_slip(one: str, other: str) -> bool:
    """Whether the texts differ by one letter at most: added, dropped, replaced or moved."""
    return abs(len(one) - len(other)) < 2 and not _shortened(one).isdisjoint(_shortened(other))


@functools.cache
def _shortened(text: str) -> set[str]:
    return {text[:at] + text[at + 1 :] for at in range(len(text) + 1)}


def _likeness(name: str, ours: str) -> float:
    """From 0 to 1. The common prefix does not count."""
    given, meant = ("_".join(_words(one)).removeprefix(PREFIX) for one in (name, ours))
    return SequenceMatcher(None, given, meant).ratio()


def _has_one_slip(name: str, ours: str) -> bool:
    """Whether the name is ours but for one letter, or for the order of its words."""
    words, meant = _words(name), _words(ours)
    return _is_slip("".join(words), "".join(meant)) or sorted(words) == sorted(meant)


def _is_near(name: str, ours: str) -> bool:
    """Whether the name has one slip, or our subject and most letters."""
    words, meant = _words(name), _words(ours)
    # Without the same subject, minio_s3_access_key would be near minio_api_access_key.
    return _has_one_slip(name, ours) or (
        len(words) > 2
        and (_is_slip(words[1], meant[1]) or meant[1].startswith(words[1]))
        and _likeness(name, ours) >= 0.8
    )
