// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/minio/minio/internal/bucket/replication"
)

// repairsVersion says whether a write is the replica of a version that the drives can no longer give back.
// Neither a lock nor MINIO_KEEP_VERSIONS protects such a version from its own copy. meta gets the stored locks.
// The caller holds the key's lock.
func repairsVersion(ctx context.Context, bucket, object, versionID string, meta map[string]string, opts ObjectOptions) bool {
	pools, ok := newObjectLayerFn().(*erasureServerPools)
	if !ok || !isReplicaWrite(meta) && !isRetrieval(ctx) {
		return false
	}
	versionID = cmp.Or(versionID, nullVersionID)
	stored, err := pools.GetObjectInfo(ctx, bucket, decodeDirObject(object), ObjectOptions{VersionID: versionID, NoLock: true})
	if err == nil && !sameMillisecond(stored.ModTime, opts.MTime) {
		return false
	}
	for _, set := range pools.setsFor(bucket, object) {
		if !set.lacksData(ctx, bucket, object, versionID) {
			return false
		}
	}
	for name, value := range stored.UserDefined {
		if stringsHasPrefixFold(name, "x-amz-object-lock-") || name == ReservedMetadataPrefixLower+ReplicaTimestamp {
			meta[name] = value
		}
	}
	return true
}

func isReplicaWrite(meta map[string]string) bool {
	return meta[ReservedMetadataPrefixLower+ReplicaStatus] == replication.Replica.String()
}

// lacksData says whether every drive has answered, and too few have a sound shard of some part of the version.
func (er *erasureObjects) lacksData(ctx context.Context, bucket, object, versionID string) bool {
	disks := er.getDisks()
	needed, sound := make([]int, len(disks)), make([][]bool, len(disks))
	errs := onDrives(disks, func(i int, disk StorageAPI) error {
		fi, err := disk.ReadVersion(ctx, "", bucket, object, versionID, ReadOptions{ReadData: true})
		switch {
		case isAbsence(err) || errors.Is(err, errFileVersionNotFound) || errors.Is(err, errFileCorrupt):
			return nil
		case err != nil:
			return err
		case fi.Deleted || fi.IsRemote() || fi.Size == 0 || len(fi.Parts) == 0:
			return errMethodNotAllowed // It has no data here that could be lost.
		}
		needed[i] = fi.Erasure.DataBlocks
		sound[i], err = soundShards(ctx, disk, bucket, object, fi)
		return err
	})
	if errors.Join(errs...) != nil {
		return false
	}
	var counts []int
	for _, parts := range sound {
		counts = append(counts, make([]int, max(0, len(parts)-len(counts)))...)
		for part, ok := range parts {
			if ok {
				counts[part]++
			}
		}
	}
	return len(counts) == 0 || slices.Min(counts) < slices.Max(needed)
}

// soundShards verifies the checksums of a drive's shard of each part.
func soundShards(ctx context.Context, disk StorageAPI, bucket, object string, fi FileInfo) ([]bool, error) {
	if len(fi.Data) > 0 {
		sum := fi.Erasure.GetChecksumInfo(fi.Parts[0].Number)
		err := bitrotVerify(bytes.NewReader(fi.Data), int64(len(fi.Data)), fi.Erasure.ShardFileSize(fi.Size), sum.Algorithm, sum.Hash, fi.Erasure.ShardSize())
		return []bool{err == nil}, nil
	}
	checked, err := disk.VerifyFile(ctx, bucket, object, fi)
	if err != nil {
		return nil, err
	}
	sound := make([]bool, len(checked.Results))
	for part, result := range checked.Results {
		if sound[part] = result == checkPartSuccess; !sound[part] && result != checkPartFileNotFound && result != checkPartFileCorrupt {
			return nil, errFaultyDisk
		}
	}
	return sound, nil
}
