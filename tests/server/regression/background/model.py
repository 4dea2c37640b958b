# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The versions that a bucket must hold, by the semantics of S3."""

from __future__ import annotations

from dataclasses import dataclass, field

NULL = "null"
# The lifecycle rules never change. A version becomes due by getting one of these tags.
TRANSITION, EXPIRE, EXPIRE_NONCURRENT = "transition", "expire", "expire-noncurrent"
# Under this prefix, a delete marker without versions expires.
SCRATCH = "scratch/"


@dataclass(frozen=True)
class Content:
    """Everything that a client reads of a version."""

    body: bytes
    tags: frozenset[str] = frozenset()
    metadata: str = ""
    hold: bool = False
    retention: str = ""
    encryption: str = ""
    etag: str = ""
    checksum: str = ""


@dataclass(eq=False)
class Version:
    """A delete marker has no content. Its `id` is empty until the server has chosen one."""

    key: str
    id: str = ""
    content: Content | None = None
    backdated: bool = False

    def tagged(self, tag: str) -> bool:
        return self.content is not None and tag in self.content.tags

    @property
    def locked(self) -> bool:
        return self.content is not None and (self.content.hold or bool(self.content.retention))


@dataclass(eq=False)
class Bucket:
    """`versioning` is empty, Enabled or Suspended. `versions` has the newest first."""

    path: str
    versioning: str = ""
    object_lock: bool = False
    encryption: str = ""
    versions: list[Version] = field(default_factory=list)

    def history(self, key: str) -> list[Version]:
        return [version for version in self.versions if version.key == key]

    def objects(self) -> list[Version]:
        return [version for version in self.versions if version.content]

    def is_current(self, version: Version) -> bool:
        return self.history(version.key)[0] is version

    def can_backdate(self, key: str) -> bool:
        """Whether a backdated write would still be the key's newest version."""
        return all(version.backdated for version in self.history(key))

    def add(self, new: Version) -> None:
        """Apply a write, or a delete without a version ID."""
        if self.versioning != "Enabled":
            new.id = NULL
            self.versions = [old for old in self.versions if (old.key, old.id) != (new.key, NULL)]
        if new.content or self.versioning:
            self.versions.insert(0, new)

    def remove(self, version: Version) -> bool:
        """Apply a delete by version ID, and return whether it is allowed."""
        if not version.locked:
            self.versions.remove(version)
        return not version.locked

    def expire_next(self) -> str:
        """Apply one due expiry and return its kind, or an empty string if none is due."""
        for version in self.versions:
            history = self.history(version.key)
            newer = history[: history.index(version)]
            if not newer and version.tagged(EXPIRE):
                self.add(Version(version.key))
                return "expiry"
            if newer and newer[-1].backdated and version.tagged(EXPIRE_NONCURRENT):
                if self.remove(version):
                    return "noncurrent expiry"
            if len(history) == 1 and not version.content and version.key.startswith(SCRATCH):
                self.remove(version)
                return "delete marker expiry"
        return ""
