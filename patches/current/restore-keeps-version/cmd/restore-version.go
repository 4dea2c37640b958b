// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/minio/minio/internal/bucket/lifecycle"
	xhttp "github.com/minio/minio/internal/http"
)

// beginRestore gives a restored copy a new end, or else marks the version as being restored. It then returns
// release, for the end of the download. Only the claim shows that a restore runs: the mark outlives its node.
func beginRestore(ctx context.Context, api ObjectLayer, version ObjectInfo, days int) (release func(), code APIErrorCode) {
	status := completedRestoreObj(lifecycle.ExpectedExpiryTime(UTCNow(), days))
	if version.IsRemote() {
		name := getSHA256Hash([]byte(pathJoin(version.Bucket, version.TransitionedObject.Name, cmp.Or(version.VersionID, nullVersionID))))
		claim := api.NewNSLock(minioMetaBucket, pathJoin("restores", name))
		held, err := claim.GetLock(GlobalContext, newDynamicTimeout(time.Second, time.Second))
		if err != nil && version.RestoreOngoing {
			return nil, ErrObjectRestoreAlreadyInProgress
		}
		if err != nil {
			return nil, toAPIErrorCode(ctx, err)
		}
		status, release = ongoingRestoreObj(), func() { claim.Unlock(held) }
	}
	if setRestoreStatus(GlobalContext, api, version, map[string]string{
		xhttp.AmzRestore:            status.String(),
		xhttp.AmzRestoreExpiryDays:  strconv.Itoa(days),
		xhttp.AmzRestoreRequestDate: UTCNow().Format(http.TimeFormat),
	}) == nil {
		return release, ErrNone
	}
	if release != nil {
		release()
	}
	return nil, ErrInvalidObjectState
}

// setRestoreStatus adds the restore headers to a version, unless the version or its restore status
// has changed since the caller read it.
func setRestoreStatus(ctx context.Context, api ObjectLayer, read ObjectInfo, status map[string]string) error {
	_, err := api.PutObjectMetadata(ctx, read.Bucket, read.Name, ObjectOptions{
		VersionID: cmp.Or(read.VersionID, nullVersionID),
		EvalMetadataFn: func(stored *ObjectInfo, _ error) (none ReplicateDecision, err error) {
			if stored.TransitionedObject != read.TransitionedObject || stored.IsRemote() != read.IsRemote() || stored.RestoreOngoing != read.RestoreOngoing {
				return none, InvalidObjectState{Bucket: read.Bucket, Object: read.Name}
			}
			maps.Copy(stored.UserDefined, status)
			return none, nil
		},
	})
	return err
}

// restoreVersion restores a tiered version in the pool that has it.
func (z *erasureServerPools) restoreVersion(ctx context.Context, bucket, object string, opts ObjectOptions) error {
	opts.VersionID = cmp.Or(opts.VersionID, nullVersionID)
	pool, err := z.getPoolIdxExistingWithOpts(ctx, bucket, object, ObjectOptions{
		VersionID: opts.VersionID, MetadataChg: true, SkipDecommissioned: true,
	})
	if err == nil {
		err = z.serverPools[pool].RestoreTransitionedObject(ctx, bucket, object, opts)
	}
	if err == nil {
		return nil
	}
	// Let the client retry. A decommission may have moved the version meanwhile.
	for _, pool := range z.serverPools {
		set := pool.getHashedSet(object)
		left := set.withOngoingRestore(ctx, bucket, object, opts.VersionID, func(ctx context.Context, fi FileInfo) error {
			return set.deleteObjectVersion(ctx, bucket, object, FileInfo{Name: object, VersionID: fi.VersionID, ExpireRestored: true}, false)
		})
		if !errors.Is(left, errRestoreObsolete) {
			err = errors.Join(err, left)
		}
	}
	return err
}

var errRestoreObsolete = errors.New("the version was deleted, replaced or moved during its restore")

// withOngoingRestore calls use under the object's lock, if the version still waits for its restore.
func (er erasureObjects) withOngoingRestore(ctx context.Context, bucket, object, versionID string, use func(context.Context, FileInfo) error) error {
	lock := er.NewNSLock(bucket, object)
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(held)

	fi, _, _, err := er.getObjectFileInfo(held.Context(), bucket, object, ObjectOptions{VersionID: versionID}, false)
	if err = toObjectErr(err, bucket, object); err != nil && !isErrObjectNotFound(err) && !isErrVersionNotFound(err) {
		return err
	}
	if err != nil || fi.Deleted || !fi.ToObjectInfo(bucket, object, false).RestoreOngoing {
		return errRestoreObsolete
	}
	return use(held.Context(), fi)
}

