// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A write claims its size before its commit. Each node may hand out its share of the room that the last exchange
// has shown. Any other write waits for the next exchange, in which the claims of all nodes stand in one line.

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/minio/madmin-go/v3"
)

const (
	// A write that is being committed may count twice, so a refusal for its sake is repeated.
	claimRounds = 4
	// How often a node looks whether an upload has ended without notice, as by expiry.
	uploadCheckInterval = time.Minute
)

// quotaOf returns 0 for a bucket without a quota. It reads only memory.
func quotaOf(bucket string) int64 {
	sys := globalBucketMetadataSys
	if sys == nil {
		return 0
	}
	sys.RLock()
	quota := sys.metadataMap[bucket].quotaConfig
	sys.RUnlock()
	if quota == nil || quota.Type != madmin.HardQuota {
		return 0
	}
	return int64(min(cmp.Or(quota.Size, quota.Quota), 1<<62))
}

type quotaClaim struct {
	Since time.Time
	Bytes int64
}

type openUpload struct {
	parts map[int]int64
	bytes int64
}

// bucketQuota is a node's knowledge of one bucket.
type bucketQuota struct {
	name  string
	asked time.Time // Under the lock of quotaExchange.

	mu         sync.Mutex
	view       *quotaView           // Nil while the bucket is idle.
	claims     map[*quotaClaim]bool // Those that wait.
	committing int64
	committed  int64 // It only grows.
	seen       int64 // How much of committed the view includes.
	uploads    map[string]*openUpload
}

// quotaWrite describes a version or a part that is about to be written.
type quotaWrite struct {
	bucket, object string
	versionID      string // It replaces this version, if that exists.
	bytes          int64
	uploadID       string // With part 0, it completes this upload.
	part           int
}

// rest forgets the view, and says whether nothing else is left.
func (b *bucketQuota) rest() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.view = nil
	return len(b.uploads) == 0
}

func (b *bucketQuota) committedSoFar() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.committed
}

func (b *bucketQuota) lastSets() map[setID]int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.view == nil {
		return nil
	}
	return b.view.sets
}

func (b *bucketQuota) update(view *quotaView, seen int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.view, b.seen = view, seen
}

