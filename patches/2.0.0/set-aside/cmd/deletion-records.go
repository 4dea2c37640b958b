// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Each drive records the deletions that it carries out. The records tell a delete that a drive has
// missed from a write that the other drives have lost. A missing record never destroys anything.

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
)

const (
	// Below .minio.sys: 256 files of 8-byte hashes, and one file of JSON lines for each bucket.
	deletedVersionsDir  = "deletions/versions"
	deletedTreesDir     = "deletions/buckets"
	deletionQueryPrefix = "deletions/query-"
	// A full file replaces its predecessor. So a drive knows its last 4 million deletions, in 64 MiB.
	deletionFileSize    = 128 << 10
	deletionPredecessor = ".old"
	// On a drive with less room, the deletes themselves need every block.
	deletionRecordRoom = 16 << 20
)

var deletionRotation sync.Mutex

// onDrives calls do for all drives at once.
func onDrives(disks []StorageAPI, do func(i int, disk StorageAPI) error) []error {
	errs := make([]error, len(disks))
	var wg sync.WaitGroup
	for i, disk := range disks {
		if disk == nil {
			errs[i] = errDiskNotFound
			continue
		}
		wg.Add(1)
		go func() {
			defer wg.Done()
			errs[i] = do(i, disk)
		}()
	}
	wg.Wait()
	return errs
}

// disposable says whether the server writes the object again by itself, like a cache.
func disposable(bucket, object string) bool {
	if objectKey(bucket, object).temporary() {
		return true
	}
	if bucket != minioMetaBucket {
		return false
	}
	name := path.Base(object)
	return strings.HasPrefix(object, minioConfigPrefix+"/repair/") ||
		strings.HasPrefix(object, bucketMetaPrefix+SlashSeparator) && name[0] == '.' && name != bucketMetadataFile
}

// writeID names one write of a version. Another write gets another data directory, even if it
// repeats the version's ID and time, as replication does.
type writeID [sha256.Size]byte

func writeIDOf(bucket, object string, fi FileInfo) writeID {
	write := fi.DataDir
	if uuid.Validate(write) != nil || write == uuid.Nil.String() {
		write = strconv.FormatInt(fi.ModTime.UnixNano(), 10)
	}
	return sha256.Sum256([]byte(strings.Join([]string{bucket, object, cmp.Or(fi.VersionID, nullVersionID), write}, "\x00")))
}

func (id writeID) file() string   { return fmt.Sprintf("%s/%02x", deletedVersionsDir, id[0]) }
func (id writeID) record() []byte { return id[1:9] }

// appendDeletion does not sync. After a power loss, remains are set aside in place of being deleted.
func appendDeletion(drive string, id writeID) {
	name := pathJoin(drive, minioMetaBucket, id.file())
	const flags = os.O_WRONLY | os.O_APPEND | os.O_CREATE
	file, err := os.OpenFile(name, flags, 0o666)
	if osIsNotExist(err) && os.MkdirAll(path.Dir(name), 0o777) == nil {
		file, err = os.OpenFile(name, flags, 0o666)
	}
	if err != nil {
		return
	}
	defer file.Close()
	file.Write(id.record())
	if info, err := file.Stat(); err == nil && info.Size() >= deletionFileSize && deletionRotation.TryLock() {
		defer deletionRotation.Unlock()
		if current, err := os.Stat(name); err == nil && os.SameFile(info, current) {
			os.Rename(name, name+deletionPredecessor)
		}
	}
}

func (s *xlStorage) recordDeletion(bucket, object string, fi FileInfo) {
	if globalIsErasureSD || disposable(bucket, object) {
		return
	}
	if info, err := s.diskInfoCache.Get(); err != nil || info.Free >= deletionRecordRoom {
		appendDeletion(s.drivePath, writeIDOf(bucket, object, fi))
	}
}

