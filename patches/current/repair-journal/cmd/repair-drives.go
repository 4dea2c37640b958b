// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/minio/madmin-go/v3"
)

var (
	errRepairWaits = errors.New("a drive does not answer")
	errRepairAway  = fmt.Errorf("%w, and the others agree", errRepairWaits)
	errRepairBusy  = errors.New("the object is locked")
	errRepairLost  = errors.New("too few drives have it: restore it from a backup, or delete it")
	errRepairMkdir = errors.New("a drive cannot create the bucket's directory: it may be full or read-only")
)

// isAway says whether a drive's answer leaves open what it has. A heal replaces corrupt metadata.
func isAway(err error) bool {
	return isSilence(err) && !IsErr(err, errFileCorrupt, errFileNameTooLong)
}

// setsFor lists the sets that may hold an object. Some of the server's own are in every set.
func (z *erasureServerPools) setsFor(bucket, object string) (sets []*erasureObjects) {
	for _, pool := range z.serverPools {
		if bucket == minioMetaBucket {
			sets = append(sets, pool.sets...)
		} else {
			sets = append(sets, pool.getHashedSet(object))
		}
	}
	return sets
}

// repair returns nil when all drives agree on what the key names. interrupted says that a change
// may have reached only some drives.
func (z *erasureServerPools) repair(ctx context.Context, key repairKey, interrupted bool, drives string) error {
	switch key.scope {
	case repairBucket:
		if strings.Contains(drives, driveAway) {
			return errRepairWaits
		}
		return z.healBucketOnAllDrives(ctx, key.bucket)
	case repairPrefix:
		// The heal of a new drive visits every object anyway.
		if strings.Trim(drives, driveReady) != "" {
			return errRepairWaits
		}
		if key.bucket == minioMetaBucket && key.object == "" {
			if err := z.repairBuckets(ctx); err != nil {
				return err
			}
		}
		return z.compare(ctx, key.bucket, key.object, globalRepairs.positionOf(key))
	case repairUpload:
		return z.repairUpload(ctx, key)
	}
	var errs []error
	for _, set := range z.setsFor(key.bucket, key.object) {
		err := z.repairInSet(ctx, set, key, interrupted, z.drivesAway(set, drives))
		if err != nil && set.isCacheOnFullDrive(ctx, key) {
			err = nil
		}
		errs = append(errs, err)
	}
	if away := countErrs(errs, errRepairAway); away > 0 && away+countErrs(errs, nil) == len(errs) {
		return errRepairAway
	}
	return errors.Join(errs...)
}

func (z *erasureServerPools) repairBuckets(ctx context.Context) error {
	buckets, err := z.ListBuckets(ctx, BucketOptions{NoMetadata: true})
	for _, info := range buckets {
		err = errors.Join(err, z.repairBucket(ctx, info.Name))
	}
	return err
}

// repairBucket precedes other repairs. A drive that refuses the bucket must not block them, so that
// becomes a repair of its own.
func (z *erasureServerPools) repairBucket(ctx context.Context, bucket string) error {
	err := z.healBucketOnAllDrives(ctx, bucket)
	if errors.Is(err, errRepairMkdir) {
		globalRepairs.add(repairKey{bucket: bucket, scope: repairBucket})
		return nil
	}
	return err
}

func (z *erasureServerPools) healBucketOnAllDrives(ctx context.Context, bucket string) error {
	_, err := z.HealBucket(ctx, bucket, madmin.HealOpts{Remove: true})
	if err != nil && !isErrBucketNotFound(toObjectErr(err, bucket)) {
		return err
	}
	// The heal succeeds if most nodes answer, and hides the errors of their drives.
	var lacking []string
	for _, set := range z.setsFor(minioMetaBucket, "") {
		for _, disk := range set.getDisks() {
			if disk == nil {
				return errRepairWaits
			}
			if _, err := disk.StatVol(ctx, bucket); isSilence(err) {
				return errRepairWaits
			} else if err != nil {
				lacking = append(lacking, disk.Endpoint().String())
			}
		}
	}
	if lacking == nil {
		return nil
	}
	if exists, _, err := z.bucketToKeep(ctx, bucket); err != nil {
		return errRepairWaits
	} else if !exists {
		return nil
	}
	return &repairDrivesError{errRepairMkdir, lacking}
}

