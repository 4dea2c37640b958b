// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"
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
		Undecided: args.Undecided,
	})
}

// objectWrite is one object as it will be stored, whichever request carries it.
type objectWrite struct {
	bucket, key string
	header      http.Header       // It asks for the lock and the encryption.
	meta        map[string]string // It has the tags and the storage class, whatever the header says about them.
	replica     bool              // It says what only another cluster has to say.
	fanOut      bool
	dataOnly    bool // Another request has set its tags and its lock, and has needed the permissions for that.

	readings  []reading            // The write is allowed if any choice of them is.
	undecided policy.ConditionKeys // These values are not the writer's choice.
	retained  time.Time            // When its retention was set, unless that is now.
}

var (
	tagKeys       = policy.ConditionKeys{condition.RequestObjectTag, condition.RequestObjectTagKeys}
	inheritedKeys = slices.Concat(tagKeys, policy.ConditionKeys{condition.S3XAmzStorageClass})
	propertyKeys  = slices.Concat(inheritedKeys, policy.ConditionKeys{
		condition.S3ObjectLockMode, condition.S3ObjectLockLegalHold, condition.S3ObjectLockRetainUntilDate, condition.S3ObjectLockRemainingRetentionDays,
	})
	uploadKeys = slices.Concat(propertyKeys, policy.ConditionKeys{
		condition.S3XAmzServerSideEncryption, condition.S3XAmzServerSideEncryptionCustomerAlgorithm, condition.S3XAmzServerSideEncryptionAwsKmsKeyID,
	})
)

// checkedLater returns the condition keys that a handler's first check cannot know. Each of these handlers then calls authorizeWrite.
func checkedLater(r *http.Request, action policy.Action) policy.ConditionKeys {
	handler := handlerOf(r)
	continues := handler == "PutObjectPart" || handler == "CompleteMultipartUpload"
	switch {
	case action == policy.ReplicateObjectAction && continues:
		return slices.Concat(uploadKeys, policy.ConditionKeys{condition.ExistingObjectTag})
	case action != policy.PutObjectAction:
		return nil
	case continues || handler == "CopyObjectPart" || (handler == "PutObject" || handler == "NewMultipartUpload") && replicates(r, action):
		return uploadKeys
	case handler == "PutObjectExtract":
		return propertyKeys
	case handler == "CopyObject":
		return inheritedKeys
	}
	return nil
}

// authorizeWrite checks each permission that a write needs. Every way to write an object calls it.
func authorizeWrite(by writer, write objectWrite) APIErrorCode {
	if code := checkEncryption(write.header); code != ErrNone {
		return code
	}
	write.header = write.header.Clone()
	for _, name := range []string{xhttp.AmzObjectTagging, xhttp.AmzStorageClass} {
		if write.header.Del(name); write.meta[name] != "" {
			write.header.Set(name, write.meta[name])
		}
	}
	if isSSECReplica(write.header) {
		write.header.Set(xhttp.AmzServerSideEncryptionCustomerAlgorithm, xhttp.AmzEncryptionAES)
	}
	return by.tryReadings(write, write.readings)
}

// checkWrite takes all values from the header.
func (by writer) checkWrite(write objectWrite) APIErrorCode {
	header := write.header
	values := by.conditions(header)
	if header.Get(xhttp.AmzStorageClass) == "" {
		delete(values, xhttp.AmzStorageClass) // It is from a query that this way ignores.
	}
	if until := retentionOf(header).RetainUntilDate.Time; !until.IsZero() && !write.retained.IsZero() {
		conditionValues(values).addRetentionDays(write.retained, until)
	}

	args := by.args(policy.PutObjectAction, write.bucket, write.key, values)
	args.Undecided = write.undecided
	if write.dataOnly {
		args.Also = args.Action // It is no change of tags.
	}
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
	if !write.replica && !write.dataOnly && len(values["RequestObjectTagKeys"]) > 0 {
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
		{policy.PutObjectRetentionAction, !write.dataOnly && header.Get(xhttp.AmzObjectLockMode)+header.Get(xhttp.AmzObjectLockRetainUntilDate) != ""},
		{policy.PutObjectLegalHoldAction, !write.dataOnly && objectlock.IsObjectLockLegalHoldRequested(header)},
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
		r = withDefaultClass(r)
	}
	write := writeOf(r, header, bucket, key, chosenByCopy(r, source, stored, ontoItself))
	if ontoItself { // What it keeps can still meet a demand.
		write.readings = append(write.readings,
			withHeader(xhttp.AmzObjectTagging, stored[xhttp.AmzObjectTagging]),
			withHeader(xhttp.AmzStorageClass, cmp.Or(stored[xhttp.AmzStorageClass], storageclass.STANDARD)))
	}
	return authorizeWrite(writerOf(ctx, r), write)
}

