// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"io"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/minio/pkg/v3/sync/errgroup"
)

// The search for a current key reads at most so many directories. After that, the folder is listed.
const (
	folderGlance = 8 // Enough for most folders that are in use.
	folderSearch = 1000
	pageSearch   = 50_000
)

// withoutDeletedFolders drops the common prefixes below which every key has a delete marker.
// One drive is enough to keep a folder, but only a listing by quorum drops one.
func (z *erasureServerPools) withoutDeletedFolders(ctx context.Context, o *listPathOptions, objects []ObjectInfo) []ObjectInfo {
	isFolder := func(object ObjectInfo) bool { return object.IsDir && object.ModTime.IsZero() }
	if o.Versioned || o.Separator != SlashSeparator || o.Versioning == nil || o.Versioning.Status == "" || !slices.ContainsFunc(objects, isFolder) {
		return objects
	}
	drives, deleted := z.nearestDrives(), make([]bool, len(objects))
	var spent atomic.Int64
	group := errgroup.WithNErrs(len(objects)).WithConcurrency(16)
	for i, object := range objects {
		if !isFolder(object) {
			continue
		}
		group.Go(func() error {
			for _, limit := range []int{folderGlance, folderSearch} {
				if spent.Load() > pageSearch || ctx.Err() != nil {
					return nil
				}
				search := keySearch{ctx: ctx, bucket: o.Bucket, left: limit}
				found := slices.ContainsFunc(drives, func(drive StorageAPI) bool { return search.finds(drive, object.Name) })
				spent.Add(int64(limit - search.left))
				if search.left >= 0 {
					deleted[i] = !found && z.listsNothing(ctx, o, object.Name)
					break
				}
			}
			return nil
		}, i)
	}
	group.Wait()
	kept := objects[:0]
	for i, object := range objects {
		if !deleted[i] {
			kept = append(kept, object)
		}
	}
	return kept
}

// nearestDrives returns one drive of each set, if possible of this node.
func (z *erasureServerPools) nearestDrives() (drives []StorageAPI) {
	for _, pool := range z.serverPools {
		for _, set := range pool.sets {
			var nearest StorageAPI
			for _, drive := range set.getDisks() {
				if drive != nil && (nearest == nil || drive.IsLocal() && !nearest.IsLocal()) && drive.IsOnline() {
					nearest = drive
				}
			}
			if nearest != nil {
				drives = append(drives, nearest)
			}
		}
	}
	return drives
}

func (z *erasureServerPools) listsNothing(ctx context.Context, o *listPathOptions, folder string) bool {
	below := listPathOptions{Bucket: o.Bucket, Prefix: folder, Limit: 1, AskDisks: o.AskDisks, Versioning: o.Versioning, Transient: true}
	entries, err := z.listPath(ctx, &below)
	defer entries.truncate(0)
	return err == io.EOF && entries.len() == 0
}

// keySearch looks for a key without a delete marker.
type keySearch struct {
	ctx    context.Context
	bucket string
	left   int // Directories to read. Below zero, the search has given up.
}

// finds also returns true if the search gives up.
func (s *keySearch) finds(drive StorageAPI, folder string) bool {
	names, _ := drive.ListDir(s.ctx, "", s.bucket, folder, s.left+1)
	for _, name := range names {
		key, isDirectory := strings.CutSuffix(folder+name, SlashSeparator)
		if !isDirectory {
			continue
		}
		if s.left--; s.left < 0 {
			return true
		}
		if raw, err := drive.ReadXL(s.ctx, s.bucket, key, false); err != nil {
			if s.finds(drive, key+SlashSeparator) {
				return true
			}
		} else if entry := (metaCacheEntry{name: key, metadata: raw.Buf}); !entry.isLatestDeletemarker() {
			return true
		}
	}
	return false
}
