// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// maxAbsentBuckets limits the empty settings that are cached. Anybody can name any bucket.
const maxAbsentBuckets = 1000

func (b BucketMetadata) neverStored() bool {
	return b.Created.IsZero() && b.lastUpdate().IsZero()
}

// noteAbsent makes room for one more bucket without stored settings. The caller holds the lock.
func (sys *BucketMetadataSys) noteAbsent(bucket string) {
	if sys.absent = append(sys.absent, bucket); len(sys.absent) <= maxAbsentBuckets {
		return
	}
	if oldest := sys.absent[0]; sys.metadataMap[oldest].neverStored() {
		delete(sys.metadataMap, oldest)
	}
	sys.absent = sys.absent[1:]
}
