"""The commands of docs/emergencies.md that need hosts. tests/modules/test_emergencies.py runs the others."""

from __future__ import annotations

import json
import re
import subprocess

import pytest

from tests.resilience.rows import dropped
from tests.support import ROOT
from tests.support.collection.credentials import forget_retired
from tests.support.emergencies import commands
from tests.support.scenario.changes import MACHINES, clients, holders
from tests.support.scenario.hosts import INVENTORIES, SCENARIO, ssh
from tests.support.scenario.playbooks import environment, run_in
from tests.support.slowness import ONE_IN_TEN

pytestmark = pytest.mark.nightly


@pytest.fixture
def typed():
    """Return a function that runs a command of the page on the scenario's cluster, and checks its exit status unless `fails` is None."""
    shared, hosts = INVENTORIES

    def run(words, *more, fails=False):
        at = words.index("inventories/prod")
        ours = [str(shared), "-i", str(hosts), "-e", f"@{ROOT}/molecule/{SCENARIO}/vars.yml"]
        argv = [*words[:at], *ours, *words[at + 1 :], *more]
        if words[0] == "ansible":
            subprocess.run(argv, cwd=ROOT, env=environment(), stdin=subprocess.DEVNULL, check=True)
            return None
        done = run_in(ROOT, argv)
        assert fails in (None, bool(done.status)), done.text[-3000:]
        return done

    MACHINES.wait_whole()
    return run


def keepalived(host):
    return ssh(host, "systemctl", "is-active", "minio-lb-address").stdout.strip()


def test_host_with_a_lossy_link_is_named_taken_out_with_its_vip_and_brought_back(typed):
    (ill,), (verify,) = holders(), commands("Emergencies")
    stop, start = commands("The cluster is slow", {"minio2": ill})
    with clients():
        with dropped(MACHINES, ill, ["INPUT", "-i", "eth0", *ONE_IN_TEN]):
            # The scenario gives a scrape only two seconds, so the check `monitoring` can fail.
            tables = (typed(verify, fails=None).result("Show the result") for _ in range(4))
            # On an overloaded machine all hosts respond slowly, which can hide the loss in one sample.
            assert any(
                re.search(f"WARN +speed +WARNING: host {ill} is", str(one)) for one in tables
            )
            typed(stop)
            assert len(holders()) == 1 and ill not in holders() and keepalived(ill) == "inactive"
        # The watchdog restarts only a server that hangs.
        assert ssh(ill, "systemctl", "is-active", "minio").stdout.strip() == "inactive"
        typed(start)
    assert keepalived(ill) == "active" and MACHINES.healthy(ill)


def test_new_master_secret_takes_the_cluster_over_with_its_objects(typed, s3):
    s3.put_object(Bucket="oracle1-cache", Key="before-the-loss", Body=b"kept")
    check, *steps = commands("The vault is lost")
    vault = {"minio_master_secret": "the-master-secret-of-the-new-vault-3kQ9x7Lw"}
    said = typed(check, "-e", json.dumps(vault), fails=True).text
    assert "emergencies.md#the-vault-is-lost" in said
    file, node = re.findall(r"The old key is in (\S+) on ([\w-]+)", said)[0]
    # The key stays, as the manual of 2.0.0 has it. A replaced one could not return in the second round.
    vault["minio_server_encryption_key"] = ssh(node, "cat", file).stdout.strip()
    new = ("-e", json.dumps(vault))
    # The second round returns to the scenario's own secret.
    for secret in (new, ()):
        forget_retired(MACHINES.mc)
        for step in steps:
            typed(step, *secret)
        assert MACHINES.mc("cat", "oracle1/oracle1-cache/before-the-loss") == "kept"
