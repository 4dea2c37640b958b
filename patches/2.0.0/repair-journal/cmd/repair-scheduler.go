// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	repairWorkers = 8
	repairTick    = 500 * time.Millisecond
	// So many tries with all drives show that an object is lost.
	repairTries = 3
	// The pause for what waits for a drive, or is lost. A change of the drives ends it.
	repairLongPause = 10 * time.Minute
	// After so many tries with all drives, which take a minute, a repair no longer blocks maintenance.
	repairStuckTries = 7
	// The same for an object that stays locked, such as by overlapping downloads.
	repairStuckLocked = 30 * time.Minute
	// More stuck repairs than this are the fault of a whole drive, and stay pending.
	repairStuckLimit = 100
	// A queue with more entries than this is swept only after that interval, or a change of the drives.
	repairSweepSize     = 1000
	repairSweepInterval = time.Minute
)

// The letters of driveStates.
const (
	driveAway    = "-"
	driveHealing = "h"
	driveReady   = "+"
)

// driveStates has one letter for each drive of the cluster.
func (z *erasureServerPools) driveStates(ctx context.Context) string {
	var disks []StorageAPI
	for _, set := range z.setsFor(minioMetaBucket, "") {
		disks = append(disks, set.getDisks()...)
	}
	var states strings.Builder
	for _, info := range getDiskInfos(ctx, disks...) {
		switch {
		case info == nil:
			states.WriteString(driveAway)
		case info.Healing:
			states.WriteString(driveHealing)
		default:
			states.WriteString(driveReady)
		}
	}
	return states.String()
}

// drivesAway counts the drives of one set that these states show as away.
func (z *erasureServerPools) drivesAway(wanted *erasureObjects, states string) int {
	for _, set := range z.setsFor(minioMetaBucket, "") {
		if set == wanted {
			return strings.Count(states[:set.setDriveCount], driveAway)
		}
		states = states[set.setDriveCount:]
	}
	return 0
}

// run repairs what is queued, as soon as the drives allow it.
func (q *repairQueue) run(ctx context.Context, z *erasureServerPools) {
	if q.blank && inNewPool(q.journal.drives) {
		q.compareOnlySettings()
	} else if q.blank {
		globalBacklog.searchAll()
	}
	go q.readMarker(ctx, z)
	// Comparisons have workers of their own: they take long, and wait for the others.
	objects, prefixes := make(chan struct{}, repairWorkers), make(chan struct{}, 2)
	var compacted time.Time
	var written uint64
	for ; ctx.Err() == nil; time.Sleep(repairTick) {
		if now := q.journal.written(); compacted.IsZero() || now > written && time.Since(compacted) > time.Minute && q.status().pending+globalBacklog.length() < 1000 {
			compacted, written = time.Now(), q.journal.compact()
		}
		status := q.status()
		if !status.unsure {
			q.journal.marker.clear(ctx, z, q.journal.written())
		}
		if status.pending+status.failed == 0 {
			continue
		}
		drives := z.driveStates(ctx)
		if strings.Contains(drives, driveAway) {
			q.transfers.driveIsAway(time.Now())
		}
		for _, key := range q.due(drives) {
			workers := objects
			if key.scope == repairPrefix {
				if workers = prefixes; len(workers) == cap(workers) {
					continue
				}
			}
			workers <- struct{}{}
			settle, changed := q.start(key, drives)
			go func() {
				defer func() { <-workers }()
				settle(z.repair(ctx, key, changed && !strings.Contains(drives, driveHealing), drives))
			}()
		}
	}
}

// readMarker finds out whether the journal was complete when this node stopped.
func (q *repairQueue) readMarker(ctx context.Context, z *erasureServerPools) {
	for ; ctx.Err() == nil; time.Sleep(time.Second) {
		err := checkConfig(ctx, z, q.journal.marker.name)
		if err == nil {
			q.add(repairKey{scope: repairPrefix})
			globalBacklog.searchAll()
			q.journal.marker.set(q.journal.compact())
		} else if !errors.Is(err, errConfigNotFound) {
			continue
		}
		q.mu.Lock()
		q.unsure = false
		q.mu.Unlock()
		return
	}
}

// sweep finds the oldest pending repair, and the entries that are due before the next sweep. The
// caller holds mu.
func (q *repairQueue) sweep(drives string, now time.Time) {
	q.oldest, q.sweptDrives, q.nextSweep = now, drives, now.Add(repairSweepInterval)
	q.soon = make(map[repairKey]*repairEntry)
	for key, entry := range q.entries {
		if entry.state == repairPending && entry.since.Before(q.oldest) {
			q.oldest = entry.since
		}
		if entry.dueAt(drives, q.nextSweep) {
			q.soon[key] = entry
		}
	}
}

