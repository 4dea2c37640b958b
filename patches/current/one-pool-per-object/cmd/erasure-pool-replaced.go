// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// An overwrite can land in another pool than the null version that it replaces: that pool was full, or
// both writes began before the key existed. No request can list the replaced copy, so the overwrite removes it.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/sync/errgroup"
)

const (
	peerRESTMethodPoolChange = "/poolchange" // A node of an older build answers 426, and the copy stays.
	poolChangeTimeout        = 5 * time.Second
)

// poolChanges counts the overwrites that have taken a key out of a pool. For a running listing, that is a move.
var poolChanges atomic.Int64

// replaceInOtherPools precedes a commit, under the key's lock. Defer its result with that of the commit.
func (er erasureObjects) replaceInOtherPools(ctx context.Context, bucket, object, versionID string, modTime time.Time, opts ObjectOptions) func(*error) {
	z, started := newObjectLayerFn().(*erasureServerPools)
	if !started || z.SinglePool() || opts.DataMovement || isMinioMetaBucketName(bucket) || versionID != "" && versionID != nullVersionID {
		return func(*error) {}
	}
	var replaced []storedVersion
	var bytes int64
	for _, set := range z.setsOf(object) {
		// A delete that misses its quorum could leave a copy that fails all reads of the key.
		if disks := set.getDisks(); set.poolIndex == er.poolIndex || 2*countOnlineDisks(disks) <= len(disks) {
			continue
		}
		if old, err := set.readOneVersion(ctx, bucket, object, nullVersionID); err == nil && !old.Deleted && old.ModTime.Before(modTime) {
			replaced, bytes = append(replaced, storedVersion{old, set}), bytes+logicalSizeOf(old.Metadata, old.Size, old.Parts)
		}
	}
	if len(replaced) == 0 {
		return func(*error) {}
	}
	counted := countOnce(bucket, bytes)
	return func(failure *error) {
		defer counted()
		if *failure != nil {
			return
		}
		ctx := context.WithoutCancel(ctx)
		err := announcePoolChange(ctx)
		if err == nil {
			err = removeCopies(ctx, bucket, object, replaced, ObjectOptions{})
		}
		if err != nil {
			storageLogOnceIf(ctx, fmt.Errorf("the replaced copy of %s/%s stays in another pool: %w", bucket, decodeDirObject(object), err), "replaced-copy")
		}
	}
}

// announcePoolChange fails if a listing on another node could miss a key that leaves its pool now.
func announcePoolChange(ctx context.Context) error {
	poolChanges.Add(1)
	ctx, cancel := context.WithTimeout(ctx, poolChangeTimeout)
	defer cancel()
	peers := otherNodes()
	g := errgroup.WithNErrs(len(peers))
	for i, peer := range peers {
		g.Go(func() error {
			body, err := peer.callWithContext(ctx, peerRESTMethodPoolChange, nil, nil, -1)
			xhttp.DrainBody(body)
			if errors.Is(err, errPeerNotReachable) || !peer.IsOnline() {
				return nil
			}
			return err
		}, i)
	}
	return errors.Join(g.Wait()...)
}

// PoolChangeHandler answers announcePoolChange.
func (s *peerRESTServer) PoolChangeHandler(w http.ResponseWriter, r *http.Request) {
	if s.IsValid(w, r) {
		poolChanges.Add(1)
	}
}
