// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A heal does not destroy a version because other drives lack it. It sets the version aside, and
// puts it back once enough drives have it. This uses only calls that every build's drives know.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/minio/minio/internal/logger"
)

const (
	// Below .minio.sys. Each key has a directory with its records and their data directories.
	setAsideDir = "set-aside/objects"
	// For data whose removal is explained. It is never put back, and raises no alert.
	leftoversDir = "set-aside/leftovers"

	// Tells a drive that a client has asked for this delete. It is not stored.
	requestedDeleteKey = ReservedMetadataPrefixLower + "requested-delete"
)

// asideRecord is one drive's copy of a version.
type asideRecord struct {
	Bucket   string    `json:"bucket"`
	Object   string    `json:"object"`
	Version  string    `json:"version"`
	At       time.Time `json:"at"`
	Reason   string    `json:"reason"`
	FileInfo []byte    `json:"fileinfo"`

	fi   FileInfo
	file string
}

func asideDirOf(area, bucket, object string) string {
	return pathJoin(area, getSHA256Hash([]byte(bucket+SlashSeparator+object)))
}

func readAsideRecords(ctx context.Context, disk StorageAPI, dir string) (records []asideRecord) {
	names, _ := disk.ListDir(ctx, "", minioMetaBucket, dir, -1)
	for _, name := range names {
		if !strings.HasSuffix(name, ".json") {
			continue
		}
		record := asideRecord{file: pathJoin(dir, name)}
		content, err := disk.ReadAll(ctx, minioMetaBucket, record.file)
		if err != nil || json.Unmarshal(content, &record) != nil {
			continue
		}
		if _, err := record.fi.UnmarshalMsg(record.FileInfo); err == nil {
			records = append(records, record)
		}
	}
	return records
}

// drop removes the record, and with a key's last record its data.
func (r asideRecord) drop(ctx context.Context, disk StorageAPI) {
	dir := asideDirOf(setAsideDir, r.Bucket, r.Object)
	disk.Delete(ctx, minioMetaBucket, r.file, DeleteOptions{})
	names, err := disk.ListDir(ctx, "", minioMetaBucket, dir, -1)
	if err == nil && !slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, ".json") }) {
		disk.Delete(ctx, minioMetaBucket, dir, DeleteOptions{Recursive: true})
	}
}

// protectionChanged is when tags, retention or legal hold were last set, which leaves the version's time alone.
func protectionChanged(fi FileInfo) (latest int64) {
	for _, name := range []string{TaggingTimestamp, ObjectLockRetentionTimestamp, ObjectLockLegalHoldTimestamp} {
		if at, err := time.Parse(time.RFC3339Nano, fi.Metadata[ReservedMetadataPrefixLower+name]); err == nil {
			latest = max(latest, at.UnixNano())
		}
	}
	return latest
}

// compareCopies orders the copies of one version by age. The zero value, no copy, comes first.
func compareCopies(a, b FileInfo) int {
	if order := a.ModTime.Compare(b.ModTime); order != 0 || a.protection() == b.protection() {
		return order
	}
	return cmp.Compare(protectionChanged(a), protectionChanged(b))
}

func sameCopy(a, b FileInfo) bool {
	return compareCopies(a, b) == 0 && a.DataDir == b.DataDir
}

// versionCopies is what the drives of a set have of one version. Its users hold the object's lock.
type versionCopies struct {
	bucket, object, version string

	disks []StorageAPI
	metas []FileInfo
	errs  []error
	files []RawFileInfo
}

func (er erasureObjects) readVersionCopies(ctx context.Context, bucket, object, version string) versionCopies {
	c := versionCopies{bucket: bucket, object: object, version: cmp.Or(version, nullVersionID), disks: er.getDisks()}
	// Not ReadVersion, which presents a small part file as inline data.
	c.files, c.errs = readAllRawFileInfo(ctx, c.disks, bucket, object, true)
	c.metas = make([]FileInfo, len(c.disks))
	for i, file := range c.files {
		if c.errs[i] != nil {
			continue
		}
		fi, err := getFileInfo(file.Buf, bucket, object, c.version, fileInfoOpts{Data: true})
		if c.errs[i] = err; err == nil {
			c.metas[i] = fi
		}
	}
	return c
}

func (c versionCopies) String() string {
	return fmt.Sprintf("%s/%s (version %s)", c.bucket, decodeDirObject(c.object), c.version)
}

