// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package checked

import (
	"math"
	"slices"
	"testing"
	"time"
)

// boundaries returns the powers of two with their neighbours and negatives, in ascending order.
func boundaries() []int {
	found := []int{math.MinInt64, math.MaxInt64}
	for bit := range 63 {
		for step := -1; step <= 1; step++ {
			found = append(found, 1<<bit+step, -(1<<bit + step))
		}
	}
	slices.Sort(found)
	return found
}

func TestLargerNumberNeverGivesSmallerResult(t *testing.T) {
	now, numbers := time.Now(), boundaries()
	for i, larger := range numbers[1:] {
		smaller := numbers[i]
		for _, unit := range []time.Duration{1, time.Second, 30 * 24 * time.Hour} {
			if Duration(larger, unit) < Duration(smaller, unit) {
				t.Errorf("%d times %v is less than %d times", larger, unit, smaller)
			}
		}
		if due := AddDays(now, larger); due.Before(AddDays(now, smaller)) || !IsDate(due) {
			t.Errorf("%d days end at %v", larger, due)
		}
		if Int64(2*float64(larger)) < Int64(2*float64(smaller)) {
			t.Errorf("twice %d is less than twice %d", larger, smaller)
		}
	}
}

func TestResultThatFitsIsExact(t *testing.T) {
	if got := Duration(900, time.Second); got != 15*time.Minute {
		t.Errorf("900 seconds are %v", got)
	}
	if got := AddDays(time.Unix(0, 0), 999999).Unix(); got != 999999*86400 {
		t.Errorf("999999 days are %d seconds", got)
	}
}
