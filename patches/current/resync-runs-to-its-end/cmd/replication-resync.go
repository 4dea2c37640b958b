// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"fmt"
	"sync"

	"github.com/minio/minio/internal/bucket/replication"
	"github.com/zeebo/xxh3"
)

// entryOf returns the status of this resync. There is none if the bucket is gone, or another resync has followed.
func (rs BucketReplicationResyncStatus) entryOf(opts resyncOpts) (TargetReplicationResyncStatus, bool) {
	entry, found := rs.TargetsMap[opts.arn]
	return entry, found && entry.ResyncID == opts.resyncID
}

// adopt takes the stored resyncs of a bucket, and returns those that this node has not started itself.
func (s *replicationResyncer) adopt(bucket string, stored BucketReplicationResyncStatus) map[string]TargetReplicationResyncStatus {
	s.Lock()
	defer s.Unlock()
	adopted := stored.cloneTgtStats()
	for arn, entry := range adopted {
		if entry.ResyncStatus == ResyncStarted {
			entry.FailedCount, entry.FailedSize = 0, 0 // These versions are tried again.
			stored.TargetsMap[arn] = entry
		}
	}
	if stored.TargetsMap == nil {
		stored.TargetsMap = map[string]TargetReplicationResyncStatus{}
	}
	for arn, own := range s.statusMap[bucket].TargetsMap {
		if other, found := adopted[arn]; !found || !other.StartTime.After(own.StartTime) {
			stored.TargetsMap[arn] = own
			delete(adopted, arn)
		}
	}
	s.statusMap[bucket] = stored
	return adopted
}

// wanted says whether a resync shall go on. A cancellation through any node removes its ID from the target.
func (s *replicationResyncer) wanted(ctx context.Context, opts resyncOpts) bool {
	s.RLock()
	entry, own := s.statusMap[opts.bucket].entryOf(opts)
	s.RUnlock()
	return own && entry.ResyncStatus != ResyncCanceled && globalBucketTargetSys.GetRemoteBucketTargetByArn(ctx, opts.bucket, opts.arn).ResetID != ""
}

// sendAll sends the versions that the target's resync covers, and returns once all results are counted.
// After a restart it walks the bucket again: a version that has arrived carries the ID of the resync.
func (s *replicationResyncer) sendAll(ctx context.Context, store ObjectLayer, rules replicationConfig, opts resyncOpts) ResyncStatusType {
	walk, stop := context.WithCancel(ctx)
	defer stop()
	versions := make(chan itemOrErr[ObjectInfo])
	err := store.Walk(walk, opts.bucket, "", versions, WalkOptions{})
	if err != nil {
		replLogIf(ctx, err)
		return ResyncFailed
	}
	// One lane sends all versions of a key, oldest first.
	var lanes [resyncParallelRoutines]chan ReplicateObjectInfo
	var senders sync.WaitGroup
	for i := range lanes {
		lanes[i] = make(chan ReplicateObjectInfo, 100)
		senders.Add(1)
		go func() {
			defer senders.Done()
			for task := range lanes[i] {
				if ctx.Err() == nil && s.wanted(ctx, opts) {
					s.send(ctx, store, task, opts)
				}
			}
		}()
	}
	for version := range versions {
		if err = version.Err; err != nil || !s.wanted(ctx, opts) {
			break
		}
		if task := getHealReplicateObjectInfo(version.Item, rules); task.ExistingObjResync.mustResyncTarget(opts.arn) {
			lanes[xxh3.HashString(task.Name)%resyncParallelRoutines] <- task
		}
	}
	stop()
	for _, lane := range lanes {
		close(lane)
	}
	senders.Wait()
	switch {
	case !s.wanted(ctx, opts):
		return ResyncCanceled
	case err != nil || ctx.Err() != nil:
		replLogIf(ctx, err)
		return ResyncFailed
	}
	return ResyncCompleted
}

// send counts a version by the result of its transfer. That the target has it says nothing about its tags and locks.
func (s *replicationResyncer) send(ctx context.Context, store ObjectLayer, task ReplicateObjectInfo, opts resyncOpts) {
	trace := s.trace(opts.resyncID, fmt.Sprintf("%s/%s (%s)", opts.bucket, task.Name, task.VersionID))
	task.OpType, task.EventType = replication.ExistingObjectReplicationType, ReplicateExisting
	var result replicatedTargetInfo
	if task.DeleteMarker || !task.VersionPurgeStatus.Empty() {
		result = replicateDelete(ctx, task.asDelete(ReplicateExistingDelete), store).of(opts.arn)
	} else {
		result = replicateObject(ctx, task, store).of(opts.arn)
	}
	count := TargetReplicationResyncStatus{Bucket: task.Bucket, Object: task.Name}
	if result.ReplicationStatus == replication.Completed || result.VersionPurgeStatus == replication.VersionPurgeComplete {
		count.ReplicatedCount, count.ReplicatedSize = 1, task.Size
		trace(task.Size, nil)
	} else {
		count.FailedCount, count.FailedSize = 1, task.Size
		trace(0, fmt.Errorf("not replicated: %v", result.Err))
	}
	s.incStats(count, opts)
	globalSiteResyncMetrics.updateMetric(count, opts.resyncID)
}

// asDelete returns the task of a delete marker, or of a deleted version.
func (ri ReplicateObjectInfo) asDelete(eventType string) DeletedObjectReplicationInfo {
	deleted := DeletedObject{ObjectName: ri.Name, DeleteMarker: ri.DeleteMarker, DeleteMarkerMTime: DeleteMarkerMTime{ri.ModTime}, ReplicationState: ri.ReplicationState}
	if ri.VersionPurgeStatus.Empty() {
		deleted.DeleteMarkerVersionID = ri.VersionID
	} else {
		deleted.VersionID = ri.VersionID
	}
	return DeletedObjectReplicationInfo{DeletedObject: deleted, Bucket: ri.Bucket, OpType: ri.OpType, EventType: eventType}
}
