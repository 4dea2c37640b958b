// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A replica, a part and a restored version bring what a cluster has stored, not what a client has asked for.
// Several requests lead to the same object, and such a write is allowed if one of them is.

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	sse "github.com/minio/minio/internal/bucket/encryption"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/config/storageclass"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/kms"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// retaggedHeader says that a replica's tags are no longer those of its upload.
const retaggedHeader = "X-Minio-Source-Retagged"

// A reading turns a write into another one that stores the same object. It returns false if the writer lacks a permission for that.
type reading func(writer, *objectWrite) bool

// tryReadings checks the write as it is, and then with each combination of the readings.
func (by writer) tryReadings(write objectWrite, readings []reading) APIErrorCode {
	if len(readings) == 0 {
		return by.checkWrite(write)
	}
	code := by.tryReadings(write, readings[1:])
	if code != ErrAccessDenied {
		return code
	}
	if write.header = write.header.Clone(); !readings[0](by, &write) {
		return code
	}
	return by.tryReadings(write, readings[1:])
}

func withHeader(name, value string) reading {
	return func(_ writer, write *objectWrite) bool {
		write.header.Set(name, value)
		return value != ""
	}
}

func withoutHeaders(names ...string) reading {
	return func(_ writer, write *objectWrite) bool {
		for _, name := range names {
			write.header.Del(name)
		}
		return true
	}
}

var withoutEncryption = withoutHeaders(xhttp.AmzServerSideEncryption, xhttp.AmzServerSideEncryptionKmsID)

// originalReadings leave out what the bucket gives an upload anyway, and count the days of a retention from the time when it was set.
// A replica is older than its arrival, so it can have less than the default retention left.
func originalReadings(write objectWrite, retained time.Time, replica bool) (readings []reading) {
	if write.meta[xhttp.AmzStorageClass] == storageclass.STANDARD {
		readings = append(readings, withoutHeaders(xhttp.AmzStorageClass))
	}
	if kind, key := encryptionOf(write.header); kind != "" {
		if usualKind, usualKey := encryptionOf(defaultEncryption(write.bucket)); kind == usualKind && (key == usualKey || hasOneKey()) {
			readings = append(readings, withoutEncryption)
		}
		if key != "" && key == GlobalKMS.DefaultKey {
			readings = append(readings, withoutHeaders(xhttp.AmzServerSideEncryptionKmsID))
		}
	}
	retention := retentionOf(write.header)
	if !retention.Mode.Valid() {
		return readings
	}
	if now := time.Now(); retained.IsZero() || retained.After(now) {
		retained = now
	}
	if usual, err := globalBucketObjectLockSys.Get(write.bucket); err == nil && usual.Validity > 0 && usual.Mode == retention.Mode {
		if excess := retention.RetainUntilDate.Sub(retained.Add(usual.Validity)); excess <= globalMaxSkewTime && (replica || excess >= -globalMaxSkewTime) {
			readings = append(readings, withoutHeaders(xhttp.AmzObjectLockMode, xhttp.AmzObjectLockRetainUntilDate))
		}
	}
	return append(readings, func(_ writer, write *objectWrite) bool {
		write.retained = retained
		return true
	})
}

// replicaReadings are for a version that has lived on another site.
func replicaReadings(header http.Header, retagged bool) (readings []reading) {
	if hasOneKey() && header.Get(xhttp.AmzServerSideEncryption) == xhttp.AmzEncryptionKMS {
		// It gets this site's only key, whatever the other site calls its own.
		readings = append(readings, func(_ writer, write *objectWrite) bool {
			write.undecided = slices.Concat(write.undecided, policy.ConditionKeys{condition.S3XAmzServerSideEncryptionAwsKmsKeyID})
			return true
		})
	}
	if retagged {
		readings = append(readings, asRetagged)
	}
	return readings
}

// asRetagged reads a write as an upload with other tags, and a change to these.
func asRetagged(by writer, write *objectWrite) bool {
	write.undecided = slices.Concat(write.undecided, tagKeys)
	args := by.args(policy.PutObjectTaggingAction, write.bucket, write.key+"*", by.conditions(write.header))
	args.Below = true // The earlier tags are unknown, so each Deny that depends on them applies.
	return by.mayRetag(args)
}

// mayRetag is for a writer whose permission includes the tags, unless a Deny forbids the change.
func (by writer) mayRetag(args policy.Args) bool {
	if args.DenyOnly, args.Included = true, true; by.may(args) {
		return true
	}
	args.Action = policy.DeleteObjectTaggingAction
	return len(args.ConditionValues["RequestObjectTagKeys"]) == 0 && by.may(args)
}

// noteRetagged is for the source of a replica.
func noteRetagged(opts minio.PutObjectOptions, version ObjectInfo) {
	if stampOf(version.UserDefined, TaggingTimestamp).After(version.ModTime) {
		opts.UserMetadata[retaggedHeader] = "true"
	}
}

func isReplicaHeader(header http.Header) bool {
	return header.Get(xhttp.AmzBucketReplicationStatus) == replication.Replica.String()
}

func hasOneKey() bool { return GlobalKMS != nil && GlobalKMS.Type == kms.Builtin }

// defaultEncryption returns the headers that an upload gets if it has none.
func defaultEncryption(bucket string) http.Header {
	header := http.Header{}
	config, _ := globalBucketSSEConfigSys.Get(bucket)
	config.Apply(header, sse.ApplyOptions{AutoEncrypt: globalAutoEncryption})
	return header
}

func encryptionOf(header http.Header) (kind, key string) {
	if kind = header.Get(xhttp.AmzServerSideEncryption); kind == xhttp.AmzEncryptionKMS && GlobalKMS != nil {
		key = cmp.Or(strings.TrimPrefix(header.Get(xhttp.AmzServerSideEncryptionKmsID), crypto.ARNPrefix), GlobalKMS.DefaultKey)
	}
	return kind, key
}

// retentionOf also returns a retention that has ended.
func retentionOf(header http.Header) objectlock.ObjectRetention {
	return objectlock.GetObjectRetentionMeta(map[string]string{
		strings.ToLower(xhttp.AmzObjectLockMode):            header.Get(xhttp.AmzObjectLockMode),
		strings.ToLower(xhttp.AmzObjectLockRetainUntilDate): header.Get(xhttp.AmzObjectLockRetainUntilDate),
	})
}
