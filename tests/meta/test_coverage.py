# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/coverage.yml says which module manages each MinIO feature. These tests keep it in line with the real modules and options."""

from __future__ import annotations

from pathlib import PurePosixPath

import yaml

from tests.meta import repository, rules
from tests.meta.repository import agree

ROWS = [row for group in repository.load("docs/coverage.yml") for row in group["rows"]]
# The internal modules, which docs/coverage.yml does not list.
OF_HOSTS = {
    "change_log_info",
    "status",
    "diagnosis_info",
    "diagnosis_archive",
    "heal_bucket_settings",
    "host",
    "host_facts",
    "host_programs",
    "host_refresh",
    "port_probe",
    "prometheus_token",
    "server_restart",
    "lb_drain",
    "member_info",
    "controller_info",
    "pool_content_info",
    "bucket_policy_info",
    "endpoint_info",
    "redundancy_info",
    "release",
    "report",
    "run_lock",
    "running_servers_info",
    "server_info",
    "variable_names",
    "standby",
    "benchmark",
    "drive_speed",
}


def options() -> dict[str, set[str]]:
    """Return each module's documented options, by module name."""
    return {
        PurePosixPath(path).stem: set(
            yaml.safe_load(rules.documentation_blocks(repository.text(path))["DOCUMENTATION"])[
                "options"
            ]
            or {}
        )
        for path in repository.plugins("modules")
    }


def named() -> set[str]:
    return {name for row in ROWS for name in row.get("ours") or []}


def test_feature_coverage_doc_names_only_existing_modules_and_options() -> None:
    known = options()
    agree(
        [
            name
            for name in named()
            if name.split(".")[0] not in known
            or not set(name.split(".")[1:]) <= known[name.split(".")[0]]
        ]
    )


def test_feature_coverage_doc_lists_every_module_that_calls_the_minio_api() -> None:
    assert set(options()) - OF_HOSTS == {name.split(".")[0] for name in named()}


def test_feature_coverage_doc_lists_every_option_of_the_bucket_module() -> None:
    assert {f"bucket.{option}" for option in options()["bucket"]} == {
        name for name in named() if name.startswith("bucket.")
    }


def test_feature_coverage_doc_gives_a_reason_for_each_unsupported_minio_feature() -> None:
    agree([row["feature"] for row in ROWS if not row.get("ours") and not row.get("note")])
    resources = [name for row in ROWS for name in row.get("terraform") or []]
    assert len(resources) == len(set(resources)) == 68
