// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"slices"

	"github.com/anishathalye/porcupine"
)

// A version is one version of an object in the model. The value 0 stands for a delete marker.
type version struct{ value, tag, hold, retention int }

// disabled is the tag that a disabled user has, whatever its policy is.
const disabled = -2

// A state is the list of versions that a correct server would hold for a key, oldest first. Without
// versioning there is at most one.
type state []version

func (s Semantics) model() porcupine.Model {
	return porcupine.Model{
		Init:  func() any { return state(nil) },
		Equal: func(a, b any) bool { return slices.Equal(a.(state), b.(state)) },
		Step: func(before, input, _ any) (bool, any) {
			op := input.(Op)
			if !op.writes() {
				return before.(state).explains(op), before
			}
			outcome, after := s.write(before.(state), op)
			// Accept any response to a conditional DELETE of an absent key, because S3 does not define one.
			either := op.Verb == Delete && op.If != 0 && before.(state).find(0) < 0
			return outcome == op.Outcome || op.indeterminate() || either, after
		},
	}
}

// find returns the index of a version, or -1. The value 0 selects the current version.
func (s state) find(value int) int {
	if value != 0 {
		return slices.IndexFunc(s, func(v version) bool { return v.value == value })
	}
	if len(s) == 0 || s[len(s)-1].value == 0 {
		return -1
	}
	return len(s) - 1
}

func (s state) current() int {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].value
}

// write simulates a write on a correct server, and returns the response and the key's new state.
func (s Semantics) write(before state, op Op) (Outcome, state) {
	if op.If != 0 && before.current() != max(op.If, 0) {
		return Refused, before
	}
	after, index := slices.Clone(before), before.find(op.Version)
	switch op.Verb {
	case Put, Delete:
		if !s.Versioned {
			after = nil
		}
		if op.Verb == Put && s.DefaultRetention {
			return Done, append(after, version{value: op.Value, retention: 1})
		} else if op.Verb == Put {
			return Done, append(after, version{value: op.Value})
		} else if after.current() != 0 {
			return Done, append(after, version{})
		}
		return Done, after
	case Disable:
		if index >= 0 {
			after[index].tag = disabled
		}
		return Done, after
	case DeleteVersion:
		if index < 0 {
			return Done, before
		} else if before[index].hold != 0 || before[index].retention != 0 {
			return Refused, before
		}
		return Done, slices.Delete(after, index, index+1)
	}
	switch {
	case index < 0:
		return Missing, before
	case op.Verb == SetTag:
		if after[index].tag != disabled {
			after[index].tag = op.Value
		}
	case op.Verb == SetHold:
		after[index].hold = op.Value
	case op.Value < before[index].retention: // COMPLIANCE can only be extended.
		return Refused, before
	default:
		after[index].retention = op.Value
	}
	return Done, after
}

// explains reports whether a correct server in this state would give the read's response.
func (s state) explains(op Op) bool {
	if op.Verb == ListVersions {
		var values []int
		for _, v := range slices.Backward(s) {
			if v.value != 0 {
				values = append(values, v.value)
			}
		}
		return op.Value == s.current() && slices.Equal(op.Versions, values)
	}
	index := s.find(op.Version)
	if op.Verb == GetEnabled && index >= 0 && s[index].tag == disabled {
		index = -1
	}
	if index < 0 || op.Outcome == Missing {
		return index < 0 && op.Outcome == Missing
	}
	switch op.Verb {
	case GetTag:
		return op.Value == s[index].tag
	case GetHold:
		return op.Value == s[index].hold
	case GetRetention:
		return op.Value == s[index].retention
	}
	return op.Value == s[index].value
}
