// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"time"
)

// findUnhealedDrives queues the heal of each local drive whose tracker is unfinished. HealFormat
// formats and connects all empty drives, also those of peers and those that no node has queued.
func findUnhealedDrives(ctx context.Context) {
	for _, pool := range globalEndpoints {
		for _, endpoint := range pool.Endpoints {
			if !endpoint.IsLocal {
				continue
			}
			// A drive that hangs must not delay the others.
			go func() {
				for ; ctx.Err() == nil; time.Sleep(defaultMonitorNewDiskInterval) {
					globalBackgroundHealState.queueIfUnhealed(ctx, endpoint)
				}
			}()
		}
	}
}

func (ahs *allHealState) queueIfUnhealed(ctx context.Context, endpoint Endpoint) {
	// Read the queue first: a heal finishes its tracker before it leaves the queue.
	ahs.RLock()
	_, queued := ahs.healLocalDisks[endpoint]
	ahs.RUnlock()
	disk := getStorageViaEndpoint(endpoint)
	if queued || disk == nil {
		return
	}
	if info, err := disk.DiskInfo(ctx, DiskInfoOptions{}); err != nil || !info.Healing {
		return
	}
	// DiskInfo comes from a cache.
	if tracker := disk.Healing(); tracker != nil && !tracker.Finished {
		ahs.pushHealLocalDisks(endpoint)
	}
}
