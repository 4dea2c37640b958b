// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"

	"github.com/google/uuid"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// deleteKey deletes the versions of exactly one key in all pools, except those after opts.MTime if that is set.
// The caller holds the key's lock. A key that does not exist is no error, except for a lifecycle rule.
func (z *erasureServerPools) deleteKey(ctx context.Context, bucket, object string, opts ObjectOptions) error {
	until := opts.MTime
	if opts.Expiration.Expire {
		latest, err := z.stillExpired(ctx, bucket, object, opts)
		if err != nil {
			return err
		}
		until = latest.ModTime
	}
	for _, pool := range z.serverPools {
		err := pool.getHashedSet(object).deleteChosenVersions(ctx, bucket, object, false, func(version xlMetaV2VersionHeader, _ bool) bool {
			// The scanner needs free versions to clean up the remote tier.
			return !version.FreeVersion() && (until.IsZero() || version.ModTime <= until.UnixNano())
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// stillExpired returns the current version if the bucket's rules expire all versions of the key.
func (z *erasureServerPools) stillExpired(ctx context.Context, bucket, object string, opts ObjectOptions) (ObjectInfo, error) {
	rules, err := globalLifecycleSys.Get(bucket)
	if err != nil {
		return ObjectInfo{}, err
	}
	retention, err := globalBucketObjectLockSys.Get(bucket)
	if err != nil {
		return ObjectInfo{}, err
	}
	replication, err := getReplicationConfig(ctx, bucket)
	if err != nil {
		return ObjectInfo{}, err
	}
	latest, err := z.GetObjectInfo(ctx, bucket, object, ObjectOptions{
		NoLock:           true,
		Versioned:        opts.Versioned,
		VersionSuspended: opts.VersionSuspended,
	})
	if err != nil && !latest.DeleteMarker {
		return latest, err
	}
	if !evalActionFromLifecycle(ctx, *rules, retention, replication, latest).Action.DeleteAll() {
		return latest, ObjectNotFound{Bucket: bucket, Object: decodeDirObject(object)}
	}
	return latest, nil
}

// deleteMovedVersions removes the versions that are now in another pool.
func (er *erasureObjects) deleteMovedVersions(ctx context.Context, bucket, object string, versions []FileInfo) error {
	lock := er.NewNSLock(bucket, object)
	lkctx, err := lock.GetLock(ctx, globalDeleteOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(lkctx)

	var newest int64
	moved := make(map[string]int64, len(versions))
	for _, version := range versions {
		moved[version.VersionID] = version.ModTime.UnixNano()
		newest = max(newest, version.ModTime.UnixNano())
	}
	return er.deleteChosenVersions(lkctx.Context(), bucket, object, true, func(version xlMetaV2VersionHeader, stale bool) bool {
		if modTime, found := moved[headerVersionID(version)]; found {
			return version.ModTime <= modTime
		}
		return stale && version.ModTime <= newest
	})
}

func headerVersionID(version xlMetaV2VersionHeader) string {
	if version.VersionID == uuid.Nil {
		return ""
	}
	return uuid.UUID(version.VersionID).String()
}

// deleteChosenVersions deletes on each drive the versions that it has and that are chosen. A version is stale
// if more than half of the drives lack it. With keepRemote, content in a remote tier stays.
func (er *erasureObjects) deleteChosenVersions(ctx context.Context, bucket, object string, keepRemote bool, chosen func(version xlMetaV2VersionHeader, stale bool) bool) error {
	disks := er.getDisks()
	quorum := len(disks)/2 + 1
	raws, errs := readAllRawFileInfo(ctx, disks, bucket, object, false)
	metas := make([]xlMetaV2, len(disks))
	copies := make(map[[16]byte]int)
	freeIDs := make(map[[16]byte]string) // The same on all drives.
	for i, err := range errs {
		switch {
		case err == nil:
			errs[i] = metas[i].LoadOrConvert(raws[i].Buf)
		case IsErr(err, errFileNotFound, errVolumeNotFound):
			errs[i] = nil
		}
		for _, version := range metas[i].versions {
			copies[version.header.VersionID]++
			freeIDs[version.header.VersionID] = mustGetUUID()
		}
	}
	if err := reduceWriteQuorumErrs(ctx, errs, objectOpIgnoredErrs, quorum); err != nil {
		return toObjectErr(err, bucket, object)
	}
	answered := countErrs(errs, nil)

	change := globalRepairs.begin(objectKey(bucket, object))
	defer change.end()

	ctx, err := beginCommit(ctx)
	if err != nil {
		return toObjectErr(err, bucket, object)
	}
	g := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		g.Go(func() error {
			if errs[i] != nil {
				return errs[i]
			}
			doomed := FileInfoVersions{Name: object}
			for _, version := range metas[i].versions {
				id := version.header.VersionID
				if !chosen(version.header, answered-copies[id] >= quorum) {
					continue
				}
				fi := FileInfo{Name: object, VersionID: headerVersionID(version.header)}
				fi.SetTierFreeVersionID(freeIDs[id])
				if keepRemote {
					fi.SetSkipTierFreeVersion()
				}
				doomed.Versions = append(doomed.Versions, fi)
			}
			if len(doomed.Versions) == 0 {
				return nil
			}
			return disk.DeleteVersions(ctx, bucket, []FileInfoVersions{doomed}, DeleteOptions{})[0]
		}, i)
	}
	results := g.Wait()
	change.judge(results)
	return toObjectErr(reduceWriteQuorumErrs(ctx, results, objectOpIgnoredErrs, quorum), bucket, object)
}
