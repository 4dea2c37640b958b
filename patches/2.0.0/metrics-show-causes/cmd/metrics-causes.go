// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/url"
	"sync/atomic"

	"github.com/minio/madmin-go/v3"
)

// writableCapacity is what clients can store. Objects spread evenly over the drives of a pool, and
// one full drive rejects a write. So each drive counts as much as the pool's smallest or fullest.
func writableCapacity(info StorageInfo, size func(madmin.Disk) uint64) (sum float64) {
	least := map[int]uint64{}
	for _, disk := range info.Disks {
		if known, found := least[disk.PoolIndex]; disk.State == madmin.DriveStateOk && (!found || size(disk) < known) {
			least[disk.PoolIndex] = size(disk)
		}
	}
	for pool, dataShards := range info.Backend.StandardSCData {
		sum += float64(least[pool]) * float64(dataShards*info.Backend.TotalSets[pool])
	}
	return sum
}

// measuredDrive gives an offline drive its path and the size 0, by which an alert names it.
func measuredDrive(disk madmin.Disk) madmin.Disk {
	if disk.State == madmin.DriveStateOk {
		return disk
	}
	path := disk.Endpoint
	if endpoint, err := url.Parse(path); err == nil && endpoint.Host != "" {
		path = endpoint.Path
	}
	return madmin.Disk{DrivePath: path, Metrics: disk.Metrics}
}

func countWrongKey(failure APIError) {
	if failure.Code == "InvalidAccessKeyId" || failure.Code == "SignatureDoesNotMatch" {
		atomic.AddUint64(&globalHTTPStats.rejectedRequestsAuth, 1)
	}
}
