// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package condition

import (
	"net/http"
	"strconv"
	"time"
)

// LocalGroups names the caller's groups in the built-in identity provider. Only aws:groups sees them.
const LocalGroups = "LocalGroups"

// DefaultName names the value that the server uses if a request lacks the key. Comparisons see it, and Null does not.
func (key KeyName) DefaultName() string {
	return "Default/" + key.Name()
}

// sentValues returns what the request or the caller has for the key.
func sentValues(m map[string][]string, key Key) []string {
	name := key.Name()
	if values, found := m[http.CanonicalHeaderKey(name)]; found {
		return values
	}
	if m[name] == nil && key.Is(AWSGroups) {
		return m[LocalGroups]
	}
	return m[name]
}

// parseNumber also reads fractions, which a tag can have, and dates, as seconds since 1970.
func parseNumber(text string) (float64, error) {
	number, err := strconv.ParseFloat(text, 64)
	if err != nil {
		date, err := time.Parse(time.RFC3339, text)
		return float64(date.Unix()), err
	}
	return number, nil
}

// parseDate also reads aws:EpochTime.
func parseDate(key Key, text string) (time.Time, error) {
	if key.Is(AWSEpochTime) {
		seconds, err := strconv.ParseInt(text, 10, 64)
		return time.Unix(seconds, 0), err
	}
	return time.Parse(time.RFC3339, text)
}
