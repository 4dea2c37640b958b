// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/url"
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
func (l *localLocker) dropUnrefreshed(ctx context.Context, owner string, before time.Time) {
	var locks []dsync.LockArgs
	unlock := l.getMutex()
	for _, holders := range l.lockMap {
		for _, holder := range holders {
			if holder.Owner == owner && holder.TimeLastRefresh < before.UnixNano() && holder.idx == 0 {
				locks = append(locks, dsync.LockArgs{UID: holder.UID})
			}
		}
	}
	unlock()
	for _, lock := range locks {
		l.ForceUnlock(ctx, lock)
	}
}

func dropLocksOfLostPeers(ctx context.Context, peers *grid.Manager, locker *localLocker) {
	sessions := make(map[string]int64)
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		for _, target := range peers.Targets() {
			connection := peers.Connection(target)
			address, err := url.Parse(target)
			if connection == nil || err != nil {
				continue
			}
			before, session := sessions[target], connection.Session()
			if sessions[target] = session; before == session {
				continue
			}
			ended := time.Now()
			if session != 0 {
				ended = time.Unix(0, session)
				time.AfterFunc(lateGrants+refreshOverdue, func() {
					locker.dropUnrefreshed(ctx, address.Host, ended.Add(lateGrants))
				})
			}
			time.AfterFunc(lostPeerGrace, func() { locker.dropUnrefreshed(ctx, address.Host, ended) })
		}
	}
}
