// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"maps"
	"time"

	"github.com/minio/minio/internal/dsync"
)

// Lockers keep no queue: a writer asks again and again, and readers that overlap would keep it out
// for good. So a locker refuses new readers until those that hold the lock have left.
const (
	// Until a writer has waited so long, readers go first.
	writerPatience = 250 * time.Millisecond
	// Readers are refused for so long after the writer's last attempt. Nobody is refused behind a
	// reader that is older than this: it may be a slow download, or wait for a second lock of its key.
	writerTurn = 2 * time.Second
	// A writer that has not asked for so long has given up. It pauses for five seconds at most.
	writerGone = 6 * time.Second
)

// waitingWriter has the times of the first and the last attempt that readers have made fail.
type waitingWriter struct{ first, last time.Time }

// waitingWriters is by resource. The locker's mutex guards it.
type waitingWriters map[string]waitingWriter

// drainsSoon says whether all holders of a lock are recent readers. The first is the oldest.
func drainsSoon(holders []lockRequesterInfo, now time.Time) bool {
	return len(holders) == 0 || !holders[0].Writer && now.UnixNano()-holders[0].Timestamp < int64(writerTurn)
}

// noteRefusedWriter does nothing if the writer would not get all its resources even without new readers.
func (l *localLocker) noteRefusedWriter(resources []string, now time.Time) {
	for _, resource := range resources {
		if !drainsSoon(l.lockMap[resource], now) {
			return
		}
	}
	for _, resource := range resources {
		if len(l.lockMap[resource]) == 0 {
			continue
		}
		if l.waiting == nil {
			l.waiting = waitingWriters{}
		}
		writer := l.waiting[resource]
		if now.Sub(writer.last) > writerGone {
			writer.first = now
		}
		writer.last = now
		l.waiting[resource] = writer
	}
}

// isWritersTurn says whether a new reader has to wait.
func (l *localLocker) isWritersTurn(resource string, now time.Time) bool {
	writer, waits := l.waiting[resource]
	return waits && writer.last.Sub(writer.first) >= writerPatience && now.Sub(writer.last) < writerTurn &&
		drainsSoon(l.lockMap[resource], now)
}

// endTurn lets readers in again after a write. A writer that has missed its quorum keeps its turn,
// or else readers could move back and forth between two halves of the lockers.
func (w waitingWriters) endTurn(resource string, unlock dsync.LockArgs) {
	if unlock.Source != dsync.NoQuorum {
		delete(w, resource)
	}
}

func (w waitingWriters) forgetGone(now time.Time) {
	maps.DeleteFunc(w, func(_ string, writer waitingWriter) bool { return now.Sub(writer.last) > writerGone })
}
