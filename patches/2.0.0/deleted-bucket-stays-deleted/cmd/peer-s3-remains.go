// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// strayDirectories has, for each directory that a heal has left alone, when it did so.
var strayDirectories sync.Map

// bucketTraces is what the drives have of a bucket.
type bucketTraces struct {
	holders, lacking []StorageAPI
	silent           int
	settings         time.Time // Of the newest copy on any drive. Zero if there is none.
	noSettings       bool      // Half of the drives lack them, in every pool.
}

func (z *erasureServerPools) bucketTraces(ctx context.Context, bucket string) (t bucketTraces) {
	var disks []StorageAPI
	for _, set := range z.setsFor(minioMetaBucket, "") {
		disks = append(disks, set.getDisks()...)
	}
	for i, err := range onDrives(disks, func(_ int, disk StorageAPI) error {
		_, err := disk.StatVol(ctx, bucket)
		return err
	}) {
		if err == nil {
			t.holders = append(t.holders, disks[i])
		} else if isAbsence(err) {
			t.lacking = append(t.lacking, disks[i])
		}
	}
	t.silent = len(disks) - len(t.holders) - len(t.lacking)
	t.noSettings = true
	file := pathJoin(bucketMetaPrefix, bucket, bucketMetadataFile)
	for _, pool := range z.serverPools {
		copies, errs := readAllFileInfo(ctx, pool.getHashedSet(file).getDisks(), "", minioMetaBucket, file, "", false, false)
		t.noSettings = t.noSettings && 2*countErrs(errs, errFileNotFound) >= len(errs)
		if newest := slices.MaxFunc(copies, compareCopies); newest.ModTime.After(t.settings) {
			t.settings = newest.ModTime
		}
	}
	return t
}

// settingsInMinority is what a rollback of the other drives leaves, and a crash does not.
func (t bucketTraces) settingsInMinority() bool {
	return t.noSettings && !t.settings.IsZero()
}

// bucketWasDeleted says whether all drives that have a bucket have missed its deletion. A bucket that
// was created again has newer settings, and is on drives that have recorded the deletion.
func bucketWasDeleted(maybeInUse bool, settings time.Time, ofOthers, ofHolders []treeDeletion) bool {
	if settings.IsZero() {
		return !maybeInUse && missedDeletion(ofOthers, ofHolders, "", time.Unix(0, 0))
	}
	return missedDeletion(ofOthers, ofHolders, "", settings)
}

func (t bucketTraces) deleted(ctx context.Context, bucket string, exists bool) bool {
	ofOthers, _ := readTreeDeletions(ctx, t.lacking, bucket)
	if len(ofOthers) == 0 {
		return false
	}
	ofHolders, complete := readTreeDeletions(ctx, t.holders, bucket)
	return complete && bucketWasDeleted(exists && !t.noSettings, t.settings, ofOthers, ofHolders)
}

// recordBucketDeletion follows an acknowledged DeleteBucket.
func (z *erasureServerPools) recordBucketDeletion(ctx context.Context, bucket string, forced bool) {
	ctx = context.WithoutCancel(ctx)
	// The caller still holds the bucket's lock, so every write until now belongs to the deleted bucket.
	deletion := treeDeletion{Began: time.Now().UnixNano(), Empty: !forced}
	lacking := z.bucketTraces(ctx, bucket).lacking
	deletion.record(ctx, lacking, bucket, make([]error, len(lacking)))
}

// setAside takes the directory and the settings of a deleted bucket off the drives that still have it.
func (t bucketTraces) setAside(ctx context.Context, bucket string) error {
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	target := pathJoin(leftoversDir, mustGetUUID())
	if len(t.holders) > len(t.lacking) {
		// No outage explains this. The client may have seen an old, empty state of the bucket.
		target = pathJoin(setAsideDir, mustGetUUID())
	}
	return errors.Join(onDrives(t.holders, func(_ int, disk StorageAPI) error {
		if !isSilence(disk.DeleteVol(ctx, bucket, false)) {
			return nil // It was empty.
		}
		err := disk.RenameFile(ctx, bucket, SlashSeparator, minioMetaBucket, pathJoin(target, bucket)+SlashSeparator)
		switch {
		case isAbsence(err):
			return nil // Another node was faster.
		case errors.Is(err, errDiskFull):
			return disk.DeleteVol(ctx, bucket, true)
		case err == nil:
			disk.RenameFile(ctx, minioMetaBucket, pathJoin(bucketMetaPrefix, bucket)+SlashSeparator, minioMetaBucket, target+"/.settings/")
			healingLogEvent(ctx, "the remains of the deleted bucket %s are set aside in %s/%s/%s", bucket, disk, minioMetaBucket, target)
		}
		return err
	})...)
}

