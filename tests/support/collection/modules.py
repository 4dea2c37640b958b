# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a module in this process."""

from __future__ import annotations

import contextlib
import importlib
import io
import json
from typing import Any, Callable

import pytest

from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.server import Server
from tests.support.waiting import SetupError


def execute(
    name: str, params: dict[str, Any], check: bool, environment: dict[str, str] | None = None
) -> dict[str, Any]:
    """Run a module in this process, as Ansible would with --diff, and return its result."""
    from ansible.module_utils.testing import patch_module_args

    entry = importlib.import_module(f"ansible_collections.oracle1.minio.plugins.modules.{name}")
    output = io.StringIO()
    with pytest.MonkeyPatch.context() as patch:
        for variable, value in (environment or {}).items():
            patch.setenv(variable, value)
        # Make module warnings go to the result. If an earlier test imported Ansible's controller
        # code, they would go to the controller's display instead.
        patch.setattr("ansible.module_utils._internal.is_controller", False)
        # Ansible collects them per process, so a result would have those of earlier runs.
        patch.setattr("ansible.module_utils.common.warnings._global_warnings", {})
        # Only the controller rejects text that is not UTF-8, but Ansible caches that per process.
        patch.setattr(
            "ansible.module_utils._internal._json._profiles._string_encoding_check_enabled",
            lambda: False,
        )
        with (
            patch_module_args({**params, "_ansible_check_mode": check, "_ansible_diff": True}),
            contextlib.redirect_stdout(output),
            contextlib.suppress(SystemExit),
        ):
            entry.main()
    return result_of(output.getvalue())


def result_of(output: str) -> dict[str, Any]:
    """Return a module's result as a play registers it: without the secrets that Ansible is to mask in its output."""
    result = json.loads(output)
    result.pop("_ansible_new_secrets", None)
    return result


Run = Callable[..., dict[str, Any]]


def runner(server: Server) -> Run:
    """Return run(module, params) -> result. With check=True, any write request fails the test."""

    def call(name: str, params: dict[str, Any], check: bool = False) -> dict[str, Any]:
        before = len(server.wire.requests), len(server.wire.writes)
        result = execute(name, {**server.connection, **params}, check)
        if check:
            assert server.wire.writes[before[1] :] == [], "check mode sent a write request"
        if "requests" in result:
            sent = len(server.wire.requests) - before[0], len(server.wire.writes) - before[1]
            assert result["requests"] == {"reads": sent[0] - sent[1], "writes": sent[1]}
        return result

    return call


def converger(run: Run) -> Run:
    """Return a function that runs a module in check mode, and then twice for real.

    It asserts that check mode writes nothing and predicts the real result, and that the second real
    run changes nothing. It returns the result of the first real run.
    """

    def call(name: str, params: dict[str, Any], repeats: bool = True) -> dict[str, Any]:
        predicted = run(name, params, check=True)
        real = run(name, params)
        assert not real.get("failed"), real["msg"]
        assert without_requests(predicted) == without_requests(real), (
            "the result of check mode differs from the real run"
        )
        if repeats:
            second = run(name, params)
            assert second["changed"] is False and second["requests"]["writes"] == 0, second
        return real

    return call


def without_requests(result: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in result.items() if name not in ("requests", "invocation")}


def account(nodes: Nodes) -> dict[str, Any]:
    node = nodes.endpoint(min(nodes.processes, default=1))
    trust = {"ca_path": node.ca} if node.ca else {}
    return {"endpoint": node.url, "access_key": ACCESS_KEY, "secret_key": SECRET_KEY, **trust}


def module(nodes: Nodes, name: str, /, **params: Any) -> dict[str, Any]:
    """Run a module that must succeed."""
    result = execute(name, {**account(nodes), **params}, False)
    if result.get("failed"):
        raise SetupError(result["msg"])
    return result


@pytest.fixture(autouse=True)
def own_queue(monkeypatch: pytest.MonkeyPatch, tmp_path_factory: pytest.TempPathFactory) -> str:
    """Keep the default queue of new notification targets out of this machine's /var/lib."""
    from ansible_collections.oracle1.minio.plugins.module_utils._resources.config import durable

    monkeypatch.setattr(durable, "QUEUES", str(tmp_path_factory.getbasetemp() / "queues"))
    return f"{durable.QUEUES}/events"
