// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lock

import (
	"time"

	"github.com/minio/minio/internal/amztime"
	"github.com/minio/minio/internal/checked"
)

// parseRetainUntil parses the date of a request. With an offset, the year 9999 can be 10000 in UTC.
func parseRetainUntil(text string) (time.Time, error) {
	until, err := amztime.ISO8601Parse(text)
	if err == nil && !checked.IsDate(until) {
		err = ErrInvalidRetentionDate
	}
	return until, err
}

// storedRetainUntil parses the date of a version. A retention with an unreadable date never ends.
func storedRetainUntil(text string) time.Time {
	if text == "" {
		return time.Time{}
	}
	until, err := parseRetainUntil(text)
	if err != nil {
		return checked.LastTime
	}
	return until.UTC()
}

// MakeDateReadable replaces an unreadable date by the one that is enforced, so that clients and replicas can parse it.
func MakeDateReadable(meta map[string]string) {
	if storedRetainUntil(meta[retainUntilKey]).Equal(checked.LastTime) {
		meta[retainUntilKey] = amztime.ISO8601Format(checked.LastTime)
	}
}
