// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A version claims its size before its commit. Each node may hand out its share of the room that the last exchange
// has shown. Any other version waits for the next exchange, in which the claims of all nodes stand in one line.
// Only stored versions are a reason to refuse. Claims and commits may count twice, so they only make a write wait.

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/crypto"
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
	moving     int64
	uploads    map[string]int64
}

// quotaWrite describes a version that is about to be written.
type quotaWrite struct {
	bucket, object string
	versionID      string // It replaces this version, if that exists.
	bytes          int64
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

func (b *bucketQuota) lastView() *quotaView {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.view
}

// freshView returns a view that is newer than the call, or nil if the quota has been removed.
func (b *bucketQuota) freshView(ctx context.Context) (*quotaView, error) {
	for began := time.Now(); ; {
		if err := globalQuotas.await(ctx, b.name); err != nil {
			return nil, err
		}
		if view := b.lastView(); view == nil || !view.counting || time.Since(began) > countPatience {
			return view, nil
		}
	}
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
	report.Committing, report.Moving, report.Uploads = b.committing, b.moving, b.openUploads()
	for claim := range b.claims {
		report.Waiting = append(report.Waiting, *claim)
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

// takeTurn admits a claim if it fits beside all commits and earlier claims.
func (b *bucketQuota) takeTurn(quota int64, claim *quotaClaim) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.view == nil {
		return false
	}
	room, ahead := quota-b.view.used, b.view.committing
	for _, other := range b.view.waiting {
		if other.Since.Before(claim.Since) && other.Bytes <= room {
			ahead += max(other.Bytes, 0)
		}
	}
	// This node's writes are known without an exchange.
	if claim.Bytes+max(ahead, b.committed-b.seen+b.committing) > room {
		return false
	}
	b.committing += claim.Bytes
	return true
}

// awaitRoom returns a fresh view whose stored versions leave room for the growth, or nil if the quota has been removed.
// The drives do not answer at the same instant, so a refusal takes two views.
func (b *bucketQuota) awaitRoom(ctx context.Context, growth func(*quotaView) int64) (*quotaView, error) {
	for range 2 {
		view, err := b.freshView(ctx)
		if quota := quotaOf(b.name); view == nil || quota == 0 {
			return nil, err
		} else if growth(view) <= max(quota-view.used, 0) {
			return view, nil
		}
	}
	return nil, BucketQuotaExceeded{Bucket: b.name}
}

// waitInLine returns how much it has added to committing. The oldest claim waits only for running commits.
func (b *bucketQuota) waitInLine(ctx context.Context, write quotaWrite) (held int64, err error) {
	claim := &quotaClaim{Since: UTCNow().Round(0), Bytes: write.growth(ctx)}
	if claim.Bytes <= 0 {
		return 0, nil
	}
	b.mu.Lock()
	b.claims[claim] = true
	b.mu.Unlock()
	defer func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(b.claims, claim)
	}()
	for {
		view, err := b.awaitRoom(ctx, func(*quotaView) int64 { return claim.Bytes })
		if view == nil {
			return 0, err
		}
		if b.takeTurn(quotaOf(b.name), claim) {
			return claim.Bytes, nil
		}
	}
}

// growth is what a write adds to its bucket. An unreadable version may be as large as its replacement.
func (write quotaWrite) growth(ctx context.Context) int64 {
	opts := ObjectOptions{VersionID: cmp.Or(write.versionID, nullVersionID), NoLock: true, NoAuditLog: true}
	switch old, err := newObjectLayerFn().GetObjectInfo(ctx, write.bucket, decodeDirObject(write.object), opts); {
	case err == nil:
		return write.bytes - logicalSizeOf(old.UserDefined, old.Size, old.Parts)
	case isErrReadQuorum(err) && opts.VersionID == nullVersionID:
		return 0
	}
	return write.bytes
}

func logicalSizeOf(meta map[string]string, stored int64, parts []ObjectPartInfo) int64 {
	storedParts, actualParts := make([]int64, len(parts)), make([]int64, len(parts))
	for i, part := range parts {
		storedParts[i], actualParts[i] = part.Size, part.ActualSize
	}
	return logicalSize(crypto.SSEC.IsEncrypted(meta), stored, storedParts, actualParts)
}

// logicalSizeOfBody is for one part, or an object that has one. It is not positive if the size is unknown.
func logicalSizeOfBody(meta map[string]string, stored, actual int64) int64 {
	return logicalSizeOf(meta, stored, []ObjectPartInfo{{Size: stored, ActualSize: actual}})
}

// claimQuota fails with BucketQuotaExceeded, or holds room for a write. Defer release with the write's result.
func claimQuota(ctx context.Context, write quotaWrite, opts ObjectOptions) (release func(*error), err error) {
	quota := quotaOf(write.bucket)
	if quota == 0 || opts.DataMovement {
		return func(*error) {}, nil
	}
	b, held := globalQuotas.watch(write.bucket), write.bytes
	if !b.takeShare(quota, held) {
		if held, err = b.waitInLine(ctx, write); err != nil {
			return nil, err
		}
	}
	return func(failure *error) {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.committing -= held; *failure == nil {
			b.committed += held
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
	if view := b.lastView(); view != nil && view.used+write.bytes <= quota || write.growth(ctx) <= 0 {
		return nil
	}
	// Without the key's lock, the replaced version can change.
	_, err := b.awaitRoom(ctx, func(*quotaView) int64 { return write.growth(ctx) })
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

// countOnce takes versions off a bucket's size while two pools may have them. Defer its result.
func countOnce(bucket string, bytes int64) func() {
	if quotaOf(bucket) == 0 {
		return func() {}
	}
	b := globalQuotas.watch(bucket)
	add := func(bytes int64) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.moving += bytes
	}
	add(bytes)
	return func() { add(-bytes) }
}
