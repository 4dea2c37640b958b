// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/minio/minio/internal/bucket/lifecycle"
	"github.com/minio/minio/internal/event"
)

// expiryEffect is what a lifecycle action does to the drives.
type expiryEffect int

const (
	expiryRemoves expiryEffect = iota + 1
	expiryAddsMarker
	expiryEndsRestore
)

// dueExpiry is a lifecycle action that is due for a version.
type dueExpiry struct {
	effect  expiryEffect
	event   lifecycle.Event
	version ObjectInfo
	copies  []storedVersion // The copies that it affects.
}

// dueExpiries evaluates the rules for the copies that readKey returns. versioned is also true if versioning is suspended.
func dueExpiries(rules *lifecycle.Evaluator, copies []storedVersion, versioned bool) (due []dueExpiry, err error) {
	var visible []FileInfo
	byID := make(map[string][]storedVersion, len(copies))
	for _, version := range copies {
		if byID[version.VersionID] == nil {
			visible = append(visible, version.FileInfo)
		}
		byID[version.VersionID] = append(byID[version.VersionID], version)
	}
	// A deleted version looks like a delete marker until its delete is replicated. The one below it is current.
	if current := slices.IndexFunc(visible, func(fi FileInfo) bool { return fi.VersionPurgeStatus().Empty() }); current > 0 {
		visible = visible[current:]
	}
	rankVersions(visible)
	versions, facts := make([]ObjectInfo, len(visible)), make([]lifecycle.ObjectOpts, len(visible))
	for i, fi := range visible {
		versions[i] = fi.ToObjectInfo(fi.Volume, fi.Name, versioned)
		facts[i] = versions[i].ToLifecycleOpts()
		if i > 0 {
			facts[i].SuccessorModTime = supersededAt(visible[i-1])
		}
	}

	events, err := rules.Eval(facts)
	for i, found := range events {
		expiry := dueExpiry{expiryRemoves, found, versions[i], byID[visible[i].VersionID]}
		switch action := found.Action; {
		case !action.Delete(), len(visible) == 1 && markerIsOnItsWay(visible[0]):
			continue
		case action.DeleteAll():
			expiry.copies = copies
		case action.DeleteRestored():
			if visible[i].TransitionStatus != lifecycle.TransitionComplete {
				continue // The local data is the only copy.
			}
			expiry.effect, expiry.copies = expiryEndsRestore, expiry.copies[:1]
		case action == lifecycle.DeleteAction && versioned:
			expiry.effect, expiry.copies = expiryAddsMarker, expiry.copies[:1]
		case action == lifecycle.DeleteAction && visible[i].VersionID != "":
			continue // The bucket has lost its versioning setting.
		}
		due = append(due, expiry)
	}
	return due, err
}

// expiryHides says whether a read must already miss a version for which this delete action is due.
func expiryHides(action lifecycle.Action, read ObjectOptions) bool {
	staysBelowMarker := action == lifecycle.DeleteAction && read.VersionID != "" &&
		(read.Versioned || read.VersionSuspended && read.VersionID != nullVersionID)
	return !staysBelowMarker && !action.DeleteRestored()
}

// readMisses is expiryHides for a version that was read. Its pool takes it for current if the newer ones
// are in another, and what is due for a current version is then not due for it.
func readMisses(ctx context.Context, api ObjectLayer, action lifecycle.Action, version ObjectInfo, read ObjectOptions) bool {
	hides := expiryHides(action, read)
	if z, pooled := api.(*erasureServerPools); !hides || !pooled || z.SinglePool() || read.VersionID == "" || !version.IsLatest {
		return hides
	}
	current, err := api.GetObjectInfo(ctx, version.Bucket, version.Name, ObjectOptions{NoLock: true, NoAuditLog: true})
	return err == nil && current.ModTime.Equal(version.ModTime)
}

// hasExpired says whether reads already miss a current version. If-None-Match must then miss it, too.
func hasExpired(current ObjectInfo) bool {
	rules, err := globalLifecycleSys.Get(current.Bucket)
	if err != nil || !current.IsLatest {
		return false
	}
	retention, err := globalBucketObjectLockSys.Get(current.Bucket)
	action := evalActionFromLifecycle(GlobalContext, *rules, retention, nil, current).Action
	return err == nil && action.Delete() && expiryHides(action, ObjectOptions{})
}

func expiryRules(ctx context.Context, bucket string) (*lifecycle.Evaluator, error) {
	rules, err := globalLifecycleSys.Get(bucket)
	if err != nil {
		return nil, err
	}
	retention, err := globalBucketObjectLockSys.Get(bucket)
	if err != nil {
		return nil, err
	}
	targets, err := getReplicationConfig(ctx, bucket)
	return lifecycle.NewEvaluator(*rules).WithLockRetention(&retention).WithReplicationConfig(targets), err
}

