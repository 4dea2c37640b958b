// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// poolVotes counts the nodes of a pool, those that have a bucket, and those that lack it.
func (sys *S3PeerSys) poolVotes(pool int, errs []error) (nodes, have, lack int) {
	for i, client := range sys.peerClients {
		if !slices.Contains(client.GetPools(), pool) {
			continue
		}
		nodes++
		if errs[i] == nil {
			have++
		} else if errors.Is(errs[i], errVolumeNotFound) {
			lack++
		}
	}
	return nodes, have, lack
}

func (sys *S3PeerSys) allPoolsAnswer(errs []error) bool {
	for pool := range sys.poolsCount {
		if nodes, have, lack := sys.poolVotes(pool, errs); 2*(have+lack) < nodes {
			return false
		}
	}
	return true
}

// bucketExists decides from the nodes' answers. An acknowledged creation or deletion has reached more than
// half of the nodes of every pool, so half of them settle it. A pool that was added since lacks the bucket.
func (sys *S3PeerSys) bucketExists(errs []error) (exists bool, err error) {
	for pool := range sys.poolsCount {
		nodes, have, lack := sys.poolVotes(pool, errs)
		if 2*have >= nodes {
			return true, nil
		}
		if 2*lack < nodes {
			err = errErasureReadQuorum
		}
	}
	return false, err
}

// whileUndecided asks again, since nodes differ for a moment while a bucket is created or deleted.
func whileUndecided[T any](ctx context.Context, ask func() (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		answer, err := ask()
		if ctx.Err() != nil {
			return answer, ctx.Err()
		}
		if err != errErasureReadQuorum || attempt == 4 {
			return answer, err
		}
		time.Sleep(time.Duration(attempt) * 25 * time.Millisecond)
	}
}

// ListBuckets lists the buckets that exist.
func (sys *S3PeerSys) ListBuckets(ctx context.Context, opts BucketOptions) ([]BucketInfo, error) {
	return whileUndecided(ctx, func() ([]BucketInfo, error) { return sys.listBucketsOnce(ctx, opts) })
}

// GetBucketInfo returns errVolumeNotFound only if the bucket is known not to exist.
func (sys *S3PeerSys) GetBucketInfo(ctx context.Context, bucket string, opts BucketOptions) (BucketInfo, error) {
	return whileUndecided(ctx, func() (BucketInfo, error) {
		infos, errs := sys.statBucket(ctx, bucket, opts)
		exists, err := sys.bucketExists(errs)
		if err != nil {
			return BucketInfo{}, err
		}
		if !exists {
			return BucketInfo{}, errVolumeNotFound
		}
		return infos[slices.Index(errs, nil)], nil
	})
}

func queueBucketRepair(bucket string) {
	if !isReservedOrInvalidBucket(bucket, false) {
		globalMRFState.addPartialOp(PartialOperation{Bucket: bucket, Queued: time.Now()})
	}
}

func queueBucketRepairIfMissed(bucket string, errs []error) {
	if countErrs(errs, nil)+countErrs(errs, errVolumeExists) < len(errs) {
		queueBucketRepair(bucket)
	}
}

// bucketDeleteResults counts a node or drive that never had the bucket as one that has deleted it.
func bucketDeleteResults(bucket string, errs []error) {
	for i, err := range errs {
		if errors.Is(err, errVolumeNotFound) {
			errs[i] = nil
		}
	}
	if countErrs(errs, nil) < len(errs) {
		// With all its objects: the bucket may have been created again by the time of the repair.
		change := globalRepairs.begin(repairKey{bucket: bucket, scope: repairPrefix})
		change.missed = true
		change.end()
	}
}

// bucketToKeep decides for callers that go on to change the drives. A node lacks a bucket if most of its
// drives do, as after a larger pool was added to it, so the sets are asked before the answer is no.
func (z *erasureServerPools) bucketToKeep(ctx context.Context, bucket string) (exists, remains bool, err error) {
	_, errs := z.s3Peer.statBucket(ctx, bucket, BucketOptions{})
	if exists, err = z.s3Peer.bucketExists(errs); exists || err != nil {
		return exists, false, err
	}
	for _, pool := range z.serverPools {
		for _, set := range pool.sets {
			disks := set.getDisks()
			g := errgroup.WithNErrs(len(disks))
			for i, disk := range disks {
				g.Go(func() error {
					if disk == nil {
						return errDiskNotFound
					}
					_, err := disk.StatVol(ctx, bucket)
					return err
				}, i)
			}
			errs := g.Wait()
			have := countErrs(errs, nil)
			if 2*have >= len(errs) {
				return true, false, nil
			}
			if 2*countErrs(errs, errVolumeNotFound) < len(errs) {
				err = errErasureReadQuorum
			}
			remains = remains || have > 0
		}
	}
	return false, remains, err
}

