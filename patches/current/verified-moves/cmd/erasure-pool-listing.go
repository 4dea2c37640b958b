// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A listing walks the pools side by side. So it can pass a key's target before a move writes it, and
// reach its source after the move has removed it. A second walk that begins afterwards finds the key.

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"time"
)

const (
	// moveMargin covers the keys in flight at the end of a move, and the nodes' clock skew.
	moveMargin = time.Minute
	// The bounds of the number of entries that are walked twice at a time.
	minListBatch, maxListBatch = 64, 16 << 10
)

// A poolWalk sends the merged entries of all pools from a name on, and closes the channel.
type poolWalk func(ctx context.Context, from string, entries chan<- metaCacheEntry) error

// each ends the walk when visit returns false.
func (walk poolWalk) each(ctx context.Context, from string, visit func(metaCacheEntry) bool) (complete bool, err error) {
	walking, stop := context.WithCancel(ctx)
	defer stop()
	entries, ended := make(chan metaCacheEntry, 100), make(chan error, 1)
	go func() { ended <- walk(walking, from, entries) }()
	complete = true
	for entry := range entries {
		if complete = visit(entry); !complete {
			stop()
			break
		}
	}
	if err = <-ended; err == io.EOF || !complete && errors.Is(err, context.Canceled) {
		err = nil
	}
	return complete, cmp.Or(err, ctx.Err())
}

// movedSince says whether a decommission or rebalance runs, or has ended after that time.
func (z *erasureServerPools) movedSince(since time.Time) bool {
	z.poolMetaMutex.RLock()
	moved := lastRecommission.Load() > since.UnixNano() || slices.ContainsFunc(z.poolMeta.Pools, func(pool PoolStatus) bool {
		d := pool.Decommission
		return d != nil && (!d.Complete && !d.Failed && !d.Canceled || pool.LastUpdate.After(since))
	})
	z.poolMetaMutex.RUnlock()

	z.rebalMu.RLock()
	defer z.rebalMu.RUnlock()
	r := z.rebalMeta
	return moved || r != nil && slices.ContainsFunc(r.PoolStats, func(pool *rebalanceStats) bool {
		return pool.Participating && (pool.Info.Status == rebalStarted && r.StoppedAt.IsZero() || r.StoppedAt.After(since) || pool.Info.EndTime.After(since))
	})
}

// poolListing lists several pools, and misses no key that moves between them.
type poolListing struct {
	z                     *erasureServerPools
	walk                  poolWalk
	bucket, marker        string
	batch                 int
	latestOnly, undecided bool // See listByQuorum.

	results chan<- metaCacheEntry
	last    string // All entries up to this name were sent.
}

func (l *poolListing) send(ctx context.Context, entry metaCacheEntry) bool {
	select {
	case l.results <- entry:
		l.last = entry.name
		return true
	case <-ctx.Done():
		return false
	}
}

// run closes the results.
func (l *poolListing) run(ctx context.Context) error {
	defer close(l.results)
	since, changes := time.Now().Add(-moveMargin), poolChanges.Load()
	moved := func() bool { return l.z.movedSince(since) || poolChanges.Load() != changes }
	if !moved() {
		complete, err := l.walk.each(ctx, l.marker, func(entry metaCacheEntry) bool { return !moved() && l.send(ctx, entry) })
		if err != nil || complete && !moved() {
			return err
		}
	}
	for l.batch += minListBatch; ; l.batch = min(2*l.batch, maxListBatch) {
		if complete, err := l.sendBatch(ctx); complete || err != nil {
			return err
		}
	}
}

