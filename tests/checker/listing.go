// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"encoding/xml"
	"slices"
)

const keysPerFolder = 8

// A folder is an S3 prefix that the clients list. The checker treats each listing as a read of
// every key under that prefix.
type folder struct {
	bucket *dataBucket
	prefix string
	keys   []*key // guarded by the load's mutex
}

type listedVersion struct {
	Key      string
	Size     int
	IsLatest bool
}

func (f *folder) list(l *load, n *node, op Op) {
	l.mutex.Lock()
	keys := slices.Clone(f.keys)
	l.mutex.Unlock()
	r := request{method: "GET", path: "/" + f.bucket.name, query: query("list-type", "2", "prefix", f.prefix)}
	if op.Verb == ListVersions {
		r.query = query("versions", "", "prefix", f.prefix)
	}
	answer := l.send(n, &op, r)
	var listing struct{ Contents, Version []listedVersion }
	if op.Outcome == Done && xml.Unmarshal(answer.body, &listing) != nil {
		op.Outcome, op.Detail = Invalid, "the listing is not XML"
	}
	if op.Outcome != NotSent {
		l.history.count(op.name())
	}
	for _, k := range keys {
		k.record(observe(op, k.resource.(*object).name, slices.Concat(listing.Contents, listing.Version)))
	}
}

// observe converts what an S3 listing says about one key into a read of that key, so that it is
// checked like any other read.
func observe(op Op, name string, entries []listedVersion) Op {
	if op.Outcome != Done {
		return op
	}
	for _, entry := range entries {
		if entry.Key != name {
			continue
		}
		op.Versions = append(op.Versions, entry.Size%valueLimit)
		if entry.IsLatest || op.Verb == List {
			op.Value = entry.Size % valueLimit
		}
	}
	if op.Verb == List && len(op.Versions) == 0 {
		op.Outcome = Missing
	} else if op.Verb == List && len(op.Versions) > 1 {
		op.Outcome, op.Detail = Invalid, "the key is listed twice"
	}
	return op
}
