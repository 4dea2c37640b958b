// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// moveAttempts limits the passes over a key that fails, or that clients keep changing.
const moveAttempts = 5

var errMoveOutdated = errors.New("the object changed while it was moved")

// keyMove moves all versions of one key out of an erasure set. Data is copied without the key's lock,
// so that clients can read. Each commit, and the removal of the source, is checked under the lock.
type keyMove struct {
	z              *erasureServerPools
	source         *erasureObjects
	bucket, object string
	upload         func(ctx context.Context, pool int, bucket string, data *GetObjectReader) error
	trace          func(versionID string) func(size int64, err error)

	intact map[string]bool // Versions whose data in another pool this move has written or read.
	freed  bool            // Whether the source has free versions.

	incomplete []storedVersion // The new copies that a drive lacked at the last check.
}

// replaces says whether other, a copy of the same version ID in another pool, makes the source's copy needless.
func (other storedVersion) replaces(source storedVersion) bool {
	if !other.ModTime.Equal(source.ModTime) {
		return other.ModTime.After(source.ModTime) // A client has overwritten it.
	}
	if other.Deleted || source.Deleted {
		return other.Deleted == source.Deleted
	}
	if other.set.poolIndex < source.set.poolIndex && other.isResent(source) {
		return true // Clients see and change only this copy.
	}
	if etag := extractETag(source.Metadata); other.Size != source.Size || etag != "" && etag != extractETag(other.Metadata) {
		return false
	}
	// Of two equal copies, clients see and change the one in the first pool.
	return other.set.poolIndex < source.set.poolIndex || other.protection() == source.protection()
}

// isResent says whether two copies of one ID and time are separate writes of a replica. Those of an
// encrypted version differ in their sealed keys and ETags, which a move keeps.
func (other storedVersion) isResent(source storedVersion) bool {
	kept, old := other.protection(), source.protection()
	later := func(name string) bool { return stampOf(other.Metadata, name).After(stampOf(source.Metadata, name)) }
	// Earlier builds gave a new lock to only one of the copies.
	if checkRemoval(ObjectInfo{UserDefined: source.Metadata}, nil) != nil && (kept.hold != old.hold && !later(ObjectLockLegalHoldTimestamp) ||
		(kept.mode != old.mode || kept.until != old.until) && !later(ObjectLockRetentionTimestamp)) {
		return false
	}
	return (isReplicaWrite(other.Metadata) || isReplicaWrite(source.Metadata)) && kept.sealedKey != old.sealedKey &&
		logicalSizeOf(other.Metadata, other.Size, other.Parts) == logicalSizeOf(source.Metadata, source.Size, source.Parts)
}

// movingVersion is a version in the source, with its replacement in another pool if there is one.
type movingVersion struct {
	storedVersion
	replacement *storedVersion
	stale       []storedVersion // Earlier copies that lack a client's change, and that the source hides.
}

func (v storedVersion) hasLocalData() bool { return !v.Deleted && !v.IsRemote() }

// pairCopies returns the source's versions, oldest first. An equal copy in a pool that is being removed is no replacement.
func pairCopies(copies []storedVersion, source *erasureObjects, leaving func(pool int) bool) (versions []movingVersion) {
	elsewhere := make(map[string][]storedVersion)
	for _, version := range slices.Backward(copies) {
		if version.set == source {
			versions = append(versions, movingVersion{storedVersion: version})
		} else {
			elsewhere[version.VersionID] = append(elsewhere[version.VersionID], version)
		}
	}
	for i, version := range versions {
		for _, other := range elsewhere[version.VersionID] {
			if other.replaces(version.storedVersion) && (other.ModTime.After(version.ModTime) || !leaving(other.set.poolIndex)) {
				versions[i].replacement = &other
			} else if other.ModTime.Equal(version.ModTime) && other.set.poolIndex > source.poolIndex && other.protection() != version.protection() {
				versions[i].stale = append(versions[i].stale, other)
			}
		}
	}
	return versions
}

