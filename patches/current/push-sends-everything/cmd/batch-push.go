// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"

	"github.com/minio/minio-go/v7"
)

// fitsArchive says whether a push may send a version in an archive. The key of a folder is no name of a file.
func fitsArchive(version ObjectInfo, smallerThan uint64) bool {
	return !version.DeleteMarker && version.VersionPurgeStatus.Empty() && !HasSuffix(version.Name, SlashSeparator) &&
		contentSize(version) < int64(min(smallerThan, maxSnowballSize))
}

// isFull says whether an archive with so many objects and bytes is sent. It is held in memory until then.
func (b BatchJobSnowball) isFull(objects int, size int64) bool {
	return objects >= min(*b.Batch, maxSnowballObjects) || size >= maxSnowballSize
}

// writeAsArchive sends all versions, or fails. The caller then sends them one by one, and counts those that fail.
func (r BatchJobReplicateV1) writeAsArchive(ctx context.Context, store ObjectLayer, target *minio.Client, versions []ObjectInfo, prefix string) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	members := make(chan minio.SnowballObject)
	go func() {
		defer close(members)
		for _, version := range versions {
			member, err := r.openMember(ctx, store, version, prefix)
			if err != nil {
				stop(err)
				return
			}
			select {
			case members <- member:
			case <-ctx.Done():
				member.Close() // It holds the key's lock.
				return
			}
		}
	}()
	options := minio.SnowballOptions{InMemory: *r.Source.Snowball.InMemory, Compress: *r.Source.Snowball.Compress}
	err := target.PutObjectsSnowball(ctx, r.Target.Bucket, options, members)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

func (r BatchJobReplicateV1) openMember(ctx context.Context, store ObjectLayer, listed ObjectInfo, prefix string) (member minio.SnowballObject, err error) {
	reader, err := store.GetObjectNInfo(ctx, listed.Bucket, listed.Name, nil, nil, ObjectOptions{VersionID: listed.VersionID})
	if err != nil {
		return member, err
	}
	opts, _, err := batchReplicationOpts(ctx, "", reader.ObjInfo)
	if err == nil {
		err = r.authorizePush(reader.ObjInfo)
	}
	if err == nil && !reader.ObjInfo.ModTime.Equal(listed.ModTime) {
		err = PreConditionFailed{} // It was replaced, and the archive has room only for the listed size.
	}
	if err != nil {
		reader.Close()
		return member, err
	}
	return minio.SnowballObject{
		Key: pathJoin(prefix, listed.Name), Size: contentSize(listed), ModTime: listed.ModTime, VersionID: listed.VersionID,
		Headers: opts.Header(), Content: reader, Close: func() { reader.Close() },
	}, nil
}
