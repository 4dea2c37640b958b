// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"os"
	"path/filepath"
	"testing"
)

// Between two steps of the removal of "key/xl.meta/child", the key "key" can be written.
func TestRemovalOfEmptyParentsRemovesNoFile(t *testing.T) {
	d := newLoneDrive(t)
	fi, bucket, earlier := d.stage(""), filepath.Join(d.root, "bucket"), t.TempDir()
	d.must(sweepError(d.commit(fi)))
	// The link lets the first step see the earlier state. The next ones use the cleaned path.
	d.must(os.MkdirAll(filepath.Join(earlier, "key/xl.meta/child"), 0o700))
	d.must(os.Symlink(filepath.Join(earlier, "key"), filepath.Join(bucket, "link")))
	d.must(d.storage.deleteFile(bucket, bucket+"/link/../key/xl.meta/child", false, false))
	if !d.holds(fi) {
		t.Error("the object is gone")
	}
}
