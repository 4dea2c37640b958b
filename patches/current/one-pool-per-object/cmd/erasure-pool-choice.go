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
	found, holders, err := z.getPoolInfoExistingWithOpts(ctx, bucket, object, ObjectOptions{NoLock: locked, SkipDecommissioned: true, SkipRebalancing: true})
	if err != nil && !isErrObjectNotFound(err) {
		return -1, err
	}
	// Only a write to its own pool can replace a copy without a read quorum, which fails reads of any other.
	for _, holder := range holders {
		if isErrReadQuorum(holder.Err) && !slices.Contains(getDiskInfos(ctx, z.serverPools[holder.Index].getHashedSet(object).getDisks()...), nil) {
			return holder.Index, nil
		}
	}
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

// preferredPoolUnread fails a change of metadata if a pool without a read quorum may have a copy that
// reads prefer to the one found: a newer write, or the same version in an earlier pool.
func preferredPoolUnread(pools []PoolObjInfo, found PoolObjInfo, opts ObjectOptions) error {
	overwritable := opts.VersionID == "" || opts.VersionID == nullVersionID
	for _, pool := range pools {
		if opts.MetadataChg && isErrReadQuorum(pool.Err) && (overwritable || pool.Index < found.Index) {
			return pool.Err
		}
	}
	return nil
}

// poolForNamedMarker returns the pool for a delete marker that brings its version ID. In another pool
// than that of a version with this ID, it would replace that version without a look at its locks.
func (z *erasureServerPools) poolForNamedMarker(ctx context.Context, bucket, object, versionID string, current int) (int, error) {
	found, pool, err := z.getLatestObjectInfoWithIdx(ctx, bucket, object, ObjectOptions{VersionID: versionID, NoLock: true, NoAuditLog: true})
	switch {
	case err == nil || found.DeleteMarker:
		return pool, nil
	case isMissing(err):
		return current, nil
	}
	return current, err
}

// copyOutOfReach says whether a pool that can take no delete may have a copy. If another pool removed
// its newer one, that copy would become current. Only such pools are read. The caller holds the key's lock.
func (z *erasureServerPools) copyOutOfReach(ctx context.Context, bucket, object, versionID string) bool {
	return slices.ContainsFunc(z.setsOf(object), func(set *erasureObjects) bool {
		if disks := set.getDisks(); 2*countOnlineDisks(disks) > len(disks) {
			return false
		}
		found, err := set.GetObjectInfo(ctx, bucket, object, ObjectOptions{VersionID: versionID, NoLock: true, NoAuditLog: true})
		return !isMissing(err) || found.DeleteMarker
	})
}