func (z *erasureServerPools) repairInSet(ctx context.Context, set *erasureObjects, key repairKey, interrupted bool, knownAway int) error {
	// Without a lock, a write that is under way is a difference, too. Its heal finds nothing to do.
	versions, answers := set.differences(ctx, key.bucket, key.object, true)
	if countErrs(answers, errFileAccessDenied) == len(answers) {
		return nil // The name is below a file, such as a/xl.meta/b.
	}
	if key.scope != repairVersions && countErrs(answers, nil) > 0 {
		if version := cmp.Or(key.version, nullVersionID); !slices.Contains(versions, version) {
			versions = append(versions, version)
		}
	}
	silent := len(answers) - len(slices.DeleteFunc(slices.Clone(answers), isAway))
	away := silent > 0
	if len(versions) > 0 && countErrs(answers, errVolumeNotFound) > 0 && (!away || 2*countErrs(answers, nil) > len(answers)) {
		// It also waits for the drives of other sets, which this object does not need.
		if err := z.repairBucket(ctx, key.bucket); err != nil && err != errRepairWaits {
			return err
		}
	}
	if len(versions) > 0 && !away && 2*countErrs(answers, nil) < len(answers) && z.inHiddenBucket(ctx, key.bucket, key.object) {
		return nil
	}
	if len(versions) >= repairBatchLeast {
		removed, added := set.removeDeletedVersions(ctx, key.bucket, key.object), set.addMissedVersions(ctx, key.bucket, key.object)
		versions = slices.DeleteFunc(versions, func(version string) bool { return (removed[version] || added[version]) && version != key.version })
	}
	var errs []error
	for _, version := range versions {
		err := set.repairVersion(ctx, key, version, interrupted, answers)
		if errors.Is(err, errRepairBusy) {
			return err
		} else if err != nil {
			errs = append(errs, err)
		}
	}
	switch {
	case !away:
		return errors.Join(errs...)
	case len(errs) == 0 && silent == knownAway:
		return errRepairAway
	}
	return set.blameAway(answers)
}

// differences names the versions that the answering drives do not have alike. Only if exact does
// their metadata count, in which healthy copies can differ, too.
func (er *erasureObjects) differences(ctx context.Context, bucket, object string, exact bool) (versions []string, answers []error) {
	// With its data the drive does not parse the file, so a damaged one is no error of the drive.
	files, answers := readAllRawFileInfo(ctx, er.getDisks(), bucket, object, true)
	copies, answered := make(map[xlMetaV2VersionHeader]int), 0
	for i, file := range files {
		if !isAway(answers[i]) {
			answered++
		}
		var xl xlMetaV2
		if answers[i] != nil || xl.LoadOrConvert(file.Buf) != nil {
			continue
		}
		for _, version := range xl.versions {
			header := version.header
			if header.FreeVersion() {
				continue
			}
			if !exact {
				header = xlMetaV2VersionHeader{VersionID: header.VersionID, ModTime: header.ModTime}
			}
			copies[header]++
		}
	}
	for header, count := range copies {
		switch {
		case count == answered:
		case header.VersionID == [16]byte{}:
			versions = append(versions, nullVersionID)
		default:
			versions = append(versions, uuid.UUID(header.VersionID).String())
		}
	}
	slices.Sort(versions)
	return slices.Compact(versions), answers
}

// repairVersion returns nil when the version is alike on all drives that gave an answer before.
func (er *erasureObjects) repairVersion(ctx context.Context, key repairKey, version string, interrupted bool, before []error) (failure error) {
	ctx, unlock, err := er.tryLockForHeal(ctx, key.bucket, key.object, version)
	if err != nil {
		return err
	}
	defer unlock()

	opts := madmin.HealOpts{NoLock: true, Remove: true, ScanMode: madmin.HealNormalScan}
	if key.scope == repairBitrot {
		opts.ScanMode = madmin.HealDeepScan
	}
	result, err := er.healObject(ctx, key.bucket, key.object, version, opts)
	defer func() { failure = er.blameHeal(ctx, failure, key, version, result) }()
	if errors.Is(err, errFileCorrupt) && opts.ScanMode != madmin.HealDeepScan {
		opts.ScanMode = madmin.HealDeepScan
		result, err = er.healObject(ctx, key.bucket, key.object, version, opts)
	}
	if err == nil {
		for i, drive := range result.After.Drives {
			if drive.State != madmin.DriveStateOk && !isAway(before[i]) {
				return errRepairWaits
			}
		}
		return nil
	}

	if isBesideReaders(ctx) && (isAbsence(err) || IsErr(err, errErasureReadQuorum, errFileCorrupt)) {
		return errRepairBusy // Only a heal with the write lock judges a loss.
	}

	// A heal does not say whether its deletes worked, or why it has no quorum.
	left, answers := er.differences(ctx, key.bucket, key.object, false)
	sameDrives := slices.EqualFunc(answers, before, func(a, b error) bool { return isAway(a) == isAway(b) })
	switch {
	case sameDrives && isAbsence(err) && !slices.Contains(left, version):
		if slices.Contains(er.readVersionCopies(ctx, key.bucket, key.object, version).errs, nil) {
			return fmt.Errorf("version %s: a shard was not found during the heal", version)
		}
		return nil
	case !sameDrives || slices.ContainsFunc(answers, isAway):
		return errRepairWaits
	case !isAbsence(err) && !IsErr(err, errErasureReadQuorum, errFileCorrupt):
		return err
	}
	// An acknowledged overwrite would have been restored. So the interrupted change was the
	// object's first write, or its delete.
	// Lost settings stay until an operator decides: without them, the defaults would apply unnoticed.
	if interrupted && version == nullVersionID && !(key.bucket == minioMetaBucket && isPermanentSettings(key.object)) {
		metas, errs := readAllFileInfo(ctx, er.getDisks(), "", key.bucket, key.object, version, false, false)
		marker := slices.ContainsFunc(metas, func(fi FileInfo) bool { return fi.Deleted })
		if noCopyHasQuorum(metas, errs) && slices.ContainsFunc(errs, isAbsence) && !marker {
			if err := er.setAside(ctx, key.bucket, key.object, version, "a change was interrupted, and no copy is readable"); err != nil {
				return err
			}
			return errRepairBusy // The next try checks the result.
		}
	}
	if isAbsence(err) {
		// The heal has judged it deleted, so a drive that takes writes again ends this.
		return fmt.Errorf("version %s: a drive did not delete its remains", version)
	}
	return fmt.Errorf("version %s: %w", version, errRepairLost)
}

