# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What surrounds a restore to an earlier time: the check of the date, and the way to undo it."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Sequence

from .._api.errors import NotPossible, Rejected
from .._engine.progress import Lines
from .._operations.rewind_times import Undo, existed
from .retrieve_bucket import Retrieval


class Earlier:
    """`steps` are planned. `undo_time` brings back the state before them."""

    def __init__(self, steps: Sequence[Retrieval]) -> None:
        self._steps, planner = steps, steps[0].planner
        self._time, self._newest = planner.wish.time, max(step.newest for step in steps)
        scope = ("", planner.path) if planner.is_key else (planner.path, "")
        self._undo = Undo(planner.bucket, self._time, *scope)
        self.undo_time = self._undo.saved or self._newest

    @property
    def is_plausible(self) -> bool:
        """Whether the path had a key at that time. To hide a new folder, its bucket is enough."""
        planner = self._steps[0].planner
        others = planner.bucket.histories() if planner.wish.hides and planner.path else ()
        return any(step.existed for step in self._steps) or any(
            existed(history, self._time) for history in others
        )

    def check(self, allow_empty: bool) -> None:
        """A wrong year would hide all keys."""
        hidden = sum(step.hiding.count for step in self._steps)
        if hidden and not allow_empty and not self.is_plausible:
            raise NotPossible(
                f"it had no object at {self._time}, so {hidden} keys would get a delete marker. "
                "Check the date. If you mean it, set allow_empty (minio_rewind_allow_empty) to true"
            )

    def begin(self, lines: Lines) -> None:
        if any(step.has_work for step in self._steps):
            self._undo.save(self.undo_time)
            more = ", and with minio_retrieve_hide_newer or delete_new set to true"
            lines.announce(
                "To undo this restore, also after an interruption, run it with the time "
                f"{self.undo_time}{'' if self._steps[0].planner.wish.hides else more}"
            )

    def end(self) -> None:
        self._undo.forget()

    def warnings(self) -> Iterator[str]:
        if self._undo.saved:
            yield (
                f"This completes an interrupted restore. Its undo_time {self._undo.saved} also "
                f"undoes what clients wrote between the runs. The time {self._newest} undoes only "
                "this run."
            )
        for step in self._steps:
            # The account need not be allowed to read the lifecycle.
            with contextlib.suppress(Rejected):
                lifecycle = step.bucket.setting("lifecycle") if step.hiding.count else None
                if lifecycle and b"<NoncurrentVersionExpiration>" in lifecycle.body:
                    yield (
                        f"Bucket {step.bucket.name} expires noncurrent versions. A key whose "
                        "version of that time has expired on all sites looks new, and gets a "
                        "delete marker. Read the list of hidden keys."
                    )
