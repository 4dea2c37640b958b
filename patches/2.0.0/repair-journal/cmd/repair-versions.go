// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"
	"github.com/tinylib/msgp/msgp"
)

const (
	// A heal rewrites xl.meta for each version. From so many versions on, one write adds many.
	repairBatchLeast = 16
	// For a larger version, its data costs more than that rewrite.
	repairBatchLargest = 8 << 20
	// A batch holds the key's lock, and ends after this time.
	repairBatchTime = 2 * time.Second
	// A node that has returned answers over the websocket up to 30 seconds before the HTTP client,
	// which sends files, reconnects. Its start also clears its temporary directory. So a batch is
	// retried, after pauses of 31 seconds in all.
	repairBatchRetries = 5
)

// versionBatch has each drive's xl.meta of one key, and adds versions to them in memory.
type versionBatch struct {
	bucket, object string
	temporary      string
	disks          []StorageAPI // nil if the drive's copy is unknown.
	files          []xlMetaV2
	holds          []map[[16]byte]bool
	shared         map[string]bool // Data directories of several versions.
	rebuilt        [][]FileInfo    // For each drive. Their part files are below temporary.
	writeErr       error           // Of a part file.
}

// addMissedVersions gives drives the versions that they lack entirely, and that a write quorum has
// alike. It removes and replaces nothing, and leaves every other case to the heal of the version.
// It returns the versions that need no heal any more.
func (er *erasureObjects) addMissedVersions(ctx context.Context, bucket, object string) map[string]bool {
	added, tried := map[string]bool{}, map[[16]byte]bool{}
	for retries := 0; ; {
		before := maps.Clone(tried)
		versions, more, err := er.addVersionBatch(ctx, bucket, object, tried)
		if IsErr(err, errDiskNotFound, errFileNotFound) && retries < repairBatchRetries && ctx.Err() == nil {
			time.Sleep(time.Second << retries)
			tried, retries = before, retries+1
			continue
		}
		if err != nil {
			healingLogOnceIf(ctx, fmt.Errorf("the versions of %s/%s are repaired one by one: %w", bucket, decodeDirObject(object), err), "repair-batch")
		}
		for _, version := range versions {
			added[version] = true
		}
		if !more || len(versions) == 0 {
			return added
		}
	}
}

// addVersionBatch returns an error if a drive did not take a write.
func (er *erasureObjects) addVersionBatch(ctx context.Context, bucket, object string, tried map[[16]byte]bool) (added []string, more bool, err error) {
	lock := er.NewNSLock(bucket, object)
	held, err := lock.GetLock(ctx, newDynamicTimeout(2*time.Second, 2*time.Second))
	if err != nil {
		return nil, false, nil
	}
	defer lock.Unlock(held)
	ctx = held.Context()

	batch := er.readVersionBatch(ctx, bucket, object)
	if batch == nil {
		return nil, false, nil
	}
	missed := batch.missed()
	if len(missed) < repairBatchLeast {
		return nil, false, nil
	}
	defer er.deleteAll(context.Background(), minioMetaTmpBucket, batch.temporary)
	end := time.Now().Add(repairBatchTime)
	for _, id := range missed {
		if more = time.Now().After(end); more {
			break
		}
		if tried[id] {
			continue
		}
		tried[id] = true
		version := uuid.UUID(id).String()
		copies, ok := batch.rebuild(ctx, version)
		if batch.writeErr != nil {
			return nil, false, batch.writeErr
		}
		if !ok {
			continue
		}
		for i, fi := range copies {
			batch.rebuilt[i] = append(batch.rebuilt[i], fi)
		}
		added = append(added, version)
	}
	for i := range batch.disks {
		if len(batch.rebuilt[i]) == 0 {
			continue
		}
		if err := batch.commit(ctx, i); err != nil {
			return nil, false, err
		}
	}
	return added, more, nil
}

