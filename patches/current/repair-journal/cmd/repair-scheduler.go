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

// run repairs what is queued, as soon as the drives allow it.
func (q *repairQueue) run(ctx context.Context, z *erasureServerPools) {
	go q.readMarker(ctx, z)
	// Comparisons have workers of their own: they take long, and wait for the others.
	objects, prefixes := make(chan struct{}, repairWorkers), make(chan struct{}, 2)
	var compacted time.Time
	var written uint64
	for ; ctx.Err() == nil; time.Sleep(repairTick) {
		if now := q.journal.written(); compacted.IsZero() || now > written && time.Since(compacted) > time.Minute && q.status().pending < 1000 {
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

// due lists what is worth a try now: buckets first, then settings, then objects.
func (q *repairQueue) due(drives string) []repairKey {
	q.mu.Lock()
	defer q.mu.Unlock()
	var buckets, settings, objects []repairKey
	now := time.Now()
	q.oldest = now
	for key, entry := range q.entries {
		if entry.state == repairPending && entry.since.Before(q.oldest) {
			q.oldest = entry.since
		}
		switch {
		case entry.state == repairNotNeeded || entry.running || entry.drives == drives && now.Before(entry.next):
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

// start marks a repair as running, and returns the function that takes its result.
func (q *repairQueue) start(key repairKey, drives string) (settle func(error), changed bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	entry := q.entries[key]
	misses := entry.misses
	if entry.drives != drives {
		entry.tries = 0
	}
	entry.running, entry.drives = true, drives
	return func(err error) {
		q.mu.Lock()
		defer q.mu.Unlock()
		entry.running = false
		pause := time.Second << min(entry.tries, 5)
		switch {
		case err == nil && entry.misses == misses:
			entry.changed = false
			q.setState(entry, repairNotNeeded)
			q.release(key, entry)
		case err == nil:
			pause = 0
		case errors.Is(err, errRepairBusy):
			pause = time.Second
		case errors.Is(err, errRepairWaits) && strings.Trim(drives, driveReady) != "":
			pause = repairLongPause
		case errors.Is(err, errRepairLost) && (entry.tries >= repairTries-1 || entry.state == repairFailed):
			if entry.state != repairFailed {
				healingLogIf(GlobalContext, fmt.Errorf("%s/%s cannot be repaired: %w", key.bucket, decodeDirObject(key.object), err))
			}
			q.setState(entry, repairFailed)
			pause = repairLongPause
		default:
			if entry.tries++; entry.tries > repairTries {
				healingLogOnceIf(GlobalContext, fmt.Errorf("the repair of %s/%s will be retried: %w", key.bucket, decodeDirObject(key.object), err), "repair-"+key.bucket)
			}
		}
		entry.next = time.Now().Add(pause)
	}, entry.changed
}
