# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection options: TLS, proxy commands, regions, temporary credentials, and their errors."""

from __future__ import annotations

import sys

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify
from tests.support import ROOT
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import self_signed
from tests.support.server import running


@pytest.fixture(scope="module")
def secure(tmp_path_factory):
    """Yield the endpoint and the CA certificate of a server with TLS."""
    directory = tmp_path_factory.mktemp("tls")
    with running(directory, certs=self_signed(directory / "certs")) as server:
        yield server.url, server.ca


def ask(endpoint, module="cluster_info", check=False, **more):
    return execute(
        module,
        {
            "endpoint": endpoint,
            "access_key": ACCESS_KEY,
            "secret_key": SECRET_KEY,
            "retries": 1,
            **more,
        },
        check,
    )


def test_modules_connect_over_tls_with_a_ca_file_or_with_validation_off(secure):
    endpoint, ca = secure
    assert ask(endpoint, ca_path=ca)["info"]["drives_online"] == 4
    assert ask(endpoint, validate_certs=False)["info"]["drives_online"] == 4
    user = {"name": "over-tls", "user_secret_key": "a-secret-of-its-own"}
    assert ask(endpoint, "user", ca_path=ca, **user)["changed"] is True


def test_modules_can_reach_the_server_through_a_proxy_command(secure):
    endpoint, _ca = secure
    inside = {
        "endpoint": endpoint.replace("127.0.0.1", "inside.example.com"),
        "validate_certs": False,
        "proxy_command": f"{sys.executable} {ROOT / 'tests/support/collection/relay.py'} %h %p",
    }
    assert ask(endpoint, "bucket", validate_certs=False, name="through-a-command")["changed"]
    assert ask(**inside, gather=["buckets"])["info"]["buckets"]
    # Also test an S3 upload and download: they use the minio library instead of our HTTP client, and must use the proxy command
    # too.
    client = Client(
        Connection(
            [inside["endpoint"]],
            ACCESS_KEY,
            SECRET_KEY,
            validate_certs=False,
            proxy_command=inside["proxy_command"],
        )
    )
    assert verify.round_trip(client, "through-a-command")["ok"]


@pytest.mark.nightly
def test_slow_upload_is_not_limited_by_the_connect_timeout(secure):
    relay = f"{sys.executable} {ROOT / 'tests/support/collection/relay.py'} %h %p"
    slow = f"sh -c '(stdbuf -o0 head -c 100000; sleep 12; cat) | {relay}'"
    inside = secure[0].replace("127.0.0.1", "inside.example.com")
    client = Client(
        Connection([inside], ACCESS_KEY, SECRET_KEY, validate_certs=False, proxy_command=slow)
    )
    checked = verify.round_trip(client, "over-a-slow-link")
    assert checked["ok"], checked["detail"]


def test_server_region_is_detected_automatically(tmp_path):
    """MinIO names its region when it rejects a request that was signed for another. The modules must then use that region."""
    with running(tmp_path, MINIO_SITE_REGION="eu-central-1") as server:
        # Test the module heal too: its first request is a HEAD, whose error response has no body
        # that could name the region.
        assert "bucket none does not exist" in ask(server.url, "heal", bucket="none")["msg"]
        assert ask(server.url, "bucket", name="elsewhere", versioning="enabled")["changed"]
        assert not ask(server.url, "bucket", name="elsewhere", versioning="enabled")["changed"]
        assert verify.round_trip(
            Client(Connection([server.url], ACCESS_KEY, SECRET_KEY)), "made-by-verify"
        )["ok"]
        # Region detection must also work in the separate S3 client of the nodes.
        listed = Node(server.url).s3("GET", "elsewhere", {}, (ACCESS_KEY, SECRET_KEY))
        assert listed.status == 200


def test_verify_accepts_a_standalone_server_whose_host_name_differs_from_the_inventory(server):
    """A single-node MinIO reports the address that the request was sent to, not its host name."""
    info = (
        Client(Connection([server.url], ACCESS_KEY, SECRET_KEY))
        .admin("GET", "info", attempt="look")
        .json()
    )
    checks = verify.check_info(verify.Expected(["minio1"], 4, 3, "another", 0), info)
    assert [check["name"] for check in checks if not check["ok"]] == ["release"]


def test_untrusted_certificate_is_not_treated_as_an_unreachable_cluster(secure):
    endpoint, _ca = secure
    result = ask(
        endpoint,
        "apply",
        check=True,
        manifest={"buckets": [{"name": "abc"}]},
        assume_empty_if_unreachable=True,
    )
    assert result["failed"] and "certificate verification failed (set ca_path" in result["msg"]


def test_temporary_credentials_work_only_with_their_session_token(server, run):
    from minio.credentials import AssumeRoleProvider

    run(
        "user",
        {"name": "operator", "user_secret_key": "operators-secret", "policies": ["consoleAdmin"]},
    )
    temporary = AssumeRoleProvider(
        sts_endpoint=server.url, access_key="operator", secret_key="operators-secret"
    ).retrieve()
    connection = {"access_key": temporary.access_key, "secret_key": temporary.secret_key}
    made = run(
        "user",
        {
            **connection,
            "session_token": temporary.session_token,
            "name": "by-token",
            "user_secret_key": "12345678",
        },
    )
    assert made["changed"] is True
    assert run("bucket", {**connection, "name": "by-token"})["failed"]


def test_access_denied_error_names_the_failed_operation(server, run):
    run("user", {"name": "guest", "user_secret_key": "guests-secret", "policies": ["readonly"]})
    result = run(
        "policy", {"access_key": "guest", "secret_key": "guests-secret", "name": "readwrite"}
    )
    assert result["failed"] and result["msg"].startswith(
        "policy readwrite: cannot read it: Access Denied"
    )


def test_missing_library_error_names_the_library_and_the_fix(server, monkeypatch):
    from ansible_collections.oracle1.minio.plugins.module_utils._api import client

    monkeypatch.setattr(client, "LIBRARY_ERROR", "ImportError: no module named urllib3")
    result = execute("cluster_info", server.connection, check=False)
    assert (
        result["failed"]
        and "urllib3" in result["msg"]
        and "pip install -r requirements.txt" in result["msg"]
    )


def test_write_is_retried_after_a_transient_internal_error(tmp_path, monkeypatch):
    statement = {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::abc/*"}
    policy = {"Version": "2012-10-17", "Statement": [statement]}
    with running(tmp_path, drives=1) as server:
        connection = Connection([server.url], ACCESS_KEY, SECRET_KEY, retries=0)
        # A symlink loop causes a drive error for which MinIO has no error code.
        loop = tmp_path / "drive1/.minio.sys/config/iam/policies"
        loop.symlink_to(loop)
        request = ("PUT", "add-canned-policy", {"name": "reader"}, policy)
        with pytest.raises(Rejected, match="InternalError, HTTP 500"):
            Client(connection).admin(*request)
        with monkeypatch.context() as patch:
            # End the fault while the client waits for its retry.
            patch.setattr("time.sleep", lambda _seconds: loop.is_symlink() and loop.unlink())
            Client(connection).like(retries=1).admin(*request)
        assert "reader" in Client(connection).admin("GET", "list-canned-policies").json()
