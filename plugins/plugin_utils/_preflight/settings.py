# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check minio_server_settings for unknown, removed and reserved `MINIO_*` variables.

The names come from MinIO's source (github.com/minio/minio at 7aac2a2c5b7c). Messages leave out
values that may be secrets.
"""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common import envfile
from ansible_collections.oracle1.minio.plugins.module_utils._facts import encryption

VARIABLE = "minio_server_settings"

# MinIO environment variables that users must not set, each with the role variable to use instead.
OWNED = {
    "MINIO_ROOT_USER": "minio_server_root_user",
    "MINIO_ROOT_PASSWORD": "minio_server_root_password",
    "MINIO_ROOT_USER_FILE": "minio_server_root_user",
    "MINIO_ROOT_PASSWORD_FILE": "minio_server_root_password",
    "MINIO_ACCESS_KEY": "minio_server_root_user",
    "MINIO_SECRET_KEY": "minio_server_root_password",
    "MINIO_ACCESS_KEY_FILE": "minio_server_root_user",
    "MINIO_SECRET_KEY_FILE": "minio_server_root_password",
    "MINIO_VOLUMES": "minio_server_pools",
    "MINIO_ENDPOINTS": "minio_server_pools",
    "MINIO_ARGS": "minio_server_pools",
    "MINIO_CONFIG": "minio_server_pools",
    "MINIO_CONFIG_ENV_FILE": "the role",
    "MINIO_ADDRESS": "minio_server_api_port",
    "MINIO_CONSOLE_ADDRESS": "minio_server_console_port",
    "MINIO_STORAGE_CLASS_STANDARD": "minio_server_parity",
}

_CACHE = "the disk cache was removed from MinIO; remove this variable"
_IMAGE = "only some container images read it"
_TLS = "set minio_tls_source to configure TLS"
REMOVED = {
    "MINIO_DISTRIBUTED_MODE_ENABLED": f"{_IMAGE}; remove it and use minio_server_pools",
    "MINIO_DISTRIBUTED_NODES": f"{_IMAGE}; list the hosts in the group minio_server",
    "MINIO_DEFAULT_BUCKETS": f"{_IMAGE}; list buckets in the manifest",
    "MINIO_API_PORT_NUMBER": f"{_IMAGE}; set minio_server_api_port",
    "MINIO_CONSOLE_PORT_NUMBER": f"{_IMAGE}; set minio_server_console_port",
    "MINIO_SCHEME": f"{_IMAGE}; {_TLS}",
    "MINIO_SKIP_CLIENT": f"{_IMAGE}; remove it",
    "MINIO_TLS_ENABLED": f"the server never read it; {_TLS}",
    "MINIO_API_SECURE": f"the server never read it; {_TLS}",
    "MINIO_LOG_LEVEL": "MinIO has no setting for the log level; remove this variable",
    "MINIO_ILM_EXPIRY_WORKERS": "use MINIO_ILM_EXPIRATION_WORKERS",
    "MINIO_API_TRANSITION_WORKERS": "use MINIO_ILM_TRANSITION_WORKERS",
    "MINIO_REGION": "use MINIO_SITE_REGION",
    "MINIO_REGION_NAME": "use MINIO_SITE_REGION",
    "MINIO_ROOTDISK_THRESHOLD_SIZE": "use MINIO_ROOTDRIVE_THRESHOLD_SIZE",
    "MINIO_BROWSER_SESSION_DURATION": "use MINIO_STS_DURATION",
    "MINIO_API_REQUESTS_DEADLINE": "the server ignores it; remove it",
    "MINIO_SHUTDOWN_TIMEOUT": "the server ignores it; remove it",
    "MINIO_WORM": "use object lock on the buckets",
    "MINIO_CRAWLER_DELAY": "use MINIO_SCANNER_SPEED",
    "MINIO_CRAWLER_MAX_WAIT": "use MINIO_SCANNER_SPEED",
    "MINIO_DOMAIN_IPS": "use MINIO_PUBLIC_IPS",
    "MINIO_HTTP_TRACE": "use `mc admin trace`",
    "MINIO_PROMETHEUS_AUTH": "use MINIO_PROMETHEUS_AUTH_TYPE",
}
REMOVED_PREFIXES = {
    "MINIO_CACHE_": _CACHE,
    "MINIO_GATEWAY_": "gateway mode was removed from MinIO; remove this variable",
    "MINIO_ETCD_IAM_": "MinIO never reads this variable; remove it",
    "MINIO_SSE_VAULT_": "use MINIO_KMS_KES_ENDPOINT and the other MINIO_KMS_KES_ variables",
    "MINIO_SSE_": "use minio_server_encryption",
}

KNOWN = frozenset(
    """
