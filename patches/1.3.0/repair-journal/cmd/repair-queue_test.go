// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"
)

// queueInMemory has a journal without a writer.
func queueInMemory() *repairQueue {
	return &repairQueue{limit: 10_000, journal: &repairJournal{}, entries: map[repairKey]*repairEntry{}, soon: map[repairKey]*repairEntry{}}
}

func tryRepair(q *repairQueue, key repairKey, drives string, result error, times int) {
	for range times {
		settle, _ := q.start(key, drives)
		settle(result)
	}
}

func wantRepairs(t *testing.T, name string, q *repairQueue, pending, failed int) {
	t.Helper()
	if got := q.status(); got.pending != pending || got.failed != failed || len(q.failures()) != failed {
		t.Errorf("%s: %d pending, %d failed, %d listed; want %d and %d", name, got.pending, got.failed, len(q.failures()), pending, failed)
	}
}

func TestRepairQueueKeepsAChangeUnlessAllDrivesAgree(t *testing.T) {
	for name, test := range map[string]struct {
		answers []error
		pending int
	}{
		"all wrote":      {[]error{nil, nil, nil}, 0},
		"none had it":    {[]error{errFileNotFound, errFileNotFound, errFileNotFound}, 0},
		"one lacked it":  {[]error{errFileNotFound, nil, nil}, 1},
		"one hangs":      {[]error{nil, nil, errFaultyDisk}, 1},
		"one is full":    {[]error{nil, errDiskFull, nil}, 1},
		"all are silent": {[]error{errDiskNotFound, errDiskNotFound, errDiskNotFound}, 1},
	} {
		q := queueInMemory()
		change := q.announce(objectKey("bucket", "key"))
		change.judge(test.answers)
		change.end()
		if wantRepairs(t, name, q, test.pending, 0); len(q.entries) != test.pending {
			t.Errorf("%s: %d entries", name, len(q.entries))
		}
	}
}

func TestRepairQueueResults(t *testing.T) {
	for name, test := range map[string]struct {
		scope                  repairScope
		drives                 string
		result                 error
		age                    time.Duration
		tries, pending, failed int
	}{
		"lost once":               {repairVersions, "+++", errRepairLost, 0, 1, 1, 0},
		"lost":                    {repairVersions, "+++", errRepairLost, 0, repairTries, 0, 1},
		"drive away":              {repairVersions, "++-", errRepairWaits, time.Hour, 20, 1, 0},
		"rejected briefly":        {repairVersions, "+++", errFileAccessDenied, 0, repairStuckTries - 1, 1, 0},
		"rejected":                {repairVersions, "+++", errFileAccessDenied, 0, repairStuckTries, 0, 1},
		"unreadable":              {repairVersions, "+++", errRepairWaits, 0, repairStuckTries, 0, 1},
		"upload rejected":         {repairUpload, "+++", errDiskFull, 0, repairStuckTries, 0, 1},
		"rejected during a heal":  {repairVersions, "++h", errFileAccessDenied, 0, 20, 1, 0},
		"comparison fails":        {repairPrefix, "+++", errRepairWaits, time.Hour, 20, 1, 0},
		"locked briefly":          {repairVersions, "+++", errRepairBusy, time.Minute, 20, 1, 0},
		"locked":                  {repairVersions, "+++", errRepairBusy, time.Hour, 1, 0, 1},
		"locked during an outage": {repairVersions, "-++", errRepairBusy, time.Hour, 1, 1, 0},
	} {
		q, key := queueInMemory(), repairKey{bucket: "bucket", object: "key", scope: test.scope}
		q.add(key)
		q.entries[key].drives, q.entries[key].first = test.drives, time.Now().Add(-test.age)
		tryRepair(q, key, test.drives, test.result, test.tries)
		wantRepairs(t, name, q, test.pending, test.failed)
		if !q.entries[key].dueAt(test.drives, time.Now().Add(repairLongPause)) {
			t.Errorf("%s: never retried", name)
		}
		tryRepair(q, key, "+++", nil, 1)
		wantRepairs(t, name+", then repaired", q, 0, 0)
	}
}

func TestRepairQueueRepeatsARepairThatAMissOvertook(t *testing.T) {
	q, key := queueInMemory(), objectKey("bucket", "key")
	q.add(key)
	settle, _ := q.start(key, "+++")
	if q.add(key); len(q.due("+++")) != 0 {
		t.Error("due while it runs")
	}
	if settle(nil); len(q.due("+++")) != 1 {
		t.Error("the second miss is forgotten")
	}
}

func queueAfterTries(count int, drives string, result error, times int) *repairQueue {
	q := queueInMemory()
	for number := range count {
		key := objectKey("bucket", strconv.Itoa(number))
		q.add(key)
		tryRepair(q, key, drives, result, times)
	}
	return q
}

func TestRepairQueueBlocksMaintenanceIfADriveRejectsEverything(t *testing.T) {
	wantRepairs(t, "full drive", queueAfterTries(repairStuckLimit+5, "+++", errDiskFull, 10), 5, repairStuckLimit)
}

func TestRepairQueueOverflowsIntoAComparison(t *testing.T) {
	q := queueAfterTries(3, "++-", errRepairWaits, 1)
	q.limit = 3
	q.add(objectKey("bucket", "a"))
	q.add(objectKey("bucket", "b"))
	if due := q.due("++-"); !slices.Equal(due, []repairKey{{bucket: "bucket", scope: repairPrefix}}) {
		t.Errorf("due: %v", due)
	}
}

