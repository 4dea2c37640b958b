// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"
	"time"

	objectlock "github.com/minio/minio/internal/bucket/object/lock"
)

func TestReplicaKeepsRetention(t *testing.T) {
	const compliance, governance = objectlock.RetCompliance, objectlock.RetGovernance
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	type retention struct {
		mode      objectlock.RetMode
		until, at int // In days from now.
	}
	for name, c := range map[string]struct {
		stored, sent retention
		replaced     bool
	}{
		"extended":                 {retention{compliance, 5, -2}, retention{compliance, 6, -1}, true},
		"extended on both sites":   {retention{compliance, 5, -1}, retention{compliance, 6, -2}, true},
		"compliance shortened":     {retention{compliance, 5, -2}, retention{compliance, 4, -1}, false},
		"compliance weakened":      {retention{compliance, 5, -2}, retention{governance, 9, -1}, false},
		"compliance cleared":       {retention{compliance, 5, -2}, retention{"", 0, -1}, false},
		"expired and replaced":     {retention{compliance, -2, -3}, retention{governance, 1, -1}, true},
		"governance cleared":       {retention{governance, 5, -2}, retention{"", 0, -1}, true},
		"late clearing":            {retention{governance, 5, -1}, retention{"", 0, -2}, false},
		"late after the clearing":  {retention{"", 0, -1}, retention{governance, 5, -2}, false},
		"late compliance prevails": {retention{governance, 5, -1}, retention{compliance, 5, -2}, true},
	} {
		meta := map[string]string{}
		setRetention(meta, c.stored.mode, now.AddDate(0, 0, c.stored.until))
		setStamp(meta, ObjectLockRetentionTimestamp, now.AddDate(0, 0, c.stored.at))
		update := replicaUpdate{retentionAt: now.AddDate(0, 0, c.sent.at)}
		update.retention.Mode, update.retention.RetainUntilDate.Time = c.sent.mode, now.AddDate(0, 0, c.sent.until)
		if got := update.replacesRetention(meta, now); got != c.replaced {
			t.Errorf("%s: replaced is %v", name, got)
		}
	}
}

func TestStampAdvancesWithASlowClock(t *testing.T) {
	meta, ahead := map[string]string{}, UTCNow().Add(time.Minute)
	setStamp(meta, TaggingTimestamp, ahead)
	if advanceStamp(meta, TaggingTimestamp, time.Time{}); !stampOf(meta, TaggingTimestamp).After(ahead) {
		t.Error("the later change has the earlier time")
	}
}
