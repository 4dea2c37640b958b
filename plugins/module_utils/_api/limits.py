# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Size and count limits that MinIO enforces, each with the MinIO source file that sets it.

Byte limits count UTF-8 bytes, as the server does. Source paths refer to the MinIO server unless
they name another repository.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Limit:
    """A size or count limit of MinIO. `source` names the upstream file that sets the limit."""

    what: str
    unit: str
    least: int
    most: int | None
    source: str

    def problem(self, measured: str | bytes | int) -> str | None:
        """Return an error if the value is outside this limit, else None.

        measured: a count, or a string or bytes whose length is checked.
        """
        count = measured
        if isinstance(count, str):
            count = count.encode() if self.unit == "bytes" else count
        size = count if isinstance(count, int) else len(count)
        if self.least <= size and (self.most is None or size <= self.most):
            return None
        span = f"{self.least} to {self.most}" if self.least else f"at most {self.most}"
        if self.most is None:
            span = f"at least {self.least}"
        return f"{self.what} must have {span} {self.unit}, not {size}"


_AUTH, _MADMIN = "internal/auth/credentials.go", "madmin-go, user-commands.go"
_TAGS, _STORED = "minio-go, pkg/tags/tags.go", "cmd/xl-storage.go"

# The server holds counts, sizes and nanoseconds in 64 bits with a sign.
LARGEST = 2**63 - 1

# -- identities ------------------------------------------------------------------------------------

POLICY = Limit("a policy", "bytes", 0, 20 * 1024, "cmd/bucket-policy-handlers.go")
# Length limits for the names of policies, users and groups. MinIO stores a name as a file path, so
# the limit applies to each part between slashes. Group names must be shorter, because MinIO appends
# a longer suffix to them.
NAMES = {
    "policy": Limit("a policy name", "bytes", 1, 255, _STORED),
    "user": Limit("a user name", "bytes", 1, 255, _STORED),
    "group": Limit("a group name", "bytes", 1, 250, _STORED),
}
USER_NAME = Limit("a user name", "bytes", 3, None, _AUTH)
USER_SECRET = Limit("the secret key of a user", "bytes", 8, None, _AUTH)
ACCOUNT_KEY = Limit("the access key of a service account", "bytes", 3, 20, _AUTH)
ACCOUNT_SECRET = Limit("the secret key of a service account", "bytes", 8, 40, _AUTH)
ACCOUNT_NAME = Limit("the name of a service account", "bytes", 0, 32, _MADMIN)
ACCOUNT_DESCRIPTION = Limit("the description of a service account", "bytes", 0, 256, _MADMIN)
ACCOUNT_POLICY = Limit("the policy of a service account", "bytes", 0, 4096, "cmd/iam.go")

# -- buckets ---------------------------------------------------------------------------------------

TAGS = Limit("a bucket", "tags", 0, 50, _TAGS)
TAG_KEY = Limit("a tag key", "characters", 1, 128, _TAGS)
TAG_VALUE = Limit("a tag value", "characters", 0, 256, _TAGS)
RULE_ID = Limit("a rule id", "bytes", 0, 255, "internal/bucket/lifecycle/rule.go")
LIFECYCLE = Limit(
    "a lifecycle configuration", "rules", 0, 1000, "internal/bucket/lifecycle/lifecycle.go"
)
REPLICATION = Limit(
    "a replication configuration", "rules", 0, 1000, "internal/bucket/replication/replication.go"
)
CORS = Limit("cors", "rules", 0, 100, "minio/pkg, cors/cors.go")
CORS_SIZE = Limit("the CORS configuration as XML", "bytes", 0, 64 * 1024, "cmd/bucket-cors.go")
EXCLUDED = Limit(
    "versioning_excluded_prefixes", "items", 0, 10, "internal/bucket/versioning/versioning.go"
)
# From one day more, a time.Duration overflows in lifecycle.go without the patch checked-numbers.
LIFECYCLE_DAYS = 106750
RETENTION = {
    "days": Limit("a retention period", "days", 1, 36500, "internal/bucket/object/lock/lock.go"),
    "years": Limit("a retention period", "years", 1, 100, "internal/bucket/object/lock/lock.go"),
}
