# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How much the server takes: every limit that it refuses a request for, and where it says so.

A limit on bytes counts UTF-8, as the server does. Sources without a repository are the server's.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Limit:
    """What is measured, in which unit, the least and the most of it, and the source."""

    what: str
    unit: str
    least: int
    most: int | None
    source: str

    def problem(self, measured: str | bytes | int) -> str | None:
        """Why the server refuses this, if it does. A text is measured; a number is the measure."""
        count = measured
        if isinstance(count, str):
            count = count.encode() if self.unit == "bytes" else count
        size = count if isinstance(count, int) else len(count)
        if self.least <= size and (self.most is None or size <= self.most):
            return None
        span = f"{self.least} to {self.most}" if self.least else f"up to {self.most}"
        if self.most is None:
            span = f"at least {self.least}"
        return f"{self.what} has {span} {self.unit}, not {size}"


_AUTH, _MADMIN = "internal/auth/credentials.go", "madmin-go, user-commands.go"
_TAGS, _STORED = "minio-go, pkg/tags/tags.go", "cmd/xl-storage.go"

# -- identities ------------------------------------------------------------------------------------

POLICY = Limit("a policy", "bytes", 0, 20 * 1024, "cmd/bucket-policy-handlers.go")
# Between slashes. The list of a group's policies has a longer ending on the server's drives.
NAMES = {
    "policy": Limit("a policy's name", "bytes", 1, 255, _STORED),
    "user": Limit("a user's name", "bytes", 1, 255, _STORED),
    "group": Limit("a group's name", "bytes", 1, 250, _STORED),
}
USER_NAME = Limit("a user's name", "bytes", 3, None, _AUTH)
USER_SECRET = Limit("the secret key of a user", "bytes", 8, None, _AUTH)
ACCOUNT_KEY = Limit("the access key of a service account", "bytes", 3, 20, _AUTH)
ACCOUNT_SECRET = Limit("the secret key of a service account", "bytes", 8, 40, _AUTH)
ACCOUNT_NAME = Limit("the name of a service account", "bytes", 0, 32, _MADMIN)
ACCOUNT_DESCRIPTION = Limit("the description of a service account", "bytes", 0, 256, _MADMIN)
ACCOUNT_POLICY = Limit("the policy of a service account", "bytes", 0, 4096, "cmd/iam.go")

# -- buckets ---------------------------------------------------------------------------------------

TAGS = Limit("a bucket", "tags", 0, 50, _TAGS)
TAG_KEY = Limit("the key of a tag", "characters", 1, 128, _TAGS)
TAG_VALUE = Limit("the value of a tag", "characters", 0, 256, _TAGS)
RULE_ID = Limit("the id of a rule", "bytes", 0, 255, "internal/bucket/lifecycle/rule.go")
LIFECYCLE = Limit("a lifecycle", "rules", 0, 1000, "internal/bucket/lifecycle/lifecycle.go")
REPLICATION = Limit("a replication", "rules", 0, 1000, "internal/bucket/replication/replication.go")
CORS = Limit("cors", "rules", 0, 100, "minio/pkg, cors/cors.go")
CORS_SIZE = Limit("cors as XML", "bytes", 0, 64 * 1024, "cmd/bucket-cors.go")
EXCLUDED = Limit(
    "versioning_excluded_prefixes", "items", 0, 10, "internal/bucket/versioning/versioning.go"
)
RETENTION = {
    "days": Limit("a retention", "days", 1, 36500, "internal/bucket/object/lock/lock.go"),
    "years": Limit("a retention", "years", 1, 100, "internal/bucket/object/lock/lock.go"),
}
