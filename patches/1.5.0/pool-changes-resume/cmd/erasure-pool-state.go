// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// The state of a decommission changes only as an operator asks, and each state has a way out.

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/madmin-go/v3"
)

// resumeAtLatest is how long a started node waits for missing drives before it continues a decommission.
const resumeAtLatest = 3 * time.Minute

// lastRecommission is when this node saw a pool return to service, in Unix nanoseconds. A move may have ended then.
var lastRecommission atomic.Int64

func (pd *PoolDecommissionInfo) active() bool {
	return pd != nil && !pd.Complete && !pd.Failed && !pd.Canceled
}

// endDecommissionRun stops this node's work on a pool. The caller holds poolMetaMutex.
func (z *erasureServerPools) endDecommissionRun(pool int) {
	if cancel := z.decommissionCancelers[pool]; cancel != nil {
		cancel()
		z.decommissionCancelers[pool] = nil
	}
}

// beginDecommissionRun returns the context for this node's work on a pool, or nil if none is due.
func (z *erasureServerPools) beginDecommissionRun(pool int) (run context.Context) {
	z.poolMetaMutex.Lock()
	defer z.poolMetaMutex.Unlock()
	if z.poolMeta.Pools[pool].Decommission.active() && z.decommissionCancelers[pool] == nil {
		run, z.decommissionCancelers[pool] = context.WithCancel(GlobalContext)
	}
	return run
}

// adoptPoolState takes a pool's state from pool.bin. The caller holds poolMetaMutex.
func (z *erasureServerPools) adoptPoolState(pool int, stored PoolStatus) {
	known := &z.poolMeta.Pools[pool]
	if stored.Decommission == nil && known.Decommission != nil {
		if known.Decommission.Complete {
			return // While an emptied pool is removed, nodes write pool.bin for different lists of pools.
		}
		lastRecommission.Store(time.Now().UnixNano())
	}
	known.Decommission, known.LastUpdate = stored.Decommission, stored.LastUpdate
	if !known.Decommission.active() {
		z.endDecommissionRun(pool)
	}
}

// poolNamed returns the index of the pool with this argument, or -1. The caller holds poolMetaMutex.
func (z *erasureServerPools) poolNamed(cmdLine string) int {
	return slices.IndexFunc(z.poolMeta.Pools, func(known PoolStatus) bool { return known.CmdLine == cmdLine })
}

// changePoolState applies a change only if it can be saved, and tells all nodes. The caller holds poolMetaMutex.
func (z *erasureServerPools) changePoolState(ctx context.Context, change func() error) error {
	ctx = context.WithoutCancel(ctx)
	var before []PoolStatus
	for _, pool := range z.poolMeta.Pools {
		before = append(before, pool.Clone())
	}
	err := change()
	if err != nil {
		z.poolMeta.Pools = before
		return err
	}
	if err = z.poolMeta.save(ctx, z.serverPools); err != nil {
		z.poolMeta.Pools = before
		for pool := range before {
			before[pool].LastUpdate = UTCNow()
		}
		z.poolMeta.save(ctx, z.serverPools) // The first pools may have taken the change.
		return err
	}
	globalNotificationSys.ReloadPoolMeta(ctx)
	return nil
}

// stopDecommission cancels a decommission, also one that no node runs. With recommission, the pool takes new objects again.
func (z *erasureServerPools) stopDecommission(ctx context.Context, pool int, recommission bool) error {
	z.poolMetaMutex.Lock()
	defer z.poolMetaMutex.Unlock()
	switch state := z.poolMeta.Pools[pool].Decommission; {
	case state == nil && recommission:
		return nil
	case state == nil:
		return errDecommissionNotStarted
	case state.Complete:
		return errDecommissionComplete
	}
	err := z.changePoolState(ctx, func() error {
		z.poolMeta.DecommissionCancel(pool)
		if recommission {
			lastRecommission.Store(time.Now().UnixNano())
			z.poolMeta.Pools[pool].Decommission, z.poolMeta.Pools[pool].LastUpdate = nil, UTCNow()
		}
		return nil
	})
	if err == nil {
		z.endDecommissionRun(pool)
	}
	return err
}

// resumeDecommissions continues those that a restart has interrupted, unless they have been stopped meanwhile.
func (z *erasureServerPools) resumeDecommissions(ctx context.Context, pools []int) {
	for end := time.Now().Add(resumeAtLatest); ; {
		if sleepContext(ctx, time.Second) != nil {
			return
		}
		if newObjectLayerFn() != nil && globalBucketMetadataSys != nil && globalBucketMetadataSys.Initialized() &&
			(time.Now().After(end) || !strings.Contains(z.driveStates(ctx), driveAway)) {
			break
		}
	}
	for _, pool := range pools {
		z.doDecommissionInRoutine(ctx, pool)
	}
}

// inOwnPools places a peer's drives in this node's list of pools. While a pool is added or removed, the lists differ.
func inOwnPools(host string, drives []madmin.Disk) (placed []madmin.Disk) {
	for _, own := range getOfflineDisks(host, globalEndpoints) {
		drive := own
		if i := slices.IndexFunc(drives, func(told madmin.Disk) bool { return told.Endpoint == own.Endpoint }); i >= 0 {
			drive = drives[i]
			drive.PoolIndex, drive.SetIndex, drive.DiskIndex = own.PoolIndex, own.SetIndex, own.DiskIndex
		}
		placed = append(placed, drive)
	}
	if placed == nil {
		return drives
	}
	return placed
}

// leavingPoolWithoutQuorum returns a pool that takes no new objects, but whose drives disagree on this key, or -1.
// A write elsewhere could not be read, because those copies may be newer.
func (z *erasureServerPools) leavingPoolWithoutQuorum(ctx context.Context, bucket, object string, locked bool) int {
	for pool, sets := range z.serverPools {
		if isMinioMetaBucketName(bucket) || !z.IsSuspended(pool) && !z.IsPoolRebalancing(pool) {
			continue
		}
		set := sets.getHashedSet(object)
		_, err := set.GetObjectInfo(ctx, bucket, object, ObjectOptions{NoLock: locked, NoAuditLog: true})
		if isErrReadQuorum(err) && !slices.Contains(getDiskInfos(ctx, set.getDisks()...), nil) {
			return pool
		}
	}
	return -1
}
