# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a client needs to reach a cluster, on loopback or on hosts."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import boto3
from botocore.config import Config

# The root account of the servers on loopback.
ROOT_USER = ACCESS_KEY, SECRET_KEY = "rootadmin", "a-root-secret-nobody-may-see"
# For `retries` of a client that must not hide a failure.
NO_RETRIES = {"total_max_attempts": 1}


@dataclass
class Endpoint:
    """The URL of a node or load balancer, an account, and the path of the CA certificate."""

    url: str
    access_key: str = ACCESS_KEY
    secret_key: str = SECRET_KEY
    ca: str | None = None
    region: str = "us-east-1"

    def boto3(
        self, access_key: str = "", secret_key: str = "", *, service: str = "s3", **config: Any
    ) -> Any:
        """Return a client, by default for the endpoint's account. `config` goes to botocore's Config."""
        return boto3.client(
            service,
            endpoint_url=self.url,
            aws_access_key_id=access_key or self.access_key,
            aws_secret_access_key=secret_key or self.secret_key,
            region_name=self.region,
            verify=self.ca,
            config=Config(**config),
        )