// verified says whether a version may be removed from the source.
func (m *keyMove) verified(v movingVersion) bool {
	other := v.replacement
	return other != nil && (other.ModTime.After(v.ModTime) || !other.hasLocalData() || m.intact[v.VersionID])
}

func (m *keyMove) sets() []*erasureObjects {
	sets := m.z.setsOf(m.object)
	sets[m.source.poolIndex] = m.source // Each set has a usage cache under the same name.
	return sets
}

func (m *keyMove) read(ctx context.Context) ([]movingVersion, error) {
	copies, free, err := readKey(ctx, m.sets(), m.bucket, m.object)
	m.freed = slices.ContainsFunc(free, func(version storedVersion) bool { return version.set == m.source })
	return pairCopies(copies, m.source, m.z.IsSuspended), err
}

func (m *keyMove) locked(ctx context.Context, work func(context.Context) error) error {
	lock := m.z.NewNSLock(m.bucket, m.object)
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(held)
	return work(held.Context())
}

// run moves the key, and returns the versions that have left the source.
func (m *keyMove) run(ctx context.Context) (versions []movingVersion, err error) {
	// A second move of this key could write over a copy that a client has changed.
	turn := m.z.NewNSLock(minioMetaBucket, pathJoin("moves", m.bucket, m.object))
	held, err := turn.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return nil, fmt.Errorf("cannot move %s/%s: %w: %w", m.bucket, decodeDirObject(m.object), errMoveOutdated, err)
	}
	defer turn.Unlock(held)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(held.Context(), stop)()

	m.intact = make(map[string]bool)
	versions, _ = m.read(ctx) // A concurrent write can fail this read. finish repeats it under the lock.
	var bytes int64
	for _, version := range versions {
		bytes += logicalSizeOf(version.Metadata, version.Size, version.Parts)
	}
	defer countOnce(m.bucket, bytes)()
	for range moveAttempts {
		copyErr := m.copyData(ctx, versions)
		err = m.locked(ctx, func(ctx context.Context) (err error) {
			versions, err = m.finish(ctx)
			return err
		})
		if err == nil {
			return versions, nil
		}
		if copyErr != nil {
			err = copyErr
		}
		if ctx.Err() != nil || isDataMovementOverWriteErr(err) {
			break
		}
		m.healIncomplete(ctx)
	}
	return nil, fmt.Errorf("cannot move %s/%s: %w", m.bucket, decodeDirObject(m.object), err)
}

func (m *keyMove) open(ctx context.Context, version storedVersion) (*GetObjectReader, error) {
	return version.set.GetObjectNInfo(ctx, m.bucket, m.object, nil, http.Header{},
		ObjectOptions{VersionID: version.id(), NoLock: true, NoDecryption: true, NoAuditLog: true})
}

// readable reads a copy that an earlier, interrupted move has left.
func (m *keyMove) readable(ctx context.Context, version storedVersion) bool {
	data, err := m.open(ctx, version)
	if err != nil {
		return false
	}
	defer data.Close()
	size, err := io.Copy(io.Discard, data)
	return err == nil && size == version.Size
}

func (m *keyMove) copyData(ctx context.Context, versions []movingVersion) error {
	for _, version := range versions {
		switch {
		case m.verified(version):
		case version.replacement != nil && m.readable(ctx, *version.replacement):
			m.intact[version.VersionID] = true
		case version.hasLocalData():
			done := m.trace(version.VersionID)
			err := m.copyVersion(ctx, version.storedVersion)
			done(version.Size, err)
			m.intact[version.VersionID] = err == nil
			if err != nil && !errors.Is(err, errMoveOutdated) && !isErrObjectNotFound(err) && !isErrVersionNotFound(err) {
				return err
			}
		}
	}
	return nil
}

// inlineDataKey marks a version whose data is inside xl.meta. The target pool decides that again.
const inlineDataKey = ReservedMetadataPrefixLower + "inline-data"

type moveCheckKey struct{}

