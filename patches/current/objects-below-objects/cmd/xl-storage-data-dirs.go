// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"os"
	"path"
	"strings"

	"github.com/google/uuid"
)

// A key can have the name of another key's data directory, or lie below it.

// namesDataDir tells the removal of replaced data from that of a prefix, which is Immediate.
func namesDataDir(volume, dir string, opts DeleteOptions) bool {
	name := path.Base(dir)
	return opts.Recursive && !isMinioMetaBucketName(volume) && (!opts.Immediate || opts.OldDataDir == name) &&
		(name == legacyDataDir || uuid.Validate(name) == nil)
}

// forEachDataFile visits the files that belong to a version, and no key beside them.
func forEachDataFile(dir string, visit func(name string) error) error {
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		if name := entry.Name(); err == nil && !entry.IsDir() && (strings.HasPrefix(name, "part.") || name == xlStorageFormatFileBackup) {
			err = visit(name)
		}
	}
	return osErrToFileErr(err)
}

// removeDataDir removes a version's data, and the empty directories up to base.
func (s *xlStorage) removeDataDir(base, dir string, immediate bool) error {
	if !holdsKeys(atWorkingDir, dir) {
		return s.deleteFile(base, dir, true, immediate)
	}
	return forEachDataFile(dir, func(name string) error { return s.moveToTrash(pathJoin(dir, name), false, immediate) })
}

// namesVersion is true for a delete that must keep the null version, such as a new delete marker.
func namesVersion(fi FileInfo) bool {
	return fi.VersionID != "" && fi.VersionID != nullVersionID
}

// removeLegacyObject removes an object in the format of 2020, whose parts lie beside its xl.json and the keys below it.
func (s *xlStorage) removeLegacyObject(base, dir string) error {
	if err := s.deleteFile(base, pathJoin(dir, xlStorageFormatFileV1), true, false); err != nil {
		return err
	}
	// The object is gone, so a part that stays only takes space.
	forEachDataFile(dir, func(name string) error { return s.moveToTrash(pathJoin(dir, name), false, false) })
	s.deleteFile(base, retainSlash(dir), false, false)
	return nil
}

// placeDataDir moves new data into place. That of a heal can find keys there.
func placeDataDir(from, to, skipParent string) error {
	err := renameAll(from, to, skipParent)
	if err == nil || !holdsKeys(atWorkingDir, to) {
		return err
	}
	if err = forEachDataFile(from, func(name string) error { return Rename(pathJoin(from, name), pathJoin(to, name)) }); err == nil {
		Remove(from)
	}
	return err
}
