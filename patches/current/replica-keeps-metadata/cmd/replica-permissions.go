// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A source sends the tags, the legal hold and the retention of a stored version together. Each needs its permission only if it changes.

import (
	"maps"
	"net/http"
	"time"

	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// limitUpdate fails if the update changes what the writer may not. It leaves out what is forbidden but equal, so that its time stays, too.
func (by writer) limitUpdate(header http.Header, stored ObjectInfo, u replicaUpdate) (replicaUpdate, error) {
	after := cloneMSS(stored.UserDefined)
	after[xhttp.AmzObjectTagging] = stored.UserTags
	u.apply(after, UTCNow())
	var forbidden bool

	values := by.conditions(header)
	conditionValues(values).addExistingTags(tagsOfText(stored.UserTags))
	if !by.mayRetag(by.args(policy.PutObjectTaggingAction, stored.Bucket, stored.Name, values)) {
		forbidden = !maps.Equal(tagsOfText(after[xhttp.AmzObjectTagging]), tagsOfText(stored.UserTags))
		u.tags, u.tagsAt = stored.UserTags, time.Time{}
	}
	if u.hold.Valid() && !by.may(by.args(policy.PutObjectLegalHoldAction, stored.Bucket, stored.Name, by.conditions(header))) {
		forbidden = forbidden || objectlock.GetObjectLegalHoldMeta(after).Status != objectlock.GetObjectLegalHoldMeta(stored.UserDefined).Status
		u.hold = ""
	}
	if !by.mayRetain(header, stored) {
		u.retention, u.retentionAt = objectlock.GetObjectRetentionMeta(stored.UserDefined), time.Time{}
		forbidden = forbidden || !sameRetention(objectlock.GetObjectRetentionMeta(after), u.retention)
	}
	if forbidden {
		return u, errAuthentication
	}
	return u, nil
}

// checkResentRetention is for data that arrives again. Its retention has passed unchecked if it looks like the bucket's default.
func (by writer) checkResentRetention(header http.Header, stored ObjectInfo) error {
	sent := retentionOf(header)
	if sent.Mode.Valid() && !stored.ModTime.IsZero() && !sameRetention(sent, objectlock.GetObjectRetentionMeta(stored.UserDefined)) && !by.mayRetain(header, stored) {
		return errAuthentication
	}
	return nil
}

// mayRetain counts the days of the header's retention from now, or else from the time when the source has set it.
func (by writer) mayRetain(header http.Header, stored ObjectInfo) bool {
	sent, values := retentionOf(header), conditionValues(by.conditions(header))
	values.addRetention(string(sent.Mode), sent.RetainUntilDate.Time)
	args := by.args(policy.PutObjectRetentionAction, stored.Bucket, stored.Name, values)
	if by.may(args) {
		return true
	}
	set, err := time.Parse(time.RFC3339Nano, header.Get(xhttp.MinIOSourceObjectRetentionTimestamp))
	values.addRetentionDays(set, sent.RetainUntilDate.Time)
	return err == nil && set.Before(time.Now()) && by.may(args)
}

// sameRetention ignores fractions of a second, which a replica's upload lacks.
func sameRetention(one, other objectlock.ObjectRetention) bool {
	return one.Mode == other.Mode && one.RetainUntilDate.Unix() == other.RetainUntilDate.Unix()
}
