// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"net/http"
	"slices"

	sse "github.com/minio/minio/internal/bucket/encryption"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/kms"
	"github.com/minio/sio"
)

var errCompressedSSEC = errors.New("a compressed SSE-C object cannot be replicated: upload it again, and delete this version")

// isSSECReplica says whether the body of an upload is ciphertext, which must be stored as it is.
func isSSECReplica(header http.Header) bool {
	return header.Get(validSSEReplicationHeaders[crypto.MetaSealedKeySSEC]) != ""
}

// chooseEncryption adds the bucket's default encryption to an upload, which may be a replica.
func chooseEncryption(header http.Header, config *sse.BucketSSEConfig, opts sse.ApplyOptions) {
	if isSSECReplica(header) {
		return
	}
	// A static key is the only one, whatever the source calls its own.
	if header.Get(xhttp.AmzBucketReplicationStatus) == replication.Replica.String() && GlobalKMS != nil && GlobalKMS.Type == kms.Builtin {
		header.Del(xhttp.AmzServerSideEncryptionKmsID)
	}
	config.Apply(header, opts)
}

// checkSeal refuses an upload with the sealed key of an SSE-C replica, if nobody could read it:
// the seal is incomplete, or the ciphertext would be encrypted again.
func checkSeal(header http.Header, meta map[string]string) error {
	if !hasSeal(meta) {
		return nil
	}
	if _, err := crypto.SSEC.ParseMetadata(meta); err != nil || !isSSECReplica(header) || crypto.Requested(header) {
		return errInvalidEncryptionParameters
	}
	return nil
}

func hasSeal(meta map[string]string) bool {
	return slices.ContainsFunc([]string{crypto.MetaSealedKeySSEC, crypto.MetaIV, crypto.MetaAlgorithm}, func(name string) bool {
		_, found := meta[name]
		return found
	})
}

// sizeOfReplica returns the size that clients see of a completed upload. Only the parts of an SSE-C replica
// arrive as ciphertext, and they keep that size when they move to another pool.
func sizeOfReplica(fi FileInfo, arrived int64) (size int64) {
	if !crypto.SSEC.IsEncrypted(fi.Metadata) || fi.IsCompressed() {
		return arrived
	}
	for _, part := range fi.Parts {
		plain, err := sio.DecryptedSize(uint64(part.Size))
		if err != nil {
			return arrived
		}
		size += int64(plain)
	}
	return size
}
