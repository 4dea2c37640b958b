"""The next run finishes a killed one: all nodes then serve with the wanted settings, and get requests."""

from __future__ import annotations

import pytest
from conftest import NODES, drained, interrupt, play, ssh

# What the killed run was about to do: the end of a task's title, and which of the tasks with this title it is.
POINTS = {
    "the settings are written and no node has them": (
        "service | Compare the running servers with the inventory",
        1,
    ),
    "a node gets no requests": ("round | Run your own tasks", 1),
    "a node is restarted": ("Restart the server when the others can do without it", 1),
    "two of three nodes have the settings": ("round | Show which node is next", 3),
}


def setting(value: str) -> list[str]:
    # Nothing is waited for between two nodes: no client is watched here.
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
def test_a_killed_run_is_finished_by_the_next(point):
    (title, times), wanted = POINTS[point], f"site{list(POINTS).index(point)}"
    interrupt(
        "deploy",
        lambda titles: sum(name.endswith(title) for name in titles) == times,
        *setting(wanted),
    )
    again = play("deploy", *setting(wanted))
    assert again.status == 0, again.text[-3000:]
    assert [served(node) for node in NODES] == [wanted] * 3 and not drained()