MINIO_API_CLUSTER_DEADLINE MINIO_API_CORS_ALLOW_ORIGIN MINIO_API_DELETE_CLEANUP_INTERVAL
MINIO_API_DISABLE_ODIRECT MINIO_API_GZIP_OBJECTS MINIO_API_LIST_QUORUM MINIO_API_OBJECT_MAX_VERSIONS
MINIO_API_ODIRECT MINIO_API_REMOTE_TRANSPORT_DEADLINE MINIO_API_REPLICATION_MAX_LRG_WORKERS
MINIO_API_REPLICATION_MAX_WORKERS MINIO_API_REPLICATION_PRIORITY MINIO_API_REQUESTS_MAX
MINIO_API_ROOT_ACCESS MINIO_API_SECURE_CIPHERS MINIO_API_SELECT_PARQUET
MINIO_API_STALE_UPLOADS_CLEANUP_INTERVAL MINIO_API_STALE_UPLOADS_EXPIRY MINIO_API_SYNC_EVENTS
MINIO_API_TRUSTED_PROXIES MINIO_API_LEGACY_BUCKET_RESOURCE_MATCH MINIO_API_MULTIPART_LISTING
MINIO_BROWSER MINIO_BROWSER_CONTENT_SECURITY_POLICY MINIO_BROWSER_HSTS_INCLUDE_SUB_DOMAINS
MINIO_BROWSER_HSTS_PRELOAD MINIO_BROWSER_HSTS_SECONDS MINIO_BROWSER_LOGIN_ANIMATION
MINIO_BROWSER_REDIRECT MINIO_BROWSER_REDIRECT_URL MINIO_BROWSER_REFERRER_POLICY MINIO_CERT_PASSWD
MINIO_CI_CD MINIO_CONN_USER_TIMEOUT MINIO_CONSOLE_DEBUG_LOGLEVEL MINIO_CROSSDOMAIN_XML
MINIO_DELETE_CLEANUP_INTERVAL MINIO_DNS_CACHE_TTL MINIO_DNS_WEBHOOK_ENDPOINT MINIO_DOMAIN
MINIO_DRIVE_MAX_TIMEOUT MINIO_DSYNC_TRACE MINIO_ERASURE_SET_DRIVE_COUNT MINIO_FS_OSYNC
MINIO_HEAL_BITROTSCAN MINIO_HEAL_DRIVE_WORKERS MINIO_HEAL_MAX_IO MINIO_HEAL_MAX_SLEEP
MINIO_IDLE_TIMEOUT MINIO_ILM_EXPIRATION_WORKERS MINIO_ILM_TRANSITION_WORKERS MINIO_INTERFACE
MINIO_KEEP_VERSIONS MINIO_KEEP_VERSIONS_DAYS
MINIO_LICENSE MINIO_LISTENERS MINIO_LOG_COMPRESS MINIO_LOG_DIR MINIO_LOG_PREFIX MINIO_LOG_SIZE
MINIO_MAX_IDLE_CONNS_PER_HOST MINIO_MEMLIMIT MINIO_NTP_SERVER MINIO_OPERATOR_VERSION MINIO_OPTS
MINIO_PUBLIC_IPS MINIO_READ_HEADER_TIMEOUT MINIO_RECV_BUF_SIZE MINIO_ROOTDRIVE_THRESHOLD_SIZE
MINIO_SCANNER_ALERT_EXCESS_FOLDERS MINIO_SCANNER_ALERT_EXCESS_VERSIONS MINIO_SCANNER_CYCLE
MINIO_SCANNER_DELAY MINIO_SCANNER_IDLE_SPEED MINIO_SCANNER_MAX_WAIT MINIO_SCANNER_SPEED
MINIO_SEND_BUF_SIZE MINIO_SERVER_DEBUG MINIO_SERVER_URL MINIO_SITE_NAME MINIO_SITE_REGION
MINIO_STORAGE_CLASS_INLINE_BLOCK MINIO_STORAGE_CLASS_OPTIMIZE MINIO_STORAGE_CLASS_RRS
MINIO_STS_DURATION MINIO_SYNC_BOOT MINIO_UPDATE MINIO_UPDATE_MINISIGN_PUBKEY
MINIO_VSPHERE_PLUGIN_VERSION MINIO_COMPRESS
""".split()
)
# Prefixes of MINIO_* variables that are accepted without a spelling check. Their full names end in
# a user-chosen word, or are too many to list.
KNOWN_PREFIXES = (
    "MINIO_AUDIT_",
    "MINIO_BATCH_",
    "MINIO_CALLHOME_",
    "MINIO_COMPRESSION_",
    "MINIO_COMPRESS_",
    "MINIO_ETCD_",
    "MINIO_IDENTITY_",
    "MINIO_KMS_",
    "MINIO_LAMBDA_WEBHOOK_",
    "MINIO_LOGGER_",
    "MINIO_LOG_QUERY_",
    "MINIO_NOTIFY_",
    "MINIO_POLICY_",
    "MINIO_PROMETHEUS_",
    "MINIO_SUBNET_",
)


def check(settings: Any, parity: int | None = None, nodes: int = 1) -> tuple[list[str], list[str]]:
    """Validate the environment variables in minio_server_settings. Return (problems, warnings).

    `parity`: the planned parity. `nodes`: the number of nodes.
    """
    if settings is None:
        return [
            f"{VARIABLE} is empty; write `MINIO_NAME: value` below it for each environment "
            "variable, or remove the line"
        ], []
    if not isinstance(settings, Mapping):
        return [f"{VARIABLE} is not a dictionary; write `MINIO_NAME: value`"], []
    problems: list[str] = []
    warnings: list[str] = []
    for name, value in sorted(settings.items(), key=lambda item: str(item[0])):
        _check_name(str(name), problems, warnings)
        if value is None or isinstance(value, (Mapping, list, tuple)):
            problems.append(
                f"{VARIABLE}: the value of {name} is empty, a list or a dictionary; use one "
                "string, with commas between list items"
            )
        elif fault := envfile.fault(str(name), value):
            problems.append(f"{VARIABLE}: {fault}")
    _check_values(settings, parity, problems, warnings)
    most = str(settings.get("MINIO_API_REQUESTS_MAX") or "")
    if most.isdigit() and 0 < int(most) < nodes:
        problems.append(
            f"{VARIABLE}: MINIO_API_REQUESTS_MAX is {most}, which MinIO divides among {nodes} "
            "nodes, so each node would reject every request; use several hundred per node, or 0 "
            "to derive the limit from the node's memory"
        )
    return problems, warnings


def removed(name: str) -> str:
    """Return the reason and the fix if MinIO does not support this MINIO_* variable, else ""."""
    for prefix, why in REMOVED_PREFIXES.items():
        if name.startswith(prefix):
            return why
    return REMOVED.get(name, "")


def _check_name(name: str, problems: list[str], warnings: list[str]) -> None:
    if not name.startswith(("MINIO_", "_MINIO_")):
        problems.append(
            f"{VARIABLE}: {name} is not a MinIO variable; use a name that begins with MINIO_"
        )
    elif name in OWNED:
        problems.append(
            f"{VARIABLE}: {name} is managed by {OWNED[name]}; remove it from {VARIABLE}"
        )
    elif removed(name):
        problems.append(f"{VARIABLE}: {name} is not supported: {removed(name)}")
    elif not name.startswith("_") and name not in KNOWN and not name.startswith(KNOWN_PREFIXES):
        near = difflib.get_close_matches(name, sorted(KNOWN), n=1, cutoff=0.8)
        hint = f"did you mean {near[0]}?" if near else "check its spelling"
        warnings.append(f"{VARIABLE}: MinIO does not know {name} and ignores it; {hint}")


def _check_values(
    settings: Mapping[str, Any], parity: int | None, problems: list[str], warnings: list[str]
) -> None:
    families = encryption.services(settings)
    if len(families) > 1:
        problems.append(
            f"{VARIABLE} configures {' and '.join(families)}, but MinIO supports only one KMS; "
            "remove all but one"
        )
    reduced = str(settings.get("MINIO_STORAGE_CLASS_RRS") or "").upper().removeprefix("EC:")
    if parity and reduced.isdigit() and int(reduced) > parity:
        problems.append(
            f"{VARIABLE}: MINIO_STORAGE_CLASS_RRS is EC:{reduced}, more than the standard parity "
            f"EC:{parity}; use EC:{parity} or less"
        )
    if settings.get("MINIO_CI_CD"):
        warnings.append(
            f"{VARIABLE}: MINIO_CI_CD lets the server use the root file system; it is for tests "
            "only"
        )
    if str(settings.get("MINIO_API_ROOT_ACCESS", "")).lower() in ("off", "false", "no", "0"):
        warnings.append(
            f"{VARIABLE}: MINIO_API_ROOT_ACCESS is off, so all tasks that use the root "
            "credentials will fail"
        )
