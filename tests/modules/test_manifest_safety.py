# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manifest edge cases: Jinja in exported text, equivalent spellings of names, pending restarts."""

from __future__ import annotations

import pytest

from tests.support.collection.playbooks import play
from tests.support.server import running
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly

SECRET = "one-secret-nobody-may-see"
READ = {"Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::*"}]}


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("safety")) as started:
        yield started


def test_jinja_syntax_in_an_exported_manifest_is_not_evaluated(run, server, tmp_path):
    """An unprivileged user can put Jinja into a description. Exporting and reapplying the manifest must not run it on the controller."""
    text = "for {{ 6 * 7 }} {% x %} {# y #} {\\{"
    run("user", {"name": "writer", "user_secret_key": SECRET, "policies": ["readonly"]})
    key = {
        "account_access_key": "key{{1}}",
        "account_secret_key": f"{SECRET}2",
        "description": text,
    }
    assert run("service_account", {"access_key": "writer", "secret_key": SECRET, **key})["changed"]
    file, empty = str(tmp_path / "found.yml"), tmp_path / "empty.yml"
    empty.write_text("{}\n")
    content = "{{ {'found': there.manifest} | to_nice_yaml(indent=2) }}"
    tasks = [
        {"oracle1.minio.manifest_info": {"kinds": ["service_accounts"]}, "register": "there"},
        {"ansible.builtin.copy": {"content": content, "dest": file}},
        {"ansible.builtin.include_vars": file},
        {
            "oracle1.minio.apply": {"manifest": "{{ found }}", "manifest_file": str(empty)},
            "register": "again",
            "failed_when": "again.counts.unchanged | default(0) != 1",
        },
    ]
    assert "has no objects" in " ".join(play(tmp_path, tasks, server).split())


def test_error_for_an_invalid_option_value_names_the_manifest_entry(run):
    result = run("apply", {"manifest": {"buckets": [{"name": "abc", "versioning": False}]}})
    assert (
        result["msg"] == "bucket abc: versioning: False is not valid: use one of enabled, suspended"
    )


@pytest.mark.gate
def test_prune_keeps_listed_users_and_policies_whose_names_have_extra_slashes(
    run, converge, server
):
    manifest = {
        "policies": [{"name": "/team-readers", "policy": READ}],
        "users": [{"name": "/app", "secret_key": SECRET, "policies": ["/team-readers"]}],
        "groups": [{"name": "/team//a", "members": ["/app"]}],
        "policy_attachments": [{"entity": "group:team/a", "policies": ["/team-readers"]}],
        "service_accounts": [{"access_key": "a//key", "secret_key": SECRET, "user": "/app"}],
    }
    desired = {"manifest": manifest, "prune": ["policies", "users", "groups", "service_accounts"]}
    converge("apply", desired)
    server.restart()
    again = run("apply", desired)
    assert again["counts"]["unchanged"] == again["counts"]["total"] == 5, again
    # An account has one name, the one that the server lists.
    assert server.signs("app", SECRET) and server.signs("a/key", SECRET)
    assert not server.signs("/app", SECRET)


@pytest.mark.parametrize("other", ["/readers", "readers/", "./readers", "readers "])
def test_manifest_that_names_one_policy_in_two_spellings_is_rejected(run, other):
    policies = [{"name": name, "policy": READ} for name in (other, "readers")]
    assert "listed 2 times" in run("apply", {"manifest": {"policies": policies}})["msg"]


@pytest.mark.gate
def test_prune_keeps_a_user_whose_name_has_a_trailing_space_in_the_manifest(run, server):
    run("user", {"name": "spaced", "user_secret_key": SECRET})
    manifest = {"users": [{"name": "spaced ", "secret_key": SECRET}]}
    result = run("apply", {"manifest": manifest, "prune": ["users"]})
    assert result["failed"] and "spaced" in {entry["name"] for entry in result["kept"]}
    assert server.signs("spaced", SECRET)


def test_notification_rule_waits_for_a_restart_but_other_bucket_settings_apply_at_once(
    run, converge, server
):
    """MinIO loads a new notification target only at a restart. The test adds one target, and then replaces it with another."""
    webhook, gone = Receiver(), []
    for target in ("first", "second"):
        arn = f"arn:minio:sqs::{target}:webhook"
        rule = {"id": "new", "arn": arn, "events": ["s3:ObjectCreated:*"]}
        config = {"name": f"notify_webhook:{target}", "settings": {"endpoint": webhook.url}}
        bucket = {"name": "inbox", "tags": {"target": target}, "notification": [rule]}
        desired = {"manifest": {"config": [config, *gone], "buckets": [bucket]}}
        predicted = run("apply", desired, check=True)
        assert [one["arn"] for one in predicted["diff"][-1]["after"]["notification"]] == [arn]
        assert predicted["results"][-1]["restart_needed"] and not predicted.get("failed")
        *_targets, inbox = run("apply", desired)["results"]
        assert inbox["changed"] and inbox["restart_needed"]
        assert server.boto3().get_bucket_tagging(Bucket="inbox")["TagSet"][0]["Value"] == target
        server.restart()
        assert not any(
            entry.get("restart_needed") for entry in converge("apply", desired)["results"]
        )
        stored = server.boto3().get_bucket_notification_configuration(Bucket="inbox")
        assert [queue["QueueArn"] for queue in stored["QueueConfigurations"]] == [arn]
        gone = [{"name": config["name"], "state": "absent"}]
