// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strconv"
	"testing"
	"time"
)

func TestBacklogSurvivesInTheJournal(t *testing.T) {
	t.Setenv("_MINIO_BACKLOG_LIMIT", "100")
	saved, loaded := newReplicationBacklog(), newReplicationBacklog()
	saved.key("full", "old", time.Now().Add(-time.Hour)).versions = 7
	for i := range 150 {
		saved.key("full", strconv.Itoa(i), time.Now())
	}
	readRepairRecords(saved.appendRecords(nil), func(record repairKey, since time.Time) {
		if !loaded.load(record, since) {
			t.Errorf("%v would be repaired", record)
		}
	})
	if versions, age := loaded.status("full"); versions != 7+99+1 || age < time.Hour || loaded.buckets["full"].search == nil {
		t.Errorf("%d versions, the oldest for %v", versions, age)
	}
	if loaded.load(objectKey("other", "interrupted"), time.Now()) || loaded.buckets["other"].keys["interrupted"] == nil {
		t.Error("an interrupted change needs both a repair and room in the backlog")
	}
}
