// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/google/uuid"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/handlers"
	"github.com/minio/pkg/v3/policy"
)

var (
	errNotAsPlanned = errors.New("not stored, because the key would serve another version than the plan says")
	errKeyChanged   = errors.New("a client has changed the key")
)

// stagedVersion has its data on the drives, where no request sees it.
type stagedVersion struct {
	retrievedVersion
	damaged ObjectInfo // The version that it replaces.
	// commit needs the key's lock. discard does nothing after a commit.
	commit  func(held context.Context) (ObjectInfo, error)
	discard func()
	// replicate is nil if all replication targets have it.
	replicate func(context.Context, ObjectInfo)
}

func (v retrievedVersion) validate(replicas int) error {
	if _, err := uuid.Parse(v.ID); err != nil && v.ID != nullVersionID {
		return err
	}
	if v.Marker && v.Time.IsZero() || slices.ContainsFunc(v.Replicas, func(i int) bool { return i < 0 || i >= replicas }) {
		return errInvalidArgument
	}
	return nil
}

// retrieveKey copies the data of all versions first, and then stores them under one hold of the key's lock.
func (job *retrieval) retrieveKey(ctx context.Context, key retrievedKey, stop context.CancelCauseFunc) retrievedResult {
	result := retrievedResult{Stored: []string{}, Failed: map[string]string{}}
	report := func(id string, err error) {
		switch {
		case err == nil:
			result.Stored = append(result.Stored, id)
		case errors.Is(err, errKeyChanged):
			result.Changed = true
		case stopsRetrieval(err):
			stop(err)
		case ctx.Err() == nil:
			result.Failed[id] = err.Error()
		}
	}
	ctx = job.inOnePool(ctx, key)
	var staged []stagedVersion
	for _, version := range key.Versions {
		one, err := job.stage(ctx, key.Key, version)
		if err == nil {
			defer one.discard()
			staged = append(staged, one)
		} else if report(version.ID, err); ctx.Err() != nil || version.ID == key.Serves && !version.Damaged {
			return result
		}
	}
	if len(staged) > 0 {
		if err := job.commitKey(ctx, key, staged, report); err != nil {
			report(staged[0].ID, err)
		}
	}
	return result
}

func (job *retrieval) stage(ctx context.Context, key string, version retrievedVersion) (staged stagedVersion, err error) {
	staged = stagedVersion{retrievedVersion: version, discard: func() {}}
	if err = cmp.Or(ctx.Err(), checkPutObjectArgs(ctx, job.Bucket, key)); err != nil {
		return staged, err
	}
	if version.Marker {
		job.stageMarker(ctx, key, &staged)
		return staged, nil // It can hide only versions that this job may write.
	}
	if version.Damaged {
		staged.damaged, err = job.z.GetObjectInfo(ctx, job.Bucket, key, ObjectOptions{VersionID: version.ID})
		if isMissing(err) || isErrMethodNotAllowed(err) {
			return staged, errKeyChanged
		}
		if staged.damaged.IsRemote() && !job.tierHasLost(ctx, key, version.ID) {
			return staged, errors.New("its tier does not say that the object is gone: check that tier")
		}
		ctx = job.inPoolOf(ctx, key, version.ID)
	}
	var places []versionSource
	if version.Own {
		if err = job.allows(policy.GetObjectAction, key, nil); err != nil {
			return staged, err
		}
		places = append(places, ownVersions{job.z, job.Bucket})
	}
	for _, i := range version.Replicas {
		places = append(places, job.Replicas[i])
	}
	err = errors.New("no site has this version")
	for _, place := range places {
		if err = job.stageData(ctx, key, &staged, place); err == nil || ctx.Err() != nil {
			break
		}
	}
	return staged, err
}

func (job *retrieval) tierHasLost(ctx context.Context, key, id string) bool {
	got, err := ownVersions{job.z, job.Bucket}.get(ctx, key, id, piece{})
	if err == nil {
		got.body.Close()
	}
	var answer minio.ErrorResponse
	return isMissing(err) || errors.As(err, &answer) && answer.StatusCode == http.StatusNotFound
}

func (job *retrieval) stageMarker(ctx context.Context, key string, staged *stagedVersion) {
	marker := FileInfo{Name: encodeDirObject(key), VersionID: staged.ID, ModTime: staged.Time}
	if staged.ID == nullVersionID {
		marker.VersionID = ""
	}
	targets := checkReplicateDelete(ctx, job.Bucket, ObjectToDelete{ObjectV: ObjectV{ObjectName: key}}, ObjectInfo{}, ObjectOptions{Versioned: marker.VersionID != ""}, nil)
	status, pending := job.replicationStatus(staged, targets)
	if pending {
		marker.ReplicationState = ReplicationState{ReplicateDecisionStr: targets.String(), ReplicationStatusInternal: status, Targets: replicationStatusesMap(status)}
		staged.replicate = func(ctx context.Context, _ ObjectInfo) { scheduleMarker(ctx, job.z, job.Bucket, key, marker) }
	}
	staged.commit = func(held context.Context) (ObjectInfo, error) {
		pool, err := job.z.getPoolIdxNoLock(held, job.Bucket, marker.Name, 0)
		if err == nil {
			err = job.z.setsOf(marker.Name)[pool].writeMarker(held, job.Bucket, marker, pending)
		}
		return ObjectInfo{}, toObjectErr(err, job.Bucket, key)
	}
}

