// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// What each node does for the set-aside data of its own drives.

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/minio/internal/disk"
	"github.com/minio/pkg/v3/env"
)

const (
	setAsideHeader  = "X-Minio-Set-Aside"
	leftoversHeader = "X-Minio-Leftovers"

	treeDeletionLifetime = 90 * 24 * time.Hour
	setAsideTick         = 2 * time.Second
)

var (
	setAsideCount, leftoverCount atomic.Int64
	// hiddenBuckets has the names of the buckets that too few drives have, and that nobody deleted.
	hiddenBuckets sync.Map
)

func setSetAsideHeaders(header http.Header) {
	count := setAsideCount.Load()
	for range hiddenBuckets.Range {
		count++
	}
	header.Set(setAsideHeader, strconv.FormatInt(count, 10))
	header.Set(leftoversHeader, strconv.FormatInt(leftoverCount.Load(), 10))
}

// deleteSetAside applies requested deletes to the versions that this drive has set aside. It returns
// the versions whose deletion the drive may record: all but those of which it keeps a locked copy.
func (s *xlStorage) deleteSetAside(ctx context.Context, bucket, object string, versions ...FileInfo) ([]FileInfo, error) {
	recordable := versions
	for _, record := range readAsideRecords(ctx, s, asideDirOf(setAsideDir, bucket, object)) {
		named := func(fi FileInfo) bool { return cmp.Or(fi.VersionID, nullVersionID) == record.Version }
		switch at := slices.IndexFunc(versions, named); {
		case at < 0:
		case isLocked(record.fi):
			if err := s.keepData(record); err != nil {
				return nil, err
			}
			recordable = slices.DeleteFunc(slices.Clone(recordable), named)
		case bucket == minioMetaBucket || versions[at].Metadata[requestedDeleteKey] != "":
			s.recordDeletion(bucket, object, record.fi)
			record.drop(ctx, s)
		}
	}
	return recordable, nil
}

// setAsideAbandoned takes away a data directory that the drive's xl.meta does not name.
func (s *xlStorage) setAsideAbandoned(ctx context.Context, bucket, object, dataDir string) error {
	volumeDir := pathJoin(s.drivePath, bucket)
	source, target := pathJoin(volumeDir, object, dataDir), pathJoin(s.drivePath, minioMetaBucket, leftoversDir, mustGetUUID(), dataDir)
	if !disposable(bucket, object) {
		err := renameAll(source, target, s.drivePath)
		if err == nil {
			healingLogEvent(ctx, "a data directory of %s/%s is set aside in %s: no version uses it", bucket, decodeDirObject(object), target)
		}
		if !errors.Is(err, errDiskFull) && !isSysErrNoSpace(err) {
			return err
		}
	}
	return s.deleteFile(volumeDir, source, true, true)
}

// needsSpace leaves a margin before the last 1 percent, in which the server rejects uploads.
func needsSpace(info disk.Info) bool {
	return info.Free < info.Total/100*3 || info.Ffree < info.Files/100*3
}

func setAsideDays() int {
	if days, err := env.GetInt("ORACLE1_SET_ASIDE_DAYS", 7); err == nil && days > 0 {
		return days
	}
	return 7
}

// expireSetAside removes the entries of dir that are too old, and the oldest while full says so.
// Locked copies stay, and until their age those that a replaced drive could complete.
func expireSetAside(dir string, now time.Time, full func() bool) (kept, removed int) {
	oldest := now.UTC().AddDate(0, 0, -setAsideDays())
	entries, _ := os.ReadDir(dir)
	var infos []os.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil {
			infos = append(infos, info)
		}
	}
	slices.SortFunc(infos, func(a, b os.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	for _, info := range infos {
		if info.ModTime().After(oldest) && !full() {
			break
		}
		if entry := pathJoin(dir, info.Name()); !mayHoldLockedCopy(entry, info.ModTime().After(oldest)) && os.RemoveAll(entry) == nil {
			removed++
		}
	}
	return len(infos) - removed, removed
}

// trimTreeDeletions bounds the records of deleted buckets and prefixes, which heals read.
func trimTreeDeletions(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		name := pathJoin(dir, entry.Name())
		switch info, err := entry.Info(); {
		case err != nil:
		case time.Since(info.ModTime()) > treeDeletionLifetime:
			os.Remove(name)
		case info.Size() > deletionFileSize:
			if lines, err := os.ReadFile(name); err == nil {
				os.WriteFile(name, lines[max(len(lines)-deletionFileSize/2, 0):], 0o666)
			}
		}
	}
}

