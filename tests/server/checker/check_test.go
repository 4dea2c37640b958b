// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"slices"
	"strings"
	"testing"
	"time"
)

var (
	plain     = Semantics{}
	versioned = Semantics{Versioned: true}
	retained  = Semantics{Versioned: true, DefaultRetention: true}
	cached    = Semantics{Cached: true}
	announced = Semantics{Announced: true}
	account   = Semantics{Cached: true, DisablesFirst: true}
	attach    = Op{Verb: SetTag, Value: 2}
	cutShort  = Op{Verb: Delete, Outcome: Failed}
	notFound  = Op{Verb: Get, Outcome: Missing}
)

func put(value int) Op        { return Op{Verb: Put, Value: value} }
func tag(value int) Op        { return Op{Verb: GetTag, Value: value} }
func get(value int) Op        { return Op{Verb: Get, Value: value} }
func (op Op) when(c int) Op   { op.If = c; return op }
func (op Op) of(v int) Op     { op.Version = v; return op }
func (op Op) is(o Outcome) Op { op.Outcome = o; return op }
func (op Op) on(node int) Op  { op.Node = node; return op }
func (op Op) final() Op       { op.NodeDown = 3; return op }
func (op Op) during(from, to time.Duration) Op {
	op.Call, op.Return = from*time.Second, to*time.Second
	return op
}

// noSuchUser records the response that MinIO gives if it does not find the user.
func (op Op) noSuchUser() Op {
	op.Outcome = Invalid
	op.expectAbsent(response{status: 404, body: []byte(`{"Code":"XMinioAdminNoSuchUser"}`)}, "XMinioAdminNoSuchUser")
	return op
}

// sequence builds a history in which operation i runs on node 1 for one second, from second
// 10*(i+1). An operation may set its own node or times.
func sequence(semantics Semantics, ops ...Op) *History {
	for i := range ops {
		if ops[i].Return == 0 {
			ops[i] = ops[i].during(time.Duration(10*i+10), time.Duration(10*i+11))
		}
		ops[i].Node = max(ops[i].Node, 1)
	}
	return &History{Registers: []*Register{{Class: "object", Name: "plain/key", Semantics: semantics, Ops: ops}}}
}

func partitioned(h *History, node int, from, to time.Duration) *History {
	h.Faults = []Fault{{Name: "partition", Text: "partition", Span: Span{from * time.Second, to * time.Second}, Nodes: []int{node}}}
	return h
}

func besideEmptyDrive(h *History) *History {
	h.Faults = append(h.Faults, Fault{Name: "empty-drive", Span: Span{12 * time.Second, 14 * time.Second}, Nodes: []int{1}})
	return h
}

func withLowParity(h *History) *History {
	h.ListsFailedWrites = true
	return h
}

func listed(value int) Op { return Op{Verb: List, Value: value, Versions: []int{value}} }

// withOutage adds an outage of node 2 from second 15 to 35.
func withOutage(h *History, keyCreated time.Duration) *History {
	h.Outages = []Outage{{Node: 2, Stopping: 15 * time.Second, Span: Span{16 * time.Second, 35 * time.Second}}}
	h.Registers[0].Created = keyCreated * time.Second
	return h
}

