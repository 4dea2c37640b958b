// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// report prints a few violations of each kind, followed by the run's statistics.
func report(w io.Writer, h *History, violations []Violation, examples int) {
	rules := map[string]int{}
	for _, v := range violations {
		rule := v.Rule
		if v.Register != nil {
			rule += " (" + v.Register.Class + ")"
		}
		if rules[rule]++; rules[rule] <= examples {
			describe(w, h, v)
		}
	}
	faults, outcomes := map[string]int{}, map[string]int{}
	for _, fault := range h.Faults {
		faults[fault.Name]++
	}
	for _, r := range h.Registers {
		for _, op := range r.Ops {
			if op.writes() && h.calm(op) {
				outcomes["writes while no fault was active"]++
			}
			if op.indeterminate() {
				outcomes["indeterminate writes"]++
			} else if op.writes() && op.Outcome == Done {
				outcomes["acknowledged writes"]++
			} else if op.NodeDown != 0 && op.answered() {
				outcomes["answers to final reads"]++
			}
		}
	}
	requests := 0
	for _, count := range h.Requests {
		requests += count
	}
	fmt.Fprintf(w, "\nrequests: %s\noutcomes: %s\nfaults: %s\n", counts(h.Requests), counts(outcomes), counts(faults))
	for _, rule := range slices.Sorted(maps.Keys(rules)) {
		fmt.Fprintf(w, "%5d x %s\n", rules[rule], rule)
	}
	fmt.Fprintf(w, "%d operations on %d keys, %d faults injected, %d violations\n", requests, len(h.Registers), len(h.Faults), len(violations))
}

func counts(byName map[string]int) string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		parts = append(parts, fmt.Sprintf("%d %s", byName[name], name))
	}
	return strings.Join(parts, ", ")
}

func describe(w io.Writer, h *History, v Violation) {
	fmt.Fprintf(w, "\nVIOLATION: %s\n", v.Rule)
	if v.Register != nil {
		fmt.Fprintf(w, "  %s %s: %s\n", v.Register.Class, v.Register.Name, v.Why)
	} else {
		fmt.Fprintf(w, "  at %.1f s: %s\n", v.To.Seconds(), v.Why)
	}
	for _, op := range v.Ops {
		fmt.Fprintf(w, "    %v\n", op)
	}
	around := slices.DeleteFunc(slices.Clone(h.Faults), func(f Fault) bool {
		return f.From > v.To || f.To < v.From-5*time.Second
	})
	for _, fault := range around[max(0, len(around)-5):] {
		fmt.Fprintf(w, "    %v\n", fault)
	}
}

func (f Fault) String() string {
	return fmt.Sprintf("%8.3f to %8.3f s  fault: %s", f.From.Seconds(), f.To.Seconds(), f.Text)
}

func saveReport(directory string, h *History, violations []Violation) {
	var all, history bytes.Buffer
	report(&all, h, violations, len(violations))
	for _, fault := range h.Faults {
		fmt.Fprintln(&history, fault)
	}
	fmt.Fprintln(&history, "healed at", h.Healed)
	for _, r := range h.Registers {
		for _, op := range r.Ops {
			fmt.Fprintf(&history, "%s %v\n", r.Name, op)
		}
	}
	must(os.WriteFile(filepath.Join(directory, "violations.txt"), all.Bytes(), 0o600))
	must(os.WriteFile(filepath.Join(directory, "history.txt"), history.Bytes(), 0o600))
}
