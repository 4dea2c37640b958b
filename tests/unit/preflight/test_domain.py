# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for preflight's validation of minio_domain, the domain for virtual-host style S3 requests."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import options, variables
from tests.unit.preflight.cluster import mentions

DOMAIN = "s3.example.com"


def check(node="minio1", **values):
    """The problems and warnings about domains, for a node and a load balancer with these variables."""
    groups = {"minio_server": [node], "minio_lb": ["lb1"]}
    found = variables.check_all(
        [{"host": host} for host in (node, "lb1")],
        [{"host": host, "options": options.collect(values)} for host in (node, "lb1")],
        groups,
    )
    return tuple(
        [text for text in found[kind] if "_domain" in text.lower()]
        for kind in ("problems", "warnings")
    )


@pytest.mark.parametrize(
    "values",
    [
        {"minio_domain": ""},
        {"minio_domain": None},
        {"minio_domain": DOMAIN, "minio_api_endpoint": [f"https://{DOMAIN}:9000"]},
        {"minio_domain": DOMAIN, "node": "minio1.example.com"},
        {"minio_domain": DOMAIN, "node": f"my-{DOMAIN}"},
        {"minio_domain": DOMAIN, "minio_server_settings": {"MINIO_DOMAIN": f"a.test,{DOMAIN}"}},
        {"minio_server_settings": {"MINIO_DOMAIN": "localhost"}},
    ],
)
def test_valid_or_empty_minio_domain_is_accepted(values):
    assert check(**values) == ([], [])


@pytest.mark.parametrize(
    "value",
    [
        f"https://{DOMAIN}",
        f"{DOMAIN}:9000",
        f"*.{DOMAIN}",
        f"{DOMAIN}.",
        f"{DOMAIN}\n",
        f"{DOMAIN},s3.example.net",
        "S3.example.com",
        "192.0.2.10",
        "s3",
        True,
    ],
)
def test_error_for_an_invalid_minio_domain_shows_the_value_and_the_fix(value):
    (problem,), _warnings = check(minio_domain=value)
    assert problem.startswith(f"minio_domain is {value!r}; write one DNS name in lower case")


def test_minio_domain_given_as_a_list_causes_exactly_one_error():
    assert check(minio_domain=[DOMAIN]) == (["minio_domain is a list; use a string"], [])


@pytest.mark.parametrize(
    "values",
    [
        {"node": "one.example.com"},
        {"minio_address": "one.example.com"},
        {"minio_api_endpoint": ["https://192.0.2.10:9000", "https://one.example.com:9000"]},
        {"minio_server_settings": {"MINIO_SERVER_URL": "https://one.example.com"}},
    ],
)
def test_host_name_that_is_a_subdomain_of_minio_domain_is_rejected(values):
    (problem,), _warnings = check(minio_domain="example.com", **values)
    assert mentions(problem, "minio_domain is 'example.com'", "one.example.com", "s3.example.com")


def test_domain_in_server_settings_causes_a_warning_if_a_host_name_is_its_subdomain():
    problems, (warning,) = check(
        "one.example.com", minio_server_settings={"MINIO_DOMAIN": "example.com"}
    )
    assert not problems and mentions(warning, "MINIO_DOMAIN", "one.example.com")


@pytest.mark.parametrize("other", ["s3.example.net", ""])
def test_different_domains_in_minio_domain_and_server_settings_are_rejected(other):
    (problem,), _warnings = check(
        minio_domain=DOMAIN, minio_server_settings={"MINIO_DOMAIN": other}
    )
    assert f"MINIO_DOMAIN in minio_server_settings is {other!r}; remove MINIO_DOMAIN" in problem
