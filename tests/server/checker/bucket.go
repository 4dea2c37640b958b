// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
)

// A dataBucket is a bucket in which the test clients store objects. It exists for the whole run.
type dataBucket struct {
	notifies   bool
	name       string
	weight     int
	versioning string
	locked     bool
	Semantics
}

var dataBuckets = []*dataBucket{
	{name: "plain", weight: 26, notifies: true},
	{name: "suspended", weight: 6, versioning: "Suspended"},
	{name: "versioned", weight: 16, versioning: "Enabled", Semantics: Semantics{Versioned: true}},
	{name: "locked", weight: 16, notifies: true, versioning: "Enabled", locked: true, Semantics: Semantics{Versioned: true}},
	{name: "retained", weight: 5, versioning: "Enabled", locked: true, Semantics: Semantics{Versioned: true, DefaultRetention: true}},
}

// createBucket creates a bucket, and has the checker verify each of its settings, too. MinIO stores
// all of them in one file, so a bad write of one setting can destroy the others.
func (l *load) createBucket(b *dataBucket) {
	r := request{method: "PUT", path: "/" + b.name, header: map[string]string{"x-amz-bucket-object-lock-enabled": fmt.Sprint(b.locked)}}
	if answer := l.cluster.client.send(l.cluster.nodes[0], r); !answer.ok() {
		abort("cannot create the bucket %s: %s", b.name, answer.complaint())
	}
	if b.notifies {
		r = request{method: "PUT", path: r.path, query: query("notification", ""), body: []byte(eventRule)}
		if answer := l.cluster.client.send(l.cluster.nodes[0], r); !answer.ok() {
			abort("cannot set the notification of %s: %s", b.name, answer.complaint())
		}
	}
	for _, s := range settingsOf(b) {
		k := l.add("bucket setting", b.name+"?"+s.parameter, Semantics{Announced: true}, s)
		l.permanent = append(l.permanent, k)
		s.perform(l, k, l.cluster.nodes[0], Op{Verb: Put, Value: k.newValue()})
		if k.Ops[0].Outcome != Done {
			abort("cannot set %s: %s", k.Name, k.Ops[0].Detail)
		}
	}
}

// An emptyBucket is a bucket that the test clients only create and delete, to check CreateBucket
// and DeleteBucket. Its recorded value is 1 while it exists.
type emptyBucket struct{}

func (l *load) newBucket(*rand.Rand) *key {
	return l.add("bucket", l.newName("bucket"), Semantics{}, emptyBucket{})
}

func (emptyBucket) choose(k *key, random *rand.Rand) Op {
	ops := []Op{{Verb: Put, Value: 1, If: IfAbsent}, {Verb: Delete, If: 1}, {Verb: Get}, {Verb: List}}
	if k.started == 0 {
		return ops[0]
	}
	return ops[weighted(random, 2, 4, 3, 1)]
}

func (emptyBucket) finalReads(*key) []Op { return []Op{{Verb: Get}, {Verb: List}} }

func (emptyBucket) perform(l *load, k *key, n *node, op Op) {
	r := request{method: map[Verb]string{Put: "PUT", Delete: "DELETE", Get: "HEAD", List: "GET"}[op.Verb], path: "/" + k.Name}
	if op.Verb == List {
		r.path = "/"
	}
	answer := l.send(n, &op, r)
	switch {
	case op.Verb == Put:
		op.expect(answer, Refused, "BucketAlreadyOwnedByYou")
	case op.Verb == Delete:
		op.expect(answer, Refused, "NoSuchBucket")
	case op.Verb == Get && answer.status == 404,
		op.Verb == List && answer.ok() && !bytes.Contains(answer.body, []byte("<Name>"+k.Name+"<")):
		op.Outcome, op.Detail = Missing, ""
	case answer.ok():
		op.Value = 1
	}
	l.finish(k, op)
}
