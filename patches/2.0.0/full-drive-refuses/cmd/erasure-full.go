// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A full drive is online, and no repair can fill it. So a write that it refuses must fail, even with a quorum.

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"syscall"

	"github.com/minio/pkg/v3/sync/errgroup"
)

type needsRoomKey struct{}

// needRoom marks a write that each drive must have room for. The server's own files need only a quorum.
func needRoom(ctx context.Context, bucket string) context.Context {
	return context.WithValue(ctx, needsRoomKey{}, !isMinioMetaBucketName(bucket))
}

func saysFull(err error) bool {
	// Another node sends its error as text.
	return err != nil && (errors.Is(err, errDiskFull) ||
		strings.Contains(err.Error(), syscall.ENOSPC.Error()) || strings.Contains(err.Error(), syscall.EDQUOT.Error()))
}

func lacksRoom(ctx context.Context, errs []error) bool {
	return slices.ContainsFunc(errs, saysFull) && ctx.Value(needsRoomKey{}) == true
}

// reduceWriteErrs is reduceWriteQuorumErrs, but returns errDiskFull if full drives alone have cost the write its
// quorum, or its parity. That happens when they fill up faster than their free space is read.
func reduceWriteErrs(ctx context.Context, errs []error, quorum int) error {
	full := 0
	for _, err := range errs {
		if saysFull(err) {
			full++
		}
	}
	if full > 0 && (quorum > 1 && len(errs)-full < quorum || lacksRoom(ctx, errs)) {
		return errDiskFull
	}
	return reduceWriteQuorumErrs(ctx, errs, objectOpIgnoredErrs, quorum)
}

// checkMetadataRoom rejects a change that writes only xl.meta, before any drive has it.
func (er erasureObjects) checkMetadataRoom(ctx context.Context, bucket string) error {
	if !isMinioMetaBucketName(bucket) && slices.ContainsFunc(getDiskInfos(ctx, er.getDisks()...), func(drive *DiskInfo) bool {
		return drive != nil && drive.Total > 0 && drive.Free < driveLastBytes
	}) {
		return toObjectErr(errDiskFull)
	}
	return nil
}

// formerCopies is what each drive had of a version before a change of its metadata.
type formerCopies []FileInfo

func rememberCopies(copies []FileInfo) formerCopies {
	former := slices.Clone(copies)
	for i := range former {
		former[i].Metadata, former[i].Data = maps.Clone(former[i].Metadata), nil // The drive keeps its inline data.
	}
	return former
}

// putBack undoes a refused change, also on a drive whose response was lost. A drive that did not have the version loses it.
func (former formerCopies) putBack(ctx context.Context, disks []StorageAPI, bucket, object, versionID string) {
	g := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		g.Go(func() error {
			switch {
			case disk == nil:
				return nil
			case former[i].IsValid():
				return disk.WriteMetadata(context.WithoutCancel(ctx), "", bucket, object, former[i])
			}
			added := FileInfo{Name: object, VersionID: versionID}
			added.SetSkipTierFreeVersion()
			return disk.DeleteVersion(context.WithoutCancel(ctx), bucket, object, added, false, DeleteOptions{UndoWrite: true})
		}, i)
	}
	g.Wait()
}

// updateOrPutBack changes a version's metadata in place. Only tags, locks and keys need room on each drive:
// a change of the replication status must not fail for one full drive.
func (er erasureObjects) updateOrPutBack(ctx context.Context, bucket, object string, fi FileInfo, disks []StorageAPI, former formerCopies) error {
	for i, disk := range disks {
		if disk != nil && former[i].protection() != fi.protection() {
			ctx = needRoom(ctx, bucket)
			break
		}
	}
	ctx, err := beginCommit(ctx) // After a lost lock, the undo could replace another change.
	if err != nil {
		return err
	}
	if err = er.updateObjectMeta(ctx, bucket, object, fi, disks); err != nil {
		former.putBack(ctx, disks, bucket, object, fi.VersionID)
	}
	return err
}