// split returns the drives that have this copy, and those that have none.
func (c versionCopies) split(fi FileInfo) (holders, lacking []StorageAPI) {
	for i, disk := range c.disks {
		if c.errs[i] == nil && sameCopy(c.metas[i], fi) {
			holders = append(holders, disk)
		} else if isAbsence(c.errs[i]) {
			lacking = append(lacking, disk)
		}
	}
	return holders, lacking
}

// current returns the copy that a write quorum has.
func (c versionCopies) current() (FileInfo, bool) {
	for _, fi := range c.metas {
		if holders, _ := c.split(fi); isWriteQuorum(fi.ReadQuorum(0), len(holders), len(c.disks)) {
			return fi, true
		}
	}
	return FileInfo{}, false
}

// ownsData says whether drive i has a data directory that no other version uses.
func (c versionCopies) ownsData(i int) bool {
	var xl xlMetaV2
	return c.metas[i].DataDir != "" && xl.LoadOrConvert(c.files[i].Buf) == nil && xl.SharedDataDirCountStr(c.version, c.metas[i].DataDir) == 0
}

// moveAside takes the copy of drive i out of the object. If its data directory is inUse, only the
// metadata is saved. A repetition completes a move that a crash has interrupted.
func (c versionCopies) moveAside(ctx context.Context, i int, area, reason, inUse string) error {
	disk, fi, dir := c.disks[i], c.metas[i], asideDirOf(area, c.bucket, c.object)
	encoded, err := fi.MarshalMsg(nil)
	if err != nil {
		return err
	}
	record, _ := json.Marshal(asideRecord{Bucket: c.bucket, Object: c.object, Version: c.version, At: UTCNow(), Reason: reason, FileInfo: encoded})
	stays := inUse != "" && inUse == fi.DataDir
	err = disk.WriteAll(ctx, minioMetaBucket, fmt.Sprintf("%s/%s-%d-%d.json", dir, c.version, fi.ModTime.UnixNano(), protectionChanged(fi)), record)
	if err == nil && !stays && c.ownsData(i) {
		err = moveDataDir(ctx, disk, c.bucket, c.object, minioMetaBucket, dir, fi.DataDir)
	}
	switch {
	case err == nil:
		healingLogEvent(ctx, "%s is set aside in %s/%s/%s: %s", c, disk, minioMetaBucket, dir, reason)
	case !isLocked(fi) && reason != lostWithDrive && (errors.Is(err, errDiskFull) || strings.Contains(err.Error(), "no space left")):
		healingLogEvent(ctx, "%s cannot be set aside and is deleted, because %s is full: %s", c, disk, reason)
	default:
		return fmt.Errorf("%s cannot be set aside on %s: %v", c, disk, err)
	}
	if stays {
		return nil
	}
	// As an undo, this leaves no record of a deletion. The content in a remote tier stays, too.
	removed := FileInfo{VersionID: fi.VersionID}
	removed.SetTierFreeVersionID(mustGetUUID())
	removed.SetSkipTierFreeVersion()
	return disk.DeleteVersion(ctx, c.bucket, c.object, removed, false, DeleteOptions{UndoWrite: true})
}