// prepareNewBucket reports whether the bucket exists. If not, the remains of an earlier one are
// removed or left to the repair of objects. The caller holds the bucket's lock.
func (z *erasureServerPools) prepareNewBucket(ctx context.Context, bucket string) (exists, remains bool, err error) {
	exists, remains, err = z.bucketToKeep(ctx, bucket)
	if err == nil && remains {
		_, failure := z.settleBucket(ctx, bucket, false)
		healingLogIf(ctx, failure)
		// New settings would replace those of a hidden bucket, and so end its object lock.
		if failure == nil && z.bucketTraces(ctx, bucket).settingsInMinority() && z.anyDriveHasObject(ctx, bucket) {
			return false, true, BucketExists{Bucket: bucket}
		}
		globalRepairs.add(repairKey{bucket: bucket, scope: repairPrefix})
	}
	return exists, remains, err
}

// closeEmptyBucket comes between DeleteBucket's look for objects and its forced removal. It removes empty
// directories, so that a commit either fails or makes this fail. Leftovers make it fail, too, so it looks again.
func (z *erasureServerPools) closeEmptyBucket(ctx context.Context, bucket string, opts DeleteBucketOptions) error {
	if err := z.saveLockedRemains(ctx, bucket); err != nil {
		return err
	}
	if z.s3Peer.DeleteBucket(context.WithoutCancel(ctx), bucket, opts) == nil {
		return nil
	}
	time.Sleep(250 * time.Millisecond) // For commits that have begun.
	results := make(chan itemOrErr[ObjectInfo])
	if err := z.Walk(ctx, bucket, "", results, WalkOptions{Limit: 1, FreeVersions: true}); err != nil {
		return err
	}
	if result, found := <-results; found {
		return cmp.Or(result.Err, error(errVolumeNotEmpty))
	}
	return ctx.Err()
}

// healBucketByQuorum creates a bucket that exists on all drives, and removes one that was deleted.
func (z *erasureServerPools) healBucketByQuorum(ctx context.Context, bucket string, opts madmin.HealOpts) (madmin.HealResultItem, error) {
	lock := z.NewNSLock(minioMetaTmpBucket, bucket+".lck")
	lkctx, err := lock.GetRLock(ctx, briefLockTimeout())
	if err != nil {
		return madmin.HealResultItem{}, err
	}
	defer lock.RUnlock(lkctx)
	ctx = lkctx.Context()

	exists, _, err := z.bucketToKeep(ctx, bucket)
	if err == nil && !opts.DryRun {
		exists, err = z.settleBucket(ctx, bucket, exists)
	}
	if err != nil || !exists {
		return madmin.HealResultItem{Type: madmin.HealItemBucket, Bucket: bucket, SetCount: -1}, toObjectErr(err, bucket)
	}
	if opts.DryRun {
		return z.inspectBucket(ctx, bucket), nil
	}
	opts.Recreate, opts.Remove = true, false
	return z.s3Peer.HealBucket(ctx, bucket, opts)
}

func (z *erasureServerPools) anyDriveHasObject(ctx context.Context, bucket string) (found bool) {
	for _, pool := range z.serverPools {
		for _, set := range pool.sets {
			// Errors leave the directory where it is.
			_ = listPathRaw(ctx, listPathRawOptions{
				disks:        set.getDisks(),
				bucket:       bucket,
				recursive:    true,
				perDiskLimit: 1,
				agreed:       func(entry metaCacheEntry) { found = found || entry.isObject() },
				partial: func(entries metaCacheEntries, _ []error) {
					found = found || slices.ContainsFunc(entries, metaCacheEntry.isObject)
				},
			})
		}
	}
	return found
}
