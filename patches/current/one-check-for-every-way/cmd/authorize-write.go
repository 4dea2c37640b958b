// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/minio/minio/internal/amztime"
	"github.com/minio/minio/internal/auth"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/config/storageclass"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// writer is the client behind a write. Several goroutines may use it.
type writer struct {
	cred  auth.Credentials
	owner bool
	// conditions returns the condition values of the client's request, as if it had these headers.
	conditions func(http.Header) map[string][]string
}

func newWriter(r *http.Request, cred auth.Credentials, owner bool) writer {
	request := *r
	return writer{cred, owner, func(header http.Header) map[string][]string {
		judged := request
		judged.Header = header
		return getConditionValues(&judged, "", cred)
	}}
}

// writerOf is for a request whose credentials a handler has looked up.
func writerOf(ctx context.Context, r *http.Request) writer {
	info := logger.GetReqInfo(ctx)
	return newWriter(r, info.Cred, info.Owner)
}

func (by writer) args(action policy.Action, bucket, key string, values map[string][]string) policy.Args {
	return policy.Args{
		AccountName: by.cred.AccessKey, Groups: by.cred.Groups, Claims: by.cred.Claims, IsOwner: by.owner,
		Action: action, BucketName: bucket, ObjectName: key, ConditionValues: values,
	}
}

func (by writer) may(args policy.Args) bool {
	if by.cred.AccessKey != "" {
		return globalIAMSys.IsAllowed(args)
	}
	return globalPolicySys.IsAllowed(policy.BucketPolicyArgs{
		Action: args.Action, BucketName: args.BucketName, ObjectName: args.ObjectName, ConditionValues: args.ConditionValues,
	})
}

// objectWrite is one object as it will be stored, whichever request carries it.
type objectWrite struct {
	bucket, key string
	header      http.Header       // It asks for the lock and the encryption.
	meta        map[string]string // It has the tags and the storage class, whatever the header says about them.
	replica     bool              // It says what only another cluster has to say.
	fanOut      bool
}

// authorizeWrite checks each permission that a write needs. Every way to write an object calls it.
func authorizeWrite(by writer, write objectWrite) APIErrorCode {
	if code := checkEncryption(write.header); code != ErrNone {
		return code
	}
	header := write.header.Clone()
	for _, name := range []string{xhttp.AmzObjectTagging, xhttp.AmzStorageClass} {
		if header.Del(name); write.meta[name] != "" {
			header.Set(name, write.meta[name])
		}
	}
	values := by.conditions(header)
	if write.meta[xhttp.AmzStorageClass] == "" {
		delete(values, xhttp.AmzStorageClass) // It is from a query that this way ignores.
	}

	args := by.args(policy.PutObjectAction, write.bucket, write.key, values)
	if write.fanOut {
		if deniedByBucket(args) {
			return refusal(args.Action, write.bucket)
		}
		args.Action, args.Also = policy.PutObjectFanOutAction, policy.PutObjectAction
	}
	if !by.may(args) {
		return refusal(args.Action, write.bucket)
	}
	// s3:PutObject grants the tags of a new object, unless a Deny forbids tagging.
	if !write.replica && len(values["RequestObjectTagKeys"]) > 0 {
		if args.Also = policy.PutObjectTaggingAction; !by.may(args) {
			return refusal(args.Also, write.bucket)
		}
	}
	if !write.replica {
		values["versionid"] = []string{""} // The lock is for a new version, not for the source of a copy.
	}
	for _, further := range []struct {
		action policy.Action
		needed bool
	}{
		{policy.ReplicateObjectAction, write.replica},
		{policy.PutObjectRetentionAction, header.Get(xhttp.AmzObjectLockMode) != "" || header.Get(xhttp.AmzObjectLockRetainUntilDate) != ""},
		{policy.PutObjectLegalHoldAction, objectlock.IsObjectLockLegalHoldRequested(header)},
	} {
		if further.needed && !by.may(by.args(further.action, write.bucket, write.key, values)) {
			return refusal(further.action, write.bucket)
		}
	}
	return ErrNone
}