// watchDeletions comes before a change of xl. The function that it returns records those of the
// versions that are gone afterwards: a transition or a replication status takes this path, too.
func (s *xlStorage) watchDeletions(bucket, object string, xl *xlMetaV2, failure *error, versions ...FileInfo) func() {
	type stamp struct {
		id      [16]byte
		modTime int64
	}
	gone := make(map[stamp]FileInfo)
	for _, fi := range versions {
		if i, version, err := xl.findVersionStr(fi.VersionID); err == nil {
			header := xl.versions[i].header
			gone[stamp{header.VersionID, header.ModTime}] = FileInfo{VersionID: fi.VersionID, DataDir: version.getDataDir(), ModTime: time.Unix(0, header.ModTime)}
		}
	}
	return func() {
		if *failure != nil {
			return
		}
		for _, version := range xl.versions {
			delete(gone, stamp{version.header.VersionID, version.header.ModTime})
		}
		for _, fi := range gone {
			s.recordDeletion(bucket, object, fi)
		}
	}
}

// recordOverwrite comes before the removal of a directory. An overwrite that has reached its
// quorum ends with the removal of the replaced data directory.
func (s *xlStorage) recordOverwrite(ctx context.Context, bucket, dir string, opts DeleteOptions) {
	object, dataDir := path.Dir(dir), path.Base(dir)
	if !opts.Recursive || opts.Immediate || globalIsErasureSD || uuid.Validate(dataDir) != nil || disposable(bucket, object) {
		return
	}
	if current, err := s.ReadVersion(ctx, "", bucket, object, nullVersionID, ReadOptions{}); err == nil && current.DataDir != dataDir {
		s.recordDeletion(bucket, object, FileInfo{DataDir: dataDir})
	}
}

// query is a name that no file has. A drive answers a read of it with "true" or "false".
func (id writeID) query() string { return deletionQueryPrefix + hex.EncodeToString(id[:]) }

func parseDeletionQuery(volume, name string) (id writeID, ok bool) {
	digits, ok := strings.CutPrefix(name, deletionQueryPrefix)
	if !ok || volume != minioMetaBucket || len(digits) != 2*len(id) {
		return id, false
	}
	_, err := hex.Decode(id[:], []byte(digits))
	return id, err == nil
}

func searchDeletions(ctx context.Context, disk StorageAPI, id writeID) (found bool, failure error) {
	for _, name := range []string{id.file(), id.file() + deletionPredecessor} {
		records, err := disk.ReadAll(ctx, minioMetaBucket, name)
		if bytes.Contains(records, id.record()) {
			return true, nil
		} else if isSilence(err) {
			failure = err
		}
	}
	return false, failure
}

// deletionWitnesses counts the drives that have deleted or overwritten this write. A drive that
// does not answer is no witness, so the data stays.
func deletionWitnesses(ctx context.Context, disks []StorageAPI, id writeID) int {
	return countErrs(onDrives(disks, func(_ int, disk StorageAPI) error {
		answer, err := disk.ReadAll(ctx, minioMetaBucket, id.query())
		found := string(answer) == "true"
		if isAbsence(err) {
			found, _ = searchDeletions(ctx, disk, id) // An older build sends its files.
		}
		if !found {
			return errFileNotFound
		}
		return nil
	}), nil)
}

// anyDeletionWitness queries one drive at a time, since after a missed delete the first one knows.
func anyDeletionWitness(ctx context.Context, disks []StorageAPI, id writeID) bool {
	for _, local := range []bool{true, false} {
		for i, disk := range disks {
			if disk.IsLocal() == local && deletionWitnesses(ctx, disks[i:i+1], id) > 0 {
				return true
			}
		}
	}
	return false
}

// treeDeletion records an acknowledged DeleteBucket, or the forced delete of a prefix.
type treeDeletion struct {
	Prefix string `json:"prefix"`
	Began  int64  `json:"began"` // Unix time in nanoseconds.
	// A DeleteBucket without force proves only that the bucket looked empty. It covers no object.
	Empty bool `json:"empty,omitempty"`
}

