// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"
	"time"
)

func TestSiteChangeDoesNotDeadlockTheHeal(t *testing.T) {
	var sites SiteReplicationSys
	sites.RLock()
	changed := make(chan struct{})
	go func() {
		sites.Lock()
		close(changed)
	}()
	time.Sleep(50 * time.Millisecond)
	if !sites.TryRLock() {
		t.Fatal("a nested read lock waits for the writer")
	}
	sites.RUnlock()
	sites.RUnlock()
	<-changed
}
