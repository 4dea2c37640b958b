// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A download needs its read lock only until it has opened the shards of its last part. Each write has a data
// directory of its own, and an open file outlives its removal. The lock must not end earlier: clients
// resume a broken download with a range, and would append the bytes of another object.

import (
	"context"
	"io"
	"sync"
)

type downloadLockKey struct{}

// holdForDownload takes over a read lock. The caller must call end.
func holdForDownload(lock RWLocker, held LockContext, bucket string) (_ context.Context, end func()) {
	ctx := held.Context()
	release := sync.OnceFunc(func() { lock.RUnlock(LockContext{ctx: held.ctx}) })
	if !isMinioMetaBucketName(bucket) {
		ctx = context.WithValue(ctx, downloadLockKey{}, release)
	}
	return ctx, func() {
		held.cancel()
		release()
	}
}

// downloadWriter gets a byte of a part only when that part's shards are open.
type downloadWriter struct {
	io.Writer
	beforeLastPart int64
	release        func()
}

func (w *downloadWriter) Write(data []byte) (int, error) {
	if w.beforeLastPart -= int64(len(data)); w.beforeLastPart < 0 {
		w.release()
	}
	return w.Writer.Write(data)
}

// sendDownload is getObjectWithFileInfo for a reader that may be slow.
func (er erasureObjects) sendDownload(ctx context.Context, bucket, object string, offset, length int64, to io.Writer, fi FileInfo, copies []FileInfo, disks []StorageAPI) error {
	if release, found := ctx.Value(downloadLockKey{}).(func()); found && length > 0 {
		if _, inLastPart, err := fi.ObjectToPartOffset(ctx, offset+length-1); err == nil {
			to = &downloadWriter{to, max(length-1-inLastPart, 0), release}
		}
	}
	return er.getObjectWithFileInfo(ctx, bucket, object, offset, length, to, fi, copies, disks)
}
