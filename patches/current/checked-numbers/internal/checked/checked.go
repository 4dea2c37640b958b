// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

// Package checked converts numbers from requests and settings into durations, dates and sizes.
// A result that does not fit becomes the nearest one that does, or an error. It never wraps around.
package checked

import (
	"errors"
	"math"
	"time"
)

var (
	// FirstTime and LastTime enclose the times that a date with a year of four digits can express.
	FirstTime = time.Date(0, time.January, 1, 0, 0, 0, 0, time.UTC)
	LastTime  = time.Date(9999, time.December, 31, 23, 59, 59, 999_000_000, time.UTC)

	errModTime = errors.New("the time must lie between the years 1678 and 2262")
)

// allDays is more than the days from FirstTime to LastTime.
const allDays = 10_000 * 366

// Duration returns count times a positive unit.
func Duration(count int, unit time.Duration) time.Duration {
	switch n := time.Duration(count); {
	case n > math.MaxInt64/unit:
		return math.MaxInt64
	case n < math.MinInt64/unit:
		return math.MinInt64
	default:
		return n * unit
	}
}

// AddDays adds calendar days in UTC. A time.Duration holds only 106751 of them.
func AddDays(t time.Time, days int) time.Time {
	switch t = t.UTC().AddDate(0, 0, min(max(days, -allDays), allDays)); {
	case t.Before(FirstTime):
		return FirstTime
	case t.After(LastTime):
		return LastTime
	}
	return t
}

// IsDate says whether a time can be parsed again after it was stored as text in UTC.
func IsDate(t time.Time) bool {
	year := t.UTC().Year()
	return FirstTime.Year() <= year && year <= LastTime.Year()
}

// IsModTime says whether a version can have this time, which is stored as nanoseconds since 1970.
func IsModTime(t time.Time) bool { return time.Unix(0, t.UnixNano()).Equal(t) }

// ParseModTime parses the time of a version. The zero time stands for none.
func ParseModTime(text string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339Nano, text)
	if err == nil && !t.IsZero() && !IsModTime(t) {
		return time.Time{}, errModTime
	}
	return t, err
}

// Int64 converts a number of a JSON document.
func Int64(number float64) int64 {
	if number >= math.MaxInt64 {
		return math.MaxInt64
	}
	return int64(max(number, math.MinInt64))
}
