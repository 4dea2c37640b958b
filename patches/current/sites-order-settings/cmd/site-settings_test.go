// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"testing"
	"time"
)

type drivesWithoutSites struct{ ObjectLayer }

func (drivesWithoutSites) GetObjectNInfo(context.Context, string, string, *HTTPRangeSpec, http.Header, ObjectOptions) (*GetObjectReader, error) {
	return nil, errConfigNotFound
}

func TestSiteHealResumesWithTheLead(t *testing.T) {
	defer func(before *sharedLock) { globalLeaderLock = before }(globalLeaderLock)
	leads := make(chan LockContext)
	globalLeaderLock = &sharedLock{lockContext: leads}
	taken := func(lead context.Context, patience time.Duration) bool {
		select {
		case leads <- LockContext{ctx: lead}:
			return true
		case <-time.After(patience):
			return false
		}
	}
	var sites SiteReplicationSys
	sites.Init(t.Context(), drivesWithoutSites{})
	lead, lose := context.WithCancel(t.Context())
	defer lose()
	if !taken(lead, 10*time.Second) {
		t.Fatal("the heal does not start")
	}
	lose()
	if !taken(t.Context(), 10*time.Second) {
		t.Fatal("the heal has ended with the lead")
	}
	sites.Init(t.Context(), drivesWithoutSites{})
	if taken(t.Context(), 100*time.Millisecond) {
		t.Fatal("a reload of the sites has started a second heal")
	}
}