func TestRepairQueueSkipsWaitingEntriesUntilTheDrivesChange(t *testing.T) {
	q := queueAfterTries(2*repairSweepSize, "++-", errRepairAway, 1)
	q.due("++-")
	swept := q.nextSweep
	added := []repairKey{{bucket: "new", scope: repairBucket}, objectKey(minioMetaBucket, "config/a"), objectKey("new", "key")}
	for _, key := range added {
		q.add(key)
	}
	if due := q.due("++-"); !slices.Equal(due, added) || len(q.soon) != len(added) || q.nextSweep != swept {
		t.Errorf("%d due, %d visited", len(due), len(q.soon))
	}
	if due := q.due("+++"); len(due) != len(q.entries) {
		t.Errorf("%d due with all drives", len(due))
	}
}

func TestRepairQueueCountsATransferWithoutADriveForALimitedTime(t *testing.T) {
	for name, test := range map[string]struct {
		disks       []StorageAPI
		outage, age time.Duration
		pending     int
	}{
		"lacks none":               {nil, 0, time.Minute, 0},
		"lacks a drive":            {[]StorageAPI{nil}, 0, time.Minute, 1},
		"overdue":                  {[]StorageAPI{nil}, 0, repairTransferPatience, 0},
		"just after a long outage": {[]StorageAPI{nil}, time.Hour, time.Hour + time.Minute, 1},
		"long after a long outage": {[]StorageAPI{nil}, time.Hour, time.Hour + repairTransferPatience, 0},
	} {
		q := queueInMemory()
		transfer := q.beginTransfer("bucket", "key", test.disks)
		q.transfers.driveIsAway(time.Now().Add(test.outage))
		if got := q.transfers.pending(time.Now().Add(test.age)).pending; got != test.pending {
			t.Errorf("%s: %d pending", name, got)
		}
		transfer.end()
		wantRepairs(t, name+", then ended", q, 0, 0)
	}
}

func TestRepairQueueReadsNothingAgainDuringAnOutage(t *testing.T) {
	q, key, later := queueInMemory(), objectKey("bucket", "key"), time.Now().Add(24*time.Hour)
	q.add(key)
	tryRepair(q, key, "++-", errRepairAway, 1)
	if entry := q.entries[key]; entry.dueAt("++-", later) || !entry.dueAt("+++", time.Now()) {
		t.Error("only the drive's return should make it due")
	}
	if q.add(key); !q.entries[key].dueAt("++-", later) {
		t.Error("another drive may have missed the new change")
	}
}

func TestRepairOutlookCountsWhatTheAnsweringDrivesLack(t *testing.T) {
	q, key := queueInMemory(), objectKey("bucket", "key")
	want := func(name, drives string, before time.Time, open, unrepaired int) {
		t.Helper()
		if got := q.outlook(drives, before); got.Open != open || got.Unrepaired != unrepaired {
			t.Errorf("%s: %+v", name, got)
		}
	}
	start := time.Now()
	q.add(key)
	want("missed later", "-+++-", start, 0, 0)
	want("not tried", "-+++-", time.Now(), 1, 0)
	tryRepair(q, key, "-+++-", errRepairAway, 1)
	want("alike", "-+++-", time.Now(), 0, 0)
	want("a drive is back", "++++-", time.Now(), 1, 0)
	tryRepair(q, key, "++++-", errRepairBusy, 20)
	want("locked", "++++-", time.Now(), 1, 0)
	tryRepair(q, key, "++++-", errRepairWaits, repairTries)
	want("fails", "++++-", time.Now(), 0, 1)

	start = time.Now()
	settle, _ := q.start(key, "++++-")
	q.add(key)
	settle(errRepairAway)
	want("changed during the repair", "++++-", start, 0, 0)
	want("that change", "++++-", time.Now(), 1, 0)

	q.add(repairKey{bucket: "full", scope: repairPrefix})
	q.add(repairKey{bucket: "new", scope: repairBucket})
	if got := q.outlook("++++-", start); !got.Settings || !slices.Equal(got.Buckets, []string{"full"}) {
		t.Errorf("waiting for all drives: %+v", got)
	}
	want("all drives", "+++++", time.Now(), 3, 0)
}

func TestComparisonStartsOverOnlyAfterAnotherMiss(t *testing.T) {
	q, key := queueInMemory(), repairKey{scope: repairPrefix}
	q.add(key)
	q.positionOf(key)[compareWalk{}] = &walkPosition{last: "key"}
	if tryRepair(q, key, "++-", errRepairWaits, 1); len(q.positionOf(key)) != 1 {
		t.Error("an outage resets the position")
	}
	if q.add(key); len(q.positionOf(key)) != 0 {
		t.Error("the new miss may be before the position")
	}
}

func TestOnlyBlankDrivesWithoutAHealBelongToANewPool(t *testing.T) {
	drives := []string{t.TempDir(), t.TempDir()}
	for _, step := range []struct {
		drive int
		file  string
		new   bool
	}{{0, formatConfigFile, false}, {1, formatConfigFile, true}, {1, "buckets/" + healingTrackerFilename, false}} {
		name := filepath.Join(drives[step.drive], minioMetaBucket, step.file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		if inNewPool(drives) != step.new || drivesLack(drives, formatConfigFile) {
			t.Errorf("after %v", step)
		}
	}
}
