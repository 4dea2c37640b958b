# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists that several entries make, and what goes with a grant. test_history.py has the sequences."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.collection.modules import Run
from tests.support.server import Server

SECRET = "a-secret-of-this-test"
GRANT = {"buckets": {"billing": "read-only"}}


def policies(run: Run) -> set[str]:
    exported = run("manifest_info", {"kinds": ["policies"]})["manifest"]
    return {entry["name"] for entry in exported["policies"]}


def granted(run: Run, kind: str, name: str) -> str:
    """Create an account with a grant, and return the name of the generated policy."""
    entry = {"name": name, **GRANT, **({"secret_key": SECRET} if kind == "user" else {})}
    run("apply", {"manifest": {"buckets": [{"name": "billing"}], f"{kind}s": [entry]}})
    assert f"buckets-{kind}-{name}" in policies(run)
    return f"buckets-{kind}-{name}"


@pytest.mark.parametrize(
    ("kind", "module", "change"),
    [
        ("user", "apply", {"state": "absent"}),
        ("user", "user", {"state": "absent"}),
        ("group", "apply", {"policies": []}),
        ("group", "group", {"state": "absent"}),
    ],
)
def test_generated_policy_goes_with_its_grant(
    run: Run, converge: Run, server: Server, kind: str, module: str, change: dict[str, Any]
) -> None:
    entry = {"name": server.new(kind), **change}
    policy = granted(run, kind, entry["name"])
    result = converge(module, {"manifest": {f"{kind}s": [entry]}} if module == "apply" else entry)
    assert policy not in policies(run)
    assert policy in str(result.get("results") or result["removed_entries"])


def test_generated_policy_stays_while_another_account_has_it(
    run: Run, converge: Run, server: Server
) -> None:
    name = server.new("group")
    policy = granted(run, "group", name)
    run("group", {"name": server.new("group"), "policies": [policy]})
    converge("apply", {"manifest": {"groups": [{"name": name, "state": "absent"}]}})
    assert policy in policies(run)


def test_policies_buckets_and_attachment_make_one_list(
    run: Run, converge: Run, server: Server
) -> None:
    name = server.new("group")
    run("group", {"name": name, "policies": ["consoleAdmin"]})
    attachment = {"entity": f"group:{name}", "policies": ["writeonly"]}
    manifest = {
        "buckets": [{"name": "billing"}],
        "groups": [{"name": name, "policies": ["diagnostics"], **GRANT}],
        "policy_attachments": [attachment],
    }
    results = converge("apply", {"manifest": manifest})["results"]
    assert [one["removed_entries"] for one in results if "removed_entries" in one] == [
        {"policies": ["consoleAdmin"]}
    ]
    attached = server.mc("admin", "group", "info", "s3", name)["groupPolicy"]
    assert set(attached.split(",")) == {f"buckets-group-{name}", "diagnostics", "writeonly"}
    attachment.update(state="absent", policies=["diagnostics"])
    assert "detaches diagnostics, which group" in run("apply", {"manifest": manifest})["msg"]


def test_grant_on_an_unknown_bucket_is_reported_with_the_nearest_name(run: Run) -> None:
    run("bucket", {"name": "invoices"})
    grants = dict.fromkeys(("invoices", "invoces/2030", "planned"), "read-only")
    manifest = {"buckets": [{"name": "planned"}], "groups": [{"name": "typo", "buckets": grants}]}
    for check in (True, False):
        (warning,) = run("apply", {"manifest": manifest}, check)["warnings"]
        assert "grants invoces, but" in str(warning) and "did you mean invoices?" in str(warning)


def test_replication_list_keeps_the_rules_of_site_replication_and_of_a_rebuild(
    run: Run, converge: Run, server: Server, second: Server
) -> None:
    bucket = {"name": server.new(), "versioning": "enabled"}
    second.mc("mb", "--with-versioning", f"s3/{bucket['name']}")
    keys = {"access_key": second.access_key, "secret_key": second.secret_key}
    target = {"endpoint": second.url, "bucket": bucket["name"], **keys}
    rules = [
        {"id": name, "priority": priority, "target": target}
        for priority, name in enumerate(("mine", "oracle1-failback", "site-repl-5fba84"))
    ]
    run("bucket", {**bucket, "replication": rules})
    result = converge("bucket", {**bucket, "replication": []})
    assert result["removed_entries"] == {"replication": ["mine"]}
    gone = [{"id": "oracle1-failback", "state": "absent"}]
    result = converge("bucket", {**bucket, "replication": gone})
    assert [rule["id"] for rule in result["bucket"]["replication"]] == ["site-repl-5fba84"]


@pytest.mark.parametrize(
    ("option", "removal"),
    [("tags", {"old": None}), ("lifecycle", [{"id": "old", "state": "absent"}])],
)
def test_list_that_only_removes_takes_no_other_entry_with_it(
    run: Run, converge: Run, server: Server, option: str, removal: Any
) -> None:
    name = server.new()
    rules = [{"id": one, "prefix": one, "expire_days": 1} for one in ("old", "other")]
    run("bucket", {"name": name, "tags": {"old": "a", "other": "b"}, "lifecycle": rules})
    assert "so other would go, too" in run("bucket", {"name": name, option: removal})["msg"]
    shared = {"name": name, option: removal, f"{option}_authoritative": False}
    assert converge("bucket", shared)["removed_entries"] == {option: ["old"]}


def test_tag_without_a_space_after_its_colon_is_refused(run: Run, server: Server) -> None:
    result = run("bucket", {"name": server.new(), "tags": {"team:ocr": None, "env": "prod"}})
    assert "the tag team:ocr has no value" in result["msg"]
