// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// briefLockTimeout waits for a commit, but not until the lock of a dead node expires.
func briefLockTimeout() *dynamicTimeout {
	return newDynamicTimeoutWithOpts(dynamicTimeoutOpts{
		timeout:       5 * time.Second,
		minimum:       5 * time.Second,
		retryInterval: 20 * time.Millisecond,
	})
}

// listByQuorum is listPathRaw for callers that act on the result. It calls opts.agreed for every entry
// that exists, and fails with errErasureReadQuorum where that depends on a silent drive.
// With latestOnly, a key's older versions need not be certain. With opts.listUndecided, a key that
// may exist is listed: see possibleVersions.
func (er *erasureObjects) listByQuorum(ctx context.Context, askDisks string, latestOnly bool, opts listPathRawOptions) error {
	if getListQuorum(askDisks, er.setDriveCount) != er.setDriveCount {
		return listPathRaw(ctx, opts)
	}
	// Drives that are offline count as silent.
	disks := make([]StorageAPI, er.setDriveCount)
	copy(disks, opts.disks)
	opts.disks, opts.minDisks = disks, (len(disks)+1)/2

	listCtx, stop := context.WithCancel(ctx)
	defer stop()
	var failure error
	var restartAt string
	probes := damageProbes
	raw := opts
	raw.unreadIsSilent = true
	raw.agreed = func(entry metaCacheEntry) {
		if string(entry.metadata) == unreadKeyMark {
			// The only drive of a set agrees with itself.
			raw.partial(metaCacheEntries{entry}, []error{nil})
		} else if entry.name >= opts.forwardTo {
			opts.agreed(entry)
		}
	}
	raw.partial = func(copies metaCacheEntries, errs []error) {
		first, found := copies.firstFound()
		name, answered := first.name, countErrs(errs, nil)
		if name < opts.forwardTo {
			return
		}
		var entry *metaCacheEntry
		if slices.ContainsFunc(copies, metaCacheEntry.isObject) {
			var certain bool
			entry, certain = commonCopy(copies, answered)
			if opts.perDiskLimit > 0 && (entry == nil || entry.isLatestDeletemarker()) {
				// A drive counts this key and the result may not, so that drive would stop too early.
				restartAt = name
				stop()
				return
			}
			if !certain {
				entry, failure = er.rereadKey(listCtx, opts, name, latestOnly)
			} else if entry != nil && answered == len(disks) && probes > 0 && slices.ContainsFunc(copies, unusable) {
				if !er.queueIfDamaged(listCtx, opts.bucket, name) {
					probes--
				}
			}
		}
		if entry == nil && failure == nil && !opts.recursive && slices.ContainsFunc(copies, metaCacheEntry.isDir) {
			exists := found == answered
			if !exists && 2*(answered-found) <= len(disks) {
				exists, failure = er.prefixHoldsKey(listCtx, opts, name)
			}
			if exists {
				entry = &metaCacheEntry{name: name}
			}
		}
		if failure != nil {
			stop()
		} else if entry != nil {
			opts.agreed(*entry)
		} else if opts.unreadable != nil && 2*found > len(disks) && first.isObject() {
			opts.unreadable(*first)
		}
	}

	switch err := listPathRaw(listCtx, raw); {
	case ctx.Err() != nil:
		return ctx.Err()
	case failure != nil:
		return failure
	case restartAt != "":
		opts.forwardTo, opts.perDiskLimit = restartAt, 0
		return er.listByQuorum(ctx, askDisks, latestOnly, opts)
	case err == nil || IsErr(err, errVolumeNotFound, errFileNotFound):
		return err
	default:
		return fmt.Errorf("%w: %v", errErasureReadQuorum, err)
	}
}

// commonCopy returns the copy of a key that half of the drives have, or nil if half of them lack the key.
func commonCopy(copies metaCacheEntries, answered int) (entry *metaCacheEntry, certain bool) {
	// Signatures are compared first, since tags change nothing else.
	for _, strict := range []bool{true, false} {
		for i := range copies {
			if !copies[i].isObject() {
				continue
			}
			count := 0
			for j := range copies {
				if _, same := copies[i].matches(&copies[j], strict); same {
					count++
				}
			}
			if decides(count, len(copies)) {
				return &copies[i], true
			}
		}
	}
	absent := answered
	for _, entry := range copies {
		if entry.isObject() {
			absent--
		}
	}
	return nil, decides(absent, len(copies))
}