// moveDataDir moves the files one by one, since the target may have some of them. No source is no error.
func moveDataDir(ctx context.Context, disk StorageAPI, fromVolume, from, toVolume, to, dataDir string) error {
	names, err := disk.ListDir(ctx, "", fromVolume, pathJoin(from, dataDir), -1)
	if isSilence(err) {
		return err
	}
	for _, name := range names {
		if strings.HasPrefix(name, "part.") {
			if err := disk.RenameFile(ctx, fromVolume, pathJoin(from, dataDir, name), toVolume, pathJoin(to, dataDir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// each calls do for the drives that have a copy.
func (c versionCopies) each(ctx context.Context, do func(ctx context.Context, i int) error) error {
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	var errs []error
	for i := range c.disks {
		if c.errs[i] == nil {
			errs = append(errs, do(ctx, i))
		}
	}
	return errors.Join(errs...)
}

// setAside removes a version that cannot be read. It destroys only the copies whose deletion is
// recorded, and that no lock protects. The caller holds the object's lock.
func (er erasureObjects) setAside(ctx context.Context, bucket, object, version, reason string) error {
	if staysWithBucket(ctx, bucket, object) {
		return nil
	}
	c := er.readVersionCopies(ctx, bucket, object, version)
	if silent := slices.IndexFunc(c.errs, isSilence); silent >= 0 {
		return c.errs[silent]
	}
	deleted, noted, unnoted := make(map[writeID]bool), make(map[writeID]bool), make(map[writeID]error)
	freeID := mustGetUUID()
	return c.each(ctx, func(ctx context.Context, i int) error {
		fi := c.metas[i]
		id := writeIDOf(bucket, object, fi)
		if _, known := deleted[id]; !known {
			holders, lacking := c.split(fi)
			deleted[id] = disposable(bucket, object) || fi.ModTime.Equal(timeSentinel1970) ||
				anyDeletionWitness(ctx, slices.Concat(lacking, holders), id)
			if !deleted[id] {
				deleted[id], _ = deletedWithTree(ctx, holders, lacking, bucket, object, fi)
			}
			if !deleted[id] {
				noted[id], unnoted[id] = c.noteLoss(ctx, fi, lacking)
			}
		}
		if unnoted[id] != nil {
			return unnoted[id]
		}
		if noted[id] {
			return c.moveAside(ctx, i, setAsideDir, lostWithDrive, "")
		}
		if !deleted[id] || isLocked(fi) {
			return c.moveAside(ctx, i, setAsideDir, reason, "")
		}
		removed := FileInfo{VersionID: fi.VersionID}
		removed.SetTierFreeVersionID(freeID)
		return c.disks[i].DeleteVersion(ctx, bucket, object, removed, false, DeleteOptions{})
	})
}

// setAsideNewer saves the copies that are newer than the one that is about to replace them.
func (c versionCopies) setAsideNewer(ctx context.Context, than FileInfo) error {
	if disposable(c.bucket, c.object) || compareCopies(slices.MaxFunc(c.metas, compareCopies), than) <= 0 {
		return nil
	}
	return c.each(ctx, func(ctx context.Context, i int) error {
		if compareCopies(c.metas[i], than) <= 0 {
			return nil
		}
		return c.moveAside(ctx, i, setAsideDir, "most drives have an older copy", than.DataDir)
	})
}

func hasParts(ctx context.Context, disk StorageAPI, volume, dir string, fi FileInfo) []bool {
	present := make([]bool, len(fi.Parts))
	if checked, err := disk.CheckParts(ctx, volume, dir, fi); err == nil {
		for i := range min(len(present), len(checked.Results)) {
			present[i] = checked.Results[i] == checkPartSuccess
		}
	}
	return present
}

// complete says whether a drive has every part of a copy, in the object or set aside.
func (c versionCopies) complete(ctx context.Context, disk StorageAPI, fi FileInfo) bool {
	if fi.Deleted || fi.IsRemote() || fi.Size == 0 || len(fi.Data) > 0 {
		return true
	}
	aside := hasParts(ctx, disk, minioMetaBucket, asideDirOf(setAsideDir, c.bucket, c.object), fi)
	for i, present := range hasParts(ctx, disk, c.bucket, c.object, fi) {
		if !present && !aside[i] {
			return false
		}
	}
	return true
}

// putBack restores the newest set-aside copy that has a write quorum together with the copies in
// place, unless it has been deleted or overwritten since. It says whether it changed a drive.
func (c versionCopies) putBack(ctx context.Context) (bool, error) {
	records := make([][]asideRecord, len(c.disks))
	onDrives(c.disks, func(i int, disk StorageAPI) error {
		all := readAsideRecords(ctx, disk, asideDirOf(setAsideDir, c.bucket, c.object))
		records[i] = slices.DeleteFunc(all, func(r asideRecord) bool { return r.Version != c.version || r.fi.XLV1 })
		return nil
	})
	candidates := slices.Concat(records...)
	slices.SortFunc(candidates, func(a, b asideRecord) int { return cmp.Or(compareCopies(b.fi, a.fi), a.At.Compare(b.At)) })
	for _, candidate := range slices.CompactFunc(candidates, func(a, b asideRecord) bool { return sameCopy(a.fi, b.fi) }) {
		if compareCopies(candidate.fi, slices.MaxFunc(c.metas, compareCopies)) < 0 {
			break
		}
		chosen, inPlace := make(map[int]asideRecord), 0
		for i, disk := range c.disks {
			at := slices.IndexFunc(records[i], func(r asideRecord) bool { return sameCopy(r.fi, candidate.fi) })
			switch {
			case isSilence(c.errs[i]) || errors.Is(c.errs[i], errVolumeNotFound):
			case at >= 0 && c.complete(ctx, disk, records[i][at].fi):
				chosen[i] = records[i][at]
			case sameCopy(c.metas[i], candidate.fi) && c.complete(ctx, disk, c.metas[i]):
				inPlace++
			}
		}
		if len(chosen) > 0 && isWriteQuorum(candidate.fi.ReadQuorum(0), inPlace+len(chosen), len(c.disks)) && !c.deletedSince(ctx, candidate) {
			return true, c.restore(ctx, chosen)
		}
	}
	return false, nil
}

func (c versionCopies) deletedSince(ctx context.Context, record asideRecord) bool {
	witnesses := deletionWitnesses(ctx, c.disks, writeIDOf(c.bucket, c.object, record.fi))
	if isLocked(record.fi) {
		// Fewer records come from a time in which most hosts ran from snapshots without the lock.
		return isMajority(witnesses, len(c.disks))
	}
	owner, name := owningBucket(c.bucket, c.object)
	deletions, _ := readTreeDeletions(ctx, c.disks, owner)
	return missedDeletion(deletions, nil, name, record.At) || witnesses > 0
}

func (c versionCopies) restore(ctx context.Context, chosen map[int]asideRecord) error {
	// The repair brings the version to the other drives.
	change := globalRepairs.begin(objectKey(c.bucket, c.object))
	defer change.end()
	defer globalRepairs.add(objectKey(c.bucket, c.object))
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	for i, record := range chosen {
		if record.fi.DataDir != "" {
			err = moveDataDir(ctx, c.disks[i], minioMetaBucket, asideDirOf(setAsideDir, c.bucket, c.object), c.bucket, c.object, record.fi.DataDir)
		}
		// A copy in place may have a newer replication status.
		if err == nil && !sameCopy(c.metas[i], record.fi) {
			err = c.disks[i].WriteMetadata(ctx, "", c.bucket, c.object, record.fi)
		}
		if err != nil {
			return fmt.Errorf("%s cannot be put back on %s: %v", c, c.disks[i], err)
		}
	}
	for i, record := range chosen {
		if replaced := c.metas[i].DataDir; replaced != record.fi.DataDir && c.ownsData(i) {
			c.disks[i].Delete(ctx, c.bucket, pathJoin(c.object, replaced), DeleteOptions{Recursive: true})
		}
		record.drop(ctx, c.disks[i])
	}
	healingLogEvent(ctx, "%s is put back: enough drives have it again", c)
	go reloadSettingsFile(c.bucket, c.object)
	return nil
}

// reloadSettingsFile makes all nodes read a bucket's settings, an account or a policy again.
func reloadSettingsFile(bucket, object string) {
	ctx, peers := GlobalContext, globalNotificationSys
	if bucket != minioMetaBucket || peers == nil {
		return
	}
	if owner, name := owningBucket(bucket, object); name == "" {
		globalBucketMetadataSys.distrust(owner)
		peers.LoadBucketMetadata(ctx, owner)
		return
	}
	for prefix, reload := range map[string]func(rest string){
		iamConfigUsersPrefix:           func(rest string) { peers.LoadUser(ctx, path.Dir(rest), false) },
		iamConfigServiceAccountsPrefix: func(rest string) { peers.LoadServiceAccount(ctx, path.Dir(rest)) },
		iamConfigGroupsPrefix:          func(rest string) { peers.LoadGroup(ctx, path.Dir(rest)) },
		iamConfigPoliciesPrefix:        func(rest string) { peers.LoadPolicy(ctx, path.Dir(rest)) },
		iamConfigPolicyDBUsersPrefix:   func(rest string) { peers.LoadPolicyMapping(ctx, strings.TrimSuffix(rest, ".json"), regUser, false) },
		iamConfigPolicyDBGroupsPrefix:  func(rest string) { peers.LoadPolicyMapping(ctx, strings.TrimSuffix(rest, ".json"), regUser, true) },
	} {
		if rest, found := strings.CutPrefix(object, prefix); found && globalIAMSys.Initialized() {
			reload(rest)
			globalIAMSys.loadWatchedEvent(ctx, iamWatchEvent{isCreated: true, keyPath: object})
		}
	}
}

// revived says whether a copy that enough drives have for a heal has been deleted all the same.
// A failed delete leaves records, too, but on no more than half of the drives.
func (c versionCopies) revived(ctx context.Context, fi FileInfo, pools int) (bool, error) {
	holders, lacking := c.split(fi)
	if len(lacking) == 0 || 2*len(holders) < len(c.disks) {
		return false, nil
	}
	id := writeIDOf(c.bucket, c.object, fi)
	if deletionWitnesses(ctx, lacking, id) > 0 && 2*deletionWitnesses(ctx, c.disks, id) > len(c.disks) {
		if !fi.Deleted && !fi.IsRemote() {
			return true, nil
		}
		// A marker or tiered version looks the same when it is written again, above all by a move back to this pool.
		rewritten := deletionWitnesses(ctx, holders, id)
		return rewritten == 0 || pools == 1 && rewritten < len(holders), nil
	}
	return deletedWithTree(ctx, holders, lacking, c.bucket, c.object, fi)
}

// undoRollback comes before a heal. It corrects what drives from old snapshots would spread, and
// says whether it changed a drive. It costs nothing while the drives agree.
func (er erasureObjects) undoRollback(ctx context.Context, bucket, object, version string, disks []StorageAPI, metas []FileInfo, errs []error) (bool, error) {
	if disposable(bucket, object) {
		return false, nil
	}
	seen := versionCopies{bucket: bucket, object: object, disks: disks, metas: metas, errs: errs}
	newest := slices.MaxFunc(metas, compareCopies)
	revived, err := seen.revived(ctx, newest, len(globalEndpoints))
	if err != nil {
		return false, err
	}
	if revived {
		defer func() { go reloadSettingsFile(bucket, object) }()
		c := er.readVersionCopies(ctx, bucket, object, version)
		return true, c.each(ctx, func(ctx context.Context, i int) error {
			if !sameCopy(c.metas[i], newest) {
				return nil
			}
			if isLocked(c.metas[i]) {
				return c.moveAside(ctx, i, setAsideDir, "its deletion is recorded, but this copy is locked", "")
			}
			return c.moveAside(ctx, i, leftoversDir, "its deletion is recorded", "")
		})
	}
	if holders, _ := seen.split(newest); isWriteQuorum(newest.ReadQuorum(0), len(holders), len(disks)) {
		return false, nil
	}
	return er.readVersionCopies(ctx, bucket, object, version).putBack(ctx)
}

func isClientDelete(ctx context.Context) bool {
	request := logger.GetReqInfo(ctx)
	return request != nil && (request.API == "DeleteObject" || request.API == "DeleteMultipleObjects")
}

// prepareDelete limits a delete to what was asked for. A client means any copy of the version, also
// one that is set aside. A lifecycle rule or a move means the copy that it has read.
func (er erasureObjects) prepareDelete(ctx context.Context, bucket, object string, fi *FileInfo) {
	switch {
	case isClientDelete(ctx):
		if fi.Metadata == nil {
			fi.Metadata = make(map[string]string)
		}
		fi.Metadata[requestedDeleteKey] = "true"
	case cmp.Or(fi.VersionID, nullVersionID) == nullVersionID && !isMinioMetaBucketName(bucket) && er.setDriveCount > 1:
		c := er.readVersionCopies(ctx, bucket, object, nullVersionID)
		if current, found := c.current(); found {
			healingLogIf(ctx, c.setAsideNewer(ctx, current))
		}
	}
}

// deleteAbsent passes a client's delete of a version that cannot be found on to the drives, since a
// few may have it. Not with object lock: nothing has checked that version's retention.
func (z *erasureServerPools) deleteAbsent(ctx context.Context, bucket, object string, opts ObjectOptions, cause error) {
	if !isClientDelete(ctx) || !isErrObjectNotFound(cause) && !isErrVersionNotFound(cause) || opts.ReplicationRequest || opts.Versioned && opts.VersionID == "" {
		return
	}
	if retention, err := globalBucketObjectLockSys.Get(bucket); err != nil || retention.LockEnabled {
		return
	}
	fi := FileInfo{VersionID: opts.VersionID, Metadata: map[string]string{requestedDeleteKey: "true"}}
	fi.SetTierFreeVersionID(mustGetUUID())
	ctx, err := beginCommit(ctx)
	if err != nil {
		return
	}
	for _, set := range z.setsFor(bucket, object) {
		onDrives(set.getDisks(), func(_ int, disk StorageAPI) error {
			return disk.DeleteVersion(ctx, bucket, object, fi, false, DeleteOptions{})
		})
	}
}
