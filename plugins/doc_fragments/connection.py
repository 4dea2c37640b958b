# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations


class ModuleDocFragment:
    """Connection options shared by all API modules.

    The argument spec is in plugins/module_utils/_api/connection.py.
    """

    DOCUMENTATION = r"""
options:
  endpoint:
    description:
      - URL of the server or its load balancer, such as V(https://minio.example.com:9000). The
        scheme decides whether TLS is used.
      - The URL must not have a path, because the request signature covers the path.
      - For failover, give several URLs as a list or separated by commas. The next URL is tried when
        one does not respond. All URLs must point to the same cluster.
    type: list
    elements: str
    required: true
  access_key:
    description: Access key to authenticate with.
    type: str
    required: true
  secret_key:
    description: Secret key to authenticate with.
    type: str
    required: true
  session_token:
    description: Session token for temporary (STS) credentials.
    type: str
  ca_path:
    description: CA bundle, or directory of CA certificates. Defaults to the system trust store.
    type: path
  ca_content:
    description: CA certificates as PEM text, instead of O(ca_path).
    type: str
  proxy_command:
    description:
      - Command that tunnels the connection if the server is not directly reachable, like OpenSSH's
        C(ProxyCommand), for example V(ssh -W %h:%p minio1). Its standard input and output carry the
        connection. C(%h) and C(%p) are replaced with the host and port of O(endpoint).
    type: str
  validate_certs:
    description: Whether to verify the server's TLS certificate.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for a response. The connect timeout is at most 10 seconds.
    type: float
    default: 30
  retries:
    description: Number of retries when the server does not respond, is too busy or reports an
      internal error.
    type: int
    default: 4
  drill:
    description:
      - Whether the server must be a test cluster that was installed with C(minio_drill). The module
        fails for any other server, and only reads from other sites.
    type: bool
    default: false
    version_added: 2.0.0
requirements:
  - minio >= 7.2.20, < 8
notes:
  - O(endpoint), O(access_key), O(secret_key), O(session_token), O(ca_path) and O(proxy_command)
    fall back to the environment variables E(ORACLE1_MINIO_ENDPOINT), E(ORACLE1_MINIO_ACCESS_KEY),
    E(ORACLE1_MINIO_SECRET_KEY), E(ORACLE1_MINIO_SESSION_TOKEN), E(ORACLE1_MINIO_CA_PATH) and
    E(ORACLE1_MINIO_PROXY_COMMAND) on the host where the module runs.
  - To set these options once per play, put them in C(module_defaults) under
    C(group/oracle1.minio.minio). The collection's C(docs/configuration.md) has an example.
"""
