// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio/internal/bucket/lifecycle"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// keepingTargets returns the targets that take the key's delete markers, but no deletes of its versions.
func keepingTargets(ctx context.Context, bucket, key string) []string {
	if isDirObject(decodeDirObject(key)) || !globalBucketVersioningSys.PrefixEnabled(bucket, key) {
		return nil
	}
	rules, _ := getReplicationConfig(ctx, bucket)
	if rules == nil {
		return nil
	}
	marker := replication.ObjectOpts{Name: key, OpType: replication.DeleteReplicationType}
	return slices.DeleteFunc(rules.FilterTargetArns(marker), func(arn string) bool {
		marker.TargetArn = arn
		removal := marker
		removal.VersionID = nullVersionID
		return !rules.Replicate(marker) || rules.Replicate(removal)
	})
}

// passOnErasures gives each of these keys that has no version left a delete marker on the targets that keep its versions.
// A target that does not answer gets it later, from a marker in this bucket. locked says whose lock the caller holds.
func (z *erasureServerPools) passOnErasures(ctx context.Context, bucket string, keys []string, locked func(string) bool) {
	ctx = context.WithoutCancel(ctx)
	slices.Sort(keys)
	keys = slices.Compact(keys)
	deadline := time.Now().Add(replicaLookTimeout + time.Duration(len(keys))*20*time.Millisecond)
	erasures := errgroup.WithNErrs(len(keys)).WithConcurrency(16)
	for i, key := range keys {
		if targets := keepingTargets(ctx, bucket, key); len(targets) > 0 {
			erasures.Go(func() error {
				replLogIf(ctx, z.passOnErasure(ctx, bucket, key, targets, locked(key), deadline))
				return nil
			}, i)
		}
	}
	erasures.Wait()
}

func (z *erasureServerPools) passOnErasure(ctx context.Context, bucket, key string, targets []string, locked bool, deadline time.Time) error {
	if !locked {
		lock := z.NewNSLock(bucket, key)
		held, err := lock.GetLock(ctx, globalDeleteOperationTimeout)
		if err != nil {
			return err
		}
		defer lock.Unlock(held)
	}
	left, _, err := readKey(ctx, z.setsOf(key), bucket, key)
	if err != nil || slices.ContainsFunc(left, func(v storedVersion) bool { return !awaitsPurge(v.FileInfo) }) {
		return err
	}
	marker := FileInfo{Name: key, VersionID: lifecycle.ErasurePrefix + mustGetUUID()[len(lifecycle.ErasurePrefix):], ModTime: UTCNow()}
	var late ReplicateDecision
	for _, arn := range targets {
		if !sendMarker(ctx, globalBucketTargetSys.GetRemoteTargetClient(bucket, arn), marker, deadline) {
			late.Set(newReplicateTargetDecision(arn, true, false))
		}
	}
	if !late.ReplicateAny() {
		return nil
	}
	var opts ObjectOptions
	opts.SetDeleteReplicationState(late, "")
	marker.ReplicationState = opts.DeleteReplication
	if err = z.markAbsentKey(ctx, bucket, marker); err == nil {
		scheduleMarker(ctx, z, bucket, key, marker)
	}
	return err
}

func sendMarker(ctx context.Context, target *TargetClient, marker FileInfo, deadline time.Time) bool {
	if target == nil || globalBucketTargetSys.isOffline(target.EndpointURL()) {
		return false
	}
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	return target.RemoveObject(ctx, target.Bucket, marker.Name, minio.RemoveObjectOptions{
		VersionID: marker.VersionID,
		Internal: minio.AdvancedRemoveOptions{
			ReplicationDeleteMarker: true, ReplicationMTime: marker.ModTime, ReplicationStatus: minio.ReplicationStatusReplica, ReplicationRequest: true,
		},
	}) == nil
}

func scheduleMarker(ctx context.Context, store ObjectLayer, bucket, key string, marker FileInfo) {
	scheduleReplicationDelete(ctx, DeletedObjectReplicationInfo{Bucket: bucket, EventType: ReplicateIncomingDelete, DeletedObject: DeletedObject{
		ObjectName: key, DeleteMarker: true, DeleteMarkerVersionID: marker.VersionID,
		DeleteMarkerMTime: DeleteMarkerMTime{marker.ModTime}, ReplicationState: marker.ReplicationState,
	}}, store)
}

// canErase says whether a client's delete of this version can leave a key that a target has to learn of.
func canErase(ctx context.Context, versionID string) bool {
	return versionID != "" && !lifecycle.IsErasure(versionID) && isClientDelete(ctx)
}

// erasableKeys returns the keys that a delete can leave without versions. The caller holds the lock of object.
func (z *erasureServerPools) erasableKeys(ctx context.Context, bucket, object string, opts ObjectOptions) (keys []string, err error) {
	switch {
	case isMinioMetaBucketName(bucket) || opts.Expiration.Expire || opts.DataMovement || opts.ReplicationRequest:
		return nil, nil
	case opts.DeletePrefixObject, !opts.DeletePrefix && canErase(ctx, opts.VersionID):
		return []string{object}, nil
	case !opts.DeletePrefix:
		return nil, nil
	}
	if rules, _ := getReplicationConfig(ctx, bucket); rules == nil {
		return nil, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	below := make(chan itemOrErr[ObjectInfo])
	if err = z.Walk(ctx, bucket, object, below, WalkOptions{LatestOnly: true}); err != nil {
		return nil, err
	}
	for found := range below {
		if found.Err != nil {
			return nil, found.Err
		}
		keys = append(keys, found.Item.Name)
	}
	return keys, nil
}

// passOnBulkErasures follows a bulk delete, which holds the locks of all its keys.
func (z *erasureServerPools) passOnBulkErasures(ctx context.Context, bucket string, objects []ObjectToDelete, deleted []DeletedObject, errs []error) {
	var keys []string
	for i, object := range objects {
		if canErase(ctx, object.VersionID) && !asItHappened(deleted[i], errs[i]).idle {
			keys = append(keys, decodeDirObject(object.ObjectName))
		}
	}
	z.passOnErasures(ctx, bucket, keys, func(string) bool { return true })
}
