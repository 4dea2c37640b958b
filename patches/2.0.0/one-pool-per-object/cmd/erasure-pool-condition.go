// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "context"

// holdCondition checks a write's condition against all pools, and keeps the object locked until
// unlock is called. It changes opts so that no pool checks or locks again.
func (z *erasureServerPools) holdCondition(ctx context.Context, bucket, object string, opts *ObjectOptions) (_ context.Context, unlock func(), err error) {
	unlock = func() {}
	if opts.CheckPrecondFn == nil {
		return ctx, unlock, nil
	}
	if !opts.NoLock {
		lock := z.NewNSLock(bucket, object)
		held, err := lock.GetLock(ctx, globalOperationTimeout)
		if err != nil {
			return ctx, nil, err
		}
		ctx, unlock = held.Context(), func() { lock.Unlock(held) }
	}
	if err = z.checkTargetCondition(ctx, bucket, object, opts.VersionID, *opts); err != nil {
		unlock()
		return ctx, nil, err
	}
	opts.CheckPrecondFn, opts.NoLock = nil, true
	return ctx, unlock, nil
}
