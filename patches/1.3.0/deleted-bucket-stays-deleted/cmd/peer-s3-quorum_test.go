// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"
	"time"
)

func TestBucketExists(t *testing.T) {
	// One string for each pool, one letter for each node: + has the bucket, - lacks it, ? is silent.
	for want, clusters := range map[string][][]string{
		"yes":       {{"+"}, {"+++"}, {"++-"}, {"++?"}, {"+-"}, {"++--"}, {"++??"}, {"+++??"}, {"+++", "---"}, {"???", "++-"}},
		"no":        {{"-"}, {"---"}, {"+--"}, {"--?"}, {"-?"}, {"+--?"}, {"--??"}, {"++---"}, {"+--", "--?"}},
		"undecided": {{"?"}, {"+-?"}, {"+??"}, {"-??"}, {"+-??"}, {"++--?"}, {"---", "???"}, {"+-?", "---"}},
	} {
		for _, pools := range clusters {
			sys := &S3PeerSys{poolsCount: len(pools)}
			var errs []error
			for pool, nodes := range pools {
				for _, node := range nodes {
					sys.peerClients = append(sys.peerClients, &localPeerS3Client{pools: []int{pool}})
					errs = append(errs, map[rune]error{'-': errVolumeNotFound, '?': errPeerOffline}[node])
				}
			}
			if exists, err := sys.bucketExists(errs); exists != (want == "yes") || (err != nil) != (want == "undecided") {
				t.Errorf("%v: got %v, %v, want %s", pools, exists, err, want)
			}
		}
	}
}

func TestBucketWasDeleted(t *testing.T) {
	type records = []treeDeletion
	first, second := treeDeletion{Began: 100}, treeDeletion{Began: 200}
	before, between := time.Unix(0, 50), time.Unix(0, 150)
	for _, c := range []struct {
		name                string
		exists              bool
		settings            time.Time
		ofOthers, ofHolders records
		want                bool
	}{
		{"no record, as from an older build", false, before, nil, nil, false},
		{"missed deletion", false, before, records{first}, nil, true},
		{"missed deletion, settings on other drives", false, time.Time{}, records{first}, nil, true},
		{"only a prefix was deleted", false, before, records{{Prefix: "a/", Began: 100}}, nil, false},
		{"created again", false, between, records{first}, nil, false},
		{"created again with a slow clock", false, before, records{first}, records{first}, false},
		{"created and deleted again", false, between, records{first, second}, records{first}, true},
		{"most drives are older than the deletion", true, before, records{first}, nil, true},
		{"in use, settings on silent drives", true, time.Time{}, records{first}, nil, false},
	} {
		if got := bucketWasDeleted(c.exists, c.settings, c.ofOthers, c.ofHolders); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}
