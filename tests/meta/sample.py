"""The sample cluster of effects_cluster.yml, for dry runs."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
from ansible.plugins.loader import filter_loader, test_loader
from ansible.utils.vars import merge_hash
from jinja2 import Environment

from tests.meta import dry_run, repository
from tests.meta.dry_run import Data, evaluate
from tests.meta.repository import ROOT
from tests.unit.preflight.cluster import facts

SAMPLE = repository.load("tests/meta/effects_cluster.yml")


@pytest.fixture(scope="module", autouse=True)
def fast_templating() -> Iterator[None]:
    compile_anew, compiled = Environment.compile, {}

    def compile_once(environment: Environment, *args: Any) -> Any:
        """Ansible compiles a template at each use, which would take most of the time."""
        key = repr(args)
        if key not in compiled:
            compiled[key] = compile_anew(environment, *args)
        return compiled[key]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Environment, "compile", compile_once)
        for loader in (filter_loader, test_loader):
            patch.setattr(loader, "get", cache(loader.get))
        patch.chdir(ROOT)
        yield


@cache
def default_release() -> str:
    return evaluate("__minio.release.name", dry_run.role_variables(dry_run.SHARED))


def cluster(situation: str, variables: Data) -> dry_run.Run:
    """The sample cluster in the named situations, with `variables` in its inventory."""
    sample = SAMPLE["usual"]
    for name in situation.split():
        sample = merge_hash(sample, SAMPLE[name])
    hosts, results = {}, {}
    for host, own in sample["hosts"].items():
        names = {"inventory_hostname": host, "inventory_hostname_short": host}
        hosts[host] = {**names, **sample["vars"], **own["vars"], **variables}
        usual = merge_hash(
            {
                "host_facts": {"facts": facts(host, len(hosts[host]["minio_server_drives"]))},
                "server_info": {"running_release": default_release()},
            },
            sample["results"],
        )
        results[host] = merge_hash(usual, own.get("results", {}))
    return dry_run.Run(hosts, results)
