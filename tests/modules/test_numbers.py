# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules reject, before any change, a number that a build of MinIO would read as another."""

from __future__ import annotations

from itertools import product

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import lifecycle

DAYS = [name for name in lifecycle.SPEC if name.endswith("_days") and "abort" not in name]
COUNTS = [name for name, option in lifecycle.SPEC.items() if option["type"] == "int"]
FOREVER = {"ID": "keep", "Status": "Enabled", "Filter": {}, "Expiration": {"Days": 999999}}


def rule(name, value):
    tier = {name.replace("_days", "_tier"): "COLD"} if "transition" in name else {}
    return {"id": "keep", "noncurrent_expire_days": 1, name: value, **tier}


def test_days_that_overflow_on_other_builds_are_rejected_before_any_change(run, server):
    before = len(server.wire.writes)
    for name, days in product(DAYS, (106751, 213503, 365000, 999999, 2**31, 2**63 - 1)):
        bucket = {"name": server.new(), "lifecycle": [rule(name, days)]}
        manifest = {"buckets": [{"name": server.new()}, bucket]}
        for told in (run("bucket", bucket), run("apply", {"manifest": manifest})):
            assert f"{name} is {days}" in told["msg"] and "leave the rule out" in told["msg"]
    exported = run("bucket", {"name": server.new(), "lifecycle": {"Rules": [FOREVER]}})
    assert "expire_days is 999999" in exported["msg"]
    assert server.wire.writes[before:] == []


def test_numbers_beyond_64_bits_are_rejected_before_any_change(run, server):
    target = {"endpoint": server.url, "bucket": "copy", "access_key": "a", "secret_key": "s" * 8}
    buckets = [
        *({"lifecycle": [rule(name, sign * 2**63)]} for name in COUNTS for sign in (1, -1)),
        *({"quota": size} for size in (2**63, "8192PiB")),
        *(
            {"replication": [{"id": "a", "priority": 1, "target": target | limit}]}
            for limit in ({"bandwidth": 2**63}, {"health_check_seconds": 2**34})
        ),
    ]
    filters = [{"size": {"greaterThan": "9000PiB"}}, {"purge": {"retainVersions": 2**64}}]
    before = len(server.wire.writes)
    told = [run("bucket", {"name": server.new(), **options}) for options in buckets] + [
        run("batch_job", {"expire": {"bucket": "data", "rules": [{"type": "object", **one}]}})
        for one in filters
    ]
    assert [one for one in told if "than the server" not in one.get("msg", "")] == []
    assert server.wire.writes[before:] == []


def test_largest_number_of_days_is_accepted(converge, server, tier):
    rules = [{**rule(name, 106750), "id": name} for name in DAYS]
    converge("bucket", {"name": server.new(), "lifecycle": rules})


@pytest.mark.parametrize(
    ("rules", "is_whole", "left"),
    [
        ([], True, []),
        ([{"id": "keep", "state": "absent", "expire_days": 999999}], False, []),
        ([{"id": "keep", "expire_days": 30}], False, [30]),
        ([{"id": "logs", "prefix": "logs/", "expire_days": 7}], False, [999999, 7]),
    ],
    ids=["emptied", "absent", "replaced", "left alone"],
)
def test_manifest_can_change_a_bucket_with_a_stored_overflow(run, server, rules, is_whole, left):
    name, s3 = server.new(), server.boto3()
    s3.create_bucket(Bucket=name)
    s3.put_bucket_lifecycle_configuration(Bucket=name, LifecycleConfiguration={"Rules": [FOREVER]})
    bucket = {"name": name, "lifecycle": rules, "lifecycle_authoritative": is_whole}
    assert run("apply", {"manifest": {"buckets": [bucket]}})["changed"]
    stored = lifecycle.decode(server.nodes.get(1, f"/{name}", lifecycle="").body)
    assert [one["expire_days"] for one in stored] == left
