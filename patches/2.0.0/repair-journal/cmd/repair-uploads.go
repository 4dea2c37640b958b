// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"
)

// queueUploadIfMissed takes the drives that have stored a step of a multipart upload.
func queueUploadIfMissed(disks []StorageAPI, bucket, object, uploadID string) {
	if diskCount(disks) < len(disks) {
		change := globalRepairs.begin(repairKey{bucket, object, uploadID, repairUpload})
		change.missed = true
		change.end()
	}
}

// uploadRepair copies an upload in progress to the drives that lack it, so that the client can
// continue while another node is down.
type uploadRepair struct {
	repairKey
	z   *erasureServerPools
	set *erasureObjects
	dir string
}

func (z *erasureServerPools) repairUpload(ctx context.Context, key repairKey) error {
	for _, set := range z.setsFor(key.bucket, key.object) {
		upload := uploadRepair{key, z, set, set.getUploadIDDir(key.bucket, key.object, key.version)}
		// Not found: it has ended, or is in another pool.
		if err := upload.run(ctx); err != nil && !errors.Is(err, errUploadIDNotFound) {
			return err
		}
	}
	return nil
}

func (u uploadRepair) run(ctx context.Context) error {
	// No part has the number 0, so its lock can stand for the metadata.
	err := u.withPartLock(ctx, 0, func(ctx context.Context) error { return u.whileOpen(ctx, u.metadata) })
	if err != nil {
		return err
	}
	numbers, err := u.differingParts(ctx)
	if err != nil {
		return err
	}
	var lost error
	for _, number := range numbers {
		err := u.withPartLock(ctx, number, func(ctx context.Context) error { return u.part(ctx, number) })
		if errors.Is(err, errRepairLost) {
			lost = err
		} else if err != nil {
			return err
		}
	}
	return lost
}

// withPartLock keeps a client from replacing the part.
func (u uploadRepair) withPartLock(ctx context.Context, number int, step func(context.Context) error) error {
	lock := u.set.NewNSLock(u.bucket, pathJoin(u.object, u.version, strconv.Itoa(number)))
	held, err := lock.GetLock(ctx, newDynamicTimeout(2*time.Second, 2*time.Second))
	if err != nil {
		return errRepairBusy
	}
	defer lock.Unlock(held)
	return step(held.Context())
}

// whileOpen commits a short step while completion and abort wait. The caller holds a part's lock.
func (u uploadRepair) whileOpen(ctx context.Context, step func(context.Context, FileInfo, []StorageAPI) error) error {
	lock := u.z.NewNSLock(u.bucket, pathJoin(u.object, u.version))
	held, err := lock.GetRLock(ctx, newDynamicTimeout(2*time.Second, 2*time.Second))
	if err != nil {
		return errRepairBusy
	}
	defer lock.RUnlock(held)
	fi, disks, err := u.read(held.Context())
	if err != nil {
		return err
	}
	if ctx, err = beginCommit(held.Context()); err != nil {
		return errRepairBusy
	}
	return step(ctx, fi, disks)
}

// read returns the upload's metadata and all drives, in the order of their shards.
func (u uploadRepair) read(ctx context.Context) (FileInfo, []StorageAPI, error) {
	fi, _, err := u.set.checkUploadIDExists(ctx, u.bucket, u.object, u.version, false)
	if isAbsence(err) || errors.Is(err, errUploadIDNotFound) {
		return fi, nil, errUploadIDNotFound
	}
	disks := u.set.getDisks()
	_, answers := readAllRawFileInfo(ctx, disks, minioMetaMultipartBucket, u.dir, true)
	switch {
	case slices.ContainsFunc(answers, isAway):
		return fi, nil, errRepairWaits
	case err != nil && countErrs(answers, nil) <= len(disks)/2:
		return fi, nil, errUploadIDNotFound // Only remains are left, which expire.
	case err != nil:
		return fi, nil, fmt.Errorf("upload %s: %w", u.version, errRepairLost)
	}
	return fi, shuffleDisks(disks, fi.Erasure.Distribution), nil
}

func (u uploadRepair) metadata(ctx context.Context, fi FileInfo, disks []StorageAPI) error {
	_, answers := readAllFileInfo(ctx, disks, "", minioMetaMultipartBucket, u.dir, "", false, false)
	for index, answer := range answers {
		if answer != nil {
			fi.Fresh, fi.Erasure.Index = true, index+1
			if err := disks[index].WriteMetadata(ctx, "", minioMetaMultipartBucket, u.dir, fi); err != nil {
				return err
			}
		}
	}
	return nil
}

func (u uploadRepair) partPath(fi FileInfo, number int) string {
	return pathJoin(u.dir, fi.DataDir, fmt.Sprintf("part.%d", number))
}

// readParts returns each drive's copy of each part, by part. A missing copy has no ETag.
func (u uploadRepair) readParts(ctx context.Context, fi FileInfo, disks []StorageAPI, numbers ...int) ([][]ObjectPartInfo, error) {
	paths, copies := make([]string, len(numbers)), make([][]ObjectPartInfo, len(numbers))
	for i, number := range numbers {
		paths[i] = u.partPath(fi, number) + ".meta"
	}
	for _, disk := range disks {
		parts, err := disk.ReadParts(ctx, minioMetaMultipartBucket, paths...)
		if err != nil || len(parts) != len(paths) || slices.Contains(parts, nil) {
			return nil, errRepairWaits
		}
		for i, part := range parts {
			copies[i] = append(copies[i], *part)
		}
	}
	return copies, ctx.Err()
}