func (b *bucketQuota) report() (report quotaReport) {
	if b == nil {
		return report
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	report.Committing, report.Uploads = b.committing, make(map[string]int64, len(b.uploads))
	for claim := range b.claims {
		report.Waiting = append(report.Waiting, *claim)
	}
	for id, upload := range b.uploads {
		report.Uploads[id] = upload.bytes
	}
	return report
}

// takeShare admits a write without a question if this node's share of the room has space for it.
func (b *bucketQuota) takeShare(quota, bytes int64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.view == nil || b.view.counting {
		return false
	}
	// Claims that wait keep their room. If they stopped all other writes, those would stop the next ones in turn.
	room := quota - b.view.used - b.view.committing
	for _, claim := range b.view.waiting {
		room -= max(claim.Bytes, 0)
	}
	if b.committed-b.seen+b.committing+bytes > room/int64(b.view.nodes) {
		return false
	}
	b.committing += bytes
	return true
}

// takeTurn decides a claim by the view. credit is what the write frees. The caller holds mu.
func (b *bucketQuota) takeTurn(quota int64, claim *quotaClaim, credit int64) (fits, final bool) {
	room := quota - b.view.used
	if claim.Bytes-credit > room {
		return false, b.view.committing == 0 && b.committed == b.seen
	}
	room -= b.view.committing
	for _, other := range b.view.waiting {
		if other.Since.Before(claim.Since) && other.Bytes <= room {
			room -= other.Bytes
		}
	}
	// This node's writes are known without an exchange.
	room = min(room, quota-b.view.used-(b.committed-b.seen)-b.committing)
	return claim.Bytes-credit <= room, false
}

// counted is how much of a write the view has already. The caller holds mu.
func (b *bucketQuota) counted(write quotaWrite) int64 {
	if write.part == 0 {
		return b.view.uploads[write.uploadID]
	}
	if upload := b.uploads[write.uploadID]; upload != nil {
		return upload.parts[write.part]
	}
	return 0
}

// waitInLine admits a write by fresh views, and returns how much it has added to committing.
func (b *bucketQuota) waitInLine(ctx context.Context, quota int64, write quotaWrite) (held int64, err error) {
	replaced := replacedBytes(ctx, write)
	if write.part == 0 && replaced > 0 && write.bytes <= replaced {
		return 0, nil
	}
	claim := &quotaClaim{Since: UTCNow().Round(0), Bytes: write.bytes - replaced}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.claims[claim] = true
	defer delete(b.claims, claim)
	for round := 0; round < claimRounds; {
		b.mu.Unlock()
		err := globalQuotas.await(ctx, b.name)
		b.mu.Lock()
		switch {
		case err != nil:
			return 0, err
		case b.view == nil:
			return 0, nil // The quota has been removed.
		case b.view.counting && time.Since(claim.Since) < countPatience:
			continue
		}
		credit := b.counted(write)
		fits, final := b.takeTurn(quota, claim, credit)
		if fits {
			held = max(claim.Bytes-credit, 0)
			b.committing += held
			return held, nil
		}
		if round++; final {
			break
		}
	}
	return 0, BucketQuotaExceeded{Bucket: b.name}
}

func replacedBytes(ctx context.Context, write quotaWrite) int64 {
	opts := ObjectOptions{VersionID: cmp.Or(write.versionID, nullVersionID), NoLock: true, NoAuditLog: true}
	old, err := newObjectLayerFn().GetObjectInfo(ctx, write.bucket, decodeDirObject(write.object), opts)
	if err != nil {
		return 0
	}
	return logicalSizeOf(old.Size, old.Parts)
}

func logicalSizeOf(stored int64, parts []ObjectPartInfo) int64 {
	actual := make([]int64, len(parts))
	for i, part := range parts {
		actual[i] = part.ActualSize
	}
	return logicalSize(stored, actual)
}

// claimQuota fails with BucketQuotaExceeded, or holds room for a write. Defer release with the write's result.
func claimQuota(ctx context.Context, write quotaWrite, opts ObjectOptions) (release func(*error), err error) {
	quota := quotaOf(write.bucket)
	if quota == 0 || opts.DataMovement {
		return func(*error) {}, nil
	}
	b, held := globalQuotas.watch(write.bucket), write.bytes
	if !b.takeShare(quota, held) {
		if held, err = b.waitInLine(ctx, quota, write); err != nil {
			return nil, err
		}
	}
	return func(failure *error) {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.committing -= held; *failure == nil {
			b.committed += held
			b.addPart(write)
		}
	}, nil
}

// checkQuota spares a client the transfer of what cannot fit. It holds nothing: claimQuota decides.
func checkQuota(ctx context.Context, write quotaWrite, opts ObjectOptions) error {
	quota := quotaOf(write.bucket)
	if quota == 0 || opts.DataMovement || write.bytes <= 0 {
		return nil
	}
	b := globalQuotas.watch(write.bucket)
	b.mu.Lock()
	likely := b.view != nil && b.view.used+write.bytes <= quota
	b.mu.Unlock()
	if likely {
		return nil
	}
	held, err := b.waitInLine(ctx, quota, write)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.committing -= held
	return err
}

// checkQuotaOfKey is checkQuota for a write whose version has no ID yet.
func checkQuotaOfKey(ctx context.Context, bucket, object string, bytes int64) error {
	write := quotaWrite{bucket: bucket, object: object, bytes: bytes}
	if globalBucketVersioningSys.PrefixEnabled(bucket, object) {
		write.versionID = mustGetUUID()
	}
	return checkQuota(ctx, write, ObjectOptions{})
}

// addPart counts a part until its upload ends. The caller holds mu.
func (b *bucketQuota) addPart(write quotaWrite) {
	if write.part == 0 {
		return
	}
	upload := b.uploads[write.uploadID]
	if upload == nil {
		upload = &openUpload{parts: map[int]int64{}}
		b.uploads[write.uploadID] = upload
		b.followUpload(write)
	}
	upload.bytes += write.bytes - upload.parts[write.part]
	upload.parts[write.part] = write.bytes
}

func (b *bucketQuota) followUpload(write quotaWrite) {
	time.AfterFunc(uploadCheckInterval, func() {
		b.mu.Lock()
		_, open := b.uploads[write.uploadID]
		b.mu.Unlock()
		if !open {
			return
		}
		_, err := newObjectLayerFn().GetMultipartInfo(GlobalContext, write.bucket, write.object, write.uploadID, ObjectOptions{NoAuditLog: true})
		if errors.As(err, &InvalidUploadID{}) || isErrBucketNotFound(err) {
			globalQuotas.endUpload(write.uploadID)
		} else {
			b.followUpload(write)
		}
	})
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