// restoreTransitionedObject gives a tiered version local shards, and changes nothing else about it.
// The download holds no lock, so the commit takes the metadata that the version has by then.
func (er erasureObjects) restoreTransitionedObject(ctx context.Context, bucket, object string, opts ObjectOptions) error {
	var local FileInfo
	if err := er.withOngoingRestore(ctx, bucket, object, opts.VersionID, func(_ context.Context, fi FileInfo) error {
		local = fi
		return nil
	}); err != nil {
		return err
	}
	local.DataDir = mustGetUUID()
	parity := globalStorageClass.GetParityForSC("")
	if parity < 0 {
		parity = er.defaultParityCount
	}
	local.Erasure = newFileInfo(pathJoin(bucket, object), er.setDriveCount-parity, parity).Erasure
	quorum := local.WriteQuorum(0)
	disks := shuffleDisks(er.getDisks(), local.Erasure.Distribution)

	staging := mustGetUUID()
	defer er.deleteAll(context.Background(), minioMetaTmpBucket, staging)
	if err := er.downloadShards(ctx, disks, bucket, pathJoin(staging, local.DataDir), local, quorum); err != nil {
		return err
	}

	return er.withOngoingRestore(ctx, bucket, object, opts.VersionID, func(ctx context.Context, fi FileInfo) error {
		if !fi.TransitionInfoEquals(local) {
			return errRestoreObsolete
		}
		fi.DataDir, fi.Erasure, fi.Data, fi.Metadata = local.DataDir, local.Erasure, nil, maps.Clone(fi.Metadata)
		delete(fi.Metadata, ReservedMetadataPrefixLower+"inline-data")
		expiry := lifecycle.ExpectedExpiryTime(UTCNow(), opts.Transition.RestoreRequest.Days)
		fi.Metadata[xhttp.AmzRestore] = completedRestoreObj(expiry).String()

		files := slices.Repeat([]FileInfo{fi}, len(disks))
		written, _, replaced, err := renameData(ctx, disks, minioMetaTmpBucket, staging, files, bucket, object, quorum)
		if err != nil {
			return err
		}
		return er.commitRenameDataDir(ctx, bucket, object, replaced, written, quorum)
	})
}

// downloadShards erasure-codes a version's tier object, as it is stored, into a temporary directory.
// It sets the drives that failed to nil.
func (er erasureObjects) downloadShards(ctx context.Context, disks []StorageAPI, bucket, dir string, fi FileInfo, quorum int) error {
	if fi.Size == 0 {
		return nil
	}
	stored, err := getTransitionedObjectReader(ctx, bucket, fi.Name, nil, nil, fi.ToObjectInfo(bucket, fi.Name, false), ObjectOptions{NoDecryption: true})
	if err != nil {
		return err
	}
	defer stored.Close()
	coder, err := NewErasure(ctx, fi.Erasure.DataBlocks, fi.Erasure.ParityBlocks, fi.Erasure.BlockSize)
	if err != nil {
		return err
	}
	block := globalBytePoolCap.Load().Get()
	defer globalBytePoolCap.Load().Put(block)

	for _, part := range fi.Parts {
		path := pathJoin(dir, "part."+strconv.Itoa(part.Number))
		shards := make([]io.Writer, len(disks))
		for i, disk := range disks {
			if disk != nil && disk.IsOnline() {
				shards[i] = newBitrotWriter(disk, bucket, minioMetaTmpBucket, path, coder.ShardFileSize(part.Size), DefaultBitrotAlgorithm, coder.ShardSize())
			}
		}
		size, err := coder.Encode(ctx, io.LimitReader(stored, part.Size), shards, block[:fi.Erasure.BlockSize], quorum)
		for i, failed := range closeBitrotWriters(shards) {
			if failed != nil || shards[i] == nil {
				disks[i] = nil
			}
		}
		switch {
		case err != nil:
			return err
		case size != part.Size:
			return errLessData
		case diskCount(disks) < quorum:
			return errErasureWriteQuorum
		}
	}
	return nil
}
