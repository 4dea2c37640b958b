// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/minio/minio/internal/bucket/replication"
)

const (
	backlogTick = 2 * time.Second
	// Each bucket reads, and sends, so many keys at a time.
	backlogWorkers = 8
	// Upstream's queue has this long for the first try.
	backlogFirstTry = 5 * time.Second
	// After so many failures in a row, a bucket tries one key per tick until one arrives.
	backlogPatience = 20
)

// replicationLockTimeout lets a retry skip a key that is being sent.
func replicationLockTimeout(eventType string) *dynamicTimeout {
	if eventType == ReplicateMRF {
		return newDynamicTimeout(time.Second, time.Second)
	}
	return globalOperationTimeout
}

// replicationRules are empty if the bucket is gone or not replicated.
func replicationRules(ctx context.Context, bucket string) (rules replicationConfig, changed time.Time, err error) {
	rules.Config, changed, err = globalBucketMetadataSys.GetReplicationConfig(ctx, bucket)
	if errors.Is(err, BucketReplicationConfigNotFound{Bucket: bucket}) {
		err = nil
	}
	rules.remotes, _ = globalBucketTargetSys.ListBucketTargets(ctx, bucket)
	return rules, changed, err
}

// owedTo lists the targets that lack a version, its metadata or its delete.
func owedTo(task ReplicateObjectInfo) (targets []string) {
	for arn, decision := range task.Dsc.targetsMap {
		status := task.TargetStatuses[arn]
		owed := status == replication.Pending || status == replication.Failed
		if !task.VersionPurgeStatus.Empty() {
			owed = task.TargetPurgeStatuses[arn].Pending()
		} else if status.Empty() {
			owed = task.ReplicationStatus != replication.Replica && task.ExistingObjResync.mustResyncTarget(arn)
		}
		if owed && decision.Replicate && !isVeeamSOSAPIObject(task.Name) {
			targets = append(targets, arn)
		}
	}
	return targets
}

// run gives each bucket with a backlog its goroutines. The buckets' settings must be loaded.
func (b *replicationBacklog) run(ctx context.Context, z *erasureServerPools) {
	if globalRepairs == nil { // A single drive has no journal.
		b.searchAll()
	}
	for ; ctx.Err() == nil; time.Sleep(backlogTick) {
		replicated := globalBucketMetadataSys.replicatedBuckets()
		b.mu.Lock()
		if all := b.buckets[allBuckets]; all != nil {
			delete(b.buckets, allBuckets)
			for _, name := range replicated {
				b.bucket(name).startSearch(all.search.since)
			}
		}
		for name, bucket := range b.buckets {
			if !bucket.tended {
				bucket.tended = true
				go backlogWorker{b, bucket, z, name}.tend(ctx)
			}
		}
		b.mu.Unlock()
	}
}

// backlogWorker empties the backlog of one bucket.
type backlogWorker struct {
	all    *replicationBacklog
	bucket *bucketBacklog
	z      *erasureServerPools
	name   string
}

func (w backlogWorker) locked(do func()) {
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	do()
}

// tend reads the keys that have changed. Transfers and the search run apart, since they can take hours.
func (w backlogWorker) tend(ctx context.Context) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go w.retry(ctx)
	go w.searches(ctx)
	var known time.Time
	for ; ctx.Err() == nil; time.Sleep(backlogTick) {
		_, changed, err := replicationRules(ctx, w.name)
		if err != nil {
			continue
		}
		var unread []string
		w.locked(func() {
			for object, key := range w.bucket.keys {
				if key.read != key.touched || !changed.Equal(known) {
					unread = append(unread, object)
				}
			}
			if len(w.bucket.keys) == 0 && w.bucket.search == nil {
				delete(w.all.buckets, w.name)
				stop()
			}
		})
		known = changed
		var readers sync.WaitGroup
		for share := range slices.Chunk(unread, len(unread)/backlogWorkers+1) {
			readers.Add(1)
			go func() {
				defer readers.Done()
				for _, object := range share {
					w.read(ctx, object)
				}
			}()
		}
		readers.Wait()
	}
}

// owed returns the versions of a key that have not arrived, oldest first.
func (w backlogWorker) owed(ctx context.Context, object string) (tasks []ReplicateObjectInfo, err error) {
	rules, _, err := replicationRules(ctx, w.name)
	if err != nil || rules.Empty() {
		return nil, err
	}
	copies, _, err := readKey(ctx, w.z.setsOf(object), w.name, object)
	seen := make(map[string]bool)
	for _, version := range copies {
		if !seen[version.VersionID] {
			if task := getHealReplicateObjectInfo(version.ToObjectInfo(w.name, object, true), rules); owedTo(task) != nil {
				tasks = append(tasks, task)
			}
		}
		seen[version.VersionID] = true
	}
	slices.Reverse(tasks)
	return tasks, err
}

// read updates the key's entry, and removes it if everything has arrived. An unreadable key stays for a retry.
func (w backlogWorker) read(ctx context.Context, object string) ([]ReplicateObjectInfo, error) {
	var key *backlogKey
	var touched uint64
	w.locked(func() {
		if key = w.bucket.keys[object]; key != nil {
			touched = key.touched
		}
	})
	if key == nil {
		return nil, nil
	}
	began := time.Now()
	tasks, err := w.owed(ctx, object)
	var targets []string
	for _, task := range tasks {
		targets = append(targets, owedTo(task)...)
	}
	slices.Sort(targets)
	w.locked(func() {
		key.read, key.targets = touched, slices.Clone(slices.Compact(targets))
		switch {
		case err != nil || w.bucket.keys[object] != key:
		case len(tasks) > 0:
			if key.versions = len(tasks); tasks[0].ModTime.After(key.since) && tasks[0].ModTime.Before(began) {
				key.since = tasks[0].ModTime
			}
		case key.touched == touched && key.changes == 0:
			delete(w.bucket.keys, object)
			w.all.size--
		default: // A change is under way, such as a long upload.
			key.since, key.versions, key.tries, key.next = began, 1, 0, began.Add(backlogFirstTry)
			key.touched++
		}
	})
	return tasks, err
}

