// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"

	"github.com/minio/minio/internal/bucket/replication"
)

// protectFormUpload gives a POST upload the bucket's default retention, and marks it for replication.
func protectFormUpload(ctx context.Context, bucket, object string, meta map[string]string) error {
	lock, err := globalBucketObjectLockSys.Get(bucket)
	if lock.LockEnabled && lock.Validity > 0 {
		setRetention(meta, lock.Mode, UTCNow().Add(lock.Validity))
	}
	if decision := mustReplicate(ctx, bucket, object, getMustReplicateOptions(meta, "", "", replication.ObjectReplicationType, ObjectOptions{})); decision.ReplicateAny() {
		meta[ReservedMetadataPrefixLower+ReplicationStatus] = decision.PendingStatus()
		setStamp(meta, ReplicationTimestamp, UTCNow())
	}
	return err
}

func replicateFormUpload(ctx context.Context, store ObjectLayer, version ObjectInfo) {
	const kind = replication.ObjectReplicationType
	if decision := mustReplicate(ctx, version.Bucket, version.Name, version.getMustReplicateOptions(kind, ObjectOptions{})); decision.ReplicateAny() {
		scheduleReplication(ctx, version, store, decision, kind)
	}
}