// tendDrive counts and expires the set-aside data of one drive. A hung drive blocks only its own.
func tendDrive(ctx context.Context, drive string) {
	full := func() bool {
		info, err := disk.GetInfo(drive, false)
		return err == nil && needsSpace(info)
	}
	areas := []*struct {
		dir   string
		total *atomic.Int64
		count int
	}{{dir: leftoversDir, total: &leftoverCount}, {dir: setAsideDir, total: &setAsideCount}}
	var due, trimmed time.Time
	var stayedFull bool
	for ; ctx.Err() == nil; time.Sleep(setAsideTick) {
		began := time.Now()
		// If the drive stayed full, only locked copies were left.
		if began.Before(due) && (stayedFull || !full()) {
			continue
		}
		for _, area := range areas {
			dir := path.Join(drive, minioMetaBucket, area.dir)
			kept, removed := expireSetAside(dir, began, full)
			if removed > 0 {
				healingLogEvent(ctx, "%d entries of %s are deleted: they were set aside %d days ago, or the drive needs the space", removed, dir, setAsideDays())
			}
			area.total.Add(int64(kept - area.count))
			area.count = kept
		}
		due, stayedFull = began.Add(min(100*time.Since(began), time.Hour)), full()
		if began.Sub(trimmed) > time.Hour {
			trimmed = began
			trimTreeDeletions(path.Join(drive, minioMetaBucket, deletedTreesDir))
		}
	}
}

// tendSetAside reviews the set-aside versions whenever a node or drive has returned, and now and then.
func (z *erasureServerPools) tendSetAside(ctx context.Context) {
	for _, drive := range globalEndpoints.LocalDisksPaths() {
		go tendDrive(ctx, drive)
	}
	var seen int64
	var due time.Time
	var pause time.Duration
	for ; ctx.Err() == nil; time.Sleep(setAsideTick) {
		if setAsideCount.Load() == 0 {
			continue
		}
		sessions, _ := peerSessions()
		ready := strings.Trim(z.driveStates(ctx), driveReady) == ""
		if sessions != seen || !ready {
			seen, due, pause = sessions, time.Time{}, 0
		}
		began := time.Now()
		if !ready || began.Before(due) {
			continue
		}
		for _, set := range z.setsFor(minioMetaBucket, "") {
			for _, drive := range set.getLocalDisks() {
				dirs, _ := drive.ListDir(ctx, "", minioMetaBucket, setAsideDir, -1)
				for _, dir := range dirs {
					for _, record := range readAsideRecords(ctx, drive, pathJoin(setAsideDir, dir)) {
						set.reviewSetAside(ctx, drive, record)
					}
				}
			}
		}
		pause = min(2*pause+setAsideTick, time.Hour)
		due = time.Now().Add(pause + 20*time.Since(began))
	}
}

func (r asideRecord) supersededBy(current FileInfo) bool {
	if order := compareCopies(current, r.fi); order >= 0 {
		return order > 0 && !isLocked(r.fi)
	}
	// The server has written a settings file again, with the same content.
	return r.Bucket == minioMetaBucket && r.fi.Metadata["etag"] != "" && r.fi.Metadata["etag"] == current.Metadata["etag"]
}

// reviewSetAside puts a version back if it can, and drops it if a client has overwritten it.
func (er *erasureObjects) reviewSetAside(ctx context.Context, drive StorageAPI, record asideRecord) {
	lock := er.NewNSLock(record.Bucket, record.Object)
	held, err := lock.GetLock(ctx, newDynamicTimeout(time.Second, time.Second))
	if err != nil {
		return
	}
	defer lock.Unlock(held)
	ctx = held.Context()

	c := er.readVersionCopies(ctx, record.Bucket, record.Object, record.Version)
	if current, found := c.current(); found && record.supersededBy(current) {
		record.drop(ctx, drive)
		return
	}
	_, err = c.putBack(ctx)
	healingLogIf(ctx, err)
}
