// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestKeptPartsLastAsLongAsTheirLease(t *testing.T) {
	drive := t.TempDir()
	request := keepRequest{Download: mustGetUUID(), Bucket: "bucket", Folder: "key/data", Parts: []int{1, 7}}
	renewal := keepRequest{Download: request.Download}
	folder := filepath.Join(drive, request.Bucket, request.Folder)
	part := filepath.Join(drive, minioMetaBucket, keptPart(request.Download, "key/data/part.7"))
	expect := func(step string, err, wanted error) {
		t.Helper()
		if !errors.Is(err, wanted) {
			t.Fatalf("%s: got %v, want %v", step, err, wanted)
		}
	}
	expect("setup", errors.Join(os.MkdirAll(folder, 0o777), os.Mkdir(filepath.Join(drive, minioMetaBucket), 0o777),
		os.WriteFile(filepath.Join(folder, "part.7"), nil, 0o666)), nil)

	expect("a missing part", keepPartsOn(drive, request), fs.ErrNotExist)
	expect("the part behind it", Access(part), nil)
	expect("its heal", os.WriteFile(filepath.Join(folder, "part.1"), nil, 0o666), nil)
	expect("the next attempt", keepPartsOn(drive, request), nil)
	expect("the object's delete", os.RemoveAll(folder), nil)

	removeAbandonedParts(drive, time.Now().Add(keptPartsLease/2))
	expect("a renewal", keepPartsOn(drive, renewal), nil)
	leases.Clear()
	restart := time.Now().Add(time.Hour)
	removeAbandonedParts(drive, restart)
	expect("after a restart", Access(part), nil)
	removeAbandonedParts(drive, restart.Add(keptPartsLease+time.Second))
	expect("after the lease", Access(part), fs.ErrNotExist)
	expect("a late renewal", keepPartsOn(drive, renewal), fs.ErrNotExist)
}
