// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "testing"

func TestWaitingClaimsKeepOnlyTheirRoom(t *testing.T) {
	for waiting, admitted := range map[int64]bool{1: true, 600: true, 601: false, 5000: false} {
		b := &bucketQuota{view: &quotaView{nodes: 3, used: 100, waiting: []quotaClaim{{Bytes: waiting}}}}
		if b.takeShare(1000, 100) != admitted {
			t.Errorf("beside a claim of %d bytes, admitted is not %v", waiting, admitted)
		}
	}
}