// rereadKey resolves a key on which the drives disagreed. Mostly a write was in flight.
func (er *erasureObjects) rereadKey(ctx context.Context, opts listPathRawOptions, name string, latestOnly bool) (*metaCacheEntry, error) {
	disks, bucket, object := opts.disks, opts.bucket, encodeDirObject(name)
	if entry, certain := commonCopy(readCopies(ctx, disks, bucket, name)); certain {
		return entry, nil
	}
	lock := er.NewNSLock(bucket, object)
	lkctx, err := lock.GetRLock(ctx, briefLockTimeout())
	copies, answered := readCopies(ctx, disks, bucket, name)
	if err == nil {
		lock.RUnlock(lkctx)
	}
	if entry, certain := commonCopy(copies, answered); certain {
		return entry, nil
	}
	// An account's file that no read quorum has is listed, so that reading it restores or reports it.
	listLost := opts.listUndecided && bucket == minioMetaBucket
	if entry, certain := commonVersions(copies, answered, latestOnly); certain && (entry != nil || !listLost) {
		return entry, nil
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	globalMRFState.addPartialOp(PartialOperation{Bucket: bucket, Object: object, Queued: time.Now()})
	if opts.listUndecided && 2*answered >= len(disks) {
		return possibleVersions(copies, answered, latestOnly)
	}
	return nil, fmt.Errorf("%w: the drives disagree on %s/%s", errErasureReadQuorum, bucket, name)
}

// readCopies reads a key from every drive. A damaged copy is an answer that matches no other.
func readCopies(ctx context.Context, disks []StorageAPI, bucket, name string) (copies metaCacheEntries, answered int) {
	raws, errs := readAllRawFileInfo(ctx, disks, bucket, encodeDirObject(name), false)
	copies = make(metaCacheEntries, len(disks))
	for i, err := range errs {
		switch {
		case err == nil:
			copies[i] = metaCacheEntry{name: name, metadata: raws[i].Buf}
		case IsErr(err, errFileNotFound, errVolumeNotFound):
		case IsErr(err, objectOpIgnoredErrs...), IsErr(err, errTooManyOpenFiles, context.Canceled, context.DeadlineExceeded):
			continue
		default:
			copies[i] = metaCacheEntry{name: name, metadata: []byte("damaged")}
		}
		answered++
	}
	return copies, answered
}

// damageProbes limits the keys that one listing reads again in vain. A new drive lacks all keys.
const damageProbes = 16

func unusable(entry metaCacheEntry) bool {
	_, err := entry.xlmeta()
	return err != nil
}

// queueIfDamaged tells a damaged copy, which a walk skips, from a write in flight, and queues its repair.
func (er *erasureObjects) queueIfDamaged(ctx context.Context, bucket, name string) bool {
	damaged := er.readDriveCopies(ctx, bucket, encodeDirObject(name), "").damaged > 0
	if damaged {
		globalMRFState.addPartialOp(PartialOperation{Bucket: bucket, Object: encodeDirObject(name), Queued: time.Now()})
	}
	return damaged
}

// versionTally sorts the versions of a key. Versions that half of the drives lack are left out.
type versionTally struct {
	name     string
	readable int                        // Drives that have a sound copy, or none.
	agreed   []xlMetaV2ShallowVersion   // Half of the drives have these.
	disputed [][]xlMetaV2ShallowVersion // The copies of each other version, newest first.
}

func tallyVersions(copies metaCacheEntries, answered int) versionTally {
	tally := versionTally{readable: answered}
	byID := make(map[[16]byte][]xlMetaV2ShallowVersion)
	for i := range copies {
		if !copies[i].isObject() {
			continue
		}
		xl, err := copies[i].xlmeta()
		if err != nil {
			tally.readable--
			continue
		}
		tally.name = copies[i].name
		for _, version := range xl.versions {
			byID[version.header.VersionID] = append(byID[version.header.VersionID], version)
		}
	}
	for _, versions := range byID {
		(&xlMetaV2{versions: versions}).sortByModTime()
		var best xlMetaV2ShallowVersion
		var most int
		for _, version := range versions {
			count := 0
			for _, other := range versions {
				if version.header.matchesNotStrict(other.header) {
					count++
				}
			}
			if count > most {
				best, most = version, count
			}
		}
		switch {
		case 2*most >= len(copies):
			tally.agreed = append(tally.agreed, best)
		case 2*(tally.readable-len(versions)) < len(copies) && !best.header.FreeVersion():
			tally.disputed = append(tally.disputed, versions)
		}
	}
	return tally
}

// undecidedMark ends the metadata of an entry from possibleVersions, also in a listing's cache. It
// takes the place of inline data, which listings do not use.
const undecidedMark = "undecided listing entry"

// isUndecided says whether the entry may show versions that do not exist. Nothing may act on it.
func (e metaCacheEntry) isUndecided() bool {
	return bytes.HasSuffix(e.metadata, []byte(undecidedMark))
}

// possibleVersions has every version that may exist, so that a client that mirrors the bucket
// removes nothing wrongly. With latestOnly, a delete marker hides the key only if it is certain.
func possibleVersions(copies metaCacheEntries, answered int, latestOnly bool) (*metaCacheEntry, error) {
	tally := tallyVersions(copies, answered)
	merged := xlMetaV2{versions: tally.agreed}
	for _, versions := range tally.disputed {
		content := slices.IndexFunc(versions, func(version xlMetaV2ShallowVersion) bool { return version.header.Type != DeleteType })
		if content >= 0 || !latestOnly {
			merged.versions = append(merged.versions, versions[max(content, 0)])
		}
	}
	if len(merged.versions) == 0 {
		return nil, nil
	}
	merged.sortByModTime()
	merged.data.replace(undecidedMark, []byte(undecidedMark))
	metadata, err := merged.AppendTo(nil)
	return &metaCacheEntry{name: tally.name, metadata: metadata}, err
}

// commonVersions applies the rule of commonCopy to each version, for drives that missed different changes.
func commonVersions(copies metaCacheEntries, answered int, latestOnly bool) (entry *metaCacheEntry, certain bool) {
	tally := tallyVersions(copies, answered)
	merged := xlMetaV2{versions: tally.agreed}
	var doubtful []xlMetaV2ShallowVersion
	if answered < len(copies) {
		if 2*tally.readable < len(copies) {
			return nil, false
		}
		for _, versions := range tally.disputed {
			doubtful = append(doubtful, versions[0])
		}
	}
	for _, version := range doubtful {
		noncurrent := slices.ContainsFunc(merged.versions, func(other xlMetaV2ShallowVersion) bool {
			return !other.header.FreeVersion() && other.header.ModTime > version.header.ModTime
		})
		if !latestOnly || !noncurrent {
			return nil, false
		}
	}
	// Lifecycle rules must not take a delete marker for the only version.
	merged.versions = append(merged.versions, doubtful...)
	if len(merged.versions) == 0 {
		return nil, true
	}
	merged.sortByModTime()
	metadata, err := merged.AppendTo(nil)
	return &metaCacheEntry{name: tally.name, metadata: metadata}, err == nil
}

// prefixHoldsKey looks into a directory that some drives lack: the others may hold only deleted keys.
func (er *erasureObjects) prefixHoldsKey(ctx context.Context, opts listPathRawOptions, prefix string) (found bool, err error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	err = er.listByQuorum(ctx, "strict", true, listPathRawOptions{
		disks:         opts.disks,
		bucket:        opts.bucket,
		listUndecided: opts.listUndecided,
		path:          prefix,
		recursive:     true,
		perDiskLimit:  1,
		agreed: func(entry metaCacheEntry) {
			if entry.isObject() {
				found = true
				stop()
			}
		},
	})
	if found || errors.Is(err, errFileNotFound) {
		return found, nil
	}
	return false, err
}
