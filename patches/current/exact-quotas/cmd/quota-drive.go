// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Each drive knows the size of each bucket that has a quota. It counts the bucket once, and then follows its own
// changes of xl.meta. So uploads, deletes, expiry, heals and moves all count, whichever node has sent them.

import (
	"context"
	"io"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/sio"
)

const (
	recountInterval = 7 * 24 * time.Hour // It corrects changes that failed halfway.
	recountRetry    = time.Minute
	// A count reads this many keys at full speed, and then rests as long as it has worked.
	countBatch = 10_000
)

type driveBucket struct{ drive, bucket string }

var (
	driveUsages sync.Map // driveBucket to *driveUsage.
	countTurns  sync.Map // A drive's path to the *sync.Mutex of the count that reads it.
)

// driveUsage is the size of a bucket's versions, as one drive has them.
type driveUsage struct {
	mu      sync.Mutex
	bytes   int64
	based   bool // Without a count or an estimate, bytes has only the changes.
	counted bool
	count   *usageCount     // Nil unless one runs.
	changes *sync.WaitGroup // Those that began since the last count began.
	due     time.Time
	dropped bool
}

// usageCount is a walk beside changes. It has counted a key that is not after the cursor, or is in ahead.
type usageCount struct {
	began  time.Time
	bytes  int64
	cursor string
	ahead  map[string]bool
}

// logicalSize is what a client has uploaded, without compression and encryption.
func logicalSize(sseC bool, stored int64, storedParts, actualParts []int64) (size int64) {
	for i, part := range actualParts {
		// The parts of an SSE-C replica arrive as ciphertext, and record its size.
		if sseC && i < len(storedParts) && part == storedParts[i] {
			if plain, err := sio.DecryptedSize(uint64(max(part, 0))); err == nil {
				part = int64(plain)
			}
		}
		size += max(part, 0)
	}
	if size == 0 {
		return stored
	}
	return size
}

// logicalBytes adds up the versions with the IDs of only, or all versions.
func (x *xlMetaV2) logicalBytes(only ...FileInfo) (bytes int64) {
	var ids [][16]byte
	for _, fi := range only {
		id, _ := uuid.Parse(fi.VersionID) // The null version has zeros.
		ids = append(ids, id)
	}
	for i, entry := range x.versions {
		if entry.header.Type == DeleteType || len(ids) > 0 && !slices.Contains(ids, entry.header.VersionID) {
			continue
		}
		switch version, err := x.getIdx(i); {
		case err != nil:
		case version.ObjectV2 != nil && len(version.ObjectV2.MetaSys[VersionPurgeStatusKey]) > 0:
			// It is deleted and unlisted, and only waits for the replication of its delete.
		case version.ObjectV2 != nil:
			object := version.ObjectV2
			_, sseC := object.MetaSys[crypto.MetaSealedKeySSEC]
			bytes += logicalSize(sseC, object.Size, object.PartSizes, object.PartActualSizes)
		case version.ObjectV1 != nil:
			bytes += version.ObjectV1.Stat.Size
		}
	}
	return bytes
}

func logicalBytesIn(file []byte) int64 {
	var meta xlMetaV2
	if len(file) == 0 || meta.LoadOrConvert(file) != nil {
		return 0
	}
	return meta.logicalBytes()
}

// usageOf returns nil for a bucket without a quota.
func (s *xlStorage) usageOf(bucket string) *driveUsage {
	if isMinioMetaBucketName(bucket) {
		return nil
	}
	if quotaOf(bucket) == 0 {
		s.forgetUsage(bucket) // It would miss changes.
		return nil
	}
	key := driveBucket{s.drivePath, bucket}
	usage, known := driveUsages.Load(key)
	if !known {
		if usage, known = driveUsages.LoadOrStore(key, &driveUsage{changes: new(sync.WaitGroup)}); !known {
			globalQuotas.watch(bucket) // The other drives tell the size until this one has counted.
		}
	}
	return usage.(*driveUsage)
}

func (s *xlStorage) forgetUsage(bucket string) {
	if usage, known := driveUsages.LoadAndDelete(driveBucket{s.drivePath, bucket}); known {
		u := usage.(*driveUsage)
		u.mu.Lock()
		defer u.mu.Unlock()
		u.dropped = true
	}
}

// beginChange precedes a change of a key. whole returns the key's size before it. Afterwards, add must get the difference.
func (u *driveUsage) beginChange(object string, whole func() int64) (add func(int64)) {
	u.mu.Lock()
	defer u.mu.Unlock()
	count, changes := u.count, u.changes
	changes.Add(1)
	if key := decodeDirObject(object); count != nil && key > count.cursor && !count.ahead[key] {
		count.ahead[key] = true
		count.bytes += whole()
	}
	return func(difference int64) {
		defer changes.Done()
		u.mu.Lock()
		defer u.mu.Unlock()
		u.bytes += difference
		if count != nil {
			count.bytes += difference
		}
	}
}

