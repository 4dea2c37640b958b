# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bucket and cluster settings that must survive every fault and maintenance procedure on every node."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

# The MinIO config setting that is set before each fault and checked afterwards. No other test uses it.
SUBSYSTEM, KEY, VALUE = "scanner", "delay", "11"


class Settings:
    """Creates bucket and server settings, and later checks that every node still has them. `clients` maps each node to a boto3 client."""

    def __init__(self, clients: dict[str, Any], mc: Callable[..., Any], bucket: str) -> None:
        self.clients, self.mc, self.bucket = clients, mc, bucket
        client = next(iter(clients.values()))
        statement = {
            "Effect": "Allow",
            "Principal": "*",
            "Action": "s3:GetObject",
            "Resource": f"arn:aws:s3:::{bucket}/*",
        }
        rule = {
            "ID": "old",
            "Status": "Enabled",
            "Filter": {"Prefix": ""},
            "NoncurrentVersionExpiration": {"NoncurrentDays": 30},
        }
        client.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
        client.put_bucket_policy(
            Bucket=bucket, Policy=json.dumps({"Version": "2012-10-17", "Statement": [statement]})
        )
        client.put_bucket_lifecycle_configuration(
            Bucket=bucket, LifecycleConfiguration={"Rules": [rule]}
        )
        client.put_bucket_tagging(
            Bucket=bucket, Tagging={"TagSet": [{"Key": "team", "Value": "ocr"}]}
        )
        mc("admin", "config", "set", "oracle1", SUBSYSTEM, f"{KEY}={VALUE}")
        self.before = self._read(client)
        assert self.lost() == []

    def lost(self) -> list[str]:
        """Return a message for each setting that a node no longer reports as it was created."""
        found = [
            f"{node}: {name} of {self.bucket} is {now!r}, was {self.before[name]!r}"
            for node, client in self.clients.items()
            for name, now in self._read(client).items()
            if now != self.before[name]
        ]
        config = "".join(str(self.mc("admin", "config", "get", "oracle1", SUBSYSTEM)).split())
        return (
            found
            if f'"key":"{KEY}","value":"{VALUE}"' in config
            else [*found, f"the cluster's {SUBSYSTEM} {KEY} is not {VALUE}"]
        )

    def _read(self, client: Any) -> dict[str, Any]:
        """Return the bucket's settings as one node reports them. A setting that cannot be read has the S3 error code as its value."""
        found = {}
        for name in ("versioning", "policy", "lifecycle_configuration", "tagging"):
            try:
                answer = getattr(client, f"get_bucket_{name}")(Bucket=self.bucket)
                answer.pop("ResponseMetadata")
            except client.exceptions.ClientError as error:
                answer = error.response["Error"]["Code"]
            found[name] = answer
        return found
