// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// A client's delete does not depend on what a key holds now, except for its locks. So it needs a
// write quorum, but no agreement among the drives.

// readDriveCopy reads one drive's copy of a version. The error is errFileCorrupt only if the drive
// delivers the file and it cannot be parsed.
func readDriveCopy(ctx context.Context, disk StorageAPI, bucket, object, versionID string) (FileInfo, error) {
	if disk == nil {
		return FileInfo{}, errDiskNotFound
	}
	// Other reads report an empty file as absent, and some damage like a fault of the drive.
	buf, err := disk.ReadAll(ctx, bucket, pathJoin(object, xlStorageFormatFile))
	if err != nil {
		return FileInfo{}, err
	}
	var xl xlMetaV2
	if xl.LoadOrConvert(buf) != nil {
		return FileInfo{}, errFileCorrupt
	}
	return xl.ToFileInfo(bucket, object, versionID, false, true)
}

// driveCopies is what the drives of a set have of one version.
type driveCopies struct {
	sound                   []FileInfo
	absent, damaged, silent int
}

func (c driveCopies) drives() int { return len(c.sound) + c.absent + c.damaged + c.silent }

func (c driveCopies) mostAnswer() bool { return 2*c.silent < c.drives() }

// mayHideChange says whether a silent drive may have an acknowledged change that no sound copy shows.
func (c driveCopies) mayHideChange() bool { return c.silent > 0 && 2*(c.silent+c.damaged) > c.drives() }

func (er erasureObjects) readDriveCopies(ctx context.Context, bucket, object, versionID string) (copies driveCopies) {
	disks := er.getDisks()
	metas := make([]FileInfo, len(disks))
	g := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		g.Go(func() (err error) {
			metas[i], err = readDriveCopy(ctx, disk, bucket, object, versionID)
			return err
		}, i)
	}
	for i, err := range g.Wait() {
		switch {
		case err == nil:
			copies.sound = append(copies.sound, metas[i])
		case isAbsence(err):
			copies.absent++
		case err == errFileCorrupt:
			copies.damaged++
		default:
			copies.silent++
		}
	}
	return copies
}

// lockStrength is 2 for a lock that nobody can bypass, 1 for governance mode, and 0 without a lock.
func lockStrength(fi FileInfo, now time.Time) int {
	retention := objectlock.GetObjectRetentionMeta(fi.Metadata)
	switch {
	case objectlock.GetObjectLegalHoldMeta(fi.Metadata).Status == objectlock.LegalHoldOn:
		return 2
	case !retention.Mode.Valid() || retention.RetainUntilDate.Before(now):
		return 0
	case retention.Mode == objectlock.RetCompliance:
		return 2
	}
	return 1
}

// strictest returns the copy by which a delete is judged: the newest with the strongest lock.
func (c driveCopies) strictest(byVersion bool, now time.Time) (fi FileInfo, ok bool) {
	// A delete marker would pass for the key's deletion, although most drives may lack it.
	candidates := slices.DeleteFunc(slices.Clone(c.sound), func(fi FileInfo) bool { return fi.Deleted && !byVersion })
	if !c.mostAnswer() || len(candidates) == 0 {
		return FileInfo{}, c.mostAnswer() && !byVersion
	}
	return slices.MaxFunc(candidates, func(a, b FileInfo) int {
		return cmp.Or(cmp.Compare(lockStrength(a, now), lockStrength(b, now)), a.ModTime.Compare(b.ModTime))
	}), true
}

// copyForDelete stands in for a version whose read has failed, if opts.AnyCopy allows that.
func (er erasureObjects) copyForDelete(ctx context.Context, bucket, object string, opts ObjectOptions, failure error) (FileInfo, bool) {
	if !opts.AnyCopy || !errors.Is(failure, errErasureReadQuorum) {
		return FileInfo{}, false
	}
	copies := er.readDriveCopies(ctx, bucket, object, opts.VersionID)
	fi, ok := copies.strictest(opts.VersionID != "", UTCNow())
	if ok && opts.VersionID != "" && lockStrength(fi, UTCNow()) < 2 {
		if copies.mayHideChange() && !fi.Deleted && mayHaveLocks(bucket) {
			return fi, false
		}
		// A replicated delete is recorded in the version itself, which too few drives have.
		target := ObjectToDelete{ObjectV: ObjectV{ObjectName: decodeDirObject(object), VersionID: opts.VersionID}}
		ok = !checkReplicateDelete(ctx, bucket, target, fi.ToObjectInfo(bucket, object, true), opts, nil).ReplicateAny()
	}
	return fi, ok
}