// comparePosition lets a comparison continue after an outage. What the drives miss meanwhile is
// in the journal of the node that changed it.
type comparePosition map[compareWalk]*walkPosition

type compareWalk struct {
	set            *erasureObjects
	bucket, prefix string
}

type walkPosition struct {
	last string
	done bool
}

// positionOf returns how far a comparison has come since its last miss.
func (q *repairQueue) positionOf(key repairKey) comparePosition {
	q.mu.Lock()
	defer q.mu.Unlock()
	entry := q.entries[key]
	if entry.position == nil {
		entry.position = comparePosition{}
	}
	return entry.position
}

// compare queues every object in which the drives differ: below a prefix, in a bucket, or in all.
func (z *erasureServerPools) compare(ctx context.Context, bucket, prefix string, position comparePosition) error {
	switch {
	case bucket == "":
		buckets, err := z.ListBuckets(ctx, BucketOptions{NoMetadata: true})
		if err != nil {
			return err
		}
		for _, info := range append([]BucketInfo{{Name: minioMetaBucket}}, buckets...) {
			if err := z.compare(ctx, info.Name, "", position); err != nil {
				return err
			}
		}
		return nil
	case bucket == minioMetaBucket && prefix == "":
		// The heal of a new drive leaves out the last three, and no server starts without pool.bin.
		var errs []error
		for _, name := range []string{minioConfigPrefix, bucketMetaPrefix, poolMetaName, rebalMetaName, batchJobPrefix} {
			errs = append(errs, z.compare(ctx, bucket, name, position))
		}
		return errors.Join(errs...)
	case prefix == "":
		if err := z.repairBucket(ctx, bucket); err != nil || z.inHiddenBucket(ctx, bucket, "") {
			return err
		}
	default:
		// The prefix may be an object, or have been one.
		prefix = strings.TrimSuffix(prefix, SlashSeparator)
		globalRepairs.add(objectKey(bucket, prefix))
		prefix += SlashSeparator
		globalRepairs.add(objectKey(bucket, encodeDirObject(prefix)))
	}
	for _, set := range z.setsFor(minioMetaBucket, "") {
		walk := compareWalk{set, bucket, prefix}
		if position[walk] == nil {
			position[walk] = &walkPosition{}
		}
		if at := position[walk]; !at.done {
			if err := set.compare(ctx, bucket, prefix, at); err != nil {
				return err
			}
			at.done = true
		}
	}
	return nil
}

func (er *erasureObjects) compare(ctx context.Context, bucket, prefix string, at *walkPosition) error {
	disks := er.getDisks()
	if diskCount(disks) < len(disks) {
		return errRepairWaits
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	check := func(errs []error) {
		// Damage lasts, so the other drives' keys are queued instead of waiting for it.
		if slices.ContainsFunc(errs, func(err error) bool { return isSilence(err) && !isBaseUnread(err) }) {
			stop(errRepairWaits)
		}
	}
	visited := func(entry metaCacheEntry) {
		if entry.isObject() && ctx.Err() == nil && entry.name > at.last {
			at.last = entry.name
			globalRepairs.compared.Add(1)
		}
	}
	err := listPathRaw(ctx, listPathRawOptions{
		disks: disks, bucket: bucket, path: prefix, recursive: true, forwardTo: at.last,
		finished: check,
		agreed:   visited,
		partial: func(entries metaCacheEntries, errs []error) {
			check(errs)
			for _, entry := range entries {
				if entry.isObject() && ctx.Err() == nil {
					globalRepairs.addFound(ctx, objectKey(bucket, encodeDirObject(entry.name)))
					visited(entry)
					return
				}
			}
		},
	})
	if err = errors.Join(context.Cause(ctx), err); isAbsence(err) && ctx.Err() == nil {
		return nil
	}
	return err
}

// addFound waits for room: in a full queue the key would start the comparison again.
func (q *repairQueue) addFound(ctx context.Context, key repairKey) {
	if key.temporary() {
		return
	}
	for end := time.Now().Add(10 * time.Second); q.status().pending > q.limit/2 && ctx.Err() == nil && time.Now().Before(end); {
		time.Sleep(100 * time.Millisecond)
	}
	q.add(key)
}