func withDefaultClass(r *http.Request) *http.Request {
	return withValues(r, func(values conditionValues) { values.setDefault(condition.S3XAmzStorageClass, storageclass.STANDARD) })
}

// authorizeUpload is for a request that writes the key of its path. The bucket's default encryption is not yet in the header.
func authorizeUpload(ctx context.Context, r *http.Request, header http.Header, bucket, key string, meta map[string]string) APIErrorCode {
	return authorizeWrite(writerOf(ctx, r), writeOf(r, header, bucket, key, meta))
}

func writeOf(r *http.Request, header http.Header, bucket, key string, meta map[string]string) objectWrite {
	write := objectWrite{bucket: bucket, key: key, header: header, meta: meta, replica: replicates(r, policy.PutObjectAction)}
	if isReplicaHeader(header) {
		retained, _ := time.Parse(time.RFC3339Nano, cmp.Or(header.Get(xhttp.MinIOSourceObjectRetentionTimestamp), header.Get(xhttp.MinIOSourceMTime)))
		write.readings = slices.Concat(originalReadings(write, retained, true), replicaReadings(header, header.Get(retaggedHeader) != ""))
	}
	return write
}

// authorizePart checks a part or a completion as the request that has begun its upload, which may be another account's.
func authorizePart(ctx context.Context, r *http.Request, upload MultipartInfo) error {
	meta := upload.UserDefined
	write := storedWrite(r.Header, upload.Bucket, upload.Object, meta)
	write.replica = replicates(r, policy.PutObjectAction)
	write.readings = originalReadings(write, cmp.Or(stampOf(meta, ObjectLockRetentionTimestamp), upload.Initiated), isReplicaWrite(meta))
	if isReplicaWrite(meta) {
		write.readings = append(write.readings, replicaReadings(write.header, write.replica)...)
	}
	if authorizeWrite(writerOf(ctx, withDefaultClass(r)), write) != ErrNone {
		return errAuthentication
	}
	return nil
}

// storedWrite describes the data of an object with this metadata. What the request's header says about the object does not count.
func storedWrite(request http.Header, bucket, key string, meta map[string]string) objectWrite {
	header := request.Clone()
	maps.DeleteFunc(header, func(name string, _ []string) bool {
		return strings.HasPrefix(name, xhttp.AmzServerSideEncryption) || strings.HasPrefix(name, "X-Amz-Object-Lock-") || strings.HasPrefix(name, "X-Minio-Replication-")
	})
	for _, name := range []string{xhttp.AmzObjectLockMode, xhttp.AmzObjectLockRetainUntilDate, xhttp.AmzObjectLockLegalHold} {
		if value := meta[strings.ToLower(name)]; value != "" {
			header.Set(name, value)
		}
	}
	switch kind, _ := crypto.IsEncrypted(meta); kind {
	case crypto.S3:
		header.Set(xhttp.AmzServerSideEncryption, xhttp.AmzEncryptionAES)
	case crypto.S3KMS:
		header.Set(xhttp.AmzServerSideEncryption, xhttp.AmzEncryptionKMS)
		header.Set(xhttp.AmzServerSideEncryptionKmsID, kmsKeyIDFromMetadata(meta))
	case crypto.SSEC:
		header.Set(xhttp.AmzServerSideEncryptionCustomerAlgorithm, xhttp.AmzEncryptionAES)
	}
	return objectWrite{bucket: bucket, key: key, header: header, dataOnly: true, meta: map[string]string{
		xhttp.AmzObjectTagging: meta[xhttp.AmzObjectTagging], xhttp.AmzStorageClass: cmp.Or(meta[xhttp.AmzStorageClass], storageclass.STANDARD),
	}}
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
