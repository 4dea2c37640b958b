// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"
)

// The upper bound of the number that identifies a write. The checker encodes that number in the
// last three digits of the object's size, so that a listing shows which write it saw.
const valueLimit = 1000

// The base year of the object lock retention dates that the clients set. The history stores a date
// as a number N, which means the year retentionEpoch+N. N = 1 means the bucket's default retention.
const retentionEpoch = 3000

var retainedUntil = regexp.MustCompile(`<RetainUntilDate>(\d+)-`)

var batchError = regexp.MustCompile(`<Error><Code>(.*?)<`)

type object struct {
	bucket     *dataBucket
	folder     *folder
	name       string
	etags      map[int]string // by value; guarded by the key's mutex
	versionIDs map[int]string
}

// objectsIn returns a function that adds a new object key in bucket b for the clients to use.
func (l *load) objectsIn(b *dataBucket) func(*rand.Rand) *key {
	var f *folder
	whole := &folder{bucket: b}
	l.buckets = append(l.buckets, whole)
	return func(random *rand.Rand) *key {
		if f == nil || len(f.keys) == keysPerFolder {
			f = &folder{bucket: b, prefix: l.newName("folder") + "/"}
		}
		o := &object{bucket: b, folder: f, name: f.prefix + l.newName("key"), etags: map[int]string{}, versionIDs: map[int]string{}}
		// Sometimes nest a key under another key ("a" and "a/b"). Skip this if the run includes an old
		// server build, which hides such keys.
		if len(f.keys) > 0 && random.IntN(16) == 0 && l.oldBinary == "" {
			o.name = pick(random, f.keys).resource.(*object).name + "/" + l.newName("child")
		}
		k := l.add("object", b.name+"/"+o.name, b.Semantics, o)
		f.keys, whole.keys = append(f.keys, k), append(whole.keys, k)
		return k
	}
}

// content returns deterministic bytes that are unique to the name and size.
func content(name string, size int) []byte {
	body := make([]byte, size)
	rand.NewChaCha8(sha256.Sum256(fmt.Appendf(nil, "%s %d", name, size))).Read(body)
	return body
}

func (o *object) choose(k *key, random *rand.Rand) Op {
	if k.started == 0 {
		return Op{Verb: Put, Value: k.newValue(), If: pick(random, []int{0, IfAbsent})}
	}
	version, versioned, locked := 0, 0, 0
	if known := slices.Sorted(maps.Keys(o.versionIDs)); k.Versioned && len(known) > 0 {
		version, versioned = pick(random, known[max(0, len(known)-3):]), 1
		if o.bucket.locked {
			locked = 1
		}
	}
	choices := []struct {
		weight int
		op     Op
	}{
		{14, Op{Verb: Put}},
		{6, Op{Verb: Put, If: IfAbsent}},
		{12, Op{Verb: Put, If: k.latest}},
		{7, Op{Verb: Delete}},
		{2, Op{Verb: Delete, If: k.latest}},
		{16, Op{Verb: Get}},
		{3, Op{Verb: List}},
		{6, Op{Verb: SetTag, Version: version}},
		{5, Op{Verb: GetTag, Version: version}},
		{4 * versioned, Op{Verb: Get, Version: version}},
		{6 * versioned, Op{Verb: DeleteVersion, Version: version}},
		{2 * versioned, Op{Verb: ListVersions}},
		{8 * locked, Op{Verb: SetHold, Version: version, Value: min(random.IntN(3), 1)}},
		{4 * locked, Op{Verb: GetHold, Version: version}},
		{4 * locked, Op{Verb: SetRetention, Version: version, Value: 2 + k.values + random.IntN(8)}},
		{4 * locked, Op{Verb: GetRetention, Version: version}},
	}
	var weights []int
	for _, choice := range choices {
		weights = append(weights, choice.weight)
	}
	op := choices[weighted(random, weights...)].op
	if op.Verb == Put || op.Verb == SetTag {
		op.Value = k.newValue()
	}
	return op
}

// finalReads returns the reads that verify the object at the end of the run. They include no
// listing, because each bucket is listed once for all its objects.
func (o *object) finalReads(k *key) []Op {
	reads := []Op{{Verb: Get}}
	versions := []int{0}
	if k.Versioned {
		versions = slices.AppendSeq(versions, maps.Keys(o.versionIDs))
	}
	for _, version := range versions {
		if version != 0 {
			reads = append(reads, Op{Verb: Get, Version: version})
		}
		if k.attempted(SetTag, version) {
			reads = append(reads, Op{Verb: GetTag, Version: version})
		}
		if k.attempted(SetHold, version) {
			reads = append(reads, Op{Verb: GetHold, Version: version})
		}
		if k.attempted(SetRetention, version) || k.DefaultRetention && version != 0 {
			reads = append(reads, Op{Verb: GetRetention, Version: version})
		}
	}
	return reads
}

func (o *object) perform(l *load, k *key, n *node, op Op) { o.attempt(l, k, n, op) }

