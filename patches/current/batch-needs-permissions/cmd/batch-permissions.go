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

	"github.com/minio/minio/internal/auth"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/config/storageclass"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// mayRunBatchJob says whether the caller could do to the local objects what the job does.
func mayRunBatchJob(r *http.Request, cred auth.Credentials, job *BatchJobRequest) bool {
	// The headers and the query of this request say nothing about the objects.
	r = r.Clone(context.Background())
	r.URL.RawQuery, r.Form = "", nil
	maps.DeleteFunc(r.Header, func(name string, _ []string) bool {
		return strings.HasPrefix(name, "X-Amz-") && name != xhttp.AmzContentSha256
	})
	by := newWriter(r, cred, cred.AccessKey == globalActiveCred.AccessKey)
	values := by.conditions(r.Header)
	var undecided policy.ConditionKeys

	mayAll := func(bucket string, prefixes []string, actions ...policy.Action) bool {
		allowed := true
		if len(prefixes) == 0 {
			prefixes = []string{""}
		}
		for _, prefix := range prefixes {
			for _, action := range actions {
				args := by.args(action, bucket, prefix+"*", values)
				args.Below, args.Undecided = true, undecided
				allowed = allowed && by.may(args)
			}
		}
		return allowed
	}
	allowed := true
	require := func(bucket string, prefixes []string, actions ...policy.Action) {
		allowed = allowed && mayAll(bucket, prefixes, actions...)
	}
	if expire := job.Expire; expire != nil {
		require(expire.Bucket, expire.Prefix, policy.DeleteObjectAction, policy.DeleteObjectVersionAction)
		for _, rule := range expire.Rules {
			require(expire.Bucket, expire.Prefix, filterReads(rule.Tags, rule.Metadata)...)
		}
	}
	if rotate := job.KeyRotate; rotate != nil {
		conditionValues(values).addEncryption(rotate.Encryption.header())
		undecided = propertyKeys // A rotation changes only the encryption.
		require(rotate.Bucket, []string{rotate.Prefix}, policy.PutObjectAction)
		undecided = nil
		require(rotate.Bucket, []string{rotate.Prefix}, filterReads(rotate.Flags.Filter.Tags, rotate.Flags.Filter.Metadata)...)
	}
	if copying := job.Replicate; copying != nil && copying.RemoteToLocal() {
		if !mayAll(copying.Target.Bucket, copying.pulledPrefixes(), policy.PutObjectAction) {
			// A job cannot ask for an encryption, so the bucket's default counts.
			conditionValues(values).addEncryption(defaultEncryption(copying.Target.Bucket))
			require(copying.Target.Bucket, copying.pulledPrefixes(), policy.PutObjectAction)
		}
		if versioning, err := globalBucketVersioningSys.Get(copying.Target.Bucket); err != nil || versioning.Enabled() || versioning.Suspended() {
			// The source chooses the IDs and times of the versions, and so which ones are replaced or current.
			require(copying.Target.Bucket, copying.pulledPrefixes(), policy.ReplicateObjectAction)
		}
	} else if copying != nil {
		allowed = allowed && mayListBelow(by, copying.Source.Bucket, copying.Source.Prefix, values)
		require(copying.Source.Bucket, copying.Source.Prefix, policy.GetObjectAction)
		require(copying.Source.Bucket, copying.Source.Prefix, filterReads(copying.Flags.Filter.Tags, copying.Flags.Filter.Metadata)...)
	}
	// An administrator of buckets copies objects as they are, and could change the bucket's policy anyway.
	if copying := job.Replicate; copying != nil && allowed && !by.may(by.args(policy.ImportBucketMetadataAction, "", "", values)) {
		bucket, prefixes := copying.Source.Bucket, copying.Source.Prefix.F()
		actions := []policy.Action{policy.GetObjectAction, policy.GetObjectTaggingAction, policy.GetObjectRetentionAction, policy.GetObjectLegalHoldAction}
		if copying.RemoteToLocal() {
			bucket, prefixes = copying.Target.Bucket, copying.pulledPrefixes()
			actions = []policy.Action{policy.ReplicateObjectAction, policy.DeleteObjectAction, policy.DeleteObjectVersionAction}
		}
		copying.granted = map[string]bool{}
		for _, action := range actions {
			copying.granted[string(action)] = mayAll(bucket, prefixes, action)
		}
		copying.starter = &writer{by.cred, by.owner, func(brought http.Header) map[string][]string {
			maps.Copy(brought, r.Header)
			return by.conditions(brought)
		}}
	}
	return allowed
}

// mayListBelow is for a push, which shows the names of its keys to the target.
func mayListBelow(by writer, bucket string, prefixes []string, values map[string][]string) bool {
	if len(prefixes) == 0 {
		prefixes = []string{""}
	}
	values = maps.Clone(values)
	return !slices.ContainsFunc(prefixes, func(prefix string) bool {
		values["prefix"] = []string{prefix}
		return !by.may(by.args(policy.ListBucketAction, bucket, "", values))
	})
}

// header has the encryption of a rotation as an upload would ask for it.
func (e BatchJobKeyRotateEncryption) header() http.Header {
	if e.Type == ssekms {
		return http.Header{xhttp.AmzServerSideEncryption: {xhttp.AmzEncryptionKMS}, xhttp.AmzServerSideEncryptionKmsID: {e.Key}}
	}
	return http.Header{xhttp.AmzServerSideEncryption: {xhttp.AmzEncryptionAES}}
}

