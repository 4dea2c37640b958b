// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// lostAfterPolls is how many polls in a row must find a peer disconnected. A reconnect takes fewer.
const lostAfterPolls = 5

// A peerWatch ends the streams of object data with a peer that has stopped responding.
type peerWatch struct {
	streams atomic.Pointer[context.Context]
	end     context.CancelCauseFunc
	misses  atomic.Int64
}

// peerWatches is by grid connection. The process has one for each peer, as long as it runs.
var peerWatches sync.Map

func (w *peerWatch) renew() {
	streams, end := context.WithCancelCause(context.Background())
	w.streams.Store(&streams)
	w.end = end
}

func (w *peerWatch) poll(connected bool) {
	if connected {
		w.misses.Store(0)
	} else if w.misses.Add(1)%lostAfterPolls == 0 {
		end := w.end
		w.renew()
		end(errDiskNotFound)
	}
}

// untilPeerLost returns the context for a stream whose caller never cancels it.
func (client *storageRESTClient) untilPeerLost(ctx context.Context) context.Context {
	if ctx.Done() != nil {
		return ctx
	}
	stored, found := peerWatches.Load(client.gridConn.Connection)
	if !found {
		watch := &peerWatch{}
		watch.renew()
		if stored, found = peerWatches.LoadOrStore(client.gridConn.Connection, watch); !found {
			go func() {
				for range time.Tick(time.Second) {
					watch.poll(client.IsOnlineWS())
				}
			}()
		}
	}
	watch := stored.(*peerWatch)
	if watch.misses.Load() >= lostAfterPolls && !client.IsOnlineWS() {
		// Fail at once, as after a failed dial. The watch would end the stream before its dial fails.
		client.restClient.MarkOffline(errDiskNotFound)
	}
	return *watch.streams.Load()
}