// checkMoveCommit is called under the key's lock, before a write commits.
func checkMoveCommit(ctx context.Context, opts ObjectOptions) error {
	if opts.DataMovement {
		if check, ok := ctx.Value(moveCheckKey{}).(func(context.Context) error); ok {
			return check(ctx)
		}
	}
	return nil
}

func (m *keyMove) copyVersion(ctx context.Context, version storedVersion) error {
	data, err := m.open(ctx, version)
	if err != nil {
		return err
	}
	opened := data.ObjInfo
	data.ObjInfo.UserDefined = cloneMSS(opened.UserDefined)
	data.ObjInfo.UserDefined["etag"] = opened.ETag // An encrypted multipart object would get another.
	delete(data.ObjInfo.UserDefined, inlineDataKey)
	check := func(ctx context.Context) error { return m.checkUnchanged(ctx, version.id(), opened) }
	return m.upload(context.WithValue(ctx, moveCheckKey{}, check), m.source.poolIndex, m.bucket, data)
}

// checkUnchanged fails if a client has deleted, changed or overwritten a version since it was opened.
func (m *keyMove) checkUnchanged(ctx context.Context, id string, opened ObjectInfo) error {
	for _, set := range m.sets() {
		fi, err := set.readOneVersion(ctx, m.bucket, m.object, id)
		if err != nil && !isErrObjectNotFound(err) && !isErrVersionNotFound(err) {
			return err
		}
		if fi.ModTime.After(opened.ModTime) || set == m.source && (err != nil || !sameVersionState(opened, fi.ToObjectInfo(m.bucket, m.object, false))) {
			return errMoveOutdated
		}
		// Clients change the copy in the first pool, so the source must not replace its tags and locks.
		if set.poolIndex < m.source.poolIndex && fi.ModTime.Equal(opened.ModTime) && fi.protection() != (FileInfo{Metadata: metadataToMove(opened)}).protection() {
			return errMoveOutdated
		}
	}
	return nil
}

// sameVersionState compares what clients and lifecycle rules can change in a version.
func sameVersionState(a, b ObjectInfo) bool {
	locks := func(version ObjectInfo) protection { return FileInfo{Metadata: version.UserDefined}.protection() }
	return a.ModTime.Equal(b.ModTime) && a.ETag == b.ETag && a.DeleteMarker == b.DeleteMarker &&
		a.UserTags == b.UserTags && locks(a) == locks(b) && a.TransitionedObject == b.TransitionedObject
}

// finish copies the versions that are only metadata, and empties the source if all versions are verified.
// It returns the versions that it found in the source. The caller holds the key's lock.
func (m *keyMove) finish(ctx context.Context) ([]movingVersion, error) {
	versions, err := m.read(ctx)
	if err != nil {
		return nil, err
	}
	if missing := slices.DeleteFunc(slices.Clone(versions), m.verified); len(missing) > 0 {
		if slices.ContainsFunc(missing, movingVersion.hasLocalData) {
			return versions, errMoveOutdated
		}
		if err = m.copyMetadata(ctx, missing); err != nil {
			return versions, err
		}
		if versions, err = m.read(ctx); err != nil {
			return nil, err
		}
	}

	var moved, released []storedVersion
	for _, version := range versions {
		switch {
		case !m.verified(version):
			return versions, errMoveOutdated
		case version.TransitionedObjName == "" || version.TransitionedObjName == version.replacement.TransitionedObjName:
			moved = append(append(moved, version.storedVersion), version.stale...)
		default: // The replacement does not use the tier's object.
			released, m.freed = append(released, version.storedVersion), true
		}
	}
	if err := m.checkReplacements(ctx, versions); err != nil {
		return versions, err
	}
	if err := removeCopies(ctx, m.bucket, m.object, released, ObjectOptions{DataMovement: true}); err != nil {
		return versions, err
	}
	return versions, removeCopies(ctx, m.bucket, m.object, moved, ObjectOptions{DataMovement: true, SkipFreeVersion: true})
}