// expireKey applies the expiries that are due for a key, and returns those that succeeded.
func (z *erasureServerPools) expireKey(ctx context.Context, bucket, key string) (done []dueExpiry, err error) {
	object := encodeDirObject(key)
	lock := z.NewNSLock(bucket, object)
	held, err := lock.GetLock(ctx, globalDeleteOperationTimeout)
	if err != nil {
		return nil, err
	}
	defer lock.Unlock(held)
	ctx = held.Context()

	rules, err := expiryRules(ctx, bucket)
	if err != nil {
		return nil, err
	}
	versioning, err := globalBucketVersioningSys.Get(bucket)
	if err != nil {
		return nil, err
	}
	copies, _, err := readKey(ctx, z.setsOf(object), bucket, object)
	if err != nil {
		return nil, err
	}
	due, err := dueExpiries(rules, copies, versioning.Versioned(key))
	if err != nil {
		return nil, err
	}

	var doomed []storedVersion
	for _, expiry := range due {
		if expiry.effect == expiryRemoves {
			done, doomed = append(done, expiry), append(doomed, expiry.copies...)
		}
	}
	if err := removeCopies(ctx, bucket, object, doomed, ObjectOptions{}); err != nil {
		return nil, err
	}
	// The delete marker comes last: with suspended versioning, it takes over the ID of the null version.
	for _, expiry := range slices.Backward(due) {
		stored := expiry.copies[0]
		switch expiry.effect {
		case expiryRemoves:
			continue
		case expiryEndsRestore:
			err = stored.set.deleteObjectVersion(ctx, bucket, object, FileInfo{Name: object, VersionID: stored.VersionID, ExpireRestored: true}, false)
		case expiryAddsMarker:
			expiry.version, err = stored.set.DeleteObject(ctx, bucket, object, ObjectOptions{
				Versioned:        versioning.PrefixEnabled(key),
				VersionSuspended: versioning.PrefixSuspended(key),
			})
		}
		if err != nil {
			return done, err
		}
		done = append(done, expiry)
	}
	return done, nil
}

// expire handles a queued expiry. The queue's entry is only a hint, because it was
// evaluated earlier, without a lock, and often on the metadata of one drive.
func (es *expiryState) expire(bucket, key string, source lcEventSrc) {
	z, ok := es.objAPI.(*erasureServerPools)
	if !ok {
		return
	}
	var timers [lifecycle.ActionCount]func(versions uint64)
	for action := range timers {
		timers[action] = globalScannerMetrics.timeILM(lifecycle.Action(action))
	}
	trace := globalLifecycleSys.trace(ObjectInfo{Bucket: bucket, Name: key})
	done, err := z.expireKey(es.ctx, bucket, key)
	if err != nil && !errors.Is(err, BucketLifecycleNotFound{Bucket: bucket}) {
		ilmLogOnceIf(es.ctx, fmt.Errorf("cannot expire %s/%s: %w", bucket, key, err), "expire-"+bucket)
		trace(ILMExpiry, nil, err)
	}
	tiered := false
	for _, expiry := range done {
		timers[expiry.event.Action](uint64(len(expiry.copies)))
		expiry.announce(es.ctx, source)
		tiered = tiered || slices.ContainsFunc(expiry.copies, func(version storedVersion) bool { return version.TransitionedObjName != "" })
	}
	if tiered {
		es.queueFreeVersions(bucket, encodeDirObject(key))
	}
}

// announce sends the audit entry, the trace and the bucket notification of an applied expiry.
func (e dueExpiry) announce(ctx context.Context, source lcEventSrc) {
	tags := newLifecycleAuditEvent(source, e.event).Tags()
	tags["version-id"] = e.version.VersionID
	auditLogLifecycle(ctx, e.version, ILMExpiry, tags, globalLifecycleSys.trace(e.version))

	notice := eventArgs{BucketName: e.version.Bucket, Object: e.version, Host: globalLocalNodeName, UserAgent: "Internal: [ILM-Expiry]"}
	switch {
	case e.effect == expiryEndsRestore:
		return
	case e.effect == expiryAddsMarker:
		notice.EventName = event.ObjectRemovedDeleteMarkerCreated
	case e.event.Action == lifecycle.DeleteAllVersionsAction:
		notice.EventName = event.ObjectRemovedDeleteAllVersions
	case e.event.Action == lifecycle.DelMarkerDeleteAllVersionsAction:
		notice.EventName = event.ILMDelMarkerExpirationDelete
	default:
		notice.EventName = event.ObjectRemovedDelete
	}
	sendEvent(notice)
}
