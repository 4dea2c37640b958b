// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"slices"
	"testing"
)

func TestLimitedWalkSkipsNoKey(t *testing.T) {
	drive, _, err := newXLStorageTestSetup(t)
	if err == nil {
		err = drive.MakeVol(t.Context(), "bucket")
	}
	keys := []string{"a/1", "a/2", "a/b/1", "a/b/2", "a/c", "b", "c/1", "c/2", "d"}
	for _, key := range keys {
		fi := newFileInfo(key, 1, 1)
		fi.ModTime, fi.DataDir, fi.Erasure.Index = UTCNow(), mustGetUUID(), 1
		if err == nil {
			err = drive.WriteMetadata(t.Context(), "", "bucket", key, fi)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	for limit := 1; limit <= len(keys); limit++ {
		var stream bytes.Buffer
		if err := drive.storage.WalkDir(t.Context(), WalkDirOptions{Bucket: "bucket", Recursive: true, Limit: limit}, &stream); err != nil {
			t.Fatal(err)
		}
		reader := newMetacacheReader(&stream)
		entries, _ := reader.readN(-1, true, false, true, "")
		if names := entries.entries().names(); !slices.Equal(names, keys[:limit]) {
			t.Errorf("the limit %d gives %v", limit, names)
		}
		reader.Close()
	}
}
