"""The playbooks for pools and drives reject a dangerous request, with canned facts. The scenario `topology` has one real run."""

from __future__ import annotations

import pytest

from tests.meta.sample import fast_templating  # noqa: F401 a fixture
from tests.meta.test_effects import Row, observe

DRIVE = {"minio_topology_host": "minio2", "minio_topology_drive": "/mnt"}
OLD = {
    "minio_move_old_endpoint": "https://old:9000",
    "minio_configure_manifest_old_root": {"users": [{"name": "old", "secret_key": "secret"}]},
}


@pytest.mark.parametrize(
    ("playbook", "situation", "variables", "words"),
    [
        ("replace_drive", "", {"minio_topology_host": "minio9"}, 'minio_topology_host is "minio9"'),
        ("replace_drive", "", DRIVE, 'minio_topology_drive "/mnt"'),
        ("replace_drive", "new_drive", {}, "a healthy drive is not replaced"),
    ],
)
def test_dangerous_request_is_rejected(playbook, situation, variables, words):
    row = Row(playbook, "minio_operations", "", None, "failure", words, situation)
    (message,) = observe(row, variables)
    assert message.startswith("Nothing was changed.") and words in message


@pytest.mark.parametrize(
    ("playbook", "stop"), [("decommission", "cancel_decommission"), ("rebalance", "stop_rebalance")]
)
@pytest.mark.parametrize("build", ["upstream", "unknown"])
def test_move_needs_the_patches_and_its_stop_does_not(playbook: str, stop: str, build: str) -> None:
    row = Row(playbook, "minio_operations", "", None, "failure", "", f"two_pools one_{build}")
    message = next(observe(row, {}))
    assert message.startswith("Nothing was changed.") and "DATA-92" in message
    assert "Update first" in message and "playbooks/upgrade.yml -i /project/inventory" in message
    stopping = {"minio_topology_stop": True}
    assert list(observe(row, stopping)) == []
    assert list(observe(row._replace(place="pool.action"), stopping)) == [stop]


@pytest.mark.parametrize("playbook", ["decommission", "rebalance"])
def test_move_starts_on_the_default_build(playbook: str) -> None:
    row = Row(playbook, "minio_operations", "", None, "failure", "", "two_pools")
    assert list(observe(row, {})) == []


@pytest.mark.parametrize("role", ["minio_preflight", "minio_server"])
@pytest.mark.parametrize(
    ("situation", "choice", "asked"),
    [("", "", False), ("plain", "", True), ("plain", "none", False), ("plain", "buckets", False)],
)
def test_installed_cluster_gets_no_key_by_default(role, situation, choice, asked):
    row = Row("deploy", role, "", None, "failure", "", situation)
    said = "".join(observe(row, {"minio_server_encryption": choice} if choice else {}))
    assert ("#switch-it-on-in-an-existing-cluster" in said) == asked


@pytest.mark.parametrize("playbook", ["deploy", "upgrade"])
def test_update_stops_for_a_deny_that_will_bind_users(playbook: str) -> None:
    row = Row(playbook, "minio_server", "", None, "failure", "", "ignored_deny")
    message = next(observe(row, {}))
    assert "bucket data: " in message and '{"aws:principaltype": "Anonymous"}' in message
    reads = row._replace(place="bucket_policy_info.drives")
    assert list(observe(reads, {"minio_release_corrections": ["1.5.0"]})) == []


def test_live_move_stops_for_a_deny_that_will_bind_users() -> None:
    row = Row("move_live", "minio_operations", "", None, "failure", "", "old_deny")
    assert "bucket data: " in next(observe(row, OLD))


@pytest.mark.parametrize(
    ("variables", "is_refused"),
    [
        ({}, False),
        ({"minio_move_old_endpoint": "http://old:9000"}, True),
        ({"minio_tls_source": "none"}, True),
        ({"minio_move_old_endpoint": "http://old:9000", "minio_move_plain_text": True}, False),
    ],
)
def test_live_move_sends_plain_text_only_if_asked(variables, is_refused) -> None:
    row = Row("move_live", "minio_operations", "", None, "failure", "", "old_deny")
    first = next(observe(row, {**OLD, **variables}))
    assert ("add -e minio_move_plain_text=true" in first) == is_refused


def test_load_balancer_names_itself_to_nodes_that_the_run_leaves_out() -> None:
    row = Row("deploy", "minio_lb", "", None, "/etc/minio/trusted-proxies", "", "vip left_out")
    assert "192.0.2.10/31\n192.0.2.12/31\n" in next(observe(row, {}))
