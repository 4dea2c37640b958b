"""After a playbook run is killed, the next run finishes the work: all nodes have the new settings and get requests from the load balancer."""

from __future__ import annotations

import pytest

from tests.support.scenario.health import drained
from tests.support.scenario.hosts import NODES, ssh
from tests.support.scenario.playbooks import interrupt, play

# The moments at which the test kills the playbook: description -> (end of a task's title, which occurrence of that title).
POINTS = {
    "settings written, no node restarted": (
        "service | Compare the running servers with the inventory",
        1,
    ),
    "a node is drained": ("round | Run your own tasks", 1),
    "a node is restarted": ("Restart MinIO once the node is safe to stop", 1),
    "two of three nodes have the settings": ("round | Show which node is next", 3),
}


def setting(value: str) -> list[str]:
    # Skip the rolling restart's waits between nodes. They protect clients, and this test has none.
    return [
        "-e",
        "__minio_server_settle_seconds=0",
        "-e",
        "minio_server_heal_timeout=0",
        "-e",
        "minio_lb_drain_timeout=0",
        "-e",
        f'{{"minio_server_settings": {{"MINIO_SITE_NAME": "{value}"}}}}',
    ]


def served(node: str) -> str:
    pid = ssh(node, "systemctl", "show", "minio", "-p", "MainPID", "--value").stdout.strip()
    lines = ssh(node, "sh", "-c", f"tr \\\\0 \\\\n < /proc/{pid}/environ").stdout.splitlines()
    return next(
        (line.split("=", 1)[1].strip('"') for line in lines if line.startswith("MINIO_SITE_NAME=")),
        "",
    )


@pytest.mark.parametrize("point", POINTS)
def test_playbook_run_finishes_the_work_of_a_previous_run_that_was_killed(point):
    (title, times), wanted = POINTS[point], f"site{list(POINTS).index(point)}"
    interrupt(
        "deploy",
        lambda titles: sum(name.endswith(title) for name in titles) == times,
        *setting(wanted),
    )
    again = play("deploy", *setting(wanted))
    assert again.status == 0, again.text[-3000:]
    assert [served(node) for node in NODES] == [wanted] * 3 and not drained()
