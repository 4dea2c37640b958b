// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// lockBypass returns nil if a request may remove a version in spite of a legal hold, or else of GOVERNANCE retention.
type lockBypass func(version ObjectInfo, hold bool) error

// checkRemoval decides whether retention and legal hold allow the removal of a version. Every
// removal passes here under the key's lock, except that of a copy that was moved to another pool.
func checkRemoval(version ObjectInfo, bypass lockBypass) error {
	if version.DeleteMarker {
		return nil // This includes a version whose delete was accepted and awaits replication.
	}
	locked := ObjectLocked{Bucket: version.Bucket, Object: version.Name, VersionID: version.VersionID}
	held := objectlock.GetObjectLegalHoldMeta(version.UserDefined).Status == objectlock.LegalHoldOn
	if held && (bypass == nil || bypass(version, true) != nil) {
		return locked
	}
	retention := objectlock.GetObjectRetentionMeta(version.UserDefined)
	if !retention.Mode.Valid() {
		return nil
	}
	if now, err := objectlock.UTCNowNTP(); err == nil && retention.RetainUntilDate.Before(now) {
		return nil
	}
	if retention.Mode == objectlock.RetGovernance && bypass != nil {
		return bypass(version, false)
	}
	return locked
}

// requestedBypass returns the bypass that a delete request asks for, or nil.
func requestedBypass(ctx context.Context, r *http.Request, replicated bool) lockBypass {
	if !replicated && !objectlock.IsObjectLockGovernanceBypassSet(r.Header) {
		return nil
	}
	var mutex sync.Mutex // The permission check writes to the request.
	return newLockBypass(replicated, func(version ObjectInfo, action policy.Action) bool {
		mutex.Lock()
		defer mutex.Unlock()
		return checkRequestAuthTypeWithVID(ctx, r, action, version.Bucket, version.Name, version.VersionID) == ErrNone
	})
}

// newLockBypass returns the bypass of a replicated delete, or else of a delete with the bypass header.
// A replication source has checked its own locks. It sends neither that header, nor the release
// of a legal hold that the delete has overtaken, but it needs the permissions for them.
func newLockBypass(replicated bool, may func(ObjectInfo, policy.Action) bool) lockBypass {
	return func(version ObjectInfo, hold bool) error {
		var allowed bool
		if hold {
			allowed = replicated && version.ReplicationStatus == replication.Replica && may(version, policy.PutObjectLegalHoldAction)
		} else {
			allowed = may(version, policy.BypassGovernanceRetentionAction)
		}
		if !allowed {
			return errAuthentication
		}
		return nil
	}
}

// liftsGovernance says whether a write comes from a replication source that may shorten a GOVERNANCE retention.
func liftsGovernance(ctx context.Context, r *http.Request, bucket, object string) bool {
	if !mayHaveLocks(bucket) || !replicates(r, policy.PutObjectAction) {
		return false
	}
	by := writerOf(ctx, r)
	return by.may(by.args(policy.BypassGovernanceRetentionAction, bucket, object, by.conditions(r.Header)))
}

// mayHaveLocks says from cached settings whether a removal must read the version first.
func mayHaveLocks(bucket string) bool {
	if isMinioMetaBucketName(bucket) || globalBucketMetadataSys == nil {
		return false
	}
	retention, err := globalBucketObjectLockSys.Get(bucket)
	return err != nil || retention.LockEnabled
}

// removedVersionID returns the version that a delete removes, or "" if it only adds a delete marker.
func removedVersionID(object, versionID string, opts ObjectOptions) string {
	versioned := opts.Versioned
	if opts.PrefixEnabledFn != nil {
		versioned = opts.PrefixEnabledFn(object)
	}
	if versioned {
		return versionID
	}
	return cmp.Or(versionID, nullVersionID)
}

