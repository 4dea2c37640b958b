// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"slices"

	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
)

// protection is what clients can change in a version without changing its time.
type protection struct {
	tags, hold, mode, until string
	sealedKey, restore      string
}

func (fi FileInfo) protection() protection {
	return protection{
		tags:  fi.Metadata[xhttp.AmzObjectTagging],
		hold:  fi.Metadata["x-amz-object-lock-legal-hold"],
		mode:  fi.Metadata["x-amz-object-lock-mode"],
		until: fi.Metadata["x-amz-object-lock-retain-until-date"],

		sealedKey: cmp.Or(fi.Metadata[crypto.MetaSealedKeyKMS], fi.Metadata[crypto.MetaSealedKeyS3]),
		restore:   fi.Metadata[xhttp.AmzRestore],
	}
}

// beats prefers what more drives share, then a hold ("ON" sorts last), then the later date.
func (p protection) beats(other protection, shared map[protection]int) bool {
	return cmp.Or(
		cmp.Compare(shared[p], shared[other]),
		cmp.Compare(p.hold, other.hold),
		cmp.Compare(p.until, other.until),
		cmp.Compare(p.tags, other.tags),
	) > 0
}

// protectionUndecided says whether the drives differ in it, and silent ones could tip the vote.
func protectionUndecided(metas []FileInfo, errs []error) bool {
	if !slices.ContainsFunc(errs, isSilence) {
		return false
	}
	votes := make(map[protection]int)
	for i, err := range errs {
		if err == nil {
			vote := metas[i].protection()
			vote.restore = "" // Either status gives the right data.
			if votes[vote]++; decides(votes[vote], len(errs)) {
				return false
			}
		}
	}
	return len(votes) > 1
}
