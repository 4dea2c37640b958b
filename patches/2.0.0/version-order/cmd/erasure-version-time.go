// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"time"
)

// nextVersionTime is next (or now), moved so that a new version becomes the current one. The caller
// holds the object's lock. An acknowledged version is on one drive of every write quorum, so silent
// drives do not matter.
func (er erasureObjects) nextVersionTime(ctx context.Context, bucket, object string, next time.Time) time.Time {
	if next.IsZero() {
		next = UTCNow()
	}
	disks := er.getDisks()
	// A starting node writes pool.bin before it has an object layer.
	z, started := newObjectLayerFn().(*erasureServerPools)
	if started {
		for _, pool := range z.serverPools {
			if pool.poolIndex != er.poolIndex {
				disks = append(disks, pool.getHashedSet(object).getDisks()...)
			}
		}
	}
	if started && z.SinglePool() && bucket != minioMetaBucket {
		// A single version needs no order. Settings do: nodes compare their copy in memory.
		if versioning, err := globalBucketVersioningSys.Get(bucket); err == nil && versioning.Status == "" {
			return next
		}
	}
	files, errs := readAllRawFileInfo(ctx, disks, bucket, object, false)
	for i, file := range files {
		var xl xlMetaV2
		if errs[i] != nil || xl.LoadOrConvert(file.Buf) != nil || len(xl.versions) == 0 {
			continue
		}
		// Clients see milliseconds, and some sort by them.
		if newest := time.Unix(0, xl.versions[0].header.ModTime).UTC(); !next.After(newest) {
			next = newest.Add(time.Millisecond)
		}
	}
	return next
}
