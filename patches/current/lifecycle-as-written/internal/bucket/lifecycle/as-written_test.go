// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lifecycle

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio/internal/bucket/replication"
)

func oneRule(t *testing.T, rule string) Lifecycle {
	rules, err := ParseLifecycleConfig(strings.NewReader("<LifecycleConfiguration><Rule><Status>Enabled</Status>" + rule + "</Rule></LifecycleConfiguration>"))
	if err != nil {
		t.Fatal(err)
	}
	return *rules
}

const afterMarker = "<DelMarkerExpiration><Days>1</Days></DelMarkerExpiration>"

func TestRuleForDeletedKeysIsActive(t *testing.T) {
	if !oneRule(t, afterMarker).HasActiveRules("") {
		t.Error("the scanner would skip the bucket")
	}
}

func TestVersionThatAwaitsItsPurgeExpiresNoOther(t *testing.T) {
	const keepOne = "<NoncurrentVersionExpiration><NewerNoncurrentVersions>1</NewerNoncurrentVersions></NoncurrentVersionExpiration>"
	// Newest first: v is a version, m a delete marker, and p a version whose delete awaits replication.
	for _, c := range []struct{ rule, versions, want string }{
		{afterMarker, "mv", "x."},
		{afterMarker, "pv", ".."},
		{keepOne, "vvv", "..x"},
		{keepOne, "vpvv", "...x"},
	} {
		var versions []ObjectOpts
		for i, kind := range c.versions {
			written := time.Now().AddDate(-1, 0, -i)
			versions = append(versions, ObjectOpts{
				Name: "key", VersionID: fmt.Sprint(i), ModTime: written, SuccessorModTime: written,
				IsLatest: i == 0, NumVersions: len(c.versions), DeleteMarker: kind != 'v',
			})
			if kind == 'p' {
				versions[i].VersionPurgeStatus = replication.VersionPurgePending
			}
		}
		events, err := NewEvaluator(oneRule(t, c.rule)).Eval(versions)
		got := ""
		for _, event := range events {
			got += map[bool]string{true: "x", false: "."}[event.Action.Delete()]
		}
		if err != nil || got != c.want {
			t.Errorf("%+v: got %s, %v", c, got, err)
		}
	}
}

func manyTags(count int) (filter Filter) {
	for i := range count {
		filter.And.Tags = append(filter.And.Tags, Tag{Key: fmt.Sprint("k", i), Value: "v"})
	}
	return filter
}

func TestCostOfFilterDoesNotGrowWithItsTags(t *testing.T) {
	allocations := func(filter Filter) float64 {
		return testing.AllocsPerRun(3, func() { filter.TestTags("k0=v&k1=v") })
	}
	if few, many := allocations(manyTags(3)), allocations(manyTags(20000)); many > few+3 {
		t.Errorf("%v allocations instead of %v", many, few)
	}
}

func TestFilterOnlyReadsItsTags(t *testing.T) {
	all := manyTags(3).And.Tags
	filter := Filter{And: And{Tags: all[:2]}}
	for tags, want := range map[string]bool{"k0=v&k1=v": true, "k1=v&x=y&k0=v": true, "k0=v": false, "k0=v&k1=w": false, "": false} {
		if filter.TestTags(tags) != want {
			t.Errorf("%q: want %v", tags, want)
		}
	}
	if all[2].IsEmpty() {
		t.Error("the filter has written behind its tags")
	}
}
