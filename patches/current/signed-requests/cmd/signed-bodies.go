// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio/internal/disk"
	"github.com/minio/minio/internal/etag"
	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
)

// readsToEnd is true for the admin calls with large bodies. They act on nothing before the end of the body,
// where its digests are compared.
func readsToEnd(r *http.Request) bool {
	if !isAdminReq(r) {
		return false
	}
	switch strings.TrimPrefix(r.URL.Path, adminPathPrefix+adminAPIVersionPrefix) {
	case "/import-iam", "/import-iam-v2", "/import-bucket-metadata", adminAPIClientDevNull, adminAPISiteReplicationDevNull:
		return true
	}
	// Only calls that read all of it may have such a body, such as those of site replication.
	return r.ContentLength > maxComparedBody
}

// hasDigest says whether a header has the MD5 or a checksum of the body.
func hasDigest(header http.Header) bool {
	for name := range header {
		if name == xhttp.ContentMD5 || strings.HasPrefix(name, "X-Amz-Checksum-") && !strings.EqualFold(name, xhttp.AmzChecksumMode) &&
			!strings.EqualFold(name, xhttp.AmzChecksumAlgo) && !strings.EqualFold(name, xhttp.AmzChecksumType) {
			return true
		}
	}
	return false
}

// compareBody reads a document to its end, where the reader compares its digests. Parsers stop before the end.
func compareBody(ctx context.Context, r *http.Request, reader io.Reader) APIErrorCode {
	r.Body = http.NoBody
	body, err := io.ReadAll(io.LimitReader(reader, maxComparedBody+1))
	if err != nil {
		return toAPIErrorCode(ctx, err)
	}
	if len(body) > maxComparedBody {
		return ErrEntityTooLarge
	}
	r.Body = comparedBody{bytes.NewReader(body)}
	return ErrNone
}

// compareBodyV2 compares a document with the digests that signature version 2 has signed.
func compareBodyV2(ctx context.Context, r *http.Request) APIErrorCode {
	if _, compared := r.Body.(comparedBody); compared || !hasDigest(r.Header) {
		return ErrNone
	}
	md5, err := etag.FromContentMD5(r.Header)
	if err != nil {
		return ErrInvalidDigest
	}
	reader, err := hash.NewReader(ctx, r.Body, -1, md5.String(), "", -1)
	if err != nil {
		return toAPIErrorCode(ctx, err)
	}
	return compareBody(ctx, r, reader)
}

// untarVerified is untar for an upload. An archive with a digest in its headers is read to its end first,
// so that no member of an altered archive is stored.
func untarVerified(ctx context.Context, r *http.Request, archive io.Reader, put func(io.Reader, os.FileInfo, string) error, o untarOptions) error {
	if hasDigest(r.Header) || len(getContentSha256Cksum(r, serviceS3)) == len(emptySHA256) && !skipContentSha256Cksum(r) {
		file, err := spoolFile()
		if err != nil {
			return err
		}
		defer file.Close()
		// The members may have to be encrypted at rest, so the file gets a key that only this request knows.
		key, iv := make([]byte, 32), make([]byte, aes.BlockSize)
		rand.Read(key)
		block, err := aes.NewCipher(key)
		if err != nil {
			return err
		}
		size, err := io.Copy(cipher.StreamWriter{S: cipher.NewCTR(block, iv), W: file}, archive)
		if isSysErrNoSpace(err) {
			return StorageFull{}
		} else if err != nil {
			return err
		}
		archive = cipher.StreamReader{S: cipher.NewCTR(block, iv), R: io.NewSectionReader(file, 0, size)}
	}
	if err := untar(ctx, archive, put, o); err != nil {
		return err
	}
	// Padding and a trailer follow the last member. Only after them are the checksum and the ETag known.
	_, err := io.Copy(io.Discard, archive)
	return err
}

// spoolFile creates a file without a name on this node's drive with the most room.
func spoolFile() (*os.File, error) {
	globalLocalDrivesMu.RLock()
	drives := cloneDrives(globalLocalDrivesMap)
	globalLocalDrivesMu.RUnlock()
	free := map[string]uint64{}
	for _, drive := range drives {
		if drive == nil || !drive.IsOnline() {
			continue
		}
		if info, err := disk.GetInfo(drive.Endpoint().Path, false); err == nil {
			free[drive.Endpoint().Path] = info.Free
		}
	}
	var failure error = InsufficientWriteQuorum{}
	for _, path := range slices.SortedFunc(maps.Keys(free), func(a, b string) int { return cmp.Compare(free[b], free[a]) }) {
		file, err := os.CreateTemp(filepath.Join(path, minioMetaTmpBucket), "archive")
		if err == nil {
			os.Remove(file.Name())
			return file, nil
		}
		if isSysErrNoSpace(err) {
			failure = StorageFull{}
		}
	}
	return nil, failure
}