func (l *poolListing) sendBatch(ctx context.Context) (complete bool, err error) {
	seen, end := map[string][]metaCacheEntry{}, ""
	for range 2 {
		count := 0
		_, err := l.walk.each(ctx, max(l.marker, l.last), func(entry metaCacheEntry) bool {
			if entry.name > l.last && (end == "" || entry.name <= end) {
				seen[entry.name] = append(seen[entry.name], entry)
				if count++; count == l.batch {
					end = entry.name
				}
			}
			return end == "" || entry.name < end
		})
		if err != nil {
			return false, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(seen)) {
		if end != "" && name > end {
			break
		}
		entry, err := l.settle(ctx, seen[name])
		if err != nil || entry.name != "" && !l.send(ctx, entry) {
			return false, cmp.Or(err, ctx.Err())
		}
	}
	l.last = end
	return end == "", nil
}

func sameVersions(a, b *metaCacheEntry) bool {
	first, errFirst := a.xlmeta()
	second, errSecond := b.xlmeta()
	return errFirst == nil && errSecond == nil && slices.EqualFunc(first.versions, second.versions, func(a, b xlMetaV2ShallowVersion) bool {
		return a.header.VersionID == b.header.VersionID && a.header.ModTime == b.header.ModTime
	})
}

// settle reads a key under its lock if the two walks differ on it. The entry is empty if the key is gone.
func (l *poolListing) settle(ctx context.Context, seen []metaCacheEntry) (metaCacheEntry, error) {
	latest := seen[len(seen)-1]
	if !slices.ContainsFunc(seen, metaCacheEntry.isObject) || len(seen) == 2 && sameVersions(&seen[0], &latest) {
		return latest, nil
	}
	object := encodeDirObject(latest.name)
	lock := l.z.NewNSLock(l.bucket, object)
	// A client that holds the lock for longer also keeps the key from moving.
	if held, err := lock.GetRLock(ctx, briefLockTimeout()); err == nil {
		defer lock.RUnlock(held)
	}
	var copies []chan metaCacheEntry
	for _, set := range l.z.setsOf(object) {
		entry, err := set.rereadKey(ctx, listPathRawOptions{disks: set.getDisks(), bucket: l.bucket, listUndecided: l.undecided}, latest.name, l.latestOnly)
		if err != nil {
			return latest, err
		}
		found := make(chan metaCacheEntry, 1)
		if entry != nil {
			found <- *entry
		}
		close(found)
		copies = append(copies, found)
	}
	merged := make(chan metaCacheEntry, 1)
	err := mergeEntryChannels(ctx, copies, merged, 1)
	entry, exists := <-merged
	if prefix := slices.IndexFunc(seen, metaCacheEntry.isDir); !exists && prefix >= 0 {
		entry = seen[prefix]
	}
	return entry, err
}

// listPools is listMerged for any number of pools.
func (z *erasureServerPools) listPools(ctx context.Context, o listPathOptions, results chan<- metaCacheEntry) error {
	if z.SinglePool() {
		return z.listMerged(ctx, o, results)
	}
	// A drive would count the keys that a delete marker in another pool hides, and stop too early.
	o.StopDiskAtLimit = false
	listing := poolListing{z: z, bucket: o.Bucket, marker: o.Marker, batch: max(o.Limit, 0), latestOnly: !o.Versioned, undecided: true, results: results}
	listing.walk = func(ctx context.Context, from string, entries chan<- metaCacheEntry) error {
		o.Marker = from
		return z.listMerged(ctx, o, entries)
	}
	return listing.run(ctx)
}

// walkPools is listPools for Walk.
func (z *erasureServerPools) walkPools(ctx context.Context, bucket, prefix string, opts WalkOptions, results chan<- metaCacheEntry) error {
	undecided := bucket == minioMetaBucket && HasPrefix(prefix, iamConfigPrefix)
	listing := poolListing{z: z, bucket: bucket, marker: opts.Marker, latestOnly: opts.LatestOnly, undecided: undecided, results: results}
	listing.walk = func(ctx context.Context, from string, entries chan<- metaCacheEntry) error {
		ctx, fail := context.WithCancelCause(ctx)
		defer fail(nil)
		opts.Marker, opts.Limit = from, 0 // A walk that ends at a limit would pass for the end of the bucket.
		walks, err := z.walkSets(ctx, fail, bucket, prefix, opts)
		if err != nil {
			close(entries)
			return err
		}
		err = mergeEntryChannels(ctx, walks, entries, 1)
		return cmp.Or(context.Cause(ctx), err)
	}
	return listing.run(ctx)
}
