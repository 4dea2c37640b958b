// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"testing"
	"time"
)

func (op Op) fails(status int) Op { op.Outcome, op.Status = Failed, status; return op }
func (op Op) warm() Op            { op.Warm = true; return op.final() }

// with adds a fault of node 2 to a cluster that was healthy at its start.
func (h *History) with(name string, from, to time.Duration) *History {
	h.Faults = append(h.Faults, Fault{Name: name, Span: Span{from * time.Second, to * time.Second}, Nodes: []int{2}})
	return h.healedAt(0)
}

func (h *History) healedAt(second time.Duration) *History {
	h.Healed = append(h.Healed, second*time.Second)
	return h
}

func TestAvailabilityRules(t *testing.T) {
	const passes = ""
	busy, erase := get(0).fails(503), Op{Verb: Delete}
	committing := put(1).is(Failed).during(14, 15)
	skewed := sequence(plain, busy).with("clock-skew", 5, 15)
	skewed.Faults[0].Nodes = nil
	for name, c := range map[string]struct {
		history *History
		rule    string
	}{
		"503 without a fault":                 {sequence(plain, busy).healedAt(0), failsWhenCalm},
		"timeout without a fault":             {sequence(plain, put(1).is(TimedOut)).healedAt(0), failsWhenCalm},
		"503 with clock skew":                 {skewed, failsWhenCalm},
		"client hangs up":                     {sequence(plain, Op{Verb: Put, Value: 1, Outcome: Failed, HangUp: 1}).healedAt(0), passes},
		"fault begins during the request":     {sequence(plain, busy.during(1, 6)).with("kill", 5, 8), passes},
		"503 during the recovery":             {sequence(plain, busy).with("kill", 5, 8), passes},
		"503 after the recovery":              {sequence(plain, busy.during(29, 30)).with("kill", 5, 8), failsWhenCalm},
		"503 although the cluster has healed": {sequence(plain, busy).with("kill", 5, 8).healedAt(9), failsWhenCalm},

		"499 in a fault":      {sequence(plain, put(1).fails(499)).with("kill", 5, 15), wrongStatus},
		"500 in a fault":      {sequence(plain, put(1).fails(500)).with("kill", 5, 15), wrongStatus},
		"507 with free space": {sequence(plain, put(1).fails(507)).with("kill", 5, 15), wrongStatus},
		"507 on full drives":  {sequence(plain, put(1).fails(507)).with("full-drives", 5, 15), passes},

		"old key stays locked in an outage":      {withOutage(sequence(plain, put(1), get(0).is(TimedOut)), 0), notAvailable},
		"interrupted key stays locked":           {withOutage(sequence(plain, committing, get(0).is(TimedOut)), 0), notAvailable},
		"interrupted key fails a listing":        {withOutage(sequence(plain, committing, Op{Verb: List}.fails(503)), 0), notAvailable},
		"interrupted key cannot be deleted":      {withOutage(sequence(plain, committing, erase.fails(503)), 0), notAvailable},
		"interrupted key fails after its delete": {withOutage(sequence(plain, committing, erase, busy), 0), notAvailable},

		"failed write is listed in an outage":     {sequence(plain, committing, listed(1), notFound).with("kill", 14, 25), passes},
		"failed write is listed after its repair": {sequence(plain, committing, listed(1), notFound).with("kill", 14, 16).with("kill", 18, 25).healedAt(17), wrongRead},
		"missed delete is listed in an outage":    {sequence(plain, put(1), erase, listed(1)).with("kill", 15, 35), passes},
		"earlier delete is listed in an outage":   {sequence(plain, put(1), erase, listed(1)).with("kill", 25, 35), wrongRead},
		"marker is ignored beside a new drive":    {sequence(versioned, put(1), erase, listed(1)).with("lost-host", 23, 24), wrongRead},
		"marker is ignored in a second fault":     {sequence(versioned, put(1), erase, listed(1)).with("lost-host", 23, 24).with("kill", 26, 35), passes},
		"marker is ignored after the heal":        {sequence(versioned, put(1), erase, listed(1)).with("lost-host", 23, 24).with("kill", 26, 35).healedAt(25), wrongRead},
		"old value is listed in an outage":        {sequence(plain, put(1), put(2), listed(1)).with("kill", 15, 35), wrongRead},
		"undecided key is omitted":                {sequence(plain, put(1), cutShort, Op{Verb: List, Outcome: Missing}, get(1)).with("kill", 15, 35), wrongRead},

		"caches differ after an interrupted write": {sequence(cached, put(1), put(2).is(Failed), get(2), get(1)).with("kill", 20, 22), passes},
		"caches differ for good":                   {sequence(cached, put(1), put(2).is(Failed), get(2), get(1).during(53, 54)).with("kill", 20, 22), wrongRead},
		"stale cache before the final restart":     {sequence(cached, put(1), put(2), get(1).warm()), lostWrite},
		"final read just after a partition":        {partitioned(sequence(cached, put(1), put(2), get(1).warm()), 1, 15, 25), passes},

		"changed key is lost beyond the parity":   {sequence(plain, put(1), put(2), notFound.final()).with("second-failure", 15, 25), passes},
		"unchanged key is lost beyond the parity": {sequence(plain, put(1), get(1), busy.final()).with("second-failure", 15, 25), notReadable},
	} {
		t.Run(name, func(t *testing.T) {
			rules := ""
			for _, v := range checkHistory(c.history) {
				rules += v.Rule
			}
			if rules != c.rule {
				t.Errorf("want %q, got %q", c.rule, rules)
			}
		})
	}
}

