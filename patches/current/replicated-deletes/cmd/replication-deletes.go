// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/bucket/replication"
)

// A deleted version stays in xl.meta, with a purge status, until all targets have deleted it too.
func awaitsPurge(fi FileInfo) bool { return !fi.VersionPurgeStatus().Empty() }

// purgedVersionID is the version ID by which the rules judge a delete: none for a delete marker.
// A marker without a status comes from an expiry, or is older than the rule. As upstream does, a target
// that takes no version deletes gets no marker that may be an expiry's, unless a resync asks for everything.
func (c replicationConfig) purgedVersionID(version ObjectInfo) string {
	resynced := c.remotes != nil && slices.ContainsFunc(c.remotes.Targets, func(target madmin.BucketTarget) bool {
		return version.ModTime.Before(target.ResetBeforeDate)
	})
	if version.VersionPurgeStatus.Empty() && version.VersionID != nullVersionID && (version.ReplicationStatusInternal != "" || resynced || deletedBeforeRule(version)) {
		return ""
	}
	return version.VersionID
}

// describes says whether the stored version is still the delete marker, or the purge, that was queued.
func (di DeletedObjectReplicationInfo) describes(stored ObjectInfo) bool {
	return stored.DeleteMarker && (di.VersionID == "") == stored.VersionPurgeStatus.Empty()
}

func (di DeletedObjectReplicationInfo) stillStored(ctx context.Context, store ObjectLayer) (ReplicationState, bool) {
	stored, _ := store.GetObjectInfo(ctx, di.Bucket, di.ObjectName, ObjectOptions{VersionID: cmp.Or(di.DeleteMarkerVersionID, di.VersionID)})
	return stored.ReplicationState(), di.describes(stored)
}

// stateAfter adds the results of this task to the stored state. A task can reach only some targets: the others
// keep their status while any rule names them, even a disabled one. So a version stays until all have deleted it.
func (di DeletedObjectReplicationInfo) stateAfter(results replicatedInfos, stored ReplicationState, rules *replication.Config) ReplicationState {
	results.Targets = slices.Clone(results.Targets)
	keep := func(other replicatedTargetInfo) {
		named, _ := rules.HasExistingObjectReplication(other.Arn)
		if named && results.of(other.Arn).Empty() {
			results.Targets = append(results.Targets, other)
		}
	}
	if di.VersionID == "" {
		for arn, status := range stored.Targets {
			keep(replicatedTargetInfo{Arn: arn, ReplicationStatus: status})
		}
		return getReplicationState(results, di.ReplicationState, "")
	}
	for arn, status := range stored.PurgeTargets {
		keep(replicatedTargetInfo{Arn: arn, VersionPurgeStatus: status})
	}
	state := getReplicationState(results, di.ReplicationState, di.VersionID)
	state.ReplicationStatusInternal, state.Targets = "", nil // A purge says nothing about the arrival of the version.
	return state
}

// of returns the result for one target. It is empty if nothing was tried.
func (ri replicatedInfos) of(arn string) replicatedTargetInfo {
	if at := slices.IndexFunc(ri.Targets, func(result replicatedTargetInfo) bool { return result.Arn == arn }); at >= 0 {
		return ri.Targets[at]
	}
	return replicatedTargetInfo{}
}

// addOwedMarker adds the targets that still wait for a delete marker. A rule with tags has chosen
// them by the tags of the deleted object, which the marker does not have.
func (c replicationConfig) addOwedMarker(marker ObjectInfo, decision *ReplicateDecision) {
	if c.Empty() || !marker.VersionPurgeStatus.Empty() {
		return
	}
	for arn, status := range replicationStatusesMap(marker.ReplicationStatusInternal) {
		if _, decided := decision.targetsMap[arn]; decided || status != replication.Pending && status != replication.Failed {
			continue
		}
		for _, rule := range c.Config.FilterActionableRules(replication.ObjectOpts{OpType: replication.AllReplicationType, TargetArn: arn}) {
			if rule.DeleteMarkerReplication.Status == replication.Enabled && strings.HasPrefix(marker.Name, rule.Prefix()) {
				decision.Set(newReplicateTargetDecision(arn, true, false))
			}
		}
	}
}

// refuseOvertaken guards the status update, which is a delete of the version.
func (di DeletedObjectReplicationInfo) refuseOvertaken(stored *ObjectInfo, _ error) (ReplicateDecision, error) {
	if !di.describes(*stored) {
		return ReplicateDecision{}, errReplicationOvertaken
	}
	return ReplicateDecision{}, nil
}

// versionBelowPurges returns the ID of the current version if a request without a version ID has
// found a deleted one. Otherwise it returns "".
func (er erasureObjects) versionBelowPurges(ctx context.Context, bucket, object string, found FileInfo, opts ObjectOptions) (string, error) {
	if opts.VersionID != "" || !awaitsPurge(found) {
		return "", nil
	}
	versions, err := er.readVersions(ctx, bucket, object)
	for _, fi := range versions {
		if !awaitsPurge(fi) && !fi.TierFreeVersion() {
			return cmp.Or(fi.VersionID, nullVersionID), nil
		}
	}
	return "", err
}

// belowPurges does the same for an entry of a listing.
func (e *metaCacheEntry) belowPurges(bucket string) (FileInfo, bool) {
	if !bytes.Contains(e.metadata, []byte(VersionPurgeStatusKey)) {
		return FileInfo{}, false
	}
	all, _ := e.listedVersions(bucket)
	if current := markCurrent(all.Versions); current > 0 {
		return all.Versions[current], true
	}
	return FileInfo{}, false
}

// markCurrent marks the newest version that is not deleted as the latest, and returns its position.
func markCurrent(versions []FileInfo) int {
	current := slices.IndexFunc(versions, func(fi FileInfo) bool { return !awaitsPurge(fi) })
	if current > 0 {
		versions[current].IsLatest, versions[current].SuccessorModTime = true, versions[0].SuccessorModTime
	}
	return current
}
