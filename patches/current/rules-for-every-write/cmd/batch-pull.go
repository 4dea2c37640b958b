// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"

	sse "github.com/minio/minio/internal/bucket/encryption"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/etag"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/sio"
)

// pulledWrite gives an object that a batch job pulls the rules of an upload: quota, default retention, default encryption and event.
type pulledWrite struct {
	key   *crypto.ObjectKey // Nil without encryption.
	sseS3 bool
}

// beginPull checks the quota, and adds the metadata of the bucket's retention and encryption to opts.
func beginPull(ctx context.Context, bucket, object string, size int64, multipart bool, opts *ObjectOptions) (pulledWrite, error) {
	if err := enforceBucketQuotaHard(ctx, bucket, size); err != nil {
		return pulledWrite{}, err
	}
	opts.UserDefined = cloneMSS(opts.UserDefined)
	lock, err := globalBucketObjectLockSys.Get(bucket)
	if err != nil {
		return pulledWrite{}, err
	}
	if lock.Validity > 0 && !objectlock.GetObjectRetentionMeta(opts.UserDefined).Mode.Valid() {
		setRetention(opts.UserDefined, lock.Mode, UTCNow().Add(lock.Validity))
	}
	request := (&http.Request{Header: http.Header{}}).WithContext(ctx)
	config, _ := globalBucketSSEConfigSys.Get(bucket)
	config.Apply(request.Header, sse.ApplyOptions{AutoEncrypt: globalAutoEncryption})
	if opts.UserDefined[xhttp.AmzServerSideEncryption] != "" && GlobalKMS != nil && !crypto.Requested(request.Header) {
		request.Header.Set(xhttp.AmzServerSideEncryption, xhttp.AmzEncryptionAES) // It is encrypted at its source.
	}
	crypto.RemoveSSEHeaders(opts.UserDefined)
	if !crypto.Requested(request.Header) {
		return pulledWrite{}, nil
	}
	if err := setEncryptionMetadata(request, bucket, object, opts.UserDefined); err != nil {
		return pulledWrite{}, err
	}
	if multipart {
		opts.UserDefined[crypto.MetaMultipart] = ""
	}
	key, err := decryptObjectMeta(nil, bucket, object, opts.UserDefined)
	if err != nil {
		return pulledWrite{}, err
	}
	return pulledWrite{(*crypto.ObjectKey)(key), crypto.S3.IsRequested(request.Header)}, nil
}

// reader encrypts a part, or the whole object if part is 0.
func (p pulledWrite) reader(ctx context.Context, plain *hash.Reader, part int) (*PutObjReader, error) {
	if p.key == nil {
		return NewPutObjReader(plain), nil
	}
	key := [32]byte(*p.key)
	if part > 0 {
		key = p.key.DerivePartKey(uint32(part))
	}
	encrypted, err := sio.EncryptReader(plain, sio.Config{Key: key[:], MinVersion: sio.Version20})
	if err != nil {
		return nil, err
	}
	info := ObjectInfo{Size: plain.Size()}
	sealed, err := hash.NewReader(ctx, etag.Wrap(encrypted, plain), info.EncryptedSize(), "", "", plain.Size())
	if err != nil {
		return nil, err
	}
	return NewPutObjReader(plain).WithEncryption(sealed, p.key)
}

// partETag returns what a client would get for the ETag of a stored part.
func (p pulledWrite) partETag(stored string) string {
	if p.key == nil {
		return stored
	}
	return tryDecryptETag(p.key[:], stored, p.sseS3)
}

// endPull sends the event. A version that has arrived in an earlier run, and is locked, counts as copied.
func endPull(written ObjectInfo, err error) error {
	if isErrPreconditionFailed(err) {
		return nil
	}
	if err == nil {
		sendEvent(eventArgs{EventName: event.ObjectCreatedPut, BucketName: written.Bucket, Object: written, UserAgent: "Internal: [Batch]", Host: globalLocalNodeName})
	}
	return err
}