// settleBucket deals with a bucket that only some drives have, and says whether to create it on the others.
// Without the record of a deletion, the content stays where it is. The caller holds the bucket's lock.
func (z *erasureServerPools) settleBucket(ctx context.Context, bucket string, exists bool) (bool, error) {
	if isReservedOrInvalidBucket(bucket, false) {
		return exists, nil
	}
	t := z.bucketTraces(ctx, bucket)
	content := contentKept
	if len(t.holders) > 0 && t.deleted(ctx, bucket, exists) {
		var err error
		if content, err = z.judgeRemains(ctx, t, bucket); err != nil {
			return false, err
		}
	}
	switch {
	case len(t.holders) == 0:
		exists = false // Another node may have just removed it.
	case content != contentKept:
		if content == contentDeleted && len(t.holders) <= len(t.lacking) {
			// A node that has returned takes deletes some seconds after it answers.
			if err := z.eraseDeleted(ctx, t, bucket); err != nil {
				return false, err
			}
		}
		if err := t.setAside(ctx, bucket); err != nil {
			return false, err
		}
		z.deleteAll(ctx, minioMetaBucket, pathJoin(bucketMetaPrefix, bucket))
		exists = false
	case exists:
		// A drive that is about to connect may have the record of its deletion.
		exists = len(t.lacking) > 0 || t.silent == 0
	// An interrupted CreateBucket or DeleteBucket leaves empty directories.
	case !t.settingsInMinority() && !slices.ContainsFunc(onDrives(t.holders, func(_ int, disk StorageAPI) error {
		return disk.DeleteVol(ctx, bucket, false)
	}), isSilence):
	default:
		if _, known := strayDirectories.Swap(bucket, time.Now()); !known {
			healingLogEvent(ctx, "the directory %s is set aside where it is, on %v: too few drives have such a bucket, and no deletion is recorded for some of its content, or a version is locked", bucket, t.holders)
		}
		if z.anyDriveHasObject(ctx, bucket) {
			hiddenBuckets.Store(bucket, true)
		}
		return false, nil
	}
	forgetStray(bucket)
	return exists, nil
}

func forgetStray(name string) {
	strayDirectories.Delete(name)
	hiddenBuckets.Delete(name)
	keptRemains.Delete(name)
}

// recentlyStray keeps each ListBuckets from queueing a repair that has nothing to do.
func recentlyStray(name string) bool {
	at, known := strayDirectories.Load(name)
	return known && time.Since(at.(time.Time)) < 10*time.Minute
}

// inHiddenBucket says whether an object belongs to a bucket that too few drives have, or to its
// settings. The bucket's repair decides about all of them together.
func (z *erasureServerPools) inHiddenBucket(ctx context.Context, bucket, object string) bool {
	owner, _ := owningBucket(bucket, object)
	if isReservedOrInvalidBucket(owner, false) {
		return false
	}
	exists, remains, err := z.bucketToKeep(ctx, owner)
	return err == nil && !exists && remains
}

// staysWithBucket says whether an object is a settings file of a bucket that is, or may be, hidden.
func staysWithBucket(ctx context.Context, bucket, object string) bool {
	z, ok := newObjectLayerFn().(*erasureServerPools)
	owner, name := owningBucket(bucket, object)
	if !ok || name != "" || isReservedOrInvalidBucket(owner, false) {
		return false
	}
	exists, remains, err := z.bucketToKeep(ctx, owner)
	return err != nil || !exists && remains
}

// listsUndecided says whether ListBuckets shows a name whose existence depends on silent nodes.
func listsUndecided(ctx context.Context, name string) bool {
	z, ok := newObjectLayerFn().(*erasureServerPools)
	if !ok {
		return true
	}
	t := z.bucketTraces(ctx, name)
	return !t.noSettings && !t.deleted(ctx, name, false)
}
