// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"sync"
	"time"
)

// copyLockTime bounds how long two copies, each onto the other's source, wait for each other.
const copyLockTime = 5 * time.Second

// holdForDownload takes over a read lock. The caller must call end.
//
// A client's download keeps the lock to its end: clients resume a broken download with a range, and
// would append the bytes of another object. A copy that loses its source fails, and writes nothing.
func holdForDownload(lock RWLocker, held LockContext, opts ObjectOptions) (end func()) {
	if !opts.CopySource {
		return func() { lock.RUnlock(held) }
	}
	release := sync.OnceFunc(func() { lock.RUnlock(LockContext{ctx: held.ctx}) })
	timer := time.AfterFunc(copyLockTime, release)
	return func() {
		timer.Stop()
		held.cancel()
		release()
	}
}
