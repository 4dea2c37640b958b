// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"

	"github.com/minio/madmin-go/v3"
)

// isStateMetric is true for the metrics that tell of trouble with 0 or less. Others are then left out.
func isStateMetric(name MetricName) bool {
	switch name {
	case erasureSetHealth, // A drive's health has the same name.
		erasureSetOverallHealth, erasureSetReadHealth, erasureSetWriteHealth,
		erasureSetReadTolerance, erasureSetWriteTolerance, erasureSetOnlineDrivesCount:
		return true
	}
	return false
}

// quotaBytes is the size that a quota enforces. Clients set either field.
func quotaBytes(quota *madmin.BucketQuota) uint64 {
	if quota == nil {
		return 0
	}
	return cmp.Or(quota.Size, quota.Quota)
}
