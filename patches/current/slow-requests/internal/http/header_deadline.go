// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package http

import (
	"context"
	"net"
	"net/http"
	"sync"
	"time"
)

// headerDeadlines closes a connection that takes too long for its next request's header. The deadlines of
// net/http cannot do that, because our connections renew them with each read.
type headerDeadlines struct {
	limit  time.Duration // The wait for the first byte, and the time for the header.
	timers sync.Map      // net.Conn to *time.Timer
}

type headerTimerKey struct{}

// limitHeaderTime prepares the server, and returns the handler that it has to use.
func limitHeaderTime(srv *http.Server, handler http.Handler) http.Handler {
	if srv.IdleTimeout <= 0 || srv.ReadHeaderTimeout <= 0 {
		return handler
	}
	deadlines := &headerDeadlines{limit: srv.IdleTimeout + srv.ReadHeaderTimeout}
	srv.ConnContext, srv.ConnState = deadlines.accept, deadlines.follow
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// A request that was in the buffer already changes no state.
		if timer, ok := r.Context().Value(headerTimerKey{}).(*time.Timer); ok {
			timer.Stop()
		}
		handler.ServeHTTP(w, r)
	})
}

func (d *headerDeadlines) accept(ctx context.Context, conn net.Conn) context.Context {
	timer := time.AfterFunc(d.limit, func() { conn.Close() })
	d.timers.Store(conn, timer)
	return context.WithValue(ctx, headerTimerKey{}, timer)
}

func (d *headerDeadlines) follow(conn net.Conn, state http.ConnState) {
	found, ok := d.timers.Load(conn)
	if !ok {
		return
	}
	switch timer := found.(*time.Timer); state {
	case http.StateIdle:
		timer.Reset(d.limit)
	case http.StateClosed, http.StateHijacked:
		timer.Stop()
		d.timers.Delete(conn)
	}
}
