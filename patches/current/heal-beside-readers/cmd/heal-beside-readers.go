// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"time"
)

// healLockTime is how long one attempt waits for a lock.
const healLockTime = 2 * time.Second

// besideReadersKey is in the context of a heal that may remove nothing.
type besideReadersKey struct{}

func isBesideReaders(ctx context.Context) bool { return ctx.Value(besideReadersKey{}) != nil }

// tryLockForHeal takes the key's write lock, or else shares the key with its downloads. It fails with errRepairBusy.
func (er *erasureObjects) tryLockForHeal(ctx context.Context, bucket, object, version string) (_ context.Context, unlock func(), err error) {
	lock := er.NewNSLock(bucket, object)
	if held, err := lock.GetLock(ctx, newDynamicTimeout(healLockTime, healLockTime)); err == nil {
		return held.Context(), func() { lock.Unlock(held) }, nil
	}
	if isMinioMetaBucketName(bucket) {
		return ctx, nil, errRepairBusy
	}
	// The read lock keeps writers out, and this one other heals. It comes first, so that a commit
	// which still has it has not lost the read lock to a restart of the lockers either.
	turn := er.NewNSLock(minioMetaBucket, pathJoin("heal.lock", getSHA256Hash([]byte(pathJoin(bucket, object)))))
	heldTurn, err := turn.GetLock(ctx, newDynamicTimeout(healLockTime, healLockTime))
	if err != nil {
		return ctx, nil, errRepairBusy
	}
	shared := er.NewNSLock(bucket, object)
	held, err := shared.GetRLock(heldTurn.Context(), newDynamicTimeoutWithOpts(dynamicTimeoutOpts{timeout: healLockTime, minimum: healLockTime, retryInterval: -1}))
	if err != nil {
		turn.Unlock(heldTurn)
		return ctx, nil, errRepairBusy
	}
	unlock = func() {
		shared.RUnlock(held)
		turn.Unlock(heldTurn)
	}
	if !er.healOnlyAdds(held.Context(), bucket, object, version) {
		unlock()
		return ctx, nil, errRepairBusy
	}
	return context.WithValue(held.Context(), besideReadersKey{}, true), unlock, nil
}

// healOnlyAdds says whether a write quorum has the newest copy of a version, and no drive knows of its
// deletion. Readers then use that copy, and a heal only rebuilds it where it is missing, older or damaged.
func (er *erasureObjects) healOnlyAdds(ctx context.Context, bucket, object, version string) bool {
	copies := er.readVersionCopies(ctx, bucket, object, version)
	newest := slices.MaxFunc(copies.metas, compareCopies)
	if holders, _ := copies.split(newest); newest.XLV1 || !isWriteQuorum(newest.ReadQuorum(0), len(holders), len(copies.disks)) {
		return false
	}
	revived, err := copies.revived(ctx, newest, len(globalEndpoints))
	return err == nil && !revived
}

// lockForHeal tries for as long as a write would wait.
func (er *erasureObjects) lockForHeal(ctx context.Context, bucket, object, version string) (_ context.Context, unlock func(), err error) {
	for end := time.Now().Add(globalOperationTimeout.Timeout()); ctx.Err() == nil; {
		if locked, unlock, err := er.tryLockForHeal(ctx, bucket, object, version); err == nil {
			return locked, unlock, nil
		}
		if time.Now().After(end) {
			return ctx, nil, OperationTimedOut{}
		}
	}
	return ctx, nil, ctx.Err()
}
