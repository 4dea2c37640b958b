// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// How long after a fault requests may still fail, unless the cluster reports redundancy earlier.
// A lock that was granted around a reconnect lasts for 18 s.
const recoveryTime = 20 * time.Second

// recovered returns the time from which a fault excuses no failed request.
func (h *History) recovered(fault Fault) time.Duration {
	for _, healed := range h.Healed {
		if healed >= fault.To {
			return min(healed, fault.To+recoveryTime)
		}
	}
	return fault.To + recoveryTime
}

// calm reports whether no fault was active during a request. Clock skew and clients that
// disconnect hit no node, so they excuse nothing.
func (h *History) calm(op Op) bool {
	return len(h.Healed) > 0 && !slices.ContainsFunc(h.Faults, func(fault Fault) bool { return h.active(fault, op) })
}

func (h *History) active(fault Fault, op Op) bool {
	return len(fault.Nodes) > 0 && fault.From <= op.Return && op.Call < h.recovered(fault)
}

// nextCalm returns the first moment from t on at which no fault is active.
func (h *History) nextCalm(t time.Duration) time.Duration {
	for _, fault := range h.Faults {
		if len(fault.Nodes) > 0 && fault.From <= t {
			t = max(t, h.recovered(fault))
		}
	}
	return t
}

// unserved is true if the server failed a request whose client waited for the response.
func (op Op) unserved() bool { return !op.answered() && op.Outcome != Invalid && op.HangUp == 0 }

// checkFinalReads reports a violation if a key with an acknowledged write cannot be read at the end
// of the run.
func checkFinalReads(_ *History, r *Register) *Violation {
	if !slices.ContainsFunc(r.Ops, func(op Op) bool { return op.writes() && op.Outcome == Done }) {
		return nil
	}
	for _, op := range r.Ops {
		if op.NodeDown != 0 && op.unserved() {
			return violation(notReadable, fmt.Sprintf("with node %d down: %s", op.NodeDown, op.Detail), r, op)
		}
	}
	return nil
}

// checkCalm reports a violation if a request fails while no fault is active.
func checkCalm(h *History, r *Register) *Violation {
	for _, op := range r.Ops {
		if op.unserved() && op.NodeDown == 0 && h.calm(op) {
			return violation(failsWhenCalm, op.Detail, r, op)
		}
	}
	return nil
}

// checkStatus reports a violation if a request fails with another status than 503, in any fault.
// SDKs do not retry 499, and 500 stands for an error that the server did not expect.
func checkStatus(h *History, r *Register) *Violation {
	for _, op := range r.Ops {
		if op.Outcome != Failed || op.Status == 0 || op.Status == 503 || h.WithOldBuild {
			continue
		}
		full := slices.ContainsFunc(h.Faults, func(fault Fault) bool {
			return fault.Name == "full-drives" && h.active(fault, op)
		})
		if op.Status != 507 || !full {
			return violation(wrongStatus, op.Detail, r, op)
		}
	}
	return nil
}

// checkAvailable reports a violation if a request to a running node fails while only one node is down.
func checkAvailable(h *History, r *Register) *Violation {
	for _, outage := range h.Outages {
		for _, op := range r.Ops {
			if op.unserved() && op.Node != outage.Node && outage.contains(op.Call) && outage.contains(op.Return) && !outage.excuses(h, r, op) {
				return violation(notAvailable, fmt.Sprintf("with node %d down and no repair pending: %s", outage.Node, op.Detail), r, op)
			}
		}
	}
	return nil
}

// excuses reports whether the response to a request can depend on a write that the node's death
// has interrupted. Only that node's drives can tell whether the write has a quorum.
func (o Outage) excuses(h *History, r *Register, op Op) bool {
	if op.Outcome != Failed || op.lists() || r.Class == "object" && op.Verb == Delete && op.If == 0 {
		return false
	}
	replaced := r.Class == "object" && !r.Versioned && slices.ContainsFunc(r.Ops, func(write Op) bool {
		return (write.Verb == Put || write.Verb == Delete) && write.Outcome == Done && write.Call >= o.From && write.Return < op.Call
	})
	return !replaced && h.anyWriteToFile(r, func(write Op) bool {
		return write.indeterminate() && write.Call < o.From && write.Return > o.Stopping-time.Second
	})
}

// anyWriteToFile looks at the writes of all keys that MinIO stores in one file with this key.
func (h *History) anyWriteToFile(r *Register, matches func(Op) bool) bool {
	return slices.ContainsFunc(h.Registers, func(other *Register) bool {
		return other.Class == r.Class && other.file() == r.file() &&
			slices.ContainsFunc(other.Ops, func(op Op) bool { return op.writes() && matches(op) })
	})
}

func (r *Register) file() string {
	if r.Class == "server setting" {
		return ""
	}
	name, _, _ := strings.Cut(r.Name, "?")
	return name
}

// listsUndecidedKey reports whether a listing shows a copy that only a missing node could refute:
// a failed write, or something that was deleted during a fault since the cluster last had healed.
// A listing that omits the key has no such excuse.
func (h *History) listsUndecidedKey(r *Register, op Op) bool {
	if !op.lists() || op.Outcome != Done || op.Value == 0 && len(op.Versions) == 0 || op.NodeDown != 0 || len(h.Healed) == 0 || h.calm(op) {
		return false
	}
	// A new drive lacks old delete markers, too. In a second fault they may have no quorum.
	lacksMarkers := slices.ContainsFunc(h.Faults, func(fault Fault) bool {
		return fault.replacesDrive() && fault.From <= op.Return && !slices.ContainsFunc(h.Healed, Span{fault.To, op.Call}.contains) &&
			slices.ContainsFunc(h.Faults, func(second Fault) bool { return second.From > fault.From && h.active(second, op) })
	})
	return slices.ContainsFunc(r.Ops, func(write Op) bool {
		failedPut := write.Verb == Put && write.indeterminate() && (op.Value == write.Value || slices.Contains(op.Versions, write.Value))
		deleted := (write.Verb == Delete || write.Verb == DeleteVersion) && (write.Outcome == Done || write.indeterminate())
		repaired := slices.ContainsFunc(h.Healed, Span{write.Return, op.Call}.contains)
		missed := !h.calm(write) && !repaired || lacksMarkers && r.Versioned && write.Verb == Delete
		return (failedPut || deleted) && write.Call <= op.Return && missed
	})
}

// forfeit ends the history of each key that was written while more drives failed than the parity
// covers. All other keys must survive that.
func (h *History) forfeit() {
	for _, fault := range h.Faults {
		if fault.Name != "second-failure" {
			continue
		}
		lost := slices.DeleteFunc(slices.Clone(h.Registers), func(r *Register) bool {
			return !h.anyWriteToFile(r, func(write Op) bool { return write.Call <= fault.To && write.Return >= fault.From })
		})
		for _, r := range lost {
			r.Ops = slices.DeleteFunc(r.Ops, func(op Op) bool { return op.Call >= fault.From })
		}
	}
}
