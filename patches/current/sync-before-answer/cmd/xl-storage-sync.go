// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"path"
	"runtime"
	"strings"
)

// syncDirectory makes the renames and removals in a directory durable.
func syncDirectory(name string) error {
	if runtime.GOOS == globalWindowsOSName {
		return nil
	}
	dir, err := Open(name)
	if err != nil {
		return err
	}
	defer dir.Close()
	return dir.Sync()
}

// syncParent syncs the nearest directory above name that still exists.
func (s *xlStorage) syncParent(name string) error {
	reserveOf(s.drivePath).topUp() // Every change passes here, also on a replaced drive.
	for {
		name = path.Dir(path.Clean(name))
		err := syncDirectory(name)
		if !osIsNotExist(err) || !strings.HasPrefix(name, s.drivePath) {
			return osErrToFileErr(err)
		}
	}
}

// removeUnused removes the data of deleted versions, unless xl.meta could not be changed.
func (s *xlStorage) removeUnused(volumeDir string, unused []string, failure error) {
	if failure != nil {
		return
	}
	for _, dir := range unused {
		s.deleteFile(volumeDir, dir, true, false)
	}
}
