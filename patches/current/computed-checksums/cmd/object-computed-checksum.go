// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/base64"
	gohash "hash"
	"io"
	"net/http"

	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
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

// checksumElements are the part of CopyObjectResult that has the checksum.
type checksumElements struct {
	ChecksumCRC32, ChecksumCRC32C, ChecksumCRC64NVME, ChecksumSHA1, ChecksumSHA256, ChecksumType string `xml:",omitempty"`
}

// reportChecksumOfCopy sets the checksum of a new copy as a header, and returns it for the body.
func reportChecksumOfCopy(w http.ResponseWriter, header http.Header, copied ObjectInfo) checksumElements {
	header = header.Clone() // The decryption would prefer the key of the source.
	header.Del(xhttp.AmzServerSideEncryptionCopyCustomerAlgorithm)
	header.Del(xhttp.AmzServerSideEncryptionCopyCustomerKey)
	header.Del(xhttp.AmzServerSideEncryptionCopyCustomerKeyMD5)
	sums, _ := copied.decryptChecksums(0, header)
	hash.AddChecksumHeader(w, sums)
	return checksumElements{sums["CRC32"], sums["CRC32C"], sums["CRC64NVME"], sums["SHA1"], sums["SHA256"], sums[xhttp.AmzChecksumType]}
}
