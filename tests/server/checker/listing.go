// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"net/url"
	"slices"
	"strings"
)

const (
	keysPerFolder = 8
	maxPages      = 1000
)

// A folder is an S3 prefix that the clients list, or a whole bucket. The checker treats each
// listing as a read of every key under that prefix.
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

type listedPrefix struct{ Prefix string }

type page struct {
	Contents, Version []listedVersion
	CommonPrefixes    []listedPrefix
	IsTruncated       bool

	NextContinuationToken, NextKeyMarker, NextVersionIdMarker string
}

// A listing collects the pages of ListObjectsV2 or ListObjectVersions.
type listing struct {
	prefix, delimiter string
	entries           map[string][]listedVersion
	prefixes          map[string]bool
	split             map[string]bool // keys whose versions may continue on the next page
	last              string
}

func newListing(prefix, delimiter string) *listing {
	return &listing{prefix: prefix, delimiter: delimiter, entries: map[string][]listedVersion{}, prefixes: map[string]bool{}, split: map[string]bool{}}
}

// add takes the next page, and returns what is wrong with it.
func (s *listing) add(p page) string {
	for _, entry := range slices.Concat(p.Contents, p.Version) {
		if entry.Key < s.last {
			return fmt.Sprintf("%s is listed after %s", entry.Key, s.last)
		}
		s.last = entry.Key
		s.entries[entry.Key] = append(s.entries[entry.Key], entry)
	}
	for _, common := range p.CommonPrefixes {
		if s.prefixes[common.Prefix] {
			return common.Prefix + " is listed twice"
		}
		s.prefixes[common.Prefix] = true
	}
	name, _, _ := strings.Cut(p.NextKeyMarker, "[") // MinIO appends the ID of its cache.
	s.split[name] = true
	return ""
}

// tellsAbout is false for a key that a listed prefix stands for. It is also false for a key on two
// pages while clients write, because the pages show different moments.
func (s *listing) tellsAbout(name string, final bool) bool {
	child, _, nested := strings.Cut(strings.TrimPrefix(name, s.prefix), "/")
	return !(nested && s.prefixes[s.prefix+child+s.delimiter]) && (final || !s.split[name])
}

// read requests all pages. The result lasts from the first request to the last response.
func (s *listing) read(l *load, n *node, op Op, bucket string, parameters url.Values) Op {
	began := now()
	for range maxPages {
		answer := l.send(n, &op, request{method: "GET", path: "/" + bucket, query: parameters})
		if op.Call = began; !answer.ok() {
			return op
		}
		var p page
		if xml.Unmarshal(answer.body, &p) != nil {
			op.Detail = "the listing is not XML"
		} else {
			op.Detail = s.add(p)
		}
		if op.Detail != "" {
			break
		} else if !p.IsTruncated {
			return op
		} else if op.Verb == List {
			parameters.Set("continuation-token", p.NextContinuationToken)
		} else {
			parameters.Set("key-marker", p.NextKeyMarker)
			parameters.Set("version-id-marker", p.NextVersionIdMarker)
		}
	}
	op.Outcome, op.Detail = Invalid, cmp.Or(op.Detail, "the listing does not end")
	return op
}

// list lists the folder, and records the result for each key. A whole bucket takes several pages.
func (f *folder) list(l *load, n *node, op Op, delimiter string) Op {
	l.mutex.Lock()
	keys := slices.Clone(f.keys)
	l.mutex.Unlock()
	parameters := query("list-type", "2")
	if op.Verb == ListVersions {
		parameters = query("versions", "")
	}
	parameters.Set("prefix", f.prefix)
	entries := len(keys)
	if delimiter != "" {
		parameters.Set("delimiter", delimiter)
		entries /= keysPerFolder
	}
	if f.prefix == "" {
		parameters.Set("max-keys", fmt.Sprint(entries/3+2))
	}
	s := newListing(f.prefix, delimiter)
	op = s.read(l, n, op, f.bucket.name, parameters)
	if op.Outcome != NotSent {
		l.history.count(op.name())
	}
	if f.prefix == "" {
		op.Detail = strings.TrimSpace(op.Detail + " whole bucket" + delimiter)
		if op.Outcome != Done {
			l.listings.record(op)
			return op
		}
	}
	for _, k := range keys {
		if name := k.resource.(*object).name; s.tellsAbout(name, op.NodeDown != 0) {
			k.record(observe(op, name, s.entries[name]))
		}
	}
	return op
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
