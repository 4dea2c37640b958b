// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/minio/minio/internal/dsync"
	"github.com/minio/minio/internal/grid"
)

func TestLocksGrantedAfterAPeerIsLostAreDropped(t *testing.T) {
	peers, err := grid.NewManager(t.Context(), grid.ManagerOptions{
		Local: "http://here", Hosts: []string{"http://here", "http://lost"},
		Dialer:    func(context.Context, string) (net.Conn, error) { return nil, net.ErrClosed },
		AuthFn:    func() string { return "" },
		AuthToken: func(string) error { return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	locker, quorum := newLocker(), 2
	go dropLocksOfLostPeers(t.Context(), peers, locker)
	locker.Lock(t.Context(), dsync.LockArgs{UID: "batch", Owner: "lost", Resources: []string{"a", "b"}, Quorum: &quorum})
	for _, owner := range []string{"lost", "here", "lost"} {
		locker.RLock(t.Context(), dsync.LockArgs{UID: owner, Owner: owner, Resources: []string{"read"}, Quorum: &quorum})
	}
	for end := time.Now().Add(30 * time.Second); ; time.Sleep(100 * time.Millisecond) {
		if left := locker.DupLockMap(); len(left) == 1 && len(left["read"]) == 1 && left["read"][0].Owner == "here" {
			return
		} else if time.Now().After(end) {
			t.Fatalf("these locks are left: %v", left)
		}
	}
}
