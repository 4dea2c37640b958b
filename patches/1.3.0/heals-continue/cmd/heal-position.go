// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/minio/madmin-go/v3"
)

// healPosition says up to where an admin heal has reported its results. A client that sends one
// with the options, even an empty one, gets it with each status, and can start another heal there.
type healPosition struct {
	Bucket string `json:"bucket"`
	// The last key of each erasure set, by "pool/set". As bytes, so that JSON changes no key.
	Keys map[string][]byte `json:"keys"`
}

type healRequest struct {
	*madmin.HealOpts
	Position **healPosition `json:"position"`
}

type healSequenceKey struct{}

// resumable returns the context for the walk of a bucket, which starts at the position.
func (h *healSequence) resumable(bucket string) context.Context {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	at := h.currentStatus.Position
	if at == nil {
		return h.ctx
	}
	if at.Bucket != bucket || at.Keys == nil {
		at.Bucket, at.Keys = bucket, map[string][]byte{}
	}
	return context.WithValue(h.ctx, healSequenceKey{}, h)
}

// bucketsLeft orders the buckets by name, without those before the position.
func (h *healSequence) bucketsLeft(buckets []BucketInfo) []BucketInfo {
	at := h.currentStatus.Position
	if at == nil {
		return buckets
	}
	buckets = slices.DeleteFunc(slices.Clone(buckets), func(info BucketInfo) bool { return info.Name < at.Bucket })
	slices.SortFunc(buckets, func(a, b BucketInfo) int { return strings.Compare(a.Name, b.Name) })
	return buckets
}

type healEntryFunc = func(string, metaCacheEntry, madmin.HealScanMode) error

// fromPosition returns where this set's walk starts, and a heal that keeps the position.
func (er erasureObjects) fromPosition(ctx context.Context, heal healEntryFunc) (string, healEntryFunc) {
	h, ok := ctx.Value(healSequenceKey{}).(*healSequence)
	if !ok {
		return "", heal
	}
	set, keys := fmt.Sprintf("%d/%d", er.poolIndex, er.setIndex), h.currentStatus.Position.Keys
	h.mutex.RLock()
	start := string(keys[set])
	h.mutex.RUnlock()
	return start, func(bucket string, entry metaCacheEntry, mode madmin.HealScanMode) error {
		if entry.name <= start {
			return nil
		}
		err := heal(bucket, entry, mode)
		// A heal that is being stopped reports nothing, and returns no error.
		if err == nil && ctx.Err() == nil && !entry.isDir() {
			h.mutex.Lock()
			keys[set] = []byte(entry.name)
			h.mutex.Unlock()
		}
		return err
	}
}

const (
	// With more failures, the heal of a new drive walks all objects again.
	driveHealFailuresKept = 10_000
	driveHealRetries      = 4
	// After this pause for other drives, it continues with the objects that need fewer of them.
	driveHealLongestPause = 10 * time.Minute
	// The HTTP client for a drive that has returned reconnects within this time.
	driveHealReconnect = 30 * time.Second
)

var errDriveHealPaused = errors.New("too few drives are online")

// canRebuild says whether enough drives are online for an object with the default parity.
func (er *erasureObjects) canRebuild() bool {
	disks, _, healing := er.getOnlineDisksWithHealingAndInfo(true)
	return len(disks)-healing >= er.setDriveCount-er.defaultParityCount
}

// driveHealOutage ends the walk for a new drive when an outage begins, in which objects only fail.
type driveHealOutage struct {
	set      *erasureObjects
	watching bool // The set had enough drives when the walk began.
	stop     context.CancelFunc

	mu    sync.Mutex
	first string // The first key that it has interrupted.
}

func (er *erasureObjects) watchOutage(ctx context.Context) (context.Context, *driveHealOutage) {
	walk, stop := context.WithCancel(ctx)
	return walk, &driveHealOutage{set: er, watching: er.canRebuild(), stop: stop}
}

// interrupts says whether an outage explains that this key has failed, and then ends the walk.
func (o *driveHealOutage) interrupts(key string) bool {
	if !o.watching || o.set.canRebuild() {
		return false
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.first == "" || key < o.first {
		o.first = key
	}
	o.stop()
	return true
}

// healNewDrive walks the queued buckets. After an outage it continues at the tracker's position.
func (er *erasureObjects) healNewDrive(ctx context.Context, h *healingTracker) error {
	for {
		err := er.healErasureSet(ctx, h.QueuedBuckets, h)
		if err != errDriveHealPaused {
			return err
		}
		h.paused = true
		healingLogEvent(ctx, "The heal of '%s' pauses: %v.", h.disk, err)
		for end := time.Now().Add(driveHealLongestPause); ctx.Err() == nil && time.Now().Before(end) && !er.canRebuild(); {
			time.Sleep(time.Second)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(driveHealReconnect):
		}
	}
}

type driveHealFailure struct {
	bucket, object, version string
	size                    uint64
}

// noteFailure keeps a version for a retry.
func (h *healingTracker) noteFailure(bucket, object, version string, size uint64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.failures) < driveHealFailuresKept {
		h.failures = append(h.failures, driveHealFailure{bucket, object, version, size})
	}
}

// retryFailures heals the failed versions of a new drive again, if it knows them all.
func (er *erasureObjects) retryFailures(ctx context.Context, h *healingTracker) (retried bool) {
	if uint64(len(h.failures)) < h.ItemsFailed {
		return false
	}
	for try := 0; try < driveHealRetries && len(h.failures) > 0; try++ {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(defaultMonitorNewDiskInterval):
		}
		h.failures = slices.DeleteFunc(h.failures, func(failure driveHealFailure) bool {
			result, err := er.HealObject(ctx, failure.bucket, failure.object, failure.version, madmin.HealOpts{ScanMode: madmin.HealNormalScan, Remove: healDeleteDangling})
			healed := err == nil && h.DiskIndex < len(result.After.Drives) && result.After.Drives[h.DiskIndex].State == madmin.DriveStateOk
			if healed {
				h.updateProgress(true, false, failure.size)
			}
			return healed || isErrObjectNotFound(err) || isErrVersionNotFound(err)
		})
	}
	h.mu.Lock()
	h.ItemsFailed, h.BytesFailed = uint64(len(h.failures)), 0
	for _, failure := range h.failures {
		h.BytesFailed += failure.size
	}
	h.mu.Unlock()
	healingLogIf(ctx, h.update(ctx))
	return true
}
