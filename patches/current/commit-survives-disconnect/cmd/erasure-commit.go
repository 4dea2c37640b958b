// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"regexp"
	"sync"
	"time"
)

// lockLease is how long a write lock counts as held without a question to the lockers.
const lockLease = time.Second

type heldLockKey struct{}

// heldLock is the innermost cluster-wide write lock of a context.
type heldLock struct {
	lock *distLockInstance

	mu        sync.Mutex
	confirmed time.Time
}

// stillHeld is false if the lockers have restarted, or have given this node up.
func (h *heldLock) stillHeld() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.confirmed) < lockLease {
		return true
	}
	asked := time.Now()
	if !h.lock.rwMutex.Confirm(h.lock.opsID) {
		return false
	}
	h.confirmed = asked
	return true
}

// changesSettings matches the names of the admin handlers that must finish a change once it began.
// Speed tests also commit, but must end when their client does.
var changesSettings = regexp.MustCompile(`User|Group|Polic|Account|IAM|Token|Config|Cfg|Tier|Bucket|RemoteTarget`)

type detachKey struct{}

// untilFirstCommit returns a context that the request's context cancels only until a commit begins.
func untilFirstCommit(request context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(request))
	detach := sync.OnceValue(context.AfterFunc(request, cancel))
	return context.WithValue(ctx, detachKey{}, detach), cancel
}

// beginCommit is the last point at which a change can be cancelled. The drives are changed under
// the context that it returns, so that all of them do the same.
func beginCommit(ctx context.Context) (context.Context, error) {
	if err := ctx.Err(); err != nil {
		return ctx, err
	}
	if held, ok := ctx.Value(heldLockKey{}).(*heldLock); ok && !held.stillHeld() {
		return ctx, errErasureWriteQuorum
	}
	if detach, ok := ctx.Value(detachKey{}).(func() bool); ok && !detach() {
		return ctx, context.Canceled
	}
	return context.WithoutCancel(ctx), nil
}

// unlessOvertaken, as the Idx of a commit, asks the drive to refuse it if the key has a newer version.
// Idx is not stored, and other builds ignore it in a commit.
const unlessOvertaken = -1

var errCommitOvertaken = errors.New("the key has a newer version")

func isOvertaken(fi FileInfo, stored *xlMetaV2) bool {
	return fi.Idx == unlessOvertaken && len(stored.versions) > 0 && stored.versions[0].header.ModTime > fi.ModTime.UnixNano()
}

// commitOnDrive is RenameData for a call that may arrive after its lock has expired, as from a paused node.
// A newer version can also come from another clock or from replication, so the lock decides.
func commitOnDrive(ctx context.Context, disk StorageAPI, srcBucket, srcEntry string, fi FileInfo, dstBucket, dstEntry string) (RenameDataResp, error) {
	if held, ok := ctx.Value(heldLockKey{}).(*heldLock); ok {
		guarded := fi
		guarded.Idx = unlessOvertaken
		resp, err := disk.RenameData(ctx, srcBucket, srcEntry, guarded, dstBucket, dstEntry, RenameOptions{})
		// Only its text comes back from another node.
		if err == nil || err.Error() != errCommitOvertaken.Error() {
			return resp, err
		}
		if !held.stillHeld() {
			return resp, errErasureWriteQuorum
		}
	}
	return disk.RenameData(ctx, srcBucket, srcEntry, fi, dstBucket, dstEntry, RenameOptions{})
}
