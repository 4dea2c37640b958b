"""The playbooks for pools and drives reject a dangerous request, with canned facts. The scenario `topology` has one real run."""

from __future__ import annotations

import pytest

from tests.meta.sample import fast_templating  # noqa: F401 a fixture
from tests.meta.test_effects import Row, observe

DRIVE = {"minio_topology_host": "minio2", "minio_topology_drive": "/mnt"}


@pytest.mark.parametrize(
    ("playbook", "situation", "variables", "words"),
    [
        ("decommission", "two_pools", {}, "Stop all clients that write"),
        ("decommission", "two_pools writes_stopped older_copy", {}, "objects would revert"),
        ("rebalance", "two_pools uneven", {}, "Stop all clients that write"),
        ("rebalance", "two_pools uneven writes_stopped older_copy", {}, "objects would revert"),
        ("replace_drive", "", {"minio_topology_host": "minio9"}, 'minio_topology_host is "minio9"'),
        ("replace_drive", "", DRIVE, 'minio_topology_drive "/mnt"'),
        ("replace_drive", "new_drive", {}, "a healthy drive is not replaced"),
    ],
)
def test_dangerous_request_is_rejected(playbook, situation, variables, words):
    row = Row(playbook, "minio_operations", "", None, "failure", words, situation)
    (message,) = observe(row, variables)
    assert message.startswith("Nothing was changed.") and words in message