// readVersionBatch returns nil if a drive answers with a file that only a heal can judge.
func (er *erasureObjects) readVersionBatch(ctx context.Context, bucket, object string) *versionBatch {
	disks := er.getDisks()
	b := &versionBatch{
		bucket: bucket, object: object, temporary: mustGetUUID(), disks: slices.Clone(disks),
		files: make([]xlMetaV2, len(disks)), holds: make([]map[[16]byte]bool, len(disks)),
		shared: map[string]bool{}, rebuilt: make([][]FileInfo, len(disks)),
	}
	raw, errs := readAllRawFileInfo(ctx, disks, bucket, object, true)
	for i, err := range errs {
		switch {
		case errors.Is(err, errDiskNotFound):
			b.disks[i] = nil
		case errors.Is(err, errFileNotFound):
		case err != nil || !isXL2V1Format(raw[i].Buf) || b.files[i].Load(raw[i].Buf) != nil:
			return nil
		}
		b.holds[i] = map[[16]byte]bool{}
		for _, version := range b.files[i].versions {
			b.holds[i][version.header.VersionID] = true
		}
		dirs, err := b.files[i].getDataDirs()
		if err != nil {
			return nil
		}
		slices.Sort(dirs)
		for n := 1; n < len(dirs); n++ {
			if dirs[n] == dirs[n-1] {
				b.shared[dirs[n]] = true
			}
		}
	}
	return b
}

