// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strconv"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

const (
	// ciphertextHeader asks for an SSE-C version as it is stored. In the response, it has the part's number.
	ciphertextHeader = "X-Minio-Ciphertext"
	// A proxy limits the size of all headers. The checksums of some hundred parts fit.
	sealedChecksumLimit = 1536
)

var errNoSuchPart = errors.New("no such part")

// piece is a whole version, the part at this position from 1, or a range.
type piece struct {
	part int
	span *HTTPRangeSpec
}

type versionSource interface {
	get(ctx context.Context, key, versionID string, wanted piece) (download, error)
}

type retrievalReplica struct {
	Endpoint, Bucket, AccessKey, SecretKey string

	client *minio.Core
}

func (s *retrievalReplica) connect() error {
	if s == nil {
		return errInvalidArgument
	}
	address, err := url.Parse(s.Endpoint)
	if err != nil {
		return err
	}
	s.client, err = minio.NewCore(address.Host, &minio.Options{
		Creds: credentials.NewStaticV4(s.AccessKey, s.SecretKey, ""), Secure: address.Scheme == "https",
		Transport: getRemoteInstanceTransport(), MaxRetries: 4,
	})
	return err
}

func (s *retrievalReplica) is(target *TargetClient) bool {
	return s.Bucket == target.Bucket && s.client.EndpointURL().Host == target.EndpointURL().Host
}

func (s *retrievalReplica) get(ctx context.Context, key, versionID string, wanted piece) (got download, err error) {
	opts := minio.GetObjectOptions{VersionID: versionID, PartNumber: wanted.part, Checksum: true}
	opts.Internal.ReplicationProxyRequest = "false"
	opts.Set(xhttp.AmzTagDirective, accessDirective)
	opts.Set(ciphertextHeader, "true")
	if span := wanted.span; span != nil {
		opts.Set(xhttp.Range, fmt.Sprintf("bytes=%d-%d", span.Start, span.End))
	}
	if got.body, _, got.header, err = s.client.GetObject(ctx, s.Bucket, key, opts); err == nil {
		got.body = namedReader{got.body, s.Endpoint}
		return got, nil
	}
	switch answer := minio.ToErrorResponse(err); {
	case answer.StatusCode == http.StatusRequestedRangeNotSatisfiable && wanted.part > 1:
		return got, errNoSuchPart
	case answer.Message == errorCodes[ErrSSEEncryptedObject].Description:
		return got, fmt.Errorf("it has SSE-C, and %s is too old to send that: update that site", s.Endpoint)
	}
	return got, fmt.Errorf("%s: %w", s.Endpoint, err)
}

// namedReader says in its errors which site has failed.
type namedReader struct {
	io.ReadCloser
	site string
}

func (r namedReader) Read(p []byte) (int, error) {
	n, err := r.ReadCloser.Read(p)
	if err != nil && err != io.EOF {
		err = fmt.Errorf("%s cannot read it to its end: %v", r.site, err)
	}
	return n, err
}

// ownVersions gives the bucket's versions in the form in which a replica sends its own.
type ownVersions struct {
	store  ObjectLayer
	bucket string
}

// get holds no lock, because its caller takes the key's write lock before it closes the download.
func (s ownVersions) get(ctx context.Context, key, versionID string, wanted piece) (got download, err error) {
	info, err := s.store.GetObjectInfo(ctx, s.bucket, key, ObjectOptions{VersionID: versionID})
	if err != nil {
		return got, err
	}
	sealed, size := crypto.SSEC.IsEncrypted(info.UserDefined), info.Size
	if sealed && info.IsCompressed() {
		return got, errCompressedSSEC
	}
	header := responseHeader{}
	if err = setObjectHeaders(ctx, header, info, nil, ObjectOptions{Tagging: true}); err != nil {
		return got, err
	}
	got.header = http.Header{}
	for name, values := range header {
		got.header[http.CanonicalHeaderKey(name)] = values
	}
	if sealed {
		describeCiphertext(got.header, info)
	} else if size, err = describePlaintext(got.header, info); err != nil {
		return got, err
	}

	if wanted.part > max(len(info.Parts), 1) {
		return got, errNoSuchPart
	}
	if wanted.part > 0 && size > 0 {
		wanted.span = &HTTPRangeSpec{End: -1}
		for _, part := range info.Parts[:wanted.part] {
			length := cmp.Or(max(part.ActualSize, 0), part.Size)
			if sealed {
				length = part.Size
				got.header.Set(ciphertextHeader, strconv.Itoa(part.Number))
			}
			wanted.span.Start, wanted.span.End = wanted.span.End+1, wanted.span.End+length
		}
	}
	if _, size, err = wanted.span.GetOffsetLength(size); err != nil {
		return got, err
	}
	got.header.Set(xhttp.ContentLength, strconv.FormatInt(size, 10))
	reader, err := s.store.GetObjectNInfo(ctx, s.bucket, key, wanted.span, http.Header{}, ObjectOptions{VersionID: versionID, NoLock: true, NoDecryption: sealed})
	if err != nil {
		return got, err
	}
	got.body = namedReader{reader, "this cluster"}
	return got, nil
}

