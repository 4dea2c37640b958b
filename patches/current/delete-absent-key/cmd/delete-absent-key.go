// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// How long the delete of absent keys waits for a replica.
const replicaLookTimeout = 3 * time.Second

// replicaMayServe says whether the delete of a key that this bucket lacks has to reach one of these targets.
func (z *erasureServerPools) replicaMayServe(ctx context.Context, bucket, key string, state ReplicationState, deadline time.Time) bool {
	asking, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	unknown := false
	for arn := range state.Targets {
		target := globalBucketTargetSys.GetRemoteTargetClient(bucket, arn)
		if target == nil || globalBucketTargetSys.isOffline(target.EndpointURL()) {
			unknown = true
			continue
		}
		_, err := target.StatObject(asking, target.Bucket, key, minio.StatObjectOptions{Internal: minio.AdvancedGetOptions{ReplicationProxyRequest: "false"}})
		if err == nil {
			return true
		}
		unknown = unknown || minio.ToErrorResponse(err).StatusCode != http.StatusNotFound
	}
	if !unknown {
		return false
	}
	// On other builds, a marker with the name of a folder hides the keys in it.
	below, err := z.ListObjectVersions(ctx, bucket, key+SlashSeparator, "", "", SlashSeparator, 1)
	return err == nil && len(below.Objects)+len(below.Prefixes) == 0
}

// markAbsentKey gives a key without versions a delete marker. The caller holds the key's lock.
func (z *erasureServerPools) markAbsentKey(ctx context.Context, bucket string, marker FileInfo) error {
	pool, err := z.getPoolIdxNoLock(ctx, bucket, marker.Name, 0)
	if err != nil {
		// Deletes work on a full cluster.
		for pool = len(z.serverPools) - 1; pool > 0 && z.IsSuspended(pool); {
			pool--
		}
	}
	return toObjectErr(z.setsOf(marker.Name)[pool].writeMarker(ctx, bucket, marker, true), bucket, marker.Name)
}

// finishIdleDelete handles the delete of a key that has no versions, and returns its result. The caller holds the key's lock.
func (z *erasureServerPools) finishIdleDelete(ctx context.Context, bucket, object string, opts ObjectOptions, found ObjectInfo, cause error) (ObjectInfo, error) {
	if err := z.noteDeletes(ctx, bucket, ObjectV{ObjectName: object}); err != nil {
		return ObjectInfo{}, err
	}
	if !isClientDelete(ctx) || !opts.Versioned || opts.EvalMetadataFn == nil {
		return found, cause
	}
	targets, err := opts.EvalMetadataFn(&ObjectInfo{}, cause)
	if err != nil || !targets.ReplicateAny() {
		return found, cause
	}
	opts.SetDeleteReplicationState(targets, "")
	if !z.replicaMayServe(ctx, bucket, object, opts.DeleteReplication, time.Now().Add(replicaLookTimeout)) {
		return found, cause
	}
	marker := FileInfo{Name: object, VersionID: mustGetUUID(), ModTime: UTCNow(), Deleted: true, ReplicationState: opts.DeleteReplication}
	return marker.ToObjectInfo(bucket, object, true), z.markAbsentKey(ctx, bucket, marker)
}

// finishIdleDeletes does the same for a bulk delete.
func (z *erasureServerPools) finishIdleDeletes(ctx context.Context, bucket string, objects []ObjectToDelete, deleted []DeletedObject, errs []error) {
	deadline := time.Now().Add(replicaLookTimeout + time.Duration(len(objects))*20*time.Millisecond)
	idle := errgroup.WithNErrs(len(objects)).WithConcurrency(16)
	for i, object := range objects {
		if !isMissing(errs[i]) || !deleted[i].DeleteMarker {
			continue
		}
		idle.Go(func() error {
			state := object.ReplicationState()
			deleted[i].ReplicationState = ReplicationState{}
			if err := z.noteDeletes(ctx, bucket, object.ObjectV); err != nil {
				errs[i] = err
			} else if z.replicaMayServe(ctx, bucket, object.ObjectName, state, deadline) {
				errs[i] = z.markAbsentKey(ctx, bucket, FileInfo{
					Name: object.ObjectName, VersionID: deleted[i].DeleteMarkerVersionID, ModTime: deleted[i].DeleteMarkerMTime.Time, ReplicationState: state,
				})
			}
			return nil
		}, i)
	}
	idle.Wait()
}

// markerIsOnItsWay says whether a replica may still serve the key that this marker deletes.
func markerIsOnItsWay(fi FileInfo) bool {
	if status := fi.DeleteMarkerReplicationStatus(); !fi.Deleted || status != replication.Pending && status != replication.Failed {
		return false
	}
	rules, _ := getReplicationConfig(GlobalContext, fi.Volume)
	return rules != nil && rules.HasActiveRules(fi.Name, true)
}

// asItHappened corrects the result for a key that a bulk delete has not found. err is nil, or says that it is absent.
func asItHappened(result DeletedObject, err error) DeletedObject {
	if result.idle = err != nil || !result.found && !result.DeleteMarker; result.idle {
		result.DeleteMarker, result.DeleteMarkerVersionID = false, ""
	}
	return result
}