// servedBy returns the ID that a GET of the key would return with the added versions, which are in order.
func servedBy(stored []storedVersion, added []stagedVersion) string {
	var id string
	var marker bool
	if len(stored) > 0 {
		id, marker = stored[0].id(), stored[0].Deleted
	}
	if i := slices.IndexFunc(added, func(v stagedVersion) bool { return !v.Damaged }); i >= 0 {
		if top := added[i]; len(stored) == 0 || top.Time.IsZero() || !top.Time.Before(stored[0].ModTime) {
			id, marker = top.ID, top.Marker
		}
	}
	if marker {
		return ""
	}
	return id
}

// visibleVersions returns none for a key whose metadata too few drives can give back.
func (job *retrieval) visibleVersions(ctx context.Context, object, id string) (stored []storedVersion, lost bool, err error) {
	sets := job.z.setsOf(object)
	stored, _, err = readKey(ctx, sets, job.Bucket, object)
	if isErrReadQuorum(err) && !slices.ContainsFunc(sets, func(set *erasureObjects) bool { return !set.lacksData(ctx, job.Bucket, object, id) }) {
		return nil, true, nil
	}
	return slices.DeleteFunc(stored, func(v storedVersion) bool { return awaitsPurge(v.FileInfo) }), false, err
}

func (job *retrieval) commitKey(ctx context.Context, key retrievedKey, staged []stagedVersion, report func(string, error)) error {
	object := encodeDirObject(key.Key)
	lock := job.z.NewNSLock(job.Bucket, object)
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	var written []func()
	defer func() {
		lock.Unlock(held)
		for _, replicate := range written {
			replicate()
		}
	}()

	stored, lost, err := job.visibleVersions(held.Context(), object, staged[0].ID)
	if err != nil {
		return err
	}
	deleted, err := job.z.recordedDeletes(held.Context(), job.Run, job.Bucket, object)
	if err != nil {
		return err
	}
	byID := make(map[string]storedVersion, len(stored))
	for _, version := range slices.Backward(stored) {
		byID[version.id()] = version
	}
	changed := len(stored) == 0 && key.Served && !lost || len(stored) > 0 && stored[0].id() != key.Newest || slices.Contains(deleted, "")
	var due []stagedVersion
	for _, version := range staged {
		now, exists := byID[version.ID]
		_, sourceExists := byID[version.From]
		switch {
		case exists && !version.Damaged:
			report(version.ID, nil) // By an earlier try of this request, or by another restore.
		case version.Damaged && !lost && version.damaged.Name == "":
			report(version.ID, errErasureReadQuorum)
		case slices.Contains(deleted, version.ID) || slices.Contains(deleted, version.From) || version.Own && !version.Marker && !sourceExists,
			version.Damaged && !lost && (!exists || !sameVersionState(version.damaged, now.ToObjectInfo(job.Bucket, object, true))):
			changed = true
			report(version.ID, errKeyChanged)
		default:
			version.Damaged = version.Damaged && !lost
			due = append(due, version)
		}
	}
	before, after := servedBy(stored, nil), servedBy(stored, due)
	switch adds := slices.ContainsFunc(due, func(v stagedVersion) bool { return !v.Damaged }); {
	case len(due) == 0:
		return nil
	case changed && (after != before || adds && !job.History):
		return errKeyChanged
	case !changed && after != key.Serves, before != "" && after == "":
		return errNotAsPlanned
	}

	// Newest first: if the node dies here, the key serves nothing wrong.
	for _, version := range due {
		info, err := version.commit(held.Context())
		if report(version.ID, err); err != nil && !version.Damaged {
			return nil
		}
		if err == nil && version.replicate != nil {
			written = append(written, func() { version.replicate(context.WithoutCancel(ctx), info) })
		}
		if version.ID == after && after != before && !hasExpired(info) {
			job.announce(info, version.Parts > 0)
		}
	}
	return nil
}

func (job *retrieval) announce(served ObjectInfo, multipart bool) {
	name := event.ObjectCreatedPut
	if multipart {
		name = event.ObjectCreatedCompleteMultipartUpload
	}
	served.UserDefined = cloneMSS(served.UserDefined)
	sendEvent(eventArgs{
		EventName: name, BucketName: job.Bucket, Object: served, ReqParams: extractReqParams(job.request),
		UserAgent: job.request.UserAgent(), Host: handlers.GetSourceIP(job.request),
	})
}
