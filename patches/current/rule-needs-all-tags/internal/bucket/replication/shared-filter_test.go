// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package replication

import "testing"

func TestMatchingWritesNothingIntoTheRule(t *testing.T) {
	shared := []Tag{{Key: "a", Value: "1"}, {Key: "spare", Value: "room"}}
	filter := Filter{And: And{Tags: shared[:1]}}
	if !filter.TestTags("a=1") || shared[1].Key != "spare" {
		t.Errorf("the rule's tags are %v", shared)
	}
}
