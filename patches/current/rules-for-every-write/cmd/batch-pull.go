// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"maps"
	"net/http"
	"strconv"

	"github.com/minio/minio-go/v7"
	sse "github.com/minio/minio/internal/bucket/encryption"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/etag"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/sio"
)

// pulledWrite gives an object that a batch job pulls the rules of an upload: quota, default retention, default encryption, compression and event.
type pulledWrite struct {
	key        *crypto.ObjectKey // Nil without encryption.
	sseS3      bool
	compressed bool
}

// pullRules is what differs between pulled versions.
type pullRules struct {
	encryption http.Header // The headers that choose it. It gets the bucket's default if there are none.
	keepsLocks bool        // It gets no default retention.
	multipart  bool
}

// beginPull checks the quota, and adds the metadata of the bucket's retention and encryption to opts.
func beginPull(ctx context.Context, bucket, object string, source minio.ObjectInfo, rules pullRules, opts *ObjectOptions) (pulledWrite, error) {
	if err := checkQuotaOfKey(ctx, bucket, object, source.Size); err != nil {
		return pulledWrite{}, err
	}
	opts.UserDefined = cloneMSS(opts.UserDefined)
	if err := completeMetadata(opts.UserDefined, source); err != nil {
		return pulledWrite{}, err
	}
	lock, err := globalBucketObjectLockSys.Get(bucket)
	if err != nil {
		return pulledWrite{}, err
	}
	if !lock.LockEnabled {
		maps.DeleteFunc(opts.UserDefined, func(name, _ string) bool { return stringsHasPrefixFold(name, "x-amz-object-lock-") })
	}
	if lock.Validity > 0 && !rules.keepsLocks && !objectlock.GetObjectRetentionMeta(opts.UserDefined).Mode.Valid() {
		setRetention(opts.UserDefined, lock.Mode, UTCNow().Add(lock.Validity))
	}
	if crypto.SSEC.IsRequested(rules.encryption) {
		return pulledWrite{}, nil // It arrives as ciphertext.
	}
	request := (&http.Request{Header: rules.encryption}).WithContext(ctx)
	choosePullEncryption(request.Header, bucket, opts.UserDefined[xhttp.AmzServerSideEncryption])
	crypto.RemoveSSEHeaders(opts.UserDefined)
	request.Header.Set(xhttp.ContentType, source.ContentType)
	compressed := isCompressible(request.Header, object) && source.Size > minCompressibleSize
	if compressed {
		opts.UserDefined[ReservedMetadataPrefix+"compression"] = compressionAlgorithmV2
		opts.UserDefined[ReservedMetadataPrefix+"actual-size"] = strconv.FormatInt(source.Size, 10)
	}
	if !crypto.Requested(request.Header) {
		return pulledWrite{compressed: compressed}, nil
	}
	if err := setEncryptionMetadata(request, bucket, object, opts.UserDefined); err != nil {
		return pulledWrite{}, err
	}
	if rules.multipart {
		opts.UserDefined[crypto.MetaMultipart] = ""
	}
	key, err := decryptObjectMeta(nil, bucket, object, opts.UserDefined)
	if err != nil {
		return pulledWrite{}, err
	}
	return pulledWrite{(*crypto.ObjectKey)(key), crypto.S3.IsRequested(request.Header), compressed}, nil
}

// choosePullEncryption completes the header with the bucket's default, or else with the kind that the version has at its source.
func choosePullEncryption(header http.Header, bucket, atSource string) {
	config, _ := globalBucketSSEConfigSys.Get(bucket)
	config.Apply(header, sse.ApplyOptions{AutoEncrypt: globalAutoEncryption})
	if atSource != "" && GlobalKMS != nil && !crypto.Requested(header) {
		header.Set(xhttp.AmzServerSideEncryption, atSource)
	}
}

// reader compresses and encrypts a part, or the whole object if part is 0. The caller releases it after the write.
func (p pulledWrite) reader(ctx context.Context, plain *hash.Reader, part int, opts *ObjectOptions) (_ *PutObjReader, release func(), err error) {
	release = func() {}
	if p.compressed {
		packed, index := newS2CompressReader(plain, plain.Size(), p.key != nil)
		release, opts.IndexCB = func() { packed.Close() }, index
		if p.key != nil {
			opts.IndexCB = compressionIndexEncrypter(*p.key, index)
		}
		plain, err = hash.NewReader(ctx, etag.Wrap(packed, plain), -1, "", "", plain.Size())
	}
	var stored *PutObjReader
	if err == nil {
		stored, err = p.encrypted(ctx, plain, part)
	}
	if err != nil {
		release()
	}
	return stored, release, err
}

func (p pulledWrite) encrypted(ctx context.Context, plain *hash.Reader, part int) (*PutObjReader, error) {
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
	size := plain.Size()
	if info := (ObjectInfo{Size: size}); !p.compressed {
		size = info.EncryptedSize()
	}
	sealed, err := hash.NewReader(ctx, etag.Wrap(encrypted, plain), size, "", "", plain.ActualSize())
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
