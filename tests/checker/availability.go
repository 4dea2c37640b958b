// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"slices"
	"time"
)

// checkFinalReads reports a violation if a key with an acknowledged write cannot be read at the end
// of the run.
func checkFinalReads(_ *History, r *Register) *Violation {
	if !slices.ContainsFunc(r.Ops, func(op Op) bool { return op.writes() && op.Outcome == Done }) {
		return nil
	}
	for _, op := range r.Ops {
		if op.NodeDown != 0 && !op.answered() && op.Outcome != Invalid {
			return violation(notReadable, fmt.Sprintf("with node %d down: %s", op.NodeDown, op.Detail), r, op)
		}
	}
	return nil
}

// checkAvailable reports a violation if a request to a running node fails while only one node is down.
func checkAvailable(h *History, r *Register) *Violation {
	for _, outage := range h.Outages {
		// Failed requests are excused for this key if the node died during a write to it, because that
		// write may be incomplete.
		interrupted := slices.ContainsFunc(r.Ops, func(op Op) bool {
			return op.indeterminate() && op.Call < outage.From && op.Return > outage.Stopping-time.Second
		})
		for _, op := range r.Ops {
			if interrupted || !outage.contains(op.Call) || op.Node == outage.Node || op.HangUp != 0 {
				continue
			}
			// A timeout counts as a violation only for an object created during the outage. Any older key
			// may still be locked by the dead node, for minutes.
			unlocked := r.Class == "object" && r.Created >= outage.From
			failed := op.Outcome == Failed || op.Outcome == NotSent
			if failed && (unlocked || op.Return <= outage.To) || op.Outcome == TimedOut && unlocked {
				return violation(notAvailable, fmt.Sprintf("with node %d down and no repair pending: %s", outage.Node, op.Detail), r, op)
			}
		}
	}
	return nil
}
