# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of a bucket: versioning, locks, encryption, replication and Deny statements."""

from __future__ import annotations

import random
from typing import Any, NamedTuple

ARN = "arn:aws:s3:::"
KMS_KEY = "test"
SSE = "s3:x-amz-server-side-encryption"
KEYS = ("a.bin", "b.bin", "log.txt", "dir/ü +.txt", "kept/a.bin", "kept/b.txt")
# "default" is the bucket's default encryption, so its uploads have no header.
ENCRYPTION: dict[str, dict[str, str]] = {
    "none": {},
    "default": {},
    "s3": {"ServerSideEncryption": "AES256"},
    "kms": {"ServerSideEncryption": "aws:kms", "SSEKMSKeyId": KMS_KEY},
    "customer": {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32},
}


class Deny(NamedTuple):
    """A statement. `encryption` lists the kinds that obey it. The steps avoid what else it forbids."""

    actions: str
    condition: dict[str, Any] | None = None
    resources: tuple[str, ...] = ("/*",)
    encryption: tuple[str, ...] = tuple(ENCRYPTION)


DENIES = {
    "unencrypted uploads": Deny("PutObject", {"Null": {SSE: "true"}}, encryption=("s3", "kms")),
    "other than SSE-KMS": Deny("PutObject", {"StringNotEquals": {SSE: "aws:kms"}}, encryption=("kms",)),
    "other KMS keys": Deny("PutObject", {"StringNotEquals": {f"{SSE}-aws-kms-key-id": KMS_KEY}}, encryption=("kms",)),
    "SSE-C": Deny("PutObject", {"Null": {f"{SSE}-customer-algorithm": "false"}}, encryption=("none", "default", "s3", "kms")),
    "untagged uploads": Deny("PutObject", {"Null": {"s3:RequestObjectTag/team": "true"}}),
    "executables": Deny("PutObject", resources=("/*.exe",)),
    "deletes of versions": Deny("DeleteObjectVersion"),
    "deletes in kept/": Deny("DeleteObject", resources=("/kept/*",)),
    "removal of tags": Deny("DeleteObjectTagging"),
    "bypass of governance": Deny("BypassGovernanceRetention"),
    "long retention": Deny("PutObjectRetention", {"NumericGreaterThan": {"s3:object-lock-remaining-retention-days": "400"}}),
    "plain HTTP": Deny("*", {"Bool": {"aws:SecureTransport": "false"}}, ("", "/*")),
    "other networks": Deny("*", {"NotIpAddress": {"aws:SourceIp": "127.0.0.0/8"}}, ("", "/*")),
    "changes of the bucket": Deny("DeleteBucket PutLifecycleConfiguration", resources=("",)),
}  # fmt: skip


class Story(NamedTuple):
    """versioning: off, enabled, suspended (after some rounds), locked, or retained (locked, with a default retention).

    policy: where the Deny statements stand on both sites, in the "bucket" policy or in the "iam" policy of the user.
    steps: the names of the only steps that the clients take.
    """

    seed: int
    versioning: str = "off"
    replicated: bool = False
    encryption: str = "none"
    denies: tuple[str, ...] = ()
    policy: str = "bucket"
    quota: bool = False
    steps: tuple[str, ...] = ()

    @property
    def locked(self) -> bool:
        return self.versioning in ("locked", "retained")

    def statements(self, bucket: str) -> list[dict[str, Any]]:
        return [
            {
                "Effect": "Deny",
                "Action": [f"s3:{action}" for action in deny.actions.split()],
                "Resource": [ARN + bucket + resource for resource in deny.resources],
                **({"Condition": deny.condition} if deny.condition else {}),
                **({"Principal": "*"} if self.policy == "bucket" else {}),
            }
            for deny in map(DENIES.__getitem__, self.denies)
        ]


def draw(seed: int, count: int) -> list[Story]:
    """Return random stories. Any five in a row have each kind of versioning and of encryption."""
    chance, stories = random.Random(seed), []
    kinds = chance.sample(("off", "enabled", "suspended", "locked", "retained"), 5)
    for number in range(count):
        if number % 5 == 0:
            encryptions = chance.sample(list(ENCRYPTION), 5)
        versioning, encryption = kinds[number % 5], encryptions[number % 5]
        obeyed = [name for name, deny in DENIES.items() if encryption in deny.encryption]
        stories.append(
            Story(
                seed=chance.randrange(10**6),
                versioning=versioning,
                replicated=versioning not in ("off", "suspended") and chance.random() < 0.9,
                encryption=encryption,
                denies=tuple(name for name in obeyed if chance.random() < 0.4),
                policy=chance.choice(("bucket", "iam")),
                quota=chance.random() < 0.8,
            )
        )
    return stories
