# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""verify.yml's check of the scrape targets, against a real Prometheus with TLS, a password and a route prefix."""

from __future__ import annotations

import contextlib
import json
import subprocess
import time

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import targets
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify_services
from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from tests.support.collection.modules import execute
from tests.support.network import free_port, reserve_port, self_signed
from tests.support.packages import program
from tests.support.waiting import eventually

PASSWORD = "the password of Prometheus"


@pytest.fixture(scope="module")
def starting(tmp_path_factory):
    """Start Prometheus, and yield a function that returns the check."""
    folder = self_signed(tmp_path_factory.mktemp("prometheus"))
    own = f"127.0.0.1:{free_port()}"
    closed = reserve_port("127.0.0.1")
    down = f"127.0.0.1:{closed.getsockname()[1]}"

    def job(name, interval="1s", **hosts):
        return {
            "job_name": name,
            "scrape_interval": interval,
            "scheme": "https",
            "metrics_path": "/sub/metrics",
            "tls_config": {"ca_file": "public.crt"},
            "basic_auth": {"username": "user", "password": PASSWORD},
            "static_configs": [
                {"targets": [address], "labels": {"node": host}} for host, address in hosts.items()
            ],
        }

    jobs = [
        job("node", minio1=own, minio2=down, minio3=own),
        job("own", minio1=down),
        job("minio-node", "1000d", minio3=own),
    ]
    web = {
        "basic_auth_users": {"user": prometheus.bcrypt_hash(PASSWORD, 21 * "a" + "O")},
        "tls_server_config": {"cert_file": "public.crt", "key_file": "private.key"},
    }
    (folder / "prometheus.yml").write_text(json.dumps({"scrape_configs": jobs}))
    (folder / "web.yml").write_text(json.dumps(web))

    def check(*hosts, password=PASSWORD, wait_timeout=90, address=own):
        login = {"user": "user", "password": password, "wait_timeout": wait_timeout}
        options = {"url": f"https://{address}/sub", "ca_path": f"{folder}/public.crt"}
        result = execute(
            "endpoint_info", {**options, "prometheus": {**login, "hosts": hosts}}, True
        )
        assert password not in json.dumps(result)
        return verify_services.check_targets({"mon1": result})[0]

    check.down = down
    web_options = [f"listen-address={own}", "config.file=web.yml", "external-url=https://mon1/sub"]
    command = [program("prometheus", "prometheus"), "--storage.tsdb.path=data"]
    command += ["--config.file=prometheus.yml", *(f"--web.{one}" for one in web_options)]
    with contextlib.ExitStack() as stack:
        stack.enter_context(closed)
        stack.callback(stack.enter_context(subprocess.Popen(command, cwd=folder)).kill)
        yield check


@pytest.fixture(scope="module")
def ask(starting):
    """The same function, once Prometheus has scraped its targets."""
    wait_for = "job node on minio2 (", "job own on minio1 ("
    assert eventually(lambda: all(one in starting("minio1")["detail"] for one in wait_for))
    return starting


def test_check_waits_for_a_prometheus_that_has_just_started(starting):
    check = starting("minio1")
    assert check["ok"] and "of 5 targets up on mon1" in check["detail"], check
    assert "job node on minio1" not in check["detail"]


def test_target_that_is_down_fails_with_its_job_host_and_error_before_the_timeout(ask):
    started = time.monotonic()
    check = ask("minio1", "minio2")
    assert not check["ok"] and targets.GRACE < time.monotonic() - started < 60
    assert "mon1 cannot scrape job node on minio2 (" in check["detail"]
    assert f"{ask.down}: connect: connection refused" in check["detail"]


def test_own_jobs_and_hosts_outside_the_run_only_warn(ask):
    check = ask("minio1")
    warnings = check["detail"].partition("WARNING")[2]
    assert check["ok"] and "job own on minio1" in warnings and "job node on minio2" in warnings


def test_target_without_a_scrape_before_the_timeout_only_warns(ask):
    check = ask("minio3", wait_timeout=2)
    assert check["ok"] and "has not scraped job minio-node on minio3 yet" in check["detail"]


def test_host_without_a_target_fails(ask):
    check = ask("minio1", "minio4", wait_timeout=0)
    assert not check["ok"] and "does not scrape minio4; run monitoring.yml" in check["detail"]


def test_prometheus_that_cannot_be_queried_fails(ask):
    for fault, words in (({"password": "an old one"}, "401"), ({"address": ask.down}, "refused")):
        check = ask("minio1", wait_timeout=0, **fault)
        assert not check["ok"] and words in check["detail"] and "monitoring.yml" in check["detail"]
