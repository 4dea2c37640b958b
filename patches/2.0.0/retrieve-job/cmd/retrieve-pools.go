// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "context"

// poolPin keeps the staged versions of a key in one pool. They are not stored yet, so none would follow the others.
type poolPin struct {
	pool     int
	replaces bool // Only a write to this pool replaces the damaged copy.
}

type poolPinKey struct{}

func (z *erasureServerPools) pinnedPool(ctx context.Context, bucket, object string, size int64) (int, bool) {
	pin, pinned := ctx.Value(poolPinKey{}).(poolPin)
	return pin.pool, pinned && !isMinioMetaBucketName(bucket) && (pin.replaces || !z.IsSuspended(pin.pool) && !z.isFull(ctx, pin.pool, bucket, object, size))
}

func (job *retrieval) inOnePool(ctx context.Context, key retrievedKey) context.Context {
	if job.z.SinglePool() || len(key.Versions) < 2 {
		return ctx
	}
	pool, err := job.z.getPoolIdx(ctx, job.Bucket, encodeDirObject(key.Key), key.Versions[0].Size)
	if err != nil {
		return ctx // The write reports it.
	}
	return context.WithValue(ctx, poolPinKey{}, poolPin{pool: pool})
}

// inPoolOf pins the pool from which reads take a version.
func (job *retrieval) inPoolOf(ctx context.Context, key, id string) context.Context {
	object := encodeDirObject(key)
	for _, set := range job.z.setsOf(object) {
		if _, err := set.readOneVersion(ctx, job.Bucket, object, id); !isMissing(err) && !job.z.SinglePool() {
			return context.WithValue(ctx, poolPinKey{}, poolPin{set.poolIndex, true})
		}
	}
	return ctx
}
