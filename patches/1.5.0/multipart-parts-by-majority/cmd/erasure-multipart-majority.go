// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"fmt"
)

// hasPart says whether a drive's answer has the part at that index with that content.
func hasPart(ofDrive []*ObjectPartInfo, index int, etag string) bool {
	return index < len(ofDrive) && ofDrive[index] != nil && ofDrive[index].ETag == etag
}

// partsUndecided says whether a part that lacks its quorum could have one with the silent drives.
func partsUndecided(parts []ObjectPartInfo, ofDrives [][]*ObjectPartInfo, quorum int) bool {
	for index, part := range parts {
		if part.Error == "" {
			continue
		}
		silent, most, holders := 0, 0, make(map[string]int)
		for _, ofDrive := range ofDrives {
			if len(ofDrive) != len(parts) {
				silent++
			} else if held := ofDrive[index]; held != nil && held.ETag != "" {
				holders[held.ETag]++
				most = max(most, holders[held.ETag])
			}
		}
		if silent+most >= quorum {
			return true
		}
	}
	return false
}

// dropOutdatedParts deletes the parts that differ from the majority's, and says whether any drive
// lacks a part now. A drive that may still have one, or has no part left, is taken out of disks.
func dropOutdatedParts(ctx context.Context, disks []StorageAPI, dir string, parts []ObjectPartInfo, ofDrives [][]*ObjectPartInfo) (lacking bool) {
	for i, ofDrive := range ofDrives {
		if len(ofDrive) != len(parts) {
			disks[i] = nil
			continue
		}
		kept := 0
		for index, part := range parts {
			if hasPart(ofDrive, index, part.ETag) {
				kept++
				continue
			}
			lacking = true
			if disks[i].Delete(ctx, minioMetaMultipartBucket, pathJoin(dir, fmt.Sprintf("part.%d", part.Number)), DeleteOptions{}) != nil {
				kept = 0
				break
			}
		}
		if kept == 0 && len(parts) > 0 {
			disks[i] = nil
		}
	}
	return lacking
}

// fewestHolders counts the disks of the part that has the fewest.
func fewestHolders(disks []StorageAPI, parts []ObjectPartInfo, ofDrives [][]*ObjectPartInfo) int {
	fewest := len(disks)
	for index, part := range parts {
		holders := 0
		for i, disk := range disks {
			if disk != nil && hasPart(ofDrives[i], index, part.ETag) {
				holders++
			}
		}
		fewest = min(fewest, holders)
	}
	return fewest
}
