// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"sync"
	"time"
)

// keyFiles returns the xl.meta of a key from each drive that has one, in all pools. Only its first call reads them.
// An acknowledged version is on one drive of every write quorum, so silent drives do not matter.
type keyFiles func() []*xlMetaV2

func (er erasureObjects) keyFiles(ctx context.Context, bucket, object string) keyFiles {
	return sync.OnceValue(func() (loaded []*xlMetaV2) {
		disks := er.getDisks()
		if z, started := newObjectLayerFn().(*erasureServerPools); started {
			for _, pool := range z.serverPools {
				if pool.poolIndex != er.poolIndex {
					disks = append(disks, pool.getHashedSet(object).getDisks()...)
				}
			}
		}
		files, errs := readAllRawFileInfo(ctx, disks, bucket, object, false)
		for i, file := range files {
			if xl := new(xlMetaV2); errs[i] == nil && xl.LoadOrConvert(file.Buf) == nil && len(xl.versions) > 0 {
				loaded = append(loaded, xl)
			}
		}
		return loaded
	})
}

// ordersVersions is false if a key has a single version, which needs no order. Settings do: nodes compare their copy in memory.
func ordersVersions(bucket string) bool {
	// A starting node writes pool.bin before it has an object layer.
	if z, started := newObjectLayerFn().(*erasureServerPools); !started || !z.SinglePool() || bucket == minioMetaBucket {
		return true
	}
	versioning, err := globalBucketVersioningSys.Get(bucket)
	return err != nil || versioning.Status != ""
}

// nextTime is next (or now), moved so that a new version becomes the current one. The caller holds the object's lock.
func (files keyFiles) nextTime(bucket string, next time.Time) time.Time {
	if next.IsZero() {
		next = UTCNow()
	}
	if !ordersVersions(bucket) {
		return next
	}
	for _, xl := range files() {
		// Clients see milliseconds, and some sort by them.
		if newest := time.Unix(0, xl.versions[0].header.ModTime).UTC(); !next.After(newest) {
			next = newest.Add(time.Millisecond)
		}
	}
	return next
}

func (er erasureObjects) nextVersionTime(ctx context.Context, bucket, object string, next time.Time) time.Time {
	return er.keyFiles(ctx, bucket, object).nextTime(bucket, next)
}
