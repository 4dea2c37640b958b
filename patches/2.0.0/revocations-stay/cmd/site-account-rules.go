// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// The rules by which sites agree. They give the same result in any order, and for any repetition:
//   - A removal ends everything that was created before it, whatever has changed since.
//   - With it ends all that a site has given to the removed user, group or policy before it knew.
//   - Of each other fact, the later change counts. Without a record of one, the later file counts.

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// factChange is the last change of a fact. All times are Unix nanoseconds.
type factChange struct {
	At   int64 `json:"at"`
	Gone bool  `json:"gone,omitempty"`
}

// changeRecord is the history of one IAM file. It holds names and times, but no values.
type changeRecord struct {
	Created int64                 `json:"created,omitempty"`
	Removed int64                 `json:"removed,omitempty"`
	Expires int64                 `json:"expires,omitempty"`
	Parent  string                `json:"parent,omitempty"`
	Changed map[string]factChange `json:"changed,omitempty"`
}

func (r changeRecord) latest() int64 {
	latest := max(r.Created, r.Removed)
	for _, change := range r.Changed {
		latest = max(latest, change.At)
	}
	return latest
}

func (r changeRecord) equal(other changeRecord) bool {
	return r.Created == other.Created && r.Removed == other.Removed && r.Expires == other.Expires &&
		r.Parent == other.Parent && maps.Equal(r.Changed, other.Changed)
}

// missed says whether a site with this record still has what was removed at that time.
func (r changeRecord) missed(removed int64) bool {
	return r.Removed < removed && r.Created <= removed
}

// accountState is all that a site knows about one IAM file.
type accountState struct {
	accountFile
	changeRecord
}

func (s accountState) exists() bool { return len(s.Facts) > 0 }

func (s accountState) clone() accountState {
	facts, changed := map[string]string{}, map[string]factChange{}
	maps.Copy(facts, s.Facts)
	maps.Copy(changed, s.Changed)
	s.Facts, s.Changed = facts, changed
	return s
}

func factNames(states ...accountState) (names []string) {
	for _, s := range states {
		names = slices.AppendSeq(slices.AppendSeq(names, maps.Keys(s.Facts)), maps.Keys(s.Changed))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// take copies one fact with its history into a clone.
func (s accountState) take(fact string, from accountState) {
	delete(s.Facts, fact)
	delete(s.Changed, fact)
	if value, found := from.Facts[fact]; found {
		s.Facts[fact] = value
	}
	if change, found := from.Changed[fact]; found {
		s.Changed[fact] = change
	}
}

// settled resolves contradictions between a site's file and its own record. An older file is left over
// from an interrupted removal. A newer one was written by a build that keeps no records.
func (s accountState) settled() accountState {
	s = s.clone()
	if s.exists() && s.Removed > 0 && s.Created <= s.Removed {
		if s.Written <= s.Removed {
			return accountState{changeRecord: s.changeRecord}.clone()
		}
		s.Created = s.Written
	}
	for fact, change := range s.Changed {
		if _, found := s.Facts[fact]; found && change.Gone && s.Written <= change.At {
			delete(s.Facts, fact)
		} else if found && change.Gone {
			s.Changed[fact] = factChange{At: s.Written}
		}
	}
	return s
}

// recordOf returns the record after a change on this site. It is dated after all that the site has
// seen of the file, whatever the clocks say.
func (s accountState) recordOf(kind accountKind, after accountFile, at int64) changeRecord {
	s = s.settled()
	at = max(at, s.latest()+1)
	switch {
	case len(after.Facts) == 0:
		if at = max(at, s.Written+1); !kind.attaches() {
			return changeRecord{Removed: at, Parent: s.Facts["parent"]}
		}
	case !s.exists() && !kind.attaches():
		s.Created = at
		clear(s.Changed)
	}
	for _, fact := range factNames(s, accountState{accountFile: after}) {
		before, had := s.Facts[fact]
		if value, has := after.Facts[fact]; has != had || value != before {
			s.Changed[fact] = factChange{At: at, Gone: !has}
		}
	}
	s.Parent, s.Expires = after.Facts["parent"], nanosOf(after.expiry())
	return s.changeRecord
}

// replaceOwned replaces the file, or those of its facts, whose owner is void.
func (s accountState) replaceOwned(file string, void func(owner string) bool, by accountState) accountState {
	if void(s.owner(file)) {
		return by
	}
	s = s.settled()
	if kind, _ := kindOfFile(file); s.exists() || kind.attaches() {
		for _, fact := range factNames(s, by) {
			if void(ownerOfFact(fact)) {
				s.take(fact, by)
			}
		}
	}
	return s
}

// expiredBefore returns when a key has expired by a date that the other site has missed, or 0.
func (s accountState) expiredBefore(other accountState) int64 {
	if !s.exists() && other.exists() && s.Expires < time.Now().UnixNano() && s.Changed["expiry"].At > other.Changed["expiry"].At {
		return s.Expires
	}
	return 0
}

func mergeAccount(kind accountKind, ours, theirs accountState) accountState {
	if kind == kindToken {
		if ours.exists() {
			return ours
		}
		return accountState{accountFile: theirs.accountFile}
	}
	ours, theirs = ours.settled(), theirs.settled()
	removed := max(ours.Removed, theirs.Removed, ours.expiredBefore(theirs), theirs.expiredBefore(ours))
	parent := max(ours.Parent, theirs.Parent)
	sides := slices.DeleteFunc([]accountState{ours, theirs}, func(s accountState) bool { return removed > 0 && s.Created <= removed })
	// A file that is absent without a removal is lost or expired, and says nothing about the facts.
	if !kind.attaches() && slices.ContainsFunc(sides, accountState.exists) {
		sides = slices.DeleteFunc(sides, func(s accountState) bool { return !s.exists() })
	}
	for _, s := range sides {
		if kind.attaches() && !s.exists() {
			maps.DeleteFunc(s.Changed, func(_ string, change factChange) bool { return !change.Gone })
		}
	}
	if len(sides) == 0 {
		return accountState{changeRecord: changeRecord{Removed: removed, Parent: parent}}
	}
	slices.SortFunc(sides, func(a, b accountState) int {
		return cmp.Or(cmp.Compare(a.Created, b.Created), cmp.Compare(a.Written, b.Written), cmp.Compare(a.Facts["parent"], b.Facts["parent"]))
	})
	older, merged := sides[0], sides[len(sides)-1].clone()
	merged.Removed = removed
	if older.Facts["parent"] != merged.Facts["parent"] {
		return merged // Two users have chosen the same access key.
	}
	for _, fact := range factNames(sides...) {
		// In a tie, the lesser value is the stricter one: absent, "disabled" or "off".
		if cmp.Or(cmp.Compare(older.Changed[fact].At, merged.Changed[fact].At), cmp.Compare(older.Written, merged.Written),
			cmp.Compare(merged.Facts[fact], older.Facts[fact])) > 0 {
			merged.take(fact, older)
		}
		// Two sites have created this group, and a third one has removed the first of them.
		if at := merged.Changed[fact].At; at > 0 && at <= removed && ownerOfFact(fact) != "" {
			merged.take(fact, accountState{})
		}
	}
	merged.Written, merged.Parent = max(older.Written, merged.Written), max(older.Parent, merged.Parent)
	if merged.Expires = max(older.Expires, merged.Expires); merged.exists() {
		merged.Expires = nanosOf(merged.expiry())
	}
	return merged
}
