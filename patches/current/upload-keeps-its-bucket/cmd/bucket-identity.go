// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"time"
)

// A handler reads the bucket's policy, versioning, retention and encryption before the body of an
// upload. The bucket can be created, or deleted and created again, before the commit.

type requestBucketKey struct{}

// requestBucket tells a bucket from an earlier one of its name. created is zero if there are no settings.
type requestBucket struct {
	name    string
	created time.Time
}

// noteBucket remembers whose settings an upload is about to read.
func noteBucket(r *http.Request, bucket string) *http.Request {
	if bucket == "" || r.Method != http.MethodPut && r.Method != http.MethodPost || globalBucketMetadataSys == nil {
		return r
	}
	meta, err := globalBucketMetadataSys.Get(bucket)
	if err != nil && !globalIsDistErasure && !globalBucketMetadataSys.Initialized() {
		return r // A single server is still loading them.
	}
	return r.WithContext(context.WithValue(r.Context(), requestBucketKey{}, requestBucket{bucket, meta.Created}))
}

// checkSameBucket fails if the request began with the settings of another bucket, or of none.
// Clients retry the 503, and then get the new settings.
func checkSameBucket(ctx context.Context, bucket string) error {
	began, noted := ctx.Value(requestBucketKey{}).(requestBucket)
	if !noted || began.name != bucket || isMinioMetaBucketName(bucket) {
		return nil
	}
	if began.created.IsZero() {
		// Settings are saved before directories. So a bucket that exists now, and has none afterwards, is an old one.
		api := newObjectLayerFn()
		if _, err := api.GetBucketInfo(ctx, bucket, BucketOptions{}); err != nil {
			return err
		}
		if globalIsDistErasure {
			if err := globalBucketMetadataSys.ensureCurrent(ctx, api, bucket); configRetriableErrors(err) {
				return errErasureWriteQuorum
			}
		}
	}
	meta, _, err := globalBucketMetadataSys.GetConfig(ctx, bucket)
	switch {
	case meta.Created.Equal(began.created):
		return nil
	case err == nil && meta.Created.IsZero():
		return errVolumeNotFound
	}
	return errErasureWriteQuorum
}

// dropUploads removes the unfinished uploads of a deleted bucket. They have its retention and
// encryption, and could be completed in the next bucket of that name. The caller holds the bucket's lock.
func (z *erasureServerPools) dropUploads(ctx context.Context, bucket string) {
	for _, set := range z.setsFor(minioMetaBucket, "") {
		directories := map[string]bool{}
		err := set.walkUploads(ctx, bucket+SlashSeparator, func(hashedName, _, name string) {
			if HasPrefix(name, bucket+SlashSeparator) {
				directories[hashedName] = true
			}
		})
		storageLogIf(ctx, err)
		for directory := range directories {
			set.deleteAll(ctx, minioMetaMultipartBucket, directory)
		}
	}
}
