// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A drive without a free block must still start, and take the few files with which an operator gets out of that state.

import (
	"bytes"
	"context"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/minio/minio/internal/disk"
)

const (
	// XFS creates no file in its last some hundred KiB.
	driveLastBytes = 1 << 20
	// The largest shard of a server's own file that may use the reserve.
	reserveShardLimit = 256 << 10

	// How much of the reserve a borrower must leave to deletes.
	leaveNothing, leaveHalf = 0, driveReserveSize / 2
)

// borrowRoom lends the reserve until takeBack if the drive is full. Do not nest it.
func (s *xlStorage) borrowRoom(leave int64) (takeBack func()) {
	r := reserveOf(s.drivePath)
	// Under the lock, because a reserve that is lent looks like free space.
	r.lent.Lock()
	space, err := disk.GetInfo(s.drivePath, false)
	held, missing := os.Stat(r.file)
	r.lent.Unlock()
	if err != nil || space.Free >= driveLastBytes || missing != nil || held.Size() <= leave {
		return func() {}
	}
	return r.lend()
}

// movesNeed says whether a decommission or rebalance writes this file when it begins.
func movesNeed(bucket, name string) bool {
	return bucket == minioMetaBucket &&
		(name == poolMetaName || name == rebalMetaName || strings.HasPrefix(name, bucketMetaPrefix+SlashSeparator+minioMetaBucket+SlashSeparator))
}

// expiryNeeds says whether this is the definition or the state of a batch job that deletes.
func expiryNeeds(bucket, name string) bool {
	return bucket == minioMetaBucket &&
		(strings.HasPrefix(name, batchJobPrefix+"/expire-") || strings.HasPrefix(name, batchJobReportsPrefix+"/expire-"))
}

func mayUseReserve(bucket, name string) bool {
	return movesNeed(bucket, name) || expiryNeeds(bucket, name) || isSettingsFile(bucket, name)
}

// borrowRoomFor is borrowRoom for the commit of a file.
func (s *xlStorage) borrowRoomFor(source, volume, name string) (takeBack func()) {
	switch volume, name = canonicalName(volume, name); {
	case source == minioMetaMultipartBucket: // A failed completion costs the client all parts.
	case !mayUseReserve(volume, name):
		return func() {}
	case movesNeed(volume, name), expiryNeeds(volume, name):
		return s.borrowRoom(leaveNothing)
	}
	return s.borrowRoom(leaveHalf)
}

// borrowRoomForShard is borrowRoom for a shard that is not inline. It reads the shard first, so that no sender holds the reserve.
func (s *xlStorage) borrowRoomForShard(origin string, size int64, shard io.Reader) (_ io.Reader, takeBack func(), err error) {
	if origin != minioMetaBucket || size <= 0 || size > reserveShardLimit {
		return shard, func() {}, nil
	}
	content, err := io.ReadAll(io.LimitReader(shard, size+1))
	if err != nil {
		return nil, nil, err
	}
	return bytes.NewReader(content), s.borrowRoom(leaveHalf), nil
}

// writeProbe succeeds on a full drive: it answers, and deletes need it online.
func (s *xlStorage) writeProbe(ctx context.Context, name string) error {
	defer s.borrowRoom(leaveNothing)()
	return s.WriteAll(ctx, minioMetaTmpBucket, name, toWrite)
}

// poolForSettings chooses the pool of a new settings file while all pools are full.
func (z *erasureServerPools) poolForSettings() int {
	for pool := range z.serverPools {
		if !z.IsSuspended(pool) && !z.IsPoolRebalancing(pool) {
			return pool
		}
	}
	return -1
}

// isCacheOnFullDrive says whether a repair fails only for a file of the scanner that has no room.
// The scanner writes it again, so no operator has to act.
func (er *erasureObjects) isCacheOnFullDrive(ctx context.Context, key repairKey) bool {
	return disposable(key.bucket, key.object) && strings.HasPrefix(key.object, bucketMetaPrefix+SlashSeparator) &&
		slices.ContainsFunc(getDiskInfos(ctx, er.getDisks()...), func(drive *DiskInfo) bool {
			return drive != nil && drive.Free < driveReserveSize+driveLastBytes
		})
}