func (e *repairEntry) dueAt(drives string, when time.Time) bool {
	return e.state != repairNotNeeded && !e.running && (e.drives != drives || !e.dormant && !when.Before(e.next))
}

// due lists what is worth a try now: buckets first, then settings, then objects.
func (q *repairQueue) due(drives string) []repairKey {
	q.mu.Lock()
	defer q.mu.Unlock()
	var buckets, settings, objects []repairKey
	now := time.Now()
	if len(q.entries) <= repairSweepSize || drives != q.sweptDrives || now.After(q.nextSweep) {
		q.sweep(drives, now)
	}
	for key, entry := range q.soon {
		switch {
		case !entry.dueAt(drives, q.nextSweep):
			delete(q.soon, key)
		case !entry.dueAt(drives, now):
		case key.scope == repairBucket:
			buckets = append(buckets, key)
		case key.bucket == minioMetaBucket:
			settings = append(settings, key)
		case len(objects) < 5000:
			objects = append(objects, key)
		}
	}
	return slices.Concat(buckets, settings, objects)
}

// fail reports a repair as failed. It is still retried. The caller holds mu, as for markStuck.
func (q *repairQueue) fail(key repairKey, entry *repairEntry, state repairState, err error) {
	if entry.state != state {
		healingLogIf(GlobalContext, fmt.Errorf("%s/%s cannot be repaired: %w", key.bucket, decodeDirObject(key.object), err))
	}
	q.setState(entry, state)
	entry.failure = newRepairFailure(key, err)
}

// markStuck lets maintenance go on without a repair. A comparison stays pending, since it stands
// for any number of objects.
func (q *repairQueue) markStuck(key repairKey, entry *repairEntry, drives string, err error) {
	room := entry.state == repairStuck || q.counts[repairStuck] < repairStuckLimit
	if room && key.scope != repairPrefix && strings.Trim(drives, driveReady) == "" {
		q.fail(key, entry, repairStuck, err)
	}
}

// start marks a repair as running, and returns the function that takes its result.
func (q *repairQueue) start(key repairKey, drives string) (settle func(error), changed bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	entry := q.entries[key]
	misses, began := entry.misses, time.Now()
	if entry.drives != drives {
		entry.tries, entry.first = 0, time.Now()
	}
	entry.running, entry.dormant, entry.drives = true, false, drives
	return func(err error) {
		q.mu.Lock()
		defer q.mu.Unlock()
		entry.running, q.soon[key] = false, entry
		pause := time.Second << min(entry.tries, 5)
		switch {
		case err == nil && entry.misses == misses:
			entry.changed = false
			q.setState(entry, repairNotNeeded)
			q.release(key, entry)
		case err == nil:
			entry.tries, entry.first, pause = 0, time.Now(), 0
			q.setState(entry, repairPending)
		case errors.Is(err, errRepairBusy):
			pause = time.Second
			if entry.state == repairPending && time.Since(entry.first) > repairStuckLocked {
				q.markStuck(key, entry, drives, err)
			}
		case err == errRepairAway && entry.misses == misses:
			entry.dormant, entry.tries = true, 0
			entry.agreed, entry.unchecked = drives, time.Time{}
			pause = repairLongPause
		case err == errRepairAway:
			entry.agreed, entry.unchecked = drives, began
			entry.tries, pause = 0, time.Second
		case errors.Is(err, errRepairWaits) && strings.Trim(drives, driveReady) != "":
			// The drives that answer may still be repaired.
			if entry.tries++; entry.tries >= repairTries || !key.namesObject() {
				pause = repairLongPause
			}
		case errors.Is(err, errRepairLost) && (entry.tries >= repairTries-1 || entry.state == repairFailed):
			q.fail(key, entry, repairFailed, err)
			pause = repairLongPause
		default:
			if entry.tries++; entry.tries >= repairStuckTries {
				q.markStuck(key, entry, drives, err)
			}
			if entry.tries > repairTries && entry.state == repairPending {
				storageLogOnceIf(GlobalContext, fmt.Errorf("the repair of %s/%s will be retried: %w", key.bucket, decodeDirObject(key.object), err), "repair-"+key.bucket)
			}
		}
		entry.next = time.Now().Add(pause)
	}, entry.changed
}
