// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
)

// choosePool returns the pool for any write of data: that of the key while it has room, else another one.
func (z *erasureServerPools) choosePool(ctx context.Context, bucket, object string, size int64, locked bool) (int, error) {
	if pool, pinned := z.pinnedPool(ctx, bucket, object, size); pinned {
		return pool, nil
	}
	if pool := z.leavingPoolWithoutQuorum(ctx, bucket, object, locked); pool >= 0 {
		return pool, nil
	}
	found, _, err := z.getPoolInfoExistingWithOpts(ctx, bucket, object, ObjectOptions{NoLock: locked, SkipDecommissioned: true, SkipRebalancing: true})
	if err != nil && !isErrObjectNotFound(err) {
		return -1, err
	}
	// Only a write to its own pool can replace a copy without a read quorum.
	if err == nil && (isErrReadQuorum(found.Err) || !z.isFull(ctx, found.Index, bucket, object, size)) {
		return found.Index, nil
	}
	if pool := z.getAvailablePoolIdx(ctx, bucket, object, size); pool >= 0 {
		return pool, nil
	}
	if pool := z.poolForSettings(); pool >= 0 && mayUseReserve(bucket, object) {
		if err == nil {
			pool = found.Index
		}
		return pool, nil // The drives lend it their reserve.
	}
	return -1, toObjectErr(errDiskFull)
}

// isFull says whether a drive of the key's set in this pool lacks room. Without a quorum, the write itself fails.
func (z *erasureServerPools) isFull(ctx context.Context, pool int, bucket, object string, size int64) bool {
	drives := getDiskInfos(ctx, z.serverPools[pool].getHashedSet(object).getDisks()...)
	if isMinioMetaBucketName(bucket) { // Settings may use the last bytes.
		return !slices.ContainsFunc(drives, func(drive *DiskInfo) bool {
			return drive != nil && drive.Used < drive.Total && (drive.Free >= driveLastBytes || mayUseReserve(bucket, object))
		})
	}
	room, err := hasSpaceFor(drives, size)
	return err == nil && !room
}

// checkPartRoom fails with errDiskFull if this pool has the upload, but no room for the part.
func (z *erasureServerPools) checkPartRoom(ctx context.Context, pool int, bucket, object, uploadID string, data *PutObjReader) error {
	if !z.isFull(ctx, pool, bucket, object, max(data.Size(), data.ActualSize())) {
		return nil
	}
	if _, err := z.serverPools[pool].GetMultipartInfo(ctx, bucket, object, uploadID, ObjectOptions{NoAuditLog: true}); err != nil {
		return err
	}
	return toObjectErr(errDiskFull)
}
