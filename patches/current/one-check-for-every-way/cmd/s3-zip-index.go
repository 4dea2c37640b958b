// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"

	"github.com/minio/minio/internal/crypto"
)

var errArchiveReplaced = errors.New("the ZIP file was replaced after its index was read")

// sameArchive says whether the stored object is still the ZIP file that was read.
// A reader has the decrypted ETag of an encrypted object, so the random IV stands in for it.
func sameArchive(stored, read ObjectInfo) bool {
	iv := stored.UserDefined[crypto.MetaIV]
	return stored.ModTime.Equal(read.ModTime) && iv == read.UserDefined[crypto.MetaIV] && (iv != "" || stored.ETag == read.ETag)
}
