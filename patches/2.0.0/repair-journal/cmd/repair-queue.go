// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/pkg/v3/env"
	"github.com/minio/pkg/v3/wildcard"
)

// globalRepairs is nil on a single drive. Changes and status can be asked of nil.
var globalRepairs *repairQueue

// repairScope says what a repair looks at. The journal stores these numbers.
type repairScope byte

const (
	repairVersions repairScope = iota // The versions of an object in which the drives differ.
	repairParts                       // Those, and the part files of one version.
	repairBitrot                      // Those, and the checksums of one version.
	repairBucket                      // Whether a bucket exists.
	repairPrefix                      // All objects below a prefix, in a bucket, or (without one) in the cluster.
	repairUpload                      // A multipart upload in progress, whose ID is the key's version.
)

type repairKey struct {
	bucket, object, version string
	scope                   repairScope
}

func objectKey(bucket, object string) repairKey {
	return repairKey{bucket: bucket, object: object}
}

func (k repairKey) namesObject() bool {
	return k.scope <= repairBitrot
}

// temporary says whether the key names something that needs no redundancy.
func (k repairKey) temporary() bool {
	if k.bucket != minioMetaBucket {
		return strings.HasPrefix(k.bucket, minioMetaBucket)
	}
	top, _, _ := strings.Cut(k.object, SlashSeparator)
	return top == "tmp" || top == "tmp-old" || top == "multipart" || wildcard.Match("buckets/*/.metacache*", k.object)
}

type repairState byte

const (
	repairNotNeeded repairState = iota // Changes are under way, and no drive has missed one.
	repairPending
	repairFailed // All drives answer, and too few of them have the object.
	repairStuck  // All drives are online, and the repair keeps failing. It is reported as failed.
)

type repairEntry struct {
	state    repairState
	since    time.Time
	sequence uint64 // Of its record in the journal.
	changes  int    // Under way.
	misses   uint64 // A repair settles only the misses that came before its start.
	changed  bool   // This node has changed the object, and may have been interrupted.
	found    bool   // A read or comparison queued it, and no change has been announced since.

	running bool
	dormant bool // Only another miss, or a change of the drives, is worth a try.
	tries   int
	next    time.Time
	drives  string    // The state of the drives at the last try. Another state makes it due.
	first   time.Time // Of the first try in that state.
	failure *repairFailure

	agreed    string    // The state of the drives in which those that answered were last found alike.
	unchecked time.Time // Of the first miss since then.
	position  comparePosition
}

// repairQueue holds the changes that this node coordinates, until all drives have them.
type repairQueue struct {
	limit     int
	journal   *repairJournal
	transfers repairTransfers
	blank     bool          // No local drive was formatted when the process started.
	compared  atomic.Uint64 // Objects that comparisons have visited.

	mu      sync.Mutex
	entries map[repairKey]*repairEntry
	counts  [repairStuck + 1]int
	oldest  time.Time
	unsure  bool // The journal may be incomplete; see repairMarker.

	// Between two sweeps of all entries, the scheduler looks only at those that may become due.
	soon        map[repairKey]*repairEntry
	nextSweep   time.Time
	sweptDrives string
}

func openRepairQueue(drives []string) *repairQueue {
	q := &repairQueue{entries: make(map[repairKey]*repairEntry), soon: make(map[repairKey]*repairEntry), unsure: true, oldest: time.Now()}
	if q.limit, _ = strconv.Atoi(env.Get("_MINIO_REPAIR_LIMIT", "")); q.limit <= 0 {
		q.limit = 250_000
	}
	q.journal = newRepairJournal(drives, q.records)
	found := q.journal.load(func(key repairKey, since time.Time) {
		if globalBacklog.load(key, since) {
			return
		}
		changed := key.scope == repairVersions && key.version != repairFoundMark
		if key.scope == repairVersions {
			key.version = ""
		}
		if q.entries[key] == nil {
			q.entries[key] = &repairEntry{since: since, found: true}
			q.setState(q.entries[key], repairPending)
		}
		if changed {
			q.entries[key].changed, q.entries[key].found = true, false
		}
	})
	if !found {
		if everything := (repairKey{scope: repairPrefix}); q.entries[everything] == nil {
			q.entries[everything] = &repairEntry{since: time.Now()}
			q.setState(q.entries[everything], repairPending)
		}
		if q.blank = drivesLack(drives, formatConfigFile); !q.blank {
			globalBacklog.searchAll()
		}
	}
	return q
}

// drivesLack says whether none of the drives has this file of the server's own.
func drivesLack(drives []string, name string) bool {
	return !slices.ContainsFunc(drives, func(drive string) bool {
		_, err := os.Stat(filepath.Join(drive, minioMetaBucket, name))
		return !errors.Is(err, os.ErrNotExist)
	})
}

// inNewPool says whether drives that were blank have been formatted together with their pool. A
// replaced drive is formatted later, and gets a healing tracker.
func inNewPool(drives []string) bool {
	unformatted := func(drive string) bool { return drivesLack([]string{drive}, formatConfigFile) }
	return !slices.ContainsFunc(drives, unformatted) && drivesLack(drives, pathJoin(bucketMetaPrefix, healingTrackerFilename))
}

