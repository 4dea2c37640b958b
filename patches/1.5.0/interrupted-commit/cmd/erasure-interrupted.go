// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"
)

// noCopyHasQuorum says whether all drives have answered for a version, and it is neither readable
// nor absent on most of them.
func noCopyHasQuorum(metas []FileInfo, errs []error) bool {
	if slices.ContainsFunc(errs, isSilence) || 2*countErrs(errs, nil) < len(errs) {
		return false
	}
	copies := make(map[int64]int)
	for i, fi := range metas {
		if errs[i] == nil {
			written := fi.ModTime.UnixNano()
			if copies[written]++; 2*copies[written] >= len(errs) && copies[written] >= fi.ReadQuorum(0) {
				return false
			}
		}
	}
	return true
}

// replacedCopies reads the null versions that unfinished overwrites have left on a drive.
func replacedCopies(ctx context.Context, disk StorageAPI, bucket, object string) (copies []FileInfo, err error) {
	entries, err := disk.ListDir(ctx, "", bucket, object, -1)
	if isSilence(err) {
		return nil, err
	}
	for _, entry := range entries {
		dir := strings.TrimSuffix(entry, SlashSeparator)
		if uuid.Validate(dir) != nil {
			continue
		}
		buf, err := disk.ReadAll(ctx, bucket, pathJoin(object, dir, xlStorageFormatFileBackup))
		if isSilence(err) {
			return nil, err
		}
		fi, err := getFileInfo(buf, bucket, object, nullVersionID, fileInfoOpts{Data: true})
		if err == nil && !fi.Deleted && fi.DataDir == dir {
			copies = append(copies, fi)
		}
	}
	return copies, nil
}

// restoreReplaced makes the newest null version current whose data enough drives have, as their
// current copy or as a replaced one. The caller holds the object's lock.
func restoreReplaced(ctx context.Context, disks []StorageAPI, bucket, object string, current []FileInfo) error {
	copies := make([][]FileInfo, len(disks))
	holders := make(map[string]int)
	for i, disk := range disks {
		replaced, err := replacedCopies(ctx, disk, bucket, object)
		if err != nil {
			return err
		}
		copies[i] = slices.DeleteFunc(replaced, func(fi FileInfo) bool { return fi.DataDir == current[i].DataDir })
		if current[i].DataDir != "" && !current[i].XLV1 {
			copies[i] = append(copies[i], current[i])
		}
		for _, fi := range copies[i] {
			holders[fi.DataDir]++
		}
	}
	var newest FileInfo
	for _, fi := range slices.Concat(copies...) {
		if holders[fi.DataDir] >= fi.Erasure.DataBlocks && fi.ModTime.After(newest.ModTime) {
			newest = fi
		}
	}
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	for i, disk := range disks {
		for _, fi := range copies[i] {
			if fi.DataDir != newest.DataDir {
				continue
			}
			if !fi.InlineData() {
				fi.Data = nil
			}
			// A copy onto the same key keeps the data, and changes these two.
			fi.ModTime, fi.Metadata = newest.ModTime, maps.Clone(newest.Metadata)
			if err := disk.WriteMetadata(ctx, "", bucket, object, fi); err != nil {
				return err
			}
		}
	}
	return nil
}

// remoteContentInUse says whether a version of the key may still name the content that a free
// version is about to remove. A failed overwrite and a heal leave such free versions on a drive.
func remoteContentInUse(ctx context.Context, api ObjectLayer, free ObjectInfo) bool {
	z, ok := api.(*erasureServerPools)
	if !ok {
		return false
	}
	object := encodeDirObject(free.Name)
	for _, pool := range z.serverPools {
		files, errs := readAllRawFileInfo(ctx, pool.getHashedSet(object).getDisks(), free.Bucket, object, false)
		answered := 0
		for i, file := range files {
			if !isSilence(errs[i]) {
				answered++
			}
			found, err := getFileInfoVersions(file.Buf, free.Bucket, object, false)
			if errs[i] == nil && err == nil && slices.ContainsFunc(found.Versions, func(fi FileInfo) bool {
				return fi.TransitionedObjName == free.TransitionedObject.Name && fi.TransitionTier == free.TransitionedObject.Tier
			}) {
				return true
			}
		}
		if 2*answered < len(errs) {
			return true
		}
	}
	return false
}