// copyMetadata writes delete markers and tiered versions to another pool.
func (m *keyMove) copyMetadata(ctx context.Context, versions []movingVersion) error {
	pool, err := m.z.getPoolIdxNoLock(ctx, m.bucket, m.object, 0)
	if err != nil {
		return err
	}
	if pool == m.source.poolIndex {
		return DataMovementOverwriteErr{Bucket: m.bucket, Object: m.object, Err: errDataMovementSrcDstPoolSame}
	}
	target := m.sets()[pool]
	for _, version := range versions {
		write := m.copyTiered
		if version.Deleted {
			write = m.copyMarker
		}
		done := m.trace(version.VersionID)
		err := write(ctx, target, version.storedVersion)
		if done(0, err); err != nil {
			return err
		}
	}
	return nil
}

func (m *keyMove) copyMarker(ctx context.Context, target *erasureObjects, version storedVersion) error {
	marker := FileInfo{Name: m.object, VersionID: version.VersionID, ModTime: version.ModTime, ReplicationState: version.ReplicationState}
	return target.writeMarker(ctx, m.bucket, marker, len(version.Metadata) > 0)
}

// writeMarker stores a delete marker with its ID and time, also for a key without versions. The caller holds the key's lock.
func (er *erasureObjects) writeMarker(ctx context.Context, bucket string, marker FileInfo, withState bool) error {
	// With MarkDeleted, a drive keeps a marker of this ID. An older null marker must be replaced instead.
	marker.Deleted, marker.MarkDeleted = true, marker.VersionID != ""
	marker.SetTierFreeVersionID(mustGetUUID())
	err := er.deleteObjectVersion(ctx, bucket, marker.Name, marker, true)
	if err == nil && withState {
		// A marker that creates the key's xl.meta is stored without its replication state.
		err = er.deleteObjectVersion(ctx, bucket, marker.Name, marker, true)
	}
	return err
}

func (m *keyMove) copyTiered(ctx context.Context, target *erasureObjects, version storedVersion) error {
	// A metadata write would leave the data of an overwritten copy behind.
	if old, err := target.readOneVersion(ctx, m.bucket, m.object, version.id()); err == nil && old.ModTime.Before(version.ModTime) {
		if err := removeCopies(ctx, m.bucket, m.object, []storedVersion{{old, target}}, ObjectOptions{DataMovement: true}); err != nil {
			return err
		}
	}
	change := globalRepairs.begin(objectKey(m.bucket, m.object))
	change.missed = true // The write does not report which drives it reached.
	defer change.end()
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	version.Metadata = maps.Clone(version.Metadata)
	delete(version.Metadata, inlineDataKey)
	return target.DecomTieredObject(ctx, m.bucket, m.object, version.FileInfo, ObjectOptions{UserDefined: version.Metadata})
}

// dropFreeVersions does the scanner's work for a pool that is about to be removed.
// An unreachable tier does not block that: the log names the object that stays there.
func (m *keyMove) dropFreeVersions(ctx context.Context) error {
	_, free, err := readKey(ctx, []*erasureObjects{m.source}, m.bucket, m.object)
	if err != nil {
		return err
	}
	for _, version := range free {
		if err := releaseTierObject(ctx, m.z, version.ToObjectInfo(m.bucket, m.object, true)); err != nil {
			decomLogIf(ctx, fmt.Errorf("the unused object %s stays in tier %s: %w", version.TransitionedObjName, version.TransitionTier, err))
		}
	}
	return m.locked(ctx, func(ctx context.Context) error {
		return removeCopies(ctx, m.bucket, m.object, free, ObjectOptions{})
	})
}

func (z *erasureServerPools) decommissionMove(source *erasureObjects, bucket, key string) *keyMove {
	trace := func(id string) func(int64, error) {
		return globalDecommissionMetrics.log(decomMetricDecommissionObject, source.poolIndex, bucket, key, id)
	}
	return &keyMove{z: z, source: source, bucket: bucket, object: encodeDirObject(key), upload: z.decommissionObject, trace: trace}
}