func TestProbeIsRetriedAtAnotherNodeAndReportedIfAllFail(t *testing.T) {
	defer func(pauses []time.Duration) { probePauses = pauses }(probePauses)
	probePauses = []time.Duration{0, 0}
	for serving, want := range []int{1, 0, 0} {
		l := &load{history: &History{}}
		l.insist([]*node{{id: 1}, {id: 2}}, []probe{{"LIST", func(n *node) Op {
			if n.id == serving {
				return listed(1)
			}
			return listed(1).fails(503)
		}}})
		if len(l.history.violations) != want {
			t.Errorf("node %d serves: %+v", serving, l.history.violations)
		}
	}
}

func TestPagesAscendAndPrefixesHideOnlyTheirKeys(t *testing.T) {
	s := newListing("f/", "/")
	s.add(page{Version: []listedVersion{{Key: "f/c"}}, CommonPrefixes: []listedPrefix{{"f/a/"}}, NextKeyMarker: "f/c[minio_cache:v2]"})
	for name, want := range map[string]bool{"f/a": true, "f/a/x": false, "f/b/x": true, "f/c": false} {
		if s.tellsAbout(name, false) != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
	if !s.tellsAbout("f/c", true) {
		t.Error("a final listing skips a key on two pages")
	}
	for _, wrong := range []page{{Contents: []listedVersion{{Key: "f/b"}}}, {CommonPrefixes: []listedPrefix{{"f/a/"}}}} {
		if s.add(wrong) == "" {
			t.Errorf("%+v is accepted", wrong)
		}
	}
}

func TestPanicsAndRacesAreFoundInLogs(t *testing.T) {
	for line, want := range map[string]bool{
		`panic: "GET /plain/key": runtime error: index out of range`: true,
		"Error: handleMessages: panic recovered: nil map":            true,
		"http: panic serving 192.0.2.254:4711: nil map":              true,
		"panic({0x2a3c0, 0x51b0})":                                   true,
		"fatal error: concurrent map writes":                         true,
		"WARNING: DATA RACE":                                         true,
		"Error: drive not found (cmd.StorageErr)":                    false,
	} {
		if found := firstCrashReport("first\n"+line+"\nlast") != ""; found != want {
			t.Errorf("%s: want %t", line, want)
		}
	}
}
