// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/minio/pkg/v3/env"
)

// backlogMark starts the version of a backlog's record in the repair journal, and the number of
// versions follows. Other builds take such a record for a change to check.
const backlogMark = "replicate "

// allBuckets is no valid name. Its search stands for all buckets, until they are known.
const allBuckets = "_all_"

// globalBacklog is nil in Go tests, and then records nothing.
var globalBacklog *replicationBacklog

// replicationBacklog holds the keys that this node has changed in replicated buckets, until a read
// shows that all their versions have reached the targets. The repair journal has each change
// before the drives do, and keeps the records of these keys.
type replicationBacklog struct {
	limit int

	mu      sync.Mutex
	size    int
	buckets map[string]*bucketBacklog
}

type bucketBacklog struct {
	keys   map[string]*backlogKey
	search *backlogSearch

	tended   bool // It has its goroutines.
	failures int  // Keys in a row that did not arrive.
}

type backlogKey struct {
	since    time.Time // Of the oldest change that has not arrived.
	versions int       // That have not arrived. A key counts as 1 until it is read.
	targets  []string  // That lack one of them.

	changes       int    // Under way.
	touched, read uint64 // If they differ, the key has changed since the last read.

	sending bool
	tries   int
	next    time.Time
}

// backlogSearch is a walk of the bucket for keys that the backlog lacks.
type backlogSearch struct {
	since  time.Time
	cursor string
	again  bool // A key was dropped after the walk had begun.
}

func newReplicationBacklog() *replicationBacklog {
	b := &replicationBacklog{buckets: make(map[string]*bucketBacklog)}
	if b.limit, _ = strconv.Atoi(env.Get("_MINIO_BACKLOG_LIMIT", "")); b.limit <= 0 {
		b.limit = 100_000
	}
	return b
}

// mayReplicate answers from memory, and with yes while the bucket's settings are not loaded.
func mayReplicate(bucket string) bool {
	if strings.HasPrefix(bucket, minioMetaBucket) {
		return false
	}
	settings, err := globalBucketMetadataSys.Get(bucket)
	return err != nil || settings.replicationConfig != nil
}

// bucket finds or adds a bucket's backlog. The caller holds mu, as for key, room and startSearch.
func (b *replicationBacklog) bucket(name string) *bucketBacklog {
	if b.buckets[name] == nil {
		b.buckets[name] = &bucketBacklog{keys: make(map[string]*backlogKey)}
	}
	return b.buckets[name]
}

// room says whether the backlog is below 1/part of its limit. Each bucket has a little room of
// its own, so that one failing target does not stop the others.
func (b *replicationBacklog) room(bucket *bucketBacklog, part int) bool {
	return b.size < b.limit/part || len(bucket.keys) < b.limit/part/50
}

// key finds or adds a key. Without room it returns nil, and a search will find the key.
func (b *replicationBacklog) key(name, object string, since time.Time) *backlogKey {
	bucket := b.bucket(name)
	key := bucket.keys[object]
	if key == nil {
		if !b.room(bucket, 1) {
			bucket.startSearch(since)
			return nil
		}
		key = &backlogKey{since: since, versions: 1, next: time.Now().Add(backlogFirstTry)}
		bucket.keys[object] = key
		b.size++
	}
	key.touched++
	return key
}

func (bucket *bucketBacklog) startSearch(since time.Time) {
	if bucket.search == nil {
		bucket.search = &backlogSearch{since: since}
	}
	bucket.search.again = true
}

// searchAll makes up for a lost journal.
func (b *replicationBacklog) searchAll() {
	if b != nil {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.bucket(allBuckets).startSearch(time.Now())
	}
}

// search finds the objects that are older than a bucket's rules.
func (b *replicationBacklog) search(bucket string) {
	if b == nil || !mayReplicate(bucket) {
		return
	}
	b.mu.Lock()
	b.bucket(bucket).startSearch(time.Now())
	b.mu.Unlock()
	globalRepairs.persist()
}

// announce notes a change of the drives. It returns the function that ends it, or nil.
func (b *replicationBacklog) announce(change repairKey) func() {
	if b == nil || change.scope != repairVersions || !mayReplicate(change.bucket) {
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	key := b.key(change.bucket, change.object, time.Now())
	if key != nil {
		key.changes++
	}
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if key != nil {
			key.changes--
		}
		b.key(change.bucket, change.object, time.Now())
	}
}

// appendRecords adds the backlog to a compacted journal. A search has no object name.
func (b *replicationBacklog) appendRecords(records []byte) []byte {
	if b == nil {
		return records
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for name, bucket := range b.buckets {
		if bucket.search != nil {
			records = appendRepairRecord(records, repairKey{bucket: name, version: backlogMark}, bucket.search.since)
		}
		for object, key := range bucket.keys {
			records = appendRepairRecord(records, repairKey{bucket: name, object: object, version: backlogMark + strconv.Itoa(key.versions)}, key.since)
		}
	}
	return records
}

// load takes a record of the journal, and says whether it concerns only the backlog.
func (b *replicationBacklog) load(record repairKey, since time.Time) bool {
	if b == nil || record.scope != repairVersions || strings.HasPrefix(record.bucket, minioMetaBucket) {
		return false
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	count, own := strings.CutPrefix(record.version, backlogMark)
	if record.object == "" {
		b.bucket(record.bucket).startSearch(since)
	} else if key := b.key(record.bucket, record.object, since); key != nil && own {
		key.since = since
		key.versions, _ = strconv.Atoi(count)
	}
	return own
}

func (b *replicationBacklog) length() int {
	if b == nil {
		return 0
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.size
}

// status returns the number of versions that have not arrived, and the age of the oldest. A search counts as one.
func (b *replicationBacklog) status(name string) (versions int, age time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	bucket, now := b.buckets[name], time.Now()
	if unknown := b.buckets[allBuckets]; unknown != nil {
		bucket = unknown
	}
	if bucket == nil {
		return 0, 0
	}
	if bucket.search != nil {
		versions, age = 1, now.Sub(bucket.search.since)
	}
	for _, key := range bucket.keys {
		versions, age = versions+key.versions, max(age, now.Sub(key.since))
	}
	return versions, age
}
