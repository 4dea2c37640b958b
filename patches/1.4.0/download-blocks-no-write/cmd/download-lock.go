// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A download needs its read lock only until it has opened its shards. Each write has a data directory
// of its own, and an open file outlives its removal. So a download ends with the old bytes, or fails
// at a part that is gone.

import (
	"context"
	"io"
	"sync"
	"time"
)

// downloadGrace is how long writers wait for a download that has yet to open some of its parts.
const downloadGrace = 5 * time.Second

// Overlapping downloads of a key share one grace period. Otherwise they would lock it without end.
var downloadPeriods = struct {
	sync.Mutex
	byKey map[string]*downloadPeriod
}{byKey: map[string]*downloadPeriod{}}

type downloadPeriod struct {
	end     time.Time
	readers int
}

type downloadLockKey struct{}

type downloadLock struct {
	key     string
	release func()
}

// holdForDownload takes over a read lock. The caller must call end.
func holdForDownload(lock RWLocker, held LockContext, bucket, object string) (_ context.Context, end func()) {
	ctx := held.Context()
	release := sync.OnceFunc(func() { lock.RUnlock(LockContext{ctx: held.ctx}) })
	if !isMinioMetaBucketName(bucket) {
		ctx = context.WithValue(ctx, downloadLockKey{}, downloadLock{pathJoin(bucket, object), release})
	}
	return ctx, func() {
		held.cancel()
		release()
	}
}

// releaseAfterGrace starts the grace period. The caller must call end when it has sent the data.
func releaseAfterGrace(ctx context.Context) (end func()) {
	lock, found := ctx.Value(downloadLockKey{}).(downloadLock)
	if !found {
		return func() {}
	}
	downloadPeriods.Lock()
	defer downloadPeriods.Unlock()
	period := downloadPeriods.byKey[lock.key]
	if period == nil {
		period = &downloadPeriod{end: time.Now().Add(downloadGrace)}
		downloadPeriods.byKey[lock.key] = period
	}
	period.readers++
	timer := time.AfterFunc(time.Until(period.end), lock.release)
	return func() {
		timer.Stop()
		lock.release()
		downloadPeriods.Lock()
		defer downloadPeriods.Unlock()
		if period.readers--; period.readers == 0 {
			delete(downloadPeriods.byKey, lock.key)
		}
	}
}

// downloadWriter gets its first write when the shards of the first part are open.
type downloadWriter struct {
	io.Writer
	opened func()
}

func (w *downloadWriter) Write(data []byte) (int, error) {
	if w.opened != nil {
		w.opened()
		w.opened = nil
	}
	return w.Writer.Write(data)
}

// sendDownload is getObjectWithFileInfo for a reader that may be slow.
func (er erasureObjects) sendDownload(ctx context.Context, bucket, object string, offset, length int64, to io.Writer, fi FileInfo, copies []FileInfo, disks []StorageAPI) error {
	if lock, found := ctx.Value(downloadLockKey{}).(downloadLock); found {
		opened, end := lock.release, func() {}
		first, _, _ := fi.ObjectToPartOffset(ctx, offset)
		if last, _, _ := fi.ObjectToPartOffset(ctx, offset+length-1); first != last || length < 0 {
			opened = func() { end = releaseAfterGrace(ctx) }
		}
		defer func() { end() }()
		to = &downloadWriter{to, opened}
	}
	return er.getObjectWithFileInfo(ctx, bucket, object, offset, length, to, fi, copies, disks)
}
