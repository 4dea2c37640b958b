// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// With a key, no file of the server has a readable secret. Both formats below are upstream's, so
// other builds open what is written here.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/config"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/hash"
	"github.com/minio/minio/internal/kms"
	"golang.org/x/sync/errgroup"
)

// saveSecretConfig stores a file with SSE-S3, like the list of tiers. readConfig decrypts it.
func saveSecretConfig(ctx context.Context, store objectIO, name string, content []byte, opts ObjectOptions) error {
	opts.MaxParity = true
	if GlobalKMS == nil {
		return saveConfigWithOpts(ctx, store, name, content, opts)
	}
	info := ObjectInfo{Size: int64(len(content))}
	plain, err := hash.NewReader(ctx, bytes.NewReader(content), info.Size, "", "", info.Size)
	if err != nil {
		return err
	}
	opts.UserDefined = map[string]string{}
	stream, key, err := newEncryptReader(ctx, plain, crypto.S3, "", nil, minioMetaBucket, name, opts.UserDefined, kms.Context{})
	if err != nil {
		return err
	}
	sealed, err := hash.NewReader(ctx, stream, info.EncryptedSize(), "", "", info.EncryptedSize())
	if err != nil {
		return err
	}
	upload, err := NewPutObjReader(plain).WithEncryption(sealed, &key)
	if err == nil {
		_, err = store.PutObject(ctx, minioMetaBucket, name, upload, opts)
	}
	return err
}

// isSecretText says whether a file has secrets, and is read with decryptData.
func isSecretText(name string) bool {
	return name == serverConfigPath || strings.HasPrefix(name, minioConfigHistoryPrefix+SlashSeparator) ||
		strings.HasPrefix(name, iamConfigPrefix+SlashSeparator) && path.Base(name) == iamIdentityFile
}

// isSecretObject says whether a file has secrets, and is read as it comes from readConfig.
func isSecretObject(name string) bool {
	return name == tierConfigPath || path.Dir(name) == batchJobPrefix
}

// exposedText returns the content of a file that is plain and has secrets, or that needs a previous key.
func exposedText(name string, stored []byte) []byte {
	if utf8.Valid(stored) {
		if isSecretText(name) {
			return stored
		}
		return nil
	}
	current := GlobalKMS.CurrentKey()
	if current == nil {
		return nil
	}
	if _, err := config.DecryptBytes(current, stored, textContext(name)); err == nil {
		return nil
	}
	content, _ := decryptData(stored, name) // A load reports a file that no key opens.
	return content
}

func textContext(name string) kms.Context {
	return kms.Context{minioMetaBucket: path.Join(minioMetaBucket, name)}
}

// isExposedObject says whether a file with SSE-S3 is plain, or needs a previous key.
func isExposedObject(name string, metadata map[string]string) bool {
	if !crypto.S3.IsEncrypted(metadata) {
		return true
	}
	current := GlobalKMS.CurrentKey()
	if current == nil {
		return false
	}
	_, err := crypto.S3.UnsealObjectKey(current, metadata, minioMetaBucket, name)
	return err != nil
}

// encryptStoredFile gives a file the current key. It undoes no request that changes or deletes the file meanwhile.
func encryptStoredFile(ctx context.Context, store objectIO, name string) error {
	content, read, err := readStoredConfig(ctx, store, name, ObjectOptions{})
	opts := ObjectOptions{MaxParity: true, HasIfMatch: true, CheckPrecondFn: func(now ObjectInfo) bool { return !now.ModTime.Equal(read.ModTime) }}
	if path.Dir(name) == minioConfigHistoryPrefix {
		// The history is ordered by this time, which HasIfMatch would replace.
		opts.MTime, opts.HasIfMatch = read.ModTime.Add(time.Nanosecond), false
	}
	switch {
	case err != nil:
	case isSecretObject(name):
		if isExposedObject(name, read.UserDefined) {
			err = saveSecretConfig(ctx, store, name, content, opts)
		}
	default:
		if content = exposedText(name, content); content == nil {
			return nil
		}
		if content, err = config.EncryptBytes(GlobalKMS, content, textContext(name)); err == nil {
			err = saveConfigWithOpts(ctx, store, name, content, opts)
		}
	}
	if errors.Is(err, errConfigNotFound) || isErrObjectNotFound(err) || isErrVersionNotFound(err) {
		return nil
	} else if isErrPreconditionFailed(err) {
		return encryptStoredFile(ctx, store, name)
	}
	return err
}

