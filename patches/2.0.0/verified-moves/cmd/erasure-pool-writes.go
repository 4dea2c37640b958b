// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// New uploads avoid a pool that is being decommissioned. An upload that began earlier commits there.
// If its node did not know of the decommission by then, the decommission's walk begins later and
// finds the key. Otherwise the node moves the key itself.

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/sync/errgroup"
)

const (
	// lateMoveWait is how long a response waits for the move of its key. SDKs wait for 30 s or more.
	lateMoveWait = 10 * time.Second
	// poolMetaPoll is how often a node looks for a move that it was not told of.
	poolMetaPoll = 10 * time.Second
	// decommissionSweeps limits the further passes over a pool in which late writes have landed.
	decommissionSweeps = 5
)

func (z *erasureServerPools) isDecommissioned(pool int) bool {
	z.poolMetaMutex.RLock()
	defer z.poolMetaMutex.RUnlock()
	return z.poolMeta.IsSuspended(pool) && z.poolMeta.Pools[pool].Decommission.Complete
}

// moveLateWrite is called after a write to a pool has released the key's lock. It fails if the key is
// still in a pool that counts as empty, so that the client retries.
func (z *erasureServerPools) moveLateWrite(pool int, bucket, object string, opts ObjectOptions, written error) error {
	if written != nil || opts.DataMovement || !z.IsSuspended(pool) {
		return written
	}
	object = encodeDirObject(object)
	moved := make(chan error, 1)
	go func() {
		ctx := logger.SetReqInfo(GlobalContext, &logger.ReqInfo{})
		_, err := z.decommissionMove(z.serverPools[pool].getHashedSet(object), bucket, object).run(ctx)
		decomLogIf(ctx, err)
		moved <- err
	}()
	err := errMoveOutdated
	if !opts.NoLock { // Otherwise the move waits for the caller's lock.
		select {
		case err = <-moved:
		case <-time.After(lateMoveWait):
		}
	}
	if err != nil && z.isDecommissioned(pool) {
		return InsufficientWriteQuorum{}
	}
	return nil
}

// moveRepeatedWrite is moveLateWrite for the retry of a request that has committed.
func moveRepeatedWrite(ctx context.Context, store ObjectLayer, written ObjectInfo) error {
	z, pooled := store.(*erasureServerPools)
	if !pooled || z.SinglePool() {
		return nil
	}
	for _, set := range z.setsOf(encodeDirObject(written.Name)) {
		if err := z.moveLateWrite(set.poolIndex, written.Bucket, written.Name, ObjectOptions{}, ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

// holdInPool keeps a key from moving between pools until release is called.
func holdInPool(ctx context.Context, store ObjectLayer, bucket, object string) (release func()) {
	if z, pooled := store.(*erasureServerPools); pooled && !z.SinglePool() {
		lock := z.NewNSLock(bucket, encodeDirObject(object))
		if held, err := lock.GetRLock(ctx, briefLockTimeout()); err == nil {
			return func() { lock.RUnlock(held) }
		}
	}
	return func() {}
}

// leftToSweep says whether a move has failed only because clients changed the key or deleted its bucket.
func leftToSweep(err error) bool {
	return errors.Is(err, errMoveOutdated) || errors.Is(err, errVolumeNotFound) || errors.As(err, &BucketNotFound{})
}

// sweepPool moves what has arrived behind the decommission's walk, and fails unless the pool is empty.
func (z *erasureServerPools) sweepPool(ctx context.Context, pool int) error {
	for sweep := 0; ; sweep++ {
		if err := z.checkAfterDecom(ctx, pool); err == nil || sweep == decommissionSweeps || ctx.Err() != nil {
			return err
		}
		buckets, err := z.getBucketsToDecommission(ctx)
		if err != nil {
			return err
		}
		for _, bucket := range buckets {
			if err := z.decommissionPool(ctx, pool, z.serverPools[pool], bucket); err != nil {
				return err
			}
		}
	}
}

// followMoves keeps a node that has missed a notification from writing to an emptied pool for good.
func (z *erasureServerPools) followMoves(ctx context.Context) {
	for sleepContext(ctx, poolMetaPoll) == nil {
		z.followRebalance(ctx)
		var stored poolMeta
		began := time.Now()
		if stored.load(ctx, z.serverPools[0], z.serverPools) != nil {
			continue
		}
		z.poolMetaMutex.Lock()
		for _, pool := range stored.Pools {
			// The node that runs the decommission is ahead of the file.
			i := z.poolNamed(pool.CmdLine)
			if i < 0 || z.decommissionCancelers[i] != nil {
				continue
			}
			// A suspension counts whatever the nodes' clocks say, unless it was just taken back.
			known := z.poolMeta.Pools[i]
			if pool.LastUpdate.After(known.LastUpdate) || known.Decommission == nil && lastRecommission.Load() < began.Add(-poolMetaPoll).UnixNano() {
				z.adoptPoolState(i, pool)
			}
		}
		z.poolMetaMutex.Unlock()
	}
}

func (z *erasureServerPools) followRebalance(ctx context.Context) {
	z.rebalMu.RLock()
	known := z.rebalMeta
	z.rebalMu.RUnlock()
	stored := &rebalanceMeta{}
	if stored.load(ctx, z.serverPools[0]) != nil || len(stored.PoolStats) < len(z.serverPools) {
		return
	}
	for i, pool := range globalEndpoints {
		if pool.Endpoints[0].IsLocal && stored.PoolStats[i].Participating {
			return // This node runs the rebalance, and is ahead of the file.
		}
	}
	z.rebalMu.Lock()
	defer z.rebalMu.Unlock()
	if z.rebalMeta == known {
		z.rebalMeta = stored
	}
}

// everyPool is the target of a delete that removes data, or whose key was not found.
const everyPool = -1

// deleteTargets chooses one pool for each delete marker of a bulk delete: that of the key's current
// version. The caller holds the keys' locks.
func (z *erasureServerPools) deleteTargets(ctx context.Context, bucket string, objects []ObjectToDelete, opts ObjectOptions) []int {
	targets := slices.Repeat([]int{everyPool}, len(objects))
	if z.SinglePool() {
		return targets
	}
	reads := errgroup.WithNErrs(len(objects)).WithConcurrency(32)
	for i, object := range objects {
		versioned := opts.Versioned
		if opts.PrefixEnabledFn != nil {
			versioned = opts.PrefixEnabledFn(object.ObjectName)
		}
		if object.VersionID == "" && (versioned || opts.VersionSuspended) {
			reads.Go(func() (err error) {
				if targets[i], err = z.getPoolIdxExistingWithOpts(ctx, bucket, object.ObjectName, ObjectOptions{NoLock: true}); err != nil {
					targets[i] = everyPool
				}
				return nil
			}, i)
		}
	}
	reads.Wait()
	return targets
}

// deleteInPool runs a pool's share of a bulk delete. The results of the other objects are empty.
func deleteInPool(ctx context.Context, pool *erasureSets, bucket string, objects []ObjectToDelete, targets []int, opts ObjectOptions) ([]DeletedObject, []error) {
	var share []ObjectToDelete
	var places []int
	for i, target := range targets {
		if target == everyPool || target == pool.poolIndex {
			share, places = append(share, objects[i]), append(places, i)
		}
	}
	deleted, errs := make([]DeletedObject, len(objects)), make([]error, len(objects))
	results, failures := pool.DeleteObjects(ctx, bucket, share, opts)
	for j, i := range places {
		deleted[i], errs[i] = results[j], failures[j]
	}
	return deleted, errs
}
