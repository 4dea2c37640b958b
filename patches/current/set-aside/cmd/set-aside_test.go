// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/minio/minio/internal/disk"
)

func TestSetAsideTreeDeletionCovers(t *testing.T) {
	for _, c := range []struct {
		prefix, object string
		written        int64
		want           bool
	}{
		{"", "key", 99, true},
		{"", "key", 100, false},
		{"1", "1", 99, true},
		{"1", "1/a", 99, true},
		{"1", "11", 99, false},
		{"1/", "1", 99, false},
		{"1/", encodeDirObject("1/"), 99, true},
		{"1/", "", 99, false},
	} {
		if got := (treeDeletion{Prefix: c.prefix, Began: 100}).covers(c.object, time.Unix(0, c.written)); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestSetAsideSparesSettingsButNotCaches(t *testing.T) {
	for object, want := range map[string]bool{
		"config/config.json": false, "config/iam/users/.x/identity.json": false, "pool.bin": false,
		"buckets/b/.metadata.bin": false, bucketCorsPath("b"): false,
		"buckets/.usage.json": true, "buckets/b/.usage-cache.bin.bkp": true, "buckets/b/.metacache/x/block-0.s2": true, "tmp/x": true,
	} {
		if disposable(minioMetaBucket, object) != want || disposable("data", object) {
			t.Errorf("%s: want %v", object, want)
		}
	}
}

func TestSetAsideOrdersCopies(t *testing.T) {
	held := func(status, at string) FileInfo {
		return FileInfo{ModTime: time.Unix(1, 0), Metadata: map[string]string{
			"x-amz-object-lock-legal-hold":                             status,
			ReservedMetadataPrefixLower + ObjectLockLegalHoldTimestamp: at,
		}}
	}
	byAge := []FileInfo{{}, {ModTime: time.Unix(1, 0)}, held("ON", "2026-01-01T00:00:00Z"), held("OFF", "2026-01-01T00:00:00.5Z"), {ModTime: time.Unix(2, 0)}}
	for i, a := range byAge {
		for j, b := range byAge {
			if (compareCopies(a, b) < 0) != (i < j) {
				t.Errorf("copies %d and %d are out of order", i, j)
			}
		}
	}
}

func TestSetAsideExpiry(t *testing.T) {
	for fullTimes, want := range [][]string{{"hour", "six-days"}, {"hour"}, nil, nil} {
		dir, now := t.TempDir(), time.Now()
		for name, hours := range map[string]time.Duration{"hour": 1, "six-days": 167, "seven-days": 169} {
			os.MkdirAll(filepath.Join(dir, name, "data"), 0o777)
			os.Chtimes(filepath.Join(dir, name), now, now.Add(-hours*time.Hour))
		}
		kept, _ := expireSetAside(dir, now, func() bool { fullTimes--; return fullTimes >= 0 })
		var left []string
		entries, _ := os.ReadDir(dir)
		for _, entry := range entries {
			left = append(left, entry.Name())
		}
		if kept != len(want) || !slices.Equal(left, want) {
			t.Errorf("kept %d: %v, want %v", kept, left, want)
		}
	}
}

func TestSetAsideNeedsSpace(t *testing.T) {
	for _, c := range []struct {
		free, inodes, freeInodes uint64
		want                     bool
	}{{30, 1000, 30, false}, {29, 1000, 500, true}, {500, 1000, 29, true}, {500, 0, 0, false}} {
		if needsSpace(disk.Info{Total: 1000, Free: c.free, Files: c.inodes, Ffree: c.freeInodes}) != c.want {
			t.Errorf("%+v", c)
		}
	}
}

func TestSetAsideDeletionRecordsAreBounded(t *testing.T) {
	drive, first, other := t.TempDir(), writeID{0, 1, 1, 1}, writeID{0, 2}
	appendDeletion(drive, first)
	for _, known := range []bool{true, false} {
		for range deletionFileSize / len(other.record()) {
			appendDeletion(drive, other)
		}
		records, _ := os.ReadFile(pathJoin(drive, minioMetaBucket, first.file()+deletionPredecessor))
		if len(records) != deletionFileSize || bytes.Contains(records, first.record()) != known {
			t.Errorf("%d bytes; the first record must be known: %v", len(records), known)
		}
	}
}

func TestSetAsideRevivedNeedsAMajorityOfRecords(t *testing.T) {
	// One letter for each drive: h has the version, l lacks it. A capital has recorded its deletion.
	for _, c := range []struct {
		drives       string
		marker, want bool
	}{
		{"hhl", false, false},
		{"hhL", false, false}, // A failed delete.
		{"HhL", false, true},
		{"HHl", false, false}, // A new drive.
		{"HHH", false, false},
		{"hhLL", false, false},
		{"HHLL", false, true},
		{"HhL", true, true},
		{"HHL", true, false}, // The marker was written again.
	} {
		fi := FileInfo{ModTime: time.Unix(1, 0), Deleted: c.marker}
		copies := versionCopies{bucket: "data", object: "key"}
		for _, letter := range c.drives {
			drive, root, err := newXLStorageTestSetup(t)
			if err != nil {
				t.Fatal(err)
			}
			if letter < 'a' {
				appendDeletion(root, writeIDOf("data", "key", fi))
			}
			if letter == 'l' || letter == 'L' {
				err = errFileNotFound
			}
			copies.disks, copies.metas, copies.errs = append(copies.disks, drive), append(copies.metas, fi), append(copies.errs, err)
		}
		if got, _ := copies.revived(t.Context(), fi, 1); got != c.want {
			t.Errorf("%+v", c)
		}
		if got, _ := copies.revived(t.Context(), fi, 2); got != (c.want && !c.marker) {
			t.Errorf("%+v with two pools", c)
		}
		if c.marker {
			fi.Deleted, fi.TransitionStatus = false, "complete"
			if got, _ := copies.revived(t.Context(), fi, 1); got != c.want {
				t.Errorf("%+v as a tiered version", c)
			}
		}
	}
}
