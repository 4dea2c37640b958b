# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two times of a point-in-time restore: the one to restore, and the one that undoes it."""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
import zoneinfo
from datetime import datetime, timedelta, timezone
from email.utils import parsedate_to_datetime
from pathlib import Path

from .._api.errors import NotPossible
from .versions import Bucket, Version, served

FOLDER = "~/.cache/oracle1.minio/rewind"
_TIME = re.compile(
    r"\[?(\d+-\d+-\d+)(?: *[Tt] *| )(\d+:\d\d?)(:\d\d?)?(\.\d+)?( *)([A-Za-z]+|[+-][\d:]+)\]?"
)


def instant(written: str) -> datetime:
    """Parse a date and time with a time zone, in ISO 8601 or as `mc ls` prints it."""
    if found := _TIME.fullmatch(written.strip()):
        date, minute, second, fraction, space, zone = found.groups()
        # `mc ls` cuts off the fraction, and the version that it shows must be included.
        fraction = fraction or (".999" if second and space and ":" not in zone else ".0")
        with contextlib.suppress(ValueError, OverflowError):
            text = f"{date} {minute}{second or ':00'}{fraction}"
            local = datetime.strptime(text, "%Y-%m-%d %H:%M:%S.%f")
            if len(offsets := _offsets(zone, local)) == 1:
                return (local - (offsets.pop() or timedelta())).replace(tzinfo=timezone.utc)
    raise NotPossible(
        f"time is {written!r}; give a date, a time and a time zone that has one meaning, such as "
        "2026-01-31T13:55+01:00 or '2026-01-31 12:55:00 UTC'"
    )


def listed_time(time: datetime) -> str:
    """Format a time in UTC as listings do, which sorts as text."""
    return time.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _offsets(zone: str, local: datetime) -> set[timedelta | None]:
    """Return what a zone can mean at that time. CST, for example, is in America and in China."""
    if zone in ("Z", "UTC", "GMT"):
        return {timedelta()}
    if not zone.isalpha():
        return {datetime.strptime(zone.ljust(5, "0") if len(zone) == 3 else zone, "%z").utcoffset()}
    places = map(zoneinfo.ZoneInfo, zoneinfo.available_timezones())
    times = [local.replace(tzinfo=place, fold=fold) for place in places for fold in (0, 1)]
    return {time.utcoffset() for time in times if time.tzname() == zone}


def check_time(bucket: Bucket, when: datetime | None) -> None:
    """Fail unless the bucket has versioning, and any time is in the server's past."""
    if bucket.versioning.findtext("Status") != "Enabled":
        raise NotPossible(
            "versioning is not enabled, so what was overwritten or deleted without it is gone, "
            "and a restore would overwrite objects. Set versioning: enabled"
        )
    now = parsedate_to_datetime(bucket.client.s3("HEAD", bucket.name).headers["Date"])
    # The header has whole seconds.
    if when and when > now + timedelta(seconds=1):
        raise NotPossible(
            f"time {when.isoformat()} is in the future: the server has {now.isoformat()}. "
            "Check the time zone"
        )


def existed(history: list[Version], time: str) -> bool:
    """Whether a key could be read at that time, or it is a version's time, as in an undo."""
    then = [item for item in history if item.modified <= time and item.key[-1] != "/"]
    return bool(served(then)) or any(item.modified == time for item in history)


class Undo:
    """Keeps the undo time of a bucket's unfinished restore, for the run that completes it."""

    def __init__(self, bucket: Bucket, time: str, *scope: str) -> None:
        def name(*parts: object) -> str:
            return hashlib.sha256(repr(parts).encode()).hexdigest()[:32]

        self._time, self.saved = time, ""
        self._scope = name(list(bucket.client.connection.endpoint), bucket.name, scope)
        self._path = Path(os.path.expanduser(FOLDER), f"{self._scope}-{name(time)}")
        with contextlib.suppress(OSError):
            self.saved = self._path.read_bytes().decode()

    def save(self, time: str) -> None:
        # Without a home directory, the printed time must do.
        with contextlib.suppress(OSError):
            self._path.parent.mkdir(parents=True, exist_ok=True)
            self._path.with_suffix(".new").write_bytes(time.encode())
            self._path.with_suffix(".new").replace(self._path)

    def forget(self) -> None:
        """Forget this restore, and an unfinished one that it has undone."""
        with contextlib.suppress(OSError):
            for path in self._path.parent.glob(f"{self._scope}-*"):
                if path == self._path or path.read_bytes().decode() == self._time:
                    path.unlink()
