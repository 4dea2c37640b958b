// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
)

// Smaller objects are verified under the lock, which takes no longer than a second look.
const scrubUnlockedSize = 4 << 20

// verifiedWithoutLock says whether each drive has a large version's shards with the right
// checksums. A concurrent change can only make it say no, and the heal then verifies under the lock.
func verifiedWithoutLock(ctx context.Context, disks []StorageAPI, bucket, object string, copies []FileInfo, errs []error) bool {
	for i, fi := range copies {
		if errs[i] != nil || fi.Size < scrubUnlockedSize || len(fi.Parts) == 0 || fi.InlineData() || fi.Deleted || fi.IsRemote() || fi.DataDir != copies[0].DataDir {
			return false
		}
	}
	for i, disk := range disks {
		parts, err := disk.VerifyFile(ctx, bucket, object, copies[i])
		if err != nil || len(parts.Results) != len(copies[i].Parts) || slices.ContainsFunc(parts.Results, func(result int) bool { return result != checkPartSuccess }) {
			return false
		}
	}
	return true
}
