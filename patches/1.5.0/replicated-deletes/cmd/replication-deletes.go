// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/minio/madmin-go/v3"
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

func (di DeletedObjectReplicationInfo) stillStored(ctx context.Context, store ObjectLayer) bool {
	stored, _ := store.GetObjectInfo(ctx, di.Bucket, di.ObjectName, ObjectOptions{VersionID: cmp.Or(di.DeleteMarkerVersionID, di.VersionID)})
	return di.describes(stored)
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