var errTargetsAreCurrent = errors.New("no previous key opens the targets")

// encryptTargets gives the current key to the replication targets of a bucket.
func (b *BucketMetadata) encryptTargets(ctx context.Context) (err error) {
	var metadata map[string]string
	if len(b.BucketTargetsConfigJSON) == 0 || json.Unmarshal(b.BucketTargetsConfigMetaJSON, &metadata) != nil {
		return errTargetsAreCurrent
	}
	bound := kms.Context{b.Name: b.Name, bucketTargetsFile: bucketTargetsFile}
	key, sealed, _, err := crypto.S3.ParseMetadata(metadata)
	if err != nil {
		return errTargetsAreCurrent
	}
	if _, err = GlobalKMS.CurrentKey().Decrypt(ctx, &kms.DecryptRequest{Name: key, Ciphertext: sealed, AssociatedData: bound}); err == nil {
		return errTargetsAreCurrent
	}
	plain, err := decryptBucketMetadata(b.BucketTargetsConfigJSON, b.Name, metadata, bound)
	if err != nil {
		return errTargetsAreCurrent
	}
	b.BucketTargetsConfigJSON, b.BucketTargetsConfigMetaJSON, err = encryptBucketMetadata(ctx, b.Name, plain, bound)
	return err
}

func encryptStoredTargets(ctx context.Context, bucket string) error {
	err := globalBucketMetadataSys.change(ctx, bucket, func(meta *BucketMetadata) error { return meta.encryptTargets(ctx) })
	if errors.Is(err, errTargetsAreCurrent) || isErrBucketNotFound(err) {
		return nil
	}
	return err
}

// encryptStoredFiles goes on after a failure, and returns the first.
func encryptStoredFiles(ctx context.Context, api ObjectLayer) error {
	var files errgroup.Group
	files.SetLimit(8)
	start := func(name string, encrypt func() error) {
		files.Go(func() error {
			if err := encrypt(); err != nil {
				return fmt.Errorf("%s may not have the current encryption key yet: %v", name, err)
			}
			return nil
		})
	}
	replaced := GlobalKMS.CurrentKey() != nil
	for _, folder := range []string{minioConfigPrefix + SlashSeparator, batchJobPrefix + SlashSeparator} {
		for found := range listIAMConfigItems(ctx, api, folder) {
			switch name := folder + found.Item; {
			case found.Err != nil:
				start(name, func() error { return found.Err })
			case isSecretText(name) || isSecretObject(name) || replaced && strings.HasPrefix(name, iamConfigPrefix+SlashSeparator):
				start(name, func() error { return encryptStoredFile(ctx, api, name) })
			}
		}
	}
	if replaced {
		buckets, err := api.ListBuckets(ctx, BucketOptions{NoMetadata: true})
		start(bucketMetaPrefix, func() error { return err })
		for _, bucket := range buckets {
			start("the bucket "+bucket.Name, func() error { return encryptStoredTargets(ctx, bucket.Name) })
		}
	}
	return files.Wait()
}

// encryptOlderSecrets encrypts what was stored before the cluster had its current key. Upstream does
// that only for plain replication targets.
func encryptOlderSecrets(ctx context.Context, api ObjectLayer) {
	if GlobalKMS == nil || !globalEndpoints.FirstLocal() {
		return
	}
	for pause := 5 * time.Second; ; pause = min(2*pause, time.Hour) {
		err := encryptStoredFiles(ctx, api)
		if err == nil {
			return
		} else if pause > time.Minute { // Before that, other nodes may still be starting.
			storageLogOnceIf(ctx, err, "encrypt-older-secrets")
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// targetsDespiteLostKey lets a bucket load whose replication targets were encrypted with another
// static key. Its objects need no key. The stored targets stay until new ones replace them.
func targetsDespiteLostKey(ctx context.Context, bucket string, err error) (*madmin.BucketTargets, error) {
	if GlobalKMS == nil || GlobalKMS.Type != kms.Builtin || !errors.Is(err, kms.ErrDecrypt) && !errors.Is(err, kms.ErrKeyNotFound) {
		return nil, err
	}
	storageLogOnceIf(ctx, fmt.Errorf("the bucket %s does not replicate, because its targets are encrypted with another key", bucket), "targets-"+bucket)
	return &madmin.BucketTargets{}, nil
}
