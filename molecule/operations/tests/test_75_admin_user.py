"""The playbooks work without MinIO's root account."""

from __future__ import annotations

import json

import pytest
from botocore.exceptions import ClientError

from tests.support.scenario.playbooks import play


def test_custom_admin_user_runs_all_playbooks_with_root_access_disabled(cluster, tmp_path):
    """The admin user is set up as docs/credentials.md describes."""

    def variables(root_access: bool, **more: str) -> str:
        manifest = {
            "users": [{"name": "alice", "policies": ["consoleAdmin"]}],
            "config": [{"name": "api", "settings": {"root_access": root_access}}],
        }
        path = tmp_path / f"{root_access}{len(more)}.json"
        path.write_text(json.dumps({"minio_configure_manifest_administrators": manifest, **more}))
        return f"@{path}"

    alice = {
        "minio_api_access_key": "alice",
        "minio_api_secret_key": "{{ lookup('oracle1.minio.secret', 'user:alice') }}",
    }
    run = play("configure", "-e", variables(True))
    assert run.status == 0, run.text[-3000:]
    run = play("site", "-e", variables(False, **alice))
    assert run.status == 0, run.text[-3000:]
    try:
        with pytest.raises(ClientError, match="AccessKeyDisabled|disabled"):
            cluster.boto3().list_buckets()
        for arguments in (
            ["site"],
            ["site", "--check", "--diff"],
            ["report"],
            ["backup"],
            ["restart"],
        ):
            run = play(*arguments, "-e", variables(False, **alice))
            assert run.status == 0, run.text[-3000:]
            assert arguments[0] != "site" or run.changed() == []
    finally:
        run = play("configure", "-e", variables(True, **alice))
    assert run.status == 0, run.text[-3000:]
    assert cluster.boto3().list_buckets()["Buckets"]
    # mc and the healer have her keys.
    assert play("deploy", "--tags", "server").status == 0
    cluster.mc("admin", "user", "rm", "oracle1", "alice")
