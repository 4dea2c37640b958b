// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"time"
)

// rankVersions sets the fields that depend on a version's place among those of its key, newest first.
func rankVersions(versions []FileInfo) {
	var successor time.Time
	for i := range versions {
		versions[i].IsLatest, versions[i].SuccessorModTime, versions[i].NumVersions = i == 0, successor, len(versions)
		successor = versions[i].ModTime
	}
}

// listedVersions leaves out free versions, which look like delete markers. A key that has nothing
// else stays listed, because it keeps its bucket from being deleted.
func (e *metaCacheEntry) listedVersions(bucket string) (FileInfoVersions, error) {
	all, err := e.fileInfoVersions(bucket)
	// NumVersions does not count free versions.
	if len(all.Versions) > 0 && all.Versions[0].NumVersions > 0 && all.Versions[0].NumVersions < len(all.Versions) {
		all.Versions = slices.DeleteFunc(all.Versions, func(fi FileInfo) bool { return fi.TierFreeVersion() })
		rankVersions(all.Versions)
	}
	return all, err
}

// hasNoCurrentObject says whether the newest version that is not a free version is a delete marker, or there is none.
func (x *xlMetaV2) hasNoCurrentObject() bool {
	for _, version := range x.versions {
		if !version.header.FreeVersion() {
			return version.header.Type == DeleteType
		}
	}
	return true
}

// releaseTierObject removes the tier's object of a removed version, unless another version still names it.
func releaseTierObject(ctx context.Context, api ObjectLayer, removed ObjectInfo) error {
	if remoteContentInUse(ctx, api, removed) {
		return nil
	}
	remote := removed.TransitionedObject
	err := deleteObjectFromRemoteTier(ctx, remote.Name, remote.VersionID, remote.Tier)
	if isErrObjectNotFound(err) || isErrVersionNotFound(err) {
		return nil
	}
	return err
}

// queueFreeVersions queues the removal of a key's free versions and their tier objects, and returns
// them. The scanner retries the ones that are missed here.
func (es *expiryState) queueFreeVersions(bucket, object string) []storedVersion {
	z, ok := es.objAPI.(*erasureServerPools)
	if !ok {
		return nil
	}
	_, free, _ := readKey(es.ctx, z.setsOf(object), bucket, object)
	for _, version := range free {
		es.enqueueFreeVersion(version.ToObjectInfo(bucket, object, true))
	}
	return free
}

// sweep cleans up after a request that may have removed or replaced a tiered version.
func (es *expiryState) sweep(entry jentry) error {
	for _, free := range es.queueFreeVersions(entry.bucket, encodeDirObject(entry.key)) {
		if free.TransitionedObjName == entry.ObjName {
			return nil
		}
	}
	return releaseTierObject(es.ctx, es.objAPI, ObjectInfo{
		Bucket:             entry.bucket,
		Name:               entry.key,
		TransitionedObject: TransitionedObject{Name: entry.ObjName, VersionID: entry.VersionID, Tier: entry.TierName},
	})
}