func TestBadHistoryViolatesItsRule(t *testing.T) {
	hold, deleteFirst := Op{Verb: SetHold, Version: 1, Value: 1}, Op{Verb: DeleteVersion, Version: 1}
	for name, c := range map[string]struct {
		history *History
		rule    string
	}{
		"false 404":                              {sequence(plain, put(1), notFound), wrongRead},
		"stale read":                             {sequence(plain, put(1), put(2), get(1)), wrongRead},
		"value that nobody wrote":                {sequence(plain, put(1), get(7)), wrongRead},
		"read before the write":                  {sequence(plain, get(1), put(1)), wrongRead},
		"lost at the end":                        {sequence(plain, put(1), notFound.final()), lostWrite},
		"deleted key is listed":                  {sequence(plain, put(1), Op{Verb: Delete}, Op{Verb: List, Value: 1}), wrongRead},
		"disconnect destroys the object":         {sequence(plain, put(1), put(2).is(Failed), notFound), wrongRead},
		"failed write appears and disappears":    {sequence(plain, put(1), put(2).is(Failed), get(2), get(1)), wrongRead},
		"write that was never sent appears":      {sequence(plain, put(1), put(2).is(NotSent), get(2)), wrongRead},
		"refused write appears":                  {sequence(plain, put(1), put(2).when(IfAbsent).is(Refused), get(2)), wrongRead},
		"two winners of If-None-Match":           {sequence(plain, put(1).when(IfAbsent).during(1, 3), put(2).when(IfAbsent).during(2, 4)), wrongWrite},
		"two winners of If-Match":                {sequence(versioned, put(1), put(2).when(1), put(3).when(1)), wrongWrite},
		"false 412":                              {sequence(plain, put(1), put(2).when(1).is(Refused)), wrongWrite},
		"DELETE ignores If-Match":                {sequence(plain, put(1), put(2), Op{Verb: Delete, If: 1}), wrongWrite},
		"tag is lost":                            {sequence(plain, put(1), Op{Verb: SetTag, Value: 2}, Op{Verb: GetTag}), wrongRead},
		"tag survives an overwrite":              {sequence(plain, put(1), Op{Verb: SetTag, Value: 2}, put(3), Op{Verb: GetTag, Value: 2}), wrongRead},
		"old version is lost":                    {sequence(versioned, put(1), put(2), notFound.of(1)), wrongRead},
		"deleted version returns":                {sequence(versioned, put(1), deleteFirst, get(1).of(1)), wrongRead},
		"versions are out of order":              {sequence(versioned, put(1), put(2), Op{Verb: ListVersions, Value: 2, Versions: []int{1, 2}}), wrongRead},
		"delete marker is ignored":               {sequence(versioned, put(1), Op{Verb: Delete}, Op{Verb: ListVersions, Value: 1, Versions: []int{1}}), wrongRead},
		"legal hold is lost":                     {sequence(versioned, put(1), hold, Op{Verb: GetHold, Version: 1}), wrongRead},
		"version under legal hold is deleted":    {sequence(versioned, put(1), hold, deleteFirst), wrongWrite},
		"retained version is deleted":            {sequence(retained, put(1), deleteFirst), wrongWrite},
		"default retention is missing":           {sequence(retained, put(1), Op{Verb: GetRetention, Version: 1}), wrongRead},
		"retention is shortened":                 {sequence(versioned, put(1), Op{Verb: SetRetention, Value: 5}, Op{Verb: SetRetention, Value: 4}), wrongWrite},
		"corrupt content":                        {sequence(plain, put(1), get(1).is(Invalid)), invalidReply},
		"503 at the end":                         {sequence(plain, put(1), get(0).is(Failed).final()), notReadable},
		"stale bucket setting in a partition":    {partitioned(sequence(announced, put(1), put(2), get(1)), 1, 15, 35), wrongRead},
		"stale bucket setting beside a write":    {sequence(announced, put(1), put(3).during(15, 40), put(2).during(20, 21), get(1).during(25, 26)), wrongRead},
		"stale cache on a healthy cluster":       {sequence(cached, put(1), put(2), get(1)), wrongRead},
		"stale cache long after a partition":     {partitioned(sequence(cached, put(1), put(2), get(1).during(40, 41)), 1, 15, 25), wrongRead},
		"stale cache on an unaffected node":      {partitioned(sequence(cached, put(1), put(2), get(1)), 2, 15, 35), wrongRead},
		"cache is older than the partition":      {partitioned(sequence(cached, put(1), put(2), get(1)), 1, 25, 35), wrongRead},
		"user is lost in a partition":            {partitioned(sequence(cached, put(1), notFound.final()), 1, 5, 35), lostWrite},
		"interrupted deletion drops the policy":  {sequence(account, put(1), attach, cutShort, tag(0).final()), lostWrite},
		"user is disabled without a deletion":    {sequence(account, put(1), tag(disabled)), wrongRead},
		"enabled user cannot get a policy":       {sequence(account, put(1), attach.noSuchUser()), wrongRead},
		"disabled user cannot be deleted":        {sequence(account, put(1), cutShort, Op{Verb: Delete}.noSuchUser(), tag(disabled).final()), lostWrite},
		"deleted user is only disabled":          {sequence(account, put(1), Op{Verb: Delete}, tag(disabled)), wrongRead},
		"stale cache while a third node is away": {partitioned(sequence(cached, put(1), put(2), get(1).during(25, 26).on(2)), 3, 15, 22), wrongRead},
		"failed write is listed":                 {sequence(plain, put(1), put(2).is(Failed), listed(2), get(1)), wrongRead},
		"old write is listed with low parity":    {withLowParity(sequence(plain, put(1), put(2), listed(1))), wrongRead},
		"stale object in a partition":            {partitioned(sequence(plain, put(1), put(2), get(1)), 1, 15, 35), wrongRead},
		"503 with one node down":                 {withOutage(sequence(plain, put(1), get(0).is(Failed)), 0), notAvailable},
		"timeout of a new key with one down":     {withOutage(sequence(plain, put(1).is(TimedOut).during(20, 34)), 20), notAvailable},
	} {
		t.Run(name, func(t *testing.T) {
			if found := checkHistory(c.history); len(found) != 1 || found[0].Rule != c.rule {
				t.Errorf("want %q, got %+v", c.rule, found)
			}
		})
	}
}

