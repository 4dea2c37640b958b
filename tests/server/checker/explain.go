// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"slices"
	"strings"
)

var verbNames = [...]string{
	Put: "PUT", Delete: "DELETE", DeleteVersion: "DELETE version", SetTag: "set tag", SetHold: "set legal hold",
	SetRetention: "set retention", Get: "GET", List: "LIST", ListVersions: "LIST versions", GetTag: "get tag",
	GetHold: "get legal hold", GetRetention: "get retention", GetEnabled: "get enabled user", Upload: "multipart upload",
}

// name returns the type of the request. The summary of a run counts requests by this name.
func (op Op) name() string {
	if op.If != 0 {
		return "conditional " + verbNames[op.Verb]
	}
	return verbNames[op.Verb]
}

func (op Op) request() string {
	text := verbNames[op.Verb]
	if op.Verb == Put || op.writes() && op.Verb >= SetTag {
		text += " " + number(op.Value)
	}
	if op.Verb == DeleteVersion {
		text += " " + number(op.Version)
	} else if op.Version != 0 {
		text += " of version " + number(op.Version)
	}
	if op.If == IfAbsent {
		text += " if absent"
	} else if op.If != 0 {
		text += " if it is " + number(op.If)
	}
	return text
}

func (op Op) answer() string {
	switch {
	case !op.answered():
		return op.Detail
	case op.Outcome == Refused:
		return "refused"
	case op.Outcome == Missing:
		return "not found"
	case op.writes():
		return "acknowledged"
	case op.Verb == ListVersions:
		return fmt.Sprintf("versions %v, current %s", op.Versions, number(op.Value))
	}
	return number(op.Value)
}

func (op Op) String() string {
	text := fmt.Sprintf("%8.3f to %8.3f s  node %d  %s: %s", op.Call.Seconds(), op.Return.Seconds(), op.Node, op.request(), op.answer())
	if op.answered() && op.Detail != "" {
		text += " (" + op.Detail + ")"
	}
	if op.NodeDown != 0 {
		text += fmt.Sprintf(" (final read, node %d down)", op.NodeDown)
	}
	return text
}

func number(value int) string {
	if value == 0 {
		return "none"
	} else if value == disabled {
		return "disabled"
	}
	return fmt.Sprintf("#%d", value)
}

// explain builds the violation report for a wrong response, including what a correct server would
// have returned. The callback legal tells whether an alternative response would have been correct.
func explain(r *Register, culprit Op, legal func(Op) bool) *Violation {
	if culprit.writes() {
		why := fmt.Sprintf("%q was answered %q, which no order of the earlier operations allows", culprit.request(), culprit.answer())
		return violation(wrongWrite, why, r, culprit)
	}
	why := fmt.Sprintf("%s answered %q", culprit.request(), culprit.answer())
	var allowed []string
	try := func(outcome Outcome, value int) {
		other := culprit
		other.Outcome, other.Value = outcome, value
		if !slices.Contains(allowed, other.answer()) && legal(other) {
			allowed = append(allowed, other.answer())
		}
	}
	if culprit.Verb != ListVersions {
		try(Missing, 0)
		try(Done, 0)
		for _, op := range recent(r, culprit, 20) {
			try(Done, op.Value)
		}
	}
	if len(allowed) > 0 {
		why += "; correct is " + strings.Join(allowed, " or ")
	} else {
		why += ", which no order of the earlier operations allows"
	}
	if culprit.NodeDown != 0 {
		return violation(lostWrite, fmt.Sprintf("with node %d down, %s", culprit.NodeDown, why), r, culprit)
	}
	return violation(wrongRead, why, r, culprit)
}

// recent selects the requests to show with a violation: the last writes that may have affected the
// failing request, and the last read of the same kind.
func recent(r *Register, culprit Op, count int) (ops []Op) {
	haveRead := false
	for _, op := range slices.Backward(r.Ops) {
		if op.Call > culprit.Return || op.Call == culprit.Call && op.Node == culprit.Node || len(ops) == count {
			continue
		}
		if op.Version != 0 && culprit.Version != 0 && op.Version != culprit.Version {
			continue
		}
		// If the failing request is for one object version, leave deletes and the writes of other
		// versions out of the report.
		if culprit.Version != 0 && (op.Verb == Delete || op.Verb == Put && op.Value != culprit.Version) {
			continue
		}
		if op.writes() && op.Outcome == Done || op.indeterminate() {
			ops = append(ops, op)
		} else if !haveRead && !op.writes() && op.answered() && op.Return < culprit.Call {
			ops, haveRead = append(ops, op), true
		}
	}
	slices.Reverse(ops)
	return ops
}

func violation(rule, why string, r *Register, culprit Op) *Violation {
	ops := append(recent(r, culprit, 6), culprit)
	span := Span{min(ops[0].Call, culprit.Call), culprit.Return}
	if culprit.NodeDown != 0 {
		// The failing read was one of the final reads, which follow all faults. Limit the report to the
		// faults that happened near the key's writes.
		span.To = span.From
		for _, op := range ops {
			if op.writes() {
				span.To = max(span.To, op.Return)
			}
		}
	}
	return &Violation{Rule: rule, Why: why, Register: r, Ops: ops, Span: span}
}
