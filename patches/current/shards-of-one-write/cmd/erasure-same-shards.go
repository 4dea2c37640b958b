// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"slices"

	"github.com/minio/minio/internal/crypto"
)

// sameShards says whether the shards of two copies of a version can be combined: they are from one
// write, or from writes that have stored the same bytes. Equal times do not prove that, since a
// request can state the time. Nor do equal ETags, since each write is encrypted with its own key.
func sameShards(a, b *FileInfo) bool {
	if a.DataDir == b.DataDir || a.Deleted && b.Deleted {
		return true
	}
	for _, key := range []string{"etag", crypto.MetaIV, ReservedMetadataPrefix + "compression"} {
		if a.Metadata[key] != b.Metadata[key] {
			return false
		}
	}
	// Neither of these has shards that a read needs.
	if a.Size == 0 && b.Size == 0 || a.IsRemote() && b.IsRemote() {
		return true
	}
	return a.Erasure.Equal(b.Erasure) && slices.EqualFunc(a.Parts, b.Parts, func(a, b ObjectPartInfo) bool { return a.Size == b.Size })
}

// firstWithSameShards gives the same number to copies whose shards can be combined.
func firstWithSameShards(copies []FileInfo, of int) int {
	for i := range of {
		if copies[i].IsValid() && sameShards(&copies[i], &copies[of]) {
			return i
		}
	}
	return of
}
