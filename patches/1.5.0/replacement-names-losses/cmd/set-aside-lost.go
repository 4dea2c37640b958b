// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A version that too few drives have is gone from all listings once it is set aside. If a new drive
// lacks it, the old drive may have had it. So the new drive keeps its name until it is back.

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"sync"
)

const (
	// Below .minio.sys, with a JSON object on each line. An operator removes it to accept the loss.
	lostVersionsFile = "lost-versions"
	// A request checks the versions until it has found this many.
	lostVersionsListed = 100
	// A full drive keeps a copy with this reason, because the old drive may still come back.
	lostWithDrive = "too few drives have it, and one of the others is new"
)

var lostVersionsReview sync.Mutex

type lostVersion struct {
	Bucket  string `json:"bucket"`
	Object  string `json:"object"`
	Version string `json:"version"`
	Marker  bool   `json:"marker,omitempty"`
}

// lostVersions is what one drive lacks. Count includes the versions that were not checked again.
type lostVersions struct {
	File     string        `json:"file"`
	Count    int           `json:"count"`
	Versions []lostVersion `json:"versions"`
	// Why the file cannot be read.
	Error string `json:"error,omitempty"`
}

// noteLoss comes before a copy is set aside, and says whether a new drive lacks it. It fails for a
// drive that has no format yet, or cannot record the loss. It reads the drives' files, since their caches
// show the old drive for a while.
func (c versionCopies) noteLoss(ctx context.Context, fi FileInfo, lacking []StorageAPI) (noted bool, _ error) {
	if isMinioMetaBucketName(c.bucket) {
		return false, nil
	}
	line, _ := json.Marshal(lostVersion{c.bucket, decodeDirObject(c.object), c.version, fi.Deleted})
	for _, drive := range lacking {
		if _, err := drive.StatInfoFile(ctx, minioMetaBucket, formatConfigFile, false); err != nil {
			return false, errDiskNotFound
		}
		if tracker, err := loadHealingTracker(ctx, drive); isAbsence(err) || err == nil && tracker.Finished {
			continue
		}
		// The line begins anew, in case a crash has cut the last one.
		if err := drive.AppendFile(ctx, minioMetaBucket, lostVersionsFile, slices.Concat([]byte("\n"), line)); err != nil {
			return false, err
		}
		noted = true
	}
	return noted, nil
}

// stillLost is false if the version has come back, or its bucket was deleted. Without an answer it is true.
func (z *erasureServerPools) stillLost(ctx context.Context, lost lostVersion) bool {
	found, err := z.GetObjectInfo(ctx, lost.Bucket, lost.Object, ObjectOptions{VersionID: cmp.Or(lost.Version, nullVersionID), NoAuditLog: true})
	if err == nil || found.DeleteMarker && !isErrVersionNotFound(err) {
		return false
	}
	_, err = z.GetBucketInfo(ctx, lost.Bucket, BucketOptions{})
	return !isErrBucketNotFound(err)
}

// reviewLostVersions returns the lost versions of a local drive, and forgets those that are back.
func (z *erasureServerPools) reviewLostVersions(ctx context.Context, drive StorageAPI) (lost lostVersions) {
	lost.File = pathJoin(drive.Endpoint().Path, minioMetaBucket, lostVersionsFile)
	content, err := os.ReadFile(lost.File)
	if err != nil {
		if !os.IsNotExist(err) {
			lost.Error = err.Error()
		}
		return lost
	}
	var kept []byte
	seen := map[string]bool{}
	for line := range bytes.SplitSeq(content, []byte("\n")) {
		var version lostVersion
		if seen[string(line)] || json.Unmarshal(line, &version) != nil {
			continue
		}
		seen[string(line)] = true
		if len(lost.Versions) < lostVersionsListed && ctx.Err() == nil {
			if !z.stillLost(ctx, version) {
				continue
			}
			lost.Versions = append(lost.Versions, version)
		}
		lost.Count++
		kept = append(append(kept, '\n'), line...)
	}
	// While the drive heals, all nodes append to the file.
	if info := getDiskInfos(ctx, drive)[0]; info == nil || info.Healing || len(kept) == len(content) {
		return lost
	}
	if next := lost.File + ".new"; lost.Count == 0 {
		os.Remove(lost.File)
	} else if drive.WriteAll(ctx, minioMetaBucket, lostVersionsFile+".new", kept) == nil {
		os.Rename(next, lost.File)
	}
	return lost
}

// localLostVersions returns an entry for each drive of this node that lacks versions.
func localLostVersions(ctx context.Context, api ObjectLayer) []lostVersions {
	lostVersionsReview.Lock()
	defer lostVersionsReview.Unlock()
	all := []lostVersions{}
	z, pooled := api.(*erasureServerPools)
	if !pooled {
		return all
	}
	for _, set := range z.setsFor(minioMetaBucket, "") {
		for _, drive := range set.getLocalDisks() {
			if lost := z.reviewLostVersions(ctx, drive); lost.Count > 0 || lost.Error != "" {
				all = append(all, lost)
			}
		}
	}
	return all
}

// borrowRoomToSetAside lets a full drive take the record and the directories of a set-aside copy.
func (s *xlStorage) borrowRoomToSetAside(volume, name string) (takeBack func()) {
	if volume != minioMetaBucket || !strings.HasPrefix(name, setAsideDir+SlashSeparator) {
		return func() {}
	}
	return s.borrowRoom(leaveHalf)
}
