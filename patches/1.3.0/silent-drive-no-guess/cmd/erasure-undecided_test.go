// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"iter"
	"strings"
	"testing"
	"time"
)

// driveStatesOf yields every set of up to so many drives, with a letter for what each drive has:
// - is nothing, x a damaged file, and ? no answer.
func driveStatesOf(letters string, drives int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for states := []string{""}; len(states[0]) < drives; {
			var longer []string
			for _, state := range states {
				for _, letter := range letters {
					if longer = append(longer, state+string(letter)); !yield(longer[len(longer)-1]) {
						return
					}
				}
			}
			states = longer
		}
	}
}

func drivesIn(state, letters string) (count int) {
	for _, letter := range letters {
		count += strings.Count(state, string(letter))
	}
	return count
}

// decidedFor says whether the drives without these letters are too few to acknowledge a change.
func decidedFor(state, letters string) bool {
	return len(state)-drivesIn(state, letters) < len(state)/2+1
}

func errorsOfState(state string) (errs []error) {
	for _, letter := range state {
		errs = append(errs, map[rune]error{'-': errFileNotFound, 'v': errVolumeNotFound, 'x': errFileCorrupt, '?': errDiskNotFound}[letter])
	}
	return errs
}

func copiesOfState(state string, sound map[rune]FileInfo) driveCopies {
	copies := driveCopies{absent: drivesIn(state, "-"), damaged: drivesIn(state, "x"), silent: drivesIn(state, "?")}
	for _, letter := range state {
		if fi, ok := sound[letter]; ok {
			copies.sound = append(copies.sound, fi)
		}
	}
	return copies
}

func TestHalfAgree(t *testing.T) {
	for state := range driveStatesOf("ab-vx?", 6) {
		want := decidedFor(state, "a") || decidedFor(state, "b") || decidedFor(state, "-v") || decidedFor(state, "x")
		if got := halfAgree(errorsOfState(state), func(i int) driveVote { return driveVote{version: state[i : i+1]} }); got != want {
			t.Errorf("%s: got %v", state, got)
		}
	}
}

func TestVersionAndNewestUndecided(t *testing.T) {
	for state := range driveStatesOf("abc-?", 6) {
		errs := errorsOfState(state)
		metas, nulls, versions := make([]FileInfo, len(state)), make([]*xlMetaV2, len(state)), make([]*xlMetaV2, len(state))
		for i, letter := range state {
			if errs[i] == nil {
				metas[i].ModTime = time.Unix(int64(letter), 0)
				nulls[i] = &xlMetaV2{versions: []xlMetaV2ShallowVersion{{header: xlMetaV2VersionHeader{ModTime: int64(letter)}}}}
				versions[i] = &xlMetaV2{versions: []xlMetaV2ShallowVersion{{header: xlMetaV2VersionHeader{VersionID: [16]byte{byte(letter)}}}}}
			}
		}
		decided := strings.ContainsFunc("abc-", func(letter rune) bool { return decidedFor(state, string(letter)) })
		check := func(what string, err error, want bool) {
			if (err == nil) != want || err != nil && !errors.Is(err, errErasureReadQuorum) {
				t.Errorf("%s, %s: got %v", state, what, err)
			}
		}
		check("one version", versionUndecided(metas, errs), decided || drivesIn(state, "-?") == 0)
		check("null versions", newestUndecided(nulls, errs), decided)
		check("versions", newestUndecided(versions, errs), decided || drivesIn(state, "?") == 0)
	}
}

func TestDeleteIsJudgedByTheStrictestCopy(t *testing.T) {
	now := time.Now()
	retained := func(mode string, left time.Duration) map[string]string {
		return map[string]string{"x-amz-object-lock-mode": mode, "x-amz-object-lock-retain-until-date": now.Add(left).UTC().Format(time.RFC3339)}
	}
	// The weaker the lock, the newer the copy.
	sound := map[rune]FileInfo{
		'h': {Name: "h", ModTime: time.Unix(1, 0), Metadata: map[string]string{"x-amz-object-lock-legal-hold": "ON"}},
		'c': {Name: "c", ModTime: time.Unix(2, 0), Metadata: retained("COMPLIANCE", time.Hour)},
		'g': {Name: "g", ModTime: time.Unix(3, 0), Metadata: retained("GOVERNANCE", 2*time.Hour)},
		'e': {Name: "e", ModTime: time.Unix(4, 0), Metadata: retained("COMPLIANCE", -time.Hour)},
		'm': {Name: "m", ModTime: time.Unix(5, 0), Deleted: true},
	}
	for state := range driveStatesOf("hcgem-x?", 5) {
		writable := len(state)-drivesIn(state, "?") > len(state)/2
		if hides := copiesOfState(state, sound).mayHideChange(); hides != (drivesIn(state, "?") > 0 && !decidedFor(state, "hcgem-")) {
			t.Errorf("%s: may hide a change: %v", state, hides)
		}
		for byVersion, order := range map[bool]string{true: "chgme", false: "chge"} {
			want := ""
			if at := strings.IndexAny(order, state); at >= 0 && writable {
				want = order[at : at+1]
			}
			fi, ok := copiesOfState(state, sound).strictest(byVersion, now)
			if fi.Name != want || ok != (writable && (want != "" || !byVersion)) {
				t.Errorf("%s, by version %v: got %q, %v", state, byVersion, fi.Name, ok)
			}
		}
	}
}