// compareOnlySettings replaces the comparison of all objects. A node of a new pool has coordinated
// no change, so it has lost no journal.
func (q *repairQueue) compareOnlySettings() {
	q.mu.Lock()
	defer q.mu.Unlock()
	key := repairKey{scope: repairPrefix}
	if entry := q.entries[key]; entry.misses == 0 {
		q.miss(repairKey{bucket: minioMetaBucket, scope: repairPrefix})
		q.setState(entry, repairNotNeeded)
		q.release(key, entry)
	}
}

// records is the content of a compacted journal.
func (q *repairQueue) records() (records []byte) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for key, entry := range q.entries {
		records = appendRepairRecord(records, entry.journalKey(key), entry.since)
	}
	return globalBacklog.appendRecords(records)
}

// compact drops the finished changes from the journal, which a start would check again.
func (q *repairQueue) compact() {
	if q != nil {
		q.journal.await(q.journal.compact())
	}
}

// persist makes the queue survive a crash. If the journal fails, the marker in the cluster does that.
func (q *repairQueue) persist() {
	if q == nil {
		return
	}
	if sequence := q.journal.compact(); !q.journal.await(sequence) {
		q.journal.marker.set(sequence)
	}
}

// entry finds or adds the key's entry. The caller holds mu, as for setState, miss and release.
func (q *repairQueue) entry(key repairKey, found bool) *repairEntry {
	entry := q.entries[key]
	switch {
	case entry == nil:
		entry = &repairEntry{since: time.Now()}
		q.entries[key] = entry
	case found || !entry.found:
		return entry
	}
	entry.found = found
	entry.sequence = q.journal.append(entry.journalKey(key), entry.since)
	return entry
}

// repairFoundMark keeps a restart from taking a lost object for an interrupted change. It is in the
// version of a repairVersions record, which no build uses otherwise.
const repairFoundMark = "found"

func (e *repairEntry) journalKey(key repairKey) repairKey {
	if e.found && !e.changed && key.scope == repairVersions {
		key.version = repairFoundMark
	}
	return key
}

func (q *repairQueue) setState(entry *repairEntry, state repairState) {
	if state == repairPending && (q.counts[repairPending] == 0 || entry.since.Before(q.oldest)) {
		q.oldest = entry.since
	}
	q.counts[entry.state]--
	q.counts[state]++
	entry.state, entry.failure = state, nil
}

func (q *repairQueue) miss(key repairKey) *repairEntry {
	if known := q.entries[key]; q.counts[repairPending] >= q.limit && key.scope != repairBucket && key.scope != repairUpload && (known == nil || known.state == repairNotNeeded) {
		key = repairKey{bucket: key.bucket, scope: repairPrefix}
	}
	entry := q.entry(key, true)
	if entry.state == repairNotNeeded {
		entry.since, entry.drives, entry.agreed = time.Now(), "", ""
		q.setState(entry, repairPending)
	}
	if entry.unchecked.IsZero() {
		entry.unchecked = time.Now()
	}
	if entry.dormant {
		entry.dormant, entry.next = false, time.Time{}
	}
	entry.misses++
	entry.position = nil
	q.soon[key] = entry
	return entry
}

func (q *repairQueue) release(key repairKey, entry *repairEntry) {
	if entry.changes == 0 && entry.state == repairNotNeeded {
		delete(q.entries, key)
		delete(q.soon, key)
	}
}

// add queues a difference that was found, not made.
func (q *repairQueue) add(key repairKey) {
	if q == nil || key.temporary() {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.miss(key)
}

// repairChange is a change of the drives that is under way.
type repairChange struct {
	queue  *repairQueue
	key    repairKey
	entry  *repairEntry
	missed bool
	ended  func() // Tells the replication backlog.
}

// announce starts to write a change to the journal. The caller must end it.
func (q *repairQueue) announce(key repairKey) *repairChange {
	ended := globalBacklog.announce(key)
	if q == nil || key.temporary() {
		return &repairChange{ended: ended}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	entry := q.entry(key, false)
	entry.changes++
	return &repairChange{queue: q, key: key, entry: entry, ended: ended}
}

// awaitJournal returns when a crash of this node can no longer hide the change.
func (c *repairChange) awaitJournal() {
	if c.queue != nil && c.key.object != c.queue.journal.marker.name && !c.queue.journal.await(c.entry.sequence) {
		c.queue.journal.marker.set(c.entry.sequence)
	}
}

func (q *repairQueue) begin(key repairKey) *repairChange {
	change := q.announce(key)
	change.awaitJournal()
	return change
}

// judge takes the drives' answers to the change. They may differ now, unless all said the same.
func (c *repairChange) judge(answers []error) {
	for _, err := range answers {
		if isSilence(err) || (err == nil) != (answers[0] == nil) {
			c.missed = true
		}
	}
}

func (c *repairChange) end() {
	if c.ended != nil {
		c.ended()
	}
	q := c.queue
	if q == nil {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if c.missed {
		entry := q.miss(c.key)
		entry.changed = true
		if entry.state == repairFailed {
			entry.since, entry.drives = time.Now(), ""
			q.setState(entry, repairPending)
		}
	} else if c.entry.state == repairFailed {
		c.entry.next = time.Time{} // It may have been replaced or deleted.
		q.soon[c.key] = c.entry
	}
	c.entry.changes--
	q.release(c.key, c.entry)
}
