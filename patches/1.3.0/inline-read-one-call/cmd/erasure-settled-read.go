// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/minio/minio/internal/dsync"
	"github.com/minio/minio/internal/grid"
)

// A GET of an inline object needs no distributed lock if each node holds its own part of that lock
// while it reads, and all drives agree. A writer holds the lock on most nodes from before its first
// change until its last sync. So one of the copies was read while no write was under way, and
// the others equal it.
const (
	// With this parameter, ReadXL locks the object on its node, and returns a small file with the mark.
	storageRESTSettled = "oracle1-settled"
	settledMark        = 1
	// After this time, the read takes the lock and deals with the slow drive as usual.
	settledPatience = time.Second
)

var settledReads atomic.Uint64

// settledCopiesKey in a context has the metadata of each drive, for getObjectFileInfo.
type settledCopiesKey struct{}

// readUnlessWritten returns a local drive's small xl.meta, or nil. It does not wait for a writer.
func readUnlessWritten(ctx context.Context, disk StorageAPI, bucket, object string) []byte {
	quorum := 1
	lock := dsync.LockArgs{
		UID: "settled-" + strconv.FormatUint(settledReads.Add(1), 10) + "-", Owner: globalLocalNodeName,
		Resources: []string{pathJoin(bucket, object)}, Quorum: &quorum,
	}
	if granted, _ := globalLockServer.RLock(ctx, lock); !granted {
		return nil
	}
	defer globalLockServer.RUnlock(ctx, lock)
	file, err := disk.ReadXL(ctx, bucket, object, true)
	if err != nil || len(file.Buf) > smallMetadataSize || !isXL2V1Format(file.Buf) {
		return nil
	}
	return file.Buf
}

func answerSettledRead(disk StorageAPI, bucket, object string) *RawFileInfo {
	file := &RawFileInfo{Buf: readUnlessWritten(context.Background(), disk, bucket, object)}
	if file.Buf != nil {
		file.Buf[0] = settledMark
	}
	return file
}

func readSettledCopy(ctx context.Context, disk StorageAPI, bucket, object string) []byte {
	client, remote := disk.(*storageRESTClient)
	if !remote {
		return readUnlessWritten(ctx, disk, bucket, object)
	}
	file, err := storageReadXLRPC.Call(ctx, client.gridConn, grid.NewMSSWith(map[string]string{
		storageRESTDiskID: *client.diskID.Load(), storageRESTVolume: bucket, storageRESTFilePath: object, storageRESTSettled: "true",
	}))
	if err != nil || len(file.Buf) == 0 || file.Buf[0] != settledMark {
		return nil
	}
	file.Buf[0] = xlHeader[0]
	return file.Buf
}

// versionHeaders returns what all drives have in common, or nil unless the newest version is inline.
func versionHeaders(file []byte) (all []byte, newest xlMetaV2VersionHeader) {
	index, _, err := isIndexedMetaV2(file)
	if err != nil || index == nil {
		return nil, newest
	}
	count, headerVersion, _, rest, err := decodeXLHeaders(index)
	if err == nil {
		err = decodeVersions(rest, count, func(i int, header, _ []byte) (err error) {
			if all = append(all, header...); i == 0 {
				_, err = newest.unmarshalV(headerVersion, header)
			}
			return err
		})
	}
	if err != nil || newest.Type != ObjectType || !newest.InlineData() {
		return nil, newest
	}
	return all, newest
}

// onAllLockNodes says whether the drives' nodes see every writer. The nodes of the first erasure
// set hold the locks of all sets.
func onAllLockNodes(disks []StorageAPI) bool {
	pool := globalEndpoints[0]
	for _, locker := range pool.Endpoints[:pool.DrivesPerSet] {
		if !slices.ContainsFunc(disks, func(disk StorageAPI) bool { return disk.Endpoint().Host == locker.Host }) {
			return false
		}
	}
	return true
}

// settledCopies returns the xl.meta of each drive if they agree on an inline object.
func settledCopies(ctx context.Context, disks []StorageAPI, bucket, object string) ([]RawFileInfo, xlMetaV2VersionHeader) {
	var none xlMetaV2VersionHeader
	if slices.ContainsFunc(disks, func(disk StorageAPI) bool { return disk == nil || !disk.IsOnline() }) {
		return nil, none
	}
	if !onAllLockNodes(disks) {
		return nil, none
	}
	// A local drive tells at little cost whether the object is inline.
	local := slices.IndexFunc(disks, StorageAPI.IsLocal)
	if local < 0 {
		return nil, none
	}
	// Not a deadline, which a drive's metrics would count as a timeout.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(settledPatience, cancel).Stop()
	copies := make([]RawFileInfo, len(disks))
	copies[local].Buf = readSettledCopy(ctx, disks[local], bucket, object)
	headers, newest := versionHeaders(copies[local].Buf)
	if headers == nil {
		return nil, none
	}
	errs := onDrives(disks, func(i int, disk StorageAPI) error {
		if i != local {
			copies[i].Buf = readSettledCopy(ctx, disk, bucket, object)
			if theirs, _ := versionHeaders(copies[i].Buf); !bytes.Equal(theirs, headers) {
				return errErasureReadQuorum
			}
		}
		return nil
	})
	if countErrs(errs, nil) < len(disks) {
		return nil, none
	}
	return copies, newest
}

// settledObject is what getObjectFileInfo returns.
type settledObject struct {
	fi     FileInfo
	copies []FileInfo
	disks  []StorageAPI
}

// readSettled returns the current version of an inline object, or nil if the read needs the lock.
func (er erasureObjects) readSettled(ctx context.Context, bucket, object string, opts ObjectOptions) *settledObject {
	if !globalIsDistErasure || globalLockServer == nil || opts.NoLock || opts.VersionID != "" || isMinioMetaBucketName(bucket) {
		return nil
	}
	files, newest := settledCopies(ctx, er.getDisks(), bucket, object)
	if files == nil {
		return nil
	}
	fi, copies, disks, err := er.getObjectFileInfo(context.WithValue(ctx, settledCopiesKey{}, files), bucket, object, opts, true)
	// A version whose purge is pending gives way to an older one, which was read without a lock.
	if err != nil || fi.ModTime.UnixNano() != newest.ModTime || !fi.VersionPurgeStatus().Empty() || !fi.InlineData() || len(fi.Data) == 0 || fi.IsRemote() {
		return nil
	}
	return &settledObject{fi, copies, disks}
}

func (er erasureObjects) settledOrStored(ctx context.Context, settled *settledObject, bucket, object string, opts ObjectOptions) (FileInfo, []FileInfo, []StorageAPI, error) {
	if settled != nil {
		return settled.fi, settled.copies, settled.disks, nil
	}
	return er.getObjectFileInfo(ctx, bucket, object, opts, true)
}

// readXLOnce returns the drive's copy that readSettled has read, or else reads it.
func readXLOnce(ctx context.Context, index int, disk StorageAPI, bucket, object string, readData bool) (RawFileInfo, error) {
	if files, ok := ctx.Value(settledCopiesKey{}).([]RawFileInfo); ok {
		return files[index], nil
	}
	return disk.ReadXL(ctx, bucket, object, readData)
}
