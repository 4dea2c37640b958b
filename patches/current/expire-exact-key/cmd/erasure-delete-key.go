// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"

	"github.com/google/uuid"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// deleteKey deletes the versions of exactly one key in all pools, except those after opts.MTime if that is set.
// The caller holds the key's lock. A key that does not exist is no error.
func (z *erasureServerPools) deleteKey(ctx context.Context, bucket, object string, opts ObjectOptions) error {
	until := opts.MTime
	if err := z.checkKeyRemoval(ctx, bucket, object, until); err != nil {
		return err
	}
	pools := z.serverPools
	if !until.IsZero() {
		// The caller has judged the key by its version of that time. Without it, an older one is current.
		current, last, err := z.getLatestObjectInfoWithIdx(ctx, bucket, object, ObjectOptions{NoLock: true, NoAuditLog: true})
		switch {
		case err != nil && !current.DeleteMarker && !isMissing(err):
			return err
		case last < 0:
		case current.ModTime.Before(until) || !current.VersionPurgeStatus.Empty():
			return PreConditionFailed{}
		default: // Its pool comes last, so that a failure uncovers no older version.
			pools = slices.Concat(pools[:last], pools[last+1:], pools[last:last+1])
		}
	}
	for _, pool := range pools {
		if err := pool.getHashedSet(object).saveLockedCopies(ctx, bucket, object); err != nil {
			return err
		}
		err := pool.getHashedSet(object).deleteChosenVersions(ctx, bucket, object, func(version xlMetaV2VersionHeader) bool {
			// The scanner needs free versions to clean up the remote tier.
			return !version.FreeVersion() && (until.IsZero() || version.ModTime <= until.UnixNano())
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func headerVersionID(version xlMetaV2VersionHeader) string {
	if version.VersionID == uuid.Nil {
		return ""
	}
	return uuid.UUID(version.VersionID).String()
}

// deleteChosenVersions deletes on each drive the versions that it has and that are chosen.
func (er *erasureObjects) deleteChosenVersions(ctx context.Context, bucket, object string, chosen func(version xlMetaV2VersionHeader) bool) error {
	disks := er.getDisks()
	quorum := len(disks)/2 + 1
	raws, errs := readAllRawFileInfo(ctx, disks, bucket, object, false)
	metas := make([]xlMetaV2, len(disks))
	freeIDs := make(map[[16]byte]string) // The same on all drives.
	for i, err := range errs {
		switch {
		case err == nil:
			errs[i] = metas[i].LoadOrConvert(raws[i].Buf)
		case IsErr(err, errFileNotFound, errVolumeNotFound):
			errs[i] = nil
		}
		for _, version := range metas[i].versions {
			freeIDs[version.header.VersionID] = mustGetUUID()
		}
	}
	if err := reduceWriteQuorumErrs(ctx, errs, objectOpIgnoredErrs, quorum); err != nil {
		return toObjectErr(err, bucket, object)
	}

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
				if !chosen(version.header) {
					continue
				}
				fi := FileInfo{Name: object, VersionID: headerVersionID(version.header)}
				fi.SetTierFreeVersionID(freeIDs[id])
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
