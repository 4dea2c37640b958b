// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/amztime"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/handlers"
	xhttp "github.com/minio/minio/internal/http"
)

var errReplicationOvertaken = errors.New("the version has changed since it was queued")

// stampOf returns the time of the last change of tags, retention, legal hold or replication status.
func stampOf(meta map[string]string, name string) time.Time {
	stamp, _ := time.Parse(time.RFC3339Nano, meta[ReservedMetadataPrefixLower+name])
	return stamp
}

func setStamp(meta map[string]string, name string, stamp time.Time) {
	meta[ReservedMetadataPrefixLower+name] = stamp.UTC().Format(time.RFC3339Nano)
}

// advanceStamp dates a change after the last one, whatever this node's clock says. The caller holds the key's lock.
func advanceStamp(meta map[string]string, name string, written time.Time) {
	next := UTCNow()
	for _, last := range []time.Time{written, stampOf(meta, name)} {
		if !next.After(last) {
			next = last.Add(time.Millisecond)
		}
	}
	setStamp(meta, name, next)
}

// keepSourceStamps gives a new replica the source's times of its tags, retention and legal hold. They order
// later changes, and a multipart upload has them only at its start.
func keepSourceStamps(meta map[string]string, opts ObjectOptions) {
	if !isReplicaWrite(meta) {
		return
	}
	if at := opts.ReplicationSourceTaggingTimestamp; !at.IsZero() {
		setStamp(meta, TaggingTimestamp, at)
	}
	if at := opts.ReplicationSourceRetentionTimestamp; !at.IsZero() {
		setStamp(meta, ObjectLockRetentionTimestamp, at)
	}
	if at := opts.ReplicationSourceLegalholdTimestamp; !at.IsZero() {
		setStamp(meta, ObjectLockLegalHoldTimestamp, at)
	}
}

// dropFirstTagStamp leaves a replica whose tags have never changed without a time for them, like its source.
func dropFirstTagStamp(meta map[string]string, written time.Time) {
	if isReplicaWrite(meta) && !written.IsZero() && stampOf(meta, TaggingTimestamp).Equal(written) {
		delete(meta, ReservedMetadataPrefixLower+TaggingTimestamp)
	}
}

// keepNewerTags gives a replica that arrives again the stored tags, if they have changed after its own.
func keepNewerTags(meta map[string]string, stored ObjectInfo) {
	sent, changed := stampOf(meta, TaggingTimestamp), stampOf(stored.UserDefined, TaggingTimestamp)
	if !sent.IsZero() && sent.Before(changed) {
		meta[xhttp.AmzObjectTagging] = stored.UserTags
		setStamp(meta, TaggingTimestamp, changed)
	}
}

// overtaken says whether the result of this task no longer describes the stored version.
func (ri ReplicateObjectInfo) overtaken(stored *ObjectInfo) bool {
	return !stampOf(stored.UserDefined, ReplicationTimestamp).Equal(ri.ReplicationTimestamp) ||
		!ri.ModTime.IsZero() && !ri.ModTime.Equal(stored.ModTime)
}

// replicaUpdate is what a source says about a version that the target already has.
type replicaUpdate struct {
	tags      string
	retention objectlock.ObjectRetention
	hold      objectlock.LegalHoldStatus

	tagsAt, retentionAt, holdAt time.Time

	governed bool // The source lacks the permission to bypass GOVERNANCE.
}

// apply takes each of tags, retention and legal hold unless the stored value is newer.
func (u replicaUpdate) apply(meta map[string]string, now time.Time) {
	if !u.tagsAt.Before(stampOf(meta, TaggingTimestamp)) {
		meta[xhttp.AmzObjectTagging] = u.tags
		setStamp(meta, TaggingTimestamp, u.tagsAt)
	}
	hold := strings.ToLower(xhttp.AmzObjectLockLegalHold)
	if u.hold.Valid() && (meta[hold] == "" || !u.holdAt.Before(stampOf(meta, ObjectLockLegalHoldTimestamp))) {
		meta[hold] = string(u.hold)
		setStamp(meta, ObjectLockLegalHoldTimestamp, u.holdAt)
	}
	if u.replacesRetention(meta, now) {
		longest := objectlock.LongestRetention(meta)
		setRetention(meta, u.retention.Mode, u.retention.RetainUntilDate.Time)
		if (keepVersions || u.governed) && longest.After(now) && longest.After(u.retention.RetainUntilDate.Time) {
			objectlock.GovernUntil(meta, longest)
		}
		setStamp(meta, ObjectLockRetentionTimestamp, u.retentionAt)
	}
}