// checkEncryption refuses what some ways would store with SSE-S3, although conditions and the client take it for something else.
func checkEncryption(header http.Header) APIErrorCode {
	switch {
	case !crypto.S3.IsRequested(header):
		return ErrNone
	case crypto.SSEC.IsRequested(header):
		return ErrIncompatibleEncryptionMethod
	case !strings.EqualFold(header.Get(xhttp.AmzServerSideEncryption), xhttp.AmzEncryptionAES):
		return ErrInvalidEncryptionMethod
	}
	return ErrNone
}

// authorizeCopy checks what a copy reads besides the data, and what it writes. `stored` is the metadata of the new object.
func authorizeCopy(ctx context.Context, r *http.Request, header http.Header, source ObjectInfo, bucket, key string, stored map[string]string, ontoItself bool) APIErrorCode {
	if !ontoItself {
		if source.UserTags != "" && !isDirectiveReplace(r.Header.Get(xhttp.AmzTagDirective)) && !mayReadTags(ctx, r, source) {
			return ErrAccessDenied
		}
		r = withValues(r, func(values conditionValues) { values.setDefault(condition.S3XAmzStorageClass, storageclass.STANDARD) })
	}
	return authorizeUpload(ctx, r, header, bucket, key, chosenByCopy(r, source, stored, ontoItself))
}

// authorizeUpload is for a request that writes the key of its path. The bucket's default encryption is not yet in the header.
func authorizeUpload(ctx context.Context, r *http.Request, header http.Header, bucket, key string, meta map[string]string) APIErrorCode {
	return authorizeWrite(writerOf(ctx, r), objectWrite{bucket: bucket, key: key, header: header, meta: meta, replica: replicates(r, policy.PutObjectAction)})
}

// chosenByCopy returns the tags and the storage class that a copy brings to its key.
// What a copy onto its own key merely keeps, as a restore of an older version does, is no choice.
func chosenByCopy(r *http.Request, source ObjectInfo, stored map[string]string, ontoItself bool) map[string]string {
	asks := func(name string) bool {
		for parameter := range r.Form {
			if strings.EqualFold(parameter, name) {
				return true
			}
		}
		return r.Header.Get(name) != ""
	}
	chosen := map[string]string{}
	if tags := stored[xhttp.AmzObjectTagging]; !ontoItself || asks(xhttp.AmzObjectTagging) || tags != source.UserTags {
		chosen[xhttp.AmzObjectTagging] = tags
	}
	if class := stored[xhttp.AmzStorageClass]; asks(xhttp.AmzStorageClass) || !ontoItself && class == storageclass.RRS {
		chosen[xhttp.AmzStorageClass] = class
	}
	return chosen
}

// carryLock adds the lock that an object brings along to header, unless header has its own.
// A bucket without object lock takes the object without it, and a retention that has ended is none.
func carryLock(header, brought http.Header, bucket string) {
	if lock, err := globalBucketObjectLockSys.Get(bucket); err == nil && !lock.LockEnabled {
		return
	}
	if hold := brought.Get(xhttp.AmzObjectLockLegalHold); hold != "" && !objectlock.IsObjectLockLegalHoldRequested(header) {
		header.Set(xhttp.AmzObjectLockLegalHold, hold)
	}
	mode, date := brought.Get(xhttp.AmzObjectLockMode), brought.Get(xhttp.AmzObjectLockRetainUntilDate)
	if mode == "" && date == "" || objectlock.IsObjectLockRetentionRequested(header) {
		return
	}
	if until, err := amztime.ISO8601Parse(date); err != nil || until.After(time.Now()) {
		header.Set(xhttp.AmzObjectLockMode, mode)
		header.Set(xhttp.AmzObjectLockRetainUntilDate, date)
	}
}
