// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"net/http"

	sse "github.com/minio/minio/internal/bucket/encryption"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/kms"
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