// watchVersions counts a change of these versions in meta, which the caller has read, and will write. Defer its result.
func (s *xlStorage) watchVersions(bucket, object string, meta *xlMetaV2, failure *error, changed ...FileInfo) func() {
	usage := s.usageOf(bucket)
	if usage == nil {
		return func() { s.recount(bucket) } // The bucket may get a quota during the change.
	}
	before := meta.logicalBytes(changed...)
	add := usage.beginChange(object, func() int64 { return meta.logicalBytes() })
	return func() {
		if *failure == nil {
			add(meta.logicalBytes(changed...) - before)
		} else {
			add(0)
		}
	}
}

// watchFile is watchVersions for rarer changes. If the file is an xl.meta, it reads it before and after.
func (s *xlStorage) watchFile(ctx context.Context, bucket, file string) func() {
	if path.Base(file) != xlStorageFormatFile {
		return func() {}
	}
	usage := s.usageOf(bucket)
	if usage == nil {
		return func() { s.recount(bucket) } // The bucket may get a quota during the change.
	}
	read := func() int64 {
		content, _ := s.readMetadata(context.WithoutCancel(ctx), pathJoin(s.drivePath, bucket, file))
		return logicalBytesIn(content)
	}
	before := read()
	add := usage.beginChange(path.Dir(file), func() int64 { return before })
	return func() { add(read() - before) }
}

// watchRemoval is watchFile, and has the bucket counted again after the forced delete of a prefix.
func (s *xlStorage) watchRemoval(ctx context.Context, bucket, name string, opts DeleteOptions) func() {
	dataDir := uuid.Validate(path.Base(name)) == nil && !opts.Immediate
	if !opts.Recursive || dataDir || path.Base(name) == xlStorageFormatFile {
		return s.watchFile(ctx, bucket, name)
	}
	return func() { s.recount(bucket) }
}

// recount follows a change that the drive's count, if it has one, may have missed.
func (s *xlStorage) recount(bucket string) {
	if usage, known := driveUsages.Load(driveBucket{s.drivePath, bucket}); known {
		u := usage.(*driveUsage)
		u.mu.Lock()
		defer u.mu.Unlock()
		u.due = time.Time{}
	}
}

// driveSize is a drive's part of a quotaReport.
type driveSize struct {
	Pool, Set int
	Bytes     int64
	Based     bool
	Counting  time.Duration // How long its count has run, or 0.
}

// sizeOf starts a count if one is due.
func (s *xlStorage) sizeOf(bucket string, u *driveUsage) driveSize {
	u.mu.Lock()
	defer u.mu.Unlock()
	if now := time.Now(); u.count == nil && now.After(u.due) {
		u.count, u.due = &usageCount{began: now, ahead: map[string]bool{}}, now.Add(recountInterval)
		go s.countUsage(bucket, u, u.count, u.changes)
		u.changes = new(sync.WaitGroup)
	}
	size := driveSize{Bytes: max(u.bytes, 0), Based: u.based}
	if u.count != nil {
		size.Counting = max(time.Since(u.count.began), 1)
		if !u.counted {
			size.Bytes = max(size.Bytes, u.count.bytes)
		}
	}
	return size
}

// assume gives a drive that has not counted yet an estimate, which may or may not include its changes.
func (u *driveUsage) assume(bytes int64, withChanges bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.based {
		return
	}
	if !withChanges {
		bytes += u.bytes
	}
	u.bytes, u.based = bytes, true
}

// add counts a key of the walk, and says whether the walk is still needed.
func (u *driveUsage) add(count *usageCount, key string, bytes int64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if !count.ahead[key] {
		count.bytes += bytes
	}
	delete(count.ahead, key)
	count.cursor = max(count.cursor, key)
	return !u.dropped
}

func (u *driveUsage) finish(count *usageCount, whole bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.count = nil; whole {
		u.bytes, u.based, u.counted = count.bytes, true, true
	} else {
		u.due = time.Now().Add(recountRetry)
	}
}

func (s *xlStorage) countUsage(bucket string, u *driveUsage, count *usageCount, earlier *sync.WaitGroup) {
	earlier.Wait() // They do not tell this count, so the walk must see them.
	turn, _ := countTurns.LoadOrStore(s.drivePath, new(sync.Mutex))
	reading := turn.(*sync.Mutex)
	reading.Lock()
	defer reading.Unlock()

	ctx, cancel := context.WithCancel(GlobalContext)
	defer cancel()
	r, w := io.Pipe()
	walked := make(chan error, 1)
	go func() {
		err := s.WalkDir(ctx, WalkDirOptions{Bucket: bucket, Recursive: true}, w)
		w.CloseWithError(err)
		walked <- err
	}()
	entries := newMetacacheReader(r)
	defer entries.Close()
	keys, began := 0, time.Now()
	entries.readFn(func(entry metaCacheEntry) bool {
		if len(entry.metadata) == 0 {
			return true
		}
		if keys++; keys%countBatch == 0 {
			reading.Unlock()
			time.Sleep(time.Since(began))
			reading.Lock()
			began = time.Now()
		}
		if !u.add(count, decodeDirObject(entry.name), logicalBytesIn(entry.metadata)) {
			cancel()
		}
		return ctx.Err() == nil
	})
	io.Copy(io.Discard, r)
	u.finish(count, <-walked == nil && ctx.Err() == nil)
}
