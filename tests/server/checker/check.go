// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/anishathalye/porcupine"
)

// The kinds of violation that the checker reports.
const (
	lostWrite     = "an acknowledged write is lost"
	wrongRead     = "a read returned a wrong or stale answer"
	wrongWrite    = "a write was wrongly accepted or refused"
	invalidReply  = "an answer is an unexpected error, or has corrupt content"
	notReadable   = "an acknowledged write is not served with one node down"
	notAvailable  = "a request failed although only one node was down"
	failsWhenCalm = "a request failed although no fault was active"
	noWayOut      = "a listing or a delete kept failing"
	wrongStatus   = "a request failed with another status than 503"
	cutDownload   = "a download was cut, or had other bytes"
	heldUpWrite   = "a download held up a write"
	leakedParts   = "the kept parts outlasted their download"
	leakedLock    = "a lock outlasted its request"
	lostEvent     = "the event of an acknowledged change did not arrive"
	crashInLog    = "a server logged a panic or a data race"
	noRedundancy  = "redundancy did not come back"
	serverFailed  = "a server crashed or did not start"
	undecided     = "Porcupine did not finish"
)

const (
	never        = time.Duration(math.MaxInt64)
	checkTimeout = 30 * time.Second
	// How long after a fault a node may serve users, policies and server settings from a stale cache.
	cacheGrace = 10 * time.Second
	// MinIO looks for new drives at this interval.
	formatDelay = 10 * time.Second
)

type Violation struct {
	Rule, Why string
	Register  *Register // nil if it concerns the cluster
	Ops       []Op      // the operations that show the violation; the last one is the wrong one
	Span                // the period in which faults may have caused the violation
}

// checkHistory checks all recorded requests for consistency. It reports at most one violation of
// each kind per key.
func checkHistory(h *History) []Violation {
	h.forfeit()
	violations := slices.Clone(h.violations)
	for _, r := range h.Registers {
		slices.SortStableFunc(r.Ops, func(a, b Op) int { return cmp.Compare(a.Call, b.Call) })
		for _, check := range []func(*History, *Register) *Violation{checkLinearizable, checkAnswers, checkFinalReads, checkAvailable, checkCalm, checkStatus} {
			if v := check(h, r); v != nil {
				violations = append(violations, *v)
			}
		}
	}
	slices.SortStableFunc(violations, func(a, b Violation) int { return cmp.Compare(a.To, b.To) })
	return violations
}

func checkAnswers(_ *History, r *Register) *Violation {
	for _, op := range r.Ops {
		if op.Outcome == Invalid {
			return violation(invalidReply, op.Detail, r, op)
		}
	}
	return nil
}

func checkLinearizable(h *History, r *Register) *Violation {
	ops := slices.DeleteFunc(slices.Clone(r.Ops), func(op Op) bool {
		return !op.answered() && !op.indeterminate() || h.ListsFailedWrites && listsFailedWrite(r, op) || h.listsUndecidedKey(r, op)
	})
	slices.SortStableFunc(ops, func(a, b Op) int { return cmp.Compare(a.Return, b.Return) })
	check := func(ops []Op, answers int) porcupine.CheckResult {
		return porcupine.CheckOperationsTimeout(r.model(), operations(h, r, ops, answers), checkTimeout)
	}
	switch check(ops, len(ops)) {
	case porcupine.Ok:
		return nil
	case porcupine.Unknown:
		return violation(undecided, "too many concurrent or indeterminate writes", r, ops[len(ops)-1])
	}
	// Find the first response that is not linearizable: no order of the operations can produce it.
	first := sort.Search(len(ops)-1, func(i int) bool { return check(ops, i+1) == porcupine.Illegal })
	return explain(r, ops[first], func(other Op) bool {
		changed := slices.Clone(ops)
		changed[first] = other
		return check(changed, first+1) == porcupine.Ok
	})
}

// listsFailedWrite reports whether op is a listing that shows a Put which was not acknowledged.
func listsFailedWrite(r *Register, op Op) bool {
	return op.lists() && slices.ContainsFunc(r.Ops, func(put Op) bool {
		return put.Verb == Put && put.indeterminate() && put.Call <= op.Return && slices.Contains(op.Versions, put.Value)
	})
}

