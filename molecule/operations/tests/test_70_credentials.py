"""rotate_credentials.yml rotates each credential whose key version was raised.

One run is enough, even if an earlier run was interrupted.
"""

from __future__ import annotations

import json
import ssl

from tests.support.collection.credentials import forget_retired, secret
from tests.support.scenario.hosts import API, LAB, NODES, ssh
from tests.support.scenario.playbooks import Run, interrupt, play, reviewed, succeeds

ACCOUNTS = ["-e", '{"minio_accounts": [{"access_key": "device-1", "successor": "device-2"}]}']
ROTATE = [
    *ACCOUNTS,
    "-e",
    json.dumps({"minio_secret_generations": {"root": 2, "user:edge": 2}}),
    "-e",
    "minio_tls_validity_days=400",
    "-e",
    "minio_tls_renew_before_days=390",
]


def password_of(node: str) -> str:
    """Return the root password in the environment of the running MinIO process."""
    found = ssh(
        node,
        "sh",
        "-c",
        "tr \\\\0 \\\\n < /proc/$(systemctl show minio -p MainPID --value)/environ | sed -n s/^MINIO_ROOT_PASSWORD=//p",
    )
    return found.stdout.strip()


def certificates() -> list[str]:
    return [ssl.get_server_certificate((LAB[node]["ansible_host"], API)) for node in NODES]


def deploys(run: Run) -> bool:
    return any("minio_server" in task["task"]["name"] for task in run.tasks)


def test_rotation_deploys_only_if_a_host_needs_another_credential(cluster):
    def rotate(**generations: int) -> Run:
        given = json.dumps({"minio_secret_generations": generations})
        return succeeds("rotate_credentials", "-e", given)

    succeeds("site")
    assert not deploys(rotate(**{"user:ocr": 2}))
    assert cluster.refusals("ocr", secret("user:ocr", 2)) == {""}
    assert cluster.refusals("ocr", secret("user:ocr")) == {"SignatureDoesNotMatch"}

    # The variables are again those of the last site.yml, but the monitor has another password.
    succeeds("monitoring", "-e", "minio_prometheus_web_password=only-for-one-run")
    run = rotate(**{"user:ocr": 2})
    assert deploys(run) and any("minio_prometheus" in name for name in run.changed())
    assert not deploys(rotate(**{"user:ocr": 2}))

    # Restore the original key for later tests.
    forget_retired(lambda *argv: cluster.mc(*argv).stdout)
    succeeds("configure", "-e", "minio_secret_update=true")
    assert cluster.refusals("ocr", secret("user:ocr")) == {""}


def test_credential_rotation_completes_after_an_interrupted_run(cluster, bucket):
    cluster.boto3().put_object(Bucket=bucket, Key="before", Body=b"written before")
    cluster.mc(
        "admin",
        "user",
        "svcacct",
        "add",
        "oracle1",
        "ocr",
        "--access-key",
        "device-1",
        "--secret-key",
        "device-secret",
    )
    made = ("made-by-edge", "secret-of-the-key")
    keys = ("--access-key", made[0], "--secret-key", made[1])
    cluster.mc("admin", "user", "svcacct", "add", "oracle1", "edge", *keys)
    old, new, shown = secret("root"), secret("root", 2), certificates()

    # Kill the playbook after it has written the new credentials on every node, but before any node has restarted.
    interrupt(
        "rotate_credentials",
        lambda titles: titles[-1].endswith(
            "service | Compare the running servers with the inventory"
        ),
        *ROTATE,
    )
    assert [password_of(node) for node in NODES] == [old] * 3
    assert cluster.refusals(cluster.access_key, old) == {""}
    # Use --no-block: minio2 is now the only node with the new credentials, so its startup waits for its peers.
    ssh("minio2", "systemctl", "restart", "--no-block", "minio")

    run = reviewed("rotate_credentials", *ROTATE)
    assert "service_account device-1: a key of ocr" in run.text
    assert old not in run.text and new not in run.text
    assert [password_of(node) for node in NODES] == [new] * 3
    cluster.secret_key = new
    assert cluster.refusals(cluster.access_key, new) == {""}
    assert cluster.refusals(cluster.access_key, old) == {"SignatureDoesNotMatch"}
    assert not set(certificates()) & set(shown)

    # Expected after the rotation: only the user `edge` has a new secret key, and both the old service account and its replacement
    # (device-2) work.
    successor = ("device-2", secret("service_account:device-2"))
    for account in (
        ("edge", secret("user:edge", 2)),
        ("ocr", secret("user:ocr")),
        ("device-1", "device-secret"),
        successor,
    ):
        assert cluster.refusals(*account) == {""}
    assert cluster.refusals("edge", secret("user:edge")) == {"SignatureDoesNotMatch"}
    assert cluster.refusals(*made) == {"InvalidAccessKeyId"} and made[0] in run.text
    assert (
        cluster.boto3().get_object(Bucket=bucket, Key="before")["Body"].read() == b"written before"
    )
    assert cluster.mc("ls", "oracle1").returncode == 0

    run = play("rotate_credentials", *ROTATE, "-e", "minio_accounts_retire=true")
    assert run.status == 0, run.text[-3000:]
    assert not deploys(run)
    assert cluster.refusals("device-1", "device-secret") == {
        "InvalidAccessKeyId"
    } and cluster.refusals(*successor) == {""}
    # Restore the original credentials for later tests.
    forget_retired(lambda *argv: cluster.mc(*argv).stdout)
    assert play("rotate_credentials", "-e", "minio_secret_update=true").status == 0
    cluster.secret_key = old
