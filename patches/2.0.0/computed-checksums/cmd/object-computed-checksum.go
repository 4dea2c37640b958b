// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/base64"
	gohash "hash"
	"io"
	"net/http"

	"github.com/minio/minio/internal/hash"
)

// computedChecksum is that of the content before compression and encryption. Nil computes nothing.
type computedChecksum struct {
	kind   hash.ChecksumType
	hasher gohash.Hash
}

func newComputedChecksum(kind hash.ChecksumType) *computedChecksum {
	if !kind.IsSet() {
		return nil
	}
	return &computedChecksum{kind.Base(), kind.Hasher()}
}

func (c *computedChecksum) tee(content io.Reader) io.Reader {
	if c == nil {
		return content
	}
	return io.TeeReader(content, c.hasher)
}

func (c *computedChecksum) result() *hash.Checksum {
	return hash.NewChecksumWithType(c.kind, base64.StdEncoding.EncodeToString(c.hasher.Sum(nil)))
}

func (c *computedChecksum) asMap() map[string]string {
	if c == nil {
		return nil
	}
	return map[string]string{c.kind.String(): c.result().Encoded}
}

func checksumOfUpload(upload MultipartInfo) hash.ChecksumType {
	if upload.UserDefined[hash.MinIOMultipartChecksum] == "" {
		return hash.ChecksumNone
	}
	return hash.NewChecksumType(upload.UserDefined[hash.MinIOMultipartChecksum], upload.UserDefined[hash.MinIOMultipartChecksumType])
}

// checksumOfCopy chooses as CopyObjectHandler does.
func checksumOfCopy(header http.Header, source ObjectInfo) hash.ChecksumType {
	if requested := hash.NewChecksumHeader(header); requested.IsSet() {
		return requested
	}
	stored, _ := source.decryptChecksum(header)
	if checksum := hash.ChecksumFromBytes(stored); checksum != nil {
		return checksum.Type
	}
	return hash.ChecksumCRC64NVME
}