// operations converts recorded requests to the input of Porcupine, the linearizability checker. It
// treats all but the first `answers` requests as unanswered. ops must be sorted by return time.
func operations(h *History, r *Register, ops []Op, answers int) (history []porcupine.Operation) {
	for i, op := range ops {
		if i >= answers {
			if !op.writes() || op.Call > ops[answers-1].Return {
				continue
			}
			op.Outcome = Failed
		}
		if op.indeterminate() {
			if unobserved(r, op, ops[:answers]) {
				continue
			}
			op.Return = never
		}
		if r.Cached && !op.writes() {
			op.Call = allowCachedReads(h, r, op)
		}
		if r.Announced && !op.writes() {
			op.Call = allowReadDuringWrite(r, op)
		}
		history = append(history, porcupine.Operation{Input: op, Call: int64(op.Call), Return: int64(op.Return)})
		if r.DisablesFirst && op.Verb == Delete {
			op.Verb = Disable
			history = append(history, porcupine.Operation{Input: op, Call: int64(op.Call), Return: int64(op.Return)})
		}
	}
	return history
}

// unobserved reports whether a Put with an unknown outcome cannot have affected any response. The
// checker drops such Puts, because each one doubles the time of the linearizability check.
func unobserved(r *Register, put Op, ops []Op) bool {
	return put.Verb == Put && !r.Versioned && !slices.ContainsFunc(ops, func(op Op) bool {
		plain := op.If == 0 && (op.Verb == Put || op.Verb == Delete || op.Verb == Get || op.Verb == List)
		return !plain || !op.writes() && op.Value == put.Value
	})
}

// allowReadDuringWrite lets a read miss a write that has no response yet, even if another node
// already shows it. The read must still show every write that was answered before it.
func allowReadDuringWrite(r *Register, read Op) time.Duration {
	earliest, answered := read.Call, time.Duration(0)
	for _, write := range r.Ops {
		switch {
		case !write.writes():
		case write.Return < read.Call:
			answered = max(answered, write.Return+1)
		default:
			earliest = min(earliest, write.Call)
		}
	}
	return max(earliest, answered)
}

// allowCachedReads returns the earliest time whose state a read may legally return. Slightly stale
// reads are legal for keys that MinIO caches, such as users, because a write reaches the nodes'
// caches one by one. Final reads that follow a restart must not be stale.
func allowCachedReads(h *History, r *Register, read Op) time.Duration {
	earliest := read.Call
	if read.NodeDown != 0 && !read.Warm {
		return earliest
	}
	for _, fault := range slices.Backward(h.Faults) {
		if slices.Contains(fault.Nodes, read.Node) && fault.From <= read.Return && earliest <= fault.To+cacheGrace {
			earliest = min(earliest, fault.From)
		}
	}
	since := earliest
	for _, write := range r.Ops {
		// replaced reports whether a later write superseded this interrupted one. Until then, the nodes'
		// caches may disagree, but not for long once no fault is active.
		replaced := func(next Op) bool {
			return next.Verb == write.Verb && next.Outcome == Done && next.Call > write.Return && next.Return < since
		}
		// Allow a stale read if a node failed during the write. The other nodes may then not have been
		// notified, or not have been able to read the change. They see it when they reload their caches.
		unannounced := read.Call <= write.Return+cacheGrace && slices.ContainsFunc(h.Faults, func(fault Fault) bool {
			// Beside an empty drive, a node that returns is needed for the read, and not all reach it yet.
			from := write.Call
			if afterEmptyDrive(h, fault) && write.Call <= fault.To {
				from = fault.From
			}
			return len(fault.Nodes) > 0 && from <= fault.From && fault.From <= write.Return
		})
		interrupted := write.indeterminate() && read.Call <= h.nextCalm(write.Return)+cacheGrace
		if write.writes() && (write.Return >= since || unannounced || interrupted && !slices.ContainsFunc(r.Ops, replaced)) {
			earliest = min(earliest, write.Call)
		}
	}
	return earliest
}

// afterEmptyDrive reports whether a fault began before MinIO could format a new drive.
func afterEmptyDrive(h *History, fault Fault) bool {
	return slices.ContainsFunc(h.Faults, func(earlier Fault) bool {
		return earlier.replacesDrive() && earlier.To <= fault.From && fault.From <= earlier.To+formatDelay
	})
}
