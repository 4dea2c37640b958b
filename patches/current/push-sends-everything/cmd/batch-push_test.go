// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"math"
	"strconv"
	"testing"
)

func TestArchiveOfAPushIsBounded(t *testing.T) {
	unlimited := BatchJobSnowball{Batch: ptr(math.MaxInt)}
	if unlimited.isFull(100, 1<<20) || !unlimited.isFull(maxSnowballObjects, 0) || !unlimited.isFull(2, maxSnowballSize) {
		t.Error("an archive must end at either limit, and not before")
	}
	compressed := ObjectInfo{Name: "key", Size: 1000, UserDefined: map[string]string{
		ReservedMetadataPrefix + "compression": compressionAlgorithmV2, ReservedMetadataPrefix + "actual-size": strconv.Itoa(maxSnowballSize),
	}}
	if !fitsArchive(ObjectInfo{Name: "key", Size: 1000}, math.MaxUint64) || fitsArchive(compressed, math.MaxUint64) {
		t.Error("an object counts with the size that the archive holds")
	}
}
