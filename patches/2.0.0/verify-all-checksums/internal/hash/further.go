// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package hash

import (
	"crypto/md5"
	"crypto/sha512"
	"encoding/base64"
	"hash"
	"io"
	"net/http"
	"strings"

	"github.com/cespare/xxhash/v2"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/zeebo/xxh3"
)

const checksumPrefix = "x-amz-checksum-"

type xxh128 struct{ *xxh3.Hasher }

func (h xxh128) Sum(b []byte) []byte {
	sum := h.Sum128().Bytes()
	return append(b, sum[:]...)
}

func newHasher(algorithm string) hash.Hash {
	switch algorithm {
	case "sha512":
		return sha512.New()
	case "md5":
		return md5.New()
	case "xxhash64":
		return xxhash.New()
	case "xxhash3":
		return xxh3.New()
	case "xxhash128":
		return xxh128{xxh3.New()}
	}
	return ChecksumStringToType(algorithm).Hasher()
}

// checksumAlgorithm is the algorithm whose value a header has, or empty.
func checksumAlgorithm(header string) string {
	if len(header) < len(checksumPrefix) || !strings.EqualFold(header[:len(checksumPrefix)], checksumPrefix) {
		return ""
	}
	switch algorithm := strings.ToLower(header[len(checksumPrefix):]); algorithm {
	case "algorithm", "mode", "type":
		return ""
	default:
		return algorithm
	}
}

type furtherChecksum struct {
	hash.Hash
	name string
	in   http.Header // A trailer has its value only at the end of the body.
}

// furtherChecksums are verified, but not stored.
type furtherChecksums []furtherChecksum

// add takes the checksums of a request; with skipStored, all but that of GetContentChecksum.
func (f *furtherChecksums) add(header, trailer http.Header, skipStored bool) error {
	var all furtherChecksums
	for name, values := range header {
		if checksumAlgorithm(name) != "" && len(values) > 0 && values[0] != "" {
			all = append(all, furtherChecksum{name: name, in: header})
		}
	}
	headers := len(all)
	for _, names := range header.Values(xhttp.AmzTrailer) {
		for name := range strings.SplitSeq(names, ",") {
			if name = strings.TrimSpace(name); checksumAlgorithm(name) != "" {
				all = append(all, furtherChecksum{name: name, in: trailer})
			}
		}
	}
	if len(all) == 0 {
		return nil
	}
	stored, _ := GetContentChecksum(header)
	for i, checksum := range all {
		if skipStored && stored != nil && stored.Type.Trailing() == (i >= headers) && strings.EqualFold(stored.Type.Key(), checksum.name) {
			continue
		}
		if checksum.Hash = newHasher(checksumAlgorithm(checksum.name)); checksum.Hash == nil || len(*f) >= 16 {
			return ErrInvalidChecksum
		}
		*f = append(*f, checksum)
	}
	return nil
}

func (f furtherChecksums) write(p []byte) {
	for _, checksum := range f {
		checksum.Write(p)
	}
}

func (f furtherChecksums) verify() error {
	for _, checksum := range f {
		want, got := strings.TrimSpace(checksum.in.Get(checksum.name)), base64.StdEncoding.EncodeToString(checksum.Sum(nil))
		if want != got {
			return ChecksumMismatch{Want: want, Got: got}
		}
	}
	return nil
}

// HasFurtherChecksums says whether the headers have a checksum beside that of GetContentChecksum.
func HasFurtherChecksums(header http.Header) bool {
	var found furtherChecksums
	return found.add(header, nil, true) != nil || len(found) > 0
}

type verifiedBody struct {
	io.ReadCloser
	checksums furtherChecksums
	left      int64
}

// Read verifies with the last byte, since parsers stop before the end of the file.
func (b *verifiedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.checksums.write(p[:n])
	if b.left -= int64(n); b.left == 0 || err == io.EOF {
		if mismatch := b.checksums.verify(); mismatch != nil {
			return 0, mismatch
		}
	}
	return n, err
}

// VerifyBody makes the body of a request fail if it does not match a checksum in the headers.
func VerifyBody(r *http.Request) error {
	body := &verifiedBody{ReadCloser: r.Body, left: r.ContentLength}
	err := body.checksums.add(r.Header, nil, false)
	if err == nil && len(body.checksums) > 0 {
		r.Body = body
	}
	return err
}
