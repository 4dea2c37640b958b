// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

//go:build go1.25

package cmd

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/minio/minio/internal/dsync"
)

// loneDrive is a local drive with the empty bucket "bucket".
type loneDrive struct {
	*testing.T
	*xlStorageDiskIDCheck
	root string
}

func newLoneDrive(t *testing.T) loneDrive {
	disk, root, err := newXLStorageTestSetup(t)
	d := loneDrive{t, disk, root}
	d.must(err)
	d.must(disk.MakeVol(t.Context(), "bucket"))
	return d
}

func (d loneDrive) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

// stage writes the shard of a new version to the temporary directory that is named like its data directory.
func (d loneDrive) stage(version string) FileInfo {
	fi := newFileInfo("key", 1, 1)
	fi.VersionID, fi.DataDir, fi.ModTime, fi.Size, fi.Erasure.Index = version, mustGetUUID(), UTCNow(), 1, 1
	fi.Parts = []ObjectPartInfo{{Number: 1, Size: 1, ActualSize: 1}}
	d.must(d.WriteAll(d.Context(), minioMetaTmpBucket, pathJoin(fi.DataDir, fi.DataDir, "part.1"), make([]byte, 33)))
	return fi
}

func (d loneDrive) commit(fi FileInfo) (RenameDataResp, error) {
	return d.RenameData(d.Context(), minioMetaTmpBucket, fi.DataDir, fi, "bucket", "key", RenameOptions{})
}

func (d loneDrive) holds(fi FileInfo) bool {
	stored, err := d.ReadVersion(d.Context(), "", "bucket", "key", storedVersion{FileInfo: fi}.id(), ReadOptions{})
	return err == nil && stored.DataDir == fi.DataDir && Access(filepath.Join(d.root, "bucket/key", fi.DataDir, "part.1")) == nil
}

// Calls overlap like this when their callers have given up, and so have released the key's lock.
func TestOverlappingChangesOfAKeyLoseNoVersion(t *testing.T) {
	d := newLoneDrive(t)
	var kept, doomed []FileInfo
	for range 12 {
		kept, doomed = append(kept, d.stage(mustGetUUID())), append(doomed, d.stage(mustGetUUID()))
		d.must(sweepError(d.commit(doomed[len(doomed)-1])))
	}
	var calls sync.WaitGroup
	for i := range kept {
		calls.Go(func() { d.commit(kept[i]) })
		calls.Go(func() { d.CleanAbandonedData(t.Context(), "bucket", "key") })
	}
	for _, fi := range doomed[:4] {
		calls.Go(func() { d.DeleteVersion(t.Context(), "bucket", "key", fi, false, DeleteOptions{}) })
	}
	var bulk []FileInfoVersions
	for _, fi := range doomed[4:] {
		bulk = append(bulk, FileInfoVersions{Name: "key", Versions: []FileInfo{fi}})
	}
	d.DeleteVersions(t.Context(), "bucket", bulk, DeleteOptions{})
	calls.Wait()
	for i := range kept {
		_, err := d.ReadVersion(t.Context(), "", "bucket", "key", doomed[i].VersionID, ReadOptions{})
		if !d.holds(kept[i]) || err != errFileVersionNotFound {
			t.Errorf("the drive has the new version: %v; the deleted one: %v", d.holds(kept[i]), err)
		}
	}
}

func TestLateUndoKeepsLaterWrites(t *testing.T) {
	for name, laterID := range map[string]string{"overwrite": "", "version": mustGetUUID(), "nothing": "-"} {
		d := newLoneDrive(t)
		wanted, failed := d.stage(""), d.stage("")
		d.must(sweepError(d.commit(wanted)))
		receipt, err := d.commit(failed)
		d.must(err)
		if name != "nothing" {
			wanted = d.stage(laterID)
			d.must(sweepError(d.commit(wanted)))
		}
		d.DeleteVersion(t.Context(), "bucket", "key", failed, false, DeleteOptions{UndoWrite: true, OldDataDir: receipt.OldDataDir})
		if !d.holds(wanted) {
			t.Errorf("with a later %s, the undo has lost a write", name)
		}
	}
}

// pausedDrive runs pause before a commit arrives.
type pausedDrive struct {
	StorageAPI
	pause func()
}

func (d pausedDrive) RenameData(ctx context.Context, srcVolume, srcPath string, fi FileInfo, dstVolume, dstPath string, opts RenameOptions) (RenameDataResp, error) {
	d.pause()
	return d.StorageAPI.RenameData(ctx, srcVolume, srcPath, fi, dstVolume, dstPath, opts)
}

func TestCommitAfterItsLockKeepsALaterWrite(t *testing.T) {
	nobody := &dsync.Dsync{GetLockers: func() ([]dsync.NetLocker, string) { return nil, "" }, Timeouts: dsync.DefaultTimeouts}
	for _, expired := range []bool{true, false} {
		d := newLoneDrive(t)
		paused, later := d.stage(""), d.stage("")
		later.ModTime = paused.ModTime.Add(time.Minute)
		held := &heldLock{lock: &distLockInstance{rwMutex: dsync.NewDRWMutex(nobody, "bucket/key")}, confirmed: time.Now().Add(time.Hour)}
		drive := pausedDrive{d.xlStorageDiskIDCheck, sync.OnceFunc(func() {
			if _, err := d.commit(later); err != nil {
				t.Error(err)
			}
			if expired {
				held.confirmed = time.Time{}
			}
		})}
		paused.Metadata = map[string]string{}
		ctx := context.WithValue(t.Context(), heldLockKey{}, held)
		_, _, _, err := renameData(ctx, []StorageAPI{drive}, minioMetaTmpBucket, paused.DataDir, []FileInfo{paused}, "bucket", "key", 1)
		if (err != nil) != expired || d.holds(later) != expired || d.holds(paused) == expired {
			t.Errorf("lock expired: %v. The commit gives %v, and the drive has the later write: %v", expired, err, d.holds(later))
		}
	}
}

func TestUndoRestoresAVersionThatSharesItsData(t *testing.T) {
	d := newLoneDrive(t)
	null, failed := d.stage(""), d.stage("")
	d.must(sweepError(d.commit(null)))
	copied := null
	copied.VersionID = mustGetUUID()
	d.must(d.WriteMetadata(t.Context(), "", "bucket", "key", copied))
	receipt, err := d.commit(failed)
	d.must(err)
	d.must(d.DeleteVersion(t.Context(), "bucket", "key", failed, false, DeleteOptions{UndoWrite: true, OldDataDir: receipt.OldDataDir}))
	if !d.holds(null) || !d.holds(copied) {
		t.Errorf("the drive has the null version: %v, and its copy: %v", d.holds(null), d.holds(copied))
	}
}

func TestFailedCommitLeavesNoEmptyDirectory(t *testing.T) {
	d := newLoneDrive(t)
	fi := d.stage("")
	d.must(os.RemoveAll(filepath.Join(d.root, minioMetaTmpBucket, fi.DataDir)))
	_, err := d.RenameData(t.Context(), minioMetaTmpBucket, fi.DataDir, fi, "bucket", "a/b/key", RenameOptions{})
	left, unreadable := os.ReadDir(filepath.Join(d.root, "bucket"))
	if d.must(unreadable); err == nil || len(left) > 0 {
		t.Errorf("the commit gives %v, and leaves %v", err, left)
	}
}