// differingParts lists the parts that a read quorum has, and that not all drives have alike.
func (u uploadRepair) differingParts(ctx context.Context) (differing []int, err error) {
	fi, disks, err := u.read(ctx)
	if err != nil {
		return nil, err
	}
	numbers, err := u.set.listParts(ctx, disks, pathJoin(u.dir, fi.DataDir)+SlashSeparator, fi.Erasure.DataBlocks)
	if isAbsence(err) || err == nil && len(numbers) == 0 {
		return nil, nil
	} else if errors.Is(err, errErasureReadQuorum) {
		return nil, errRepairWaits
	} else if err != nil {
		return nil, err
	}
	copies, err := u.readParts(ctx, fi, disks, numbers...)
	for i, ofPart := range copies {
		if _, count := commonPart(ofPart); count < len(disks) {
			differing = append(differing, numbers[i])
		}
	}
	return differing, err
}

// commonPart finds the content that most drives have. In a tie the later upload wins.
func commonPart(copies []ObjectPartInfo) (common ObjectPartInfo, most int) {
	counts := make(map[string]int)
	for _, part := range copies {
		counts[part.ETag]++
	}
	for _, part := range copies {
		if count := counts[part.ETag]; part.ETag != "" && (count > most || count == most && part.ModTime.After(common.ModTime)) {
			common, most = part, count
		}
	}
	return common, most
}

// part rebuilds the shards of one part. It decides again, since the client may have replaced it.
func (u uploadRepair) part(ctx context.Context, number int) error {
	fi, disks, err := u.read(ctx)
	if err != nil {
		return err
	}
	copies, err := u.readParts(ctx, fi, disks, number)
	if err != nil {
		return err
	}
	part, count := commonPart(copies[0])
	if count < fi.Erasure.DataBlocks || count == len(disks) {
		return nil
	}
	meta, err := part.MarshalMsg(nil)
	if err != nil {
		return err
	}
	erasure, err := NewErasure(ctx, fi.Erasure.DataBlocks, fi.Erasure.ParityBlocks, fi.Erasure.BlockSize)
	if err != nil {
		return err
	}
	path, size, tmpDir := u.partPath(fi, number), erasure.ShardFileSize(part.Size), mustGetUUID()
	tmpPath := pathJoin(tmpDir, "part")
	defer u.set.deleteAll(context.Background(), minioMetaTmpBucket, tmpDir)

	readers, writers := make([]io.ReaderAt, len(disks)), make([]io.Writer, len(disks))
	for i, disk := range disks {
		if copies[0][i].ETag == part.ETag {
			readers[i] = newBitrotReader(disk, nil, minioMetaMultipartBucket, path, size, DefaultBitrotAlgorithm, nil, erasure.ShardSize())
		} else {
			writers[i] = newBitrotWriter(disk, "", minioMetaTmpBucket, tmpPath, size, DefaultBitrotAlgorithm, erasure.ShardSize())
		}
	}
	// Heal and closeBitrotWriters set a writer that fails to nil.
	working := slices.Clone(writers)
	err = erasure.Heal(ctx, working, readers, part.Size, nil)
	closeBitrotReaders(readers)
	closed := closeBitrotWriters(slices.Clone(writers))
	if errors.Is(err, errErasureReadQuorum) {
		if _, _, err := u.read(ctx); err != nil { // A drive may have left during the read.
			return err
		}
		return fmt.Errorf("upload %s, part %d: %w", u.version, number, errRepairLost)
	} else if err != nil && !IsErr(err, errFileCorrupt, errFileNotFound) { // It did without a damaged shard.
		return err
	}
	for i, disk := range disks {
		if writers[i] == nil {
			continue
		}
		// Without the patch shard-write-errors, closing a writer hides an error in its last block.
		files, err := disk.StatInfoFile(ctx, minioMetaTmpBucket, tmpPath, false)
		whole := err == nil && len(files) == 1 && files[0].Size == bitrotShardFileSize(size, erasure.ShardSize(), DefaultBitrotAlgorithm)
		if !whole || working[i] == nil || closed[i] != nil {
			return errRepairWaits
		}
	}
	return u.whileOpen(ctx, func(ctx context.Context, _ FileInfo, _ []StorageAPI) error {
		for i, disk := range disks {
			if writers[i] == nil {
				continue
			}
			// A crash must not leave the new shard beside the description of an old one.
			if copies[0][i].ETag != "" && disk.DeleteBulk(ctx, minioMetaMultipartBucket, path+".meta") != nil {
				return errRepairWaits
			}
			if disk.RenamePart(ctx, minioMetaTmpBucket, tmpPath, minioMetaMultipartBucket, path, meta, u.dir) != nil {
				return errRepairWaits
			}
		}
		return nil
	})
}
