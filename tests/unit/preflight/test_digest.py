# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The digest of the deployed variables changes with every credential that a host stores."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.lookup.unknown_generations import OWN
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.options import collect
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.digest import (
    OWN_ACCOUNTS,
    digest,
)

GROUPS = {"minio_server": ["a", "b", "c"], "all": ["a", "b", "c"]}


def of(groups=GROUPS, skipped=(), **variables):
    return digest(collect({"minio_master_secret": "m" * 40, **variables}), groups, skipped)


@pytest.mark.parametrize(
    "change",
    [
        *({"minio_secret_generations": {name: 2}} for name in (*OWN, *OWN_ACCOUNTS, "vpn:a", "my")),
        {"minio_master_secret": "n" * 40},
        {"minio_cluster_name": "other"},
        {"minio_server_root_password": "another-password"},
        {"minio_grafana_admin_password": "another-password"},
        {"minio_prometheus_web_password": "another-password"},
        {"minio_server_settings": {"MINIO_AUDIT_WEBHOOK_AUTH_TOKEN": "another"}},
        {"minio_backup_offsite": {"secret_key": "another"}},
        {"groups": {**GROUPS, "minio_monitoring": ["a"]}},
        {"skipped": ["grafana"]},
    ],
    ids=str,
)
def test_what_hosts_store_changes_the_digest(change):
    assert of(**change) not in ("", of())


@pytest.mark.parametrize(
    "change",
    [
        {"minio_secret_generations": {"user:ocr": 2, "service_account:device": 3}},
        {"minio_configure_manifest": {"users": [{"name": "ocr", "secret_key": "another"}]}},
        {"minio_accounts": [{"access_key": "a", "successor": "b"}], "minio_accounts_retire": True},
        {"minio_configure_review": "accept-0123456789"},
        {"groups": {**GROUPS, "applications": ["d"]}},
    ],
    ids=str,
)
def test_accounts_of_the_manifest_leave_the_digest(change):
    assert of(**change) == of() != ""


def test_there_is_no_digest_without_all_values_or_the_master_secret():
    found = collect({"minio_master_secret": "m" * 40})
    assert digest({**found, "unresolved": {"minio_grafana_admin_password": ""}}, GROUPS, ()) == ""
    assert of(minio_master_secret="") == of(minio_secret_generations="root") == ""
