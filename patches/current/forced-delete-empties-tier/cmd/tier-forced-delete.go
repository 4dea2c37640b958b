// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
)

// tierRemovals is the number of keys that a forced delete removes from their tiers at a time.
const tierRemovals = 16

func namesTierObject(fi FileInfo) bool { return fi.TransitionedObjName != "" }

// emptyTiersBelow comes before a forced delete, which removes a directory without reading its
// versions. The caller holds the lock of the key prefix, unless that is empty.
func (z *erasureServerPools) emptyTiersBelow(ctx context.Context, bucket, prefix string) error {
	if isMinioMetaBucketName(bucket) || globalTierConfigMgr.Empty() {
		return nil
	}
	removals, ctx := errgroup.WithContext(ctx)
	removals.SetLimit(tierRemovals)
	remove := func(object string) {
		removals.Go(func() error { return z.deleteTieredKey(ctx, bucket, object, object == prefix) })
	}
	var directory string
	if key := strings.TrimSuffix(prefix, SlashSeparator); key != "" {
		directory = key + SlashSeparator
		remove(key) // Its xl.meta is in the directory.
	}
	for _, set := range z.setsFor(minioMetaBucket, "") {
		err := set.listByQuorum(ctx, "strict", false, listPathRawOptions{
			disks: set.getDisks(), bucket: bucket, path: directory, recursive: true, listUndecided: true,
			agreed: func(entry metaCacheEntry) {
				object := encodeDirObject(entry.name)
				if !entry.isObject() || !strings.HasPrefix(object, directory) {
					return
				}
				if all, _ := entry.fileInfoVersions(bucket); slices.ContainsFunc(all.Versions, namesTierObject) {
					remove(object)
				}
			},
		})
		if err != nil && !IsErr(err, errVolumeNotFound, errFileNotFound) {
			if errors.Is(err, errErasureReadQuorum) {
				err = InsufficientReadQuorum{Bucket: bucket, Object: prefix, Err: err}
			}
			return cmp.Or(removals.Wait(), err)
		}
	}
	return removals.Wait()
}

// deleteTieredKey deletes a key that has something in a tier, and then that. If the tier fails, the
// key's free versions stay for the scanner.
func (z *erasureServerPools) deleteTieredKey(ctx context.Context, bucket, object string, locked bool) error {
	if !locked {
		lock := z.NewNSLock(bucket, object)
		held, err := lock.GetLock(ctx, globalDeleteOperationTimeout)
		if err != nil {
			return err
		}
		defer lock.Unlock(held)
		ctx = held.Context()
	}
	copies, free, err := readKey(ctx, z.setsOf(object), bucket, object)
	tiered := slices.DeleteFunc(slices.Concat(copies, free), func(version storedVersion) bool { return !namesTierObject(version.FileInfo) })
	if err != nil || len(tiered) == 0 {
		return err
	}
	if err := z.deleteKey(ctx, bucket, object, ObjectOptions{}); err != nil {
		return err
	}
	for _, version := range tiered {
		err := releaseTierObject(ctx, z, version.ToObjectInfo(bucket, object, true))
		if err != nil && !errors.Is(err, errTierNotFound) {
			return BackendDown{Err: fmt.Sprintf("the tier %s did not delete the data of %s/%s: %v. Repair or remove the tier, and delete again",
				version.TransitionTier, bucket, decodeDirObject(object), err)}
		}
	}
	return nil
}
