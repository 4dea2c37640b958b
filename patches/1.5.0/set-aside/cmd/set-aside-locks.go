// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Most drives decide whether a version is locked. If they run from old snapshots, they are wrong.
// So a copy that is locked by its own metadata is set aside, whatever the other drives have recorded.

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// isLocked says whether a legal hold or a retention protects this copy now.
func isLocked(fi FileInfo) bool {
	return !fi.Deleted && lockStrength(fi, UTCNow()) > 0
}

// saveLockedCopies comes before the removal of these versions, or of all if none is given. It saves the
// metadata of each locked copy that is newer than the majority's. The drive then keeps its data, too.
func (er *erasureObjects) saveLockedCopies(ctx context.Context, bucket, object string, versions ...string) error {
	if er.setDriveCount == 1 || !mayHaveLocks(bucket) {
		return nil
	}
	differing, _ := er.differences(ctx, bucket, object, true)
	for _, version := range differing {
		if len(versions) > 0 && !slices.Contains(versions, version) {
			continue
		}
		c := er.readVersionCopies(ctx, bucket, object, version)
		current, found := c.current()
		for i, fi := range c.metas {
			// The caller has checked a copy of a version that it names, and that is not older than the oldest.
			if !found && len(versions) > 0 && c.errs[i] == nil && (current.ModTime.IsZero() || compareCopies(fi, current) < 0) {
				current = fi
			}
		}
		if err := c.each(ctx, func(ctx context.Context, i int) error {
			if !isLocked(c.metas[i]) || compareCopies(c.metas[i], current) <= 0 {
				return nil
			}
			return c.moveAside(ctx, i, setAsideDir, "it is being deleted, because most drives lack its lock", c.metas[i].DataDir)
		}); err != nil {
			healingLogIf(ctx, err)
			return toObjectErr(errErasureWriteQuorum, bucket, object)
		}
	}
	return nil
}

// keepData links the part files that a set-aside copy still shares with the version in place.
func (s *xlStorage) keepData(record asideRecord) error {
	source := pathJoin(s.drivePath, record.Bucket, record.Object, record.fi.DataDir)
	target := pathJoin(s.drivePath, minioMetaBucket, filepath.Dir(record.file), record.fi.DataDir)
	files, err := os.ReadDir(source)
	if os.IsNotExist(err) {
		return nil
	}
	if err == nil {
		err = os.MkdirAll(target, 0o777)
	}
	for _, file := range files {
		if err == nil && !file.IsDir() && strings.HasPrefix(file.Name(), "part.") {
			if err = os.Link(pathJoin(source, file.Name()), pathJoin(target, file.Name())); os.IsExist(err) {
				err = nil
			}
		}
	}
	return osErrToFileErr(err)
}

// mayHoldLockedCopy says whether the set-aside directory of a key must not expire yet.
func mayHoldLockedCopy(dir string, young bool) bool {
	files, err := os.ReadDir(dir)
	return err != nil && !isSysErrNotDir(err) || slices.ContainsFunc(files, func(file os.DirEntry) bool {
		if file.IsDir() {
			return false
		}
		var record asideRecord
		content, err := os.ReadFile(pathJoin(dir, file.Name()))
		if json.Unmarshal(content, &record) == nil {
			record.fi.UnmarshalMsg(record.FileInfo)
		}
		return err != nil || isLocked(record.fi) || young && record.Reason == lostWithDrive
	})
}
