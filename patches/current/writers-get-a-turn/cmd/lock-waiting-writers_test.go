// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"
	"time"

	"github.com/minio/minio/internal/dsync"
)

func TestWritersTurn(t *testing.T) {
	const ms = time.Millisecond
	start := time.Now()
	reader := func(since time.Duration) []lockRequesterInfo {
		return []lockRequesterInfo{{Timestamp: start.Add(since).UnixNano()}}
	}
	for name, c := range map[string]struct {
		other    []lockRequesterInfo // The holders of the writer's second key.
		attempts []time.Duration
		unlock   *dsync.LockArgs
		holders  []lockRequesterInfo
		at       time.Duration
		want     bool
	}{
		"one attempt":                {attempts: []time.Duration{0}, at: 400 * ms},
		"has waited":                 {attempts: []time.Duration{0, 300 * ms}, at: 400 * ms, want: true},
		"readers are leaving":        {attempts: []time.Duration{0, 300 * ms}, holders: reader(0), at: 400 * ms, want: true},
		"behind a slow reader":       {attempts: []time.Duration{0, 1900 * ms}, holders: reader(0), at: 2100 * ms},
		"slow reader of another key": {other: reader(-time.Minute), attempts: []time.Duration{0, 300 * ms}, at: 400 * ms},
		"writer of another key":      {other: []lockRequesterInfo{{Writer: true}}, attempts: []time.Duration{0, 300 * ms}, at: 400 * ms},
		"has given up":               {attempts: []time.Duration{0, 300 * ms}, at: 2400 * ms},
		"a later writer":             {attempts: []time.Duration{0, time.Minute}, at: time.Minute},
		"has written":                {attempts: []time.Duration{0, 300 * ms}, unlock: &dsync.LockArgs{}, at: 400 * ms},
		"has missed its quorum":      {attempts: []time.Duration{0, 300 * ms}, unlock: &dsync.LockArgs{Source: dsync.NoQuorum}, at: 400 * ms, want: true},
	} {
		l := newLocker()
		l.lockMap["other"] = c.other
		for _, at := range c.attempts {
			l.lockMap["key"] = reader(at)
			l.noteRefusedWriter([]string{"key", "other"}, start.Add(at))
		}
		if c.unlock != nil {
			l.waiting.endTurn("key", *c.unlock)
		}
		l.lockMap["key"] = c.holders
		if got := l.isWritersTurn("key", start.Add(c.at)); got != c.want {
			t.Errorf("%s: readers wait: %v, want %v", name, got, c.want)
		}
		if l.waiting.forgetGone(start.Add(time.Hour)); len(l.waiting) > 0 {
			t.Errorf("%s: the writer is never forgotten", name)
		}
	}
}
