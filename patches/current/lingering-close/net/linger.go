// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package net

import (
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"
)

// A connection lingers while each lingerInterval brings lingerBytes, and at most for lingerLimit.
const (
	lingerBytes    = 256 << 10
	lingerInterval = 30 * time.Second
	lingerLimit    = time.Hour
)

// lingeringConn closes in stages if a request is under way (RFC 9112, section 9.6).
//
// A server may respond before it has read the body. If it then closes the socket, the kernel resets
// the connection, and the client or proxy gets a write error instead of the response.
type lingeringConn struct {
	*net.TCPConn
	inRequest, closed atomic.Bool
}

// Lingering prepares a connection that an HTTP server has accepted for a lingering close.
// It belongs below TLS, and the server needs FollowRequests.
func Lingering(conn net.Conn) net.Conn {
	if tcp, ok := conn.(*net.TCPConn); ok {
		return &lingeringConn{TCPConn: tcp}
	}
	return conn
}

// LingeringListener applies Lingering to each connection.
type LingeringListener struct{ net.Listener }

// Accept implements net.Listener.
func (l LingeringListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return Lingering(conn), err
}

// FollowRequests adds to the server's ConnState hook. New, idle and hijacked connections close at once.
func FollowRequests(server *http.Server) {
	next := server.ConnState
	server.ConnState = func(conn net.Conn, state http.ConnState) {
		setInRequest(conn, state == http.StateActive)
		if next != nil {
			next(conn, state)
		}
	}
}

func setInRequest(conn net.Conn, inRequest bool) {
	switch layer := conn.(type) {
	case *lingeringConn:
		layer.inRequest.Store(inRequest)
	case interface{ NetConn() net.Conn }:
		setInRequest(layer.NetConn(), inRequest)
	}
}

// Close does not wait for the peer, so the request and its buffers are released at once.
func (c *lingeringConn) Close() error {
	if c.closed.Swap(true) {
		return net.ErrClosed
	}
	if !c.inRequest.Load() || c.CloseWrite() != nil {
		return c.TCPConn.Close()
	}
	go discardAndClose(c.TCPConn)
	return nil
}

// discardAndClose reads until the peer closes the connection, or is too slow.
func discardAndClose(conn net.Conn) {
	defer conn.Close()
	// Unlike a deadline, a timer cannot be cleared by a former user of the connection.
	timer := time.AfterFunc(lingerInterval, func() { conn.Close() })
	defer timer.Stop()
	conn.SetReadDeadline(time.Time{})
	for end := time.Now().Add(lingerLimit); time.Now().Before(end); timer.Reset(lingerInterval) {
		if _, err := io.CopyN(io.Discard, conn, lingerBytes); err != nil {
			return
		}
	}
}