// commitDelete is deleteObjectVersion with the same result on every drive, for a client's or a replicated request.
func (er erasureObjects) commitDelete(ctx context.Context, bucket, object string, fi FileInfo, opts ObjectOptions) error {
	replicated := opts.ReplicationRequest && opts.VersionID != "" && !opts.DeleteMarker && !fi.MarkDeleted
	nullMarker := opts.VersionSuspended && opts.VersionID == "" && fi.Deleted && !opts.DeleteMarker // Also that of an expiry.
	if (opts.AnyCopy || replicated || nullMarker) && fi.VersionPurgeStatus().Empty() {
		// Otherwise a drive adds a delete marker that it is to remove and lacks, and keeps the time of an old one.
		fi.Deleted, fi.MarkDeleted = fi.Deleted && opts.VersionID == "", false
	}
	return er.completeDelete(ctx, bucket, fi, opts, er.deleteObjectVersion(ctx, bucket, object, fi, opts.DeleteMarker))
}

// completeDeleteOf is completeDelete for the object with this index in a DeleteObjects request.
func (er erasureObjects) completeDeleteOf(ctx context.Context, bucket string, key FileInfoVersions, index int, opts ObjectOptions, result error) error {
	if at := slices.IndexFunc(key.Versions, func(fi FileInfo) bool { return fi.Idx == index }); at >= 0 {
		return er.completeDelete(ctx, bucket, key.Versions[at], opts, result)
	}
	return result
}

// completeDelete finishes a delete that has missed its quorum because drives lack the key, or have
// a damaged copy. fi is the delete marker to add, or else the version to remove.
func (er erasureObjects) completeDelete(ctx context.Context, bucket string, fi FileInfo, opts ObjectOptions, result error) error {
	disks := er.getDisks()
	quorum := len(disks)/2 + 1
	if !opts.AnyCopy || !errors.Is(result, errErasureWriteQuorum) || !fi.VersionPurgeStatus().Empty() || countOnlineDisks(disks) < quorum {
		return result
	}
	ctx, err := beginCommit(ctx)
	if err != nil {
		return err
	}
	change := globalRepairs.begin(objectKey(bucket, fi.Name))
	defer change.end()
	g := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		g.Go(func() error { return completeDeleteOn(ctx, disk, bucket, fi) }, i)
	}
	errs := g.Wait()
	change.judge(errs)
	if countErrs(errs, nil) < quorum {
		return result
	}
	return nil
}

func completeDeleteOn(ctx context.Context, disk StorageAPI, bucket string, fi FileInfo) error {
	has, err := readDriveCopy(ctx, disk, bucket, fi.Name, cmp.Or(fi.VersionID, nullVersionID))
	switch {
	case err == nil && fi.Deleted && has.Deleted && has.ModTime.Equal(fi.ModTime):
		return nil
	case err == nil:
		return errErasureWriteQuorum // The drive has rejected the change.
	case err == errFileCorrupt:
		if err := removeDamagedCopy(ctx, disk, bucket, fi.Name); err != nil {
			return err
		}
	case isSilence(err):
		return err
	}
	if fi.Deleted {
		return disk.DeleteVersion(ctx, bucket, fi.Name, fi, true, DeleteOptions{})
	}
	return nil
}

// removeDamagedCopy removes an xl.meta that cannot be parsed, as an upload or a heal would. The data
// stays if it may belong to other versions.
func removeDamagedCopy(ctx context.Context, disk StorageAPI, bucket, object string) error {
	if versioning, err := globalBucketVersioningSys.Get(bucket); err == nil && versioning.Status == "" {
		dirs, _ := disk.ListDir(ctx, "", bucket, object, -1)
		for _, dir := range dirs {
			if dir = strings.TrimSuffix(dir, SlashSeparator); uuid.Validate(dir) != nil {
				continue
			}
			// Only files go, because keys below this one can have the same names.
			files, _ := disk.ListDir(ctx, "", bucket, pathJoin(object, dir), -1)
			for _, file := range files {
				if strings.HasPrefix(file, "part.") && !strings.HasSuffix(file, SlashSeparator) {
					disk.Delete(ctx, bucket, pathJoin(object, dir, file), DeleteOptions{})
				}
			}
		}
	}
	return disk.Delete(ctx, bucket, pathJoin(object, xlStorageFormatFile), DeleteOptions{Immediate: true})
}
