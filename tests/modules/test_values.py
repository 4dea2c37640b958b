# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Common notations of values are either accepted and idempotent, or rejected with a reason."""

from __future__ import annotations

import datetime
import json
import zipfile

import pytest
import yaml
from botocore.exceptions import ClientError

from tests.support.collection.playbooks import play

pytestmark = pytest.mark.nightly

NOON = datetime.datetime(2030, 1, 1, 12, tzinfo=datetime.timezone.utc)
SECRET = "first-secret-nobody-may-see"


def statement(**more):
    return {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::x/*", **more}


def when(operator, key, value):
    return statement(Condition={operator: {key: value}})


# Policy statements that the server returns in a normalized form.
STATEMENTS = {
    "a time without quotes": [when("DateLessThan", "aws:CurrentTime", NOON)],
    "a time with fractions": [when("DateLessThan", "aws:CurrentTime", "2030-01-01T12:00:00.000Z")],
    "a time of another zone": [when("DateEquals", "aws:CurrentTime", "2030-01-01T13:00:00+01:00")],
    "a day": [when("DateGreaterThanEquals", "aws:CurrentTime", datetime.date(2030, 1, 1))],
    "statements that differ in their Sid": [statement(Sid="first"), statement(Sid="second")],
    "a number with zeros": [
        {**when("NumericLessThan", "s3:max-keys", "010"), "Action": "s3:ListBucket"}
    ],
    "an address of IPv6": [when("IpAddress", "aws:SourceIp", "2001:DB8:0::1")],
    "a truth value": [when("Bool", "aws:SecureTransport", True)],
}


@pytest.mark.parametrize("statements", STATEMENTS.values(), ids=STATEMENTS)
def test_policy_is_not_reported_as_changed_after_the_server_normalizes_it(
    converge, server, statements
):
    converge("policy", {"name": server.new("policy"), "policy": {"Statement": statements}})
    name = server.new()
    for item in statements:
        resource = f"arn:aws:s3:::{name}" + "/*" * (item["Action"] == "s3:GetObject")
        item = {**item, "Resource": resource, "Principal": "*"}
        converge("bucket", {"name": name, "policy": {"Statement": [item]}})


def test_secret_key_comparison_works_for_a_non_ascii_user_name(converge, server):
    name = server.new("łukasz")
    converge("user", {"name": name, "user_secret_key": SECRET})
    change = {"user_secret_key": "second-secret-nobody-may-see", "update_secret": "when_different"}
    assert converge("user", {"name": name, **change})["changed"]


def test_bucket_policy_with_a_user_as_principal_is_rejected_because_minio_ignores_it(run, server):
    name, s3 = server.new(), server.boto3()
    assert not run("user", {"name": f"{name}-alice", "user_secret_key": SECRET}).get("failed")
    s3.create_bucket(Bucket=name)
    s3.put_object(Bucket=name, Key="a", Body=b"1")
    principal = {"AWS": [f"arn:aws:iam:::user/{name}-alice"]}
    policy = {"Statement": [statement(Resource=f"arn:aws:s3:::{name}/*", Principal=principal)]}
    for check in (True, False):
        refused = run("bucket", {"name": name, "policy": policy}, check=check)
        assert "supports only *: write an IAM policy" in refused["msg"]
    # Only an import still stores such a policy.
    with zipfile.ZipFile(archive := server.directory / f"{name}.zip", "w") as packed:
        packed.writestr(f"{name}/policy.json", json.dumps({"Version": "2012-10-17", **policy}))
    server.text("admin", "cluster", "bucket", "import", f"s3/{name}", str(archive))
    with pytest.raises(ClientError, match="Access Denied"):
        server.boto3(f"{name}-alice", SECRET).get_object(Bucket=name, Key="a")
    # The module must accept this policy if the bucket already has it. Otherwise applying an
    # exported manifest would fail.
    assert run("bucket", {"name": name, "policy": policy})["changed"] is False


def test_lifecycle_accepts_the_json_that_mc_exports(converge, run, server):
    one, other = server.new(), server.new()
    for name in (one, other):
        server.boto3().create_bucket(Bucket=name)
    for options in (
        ("--expire-days", "30", "--prefix", "tmp/", "--tags", "a=b&c=d"),
        ("--noncurrent-expire-days", "7", "--noncurrent-expire-newer", "2"),
        ("--expire-delete-marker",),
    ):
        server.mc("ilm", "rule", "add", f"s3/{one}", *options)
    exported = server.text("ilm", "rule", "export", f"s3/{one}")
    for written in (exported, "\ufeff" + exported, json.loads(exported)):
        assert run("bucket", {"name": one, "lifecycle": written})["changed"] is False
    made = converge("bucket", {"name": other, "lifecycle": exported})
    assert len(made["bucket"]["lifecycle"]) == 3


def test_numeric_tag_value_is_converted_to_a_string_with_a_warning(run, server):
    result = run("bucket", {"name": server.new(), "tags": {"year": 2026, "team": "a"}})
    assert result["bucket"]["tags"] == {"team": "a", "year": "2026"}
    assert "tags year 2026. Put them in quotes" in str(result["warnings"])


@pytest.mark.parametrize("name", ["Reports 2024", "größe", "my_bucket"])
def test_error_for_an_invalid_bucket_name_suggests_a_valid_one(run, server, name):
    better = {"Reports 2024": "reports-2024", "größe": "groe", "my_bucket": "my-bucket"}[name]
    result = run("apply", {"manifest": {"buckets": [{"name": name}]}})
    assert result["msg"].endswith(f"start and end with a letter or digit, such as {better}")


# A valid manifest with unquoted values, which YAML turns into numbers, dates and booleans instead of strings.
SOUND = """
buckets:
  - name: abc
    quota: 1073741824
    versioning: true
    tags: {year: 2026, due: 2030-01-31}
    lifecycle: [{id: 1, expire_date: 2030-01-31, size_greater_than: 10}]
policies:
  - name: until
    policy:
      Version: 2012-10-17
      Statement:
        Effect: Allow
        Action: s3:ListBucket
        Resource: arn:aws:s3:::x
        Condition:
          DateLessThan: {aws:CurrentTime: 2030-01-01T00:00:00Z}
          NumericEquals: {s3:max-keys: 10}
          Bool: {aws:SecureTransport: yes}
"""
# Invalid bucket options, and the error that each must cause.
MISTAKES = {
    "tags: {keep: no}": "tag keep: expected a string, but YAML reads an unquoted yes, no",
    "versioning_excluded_prefixes: [tmp/, null]": "versioning_excluded_prefixes: the value is null",
}


def test_bucket_options_get_the_same_validation_in_a_task_a_variable_and_a_manifest_file(
    server, tmp_path
):
    """The test passes one valid manifest and several invalid ones to the modules: as task options, through a variable, and as a file."""
    judged = "oracle1.minio.manifest_problems"
    (tmp_path / "sound.yml").write_text(SOUND)
    (tmp_path / "variables.yml").write_text("sound:" + SOUND.replace("\n", "\n  "))
    tasks = [
        {"ansible.builtin.include_vars": {"file": str(tmp_path / "variables.yml")}},
        {"ansible.builtin.assert": {"that": f"{{'a': sound}} | {judged} == []"}},
        {"oracle1.minio.apply": {"manifest": "{{ sound }}"}, "check_mode": True},
        {"oracle1.minio.apply": {"manifest_file": "sound.yml"}, "check_mode": True},
    ]
    for number, (mistake, words) in enumerate(MISTAKES.items()):
        (tmp_path / f"{number}.yml").write_text(f"buckets: [{{name: abc, {mistake}}}]")
        manifest = yaml.safe_load(f"{{buckets: [{{name: abc, {mistake}}}]}}")
        for task in (
            {"oracle1.minio.bucket": manifest["buckets"][0]},
            {"oracle1.minio.apply": {"manifest": manifest}},
            {"oracle1.minio.apply": {"manifest_file": f"{number}.yml"}},
            {"ansible.builtin.fail": {"msg": f"{{{{ {{'a': wrong}} | {judged} }}}}"}},
        ):
            told = f"{json.dumps(words)} not in (told.msg | string)"
            tasks.append(
                {**task, "register": "told", "failed_when": told, "vars": {"wrong": manifest}}
            )
    play(tmp_path, tasks, server)


def test_lifecycle_rule_without_an_id_keeps_its_place_when_its_days_change(converge, server):
    name = server.new()

    def ids(*days):
        rules = [
            {"Status": "Enabled", "Filter": {"Prefix": "tmp/"}, "Expiration": {"Days": one}}
            for one in days
        ]
        given = {"name": name, "lifecycle": {"Rules": rules}, "lifecycle_authoritative": False}
        stored = converge("bucket", given)["bucket"]["lifecycle"]
        return {rule["expire_days"]: rule["id"] for rule in stored}

    first = ids(7)
    assert ids(30) == {30: first[7]}
    assert len(set(ids(30, 60).values())) == 2


@pytest.mark.parametrize(
    ("option", "export", "cause"),
    [
        ("notification", {"QueueConfigurations": []}, "does not take S3's format"),
        ("replication", {"Role": "", "Rules": []}, "does not take S3's format"),
        ("lifecycle", {"status": "success", "config": {"Rules": []}}, "leave out --json"),
        ("cors", {"status": "success", "cors": {}}, "leave out --json"),
    ],
)
def test_export_that_an_option_does_not_take_gets_its_cause(run, option, export, cause):
    assert cause in run("bucket", {"name": "exported", option: export})["msg"]
