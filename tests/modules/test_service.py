# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module service: restart, freeze and unfreeze of a real server."""

from __future__ import annotations

import time

import pytest
from botocore.config import Config
from botocore.exceptions import ReadTimeoutError

from tests.support.collection.modules import execute, runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port
from tests.support.server import running

pytestmark = pytest.mark.nightly


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    with running(tmp_path_factory.mktemp("service")) as server:
        yield server


def restart(server, **params):
    """Restart MinIO with the module `service`. Connect without the tests' request-recording proxy, whose connections break at a restart."""
    return execute(
        "service",
        {**server.connection, "endpoint": server.url, "action": "restart", **params},
        check=False,
    )


def answers(server):
    import boto3

    impatient = boto3.client(
        "s3",
        endpoint_url=server.url,
        aws_access_key_id=ACCESS_KEY,
        aws_secret_access_key=SECRET_KEY,
        config=Config(read_timeout=1, retries={"max_attempts": 0}),
    )
    try:
        impatient.list_buckets()
    except ReadTimeoutError:
        return False
    return True


def uptime(server):
    # Default to 0, because MinIO omits the uptime during its first second.
    return server.mc("admin", "info", "s3")["info"]["servers"][0].get("uptime", 0)


@pytest.mark.gate
def test_restart_task_returns_only_when_the_new_minio_process_serves_requests(own):
    run = runner(own)
    before, began = uptime(own), time.monotonic()
    checked = run("service", {"action": "restart"}, check=True)
    assert checked["changed"] is True and uptime(own) >= before
    result = restart(own)
    assert result["changed"] is True and result["service"]["servers"] == [f"127.0.0.1:{own.port}"]
    assert uptime(own) < before + time.monotonic() - began - 2
    assert answers(own)


def test_unfreeze_resumes_s3_requests_even_if_the_server_was_frozen_twice(own):
    run, quick = runner(own), {"probe_timeout": 1}
    assert run("service", {"action": "unfreeze", **quick})["changed"] is False
    assert run("service", {"action": "freeze", **quick}, check=True)["changed"] is True
    assert answers(own)
    assert run("service", {"action": "freeze", **quick})["service"] == {
        "action": "freeze",
        "frozen": True,
    }
    assert not answers(own)
    again = run("service", {"action": "freeze", **quick})
    assert again["changed"] is False and again["requests"]["writes"] == 0
    # Freeze a second time with mc. MinIO counts freezes, so the module must now send two unfreeze requests.
    own.mc("admin", "service", "freeze", "s3")
    assert run("service", {"action": "unfreeze", **quick}, check=True)[
        "changed"
    ] is True and not answers(own)
    thawed = run("service", {"action": "unfreeze", **quick})
    assert thawed["changed"] is True and thawed["requests"]["writes"] == 2 and answers(own)


def test_unreachable_server_is_not_mistaken_for_a_frozen_one(run):
    result = run(
        "service",
        {
            "action": "freeze",
            "endpoint": f"http://127.0.0.1:{free_port()}",
            "retries": 0,
            "probe_timeout": 1,
        },
    )
    assert result["failed"] and "no answer from" in result["msg"]


def test_service_module_does_not_accept_stop_as_an_action(run):
    assert "value of action must be one of" in run("service", {"action": "stop"})["msg"]


def test_restart_fails_if_the_server_is_not_back_within_wait_timeout(own):
    result = restart(own, wait_timeout=0)
    assert result["failed"] and f"not back yet: 127.0.0.1:{own.port}" in result["msg"]
