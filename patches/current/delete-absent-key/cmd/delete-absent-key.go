// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"

	"github.com/minio/minio/internal/bucket/replication"
)

// markAbsentKey gives a key without versions a delete marker, because a replica may have the key. The caller holds the key's lock.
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

// finishIdleDelete handles a delete that has found nothing, and returns its result. The caller holds the key's lock.
func (z *erasureServerPools) finishIdleDelete(ctx context.Context, bucket, object string, opts ObjectOptions, found ObjectInfo, cause error) (ObjectInfo, error) {
	if err := z.noteIdleDelete(ctx, bucket, object, opts.VersionID); err != nil {
		return ObjectInfo{}, err
	}
	if !isClientDelete(ctx) || opts.VersionID != "" || !opts.Versioned || opts.EvalMetadataFn == nil {
		return found, cause
	}
	targets, err := opts.EvalMetadataFn(&ObjectInfo{}, cause)
	if err != nil || !targets.ReplicateAny() {
		return found, cause
	}
	opts.SetDeleteReplicationState(targets, "")
	marker := FileInfo{Name: object, VersionID: mustGetUUID(), ModTime: UTCNow(), Deleted: true, ReplicationState: opts.DeleteReplication}
	return marker.ToObjectInfo(bucket, object, true), z.markAbsentKey(ctx, bucket, marker)
}

// finishIdleDeletes does the same for a bulk delete.
func (z *erasureServerPools) finishIdleDeletes(ctx context.Context, bucket string, objects []ObjectToDelete, deleted []DeletedObject, errs []error) {
	z.noteIdleDeletes(ctx, bucket, objects, errs)
	for i, object := range objects {
		if result := deleted[i]; isMissing(errs[i]) && result.DeleteMarker && object.DeleteMarkerReplicationStatus != "" {
			errs[i] = z.markAbsentKey(ctx, bucket, FileInfo{
				Name: object.ObjectName, VersionID: result.DeleteMarkerVersionID, ModTime: result.DeleteMarkerMTime.Time, ReplicationState: object.ReplicationState(),
			})
		}
	}
}

// markerIsOnItsWay says whether a replica may still serve the key that this marker deletes.
func markerIsOnItsWay(fi FileInfo) bool {
	status := fi.DeleteMarkerReplicationStatus()
	return fi.Deleted && (status == replication.Pending || status == replication.Failed)
}
