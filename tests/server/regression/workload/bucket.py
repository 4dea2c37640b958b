# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A story's bucket on both sites, the versions that it must have, and the comparison."""

from __future__ import annotations

import datetime
import random
from dataclasses import dataclass, field
from typing import Any

from botocore.exceptions import ClientError

from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import add_policy, document
from tests.server.regression.test_quotas import limit
from tests.support.endpoint import NO_RETRIES
from tests.support.nodes import Nodes
from tests.support.replicas import replicate
from tests.support.s3 import DEFAULT_RETENTION, VERSIONING, must
from tests.support.waiting import eventually

from .story import ARN, ENCRYPTION, KEYS, Story

DAY = datetime.timedelta(days=1)
START = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
DEFAULT_ENCRYPTION = (
    b"<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
    b"</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"
)


@dataclass(frozen=True)
class Version:
    """A delete marker has no label. `retention` is a mode and the days from START."""

    id: str
    label: str = ""
    body: bytes = field(default=b"", repr=False)
    encryption: str = ""
    tags: tuple[tuple[str, str], ...] = ()
    hold: bool = False
    retention: tuple[str, int] | None = None


def size(versions: list[Version]) -> int:
    return sum(len(version.body) for version in versions)


class Bucket:
    """`versions` is the model: each key's versions, oldest first."""

    def __init__(self, story: Story, source: Nodes, replica: Nodes) -> None:
        self.story, self.random = story, random.Random(story.seed)
        self.sites = [source, replica] if story.replicated else [source]
        self.versioning = "" if story.versioning == "off" else "Enabled"
        self.path = source.bucket(bool(self.versioning), story.locked)
        self.name, self.quota = self.path[1:], 0
        self.versions: dict[str, list[Version]] = {key: [] for key in KEYS}
        self.history: dict[str, list[str]] = {key: [] for key in KEYS}
        self.customer_key = ENCRYPTION["customer"] if story.encryption == "customer" else {}
        for site in self.sites:
            self._add_user(site)
        if story.replicated:
            account = self.name, SECRET
            replicate(
                source, replica, self.path, story.locked, options=["--insecure"], keys=account
            )
        for site in self.sites:
            self._configure(site)
        # For each node of the source: root and the user.
        self.clients = [
            source.endpoint(node).boto3(*account, retries=NO_RETRIES)
            for node in source.all
            for account in ((), (self.name, SECRET))
        ]
        self.replica = replica.s3() if story.replicated else None

    def _add_user(self, site: Nodes) -> None:
        """The user has the bucket's name. On the replica, it is the account of the replication."""
        resources = [ARN + self.name, f"{ARN}{self.name}/*"]
        allow = {"Effect": "Allow", "Action": ["s3:*"], "Resource": resources}
        denies = self.story.statements(self.name) if self.story.policy == "iam" else []
        must(add_policy(site, self.name, document(allow, *denies)))
        add_user(site, self.name)
        attach(site, self.name, self.name)

    def _configure(self, site: Nodes) -> None:
        if self.story.versioning == "retained":
            must(site.set(1, self.path, "object-lock", DEFAULT_RETENTION))
        if self.story.encryption == "default":
            must(site.set(1, self.path, "encryption", DEFAULT_ENCRYPTION))
        if self.story.denies and self.story.policy == "bucket":
            must(site.set(1, self.path, "policy", document(*self.story.statements(self.name))))

    def suspend(self) -> None:
        must(self.sites[0].set(1, self.path, "versioning", VERSIONING % b"Suspended"))
        self.versioning = "Suspended"

    def used(self) -> int:
        return sum(map(size, self.versions.values()))

    def make_room(self, growth: int) -> None:
        """Raise the quota on both sites, if necessary, so that this growth fits with one byte to spare."""
        if self.story.quota and self.used() + growth >= self.quota:
            self.quota = self.used() + growth + 1
            for site in self.sites:
                limit(site, self.path, self.quota)

    def at(self, key: str, version: str = "") -> dict[str, str]:
        return {"Bucket": self.name, "Key": key, **({"VersionId": version} if version else {})}

    def read(self, s3: Any, key: str, version: str = "") -> Version:
        got = s3.get_object(**self.at(key, version), **self.customer_key)
        body, until = got["Body"].read(), got.get("ObjectLockRetainUntilDate")
        tags = s3.get_object_tagging(**self.at(key, version))["TagSet"]
        return Version(
            got.get("VersionId", "null"),
            got["Metadata"].get("label", "none"),
            body,
            "customer" if "SSECustomerAlgorithm" in got else got.get("ServerSideEncryption", ""),
            tuple(sorted((tag["Key"], tag["Value"]) for tag in tags)),
            got.get("ObjectLockLegalHoldStatus") == "ON",
            until and (got["ObjectLockMode"], round((until - START) / DAY)),
        )

    def observe(self, s3: Any, key: str) -> list[Version]:
        page = s3.list_object_versions(Bucket=self.name, Prefix=key)
        listed = [*page.get("Versions", ()), *page.get("DeleteMarkers", ())]
        return [
            self.read(s3, key, entry["VersionId"])
            if "Size" in entry
            else Version(entry["VersionId"])
            for entry in sorted(reversed(listed), key=lambda entry: entry["LastModified"])
        ]

    def check_current(self, s3: Any, key: str) -> None:
        wanted = next((version for version in self.versions[key][-1:] if version.label), None)
        try:
            found = self.read(s3, key)
        except ClientError as error:
            if error.response["Error"]["Code"] != "NoSuchKey":
                raise
            found = None
        assert found == wanted, f"a read gives {found}, not {wanted}"

    def _difference(self, s3: Any, key: str) -> str:
        try:
            found, wanted = self.observe(s3, key), self.versions[key]
        except ClientError as error:
            return f"gives {error}"
        if found == wanted:
            return ""
        lacks, has = [v for v in wanted if v not in found], [v for v in found if v not in wanted]
        return f"lacks {lacks} and has {has}" if lacks or has else f"has the order {found}"

    def compare(self, key: str, seconds: float) -> None:
        """The source must equal the model at once, and the replica within these seconds."""
        difference = self._difference(self.random.choice(self.clients), key)
        assert not difference, f"the source {difference}"
        if self.replica and not eventually(
            lambda: not self._difference(self.replica, key), seconds
        ):
            raise AssertionError(f"the replica {self._difference(self.replica, key)}")
