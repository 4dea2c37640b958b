"""Tests for the temporary MinIO server that tries new settings before a restart: its environment, and how its errors are reported."""

from __future__ import annotations

import base64

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import trial

WANTED = {
    "MINIO_ROOT_USER": "root",
    "MINIO_ROOT_PASSWORD": "a-secret",
    "MINIO_VOLUMES": "https://minio{1...3}:9000/mnt/drive1",
    "MINIO_OPTS": "--address :9000",
    "MINIO_STORAGE_CLASS_STANDARD": "EC:1",
    "MINIO_SITE_NAME": "north",
    "MINIO_UPDATE": "on",
}
OWN = {"MINIO_VOLUMES", "MINIO_UPDATE", "MINIO_CI_CD", "HOME", "NOTIFY_SOCKET"}

REACHES_OUT = (
    "MINIO_ETCD_ENDPOINTS MINIO_DNS_WEBHOOK_ENDPOINT MINIO_NOTIFY_WEBHOOK_ENDPOINT_one "
    "MINIO_NOTIFY_KAFKA_QUEUE_DIR MINIO_LAMBDA_WEBHOOK_ENDPOINT MINIO_LOGGER_WEBHOOK_ENDPOINT "
    "MINIO_LOGGER_HTTP_ENDPOINT MINIO_AUDIT_KAFKA_BROKERS MINIO_AUDIT_WEBHOOK_QUEUE_DIR_two "
    "MINIO_IDENTITY_OPENID_CONFIG_URL MINIO_IDENTITY_LDAP_SERVER_ADDR MINIO_IDENTITY_PLUGIN_URL "
    "MINIO_POLICY_PLUGIN_URL MINIO_POLICY_OPA_URL MINIO_IAM_OPA_URL MINIO_SUBNET_API_KEY "
    "MINIO_CALLHOME_ENABLE MINIO_CONFIG_ENV_FILE MINIO_ENDPOINTS MINIO_ARGS MINIO_LOG_DIR "
    "MINIO_ADDRESS"
).split()
STAYS = (
    "MINIO_STORAGE_CLASS_RRS MINIO_SITE_REGION MINIO_API_REQUESTS_MAX MINIO_DOMAIN "
    "MINIO_SERVER_URL MINIO_IDENTITY_TLS_ENABLE MINIO_KMS_SECRET_KEY MINIO_KMS_AUTO_ENCRYPTION "
    "MINIO_CERT_PASSWD MINIO_LOG_SIZE"
).split()

EXITED = """\
INFO: Formatting 1st pool, 1 set(s), 3 drives per set.
FATAL Unable to initialize backend: Invalid storage class value
      > Please check the value
      HINT:
        MINIO_STORAGE_CLASS_STANDARD: Format

"""
GOES_ON = """\
API: SYSTEM.internal
Error: drive not found (*errors.errorString)

API: SYSTEM.config
Time: 14:28:39 UTC 11/24/2026
Error: Invalid api configuration: strconv.Atoi: parsing "abc": invalid syntax (*fmt.wrapError)
      12: logger.LogIf()
MinIO Object Storage Server
"""


def seen(more: dict[str, str], drives: list[int] | None = None) -> dict[str, str]:
    return trial.environment({**WANTED, **more}, "/tmp/t", drives or [3])


def test_smoke_test_before_a_restart_runs_minio_with_the_new_settings_on_temporary_drives() -> None:
    found = seen({})
    assert {name: value for name, value in found.items() if name not in OWN} == {
        "MINIO_ROOT_USER": "root",
        "MINIO_ROOT_PASSWORD": "a-secret",
        "MINIO_STORAGE_CLASS_STANDARD": "EC:1",
        "MINIO_SITE_NAME": "north",
    }
    assert found["MINIO_VOLUMES"] == "/tmp/t/pool1/drive{1...3}" and found["MINIO_UPDATE"] == "off"


def test_temporary_minio_for_the_smoke_test_has_one_erasure_set_per_pool() -> None:
    assert trial.volumes("/t", [4, 1]) == ["/t/pool1/drive{1...4}", "/t/pool2/drive1"]


@pytest.mark.parametrize("name", REACHES_OUT)
def test_temporary_minio_for_the_smoke_test_gets_no_settings_that_affect_external_systems(
    name: str,
) -> None:
    assert name not in seen({name: "value"})


@pytest.mark.parametrize("name", STAYS)
def test_temporary_minio_for_the_smoke_test_gets_the_settings_that_have_only_local_effects(
    name: str,
) -> None:
    assert seen({name: "value"})[name] == "value"


@pytest.mark.parametrize(
    ("value", "kept"), [("env://a:9/x", False), (" env+tls://a:9/x", False), ("envoy", True)]
)
def test_temporary_minio_for_the_smoke_test_gets_no_settings_that_are_fetched_from_a_url(
    value: str, kept: bool
) -> None:
    assert ("MINIO_SITE_NAME" in seen({"MINIO_SITE_NAME": value})) == kept


@pytest.mark.parametrize(
    "name", ["MINIO_KMS_KES_ENDPOINT", "MINIO_KMS_SERVER", "MINIO_KMS_SSE_KEY"]
)
def test_smoke_test_uses_a_static_encryption_key_instead_of_the_external_kms(name: str) -> None:
    found = seen({name: "value", "MINIO_KMS_AUTO_ENCRYPTION": "on"})
    assert name not in found and found["MINIO_KMS_AUTO_ENCRYPTION"] == "on"
    label, _colon, key = found["MINIO_KMS_SECRET_KEY"].partition(":")
    assert label and len(base64.b64decode(key)) == 32
    assert "MINIO_KMS_SECRET_KEY" not in seen({})


def test_reported_output_of_a_failed_smoke_test_starts_at_the_fatal_log_line() -> None:
    assert (
        trial.last_words(EXITED, 20)[0]
        == "FATAL Unable to initialize backend: Invalid storage class value"
    )
    assert len(trial.last_words(EXITED, 20)) == 4 and len(trial.last_words(EXITED, 2)) == 2
    assert trial.last_words("one\n\n      12: logger.LogIf()\ntwo\nthree\n", 2) == ["two", "three"]


def test_smoke_test_extracts_invalid_configuration_errors_from_the_minio_log() -> None:
    assert trial.complaints(GOES_ON) == [
        'Error: Invalid api configuration: strconv.Atoi: parsing "abc": invalid syntax'
    ]
    assert trial.complaints(EXITED) == []


def test_every_minio_setting_withheld_from_the_smoke_test_server_has_a_documented_reason() -> None:
    assert all(name.startswith("MINIO_") and why for name, why in trial.NOT_TRIED)
