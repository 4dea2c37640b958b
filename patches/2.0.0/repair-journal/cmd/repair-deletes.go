// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"time"
)

// removeDeletedVersions applies many missed deletes in one write, where a heal would rewrite xl.meta
// for each. It returns the versions that are gone, and leaves each doubtful case to the heal.
func (er *erasureObjects) removeDeletedVersions(ctx context.Context, bucket, object string) map[string]bool {
	removed := map[string]bool{}
	for {
		versions := er.removeVersionBatch(ctx, bucket, object)
		for _, fi := range versions {
			if removed[fi.VersionID] {
				return nil // A drive has acknowledged a delete, and kept the version.
			}
			removed[fi.VersionID] = true
		}
		if len(versions) == 0 {
			return removed
		}
	}
}

func (er *erasureObjects) removeVersionBatch(ctx context.Context, bucket, object string) (doomed []FileInfo) {
	lock := er.NewNSLock(bucket, object)
	held, err := lock.GetLock(ctx, newDynamicTimeout(2*time.Second, 2*time.Second))
	if err != nil {
		return nil
	}
	defer lock.Unlock(held)
	ctx = held.Context()

	batch := er.readVersionBatch(ctx, bucket, object)
	if batch == nil || slices.Contains(batch.disks, nil) {
		return nil
	}
	seen, end := map[[16]byte]bool{{}: true}, time.Now().Add(repairBatchTime) // The null version can have been overwritten.
	for _, file := range batch.files {
		for _, version := range file.versions {
			if id := version.header.VersionID; !seen[id] && len(doomed) < maxDeleteList && time.Now().Before(end) && batch.wasDeleted(ctx, version.header) {
				doomed = append(doomed, FileInfo{Name: object, VersionID: headerVersionID(version.header)})
			}
			seen[version.header.VersionID] = true
		}
	}
	if ctx, err = beginCommit(ctx); err != nil || len(doomed) == 0 {
		return nil
	}
	errs := onDrives(batch.disks, func(_ int, disk StorageAPI) error {
		return disk.DeleteVersions(ctx, bucket, []FileInfoVersions{{Name: object, Versions: doomed}}, DeleteOptions{})[0]
	})
	if slices.ContainsFunc(errs, isSilence) {
		return nil
	}
	return doomed
}

// wasDeleted says whether most drives lack a version, and each of its copies may be destroyed.
func (b *versionBatch) wasDeleted(ctx context.Context, version xlMetaV2VersionHeader) bool {
	var lacking []StorageAPI
	for i, disk := range b.disks {
		if !b.holds[i][version.VersionID] {
			lacking = append(lacking, disk)
		}
	}
	if !isMajority(len(lacking), len(b.disks)) {
		return false
	}
	for i, file := range b.files {
		if !b.holds[i][version.VersionID] {
			continue
		}
		fi, err := file.ToFileInfo(b.bucket, b.object, headerVersionID(version), false, false)
		if err != nil || fi.TransitionStatus != "" || isLocked(fi) || !anyDeletionWitness(ctx, lacking, writeIDOf(b.bucket, b.object, fi)) {
			return false
		}
	}
	return true
}
