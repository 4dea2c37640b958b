// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"slices"
	"strings"
	"time"

	"github.com/minio/minio/internal/bucket/lifecycle"
	"github.com/minio/minio/internal/bucket/replication"
)

// deletedBeforeRule says whether a delete marker is older than the bucket's replication rules, and no lifecycle rule expires its key.
func deletedBeforeRule(marker ObjectInfo) bool {
	meta, err := globalBucketMetadataSys.Get(marker.Bucket)
	if err != nil || !marker.ModTime.Before(meta.ReplicationConfigUpdatedAt) {
		return false
	}
	return meta.lifecycleConfig == nil || !slices.ContainsFunc(meta.lifecycleConfig.Rules, func(rule lifecycle.Rule) bool {
		return !rule.Expiration.IsNull() && strings.HasPrefix(marker.Name, rule.GetPrefix())
	})
}

// replicaMarkerState returns the status of a delete marker that arrives before the versions of its key.
func replicaMarkerState(marker FileInfo) map[string][]byte {
	stored := map[string][]byte{}
	if state := marker.ReplicationState; state.ReplicaStatus == replication.Replica {
		stored[ReservedMetadataPrefixLower+ReplicaStatus] = []byte(state.ReplicaStatus)
		stored[ReservedMetadataPrefixLower+ReplicaTimestamp] = []byte(state.ReplicaTimeStamp.UTC().Format(time.RFC3339Nano))
	}
	return stored
}