// checkStoredRemoval reads and checks the version that a delete would remove.
func (er *erasureObjects) checkStoredRemoval(ctx context.Context, bucket, object, versionID string, opts ObjectOptions) error {
	id := removedVersionID(object, versionID, opts)
	if id == "" || !mayHaveLocks(bucket) {
		return nil
	}
	opts.VersionID = id
	fi, _, _, err := er.getObjectFileInfo(ctx, bucket, object, opts, false)
	if isErrObjectNotFound(err) || isErrVersionNotFound(err) {
		// A bulk delete reaches the few drives that may have it. With the error it succeeds, and leaves them alone.
		if opts.AnyCopy && slices.ContainsFunc(er.readDriveCopies(ctx, bucket, object, id).sound, func(fi FileInfo) bool {
			return checkRemoval(fi.ToObjectInfo(bucket, object, true), opts.BypassGovernance) != nil
		}) {
			return err
		}
		return nil
	}
	if err != nil {
		return err
	}
	return er.prepareRemoval(ctx, bucket, object, fi.ToObjectInfo(bucket, object, true), opts)
}

// prepareRemoval checks the version that opts names, and saves its copies that have a newer lock.
func (er *erasureObjects) prepareRemoval(ctx context.Context, bucket, object string, version ObjectInfo, opts ObjectOptions) error {
	if err := checkRemoval(version, opts.BypassGovernance); err != nil {
		return err
	}
	return er.saveLockedCopies(ctx, bucket, object, opts.VersionID)
}

// checkDelete checks a single delete. found is the version that the caller has read, if any.
func (er *erasureObjects) checkDelete(ctx context.Context, bucket, object string, found ObjectInfo, opts ObjectOptions) error {
	if opts.VersionID != "" && found.Name != "" {
		return er.prepareRemoval(ctx, bucket, object, found, opts)
	}
	return er.checkStoredRemoval(ctx, bucket, object, opts.VersionID, opts)
}

// checkReplacement fails if new data would replace a locked version. Every commit of data passes here
// under the key's lock. Only a move may write a locked version again, and it verifies its copy.
func checkReplacement(ctx context.Context, bucket, object, versionID string, meta map[string]string, opts ObjectOptions) error {
	if err := checkReplicaGuard(ctx, bucket, object, versionID); err != nil {
		return err
	}
	store := newObjectLayerFn()
	if opts.DataMovement || store == nil {
		return nil
	}
	defer dropFirstTagStamp(meta, opts.MTime)
	z, _ := store.(*erasureServerPools)
	pools, locks := z != nil && !z.SinglePool(), mayHaveLocks(bucket)
	_, encrypted := crypto.IsEncrypted(meta)
	if !locks && (!isReplicaWrite(meta) || opts.MTime.IsZero() || !pools && !encrypted) {
		return nil
	}
	version, err := store.GetObjectInfo(ctx, bucket, decodeDirObject(object), ObjectOptions{VersionID: cmp.Or(versionID, nullVersionID), NoLock: true})
	switch {
	case isErrObjectNotFound(err) || isErrVersionNotFound(err) || isErrMethodNotAllowed(err) || err != nil && !locks:
		return nil
	case err != nil:
		return err
	case locks:
		err = checkRemoval(version, nil)
	}
	resent := sameMillisecond(version.ModTime, opts.MTime)
	if err == nil && resent && isReplicaWrite(meta) {
		keepNewerTags(meta, version)
		if pools {
			// The data may go to another pool. Reads and moves can then prefer the stored copy, so it needs the new tags and lock, too.
			return updateResentReplica(ctx, store, version, meta, opts)
		}
	}
	if err == nil || !resent {
		return err
	}
	if isReplicaWrite(meta) {
		if err := updateResentReplica(ctx, store, version, meta, opts); err != nil {
			return err
		}
	}
	return PreConditionFailed{} // A source takes this for a version that has already arrived.
}

