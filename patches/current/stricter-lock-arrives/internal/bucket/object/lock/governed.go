// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lock

import (
	"strings"
	"time"

	"github.com/minio/minio/internal/amztime"
)

// governedKey holds the end of a COMPLIANCE retention, and that of the longer GOVERNANCE retention which it has replaced.
// The latter binds again when the former has ended. Another retention makes the entry void.
const governedKey = "x-minio-internal-governed-until"

const retainUntilKey = "x-amz-object-lock-retain-until-date"

// GovernUntil lets a GOVERNANCE retention follow the one in meta.
func GovernUntil(meta map[string]string, until time.Time) {
	meta[governedKey] = meta[retainUntilKey] + " " + amztime.ISO8601Format(until.UTC())
}

func governedUntil(meta map[string]string) (until time.Time) {
	if follows, date, found := strings.Cut(meta[governedKey], " "); found && follows == meta[retainUntilKey] {
		until = storedRetainUntil(date)
	}
	return until
}

// LongestRetention returns the time from which no retention binds.
func LongestRetention(meta map[string]string) time.Time {
	if until := governedUntil(meta); !until.IsZero() {
		return until
	}
	return GetObjectRetentionMeta(meta).RetainUntilDate.Time
}