func TestGoodHistoryPasses(t *testing.T) {
	hold, deleteFirst := Op{Verb: SetHold, Version: 1, Value: 1}, Op{Verb: DeleteVersion, Version: 1}
	for name, history := range map[string]*History{
		"bucket setting reaches nodes in turn":     sequence(announced, put(1), put(2).during(20, 30), get(2).during(21, 22), get(1).during(23, 24).on(3)),
		"concurrent writes in any order":           sequence(plain, put(1).during(1, 4), put(2).during(2, 3), get(1)),
		"failed write has no effect":               sequence(plain, put(1), put(2).is(Failed), get(1), put(3).when(1)),
		"failed write takes effect late":           sequence(plain, put(1), put(2).is(TimedOut), get(1), get(2)),
		"failed write explains a 412":              sequence(plain, put(1).is(Failed), put(2).when(IfAbsent).is(Refused)),
		"failed read":                              sequence(plain, put(1), get(0).is(Failed)),
		"503 at the end without any write":         sequence(plain, put(1).is(Failed), get(0).is(Failed).final()),
		"If-None-Match after a delete marker":      sequence(versioned, put(1), Op{Verb: Delete}, put(2).when(IfAbsent), get(1).of(1)),
		"version delete uncovers a marker":         sequence(versioned, put(1), Op{Verb: Delete}, put(2), Op{Verb: DeleteVersion, Version: 2}, notFound),
		"delete after the hold is released":        sequence(versioned, put(1), hold, deleteFirst.is(Refused), Op{Verb: SetHold, Version: 1}, deleteFirst),
		"stale cache in a partition":               partitioned(sequence(cached, put(1), put(2), get(1)), 1, 15, 25),
		"writer fails before it has announced":     partitioned(sequence(cached, put(1), put(2).during(19, 21), get(1).during(25, 26).on(2)), 1, 20, 22),
		"third node fails during the write":        partitioned(sequence(cached, put(1), put(2).during(19, 21), get(1).during(25, 26).on(2)), 3, 20, 22),
		"third node returns beside an empty drive": besideEmptyDrive(partitioned(sequence(cached, put(1), put(2), get(1).during(25, 26).on(2)), 3, 15, 22)),
		"failed write is listed with low parity":   withLowParity(sequence(plain, put(1), put(2).is(Failed), listed(2), get(1))),
		"caches differ during a write":             sequence(cached, put(1), put(2).during(15, 50), get(2), get(1)),
		"interrupted deletion disables the user":   sequence(account, put(1), cutShort, attach, tag(disabled).final()),
		"disabled user cannot get a policy":        sequence(account, put(1), cutShort, attach.noSuchUser(), tag(disabled).final()),
		"user is disabled during its deletion":     sequence(account, put(1), Op{Verb: Delete}.during(15, 35), tag(disabled)),
		"503 of a key that was being committed":    withOutage(sequence(plain, put(1).is(Failed).during(14, 15), get(0).is(Failed)), 0),
	} {
		t.Run(name, func(t *testing.T) {
			if found := checkHistory(history); len(found) != 0 {
				t.Errorf("got %+v", found)
			}
		})
	}
}

func TestManyIndeterminateWritesOfASettingAreDecided(t *testing.T) {
	ops := []Op{put(1), put(2)}
	for value := 3; value < 100; value++ {
		ops = append(ops, put(value).is(Failed))
	}
	if found := checkHistory(sequence(plain, append(ops, get(1))...)); len(found) != 1 || found[0].Rule != wrongRead {
		t.Errorf("got %+v", found)
	}
}

func TestReportNamesKeyFirstWrongAnswerAndFault(t *testing.T) {
	history := partitioned(sequence(plain, put(1), put(2), put(3).is(Failed), get(1), notFound), 2, 18, 22)
	var text strings.Builder
	report(&text, history, checkHistory(history), 1)
	for _, want := range []string{`plain/key: GET answered "#1"; correct is #2 or #3`, "PUT #2: acknowledged", "fault: partition", "1 faults injected, 1 violations"} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("%q is not in:\n%s", want, &text)
		}
	}
}

func TestListingIsAReadOfEachKey(t *testing.T) {
	entries := []listedVersion{{"a", 300_002, true}, {"a", 1001, false}, {"a/b", 1005, false}}
	if op := observe(Op{Verb: ListVersions}, "a", entries); op.Value != 2 || !slices.Equal(op.Versions, []int{2, 1}) {
		t.Errorf("versions of a: %v", op)
	}
	for name, want := range map[string]Outcome{"a": Invalid, "a/b": Done, "c": Missing} {
		if op := observe(Op{Verb: List}, name, entries); op.Outcome != want {
			t.Errorf("%s: %v", name, op)
		}
	}
}