func describeCiphertext(header http.Header, info ObjectInfo) {
	header.Set(ciphertextHeader, "1")
	for _, name := range []string{crypto.MetaSealedKeySSEC, crypto.MetaAlgorithm, crypto.MetaIV} {
		header.Set(validSSEReplicationHeaders[name], info.UserDefined[name])
	}
	if len(info.Checksum) > 0 && len(info.Checksum) <= sealedChecksumLimit {
		header.Set(ReplicationSsecChecksumHeader, base64.StdEncoding.EncodeToString(info.Checksum))
	}
}

func describePlaintext(header http.Header, info ObjectInfo) (size int64, err error) {
	if kind, encrypted := crypto.IsEncrypted(info.UserDefined); encrypted {
		header.Set(xhttp.ETag, getDecryptedETag(http.Header{}, info, false))
		header.Set(xhttp.AmzServerSideEncryption, xhttp.AmzEncryptionAES)
		if kind == crypto.S3KMS {
			header.Set(xhttp.AmzServerSideEncryption, xhttp.AmzEncryptionKMS)
			header.Set(xhttp.AmzServerSideEncryptionKmsID, info.KMSKeyID())
			header.Set(xhttp.AmzServerSideEncryptionKmsContext, info.UserDefined[crypto.MetaContext])
		}
	}
	checksums, _ := info.decryptChecksums(0, http.Header{})
	for name, value := range checksums {
		header.Set(cmp.Or(hash.NewChecksumType(name, "").Key(), name), value)
	}
	return info.GetActualSize()
}

// responseHeader collects the headers of a response.
type responseHeader http.Header

func (h responseHeader) Header() http.Header       { return http.Header(h) }
func (responseHeader) Write(p []byte) (int, error) { return len(p), nil }
func (responseHeader) WriteHeader(int)             {}

func wantsCiphertext(r *http.Request, version ObjectInfo) bool {
	return r.Header.Get(ciphertextHeader) != "" && crypto.SSEC.IsEncrypted(version.UserDefined)
}

// serveCiphertext answers an authenticated GET. The account needs the permissions with which it could replicate the version.
func serveCiphertext(ctx context.Context, w http.ResponseWriter, r *http.Request, store ObjectLayer, version ObjectInfo, wanted piece) {
	if version.UserTags != "" {
		r.Header.Set(xhttp.AmzObjectTagging, version.UserTags)
	}
	may := func(action policy.Action) bool { return authorizeRequest(ctx, r, action) == ErrNone }
	if !may(policy.GetObjectAction) || !may(policy.ReplicateObjectAction) {
		writeErrorResponse(ctx, w, errorCodes.ToAPIErr(ErrAccessDenied), r.URL)
		return
	}
	got, err := ownVersions{store, version.Bucket}.get(ctx, version.Name, cmp.Or(version.VersionID, nullVersionID), wanted)
	if errors.Is(err, errNoSuchPart) {
		err = InvalidRange{}
	}
	if err != nil {
		writeErrorResponse(ctx, w, toAPIError(ctx, err), r.URL)
		return
	}
	defer got.body.Close()
	for name, action := range map[string]policy.Action{
		objectlock.AmzObjectLockMode: policy.GetObjectRetentionAction, objectlock.AmzObjectLockRetainUntilDate: policy.GetObjectRetentionAction,
		objectlock.AmzObjectLockLegalHold: policy.GetObjectLegalHoldAction, xhttp.AmzObjectTagging: policy.GetObjectTaggingAction,
	} {
		if !may(action) {
			got.header.Del(name)
		}
	}
	maps.Copy(w.Header(), got.header)
	if _, err := io.Copy(w, got.body); err != nil {
		abortResponse(w)
	}
}
