# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types and defaults of MinIO's configuration keys, and which keys hold secrets."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

# MinIO configuration subsystems whose changes take effect immediately. All other subsystems need a
# restart.
DYNAMIC = frozenset(
    "api audit_kafka audit_webhook batch browser callhome compression drive heal ilm "
    "logger_webhook scanner storage_class subnet".split()
)
# MinIO configuration keys whose whole value is a secret.
SECRET = frozenset(
    ("auth_token", "client_secret", "lookup_bind_password", "password", "sasl_password", "token")
)
# Configuration keys that are left out of an exported manifest, because MinIO returns their values
# in plain text although they can contain a secret.
REVEALING = frozenset(("api_key", "connection_string", "dsn_string", "license"))
# Matches a URL with embedded credentials.
USERINFO = re.compile(r"//\S*@")
# Configuration subsystems that the `config` export skips, because the `ldap` and `openid` modules
# manage them.
OTHER_KINDS = frozenset(("identity_ldap", "identity_openid"))

_WEBHOOK = {
    "enable": "off",
    "batch_size": "1",
    "queue_size": "100000",
    "max_retry": "0",
    "retry_interval": "3s",
    "http_timeout": "5s",
}
_KAFKA = {
    "enable": "off",
    "sasl_mechanism": "plain",
    "tls_client_auth": "0",
    "sasl": "off",
    "tls": "off",
    "tls_skip_verify": "off",
}
_NOTIFY = {"enable": "off", "queue_limit": "0"}
_DATABASE = {**_NOTIFY, "format": "namespace"}
# Defaults that MinIO's help API (help-config-kv) does not report: subsystem -> key -> value. A key
# that has no default here or in the help API defaults to "".
DEFAULTS: dict[str, dict[str, str]] = {
    "api": {"requests_max": "0", "replication_max_lrg_workers": "10", "gzip_objects": "off"},
    "audit_kafka": {**_KAFKA, "queue_size": "100000"},
    "audit_webhook": _WEBHOOK,
    "batch": {
        "replication_workers_wait": "0ms",
        "keyrotation_workers_wait": "0ms",
        "expiration_workers_wait": "0ms",
    },
    "browser": {"hsts_seconds": "0", "hsts_include_subdomains": "off", "hsts_preload": "off"},
    "callhome": {"enable": "off", "frequency": "24h"},
    "compression": {
        "enable": "off",
        "allow_encryption": "off",
        "extensions": ".txt,.log,.csv,.json,.tar,.xml,.bin",
        "mime_types": "text/*,application/json,application/xml,binary/octet-stream",
    },
    "drive": {"max_timeout": "30s"},
    "etcd": {"coredns_path": "/skydns"},
    "heal": {"bitrotscan": "off", "max_sleep": "250ms", "max_io": "100"},
    "identity_ldap": {"tls_skip_verify": "off", "server_insecure": "off", "server_starttls": "off"},
    "identity_openid": {"claim_name": "policy", "redirect_uri_dynamic": "off"},
    "identity_tls": {"skip_verify": "off"},
    "ilm": {"transition_workers": "100", "expiration_workers": "100"},
    "lambda_webhook": {"enable": "off"},
    "logger_webhook": _WEBHOOK,
    "notify_amqp": {
        **_NOTIFY,
        "delivery_mode": "0",
        **dict.fromkeys(
            ("mandatory", "durable", "no_wait", "internal", "auto_deleted", "publisher_confirms"),
            "off",
        ),
    },
    "notify_elasticsearch": _DATABASE,
    "notify_kafka": {**_NOTIFY, **_KAFKA, "batch_size": "0", "batch_commit_timeout": "0s"},
    "notify_mqtt": {**_NOTIFY, "qos": "0", "keep_alive_interval": "0s", "reconnect_interval": "0s"},
    "notify_mysql": {**_DATABASE, "max_open_connections": "2"},
    "notify_nats": {
        **_NOTIFY,
        "ping_interval": "0",
        "streaming_max_pub_acks_in_flight": "0",
        **dict.fromkeys(
            ("tls", "tls_skip_verify", "jetstream", "streaming", "streaming_async"), "off"
        ),
    },
    "notify_nsq": {**_NOTIFY, "tls": "off", "tls_skip_verify": "off"},
    "notify_postgres": {**_DATABASE, "max_open_connections": "2"},
    "notify_redis": _DATABASE,
    "notify_webhook": _NOTIFY,
    "policy_plugin": {"enable_http2": "off"},
    "scanner": {
        "speed": "default",
        "alert_excess_versions": "100",
        "alert_excess_folders": "50000",
    },
    "storage_class": {"rrs": "EC:1", "optimize": "availability"},
}
_ON, _OFF = ("1", "t", "true", "on", "enabled"), ("0", "f", "false", "off", "disabled")
_UNITS = {
    "ns": 1,
    "us": 10**3,
    "µs": 10**3,
    "ms": 10**6,
    "s": 10**9,
    "m": 60 * 10**9,
    "h": 3600 * 10**9,
}
_SPAN = re.compile(r"(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)")


@dataclass(frozen=True)
class Help:
    """The types and defaults of a configuration subsystem's keys, from MinIO's help API.

    targets: whether the subsystem supports named targets, such as notify_webhook:app.
    """

    types: Mapping[str, str]
    defaults: Mapping[str, str]
    targets: bool

    def default(self, key: str) -> str:
        return self.defaults.get(key, "")

    def same(self, key: str, one: str, other: str) -> bool:
        """Whether two strings are equivalent values for this key, such as 60s and 1m."""
        kind = "on|off" if key == "enable" else self.types.get(key, "")
        return meaning(kind, one) == meaning(kind, other)


def meaning(kind: str, value: str) -> Any:
    """Parse a configuration value, so that equivalent values such as 60s and 1m compare equal.

    kind: the key's type from MinIO's help API.
    """
    text = value.strip()
    if kind in ("on|off", "boolean", "bool"):
        return "on" if text.lower() in _ON else "off" if text.lower() in _OFF else text
    if kind == "duration" and text and _SPAN.sub("", text) == "":
        return sum(Decimal(number) * _UNITS[unit] for number, unit in _SPAN.findall(text))
    if kind == "duration" and text == "0":
        return Decimal(0)
    if kind in ("number", "int") and re.fullmatch(r"-?\d+", text):
        return int(text)
    if kind == "csv":
        return [item.strip() for item in text.split(",")]
    return value