func (d treeDeletion) covers(object string, written time.Time) bool {
	below := d.Prefix == "" || object == d.Prefix || strings.HasPrefix(decodeDirObject(object), retainSlash(d.Prefix))
	return below && (!d.Empty || object == "") && written.UnixNano() < d.Began
}

// record writes the deletion to the drives that have carried it out.
func (d treeDeletion) record(ctx context.Context, disks []StorageAPI, bucket string, results []error) {
	if globalIsErasureSD || isMinioMetaBucketName(bucket) {
		return
	}
	line, _ := json.Marshal(d)
	line = append([]byte{'\n'}, line...) // The line before may be torn.
	onDrives(evalDisks(disks, results), func(_ int, disk StorageAPI) error {
		return disk.AppendFile(ctx, minioMetaBucket, pathJoin(deletedTreesDir, bucket), line)
	})
}

func readTreeDeletions(ctx context.Context, disks []StorageAPI, bucket string) (deletions []treeDeletion, complete bool) {
	files := make([][]byte, len(disks))
	errs := onDrives(disks, func(i int, disk StorageAPI) (err error) {
		files[i], err = disk.ReadAll(ctx, minioMetaBucket, pathJoin(deletedTreesDir, bucket))
		return err
	})
	for _, file := range slices.CompactFunc(files, bytes.Equal) {
		for line := range bytes.Lines(file) {
			var deletion treeDeletion
			if json.Unmarshal(line, &deletion) == nil {
				deletions = append(deletions, deletion)
			}
		}
	}
	return deletions, !slices.ContainsFunc(errs, isSilence)
}

// missedDeletion says whether the holders of an object have all missed a deletion that covers it.
// If a holder has carried the deletion out, the object is younger, whatever the clocks say.
func missedDeletion(ofOthers, ofHolders []treeDeletion, object string, written time.Time) bool {
	return slices.ContainsFunc(ofOthers, func(d treeDeletion) bool {
		return d.covers(object, written) && !slices.Contains(ofHolders, d)
	})
}

// owningBucket maps a bucket's settings to that bucket, and the empty name.
func owningBucket(bucket, object string) (owner, name string) {
	if parts := strings.SplitN(object, SlashSeparator, 3); bucket == minioMetaBucket && len(parts) == 3 && parts[0] == bucketMetaPrefix {
		return parts[1], ""
	}
	return bucket, object
}

// deletedWithTree says whether the holders have this version from before the deletion of its bucket or prefix.
// It fails if there is such a deletion and a holder does not answer, since a heal would spread the version.
func deletedWithTree(ctx context.Context, holders, others []StorageAPI, bucket, object string, fi FileInfo) (bool, error) {
	owner, name := owningBucket(bucket, object)
	ofOthers, _ := readTreeDeletions(ctx, others, owner)
	if len(holders) >= len(others) {
		// If the bucket was not empty after all, it needs its settings. Otherwise they go with it.
		ofOthers = slices.DeleteFunc(ofOthers, func(d treeDeletion) bool { return d.Empty })
	}
	if isLocked(fi) || !missedDeletion(ofOthers, nil, name, fi.ModTime) {
		return false, nil
	}
	ofHolders, complete := readTreeDeletions(ctx, holders, owner)
	switch {
	case !missedDeletion(ofOthers, ofHolders, name, fi.ModTime):
		return false, nil
	case !complete:
		return false, errRepairWaits
	case len(holders) < len(others):
		return true, nil
	}
	// A new drive has no records, and a replica keeps the time of its source. So a readable
	// version must also have been on its drives before the deletion.
	for _, disk := range holders {
		stats, err := disk.StatInfoFile(ctx, bucket, pathJoin(object, xlStorageFormatFile), false)
		if err != nil || len(stats) == 0 {
			return false, errRepairWaits
		}
		if !missedDeletion(ofOthers, ofHolders, name, stats[0].ModTime) {
			return false, nil
		}
	}
	return true, nil
}
