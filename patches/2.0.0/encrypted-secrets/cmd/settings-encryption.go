// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// With a key, no file of the server has a readable secret. Both formats below are upstream's, so
// other builds open what is written here.

import (
	"bytes"
	"context"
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

// encryptStoredFile rewrites a plain file, unless a request changes or deletes it first.
func encryptStoredFile(ctx context.Context, store objectIO, name string) error {
	content, read, err := readStoredConfig(ctx, store, name, ObjectOptions{})
	opts := ObjectOptions{MaxParity: true, HasIfMatch: true, CheckPrecondFn: func(now ObjectInfo) bool { return !now.ModTime.Equal(read.ModTime) }}
	switch {
	case err != nil:
	case isSecretObject(name) && !crypto.S3.IsEncrypted(read.UserDefined):
		err = saveSecretConfig(ctx, store, name, content, opts)
	case isSecretText(name) && utf8.Valid(content):
		if content, err = config.EncryptBytes(GlobalKMS, content, kms.Context{minioMetaBucket: path.Join(minioMetaBucket, name)}); err == nil {
			err = saveConfigWithOpts(ctx, store, name, content, opts)
		}
	}
	if errors.Is(err, errConfigNotFound) || isErrObjectNotFound(err) || isErrVersionNotFound(err) {
		return nil
	}
	return err
}

func encryptStoredFiles(ctx context.Context, api ObjectLayer) (failure error) {
	for _, folder := range []string{minioConfigPrefix + SlashSeparator, batchJobPrefix + SlashSeparator} {
		for found := range listIAMConfigItems(ctx, api, folder) {
			name, err := folder+found.Item, found.Err
			if err == nil && (isSecretText(name) || isSecretObject(name)) {
				err = encryptStoredFile(ctx, api, name)
			}
			if err != nil {
				failure = fmt.Errorf("%s may not be encrypted yet, and is tried again: %v", name, err)
			}
		}
	}
	return failure
}

// encryptOlderSecrets encrypts what was stored before the cluster had a key. Upstream does that
// only for replication targets.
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