// updateResentReplica takes the tags, retention and legal hold of a version that arrives again.
// A source sends the data with each such change if the ETags differ, as those of encrypted objects can.
func updateResentReplica(ctx context.Context, store ObjectLayer, version ObjectInfo, meta map[string]string, opts ObjectOptions) error {
	// A multipart upload has its times in meta. A value without a time counts as the latest, unless it weakens a lock.
	dated := func(sent time.Time, name string) bool { return !sent.IsZero() || !stampOf(meta, name).IsZero() }
	at := func(sent time.Time, name string) time.Time {
		return cmp.Or(sent, stampOf(meta, name), stampOf(version.UserDefined, name), version.ModTime)
	}
	update := replicaUpdate{
		tags: meta[xhttp.AmzObjectTagging], tagsAt: at(opts.ReplicationSourceTaggingTimestamp, TaggingTimestamp),
		hold: objectlock.GetObjectLegalHoldMeta(meta).Status, holdAt: at(opts.ReplicationSourceLegalholdTimestamp, ObjectLockLegalHoldTimestamp),
		retention: objectlock.GetObjectRetentionMeta(meta), governed: !opts.LiftsGovernance,
	}
	if update.hold == objectlock.LegalHoldOff && !dated(opts.ReplicationSourceLegalholdTimestamp, ObjectLockLegalHoldTimestamp) {
		update.hold = ""
	}
	shortens := update.retention.RetainUntilDate.Before(objectlock.GetObjectRetentionMeta(version.UserDefined).RetainUntilDate.Time)
	// Only with a mode has the handler checked the permission.
	if update.retention.Mode.Valid() && (!shortens || dated(opts.ReplicationSourceRetentionTimestamp, ObjectLockRetentionTimestamp)) {
		update.retentionAt = at(opts.ReplicationSourceRetentionTimestamp, ObjectLockRetentionTimestamp)
	}
	_, err := store.PutObjectMetadata(ctx, version.Bucket, version.Name, ObjectOptions{
		VersionID: cmp.Or(version.VersionID, nullVersionID), NoLock: true,
		EvalMetadataFn: func(stored *ObjectInfo, _ error) (ReplicateDecision, error) {
			update.apply(stored.UserDefined, UTCNow())
			return ReplicateDecision{}, nil
		},
	})
	return err
}

// checkCopiesRemoval fails if any of the copies is locked.
func checkCopiesRemoval(bucket string, copies []storedVersion) error {
	for _, version := range copies {
		if err := checkRemoval(version.ToObjectInfo(bucket, version.Name, true), nil); err != nil {
			return err
		}
	}
	return nil
}

// checkKeyRemoval checks the removal of all versions of a key, except those after until if that is set.
// One locked version protects them all: without the newer ones, it would become current.
func (z *erasureServerPools) checkKeyRemoval(ctx context.Context, bucket, object string, until time.Time) error {
	if !mayHaveLocks(bucket) {
		return nil
	}
	copies, _, err := readKey(ctx, z.setsOf(object), bucket, object)
	if err != nil {
		return err
	}
	return checkCopiesRemoval(bucket, slices.DeleteFunc(copies, func(version storedVersion) bool {
		return !until.IsZero() && version.ModTime.After(until)
	}))
}

// deleteUnprotected is DeleteObjects for the versions that no retention or legal hold protects.
func (er *erasureObjects) deleteUnprotected(ctx context.Context, bucket string, objects []ObjectToDelete, opts ObjectOptions) ([]DeletedObject, []error) {
	if !mayHaveLocks(bucket) {
		return er.DeleteObjects(ctx, bucket, objects, opts)
	}
	checks := errgroup.WithNErrs(len(objects)).WithConcurrency(16)
	for i, object := range objects {
		checks.Go(func() error { return er.checkStoredRemoval(ctx, bucket, object.ObjectName, object.VersionID, opts) }, i)
	}
	deleted, errs := make([]DeletedObject, len(objects)), checks.Wait()
	var allowed []ObjectToDelete
	var positions []int
	for i, object := range objects {
		deleted[i] = DeletedObject{ObjectName: object.ObjectName, VersionID: object.VersionID}
		if errs[i] == nil {
			allowed, positions = append(allowed, object), append(positions, i)
		}
	}
	if len(allowed) > 0 {
		results, failures := er.DeleteObjects(ctx, bucket, allowed, opts)
		for i, position := range positions {
			deleted[position], errs[position] = results[i], failures[i]
		}
	}
	return deleted, errs
}
