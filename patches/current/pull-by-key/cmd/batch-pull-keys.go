// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio/internal/config/storageclass"
	xhttp "github.com/minio/minio/internal/http"
)

const (
	// A pull waits for the network and for drives, not for CPUs.
	leastPullWorkers = 16
	pullHeartbeat    = 5 * time.Second
)

var (
	errPullMarkerFailed = errors.New("not copied, because its delete marker has failed")
	errPullLacksTags    = errors.New("the source does not list the object's tags: its account needs s3:GetObjectTagging")
)

// pullKey copies the listed versions of one key, newest first, so that no older one is served meanwhile.
// It reports the result of each version to done.
func (r *BatchJobReplicateV1) pullKey(ctx context.Context, api ObjectLayer, source *minio.Core, listed []ObjectInfo, done func(ObjectInfo, error)) {
	key := listed[0].Name
	if r.Target.Prefix != "" {
		key = pathJoin(r.Target.Prefix, key)
	}
	stored, blocked := storedVersions(ctx, api, r.Target.Bucket, key)
	// Below a prefix, "/a" and "b/../a" would become "a".
	blocked = cmp.Or(checkPutObjectArgs(ctx, r.Target.Bucket, listed[0].Name), checkNewKey(r.Target.Bucket, key, ObjectOptions{}), r.checkPulledKey(key), blocked)
	separateTimes(listed, stored)
	for _, version := range listed {
		err := blocked
		if id, due := r.placeVersion(version, key, stored); err == nil && due {
			if err = cmp.Or(r.authorizePlace(version, key, id, stored), checkPulledSlash(version, id, stored)); err == nil {
				err = r.pullVersion(ctx, api, source, version, id)
			}
		}
		if version.DeleteMarker && err != nil {
			blocked = cmp.Or(blocked, errPullMarkerFailed)
		}
		done(version, err)
	}
}

// checkPulledSlash fails if the source's null version would replace other content that was written with a leading slash.
func checkPulledSlash(listed ObjectInfo, id string, stored []ObjectInfo) error {
	at := indexOfVersion(stored, nullVersionID)
	if cmp.Or(id, nullVersionID) != nullVersionID || at < 0 || stored[at].ETag == listed.ETag {
		return nil
	}
	return withoutSlash.check(stored[at])
}

// pullVersion asks for the tags if only the read shows that there are some. Only MinIO lists them.
func (r *BatchJobReplicateV1) pullVersion(ctx context.Context, api ObjectLayer, source *minio.Core, version ObjectInfo, id string) error {
	err := r.ReplicateFromSource(ctx, api, source, version, id)
	if !errors.Is(err, errPullLacksTags) {
		return err
	}
	held, failure := source.GetObjectTagging(ctx, r.Source.Bucket, version.Name, minio.GetObjectTaggingOptions{VersionID: version.VersionID})
	if failure != nil {
		return err
	}
	version.UserTags = held.String()
	return r.ReplicateFromSource(ctx, api, source, version, id)
}

func storedVersions(ctx context.Context, api ObjectLayer, bucket, key string) (stored []ObjectInfo, err error) {
	pools, ok := api.(*erasureServerPools)
	if !ok {
		return nil, errServerNotInitialized
	}
	key = encodeDirObject(key)
	if err := checkPutObjectArgs(ctx, bucket, key); err != nil {
		return nil, err
	}
	for _, set := range pools.setsFor(bucket, key) {
		versions, err := set.readVersions(ctx, bucket, key)
		if err != nil {
			return nil, err
		}
		for _, fi := range versions {
			if !awaitsPurge(fi) && !fi.TierFreeVersion() {
				stored = append(stored, fi.ToObjectInfo(bucket, key, true))
			}
		}
	}
	return stored, nil
}

// separateTimes keeps the order of versions that a listing dates to the same millisecond.
func separateTimes(listed, stored []ObjectInfo) {
	var older time.Time
	for i, version := range slices.Backward(listed) {
		if at := indexOfVersion(stored, version.VersionID); at >= 0 && sameMillisecond(stored[at].ModTime, version.ModTime) {
			listed[i].ModTime = stored[at].ModTime
		} else if sameMillisecond(older, version.ModTime) {
			listed[i].ModTime = older.Add(time.Nanosecond)
		}
		older = listed[i].ModTime
	}
}

func sameMillisecond(one, other time.Time) bool { return one.UnixMilli() == other.UnixMilli() }

func indexOfVersion(versions []ObjectInfo, id string) int {
	return slices.IndexFunc(versions, func(v ObjectInfo) bool { return cmp.Or(v.VersionID, nullVersionID) == cmp.Or(id, nullVersionID) })
}

// placeVersion returns the ID under which a version is stored, and whether it has to be copied.
func (r *BatchJobReplicateV1) placeVersion(version ObjectInfo, key string, stored []ObjectInfo) (id string, due bool) {
	if r.Source.Type.isMinio() && r.Target.Type.isMinio() {
		id = version.VersionID
	}
	at := indexOfVersion(stored, id)
	isNull := cmp.Or(id, nullVersionID) == nullVersionID
	if !isNull || at < 0 || isDirObject(key) || !globalBucketVersioningSys.PrefixEnabled(r.Target.Bucket, key) {
		return id, true
	}
	// With versioning, the bucket's own null version stays. The source's becomes one more version.
	return mustGetUUID(), !slices.ContainsFunc(stored, func(v ObjectInfo) bool {
		size, _ := v.GetActualSize()
		return sameMillisecond(v.ModTime, version.ModTime) && v.DeleteMarker == version.DeleteMarker && size == version.Size
	})
}

// completeMetadata adds what a listing omits, and removes what describes only the source's storage.
func completeMetadata(meta map[string]string, got minio.ObjectInfo) error {
	if got.UserTagCount > 0 && meta[xhttp.AmzObjectTagging] == "" {
		return errPullLacksTags
	}
	if !got.Expires.IsZero() {
		meta["expires"] = got.Expires.UTC().Format(http.TimeFormat)
	}
	for name, value := range meta {
		if equals(name, xhttp.AmzRestore) || equals(name, xhttp.AmzStorageClass) && !storageclass.IsValid(value) {
			delete(meta, name)
		}
	}
	return nil
}

// partOptions selects the next of `left` parts. An upload can skip part numbers, and is then read in ranges.
func partOptions(ctx context.Context, source *minio.Core, bucket string, version ObjectInfo, number, left int, offset int64, byRange *bool) (minio.GetObjectOptions, error) {
	opts := minio.GetObjectOptions{VersionID: version.VersionID, PartNumber: number}
	if version.Size == 0 {
		return minio.GetObjectOptions{VersionID: version.VersionID}, nil
	}
	if !*byRange {
		_, err := source.StatObject(ctx, bucket, version.Name, opts)
		if *byRange = minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable; err != nil && !*byRange {
			return opts, err
		}
	}
	if !*byRange {
		return opts, nil
	}
	rest := version.Size - offset
	opts.PartNumber = 0
	return opts, opts.SetRange(offset, offset+min(rest, max(globalMinPartSize, ceilFrac(rest, int64(left))))-1)
}

// beat saves the job's status until the returned function is called. Without it, a caller cannot
// tell a job that copies a large object from one whose node has restarted.
func (ri *batchJobInfo) beat(ctx context.Context, api ObjectLayer, job BatchJobRequest) (stop func()) {
	stopping, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stopping:
				return
			case <-time.After(pullHeartbeat):
				batchLogOnceIf(ctx, ri.updateAfter(ctx, api, 0, job), job.ID+"beat")
			}
		}
	}()
	return func() {
		close(stopping)
		<-stopped
	}
}
