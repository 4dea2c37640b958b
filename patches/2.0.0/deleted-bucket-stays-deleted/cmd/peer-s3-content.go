// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// What a few drives still have in a bucket that a client deletes, or has deleted.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

type bucketContent int

const (
	contentDeleted bucketContent = iota // Each version has a record of its own.
	contentCovered                      // A forced delete covers the others.
	contentKept                         // A version is locked, or no client has deleted it.
)

var errContentKept = errors.New("the bucket has a version to keep")

// keptRemains has the time of each bucket's last contentKept. The repair of each object asks again.
var keptRemains sync.Map

// walkHolders visits each copy of each key on the drives that have the bucket. A drive omits what it cannot read.
func (z *erasureServerPools) walkHolders(ctx context.Context, t bucketTraces, bucket string, visit func(*erasureObjects, StorageAPI, metaCacheEntry) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	for _, disk := range t.holders {
		pool, set, _ := disk.GetDiskLoc()
		err := listPathRaw(ctx, listPathRawOptions{
			disks: []StorageAPI{disk}, minDisks: 1, bucket: bucket, recursive: true,
			agreed: func(entry metaCacheEntry) {
				if !entry.isObject() {
					return
				}
				if err := visit(z.serverPools[pool].sets[set], disk, entry); err != nil {
					stop(err)
				}
			},
		})
		if ctx.Err() != nil || isSilence(err) {
			return cmp.Or(context.Cause(ctx), err)
		}
	}
	return nil
}

// judgeRemains decides on the content of a bucket whose deletion the holders have missed.
func (z *erasureServerPools) judgeRemains(ctx context.Context, t bucketTraces, bucket string) (bucketContent, error) {
	if at, known := keptRemains.Load(bucket); known && time.Since(at.(time.Time)) < 10*time.Second {
		return contentKept, nil
	}
	ofOthers, _ := readTreeDeletions(ctx, t.lacking, bucket)
	ofHolders, complete := readTreeDeletions(ctx, t.holders, bucket)
	if !complete {
		return contentKept, errErasureReadQuorum
	}
	content, err := z.judgeContent(ctx, t, bucket, func(object string) bool {
		return missedDeletion(ofOthers, ofHolders, object, cmp.Or(t.settings, time.Unix(0, 0)))
	})
	if content == contentKept && err == nil {
		keptRemains.Store(bucket, time.Now())
	}
	return content, err
}

func (z *erasureServerPools) judgeContent(ctx context.Context, t bucketTraces, bucket string, forced func(object string) bool) (content bucketContent, err error) {
	err = z.walkHolders(ctx, t, bucket, func(set *erasureObjects, _ StorageAPI, entry metaCacheEntry) error {
		object := encodeDirObject(entry.name)
		key, err := entry.fileInfoVersions(bucket)
		if slices.ContainsFunc(key.Versions, isLocked) {
			return errContentKept
		}
		if err != nil || forced(object) {
			content = contentCovered
			return nil
		}
		for _, fi := range key.Versions {
			if !fi.Deleted && deletionWitnesses(ctx, set.getDisks(), writeIDOf(bucket, object, fi)) == 0 {
				return errContentKept
			}
		}
		return nil
	})
	if err == errContentKept {
		return contentKept, nil
	}
	return content, err
}

// eraseDeleted keeps what a client has deleted out of the leftovers.
func (z *erasureServerPools) eraseDeleted(ctx context.Context, t bucketTraces, bucket string) error {
	return z.walkHolders(ctx, t, bucket, func(set *erasureObjects, disk StorageAPI, entry metaCacheEntry) error {
		key, _ := entry.fileInfoVersions(bucket)
		doomed := FileInfoVersions{Name: encodeDirObject(entry.name)}
		for _, fi := range key.Versions {
			if !isLocked(fi) && deletionWitnesses(ctx, set.getDisks(), writeIDOf(bucket, doomed.Name, fi)) > 0 {
				version := FileInfo{Name: doomed.Name, VersionID: fi.VersionID}
				version.SetTierFreeVersionID(mustGetUUID())
				version.SetSkipTierFreeVersion()
				doomed.Versions = append(doomed.Versions, version)
			}
		}
		if len(doomed.Versions) == 0 {
			return nil
		}
		// Another repair may be faster.
		if err := disk.DeleteVersions(ctx, bucket, []FileInfoVersions{doomed}, DeleteOptions{})[0]; isSilence(err) {
			return err
		}
		return nil
	})
}

// removeHiddenBucket serves a DeleteBucket of directories whose content the client cannot see.
func (z *erasureServerPools) removeHiddenBucket(ctx context.Context, bucket string) error {
	t := z.bucketTraces(ctx, bucket)
	if content, err := z.judgeContent(ctx, t, bucket, func(string) bool { return true }); err != nil || content == contentKept {
		return cmp.Or(err, error(errVolumeNotEmpty))
	}
	return t.setAside(ctx, bucket)
}

// saveLockedRemains comes before the removal of a bucket that looks empty. The repair of a key sets
// aside the locked versions that too few drives have.
func (z *erasureServerPools) saveLockedRemains(ctx context.Context, bucket string) error {
	if !mayHaveLocks(bucket) {
		return nil
	}
	err := z.walkHolders(ctx, z.bucketTraces(ctx, bucket), bucket, func(set *erasureObjects, _ StorageAPI, entry metaCacheEntry) error {
		key, _ := entry.fileInfoVersions(bucket)
		for _, fi := range key.Versions {
			if !isLocked(fi) {
				continue
			}
			if err := set.repairVersion(ctx, objectKey(bucket, encodeDirObject(entry.name)), cmp.Or(fi.VersionID, nullVersionID), false, make([]error, set.setDriveCount)); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		healingLogIf(ctx, err)
		return errErasureWriteQuorum
	}
	return nil
}
