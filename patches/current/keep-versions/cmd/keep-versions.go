// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio/internal/bucket/lifecycle"
	"github.com/minio/minio/internal/config"
	"github.com/minio/pkg/v3/env"
)

// keepVersions is set on a backup site, which does not trust its replication sources.
// They choose the ID and the time of each version, and could destroy another version with either.
var keepVersions bool

// defaultLifecycle applies to each bucket of a backup site that has no rules. A source can create buckets, but no rule.
var defaultLifecycle *lifecycle.Lifecycle

const defaultLifecycleXML = `<LifecycleConfiguration><Rule><ID>MINIO_KEEP_VERSIONS_DAYS</ID><Status>Enabled</Status><Filter/>
<NoncurrentVersionExpiration><NoncurrentDays>%d</NoncurrentDays><NewerNoncurrentVersions>3</NewerNoncurrentVersions></NoncurrentVersionExpiration>
<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration></Rule></LifecycleConfiguration>`

func loadKeepVersions() (err error) {
	if keepVersions, err = config.ParseBool(env.Get("MINIO_KEEP_VERSIONS", config.EnableOff)); err != nil {
		return err
	}
	written := env.Get("MINIO_KEEP_VERSIONS_DAYS", "")
	if written == "" {
		return nil
	}
	days, err := strconv.Atoi(written)
	if err != nil || days < 1 || days > 36500 || !keepVersions {
		return fmt.Errorf("MINIO_KEEP_VERSIONS_DAYS is %q: give 1 to 36500 days, and set MINIO_KEEP_VERSIONS=on", written)
	}
	defaultLifecycle, err = lifecycle.ParseLifecycleConfig(strings.NewReader(fmt.Sprintf(defaultLifecycleXML, days)))
	return err
}

// admitVersion fails if a write would replace a version, and else dates its arrival in meta. The caller holds the key's lock.
func admitVersion(ctx context.Context, bucket, object, versionID string, meta map[string]string, opts ObjectOptions) error {
	if !keepVersions || opts.DataMovement || isMinioMetaBucketName(bucket) {
		return nil
	}
	key, versionID := decodeDirObject(object), cmp.Or(versionID, nullVersionID)
	if versionID == nullVersionID && (key != object || !globalBucketVersioningSys.PrefixEnabled(bucket, key)) {
		return nil // Folder markers and unversioned keys have no history.
	}
	stored, err := newObjectLayerFn().GetObjectInfo(ctx, bucket, key, ObjectOptions{VersionID: versionID, NoLock: true})
	switch {
	case isErrObjectNotFound(err) || isErrVersionNotFound(err):
		setStamp(meta, ReplicaTimestamp, UTCNow())
		return nil
	case err == nil && isReplicaWrite(meta) && sameMillisecond(stored.ModTime, opts.MTime):
		return cmp.Or[error](updateResentReplica(ctx, newObjectLayerFn(), stored, meta, opts), PreConditionFailed{})
	case err == nil || isErrMethodNotAllowed(err):
		return PreConditionFailed{} // A source takes this for a version that has already arrived.
	}
	return err
}

// guardDelete lets a replicated delete marker fail if its ID exists, whatever the account may do.
func guardDelete(opts *ObjectOptions, r *http.Request) {
	if keepVersions && bringsMarker(r) && opts.VersionID != "" {
		opts.CheckPrecondFn, opts.HasIfMatch = func(ObjectInfo) bool { return true }, false
	} else if keepVersions {
		opts.MTime = time.Time{}
	}
}

// supersededAt returns when the version below this one became noncurrent.
func supersededAt(successor FileInfo) time.Time {
	if arrived := successor.ReplicationState.ReplicaTimeStamp; keepVersions && arrived.After(successor.ModTime) {
		return arrived
	}
	return successor.ModTime
}