// missed lists the versions, oldest first, that most drives have and another one lacks.
func (b *versionBatch) missed() (ids [][16]byte) {
	seen := map[[16]byte]bool{{}: true} // The null version can have been overwritten.
	for _, file := range b.files {
		for _, version := range slices.Backward(file.versions) {
			id, holders, lacking := version.header.VersionID, 0, 0
			if seen[id] || version.header.FreeVersion() {
				continue
			}
			seen[id] = true
			for i, disk := range b.disks {
				if b.holds[i][id] {
					holders++
				} else if disk != nil {
					lacking++
				}
			}
			if lacking > 0 && 2*holders > len(b.disks) {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// agreedCopy returns each drive's copy of a version, and one of them if all are plain and alike.
func (b *versionBatch) agreedCopy(ctx context.Context, version string) (c versionCopies, fi FileInfo, ok bool) {
	c = versionCopies{bucket: b.bucket, object: b.object, disks: b.disks, metas: make([]FileInfo, len(b.disks)), errs: make([]error, len(b.disks))}
	for i, disk := range b.disks {
		if c.errs[i] = errDiskNotFound; disk != nil {
			c.metas[i], c.errs[i] = b.files[i].ToFileInfo(b.bucket, b.object, version, false, true)
		}
	}
	first, holders := slices.Index(c.errs, nil), 0
	if first < 0 {
		return c, fi, false
	}
	fi = c.metas[first]
	if fi.XLV1 || fi.IsRemote() || fi.TransitionStatus != "" || !fi.VersionPurgeStatus().Empty() || fi.Size > repairBatchLargest {
		return c, fi, false
	}
	if !fi.Deleted && (fi.Size == 0 || len(fi.Parts) != 1 || !fi.IsValid() || len(fi.Erasure.Distribution) != len(b.disks)) {
		return c, fi, false
	}
	for i, other := range c.metas {
		switch {
		case b.disks[i] == nil || errors.Is(c.errs[i], errFileVersionNotFound):
		case c.errs[i] != nil || !sameCopy(other, fi) || other.Deleted != fi.Deleted || other.Size != fi.Size || !maps.Equal(other.Metadata, fi.Metadata):
			return c, fi, false
		case !fi.Deleted && (!fi.Equals(other) || other.Erasure.Index != fi.Erasure.Distribution[i]):
			return c, fi, false
		default:
			holders++
		}
	}
	if !isWriteQuorum(fi.ReadQuorum(0), holders, len(b.disks)) {
		return c, fi, false
	}
	revived, err := c.revived(ctx, fi, len(globalEndpoints))
	return c, fi, err == nil && !revived
}

// rebuild returns the version as each drive that lacks it should have it.
func (b *versionBatch) rebuild(ctx context.Context, version string) (map[int]FileInfo, bool) {
	c, fi, ok := b.agreedCopy(ctx, version)
	if !ok {
		return nil, false
	}
	copies := map[int]FileInfo{}
	for i, err := range c.errs {
		if errors.Is(err, errFileVersionNotFound) {
			copies[i] = fi
		}
	}
	if fi.Deleted {
		return copies, true
	}
	// A copy onto the same key shares its data directory, which a drive may already have.
	if !fi.InlineData() && b.shared[fi.DataDir] {
		return nil, false
	}
	erasure, err := NewErasure(ctx, fi.Erasure.DataBlocks, fi.Erasure.ParityBlocks, fi.Erasure.BlockSize)
	if err != nil {
		return nil, false
	}
	part, name := fi.Parts[0], "part."+strconv.Itoa(fi.Parts[0].Number)
	length := erasure.ShardFileOffset(0, part.Size, part.Size)
	readers, writers := make([]io.ReaderAt, len(b.disks)), make([]io.Writer, len(b.disks))
	shards := make([]bytes.Buffer, len(b.disks))
	for i, disk := range b.disks {
		shard := fi.Erasure.Distribution[i] - 1
		if _, lacks := copies[i]; lacks {
			writers[shard] = newStreamingBitrotWriterBuffer(&shards[i], DefaultBitrotAlgorithm, erasure.ShardSize())
		} else if disk != nil {
			var data []byte
			if fi.InlineData() {
				data = b.files[i].data.find(version)
			}
			sum := c.metas[i].Erasure.GetChecksumInfo(part.Number)
			readers[shard] = newBitrotReader(disk, data, b.bucket, pathJoin(b.object, fi.DataDir, name), length, sum.Algorithm, sum.Hash, erasure.ShardSize())
		}
	}
	err = erasure.Heal(ctx, writers, readers, part.Size, nil)
	if closeBitrotReaders(readers); err != nil {
		return nil, false
	}
	for i := range copies {
		own := fi
		own.Erasure.Index, own.Erasure.Checksums = fi.Erasure.Distribution[i], nil
		if fi.InlineData() {
			own.Data = shards[i].Bytes()
		} else if b.writeErr = b.disks[i].CreateFile(ctx, b.bucket, minioMetaTmpBucket, pathJoin(b.temporary, fi.DataDir, name), int64(shards[i].Len()), &shards[i]); b.writeErr != nil {
			return nil, false
		}
		copies[i] = own
	}
	return copies, true
}

// commit moves a drive's data into place before the xl.meta that names it. The last version is
// committed as by a heal, which also syncs the directory.
func (b *versionBatch) commit(ctx context.Context, drive int) error {
	disk, file, rebuilt := b.disks[drive], &b.files[drive], b.rebuilt[drive]
	last, inline := rebuilt[len(rebuilt)-1], map[string][]byte{}
	var dirs []string
	for _, fi := range rebuilt[:len(rebuilt)-1] {
		if len(fi.Data) > 0 {
			inline[fi.VersionID], fi.Data = fi.Data, nil
		} else if !fi.Deleted {
			dirs = append(dirs, fi.DataDir)
		}
		if err := file.AddVersion(fi); err != nil {
			return err
		}
	}
	if err := file.data.addAll(inline); err != nil {
		return err
	}
	content, err := file.AppendTo(nil)
	if err != nil {
		return err
	}
	staged := pathJoin(b.temporary, xlStorageFormatFile)
	if err := disk.CreateFile(ctx, b.bucket, minioMetaTmpBucket, staged, int64(len(content)), bytes.NewReader(content)); err != nil {
		return err
	}
	for _, dir := range dirs {
		if err := disk.RenameFile(ctx, minioMetaTmpBucket, retainSlash(pathJoin(b.temporary, dir)), b.bucket, retainSlash(pathJoin(b.object, dir))); err != nil {
			return err
		}
	}
	if ctx, err = beginCommit(ctx); err != nil {
		return err
	}
	if len(rebuilt) > 1 {
		if err := disk.RenameFile(ctx, minioMetaTmpBucket, staged, b.bucket, pathJoin(b.object, xlStorageFormatFile)); err != nil {
			return err
		}
	}
	last.Metadata = maps.Clone(last.Metadata)
	last.SetHealing()
	_, err = disk.RenameData(ctx, minioMetaTmpBucket, b.temporary, last, b.bucket, b.object, RenameOptions{})
	return err
}

// addAll copies the inline data once, where replace would do so for each version.
func (x *xlMetaInlineData) addAll(added map[string][]byte) error {
	if len(added) == 0 {
		return nil
	}
	names, err := x.list()
	if err != nil {
		return err
	}
	for _, name := range names {
		if added[name] == nil {
			added[name] = x.find(name)
		}
	}
	var keys, values [][]byte
	size := 1 + msgp.MapHeaderSize
	for name, value := range added {
		keys, values = append(keys, []byte(name)), append(values, value)
		size += msgp.StringPrefixSize + len(name) + msgp.BytesPrefixSize + len(value)
	}
	x.serialize(size, keys, values)
	return nil
}
