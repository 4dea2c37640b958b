// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/minio/pkg/v3/sync/errgroup"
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

// electPart returns the copy of a part that a quorum has. Drives that lack the part do not vote, and of two halves the newer wins.
func electPart(ofDrives [][]*ObjectPartInfo, parts, index, quorum int) (elected *ObjectPartInfo) {
	most := 0
	for _, ofDrive := range ofDrives {
		if len(ofDrive) != parts || ofDrive[index] == nil || ofDrive[index].ETag == "" {
			continue
		}
		candidate, votes := ofDrive[index], 0
		if elected != nil && candidate.ETag == elected.ETag {
			continue
		}
		for _, other := range ofDrives {
			if len(other) == parts && hasPart(other, index, candidate.ETag) {
				votes++
			}
		}
		if votes > most || votes == most && candidate.ModTime.After(elected.ModTime) {
			elected, most = candidate, votes
		}
	}
	if most < quorum {
		return nil
	}
	return elected
}

// readWholeParts omits the parts that a completion could not use.
func readWholeParts(ctx context.Context, disks []StorageAPI, bucket string, paths []string, numbers []int, quorum int) ([]ObjectPartInfo, error) {
	parts, ofDrives, err := readPartsOfDrives(ctx, disks, bucket, paths, numbers, quorum)
	if err == nil && partsUndecided(parts, ofDrives, quorum) {
		return nil, errErasureReadQuorum
	}
	return slices.DeleteFunc(parts, func(part ObjectPartInfo) bool { return part.Error != "" }), err
}

// keepOnlyParts prepares an upload's directory for the commit, which moves all of it. The parts that the
// completion omits would take room that no listing or quota counts.
func (er erasureObjects) keepOnlyParts(ctx context.Context, dir string, parts []ObjectPartInfo) {
	kept, descriptions := make(map[string]bool, len(parts)), make([]string, len(parts))
	for i, part := range parts {
		name := fmt.Sprintf("part.%d", part.Number)
		kept[name], kept[name+".meta"], descriptions[i] = true, true, pathJoin(dir, name+".meta")
	}
	disks := er.getDisks()
	group := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		if disk == nil {
			continue
		}
		group.Go(func() error {
			paths := slices.Clip(descriptions)
			names, _ := disk.ListDir(ctx, "", minioMetaMultipartBucket, dir, -1)
			for _, name := range names {
				if strings.HasPrefix(name, "part.") && !kept[name] {
					paths = append(paths, pathJoin(dir, name))
				}
			}
			return disk.DeleteBulk(ctx, minioMetaMultipartBucket, paths...)
		}, i)
	}
	group.Wait()
}
