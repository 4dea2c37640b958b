// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/minio/minio/internal/dsync"
	"github.com/minio/minio/internal/grid"
)

// lostPeerGrace is longer than lockLease and a commit together.
const lostPeerGrace = 3 * time.Second

// Requests that were queued or buffered when a connection ended are granted up to so long after
// the next one began. Their callers have given up, and never release them.
const lateGrants = 3 * time.Second

// A holder refreshes its lock every 10 seconds.
const refreshOverdue = 15 * time.Second

// dropUnrefreshed drops the locks that a node took or last refreshed before a time.
func (l *localLocker) dropUnrefreshed(owner string, before time.Time) {
	defer l.getMutex()()
	for name, holders := range l.lockMap {
		for _, holder := range slices.Clone(holders) {
			// By name: a retried read lock is held twice with one UID, and ForceUnlock finds only one.
			if holder.Owner == owner && holder.TimeLastRefresh < before.UnixNano() {
				l.removeEntry(name, dsync.LockArgs{UID: holder.UID}, &holders)
			}
		}
	}
}

func dropLocksOfLostPeers(ctx context.Context, peers *grid.Manager, locker *localLocker) {
	sessions, nextSweep := make(map[string]int64), make(map[string]time.Time)
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		for _, target := range peers.Targets() {
			connection := peers.Connection(target)
			address, err := url.Parse(target)
			if connection == nil || err != nil {
				continue
			}
			before, session := sessions[target], connection.Session()
			if sessions[target] = session; before == session {
				// A busy node can grant a request after it has noticed the end of the connection.
				if now := time.Now(); session == 0 && now.After(nextSweep[target]) {
					nextSweep[target] = now.Add(lostPeerGrace)
					locker.dropUnrefreshed(address.Host, now.Add(-lostPeerGrace))
				}
				continue
			}
			ended := time.Now()
			nextSweep[target] = ended.Add(lostPeerGrace)
			if session != 0 {
				// The peer is about to drop this node's locks, too. Its side of the connection may be ready later.
				dsync.RefreshAll()
				time.AfterFunc(lostPeerGrace/3, dsync.RefreshAll)
				ended = time.Unix(0, session)
				time.AfterFunc(lateGrants+refreshOverdue, func() {
					locker.dropUnrefreshed(address.Host, ended.Add(lateGrants))
				})
			}
			time.AfterFunc(lostPeerGrace, func() { locker.dropUnrefreshed(address.Host, ended) })
		}
	}
}
