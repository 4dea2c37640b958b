# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the notations of batch jobs, timestamps, bucket names and large documents."""

from __future__ import annotations

import json

import pytest
import yaml
from ansible.errors import AnsibleError

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine import canonical, documents
from ansible_collections.oracle1.minio.plugins.modules import apply, batch_job, bucket, config, user
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.as_written import as_written
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.manifest_file import parse
from tests.unit.engine.in_memory import execute


@pytest.mark.parametrize(
    ("rule", "words"),
    [
        ({"olderThan": "0d"}, "olderThan: the server ignores 0d"),
        ({"olderThan": "7"}, "olderThan: '7' is not a duration"),
        ({"olderThan": "999999w"}, "olderThan: 999999w is longer than the server's limit"),
        ({"size": {"lessThan": "0"}}, "size: lessThan: the server ignores 0"),
        ({"createdBefore": "31.01.2020"}, "createdBefore: '31.01.2020' is not a timestamp"),
    ],
)
def test_invalid_filter_of_a_batch_job_is_rejected_before_any_request(rule, words):
    job = {"expire": {"bucket": "abc", "rules": [{"type": "object", **rule}]}}
    assert f"expire: rules: entry 1: {words}" in execute(batch_job.main, job, check=True)["msg"]


@pytest.mark.parametrize("time", ["12.30", "12,30", "12:30.45", "12.30.00"])
def test_time_with_a_point_between_hours_and_minutes_is_rejected(time):
    with pytest.raises(NotPossible, match="is not a timestamp"):
        canonical.moment(f"2030-01-31 {time}")


@pytest.mark.parametrize(
    "name", ["ab", "a" * 64, "-abc", "abc.", "a..b", "a.-b", "a-.b", "192.0.2.1", "minio"]
)
def test_check_mode_rejects_an_invalid_bucket_name_before_any_request(name):
    result = execute(apply.main, {"manifest": {"buckets": [{"name": name}]}}, check=True)
    assert f"bucket {name}: cannot parse name: a bucket name must" in result["msg"]


@pytest.mark.parametrize(
    "manifest",
    [
        "{buckets: [{name: LONG}]}",
        "{buckets: [{name: abc, lifecycle: [{id: LONG, expire_days: 1}]}]}",
        "{users: [{name: abc, buckets: {LONG: read-only}}]}",
        "{users: [{name: abc, LONG: 1}]}",
    ],
)
def test_error_does_not_repeat_a_huge_name(manifest):
    written = json.dumps(yaml.safe_load(manifest)).replace("LONG", "a" * 100_000)
    result = execute(apply.main, {"manifest": json.loads(written)}, check=True)
    assert result["failed"] and len(result["msg"]) < 5000


def test_policy_file_over_the_size_limit_is_rejected_on_the_controller():
    with pytest.raises(AnsibleError, match="policy: a file may have at most 20 MiB"):
        as_written({"policy": " " * (documents.MAX_BYTES + 1)})


def test_json_with_too_many_values_is_rejected(monkeypatch):
    monkeypatch.setattr(documents, "MAX_VALUES", 3)
    with pytest.raises(NotPossible, match="more than 3 values"):
        documents.from_json('{"a": [1]}')


def test_unsafe_covers_a_whole_list_and_keeps_a_number_as_text():
    text = "a: !unsafe [{b: '{{c'}]\nd: !unsafe 42\ne: 0042"
    assert parse(text, "f.yml") == {"a": [{"b": "{{c"}], "d": "42", "e": "0042"}


@pytest.mark.parametrize(
    ("module", "written"),
    [
        (user, "{name: abc, user_secret_key:TOPSECRET}"),
        (config, "{name: api, secrets: {auth_token:TOPSECRET}}"),
        (config, "{name: api, secrets: {auth_token: the,TOPSECRET}}"),
        (apply, "{manifest: {config: [{name: api, secrets: {auth_token:TOPSECRET}}]}}"),
        (bucket, "{name: abc, replication: [{id: a, target: {secret_key:TOPSECRET}}]}"),
        (batch_job, "{replicate: {source: {credentials: {secretKey:TOPSECRET}}}}"),
    ],
)
def test_secret_that_yaml_takes_for_a_key_is_not_shown(module, written):
    result = execute(module.main, yaml.safe_load(written), check=True)
    assert "a space after" in result["msg"] and "TOPSECRET" not in str(result)