func (u replicaUpdate) replacesRetention(meta map[string]string, now time.Time) bool {
	stored := objectlock.GetObjectRetentionMeta(meta)
	binding := func(r objectlock.ObjectRetention) bool {
		return r.Mode == objectlock.RetCompliance && r.RetainUntilDate.After(now)
	}
	_, everSet := meta[strings.ToLower(xhttp.AmzObjectLockMode)]
	switch {
	case binding(stored):
		return binding(u.retention) && u.retention.RetainUntilDate.After(stored.RetainUntilDate.Time)
	case binding(u.retention):
		return true
	case (keepVersions || u.governed) && stored.RetainUntilDate.After(now) && u.retention.RetainUntilDate.Before(stored.RetainUntilDate.Time):
		return false // On a backup site, GOVERNANCE binds every source.
	case !everSet: // Other builds drop the retention, and keep its time.
		return u.retention.Mode.Valid()
	}
	return !u.retentionAt.IsZero() && !u.retentionAt.Before(stampOf(meta, ObjectLockRetentionTimestamp))
}

// setRetention clears the retention if the mode is empty.
func setRetention(meta map[string]string, mode objectlock.RetMode, until time.Time) {
	date := ""
	if mode.Valid() {
		date = amztime.ISO8601Format(until.UTC())
	}
	meta[strings.ToLower(xhttp.AmzObjectLockMode)] = string(mode)
	meta[strings.ToLower(xhttp.AmzObjectLockRetainUntilDate)] = date
}

// isReplicaUpdate says whether a copy is that of a version onto itself, by a replication source.
func isReplicaUpdate(r *http.Request, bucket, object string) bool {
	source, versionID := sourceOfCopy(r)
	return source == bucket+SlashSeparator+object && versionID != "" && versionID == canonicalVersion(r.Form.Get(xhttp.VersionID)) && isReplicaHeader(r.Header) &&
		isDirectiveReplace(r.Header.Get(xhttp.AmzTagDirective)) && !isDirectiveReplace(r.Header.Get(xhttp.AmzMetadataDirective))
}

func parseReplicaUpdate(ctx context.Context, r *http.Request, store ObjectLayer, bucket, object string) (u replicaUpdate, code APIErrorCode) {
	sent := func(name string) time.Time {
		stamp, _ := time.Parse(time.RFC3339Nano, r.Header.Get(name))
		return stamp
	}
	u.tags, u.tagsAt = r.Header.Get(xhttp.AmzObjectTagging), sent(xhttp.MinIOSourceTaggingTimestamp)
	if _, err := tags.ParseObjectTags(u.tags); err != nil {
		return u, ErrInvalidRequest
	}
	mode, until, hold, code := checkPutObjectLockAllowed(ctx, r, bucket, object, store.GetObjectInfo)
	u.retention = objectlock.ObjectRetention{Mode: mode, RetainUntilDate: until}
	u.governed = !liftsGovernance(ctx, r, bucket, object)
	u.hold, u.holdAt = hold.Status, sent(xhttp.MinIOSourceObjectLegalHoldTimestamp)
	// A cleared retention arrives as empty headers. Without them, the source may have lost its own.
	if objectlock.IsObjectLockRetentionRequested(r.Header) {
		u.retentionAt = sent(xhttp.MinIOSourceObjectRetentionTimestamp)
	}
	return u, code
}

// updateReplica answers such a copy. It changes only metadata, under the key's lock.
func updateReplica(ctx context.Context, w http.ResponseWriter, r *http.Request, store ObjectLayer, bucket, object, versionID string) {
	update, code := parseReplicaUpdate(ctx, r, store, bucket, object)
	if code != ErrNone {
		writeErrorResponse(ctx, w, errorCodes.ToAPIErr(code), r.URL)
		return
	}
	var written time.Time
	version, err := store.PutObjectMetadata(ctx, bucket, object, ObjectOptions{
		VersionID: versionID,
		EvalMetadataFn: func(stored *ObjectInfo, _ error) (ReplicateDecision, error) {
			if err := writerOf(ctx, r).checkStoredTags(r.Header, *stored); err != nil {
				return ReplicateDecision{}, err
			}
			permitted, err := writerOf(ctx, r).limitUpdate(r.Header, *stored, update)
			if err != nil {
				return ReplicateDecision{}, err
			}
			written = stored.ModTime
			permitted.apply(stored.UserDefined, UTCNow())
			stored.UserDefined[xhttp.AmzBucketReplicationStatus] = replication.Replica.String()
			stored.UserDefined[ReservedMetadataPrefixLower+ReplicaStatus] = replication.Replica.String()
			setStamp(stored.UserDefined, ReplicaTimestamp, UTCNow())
			return ReplicateDecision{}, nil
		},
	})
	if err != nil {
		writeErrorResponse(ctx, w, toAPIError(ctx, err), r.URL)
		return
	}
	version.ModTime, version.ETag = written, getDecryptedETag(r.Header, version, false)
	setPutObjHeaders(w, version, false, r.Header)
	writeSuccessResponseXML(w, encodeResponse(generateCopyObjectResponse(version.ETag, written)))
	sendEvent(eventArgs{
		EventName: event.ObjectCreatedCopy, BucketName: bucket, Object: version, UserAgent: r.UserAgent(),
		ReqParams: extractReqParams(r), RespElements: extractRespElements(w), Host: handlers.GetSourceIP(r),
	})
}
