// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"runtime"
	"testing"
)

type driveWithParts struct {
	StorageAPI
	parts []*ObjectPartInfo
}

func (d driveWithParts) ReadParts(context.Context, string, ...string) ([]*ObjectPartInfo, error) {
	return d.parts, nil
}

func TestMemoryForTheVoteOnPartsIsLinear(t *testing.T) {
	const count = 5000
	drive, numbers := driveWithParts{}, make([]int, count)
	for i := range numbers {
		numbers[i] = i + 1
		drive.parts = append(drive.parts, &ObjectPartInfo{Number: i + 1, ETag: "etag"})
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	parts, _, err := readPartsOfDrives(t.Context(), []StorageAPI{drive, drive, drive}, "", make([]string, count), numbers, 2)
	runtime.ReadMemStats(&after)
	if err != nil || parts[count-1].ETag != "etag" {
		t.Fatal("no quorum", err)
	}
	if size := after.TotalAlloc - before.TotalAlloc; size > 200<<20 {
		t.Fatalf("%d MiB were allocated", size>>20)
	}
}