// filterReads returns the permissions for what a filter compares. The counts of a job would give it away.
func filterReads(tags, headers []BatchJobKV) (actions []policy.Action) {
	if len(tags) > 0 {
		actions = append(actions, policy.GetObjectTaggingAction)
	}
	for _, header := range headers {
		switch actions = append(actions, policy.GetObjectAction); {
		case equals(header.Key, xhttp.AmzObjectTagging):
			actions = append(actions, policy.GetObjectTaggingAction)
		case equals(header.Key, xhttp.AmzObjectLockMode, xhttp.AmzObjectLockRetainUntilDate):
			actions = append(actions, policy.GetObjectRetentionAction)
		case equals(header.Key, xhttp.AmzObjectLockLegalHold):
			actions = append(actions, policy.GetObjectLegalHoldAction)
		}
	}
	slices.Sort(actions)
	return slices.Compact(actions)
}

// pulledPrefixes returns the local prefixes below which a job writes.
func (r *BatchJobReplicateV1) pulledPrefixes() []string {
	folder := ""
	if r.Target.Prefix != "" {
		folder = strings.TrimLeft(pathJoin(r.Target.Prefix, SlashSeparator), SlashSeparator)
	}
	if len(r.Source.Prefix) == 0 {
		return []string{folder}
	}
	prefixes := make([]string, len(r.Source.Prefix))
	for i, prefix := range r.Source.Prefix {
		prefixes[i] = folder + strings.TrimLeft(prefix, SlashSeparator)
	}
	return prefixes
}

// checkPulledKey fails for a key that the start of the job has not checked. The source can list whatever it likes.
func (r *BatchJobReplicateV1) checkPulledKey(key string) error {
	for _, prefix := range r.pulledPrefixes() {
		if strings.HasPrefix(strings.TrimLeft(key, SlashSeparator), prefix) {
			return nil
		}
	}
	return PrefixAccessDenied{Bucket: r.Target.Bucket, Object: key}
}

// authorizePull checks what the start of a job cannot know: the tags, the storage class and the lock of a pulled object.
func (r *BatchJobReplicateV1) authorizePull(key string, meta map[string]string) error {
	// The source must not describe how this cluster stores the object.
	maps.DeleteFunc(meta, func(name, _ string) bool { return stringsHasPrefixFold(name, ReservedMetadataPrefixLower) })
	if r.starter == nil {
		return nil
	}
	write := objectWrite{bucket: r.Target.Bucket, key: key, header: http.Header{}, meta: map[string]string{}}
	brought := http.Header{}
	for name, value := range meta {
		brought.Set(name, value)
		if equals(name, xhttp.AmzStorageClass) && value == storageclass.RRS {
			write.meta[xhttp.AmzStorageClass] = value
		}
	}
	if tags := meta[xhttp.AmzObjectTagging]; tags != "" {
		write.meta[xhttp.AmzObjectTagging] = tags
	}
	carryLock(write.header, brought, write.bucket)
	if len(write.header)+len(write.meta) == 0 {
		return nil
	}
	maps.Copy(write.header, defaultEncryption(write.bucket))
	write.readings = []reading{withoutEncryption}
	if authorizeWrite(*r.starter, write) != ErrNone {
		return PrefixAccessDenied{Bucket: write.bucket, Object: key}
	}
	return nil
}

// authorizeVersion checks the actions for one local version, with its ID and its tags.
func (r *BatchJobReplicateV1) authorizeVersion(version ObjectInfo, actions ...policy.Action) error {
	if r.starter == nil {
		return nil
	}
	values := r.starter.conditions(http.Header{})
	conditionValues(values).addStoredTags(version.UserTags)
	if version.VersionID != "" {
		values["versionid"] = []string{version.VersionID}
	}
	for _, action := range actions {
		allowed := r.starter.may(r.starter.args(action, version.Bucket, version.Name, values))
		if r.starter.cred.IsExpired() {
			allowed = r.granted[string(action)]
		}
		if !allowed {
			return PrefixAccessDenied{Bucket: version.Bucket, Object: version.Name}
		}
	}
	return nil
}

// authorizePush checks what the start of a job cannot know: the tags and the lock that leave with a version.
func (r *BatchJobReplicateV1) authorizePush(version ObjectInfo) error {
	actions := []policy.Action{policy.GetObjectAction}
	if version.UserTags != "" {
		actions = append(actions, policy.GetObjectTaggingAction)
	}
	if objectlock.GetObjectRetentionMeta(version.UserDefined).Mode.Valid() {
		actions = append(actions, policy.GetObjectRetentionAction)
	}
	if objectlock.GetObjectLegalHoldMeta(version.UserDefined).Status.Valid() {
		actions = append(actions, policy.GetObjectLegalHoldAction)
	}
	return r.authorizeVersion(version, actions...)
}

// authorizePlace checks what a listed version does to the stored ones of its key, if it gets this ID.
// A source can list IDs, delete markers and future times also for a bucket without versioning.
func (r *BatchJobReplicateV1) authorizePlace(listed ObjectInfo, key, id string, stored []ObjectInfo) error {
	bucket := r.Target.Bucket
	var actions []policy.Action
	if listed.DeleteMarker || cmp.Or(id, nullVersionID) != nullVersionID || time.Until(listed.ModTime) > globalMaxSkewTime ||
		globalBucketVersioningSys.Enabled(bucket) || globalBucketVersioningSys.Suspended(bucket) {
		actions = append(actions, policy.ReplicateObjectAction)
	}
	if listed.DeleteMarker {
		actions = append(actions, policy.DeleteObjectAction)
	}
	place := ObjectInfo{Bucket: bucket, Name: key}
	if at := indexOfVersion(stored, id); at >= 0 && !stored[at].DeleteMarker {
		place.UserTags = stored[at].UserTags
		if listed.DeleteMarker {
			actions = append(actions, policy.DeleteObjectVersionAction)
		}
	}
	return r.authorizeVersion(place, actions...)
}
