// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
)

// The versions of a key are digits, which are also their times. 1 and 5 are contents of the null
// version, and 4 is a delete marker. Each letter is a drive's xl.meta, newest first.
var listedFiles = map[rune]string{'a': "2", 'b': "32", 'm': "42", 'o': "21", 'n': "52"}

func listedCopies(t *testing.T, state string) (copies metaCacheEntries, answered int) {
	copies = make(metaCacheEntries, len(state))
	for i, letter := range state {
		var xl xlMetaV2
		for _, version := range listedFiles[letter] {
			fi := newFileInfo("key", 2, 1)
			fi.Erasure.Index, fi.ModTime, fi.Deleted = 1, time.Unix(0, int64(version)), version == '4'
			if version != '1' && version != '5' {
				fi.VersionID = uuid.UUID{byte(version)}.String()
			}
			if err := xl.AddVersion(fi); err != nil {
				t.Fatal(err)
			}
		}
		if metadata, _ := xl.AppendTo(nil); len(xl.versions) > 0 {
			copies[i] = metaCacheEntry{name: "key", metadata: metadata}
		} else if letter == 'x' {
			copies[i] = metaCacheEntry{name: "key", metadata: []byte("damaged")}
		}
	}
	return copies, len(state) - drivesIn(state, "?")
}

func listedVersions(t *testing.T, entry *metaCacheEntry) (versions string) {
	if entry == nil {
		return ""
	}
	xl, err := entry.xlmeta()
	if err != nil {
		t.Fatal(err)
	}
	for _, version := range xl.versions {
		versions += string(rune(version.header.ModTime))
	}
	return versions
}

// filesWith returns the letters of the sound drives that have any of these versions, and of the others.
func filesWith(versions string) (with, without string) {
	for _, letter := range "abmon-" {
		if strings.ContainsAny(listedFiles[letter], versions) {
			with += string(letter)
		} else {
			without += string(letter)
		}
	}
	return with, without
}

func TestCommonCopy(t *testing.T) {
	for state := range driveStatesOf("abon-x?", 5) {
		want, decided := "", decidedFor(state, "-")
		if at := strings.IndexFunc(state, func(letter rune) bool { return listedFiles[letter] != "" && decidedFor(state, string(letter)) }); at >= 0 {
			want, decided = listedFiles[rune(state[at])], true
		}
		entry, certain := commonCopy(listedCopies(t, state))
		if got := listedVersions(t, entry); got != want || certain != decided {
			t.Errorf("%s: got %q, %v", state, got, certain)
		}
	}
}

func TestCommonAndPossibleVersions(t *testing.T) {
	for state := range driveStatesOf("abmon-x?", 5) {
		var agreed, open, both string // Newest first.
		has := func(version string) string { with, _ := filesWith(version); return with }
		for _, version := range strings.Split("54321", "") {
			rival := map[string]string{"1": "5", "5": "1"}[version]
			_, without := filesWith(version + rival)
			switch {
			case strings.ContainsAny(both, rival):
			case decidedFor(state, has(version)):
				agreed, both = agreed+version, both+version
			case drivesIn(state, has(version)) > 0 && !decidedFor(state, without) && !decidedFor(state, has(rival)):
				open, both = open+version, both+version
			}
		}
		copies, answered := listedCopies(t, state)
		for _, latestOnly := range []bool{false, true} {
			want, decided := agreed, true
			if answered < len(state) {
				want, decided = both, decidedFor(state, "abmon-") && (open == "" || latestOnly && agreed > open)
			}
			entry, certain := commonVersions(copies, answered, latestOnly)
			if got := listedVersions(t, entry); certain != decided || certain && got != want || entry != nil && entry.isUndecided() {
				t.Errorf("%s, latest only %v: got %q, %v", state, latestOnly, got, certain)
			}

			if want = both; latestOnly && strings.Contains(open, "4") {
				want = strings.ReplaceAll(want, "4", "")
			}
			entry, err := possibleVersions(copies, answered, latestOnly)
			if got := listedVersions(t, entry); err != nil || got != want || entry != nil && !entry.isUndecided() {
				t.Errorf("%s, latest only %v: possible are %q, want %q (%v)", state, latestOnly, got, want, err)
			}
		}
	}
}