// due lists the keys that are worth a try, those with the fewest failures first. A key whose
// targets are offline is not even read.
func (w backlogWorker) due(ctx context.Context) []string {
	offline := make(map[string]bool)
	if rules, _, _ := replicationRules(ctx, w.name); rules.remotes != nil {
		for _, target := range rules.remotes.Targets {
			offline[target.Arn] = targetOffline(w.name, target.Arn)
		}
	}
	type candidate struct {
		object string
		tries  int
	}
	var found []candidate
	w.locked(func() {
		now := time.Now()
		for object, key := range w.bucket.keys {
			reachable := len(key.targets) == 0 || slices.ContainsFunc(key.targets, func(arn string) bool { return !offline[arn] })
			if reachable && key.read > 0 && !key.sending && now.After(key.next) {
				found = append(found, candidate{object, key.tries})
			}
		}
	})
	slices.SortFunc(found, func(a, b candidate) int { return cmp.Compare(a.tries, b.tries) })
	objects := make([]string, min(len(found), 5000))
	for i := range objects {
		objects[i] = found[i].object
	}
	return objects
}

func (w backlogWorker) retry(ctx context.Context) {
	slots := make(chan struct{}, backlogWorkers)
	for ; ctx.Err() == nil; time.Sleep(backlogTick) {
		for _, object := range w.due(ctx) {
			slots <- struct{}{}
			var key *backlogKey
			var failing bool
			w.locked(func() {
				if key, failing = w.bucket.keys[object], w.bucket.failures >= backlogPatience; key != nil {
					key.sending = true
				}
			})
			go func() {
				defer func() { <-slots }()
				if key != nil {
					w.send(GlobalContext, object, key)
				}
			}()
			if failing {
				break
			}
		}
	}
}

func (w backlogWorker) send(ctx context.Context, object string, key *backlogKey) {
	tasks, _ := w.read(ctx, object)
	var size int64
	for _, task := range tasks {
		if slices.ContainsFunc(owedTo(task), func(arn string) bool { return !targetOffline(w.name, arn) }) {
			resend(ctx, task, w.z)
			size += task.Size
		}
	}
	left, err := w.read(ctx, object)
	w.locked(func() {
		if err == nil && (len(left) == 0 || transfers(left) < transfers(tasks)) {
			key.tries, w.bucket.failures = 0, 0
		} else if key.tries++; err != nil || left[0].ReplicationStatus != replication.Pending { // PENDING: it is being sent.
			w.bucket.failures++
		}
		key.sending, key.next = false, time.Now().Add(backlogPause(key.tries, len(tasks), size))
	})
}

func transfers(tasks []ReplicateObjectInfo) (count int) {
	for _, task := range tasks {
		count += len(owedTo(task))
	}
	return count
}

// backlogPause doubles up to 40 seconds. For a key that is costly to send, it goes on up to an hour.
func backlogPause(tries, versions int, size int64) time.Duration {
	cost := time.Duration(int64(versions)+size>>20) * time.Second
	return min(backlogFirstTry<<min(tries, 10), max(40*time.Second, cost), time.Hour)
}

func resend(ctx context.Context, task ReplicateObjectInfo, store ObjectLayer) {
	if !task.DeleteMarker {
		if task.EventType = ReplicateMRF; task.ExistingObjResync.mustResync() {
			task.OpType = replication.ExistingObjectReplicationType
		}
		replicateObject(ctx, task, store)
		return
	}
	replicateDelete(ctx, task.asDelete(ReplicateMRF), store)
}

// searches walks the bucket while a search is open and the backlog has room.
func (w backlogWorker) searches(ctx context.Context) {
	for ; ctx.Err() == nil; time.Sleep(backlogTick) {
		var search *backlogSearch
		w.locked(func() {
			if w.bucket.search != nil && w.all.room(w.bucket, 4) {
				search = w.bucket.search
				search.again = search.again && search.cursor != ""
			}
		})
		if search != nil && w.walk(ctx, search) {
			w.locked(func() {
				if search.cursor = ""; !search.again {
					w.bucket.search = nil
				}
			})
		}
	}
}

// walk continues a search, and says whether it has reached the end of the bucket.
func (w backlogWorker) walk(ctx context.Context, search *backlogSearch) bool {
	rules, _, err := replicationRules(ctx, w.name)
	if err != nil || rules.Empty() {
		return err == nil
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	versions := make(chan itemOrErr[ObjectInfo])
	if w.z.Walk(ctx, w.name, "", versions, WalkOptions{Marker: search.cursor}) != nil {
		return false
	}
	for version := range versions {
		if version.Err != nil {
			return false
		}
		search.cursor = version.Item.Name
		room := true
		if owedTo(getHealReplicateObjectInfo(version.Item, rules)) != nil {
			w.locked(func() {
				w.all.key(w.name, encodeDirObject(version.Item.Name), search.since)
				room = w.all.room(w.bucket, 2)
			})
		}
		if !room {
			return false
		}
	}
	return true
}
