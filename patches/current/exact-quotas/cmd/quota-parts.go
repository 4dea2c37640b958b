// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Parts take no room from versions, because an upload may replace one or never end. A part is refused if its own
// upload could not be completed, or if the parts of the bucket's listed uploads would be larger than the quota.
// Parts hold no claim, so a burst can pass both limits. The completion claims its version.

import (
	"context"
	"fmt"
	"maps"
	"math"
	"time"

	"github.com/minio/pkg/v3/sync/errgroup"
)

// quotaPart describes a part that is about to be written.
type quotaPart struct {
	version  quotaWrite
	uploadID string
	hidden   bool // Nobody can list its upload, so it is not counted. Only the server and replication begin those.
	// replaced reads the size of an earlier part of this number, which any node may have counted.
	replaced func(context.Context) int64
}

func (er erasureObjects) quotaPartOf(bucket, object, uploadID string, upload FileInfo, number int) quotaPart {
	return quotaPart{
		version:  quotaWrite{bucket: bucket, object: object, versionID: upload.VersionID},
		uploadID: uploadID,
		hidden:   copiesVersion(upload),
		replaced: func(ctx context.Context) int64 {
			file := pathJoin(er.getUploadIDDir(bucket, object, uploadID), upload.DataDir, fmt.Sprintf("part.%d.meta", number))
			parts, _, err := readPartsOfDrives(ctx, er.getDisks(), minioMetaMultipartBucket, []string{file}, []int{number}, upload.ReadQuorum(er.defaultRQuorum()))
			if err != nil {
				return 0
			}
			return logicalSizeOf(upload.Metadata, parts[0].Size, parts)
		},
	}
}

// check fails with BucketQuotaExceeded if a part of this size does not fit.
func (p quotaPart) check(ctx context.Context, bytes int64, opts ObjectOptions) error {
	p.version.bytes = bytes
	quota := quotaOf(p.version.bucket)
	if p.hidden || quota == 0 || opts.DataMovement || bytes <= 0 {
		return checkQuota(ctx, p.version, opts)
	}
	b := globalQuotas.watch(p.version.bucket)
	if view := b.lastView(); view != nil && !view.counting &&
		bytes <= (quota-max(view.used+view.uploads[p.uploadID], view.parts))/int64(view.nodes) {
		return nil
	}
	var added int64
	view, err := b.awaitRoom(ctx, func(view *quotaView) int64 {
		added = bytes - p.replaced(ctx)
		p.version.bytes = view.uploads[p.uploadID] + added
		return p.version.growth(ctx)
	})
	if view == nil {
		return err
	}
	// A bucket above its quota can still replace all that it has.
	if room := max(quota, view.used) - added; added > 0 && view.parts > room && p.listedParts(ctx, view) > room {
		return BucketQuotaExceeded{Bucket: b.name}
	}
	return nil
}

// admit is check under the part's lock. Defer release with the write's result: it counts the part until its upload ends.
func (p quotaPart) admit(ctx context.Context, bytes int64, opts ObjectOptions) (release func(*error), err error) {
	if p.hidden || quotaOf(p.version.bucket) == 0 || opts.DataMovement {
		return func(*error) {}, nil
	}
	if err := p.check(ctx, bytes, opts); err != nil {
		return nil, err
	}
	b, added := globalQuotas.watch(p.version.bucket), bytes-p.replaced(ctx)
	return func(failure *error) {
		b.mu.Lock()
		defer b.mu.Unlock()
		if *failure == nil {
			b.uploads[p.uploadID] += added
		}
	}, nil
}

// listedParts is the size of the uploads that a client can list, or 0 if it can list none. All nodes forget the
// others, which have ended without notice, as by expiry or with an earlier bucket of this name.
// It leaves out the largest other upload of the key, so that a client can start again after its crash.
func (p quotaPart) listedParts(ctx context.Context, view *quotaView) (bytes int64) {
	bucket := p.version.bucket
	listed, err := newObjectLayerFn().(*erasureServerPools).listUploadsByPrefix(ctx, bucket, "", "", "", "", math.MaxInt)
	if err != nil {
		return 0
	}
	ended, abandoned := maps.Clone(view.uploads), int64(0)
	for _, upload := range listed.Uploads {
		bytes += ended[upload.UploadID]
		if upload.Object == p.version.object && upload.UploadID != p.uploadID {
			abandoned = max(abandoned, ended[upload.UploadID])
		}
		delete(ended, upload.UploadID)
	}
	go func() {
		for uploadID := range ended {
			announceEndOfUpload(GlobalContext, bucket, uploadID)
		}
	}()
	return bytes - abandoned
}

// openUploads forgets the uploads that must have expired, and returns the others. The caller holds mu.
func (b *bucketQuota) openUploads() map[string]int64 {
	lifetime := globalAPIConfig.getStaleUploadsExpiry() + 2*globalAPIConfig.getStaleUploadsCleanupInterval()
	maps.DeleteFunc(b.uploads, func(uploadID string, _ int64) bool { return time.Since(uploadTime(uploadID)) > lifetime })
	return maps.Clone(b.uploads)
}

// announceEndOfUpload tells all nodes. ctx has ended with the upload's lock, so DeleteUploadID does not wait for them.
func announceEndOfUpload(ctx context.Context, bucket, uploadID string) {
	if quotaOf(bucket) == 0 {
		globalNotificationSys.DeleteUploadID(ctx, uploadID)
		return
	}
	globalQuotas.endUpload(uploadID)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), exchangeTimeout)
	defer cancel()
	peers := otherNodes()
	g := errgroup.WithNErrs(len(peers))
	for i, peer := range peers {
		g.Go(func() error { return peer.DeleteUploadID(ctx, uploadID) }, i)
	}
	g.Wait() // listedParts corrects a node that has missed it.
}

// endUpload stops counting the parts that this node has accepted.
func (e *quotaExchange) endUpload(uploadID string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, b := range e.buckets {
		b.mu.Lock()
		delete(b.uploads, uploadID)
		b.mu.Unlock()
	}
}