// decommissionKey moves a key out of a pool, and counts the result in the pool's status.
func (z *erasureServerPools) decommissionKey(ctx context.Context, source *erasureObjects, bucket, key string) {
	pool := source.poolIndex
	move := z.decommissionMove(source, bucket, key)
	moved, err := move.run(ctx)
	if err == nil && move.freed {
		err = move.dropFreeVersions(ctx)
	}
	globalDecommissionMetrics.log(decomMetricDecommissionRemoveObject, pool, bucket, key)(0, err)
	auditLogDecom(ctx, "DecomDeleteObject", bucket, key, "", err)
	decomLogIf(ctx, err)

	z.poolMetaMutex.Lock()
	defer z.poolMetaMutex.Unlock()
	if ctx.Err() != nil {
		return // The run was stopped, and the counts may be those of the next one.
	}
	for _, version := range moved {
		z.poolMeta.CountItem(pool, version.Size, false)
	}
	cache := bucket == minioMetaBucket && (strings.Contains(key, dataUsageCacheName) || strings.Contains(key, "/"+metacachePrefix+"/"))
	if err != nil && !cache && !leftToSweep(err) {
		z.poolMeta.CountItem(pool, 0, true)
	}
}

// rebalanceKey moves a key out of a pool if that frees space, and counts the result in the pool's status.
func (z *erasureServerPools) rebalanceKey(ctx context.Context, source *erasureObjects, bucket, key string, listed []FileInfo) {
	if !slices.ContainsFunc(listed, func(fi FileInfo) bool { return storedVersion{FileInfo: fi}.hasLocalData() }) {
		return
	}
	pool := source.poolIndex
	move := keyMove{z: z, source: source, bucket: bucket, object: encodeDirObject(key), upload: z.rebalanceObject}
	move.trace = func(id string) func(int64, error) {
		return globalRebalanceMetrics.log(rebalanceMetricRebalanceObject, pool, bucket, key, id)
	}
	moved, err := move.run(ctx)
	globalRebalanceMetrics.log(rebalanceMetricRebalanceRemoveObject, pool, bucket, key)(0, err)
	auditLogRebalance(ctx, "Rebalance:DeleteObject", bucket, key, "", err)
	if !isDataMovementOverWriteErr(err) { // That error means that the rebalance has ended.
		rebalanceLogIf(ctx, err)
	}
	for i, version := range moved {
		if !version.IsRemote() {
			version.IsLatest = i == len(moved)-1
			z.updatePoolStats(pool, bucket, version.FileInfo)
		}
	}
}

// versionsLeft counts the listed versions that would be lost with their pool.
func versionsLeft(listed []FileInfo) (count int) {
	for _, fi := range listed {
		placeholder := fi.Deleted && fi.ModTime.Equal(timeSentinel1970) // Stands for an xl.meta without versions.
		if !placeholder && !fi.TierFreeVersion() {
			count++
		}
	}
	return count
}

// deleteVersionInPools deletes a version in each pool that has it. During a move, two pools do.
// It fails before any change if a pool is offline, because that pool may have a copy.
func (z *erasureServerPools) deleteVersionInPools(ctx context.Context, bucket, object string, opts ObjectOptions) (deleted ObjectInfo, err error) {
	if z.copyOutOfReach(ctx, bucket, object, opts.VersionID) {
		return deleted, InsufficientWriteQuorum{}
	}
	err = VersionNotFound{Bucket: bucket, Object: object, VersionID: opts.VersionID}
	for _, pool := range z.serverPools {
		result, failure := pool.DeleteObject(ctx, bucket, object, opts)
		if isErrObjectNotFound(failure) || isErrVersionNotFound(failure) {
			continue
		}
		if deleted, err = result, failure; err != nil {
			break
		}
	}
	deleted.Name = decodeDirObject(object)
	return deleted, err
}