// attempt is perform, and returns the result.
func (o *object) attempt(l *load, k *key, n *node, op Op) Op {
	if op.lists() {
		return o.folder.list(l, n, op, []string{"", "/"}[rand.IntN(2)])
	}
	if (op.Verb == Delete && op.If == 0 || op.Verb == DeleteVersion) && l.oldBinary == "" && rand.IntN(4) == 0 {
		return o.deleteInBatch(l, k, n, op)
	}
	r := o.request(k, op)
	if op.Verb == Put {
		// Seed the upload's random choices from the run's seed, so that the seed reproduces them.
		random := rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, l.seed, k.Name, op.Value))))
		size := []int{valueLimit, 300 * valueLimit}[weighted(random, 9, 1)] + op.Value
		if random.IntN(10) != 0 {
			r.body = content(k.Name, size)
		} else if !prepareMultipart(l, k, &op, &r, size, random) {
			op.Outcome = NotSent
			return op
		}
	}
	answer := l.send(n, &op, r)
	o.interpret(k, &op, answer)
	l.expectEvent(o, op, answer)
	l.finish(k, op)
	if op.indeterminate() && r.query.Has("uploadId") {
		l.rememberUpload(k, r)
	}
	return op
}

// deleteInBatch deletes with DeleteObjects, which reports a key's error with the status 200.
func (o *object) deleteInBatch(l *load, k *key, n *node, op Op) Op {
	target := "<Key>" + o.name + "</Key>"
	if op.Version != 0 {
		target += "<VersionId>" + o.request(k, op).query.Get("versionId") + "</VersionId>"
	}
	document := "<Delete><Object>" + target + "</Object></Delete>"
	answer := l.send(n, &op, request{method: "POST", path: "/" + o.bucket.name, query: query("delete", ""), body: []byte(document)})
	if bytes.Contains(answer.body, []byte("WORM protected")) {
		op.Outcome = Refused
	} else if failure := batchError.FindSubmatch(answer.body); answer.ok() && failure != nil {
		op.Outcome, op.Status, op.Detail = Failed, 0, string(failure[1])
	}
	op.Detail = strings.TrimSpace(op.Detail + " DeleteObjects")
	l.expectEvent(o, op, answer)
	l.finish(k, op)
	return op
}

func (o *object) request(k *key, op Op) request {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	r := request{method: "GET", path: "/" + k.Name, query: query(), header: map[string]string{}}
	if op.Version != 0 {
		r.query.Set("versionId", o.versionIDs[op.Version])
	}
	if op.If == IfAbsent {
		r.header["if-none-match"] = "*"
	} else if op.If != 0 {
		r.header["if-match"] = o.etags[op.If]
	}
	if op.Verb == Delete || op.Verb == DeleteVersion {
		r.method = "DELETE"
	} else if op.writes() {
		r.method = "PUT"
	}
	document := ""
	switch op.Verb {
	case SetTag, GetTag:
		r.query.Set("tagging", "")
		document = tagging(op.Value)
	case SetHold, GetHold:
		r.query.Set("legal-hold", "")
		document = "<LegalHold><Status>" + []string{"OFF", "ON"}[op.Value] + "</Status></LegalHold>"
	case SetRetention, GetRetention:
		r.query.Set("retention", "")
		until := time.Date(retentionEpoch+op.Value, 1, 1, 0, 0, 0, 0, time.UTC).Format(time.RFC3339)
		document = "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>" + until + "</RetainUntilDate></Retention>"
	}
	if op.writes() {
		r.body = []byte(document)
	}
	return r
}

func tagging(value int) string {
	return "<Tagging><TagSet><Tag><Key>checker</Key><Value>" + mark(value) + "</Value></Tag></TagSet></Tagging>"
}

func (o *object) interpret(k *key, op *Op, answer response) {
	switch {
	case op.If > 0:
		op.expect(answer, Refused, "PreconditionFailed", "NoSuchKey")
	case op.If == IfAbsent:
		op.expect(answer, Refused, "PreconditionFailed")
	case op.Verb != Put && op.Verb != Delete && op.Verb != DeleteVersion:
		// Treat MethodNotAllowed as "not found" too: S3 returns it when the requested version is a delete
		// marker.
		op.expect(answer, Missing, "NoSuchKey", "NoSuchVersion", "MethodNotAllowed")
		op.expect(answer, Done, "NoSuchObjectLockConfiguration")
	}
	if op.Outcome == Invalid && bytes.Contains(answer.body, []byte("WORM protected")) {
		op.Outcome, op.Detail = Refused, ""
	}
	if !answer.ok() {
		return
	}
	switch op.Verb {
	case Put:
		o.remember(k, op, answer)
	case Get:
		op.Value = len(answer.body) % valueLimit
		if op.Value == 0 || !bytes.Equal(answer.body, content(k.Name, len(answer.body))) {
			op.Outcome, op.Detail = Invalid, fmt.Sprintf("status 200 with %d bytes that nobody wrote", len(answer.body))
			return
		}
		o.remember(k, op, answer)
	case GetTag:
		op.Value = extract(marked, answer.body)
	case GetHold:
		op.Value = bytes.Count(answer.body, []byte("<Status>ON<"))
	case GetRetention:
		if year := extract(retainedUntil, answer.body); year != 0 {
			op.Value = max(year-retentionEpoch, 1)
		}
	}
}

// remember stores the ETag and version ID of a write, for later conditional and versioned requests.
func (o *object) remember(k *key, op *Op, answer response) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	o.etags[op.Value] = answer.header.Get("ETag")
	if id := answer.header.Get("X-Amz-Version-Id"); id != "" && id != "null" {
		o.versionIDs[op.Value] = id
	} else if k.Versioned && op.Verb == Put {
		op.Outcome, op.Detail = Invalid, "acknowledged without a version ID, although the bucket has versioning"
	}
}
