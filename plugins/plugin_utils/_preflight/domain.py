# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check minio_domain, the domain for virtual-host style requests.

MinIO treats every host name below the domain as a bucket name, including its own host names. A load
balancer cannot rewrite the name, because the Host header is signed.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

VARIABLE, SETTINGS, SETTING = "minio_domain", "minio_server_settings", "MINIO_DOMAIN"
_LABEL = r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
# Matches a valid domain. It needs two labels, because clients reject a wildcard certificate for a
# single label. The last label must not be numeric, as in an IP address.
_DOMAIN = re.compile(rf"(?=.{{,253}}\Z)({_LABEL}\.)+(?!\d+\Z){_LABEL}")
_URL_HOST = re.compile(r"//(?:[^/@]*@)?([\w.-]+)")

Values = Mapping[str, Any]


def is_valid(value: Any) -> bool:
    """Whether this is a valid minio_domain. Lower case only: MinIO compares case-sensitively."""
    return value == "" or bool(_DOMAIN.fullmatch(str(value)))


def check(
    configured: Mapping[str, Values], groups: Mapping[str, Sequence[str]]
) -> tuple[list[str], list[str]]:
    """Check that minio_domain conflicts with no host name and with no MINIO_DOMAIN setting.

    Returns (problems, warnings). `configured`: the inventory's variables by host.
    A domain that is set only through MINIO_DOMAIN gets warnings, so that older inventories still
    pass.
    """
    hosts = [*(groups.get("minio_server") or ()), *(groups.get("minio_lb") or ())]
    values = next((configured[host] for host in hosts if host in configured), {})
    domain = str(values.get(VARIABLE) or "")
    others = [name for name in str(_settings(values).get(SETTING) or "").split(",") if name]
    if not is_valid(domain):
        # rules.py reports an invalid minio_domain, so do not report it twice.
        return [], []
    names = [name for host in hosts for name in _s3_names(host, configured.get(host, {}))]
    problems = _shadowed(f"{VARIABLE} is {domain!r}", domain, names) if domain else []
    if domain and SETTING in _settings(values) and domain not in others:
        problems.append(
            f"{VARIABLE} is {domain!r}, but {SETTING} in {SETTINGS} is {','.join(others)!r}; "
            f"remove {SETTING}, or add {domain} to its list"
        )
    warnings = [
        warning
        for other in others
        if other != domain
        for warning in _shadowed(f"{SETTINGS}: {SETTING} has {other!r}", other, names)
    ]
    return problems, warnings


def _settings(values: Values) -> Values:
    settings = values.get(SETTINGS)
    return settings if isinstance(settings, Mapping) else {}


def _s3_names(host: str, values: Values) -> list[str]:
    """The names under which this collection and MinIO's own tools reach a host's S3 API."""
    urls = f"{values.get('minio_api_endpoint')} {_settings(values).get('MINIO_SERVER_URL')}"
    return [host, str(values.get("minio_address") or ""), *_URL_HOST.findall(urls)]


def _shadowed(place: str, domain: str, names: Sequence[str]) -> list[str]:
    below = [name for name in dict.fromkeys(names) if name.lower().endswith(f".{domain}")]
    if not below:
        return []
    return [
        f"{place}, so MinIO would treat {join(below)} as virtual-host bucket names "
        "(BUCKET.DOMAIN), not as hosts; use a domain without hosts below it, for example "
        f"s3.{domain}"
    ]
